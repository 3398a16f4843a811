import type { Pieces, Work } from "../../base/work.ts";
import { type JsonFault, jsonFault } from "../../formats/json/json_fault.ts";
import { openingJson } from "../../formats/json/open_json.ts";
import { isMaskName } from "../../formats/lines/line_mask.ts";
import { nearPath } from "../../formats/near_path.ts";
import { MEMBER_ORDER, type Selection, VALUE_SPELLING } from "../../formats/selection.ts";
import { diff } from "../differ.ts";
import type { Diff } from "../difference.ts";
import { WrongValues } from "./wrong_values.ts";

export interface JsonDiff extends Diff {
  readonly values: WrongValues;
  /** Whether some lines of a file are no JSON. */
  readonly hasText: boolean;
  /** The given names that neither file has. */
  readonly absent: readonly AbsentName[];
  /** Whether `--only` has names, and none of them compares anything. */
  readonly isNothingCompared: boolean;
}

export interface AbsentName {
  readonly name: string;
  /** The path that was probably meant; null if there is none. */
  readonly near: string | null;
}

/** The file that isn't all JSON, though the other is. */
export interface BrokenJson extends JsonFault {
  readonly file: "expected" | "actual";
}

export interface JsonFindings {
  /** null unless both files are JSON. */
  readonly json: JsonDiff | null;
  readonly broken: BrokenJson | null;
  readonly isTooDeep: boolean;
}

/** Compares two texts by their values, if they are JSON. */
export function* diffingJson(
  files: readonly [expected: Uint8Array, actual: Uint8Array],
  given: Selection,
  {
    linesBefore = 0,
    listed,
  }: { readonly linesBefore?: number; readonly listed?: number | undefined },
  pieces: Pieces,
): Work<JsonFindings> {
  const { scans, trees, selection } = yield* openingJson(files, given, linesBefore, pieces);
  const isTooDeep = scans.some((scan) => scan.isTooDeep);
  const [unfit, second] = scans.filter((scan) => scan.unfit !== null || scan.texts.length === 0);
  const file = unfit === scans[0] ? "expected" : "actual";
  const broken: BrokenJson | null =
    unfit === undefined || second !== undefined || isTooDeep ? null : { file, ...jsonFault(unfit) };
  const hasText = unfit !== undefined;
  const [ours, theirs] = trees ?? [];
  // Timestamps are parts of text, so a log with some lines of JSON stays a log.
  const isLog = hasText && given.ignored.some(({ text }) => isMaskName(text));
  if (ours === undefined || theirs === undefined || isLog) return { json: null, broken, isTooDeep };
  const values = new WrongValues();
  const each = values.collector(ours, theirs);
  const found = yield* diff(ours, theirs, selection, { listed, each, pieces });
  const uncompared = yield* selection.uncompared([ours, theirs], pieces);
  const absent: AbsentName[] = [];
  for (const rule of [...(yield* selection.absent([ours, theirs], pieces)), ...uncompared]) {
    if (rule.text === MEMBER_ORDER || rule.text === VALUE_SPELLING) continue;
    absent.push({ name: rule.text, near: nearPath([ours, theirs], rule) });
  }
  const isNothingCompared = uncompared.length > 0 && uncompared.length === selection.only.length;
  return { json: { ...found, values, hasText, absent, isNothingCompared }, broken, isTooDeep };
}
