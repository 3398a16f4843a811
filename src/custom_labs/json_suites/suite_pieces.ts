import type { CustomCase } from "../cases/read_cases.ts";
import type { ListedFile } from "../lab_files.ts";
import type { CaseContent } from "./suite_shape.ts";

/**
 * A case inside a JSON file appears as a folder of pieces, which exist only in memory and among a
 * deployment's assets.
 */

/** Ends the name of a case that must be rejected. */
export const INVALID_SUFFIX = "-invalid";

/** The path of a case's input (index 0), or of its nth right answer. */
export function piecePath(name: string, index: number, { isText }: CaseContent): string {
  const stem = ["input", "expected"][index] ?? `expected-${index}`;
  return `${name}/${stem}.${isText ? "txt" : "json"}`;
}

/**
 * The path of a piece that joins all right answers of a case, if it has several. A Worker reads it
 * instead of the answers, because each file costs a subrequest.
 */
export function joinedAnswersPath(name: string): string {
  return `${name}/answers`;
}

/** Groups pieces into cases. Each input is followed by its answers. */
export function casesOfPieces(pieces: Iterable<ListedFile>): CustomCase[] {
  const byName = Map.groupBy(pieces, ({ path }) => path.slice(0, path.lastIndexOf("/")));
  return Array.from(byName, ([name, [input, expected, ...otherAnswers]]) => ({
    name,
    flags: "",
    input: input as ListedFile,
    ...(expected && { expected }),
    ...(otherAnswers.length > 0 && { otherAnswers }),
    ...(name.endsWith(INVALID_SUFFIX) && { isRejected: true }),
  }));
}
