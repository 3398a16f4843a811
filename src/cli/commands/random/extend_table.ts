import { lineFor, readFlagTable } from "../../../base/text/flag_table.ts";
import { encodingOf, InputText, type TextEncoding } from "../../../base/text/input_text.ts";
import type { CustomCase } from "../../../custom_labs/cases/read_cases.ts";
import { CASES_FILE } from "../../../custom_labs/custom_lab.ts";
import { LabFileError } from "../../../custom_labs/lab_files.ts";

/** Adds cases to the bytes of `cases.tsv`, in the style that the file already has. */

/** Formats a line for each case, using the table's separator and columns. */
export function formatCaseLines(table: Uint8Array, cases: readonly CustomCase[]): string[] {
  const parsed = readFlagTable(new InputText(table).text, (line, why) => {
    throw new LabFileError(`${CASES_FILE}:${line}: ${why}`);
  });
  return cases.map(({ name, flags }) => lineFor(parsed, flags, name));
}

/** Keeps the table's bytes, and appends the lines in its encoding and with its line endings. */
export function appendLines(table: Uint8Array, lines: readonly string[]): Uint8Array {
  const encoding = encodingOf(table);
  const text = new TextDecoder(encoding).decode(table);
  const ending = ["\r\n", "\n", "\r"].find((candidate) => text.includes(candidate)) ?? "\n";
  const isTerminated = text === "" || text.endsWith(ending.slice(-1));
  const added = (isTerminated ? "" : ending) + lines.map((line) => line + ending).join("");
  return Buffer.concat([table, encode(added, encoding)]);
}

function encode(text: string, encoding: TextEncoding): Uint8Array {
  if (encoding === "utf-8") return Buffer.from(text);
  const littleEndian = Buffer.from(text, "utf16le");
  return encoding === "utf-16le" ? littleEndian : littleEndian.swap16();
}
