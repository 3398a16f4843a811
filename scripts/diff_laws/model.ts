import type { Draws } from "../../src/labs/kernel/draws.ts";

/**
 * Models a file as plain data, and the effect of the options on it. The model shares no code with
 * the differ, so it can serve as a reference.
 */

export interface Row {
  readonly id: number;
  readonly level: number;
  readonly hp: number;
  /** The only float. */
  readonly x: number;
}

export const COLUMNS = ["id", "level", "hp", "x"] as const;
export type Column = (typeof COLUMNS)[number];

/** Selects rows by index or by key (default: all rows), and one column (default: whole rows). */
export interface ModelRule {
  readonly index?: number;
  readonly key?: readonly [Column, number];
  readonly column?: Column;
}

export interface ModelOptions {
  readonly ignore: readonly ModelRule[];
  readonly only: readonly ModelRule[];
  /** Other values of `--ignore`, such as "line ends". */
  readonly forms: readonly string[];
  readonly hasTolerance: boolean;
}

export type TwoTables = readonly [readonly Row[], readonly Row[]];

export const TOLERANCE = 0.01;

/** Draws from few values on purpose, because equal neighbours make rows hard to pair. */
function drawRow(draws: Draws, id: number): Row {
  return { id, level: 1 + draws.below(3), hp: 1 + draws.below(3), x: draws.pick([0, 1, 2.5]) };
}

export function drawRule(draws: Draws): ModelRule {
  const column = draws.pick(COLUMNS);
  const rows = draws.pick<ModelRule>([
    { index: draws.below(4) },
    { key: ["id", 1 + draws.below(4)] },
    { key: ["level", 1 + draws.below(3)] },
  ]);
  return draws.pick([rows, rows, { column }, { ...rows, column }]);
}

function mutate(draws: Draws, rows: readonly Row[]): readonly Row[] {
  const at = draws.below(rows.length);
  const row = rows[at] as Row;
  const column = draws.pick(COLUMNS);
  const added = drawRow(draws, 1 + draws.below(9));
  const without = rows.toSpliced(at, 1);
  return draws.pick([
    rows.with(at, { ...row, [column]: row[column] + 1 }),
    rows.with(at, { ...row, x: row.x + 2 ** -10 }),
    rows.with(at, added),
    rows.toSpliced(draws.below(rows.length + 1), 0, added),
    without.toSpliced(draws.below(rows.length), 0, row),
    without.length > 1 ? without : rows,
  ]);
}

/**
 * Draws a table and a mutated copy. Prefers mutations that the options hide, so that about half of
 * the pairs match.
 */
export function drawTables(draws: Draws, options: ModelOptions): TwoTables {
  const size = draws.below(20) === 0 ? 80 : 2 + draws.below(5);
  const hasIds = draws.below(3) > 0;
  const expected = Array.from({ length: size }, (_, i) => drawRow(draws, hasIds ? i + 1 : 1));
  let actual: readonly Row[] = expected;
  for (let left = 1 + draws.below(3); left > 0; left--) {
    const tries = Array.from({ length: draws.pick([1, 8, 8, 8]) }, () => mutate(draws, actual));
    actual = tries.find((rows) => mayMatch([expected, rows], options)) ?? draws.pick(tries);
  }
  return [expected, actual];
}

/** A row, and the columns that are still compared after `--ignore` and `--only`. */
interface SelectedRow {
  readonly row: Row;
  readonly isChosen: boolean;
  readonly isLeftOut: boolean;
  readonly columns: readonly Column[];
}

function select(rows: readonly Row[], { ignore, only }: ModelOptions): SelectedRow[] {
  return rows.map((row, i) => {
    const fits = ({ index = i, key }: ModelRule) => index === i && (!key || row[key[0]] === key[1]);
    const [ignored, chosen] = [ignore.filter(fits), only.length > 0 ? only.filter(fits) : [{}]];
    const names = (rules: ModelRule[], name: Column) =>
      rules.some(({ column = name }) => column === name);
    return {
      row,
      isChosen: chosen.length > 0,
      isLeftOut: chosen.length === 0 || ignored.some(({ column }) => column === undefined),
      columns: COLUMNS.filter((name) => names(chosen, name) && !names(ignored, name)),
    };
  });
}

function agree(
  expected: SelectedRow,
  actual: SelectedRow,
  { hasTolerance }: ModelOptions,
): boolean {
  return [...expected.columns, ...actual.columns].every(
    (name) => Math.abs(expected.row[name] - actual.row[name]) <= (hasTolerance ? TOLERANCE : 0),
  );
}

/**
 * Whether the tables are equal without their ignored parts. With `keepsRows`, an ignored row still
 * occupies its position.
 */
export function mustMatch(tables: TwoTables, options: ModelOptions, keepsRows: boolean): boolean {
  const [expected = [], actual = []] = tables.map((rows) =>
    select(rows, options).filter(({ isLeftOut }) => keepsRows || !isLeftOut),
  );
  const isSame = (expectedRow: SelectedRow, actualRow: SelectedRow) =>
    expectedRow.isChosen === actualRow.isChosen &&
    expectedRow.isLeftOut === actualRow.isLeftOut &&
    agree(expectedRow, actualRow, options);
  return (
    expected.length === actual.length &&
    expected.every((expectedRow, i) => isSame(expectedRow, actual[i] as SelectedRow))
  );
}

/** Whether changes to ignored parts alone can turn one table into the other. */
export function mayMatch(tables: TwoTables, options: ModelOptions): boolean {
  const [expected = [], actual = []] = tables.map((rows) => select(rows, options));
  const seen = new Set<string>();
  const from = (i: number, j: number): boolean => {
    const [expectedRow, actualRow] = [expected[i], actual[j]];
    if (expectedRow === undefined && actualRow === undefined) return true;
    if (seen.has(`${i} ${j}`)) return false;
    seen.add(`${i} ${j}`);
    if (expectedRow && actualRow && agree(expectedRow, actualRow, options) && from(i + 1, j + 1))
      return true;
    return (
      (!!expectedRow?.isLeftOut && from(i + 1, j)) || (!!actualRow?.isLeftOut && from(i, j + 1))
    );
  };
  return from(0, 0);
}

export function areAllIgnored(tables: TwoTables, options: ModelOptions): boolean {
  return tables.every((rows) => select(rows, options).every(({ columns }) => columns.length === 0));
}

/** Whether `--only`, if it is given, leaves anything to compare. */
export function selectsAnything(tables: TwoTables, options: ModelOptions): boolean {
  // Zeros don't count, because protobuf omits them.
  const isCompared = ({ row, columns }: SelectedRow) => columns.some((name) => row[name] !== 0);
  return options.only.length === 0 || tables.some((rows) => select(rows, options).some(isCompared));
}
