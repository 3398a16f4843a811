import { sharedRows } from "../../labs/parts/runbook.ts";
import type { Report } from "../schema.ts";
import { dumpingLine } from "../words/local_commands.ts";

type Culprit = NonNullable<Report["first_divergence"]>["culprit"];

/** Before a hint of the runbook. */
export const USUALLY = "A first difference here usually means:";

export const NOTHING_FITS = "Nothing that was tried gives this dump.";

/**
 * Whether the runbook only knows what this field usually means. That is no cause. Rows that all labs share look at the bytes
 * themselves, such as those of a file that is no dump.
 */
export function isOnlyHint(culprit: Culprit): boolean {
  return culprit !== null && !sharedRows.some(({ id }) => id === culprit.id);
}

/** The command that would give the expected dump. If the user ran another one, the program may be right. */
export function askedCommand({ reproduce, after }: Pick<Report, "reproduce" | "after">): string {
  return reproduce.command === undefined
    ? reproduce.program
    : dumpingLine(reproduce.command, after);
}
