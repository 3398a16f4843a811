/** A file of rows, rewritten as a JSON array with each row on its original line. */
export interface RowsAsJson {
  readonly json: string;
  readonly commentRows: number;
  /** Rows of only separators. Spreadsheets add them, but one might also be meant as a case. */
  readonly emptyRows: number;
}

/** Throws a LabFileError about a line of the file. */
export type Refuse = (line: number, message: string) => never;

export interface JsonRow {
  readonly line: number;
  readonly json: string;
}

export function joinRows(rows: readonly JsonRow[]): string {
  const elements = rows.map(
    ({ line, json }, i) => "\n".repeat(line - (rows[i - 1]?.line ?? 1)) + json,
  );
  return `[${elements.join(",")}]`;
}

/** Throws a LabFileError unless each line is empty, a comment or one JSON value. */
export function jsonLinesAsJson(text: string, refuse: Refuse): RowsAsJson {
  const rows: JsonRow[] = [];
  let commentRows = 0;
  for (const [i, line] of text.split("\n").entries()) {
    const json = line.trim();
    if (json.startsWith("#")) commentRows++;
    else if (json !== "") rows.push({ line: i + 1, json });
  }
  for (const { line, json } of rows) {
    try {
      JSON.parse(json);
    } catch (error) {
      refuse(line, `this line isn't one JSON value: ${(error as Error).message}`);
    }
  }
  return { json: joinRows(rows), commentRows, emptyRows: 0 };
}
