import { type Contents, contentsOf } from "./contents.ts";
import type { Format } from "./format.ts";
import { dialectOf } from "./lines/rows.ts";

/** A format that files may have. Its reader only loads for files that may be of it. */
export interface FormatRow {
  /** As `--as` takes it. */
  readonly name: string;
  /** Whether it reads text, which it gets as UTF-8 without a byte order mark. Otherwise it gets the bytes of binary files. */
  readonly isText: boolean;
  /** Whether it knows lines: then `timestamps` and `pid=` name parts of them, and the first divergence is a line. */
  readonly hasLines: boolean;
  /** A quick look at one file. If either file passes, the reader decides. */
  mayBe(bytes: Uint8Array, fileName: string): boolean;
  load(): Promise<Format>;
}

/** Any text can be read as lines. */
export const TEXT_ROW: FormatRow = {
  name: "text",
  isText: true,
  hasLines: true,
  mayBe: () => true,
  load: () => import("./lines/lines.ts").then(({ LINES }) => LINES),
};

/** Two files have the first of these formats that reads both. If none does, they are bytes. */
export const FORMATS: readonly FormatRow[] = [
  {
    name: "json",
    isText: true,
    hasLines: false,
    mayBe: mayBeJson,
    load: () => import("./json/open_json.ts").then(({ JSON_FORMAT }) => JSON_FORMAT),
  },
  {
    name: "csv",
    isText: true,
    hasLines: true,
    mayBe: (bytes, fileName) => /\.[ct]sv$/i.test(fileName) || dialectOf(bytes).isEvident,
    load: () => import("./csv.ts").then(({ CSV }) => CSV),
  },
  TEXT_ROW,
];

/** What `--as` takes. No format reads `bytes`. */
export const FORMAT_NAMES = [...FORMATS.map(({ name }) => name), "bytes"];

/** What kind of files two are. */
export interface Kind {
  readonly contents: Contents;
  /** The formats that they may have, in the order in which to try them. A later one costs nothing until it is asked for. */
  rows(): Generator<FormatRow>;
}

/** Decides by the files' bytes and names, unless the user has named a format `as`. */
export function kindOfFiles(
  files: readonly [Uint8Array, Uint8Array],
  { as, fileNames }: { readonly as?: string; readonly fileNames?: readonly string[] },
): Kind {
  const named = FORMATS.find(({ name }) => name === as);
  const contents = contentsOf(files, as === undefined ? undefined : named?.isText === true);
  const fits = (row: FormatRow) =>
    as === undefined || row === TEXT_ROW
      ? contents.some(({ bytes }, i) => row.mayBe(bytes, fileNames?.[i] ?? ""))
      : row === named;
  const areTexts = contents[0].encoding !== null;
  function* rows() {
    for (const row of FORMATS) if (row.isText === areTexts && fits(row)) yield row;
  }
  return { contents, rows };
}

/** JSON begins within so many bytes, after a banner. */
const HEAD_BYTES = 1 << 16;

/** A line begins with an object or a list, or the file is one string or word. */
function mayBeJson(bytes: Uint8Array): boolean {
  const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES)).trim();
  return /^[ \t]*[[{]/m.test(head) || head.startsWith('"') || !/\s/.test(head);
}
