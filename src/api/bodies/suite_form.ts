import { Problem, type ProblemItem } from "../../base/errors.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { encodingOf, InputText } from "../../base/text/input_text.ts";
import { didYouMean } from "../../base/text/near_names.ts";
import { hashInFile } from "../../base/text/sent_instead.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { executionName } from "../../exam/curl_job/posted_executions.ts";
import type {
  PostedExecution,
  PostedOutput,
  PostedResults,
} from "../../exam/curl_job/posted_suite.ts";
import type { FormPart } from "./multipart.ts";

/** Reads a form with a part for each case: `A=@A.bin`, `B=HASH`, `A:digests=@A.txt`. */

export interface FormSuite {
  readonly names: readonly string[];
  /** Converts another accepted spelling of a case's name, such as `zab/A`, to the usual one. */
  readonly usualName: (name: string) => string;
  /** Whether programs print a hash. If not, a file containing only a hash is an ordinary dump. */
  readonly printsHash: boolean;
}

const DECODER = new TextDecoder();
const NOTHING = new Uint8Array();

export async function readSuiteForm(
  parts: readonly FormPart[],
  suite: FormSuite,
): Promise<PostedResults> {
  const executions = new Map<string, PostedExecution>();
  for (const [index, fields] of groupByCase(parts, suite)) {
    const exit = fields.get("exit");
    const stderr = DECODER.decode(fields.get("stderr")?.bytes);
    for (const [field, part] of fields) {
      if (field === "exit" || field === "stderr") continue;
      executions.set(executionName(index, field), {
        code: 0,
        stderr: "",
        output: await outputOf(field, part, suite),
      });
    }
    if (exit === undefined && stderr === "") continue;
    const name = executionName(index, fields.has("hash") && !fields.has("dump") ? "hash" : "dump");
    const code = exit === undefined ? 0 : exitCodeOf(exit);
    const output = executions.get(name)?.output ?? null;
    if (output !== null || code !== 0) executions.set(name, { code, stderr, output });
  }
  return { program: null, executions, files: new Map(), notes: new Map() };
}

/** Groups the parts by case and field. Throws a Problem that lists unknown and repeated parts. */
function groupByCase(
  parts: readonly FormPart[],
  suite: FormSuite,
): Map<number, Map<string, FormPart>> {
  const indexes = new Map(suite.names.map((name, index) => [name, index]));
  const indexOf = (name: string) => indexes.get(name) ?? indexes.get(suite.usualName(name));
  const suffix = suite.printsHash
    ? /^(.*):(hash|digests|events|exit|stderr)$/s
    : /^(.*):(digests|exit|stderr)$/s;
  const cases = new Map<number, Map<string, FormPart>>();
  const problems: ProblemItem[] = [];
  for (const part of parts) {
    const [, name = part.name, field = "dump"] =
      (indexOf(part.name) === undefined && suffix.exec(part.name)) || [];
    const index = indexOf(name);
    if (index === undefined) {
      problems.push({ detail: describeUnknown(name, problems.length === 0 ? suite.names : null) });
      continue;
    }
    const fields = cases.get(index) ?? new Map<string, FormPart>();
    if (fields.has(field)) problems.push({ detail: `${part.name} appears twice; send it once` });
    cases.set(index, fields.set(field, part));
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  if (suite.printsHash) for (const fields of cases.values()) moveBareHash(fields);
  return cases;
}

/** Treats a hash sent instead of a dump as the printed hash, ignoring its line ending. */
function moveBareHash(fields: Map<string, FormPart>): void {
  const dump = fields.get("dump");
  const hash = dump && hashInFile(dump.bytes);
  if (!dump || !hash || fields.has("hash")) return;
  fields.set("hash", { ...dump, bytes: utf8Bytes(hash) }).delete("dump");
}

function describeUnknown(name: string, names: readonly string[] | null): string {
  const shown = name.slice(0, 80);
  const unknown = `the suite has no case ${JSON.stringify(shown)}`;
  if (names === null) return unknown;
  const listed = `${names.slice(0, 12).join(", ")}${names.length > 12 ? ", …" : ""}`;
  return `${unknown}; ${didYouMean(shown, names, `expected one of ${listed}`)}`;
}

async function outputOf(
  field: string,
  part: FormPart,
  { printsHash }: FormSuite,
): Promise<PostedOutput> {
  const { filename } = part;
  // Convert digests to UTF-8, because PowerShell saves output as UTF-16.
  const isWide = field === "digests" && encodingOf(part.bytes) !== "utf-8";
  const bytes = isWide ? utf8Bytes(new InputText(part.bytes).text) : part.bytes;
  const mayBeHash = field !== "hash" && (filename === null || (printsHash && field === "dump"));
  const sha256 = mayBeHash ? hashInFile(bytes) : null;
  return sha256 === null
    ? { sha256: await sha256Hex(bytes), size: bytes.length, head: bytes }
    : { sha256, size: null, head: NOTHING };
}

function exitCodeOf({ name, bytes }: FormPart): number {
  const text = DECODER.decode(bytes).trim();
  // Allow negative codes, which Python and Go report after a signal.
  if (/^-?\d{1,3}$/.test(text)) return Number(text);
  const detail = `${name} is ${JSON.stringify(text.slice(0, 80))}; expected an exit code`;
  throw new Problem("invalid-body", [{ detail }]);
}
