import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { byteString } from "../../base/text/byte_characters.ts";
import type { PostedResults, PostedStart } from "../../front_door/suite/posted_suite.ts";
import type { FormPart } from "./multipart.ts";

/**
 * Reads the form that post_dumps.sh posts. Users keep copies of that script, so these parts can't change:
 *
 * - `:program`: the command;
 * - `:starts`: four fields for each start, each ended by NUL: its name, exit code, first bytes of output, and error output;
 * - `:sums`: the lines of sha256sum and of wc -c for the outputs;
 * - `:notes`: a line `NAME WORD` for each note;
 * - `:NAME`: the whole output of a start.
 */

const DECODER = new TextDecoder();

export function isJobForm(parts: readonly FormPart[]): boolean {
  return parts.some(({ name }) => name === ":program");
}

export function readJobForm(parts: readonly FormPart[]): PostedResults {
  const files = new Map<string, Uint8Array>();
  for (const { name, bytes } of parts) {
    if (!name.startsWith(":") || files.has(name.slice(1)))
      refuse(`${JSON.stringify(name.slice(0, 80))} is unknown or given twice`);
    files.set(name.slice(1), bytes);
  }
  const take = (name: string): Uint8Array => {
    const bytes = files.get(name) ?? new Uint8Array();
    files.delete(name);
    return bytes;
  };
  const program = DECODER.decode(take("program"));
  if (program.length > LIMITS.job_command)
    refuse(`PROGRAM has more than ${LIMITS.job_command} characters`);
  const notes = new Map(wordPairs(take("notes")));
  return { program, starts: readStarts(take("starts"), take("sums")), files, notes };
}

function readStarts(bytes: Uint8Array, sums: Uint8Array): Map<string, PostedStart> {
  const [hashes, sizes] = [new Map<string, string>(), new Map<string, number>()];
  for (const [value, name] of wordPairs(sums)) {
    if (/^[0-9a-f]{64}$/.test(value)) hashes.set(name, value);
    else if (/^\d{1,15}$/.test(value)) sizes.set(name, Number(value));
  }
  let at = 0;
  const next = (): [start: number, end: number] => {
    const [start, end] = [at, bytes.indexOf(0, at)];
    if (end < 0) refuse(":starts breaks off");
    at = end + 1;
    return [start, end];
  };
  const starts = new Map<string, PostedStart>();
  while (at < bytes.length) {
    const [name, code] = [byteString(bytes, ...next()), byteString(bytes, ...next())];
    const [head, errors] = [bytes.subarray(...next()), bytes.subarray(...next())];
    if (starts.has(name) || !/^\d{1,3}$/.test(code))
      refuse(`the start ${JSON.stringify(name.slice(0, 80))} is damaged or given twice`);
    if (starts.size === LIMITS.job_starts) refuse(`more than ${LIMITS.job_starts} starts`);
    const [sha256, size] = [hashes.get(name), sizes.get(name)];
    const output = sha256 === undefined || size === undefined ? null : { sha256, size, head };
    starts.set(name, {
      code: Number(code),
      stderr: errors.length === 0 ? "" : DECODER.decode(errors),
      output,
    });
  }
  return starts;
}

/** The two words of each line. In binary mode, sha256sum puts a star before the name. */
function* wordPairs(bytes: Uint8Array): Generator<[string, string]> {
  let count = 0;
  for (const [, first = "", second = ""] of DECODER.decode(bytes).matchAll(
    /^ *(\S+) [ *]?(\S+)$/gm,
  )) {
    // A start has a hash and a size, and wc adds totals.
    if (++count > 3 * LIMITS.job_starts) refuse(`more than ${LIMITS.job_starts} starts`);
    yield [first, second];
  }
}

function refuse(what: string): never {
  throw new Problem("invalid-body", [{ detail: `the job's form can't be used: ${what}` }]);
}
