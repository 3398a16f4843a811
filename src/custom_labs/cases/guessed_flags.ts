import { CASES_FILE, type CustomLab } from "../custom_lab.ts";

interface CaseOutcome {
  readonly outcome: string;
  readonly command: string;
  readonly trouble: { readonly kind: string } | null;
}

/** The run failures that no flags could have caused. */
const UNRELATED_TO_FLAGS = ["not-started", "oracle"];

/**
 * Quotes the first command if every case of the lab failed, and its flags came from a guessed
 * column. Such a cell may hold a name too, as in `A --seed 42`. It is still run as written, because
 * its first word may be a subcommand.
 */
export function adviseOnGuessedFlags(
  { guessedFlagsColumn: column, cases }: Pick<CustomLab, "guessedFlagsColumn" | "cases">,
  results: readonly { readonly result: CaseOutcome }[],
): string[] {
  const failures = results.map(({ result }) => result).filter(mayHaveWrongFlags);
  const [first] = failures;
  if (column === undefined || first === undefined || failures.length < cases.length) return [];
  return [
    `no case passed, and Assay took the flags from ${column} of ${CASES_FILE}. If this command is wrong, put only the flags in a column titled flags: ${first.command}`,
  ];
}

function mayHaveWrongFlags({ outcome, trouble }: CaseOutcome): boolean {
  if (trouble !== null) return !UNRELATED_TO_FLAGS.includes(trouble.kind);
  return outcome === "failed";
}
