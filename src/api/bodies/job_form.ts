import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { byteString } from "../../base/text/byte_characters.ts";
import type { PostedExecution, PostedResults } from "../../exam/curl_job/posted_suite.ts";
import { HEAD_BYTES } from "../../exam/executions/outputs.ts";
import type { FormPart } from "./multipart.ts";

/**
 * Parses the form that post_dumps.sh posts. Users keep copies of that script, so the form must stay
 * compatible. See docs/reference/job.md.
 */

/** The version of the curl job's protocol. */
const PROTOCOL = 2;

const DECODER = new TextDecoder();

export function isJobForm(parts: readonly FormPart[]): boolean {
  return parts.some(({ name }) => name === ":program");
}

export async function readJobForm(parts: readonly FormPart[]): Promise<PostedResults> {
  const files = new Map<string, Uint8Array>();
  for (const { name, bytes } of parts) {
    if (!name.startsWith(":") || files.has(name.slice(1)))
      refuse(`${JSON.stringify(name.slice(0, 80))} is unknown or repeated`);
    files.set(name.slice(1), bytes);
  }
  const take = (name: string): Uint8Array => {
    const bytes = files.get(name) ?? new Uint8Array();
    files.delete(name);
    return bytes;
  };
  requireProtocol(Number(DECODER.decode(take("protocol"))));
  const program = DECODER.decode(take("program"));
  if (program.length > LIMITS.job_command)
    refuse(`PROGRAM has more than ${LIMITS.job_command} characters`);
  const notes = new Map(wordPairs(take("notes")));
  const executions = readExecutions(take("starts"), take("sums"));
  const isPart = files.delete("part");
  // Assume exit code 0, since a partial post has only outputs of successful runs. The real
  // execution records arrive with the verdict request.
  for (const [name, bytes] of isPart ? files : []) {
    const output = {
      sha256: await sha256Hex(bytes),
      size: bytes.length,
      head: bytes.subarray(0, HEAD_BYTES),
    };
    executions.set(name, { code: 0, stderr: "", output });
  }
  return { program, executions, files, notes, isPart };
}

function requireProtocol(version: number): void {
  if (version > PROTOCOL)
    refuse(
      `the script uses protocol ${version}, but the oracle supports only ${PROTOCOL}; update the oracle`,
    );
  if (version !== PROTOCOL) refuse(`:protocol must be ${PROTOCOL}; download /post_dumps.sh again`);
}

function readExecutions(bytes: Uint8Array, sums: Uint8Array): Map<string, PostedExecution> {
  const [hashes, sizes] = [new Map<string, string>(), new Map<string, number>()];
  for (const [value, name] of wordPairs(sums)) {
    if (/^[0-9a-f]{64}$/.test(value)) hashes.set(name, value);
    else if (/^\d{1,15}$/.test(value)) sizes.set(name, Number(value));
  }
  let at = 0;
  const next = (): [start: number, end: number] => {
    const [start, end] = [at, bytes.indexOf(0, at)];
    if (end < 0) refuse(":starts is truncated");
    at = end + 1;
    return [start, end];
  };
  const executions = new Map<string, PostedExecution>();
  while (at < bytes.length) {
    const [name, code] = [byteString(bytes, ...next()), byteString(bytes, ...next())];
    const [head, errors] = [bytes.subarray(...next()), bytes.subarray(...next())];
    if (executions.has(name) || !/^\d{1,3}$/.test(code))
      refuse(`the record for run ${JSON.stringify(name.slice(0, 80))} is malformed or repeated`);
    if (executions.size === LIMITS.job_starts)
      refuse(`more than ${LIMITS.job_starts} runs of the program`);
    const [sha256, size] = [hashes.get(name), sizes.get(name)];
    const output = sha256 === undefined || size === undefined ? null : { sha256, size, head };
    executions.set(name, {
      code: Number(code),
      stderr: errors.length === 0 ? "" : DECODER.decode(errors),
      output,
    });
  }
  return executions;
}

/** Yields the two words on each line, without the `*` that sha256sum adds in binary mode. */
function* wordPairs(bytes: Uint8Array): Generator<[string, string]> {
  let count = 0;
  for (const [, first = "", second = ""] of DECODER.decode(bytes).matchAll(
    /^ *(\S+) [ *]?(\S+)$/gm,
  )) {
    // Allow three lines per run: a hash, a size, and room for the totals from wc.
    if (++count > 3 * LIMITS.job_starts)
      refuse(`more than ${LIMITS.job_starts} runs of the program`);
    yield [first, second];
  }
}

function refuse(what: string): never {
  throw new Problem("invalid-body", [{ detail: `invalid form from the curl job: ${what}` }]);
}
