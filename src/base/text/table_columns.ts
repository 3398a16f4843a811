import { SHA256_DIGITS } from "../hash_text.ts";
import { CASE_HEADING } from "./line_cells.ts";

/**
 * Works out which columns of a table hold the flags, name, size and hash. Known titles decide
 * first. Other columns are identified by their values: options, hashes or single words. If that is
 * ambiguous, the result has a `doubt`.
 */

export interface Row {
  readonly line: number;
  readonly cells: readonly string[];
  /**
   * Whether the format marks this row as the heading. Markdown does so even if the row holds a
   * case.
   */
  readonly isHeading?: boolean;
}

/** All column titles (possibly empty), and the index of each known column; -1 if it is missing. */
export interface TableHeading extends Readonly<Record<keyof typeof COLUMNS, number>> {
  readonly titles: readonly string[];
}

export interface TableColumns {
  /** null if the flags come first, and no column has a title. */
  readonly heading: TableHeading | null;
  readonly body: readonly Row[];
  /** Set if the columns are ambiguous: the line, and an error message. */
  readonly doubt?: { readonly line: number; readonly why: string };
}

/** Patterns for the known column titles. */
const COLUMNS = {
  flags: /^(flags?|arguments?|args?|options?|param(eter)?s?|command( ?line)?)$/i,
  name: CASE_HEADING,
  size: /^(size|size_bytes|bytes)$/i,
  hash: /^(sha-?256|hash)$/i,
};

/**
 * Matches a hash even if mistyped, abbreviated with dots or among other text, so that it isn't
 * mistaken for a remark.
 */
export const HAS_HASH = /[0-9a-f]{60}|^[0-9a-f]{6,}(…|\.\.\.)[0-9a-f]*$/i;
/** In a column with such a title, even 8 hex digits count as a hash. */
const ANNOUNCES_HASH = /sha-?256|expected|golden/i;
const HAS_OPTION = /(^|\s)--?[a-z]/i;

export const HEADING_ADVICE = "add a heading with the titles name, flags and sha256";

function titled(titles: readonly string[]): TableHeading {
  const find = (kind: keyof typeof COLUMNS) =>
    titles.findIndex((title) => COLUMNS[kind].test(title));
  return {
    titles,
    flags: find("flags"),
    name: find("name"),
    size: find("size"),
    hash: find("hash"),
  };
}

/** Whether the titles alone show that these cells are a heading. */
export function isKnownHeading(cells: readonly string[]): boolean {
  const { flags, name, hash } = titled(cells);
  return flags >= 0 && (name >= 0 || hash >= 0) && !cells.some((cell) => SHA256_DIGITS.test(cell));
}

/** Whether the table has titles, but the flags' column was chosen by its values instead. */
export function hasGuessedFlagsColumn({ titles, flags }: TableHeading): boolean {
  return titles.some(Boolean) && titled(titles).flags !== flags;
}

/** Whether a row is the table's caption: one filled cell. Only captions may precede the heading. */
function isTitle({ cells, isHeading }: Row): boolean {
  const filled = cells.filter(Boolean);
  return !isHeading && filled.length === 1 && !filled.some((cell) => cell.startsWith("-"));
}

export function columnsByTitles(rows: readonly Row[]): TableColumns {
  const at = rows.findIndex((row) => !isTitle(row));
  const cells = rows[at]?.cells ?? [];
  return isKnownHeading(cells)
    ? { heading: titled(cells), body: rows.slice(at + 1) }
    : { heading: null, body: rows };
}

/**
 * Identifies columns by their values. Returns null if that adds nothing to {@link columnsByTitles}.
 */
export function columnsByValues(rows: readonly Row[]): TableColumns | null {
  const at = rows.findIndex((row) => !isTitle(row));
  const [first, body] = [rows[at], rows.slice(at + 1)];
  if (first === undefined) return null;
  const { line, cells } = first;
  if (isKnownHeading(cells)) return withHashColumn(titled(cells), body, line);
  const isHeading = first.isHeading ? !isCase(cells, body) : headsHashes(cells, body);
  if (!isHeading) return columnsWithoutHeading(rows, line);

  const known = titled(cells);
  const flags = known.flags >= 0 ? known.flags : onlyOne(optionColumns(body));
  if (flags < 0) {
    const why = "can't tell which column has the program's flags; give it the title flags";
    return { heading: null, body: rows, doubt: { line, why } };
  }
  const names = nameColumns(body).filter(
    (column) => ![flags, known.size, known.hash].includes(column),
  );
  const name = known.name >= 0 && known.name !== flags ? known.name : onlyOne(names);
  const heading = { ...known, flags, name };
  return withHashColumn(heading, body, line) ?? { heading, body };
}

/**
 * Whether a heading row is really a case: it has a hash, or flags where other rows do. If the row
 * has a known title, the flags need a digit, since titles may mention options.
 */
function isCase(cells: readonly string[], body: readonly Row[]): boolean {
  const { flags, name, hash } = titled(cells);
  const hasTitle = Math.max(flags, name, hash) >= 0;
  const areFlags = (cell = "") => HAS_OPTION.test(cell) && (!hasTitle || /\d/.test(cell));
  return (
    cells.some((cell) => HAS_HASH.test(cell)) ||
    (flags < 0 && optionColumns(body).some((at) => areFlags(cells[at])))
  );
}

/** Whether these cells have a known title, and a word where other rows have a hash. */
function headsHashes(cells: readonly string[], body: readonly Row[]): boolean {
  const { flags, name, hash } = titled(cells);
  return (
    Math.max(flags, name, hash) >= 0 &&
    !cells.some((cell) => HAS_OPTION.test(cell) || HAS_HASH.test(cell)) &&
    hashColumns(body, cells).some((at) => cells[at] && at !== name)
  );
}

/**
 * Identifies the hash column by its values. Returns null if its title is already known, or if no
 * titled column has hashes.
 */
function withHashColumn(
  heading: TableHeading,
  body: readonly Row[],
  line: number,
): TableColumns | null {
  const { titles, flags, name } = heading;
  const candidates = hashColumns(body, titles).filter(
    (at) => titles[at] && at !== flags && at !== name,
  );
  if (heading.hash >= 0 || candidates.length === 0) return null;
  if (candidates.length === 1) return { heading: { ...heading, hash: onlyOne(candidates) }, body };
  const listed = candidates.map((at) => JSON.stringify(titles[at])).join(" and ");
  const why = `columns ${listed} contain hashes; give the column of expected hashes the title sha256`;
  return { heading, body, doubt: { line, why } };
}

/**
 * Identifies the columns of a table that has no heading and doesn't start with flags, if they are
 * unambiguous.
 */
function columnsWithoutHeading(body: readonly Row[], line: number): TableColumns | null {
  const [options, hashes, names] = [optionColumns(body), hashColumns(body), nameColumns(body)];
  if (options.length === 0 || body.some(({ cells }) => HAS_OPTION.test(cells[0] ?? "")))
    return null;
  const others = hashes.filter((at) => !options.includes(at));
  const [flags, hash, name] = [onlyOne(options), onlyOne(others), onlyOne(names)];
  if (flags >= 0 && others.length <= 1 && (name === 0 || (hash === 0 && names.length <= 1))) {
    const titles = columnsWhere(body, () => true).map(() => "");
    return { heading: { titles, flags, name, size: -1, hash }, body };
  }
  if (others.length === 0 || ![...names, ...others].includes(0)) return null;
  const why = `can't tell the columns apart; ${HEADING_ADVICE}`;
  return { heading: null, body, doubt: { line, why } };
}

function hashColumns(body: readonly Row[], titles: readonly string[] = []): number[] {
  const isHash = (cell: string, title = "") =>
    HAS_HASH.test(cell) || (ANNOUNCES_HASH.test(title) && /^(?!\d+$)[0-9a-f]{8,}$/i.test(cell));
  return columnsWhere(body, (cells, at) => cells.some((cell) => isHash(cell, titles[at])));
}

function optionColumns(body: readonly Row[]): number[] {
  return columnsWhere(body, (cells) => cells.every((cell) => HAS_OPTION.test(cell)));
}

function nameColumns(body: readonly Row[]): number[] {
  const isName = (cell: string) => /^\w[\w.-]*$/.test(cell) && !HAS_HASH.test(cell);
  return columnsWhere(body, (cells) => cells.every(isName));
}

function columnsWhere(
  body: readonly Row[],
  fits: (cells: readonly string[], at: number) => boolean,
): number[] {
  const length = body.reduce((max, { cells }) => Math.max(max, cells.length), 0);
  const column = (at: number) => body.map(({ cells }) => cells[at] ?? "");
  return Array.from({ length }, (_, at) => at).filter((at) => fits(column(at), at));
}

/** Returns -1 unless exactly one column is listed. */
function onlyOne([first = -1, ...others]: readonly number[]): number {
  return others.length === 0 ? first : -1;
}
