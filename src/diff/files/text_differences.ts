import { LIMITS } from "../../base/limits.ts";
import { type Pace, paced } from "../../base/pace.ts";
import { countLines, hasUtf8Mark } from "../../base/text/given_text.ts";
import { Pieces } from "../../base/work.ts";
import { isMaskName } from "../../formats/lines/line_mask.ts";
import { TIMESTAMPS } from "../../formats/lines/timestamps.ts";
import { ruleOf, Selection } from "../../formats/selection.ts";
import type { Tolerance } from "../../formats/tolerance.ts";
import { equalEnds } from "../align/edit_script.ts";
import type { Ignored } from "../difference.ts";
import { type BrokenJson, diffingJson, type JsonDiff } from "./json_diff.ts";
import { type LineDifferences, lineDifferences } from "./line_differences.ts";
import { noticingVarying } from "./varying_parts.ts";

/** Why less was compared, or more, than the files and the options let expect. */
export type TextNote =
  /** A name could not be applied, because not both files are JSON. */
  | { readonly why: "no-json"; readonly name: string }
  /** Everything was compared, because only parts of JSON can be chosen. */
  | { readonly why: "only-json"; readonly name: string }
  /** Assay replaced the ignored bytes with the expected ones before it read the actual text. */
  | { readonly why: "spans" }
  /** The ignored bytes were compared, because the actual text is no JSON with the expected ones in their place. */
  | { readonly why: "spans-break-json" }
  /** Neither file has a value of this name. */
  | { readonly why: "not-found"; readonly name: string; readonly near: string | null }
  /** The JSON is nested too deep, so that it was compared line by line. */
  | { readonly why: "too-deep" }
  /** Not all inserted and missing lines or elements were searched for. */
  | { readonly why: "given-up" };

/** How two texts differ: by the values of their JSON, or by their lines. */
export interface TextDifferences {
  readonly json: JsonDiff | null;
  /** null for large JSON: its values say all. */
  readonly lines: LineDifferences | null;
  readonly broken: BrokenJson | null;
  /** Whether everything agrees that is compared. */
  readonly isSame: boolean;
  /** The file that is UTF-16, if the other is UTF-8: its bytes differ even if the text is the same. Otherwise null. */
  readonly utf16: "expected" | "actual" | null;
  /** The file that alone begins with a byte order mark, if both are UTF-8. Otherwise null. */
  readonly marked: "expected" | "actual" | null;
  /** Names whose values differ, but may. */
  readonly ignored: readonly Pick<Ignored, "name" | "reason">[];
  readonly notes: readonly TextNote[];
  /** The bytes before the compared parts. All offsets count from there. */
  readonly offset: number;
  /** Whether the texts are only parts of their files: then counts say nothing about the files. */
  readonly isPart: boolean;
}

/** Names of parts, without a layout: of members of JSON, or of lines. */
export interface NamedParts {
  /** These may differ. */
  readonly fields: readonly string[];
  /** If there are any, only these are compared. */
  readonly only?: readonly string[];
  /** How far floats may be apart. */
  readonly tolerance?: Tolerance;
  /** The most differences of texts to list; LIMITS.listed_elements by default. */
  readonly listed?: number;
  /** What comes before the given parts in their files, and is equal; nothing by default. */
  readonly start?: { readonly line: number; readonly offset: number };
}

export function selectionOf({ fields, only = [], tolerance }: NamedParts): Selection {
  return new Selection(fields.map(ruleOf), only.map(ruleOf), tolerance);
}

/** Compares two different texts. */
export async function textDifferences(
  [expected, actual]: readonly [Uint8Array, Uint8Array],
  parts: NamedParts,
  utf16: TextDifferences["utf16"],
  pace: Pace | undefined,
): Promise<TextDifferences> {
  const { fields, only = [], listed, start = { line: 0, offset: 0 } } = parts;
  const options = { linesBefore: start.line, listed };
  const pieces = pace?.pieces ?? new Pieces();
  const found = await paced(
    diffingJson([expected, actual], selectionOf(parts), options, pieces),
    pace,
  );
  const { json } = found;
  // Some lines of a valid file need not be JSON by themselves.
  const broken = parts.start === undefined ? found.broken : null;
  const names = [...fields, ...only];
  const lineNumbers = json === null ? fields.map(lineNumber) : [];
  const ignoredLines = new Set(lineNumbers.filter((number) => number !== null));
  if (json?.isNothingCompared) throw new NothingCompared(only);
  const ends = equalEnds(expected, actual);
  const isLarge = Math.max(expected.length, actual.length) > LIMITS.ordered_bytes;
  const masked = json === null ? fields.filter(isMaskName) : [];
  const compare = (grouped: readonly string[]) => {
    const rules = { ignored: ignoredLines, masked, grouped, listed, before: start.line };
    return lineDifferences(expected, actual, ends, rules, pace?.pieces);
  };
  const lineCount = () => Math.min(countLines(expected), countLines(actual));
  const comparing = json === null ? noticingVarying(compare, masked, lineCount) : compare([]);
  const lines = json !== null && isLarge ? null : await paced(comparing, pace);
  const notes: TextNote[] = [
    ...(json?.absent.map((one) => ({ why: "not-found", ...one }) as const) ??
      names.flatMap((name, i): TextNote[] => {
        if (i >= fields.length) return [{ why: "only-json", name }];
        return masked.includes(name) || lineNumbers[i] !== null ? [] : [{ why: "no-json", name }];
      })),
    ...(found.isTooDeep ? [{ why: "too-deep" } as const] : []),
    ...((json ?? lines)?.isGivenUp ? [{ why: "given-up" } as const] : []),
  ];
  const isSame = json === null ? lines?.total === 0 && lines.moved === null : json.isSame;
  const [isOurs, isTheirs] = [hasUtf8Mark(expected), hasUtf8Mark(actual)];
  const marked = isOurs === isTheirs || utf16 !== null ? null : isOurs ? "expected" : "actual";
  return {
    json,
    lines,
    broken,
    // Without options, white space counts too.
    isSame:
      isSame &&
      (names.length > 0 || parts.tolerance !== undefined) &&
      utf16 === null &&
      marked === null,
    utf16,
    marked,
    ignored:
      json?.ignored ??
      [
        ...(lines?.ignored ?? []).map((number) => `line[${number}]`),
        ...[...new Set(masked)].filter((name) => lines?.varying?.counts.has(name)).map(maskedField),
      ].map((name) => ({ name, reason: "--ignore" })),
    notes,
    offset: start.offset,
    isPart: parts.start !== undefined,
  };
}

/** Names an ignored part of lines in a report. */
export function maskedField(name: string): string {
  return name === TIMESTAMPS ? "the time in timestamps" : `the value after ${name}`;
}

/** The number of the line that a name such as `line[3]` stands for; null for other names. */
function lineNumber(name: string): number | null {
  const [, number] = /^line\[(\d+)\]$/.exec(name) ?? [];
  return number === undefined ? null : Number(number);
}

/** Neither file has what the user wants to compare. */
export class NothingCompared extends Error {
  constructor(names: readonly string[], why = `neither file has ${names.join(" or ")}`) {
    super(why);
  }
}
