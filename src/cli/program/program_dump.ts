import type { Run, Scenario } from "../../labs/lab.ts";
import { LIMITS } from "../../limits.ts";
import type { Trouble } from "../../report/exam/exam.ts";
import { DumpFile, writesFile } from "./dump_file.ts";
import { runProgram } from "./program.ts";
import { badOutput } from "./program_feed.ts";

class TooLarge extends Error {}

/** Returns what a user's own program prints. It may be more than a built-in lab's program may print. */
export async function outputOfProgram(
  program: string,
  args: string,
  timeoutMilliseconds: number,
): Promise<Buffer | Trouble> {
  if (!writesFile(program)) return printed(program, args, timeoutMilliseconds);
  const file = new DumpFile(program);
  try {
    return await printed(file.command, args, timeoutMilliseconds);
  } finally {
    file.remove();
  }
}

async function printed(
  program: string,
  args: string,
  timeoutMilliseconds: number,
): Promise<Buffer | Trouble> {
  const pieces: Buffer[] = [];
  let size = 0;
  try {
    const result = await runProgram(program, args, timeoutMilliseconds, async (piece) => {
      size += piece.length;
      if (size > LIMITS.file_bytes) throw new TooLarge();
      pieces.push(piece);
    });
    return result.kind === "trouble" ? result.trouble : Buffer.concat(pieces);
  } catch (error) {
    if (!(error instanceof TooLarge)) throw error;
    return badOutput(`the program printed more than ${LIMITS.file_bytes} bytes`);
  }
}

/** Returns the dump that a program writes: to standard output, or to the file that stands for `{dump}`. An empty one is trouble. */
export async function dumpOfProgram(
  program: string,
  flags: string,
  timeoutMilliseconds: number,
  output = "--dump",
): Promise<Buffer | Trouble> {
  if (writesFile(program)) return writtenDump(program, flags, timeoutMilliseconds, output);
  const args = `${flags} ${output}`.trimStart();
  const dump = await printed(program, args, timeoutMilliseconds);
  if (!Buffer.isBuffer(dump) || dump.length > 0) return dump;
  return badOutput(`the program printed nothing with ${output}; expected its dump`);
}

/** The command says by itself that a dump is wanted, so `--dump` isn't added. */
async function writtenDump(
  program: string,
  flags: string,
  timeoutMilliseconds: number,
  output: string,
): Promise<Buffer | Trouble> {
  const file = new DumpFile(program);
  try {
    const args = output === "--dump" ? flags : `${flags} ${output}`.trimStart();
    const ended = await printed(file.command, args, timeoutMilliseconds);
    if (!Buffer.isBuffer(ended)) return ended;
    const dump = file.read();
    if (Buffer.isBuffer(dump) && dump.length > 0) return dump;
    const message = Buffer.isBuffer(dump) ? "the program wrote an empty dump" : dump;
    return badOutput(message);
  } finally {
    file.remove();
  }
}

/**
 * The scenarios whose dumps after `step` make up the digest of that step, in order, beginning with the scenario itself. In most
 * labs, a digest covers only that dump.
 */
export function dumpsOfDigest(scenario: Scenario, step: number): readonly Scenario[] {
  const runTo = (one: Scenario): Run => {
    const run = one.start();
    while (run.step_index <= step) run.step();
    return run;
  };
  const run = runTo(scenario);
  if (run.digestParts().length === 1) return [scenario];
  const input = run.digestInput();
  const dumps = new Map([[JSON.stringify(scenario.parameters), scenario]]);
  for (const { scenario: relative } of scenario.relatives()) {
    if (relative.steps !== scenario.steps) continue;
    if (Buffer.compare(runTo(relative).digestInput(), input) !== 0) continue;
    const key = JSON.stringify(relative.parameters);
    if (!dumps.has(key)) dumps.set(key, relative);
  }
  return [...dumps.values()];
}
