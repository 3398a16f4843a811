import { Problem } from "../../base/errors.ts";
import type { BinaryFormat } from "../../formats/binary/binary_format.ts";
import { type Contents, TEXT_ENCODING } from "../../formats/contents.ts";
import type { BrokenJson } from "../../formats/json/json_parse_error.ts";
import { LINE_ENDS } from "../../formats/lines/text_value.ts";
import {
  KEY_TYPES,
  MEMBER_ORDER,
  ruleOf,
  Selection,
  VALUE_SPELLING,
} from "../../formats/selection.ts";
import type { Tolerance } from "../../formats/tolerance.ts";
import type { ParseError } from "../../formats/tree.ts";
import type { Change } from "../align/edit_script.ts";
import type { Diff, Ignored } from "../difference.ts";
import type { LinePlaces } from "./line_places.ts";
import type { WrongValues } from "./wrong_values.ts";

/** Names for `--ignore` that no file needs to have. */
export const FORMS = [MEMBER_ORDER, VALUE_SPELLING, KEY_TYPES, LINE_ENDS, TEXT_ENCODING];

/** How to compare files without a layout. Names are paths in their format, or forms. */
export interface NamedParts {
  /** These may differ. */
  readonly fields: readonly string[];
  /** If there are any, only these are compared. */
  readonly only?: readonly string[];
  /** How far floats may be apart. */
  readonly tolerance?: Tolerance;
  /** The format that the user has named. */
  readonly as?: string | undefined;
  /** A reader that knows the user's schema. It replaces the usual reader of that format. */
  readonly reader?: BinaryFormat;
  /** Their endings may tell the format. */
  readonly fileNames?: readonly [expected: string, actual: string];
  /** The most differences to list; LIMITS.listed_elements by default. */
  readonly listed?: number;
  /** What comes before the given parts in their files, and agrees. Absent for whole files. */
  readonly start?: { readonly line: number; readonly offset: number };
}

export function selectionOf({ fields, only = [], tolerance }: NamedParts): Selection {
  return new Selection(fields.map(ruleOf), only.map(ruleOf), tolerance);
}

/** Whether the user's names are about the lines of two texts. They would mean nothing in a binary format of those, such as PEM. */
export function isAboutLines(text: FormatDiff | null, { fields, only = [] }: NamedParts): boolean {
  const namesLines = [...fields, ...only].some((name) => /^line(\[|$)/.test(name));
  return text !== null && (text.isSame || namesLines);
}

/** Why less was compared, or more, than the files and the options let expect. */
export type FormatNote =
  /** The files aren't both of the format that the user has named. */
  | { readonly why: "other-format"; readonly name: string }
  /** The magic or the file name promises a format, but neither file can be read in it. The fault is that of the expected one. */
  | { readonly why: "unread"; readonly name: string; readonly fault: ParseError }
  /** Both files parse in these formats, but that may be chance. */
  | { readonly why: "possible"; readonly names: readonly string[] }
  /** A name could not be applied, because plain text has none. */
  | { readonly why: "no-names"; readonly name: string }
  /** Everything was compared, because no part of plain text can be chosen. */
  | { readonly why: "all-lines"; readonly name: string }
  /** Assay replaced the ignored bytes with the expected ones before it read the actual text. */
  | { readonly why: "spans" }
  /** The ignored bytes were compared, because the actual text is no JSON with the expected ones in their place. */
  | { readonly why: "spans-break-json" }
  /** Neither file has a value of this name. `near` is the path that was probably meant. */
  | { readonly why: "not-found"; readonly name: string; readonly near: string | null }
  /** Several separators fit a table, so it was compared line by line. */
  | { readonly why: "ambiguous-table"; readonly separators: readonly string[] }
  /** The JSON is nested too deep, so that it was compared line by line. */
  | { readonly why: "too-deep" }
  /** Not all inserted and missing lines or elements were searched for. */
  | { readonly why: "given-up" };

/** Whether a note says that a name did nothing, because the files were read as plain text. */
export function isUnappliedName({ why }: FormatNote): boolean {
  return why === "no-names" || why === "all-lines";
}

/** One run of the differ. */
export interface Pass {
  readonly diff: Diff;
  readonly values: WrongValues;
  /** null unless the format has lines. */
  readonly places: LinePlaces | null;
}

/** How two files differ in their format. The `offsets` of a difference count the bytes of the files; all else counts those of the contents. */
export interface FormatDiff extends Pass {
  /** Its name in the table of formats. */
  readonly format: string;
  readonly contents: Contents;
  /** The ignored parts of lines. */
  readonly masks: readonly string[];
  /** The bytes of the files that differ, line by line; null if there are too many, or if lines are in another order. */
  readonly changes: readonly Change[] | null;
  readonly broken: BrokenJson | null;
  /** Whether some lines among those of JSON are plain text. */
  readonly hasText: boolean;
  /** Whether everything agrees that is compared. */
  readonly isSame: boolean;
  /** Whether the texts are saved in different ways, and that counts. */
  readonly hasOtherEncoding: boolean;
  /** Names whose values differ, but may. */
  readonly ignored: readonly Pick<Ignored, "name" | "reason">[];
  readonly notes: readonly FormatNote[];
  /** What comes before the compared parts; null for whole files. Counts of parts say nothing about their files. */
  readonly start: NonNullable<NamedParts["start"]> | null;
}

/** A limit ended a comparison before it saw a difference. The bytes differ, but the options may allow that, so there is no verdict. */
export class CutShort extends Problem {
  readonly limit: string;

  constructor(limit: string) {
    const detail = `no verdict: a limit ended the comparison before it found a difference: ${limit}`;
    super("work-limit-exceeded", [{ detail }]);
    this.limit = limit;
  }
}

/** Neither file has what the user wants to compare. */
export class NothingCompared extends Error {
  constructor(names: readonly string[], why = `neither file has ${names.join(" or ")}`) {
    super(why);
  }
}
