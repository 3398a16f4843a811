/**
 * Hints that an exported test uses when the bytes cast doubt on the field's own hint. They are
 * pasted into Go, Rust and C++ string literals, so they can't contain double quotes, braces,
 * backslashes or percent signs.
 */
export const HINTS = {
  /** Followed by the name of the dump's first field. */
  nul: "strcpy also copies a string's NUL, and there seems to be one after",
  reversed: "These are the expected bytes in reverse order. Check the byte order.",
  short: "The dump ends too early: it was truncated, or bytes were lost.",
  moved: "The sizes differ, so bytes may have been inserted or lost here.",
  /** Followed by the name of the field before. */
  widths: "Check the width of this field and of the one before it,",
  /** Followed by the field's own hint. */
  otherwise: "Otherwise:",
} as const;

/** The table's text for a field without a hint. */
export const NO_HINT = "none";

export const ONLY_DUMPS =
  "This test compares only final dumps, not digests, so it can miss bugs that assay exam catches.";
