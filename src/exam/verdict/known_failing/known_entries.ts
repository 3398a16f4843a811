import { Problem } from "../../../base/errors.ts";
import { CASE_HEADING } from "../../../base/text/line_cells.ts";
import { pathText, readPath, wildcardPath } from "../../../trees/path.ts";
import {
  globMatcher,
  type NamedCase,
  nameMatcher,
  spellingsOfName,
} from "../../plan/case_names.ts";
import type { Standing } from "../standing.ts";
import { asLiteral, asText, splitEntryLine } from "./entry_line.ts";

/**
 * The syntax of a known-failing list: one `GLOB [FIELD]` per line, with `#` comments.
 * `PROGRAM:GLOB` applies to one program, and is ignored if that program isn't in the exam. A
 * spreadsheet export may have a heading row, and comments in another column.
 */

/** An entry of a known-failing list: the cases that fail, and the first wrong field if given. */
export interface KnownEntry {
  readonly glob: string;
  /**
   * The program before the colon; null if the entry is for all programs, of which at least one must
   * fail.
   */
  readonly prefix: string | null;
  readonly appliesTo: (program: number) => boolean;
  /** The glob without its prefix, to be matched with names that have passed through `asLiteral`. */
  readonly pattern: string;
  /** A pattern for the first wrong field, with or without indexes; null for any field. */
  readonly field: string | null;
  /**
   * The line's trailing comment with its `#`, or a table row's other cells as `# …`. Empty if there
   * is neither.
   */
  readonly comment: string;
}

/** Takes the place of a field's name if there is no dump. Only a wildcard matches it. */
export const UNKNOWN_FIELD = "*";

/** The column indexes of the case and the field, unless a heading row says otherwise. */
const PLAIN_COLUMNS = [0, 1];
const FIELD_HEADING = /^(first )?(wrong )?fields?$/i;

/** A line of the list. `entry` is null for comments, headings and blank lines. */
export interface KnownLine {
  readonly text: string;
  readonly entry: KnownEntry | null;
}

/**
 * Throws a Problem for an invalid line. `suite` supplies the cases' aliases. `programs` has the
 * programs' names, if any, and `formerNames` those that earlier versions gave them.
 */
export function parseKnownLines(
  text: string,
  file: string,
  suite: readonly NamedCase[],
  programs: readonly string[],
  formerNames: readonly string[],
): KnownLine[] {
  const isCase = (pattern: string) =>
    suite.some((testCase) => literalNamesOf(testCase).some(nameMatcher(pattern)));
  let isFirst = true;
  let columns = PLAIN_COLUMNS;
  return text.split(/\r?\n/).map((line, index) => {
    const { cells, isTable, ...split } = splitEntryLine(line);
    if (cells.length === 0) return { text: line, entry: null };
    const texts = cells.map((cell) => cell.text);
    const heading = isFirst ? texts.findIndex((cell) => CASE_HEADING.test(cell)) : -1;
    isFirst = false;
    if ((heading === 0 || (heading > 0 && isTable)) && !isCase(texts[0] as string)) {
      const named = texts.findIndex((cell) => FIELD_HEADING.test(cell));
      columns = [heading, named >= 0 ? named : heading === 0 ? 1 : 0];
      return { text: line, entry: null };
    }
    // Choose the columns per line, because a corrected list has plain lines below a table's
    // heading.
    const used = isTable ? columns : PLAIN_COLUMNS;
    const [name, ...more] = used.map((at) => cells[at]);
    const [glob = "", field = ""] = used.map((at) => texts[at]);
    const others = texts.filter((cell, at) => cell !== "" && !used.includes(at));
    const spaced = [name, ...more].find((cell) => cell && !cell.isQuoted && /\s/.test(cell.text));
    const unread = isTable ? spaced?.text : others[0];
    if (unread !== undefined || glob === "") {
      const detail = `${file}, line ${index + 1}: unexpected word ${JSON.stringify(unread ?? field)}; expected GLOB [FIELD]`;
      throw new Problem("invalid-parameters", [{ detail }]);
    }
    const reason = isTable ? others.join(", ") : "";
    const comment = reason === "" ? split.comment : `# ${reason}`;
    // A colon inside quotes may belong to a case's name.
    const isName = name?.isQuoted && glob.includes(":") && isCase(withLiteralColons(glob));
    const colon = isName ? -1 : glob.indexOf(":");
    const prefix = colon < 0 ? null : glob.slice(0, colon);
    const listed = prefix === null || programs.some(globMatcher(prefix)) ? programs : formerNames;
    const appliesTo =
      prefix === null
        ? () => true
        : (program: number) =>
            program < programs.length && globMatcher(prefix)(listed[program] ?? "");
    const pattern = withLiteralColons(glob.slice(colon + 1));
    const entry = { prefix, appliesTo, pattern, comment };
    return { text: line, entry: { ...entry, glob: asText(glob), field: asText(field) || null } };
  });
}

function withLiteralColons(glob: string): string {
  return glob.replaceAll(":", asLiteral(":"));
}

function literalNamesOf({ name, aliases = [] }: NamedCase): string[] {
  return [name, ...aliases].map(asLiteral);
}

/**
 * Returns a function that lists the entries for a case, in their order. A list may have thousands,
 * so those without wildcards are looked up by name, and each result is kept.
 */
export function indexEntries(
  entries: readonly KnownEntry[],
  suite: readonly NamedCase[],
): (name: string) => readonly KnownEntry[] {
  if (entries.length === 0) return () => [];
  const cases = new Map(suite.map((testCase) => [testCase.name, testCase]));
  const positions = new Map(entries.map((entry, position) => [entry, position]));
  const byName = Map.groupBy(entries, ({ pattern }) => (/[*?]/.test(pattern) ? null : pattern));
  const results = new Map<string, KnownEntry[]>();
  const search = (name: string): KnownEntry[] => {
    const names = literalNamesOf(cases.get(name) ?? { name });
    const matching = new Set([
      ...names.flatMap(spellingsOfName).flatMap((spelling) => byName.get(spelling) ?? []),
      ...(byName.get(null) ?? []).filter(({ pattern }) => names.some(nameMatcher(pattern))),
    ]);
    return [...matching].sort((a, b) => (positions.get(a) ?? 0) - (positions.get(b) ?? 0));
  };
  return (name) => {
    const result = results.get(name) ?? search(name);
    results.set(name, result);
    return result;
  };
}

/** Writes an entry. A null `program` or `field` is omitted. */
export function formatGlobEntry(
  program: string | null,
  glob: string,
  field: string | null,
  comment: string,
): string {
  const cases = program === null ? glob : `${program}:${glob}`;
  return [cases, field && patternOf(field), comment].filter(Boolean).join(" ");
}

/** Turns a field's name into a glob without separators: `line 3` becomes `line?3`. */
function patternOf(name: string): string {
  return name.replaceAll(/[\s#,;]/g, "?") || "*";
}

/** Whether an entry's FIELD covers a failure. */
export function coversField({ field }: Pick<KnownEntry, "field">, standing: Standing): boolean {
  const { fields, shownFields, crash } = standing;
  if (crash !== undefined) return field === crash;
  if (field === null) return true;
  // A wildcard that spells out no part of a path would match by accident: `line?1?` means lines 10
  // to 19, not `line[1]`.
  const isLoose = /[*?]/.test(field) && !/[[.]/.test(field);
  const names = [
    ...(fields.length > 0 ? fields : [UNKNOWN_FIELD]),
    ...(isLoose ? [] : shownFields),
  ];
  return names.flatMap(spellingsOfField).some(globMatcher(field));
}

/** Chooses the FIELD that pins a failure; null if it has no name that may be written. */
export function chooseField(standing: Standing): string | null {
  const { crash, shownFields, fields, maskedFields = [] } = standing;
  const covers = (name: string) =>
    !maskedFields.includes(name) && coversField({ field: patternOf(name) }, standing);
  return crash ?? [...shownFields, ...fields].find(covers) ?? null;
}

/** A field's name as it is, with `[]` for each index, and with `[]` for each index and key. */
function spellingsOfField(name: string): string[] {
  const path = readPath(name) ?? [];
  const withoutKeys = path.some((step) => "key" in step) ? [pathText(wildcardPath(path))] : [];
  return [name, name.replace(/\[\d+\]/g, "[]"), ...withoutKeys];
}
