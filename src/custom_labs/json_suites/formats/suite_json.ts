import { firstDifference } from "../../../base/bytes.ts";
import { countLines, InputText } from "../../../base/text/input_text.ts";
import { replaceInvalidBytes, utf8Bytes } from "../../../base/utf8_bytes.ts";
import { finished, YieldCounter } from "../../../base/work.ts";
import { jsonParseError } from "../../../files/formats/json/json_parse_error.ts";
import { JsonScan } from "../../../files/formats/json/json_scan.ts";
import { CONFIG_FILE, LabFileError } from "../../lab_files.ts";
import type { SuiteSection } from "../suite_shape.ts";
import { jsonLinesAsJson, type Refuse, type RowsAsJson } from "./line_json.ts";
import { tableAsJson } from "./table_json.ts";
import { yamlAsJson } from "./yaml_json.ts";

/** A file of cases as JSON, with its original line numbers. */
export interface SuiteJson extends RowsAsJson {
  readonly format: "json" | "yaml" | "lines";
  readonly scan: JsonScan;
}

type Reading = Pick<SuiteSection, "lines" | "columns" | "comments">;

/** Reads a file in any of the formats. Throws a LabFileError if it is invalid. */
export function readAsJson(path: string, bytes: Uint8Array, reading: Reading): SuiteJson {
  const { text, isUnicode } = new InputText(bytes);
  if (!isUnicode) {
    const line = 1 + countLines(bytes, 0, firstDifference(bytes, replaceInvalidBytes(bytes)));
    throw new LabFileError(`${path}:${line}: invalid UTF-8; save the file as UTF-8`);
  }
  const converted = convert(path, text, reading);
  const scan = scanJson(converted.json);
  if (scan.isTooDeep) throw new LabFileError(`${path}: the values are nested too deeply`);
  if (scan.firstError !== null)
    throw new LabFileError(`${path}:${jsonParseError(scan).line}: a number has too many digits`);
  return { ...converted, scan };
}

function convert(path: string, text: string, reading: Reading): Omit<SuiteJson, "scan"> {
  const refuse: Refuse = (line, message) => {
    throw new LabFileError(`${path}:${line}: ${message}`);
  };
  const { lines } = reading;
  if (lines === "json") return { format: "lines", ...jsonLinesAsJson(text, refuse) };
  if (lines !== undefined) return { format: "lines", ...tableAsJson(text, refuse, lines, reading) };
  const noRows = { commentRows: 0, emptyRows: 0 };
  try {
    // The scan alone would accept malformed numbers and strings. JSON in a YAML file also goes this
    // way, so that its strings keep their spelling.
    JSON.parse(text);
    return { format: "json", json: text, ...noRows };
  } catch (error) {
    if (/\.ya?ml$/i.test(path))
      return { format: "yaml", json: yamlAsJson(text, refuse), ...noRows };
    const format = /\.(?:(csv|tsv)|jsonl|ndjson)$/i.exec(path);
    if (format === null) throw new LabFileError(describeInvalidJson(path, text, error as Error));
    const setting = `lines: ${format[1]?.toLowerCase() ?? "json"}`;
    throw new LabFileError(`${path}: not a JSON document; add "${setting}" to ${CONFIG_FILE}`);
  }
}

function scanJson(json: string): JsonScan {
  return finished(JsonScan.of(utf8Bytes(json), "all", new YieldCounter()));
}

function describeInvalidJson(path: string, text: string, { message }: Error): string {
  const scan = scanJson(text);
  if (scan.firstError === null) return `${path}: invalid JSON: ${message}`;
  const { line, column, found } = jsonParseError(scan);
  const issue = found === null ? "it ends too early" : `unexpected ${JSON.stringify(found)}`;
  return `${path}:${line}:${column}: invalid JSON: ${issue}`;
}
