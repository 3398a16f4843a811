import { LIMITS } from "../../../base/limits.ts";
import { InputText } from "../../../base/text/input_text.ts";
import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { LabPreview } from "../../../report/links/lab_previews.ts";
import { casesOfCommand, listFlagNames } from "../run_command.ts";
import { detectRunLog } from "../run_log.ts";
import { isTableRow } from "../table_row.ts";
import { findLinkFragment } from "./link.ts";
import { type Listing, readListing } from "./listing.ts";
import { type Log, readLog } from "./log.ts";
import { findPrintedHash, type PrintedHash } from "./printed_hash.ts";
import { createRunFlags, splitPastedLines } from "./terminal_lines.ts";

/** What pasted text looks like. A custom lab may still claim the text as its dump. */
export type Paste =
  | { readonly kind: "link"; readonly fragment: string }
  | { readonly kind: "run-log"; readonly of: "events" | "digests" }
  | ({ readonly kind: "hash" } & PrintedHash)
  | ({ readonly kind: "listing" } & Listing)
  | ({ readonly kind: "log" } & Log)
  | { readonly kind: "flags"; readonly isTableRow: boolean }
  | { readonly kind: "other" };

/** Reads text that was pasted into the home page's box or onto the page. */
export function readPaste(
  text: string,
  labs: readonly (Pick<LabPreview, "scenarios"> & Partial<Pick<LabPreview, "magic">>)[],
): Paste {
  const fragment = findLinkFragment(text);
  if (fragment !== null) return { kind: "link", fragment };
  const of = detectRunLog(new InputText(utf8Bytes(text.slice(0, LIMITS.event_line_bytes))));
  if (of !== null) return { kind: "run-log", of };

  const cases = labs.flatMap(({ scenarios }) => scenarios);
  const runFlags = createRunFlags(cases);
  const listing = readListing(
    text,
    runFlags,
    labs.flatMap(({ magic }) => magic ?? []),
  );
  if (listing !== null) return { kind: "listing", ...listing };

  const lines = splitPastedLines(text);
  const log = readLog(lines, runFlags);
  const printed = findPrintedHash(lines, log, runFlags);
  if (printed !== null) return { kind: "hash", ...printed };

  const isShort = text.length <= LIMITS.scenario_body_bytes;
  const [first, second] = log.hashes;
  if (first !== undefined) {
    const row = isShort && second === undefined && first.lines.length === 1 && first.lines[0];
    const isRow = row && (isTableRow(row) || casesOfCommand(row, cases).length > 0);
    return isRow ? { kind: "flags", isTableRow: true } : { kind: "log", ...log };
  }
  // Unknown flags on a single line may be typos. In longer text, they belong to other tools.
  const hasFlags =
    isShort &&
    (log.commands.length > 0 ||
      (lines.length === 1 && listFlagNames(text).length > 0) ||
      casesOfCommand(text, cases).length > 0);
  return hasFlags ? { kind: "flags", isTableRow: isTableRow(text) } : { kind: "other" };
}
