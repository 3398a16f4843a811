import { LIMITS } from "../../base/limits.ts";
import { needsUnknownFlag } from "../../front_door/verdict/decide_case.ts";
import { type CaseOutputs, type Start, UNKNOWN_FLAG } from "../../front_door/verdict/outputs.ts";
import {
  readDigestList,
  readDump,
  readHash,
  readOptionalDump,
} from "../../front_door/verdict/read_outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { Effort } from "../effort.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** Starts a program for each output of a scenario. Decides nothing. */

/** A case's outputs, with the bytes that they stand for; null where the program gave none. */
export interface Collected {
  readonly outputs: CaseOutputs;
  readonly dump: Uint8Array | null;
  readonly digests: DigestList | null;
}

/** A line of digests is shorter than this. All lines of a run must fit into memory. */
const MAX_DIGEST_LINE_BYTES = 80;

/** Every program has a hash, so this is the start whose memory is perturbed. */
export async function collectHash(
  timed: TimedProgram,
  scenario: Scenario,
  isCorrect?: (sha256: string) => Promise<boolean>,
) {
  return readHash(
    await runProgram({ ...timed, isPerturbed: true }, scenario.flags),
    scenario,
    isCorrect,
  );
}

export async function collectDump(timed: TimedProgram, { flags }: Scenario) {
  const start = await runProgram(timed, `${flags} --dump`);
  const output = await readOptionalDump(start);
  return {
    output,
    bytes: output.kind === "given" && start.kind === "output" ? start.stdout : null,
  };
}

/** Adds the program's answer to an unknown flag, if the verdict depends on it. */
export async function withUnknownFlag(
  outputs: CaseOutputs,
  startWith: (flag: string) => Promise<Start>,
): Promise<CaseOutputs> {
  if (!needsUnknownFlag(outputs)) return outputs;
  return { ...outputs, unknownFlag: await readDump(await startWith(UNKNOWN_FLAG)) };
}

/** Collects all outputs without expected ones, so they can only be compared with each other, or with another program's. */
export async function collectScenario(
  timed: TimedProgram,
  scenario: Scenario,
  wantsDigests = true,
): Promise<Collected> {
  const { flags, steps } = scenario;
  const startWith = (flag: string) => runProgram(timed, `${flags} ${flag}`, LIMITS.file_bytes);
  const hash = await collectHash(timed, scenario);
  if (hash.kind === "failed")
    return { outputs: { required: "hash", hash }, dump: null, digests: null };
  const dump = await collectDump(timed, scenario);
  const hasDigests =
    wantsDigests && steps > 0 && steps * MAX_DIGEST_LINE_BYTES <= LIMITS.file_bytes;
  const digests = hasDigests
    ? await readDigestList(await startWith("--digests"), dump.bytes, steps)
    : null;
  const outputs = { required: "hash", hash, dump: dump.output, digests: digests?.output } as const;
  return {
    outputs: await withUnknownFlag(outputs, startWith),
    dump: dump.bytes,
    digests: digests?.list ?? null,
  };
}

/** Shortens the time for the large run, which a slow program may skip. */
export function withLargeRunTimeout<Timed extends TimedProgram>(
  timed: Timed,
  effort: Effort,
): Timed {
  const max = 1000 * effort.largeRunSeconds;
  return { ...timed, timeoutMilliseconds: Math.min(timed.timeoutMilliseconds, max) };
}
