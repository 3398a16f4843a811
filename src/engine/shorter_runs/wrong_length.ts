import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { advance } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";

/** A shorter run shows an earlier state, even of a program that prints only its hash. This finds the length at which a run turns wrong. */

/** Gets a program's final hashes in further scenarios. */
export interface HashProbe {
  readonly runContext?: RunContext | undefined;
  /** null if the program gave none. */
  hash(scenario: Scenario): Promise<string | null>;
  /** Another program's hash, which then is the expected one instead of the simulation's. */
  peerHash?(scenario: Scenario): Promise<string | null>;
  /** Announces the hashes that may be needed next. False if they aren't to be had: a job must first run them, or the time is over. */
  prepare(scenarios: readonly Scenario[]): boolean;
  /** Is told each run that was compared. */
  onRun?(scenario: Scenario, sha256: string, agrees: boolean): void;
  /** Lets a job with a small budget do each part of a search in only one of its requests. `find` returns null if it needs another. */
  remember?(key: string, find: () => Promise<number | null>): Promise<number | null>;
}

/** A run with a wrong hash, which is correct if it is one step shorter. */
export interface WrongRunLength {
  readonly wrong: Scenario;
  /** null if even a run without steps is wrong, or wasn't answered. */
  readonly right: Scenario | null;
  readonly sha256: string;
  /** Whether all shorter runs were checked. Runs can heal, so otherwise an earlier state may be wrong too. */
  readonly isFirst: boolean;
}

/** At least this many lengths before a wrong one are all checked. */
const MIN_WINDOW = 24;
/** The most lengths in a coarse round. One such round and a fine one suffice for a run of its square. */
const MAX_SAMPLES = 64;

/** `scenario` must be wrong at its full length. null if the search can't go on, or the program contradicts that. */
export async function findWrongRunLength(
  scenario: Scenario,
  probe: HashProbe,
): Promise<WrongRunLength | null> {
  let [from, until] = [0, scenario.steps];
  for (let max = 2 * MIN_WINDOW; until - from > max; max = MAX_SAMPLES + MIN_WINDOW) {
    const stride = Math.max(MIN_WINDOW / 2, Math.ceil((until - from) / MAX_SAMPLES));
    const wrongSample = await firstWrongOf(scenario, { from, until, stride }, probe);
    if (wrongSample === null) return null;
    from += Math.max(0, Math.floor((wrongSample - from - MIN_WINDOW) / stride)) * stride;
    until = wrongSample;
  }
  const length = await firstWrongOf(scenario, { from, until, stride: 1 }, probe);
  if (length === null || (length === from && from > 0)) return null;
  const [wrong, shorter] = [
    scenario.shortened(length),
    length > 0 ? scenario.shortened(length - 1) : null,
  ];
  const sha256 = wrong && (await probe.hash(wrong));
  const right = shorter && (await probe.hash(shorter)) !== null ? shorter : null;
  return wrong && sha256 ? { wrong, right, sha256, isFirst: from === 0 } : null;
}

/** Both ends are included. */
interface Lengths {
  readonly from: number;
  readonly until: number;
  readonly stride: number;
}

async function firstWrongOf(
  scenario: Scenario,
  lengths: Lengths,
  probe: HashProbe,
): Promise<number | null> {
  const find = () => compareLengths(scenario, lengths, probe);
  const wrongLength = await (probe.remember?.(
    `${scenario.flags} ${Object.values(lengths)}`,
    find,
  ) ?? find());
  return wrongLength !== null && wrongLength >= lengths.from && wrongLength <= lengths.until
    ? wrongLength
    : null;
}

/** One simulation gives the expected hashes of all lengths. */
async function compareLengths(
  scenario: Scenario,
  { from, until, stride }: Lengths,
  probe: HashProbe,
): Promise<number | null> {
  const shorter = Array.from({ length: Math.ceil((until - from) / stride) + 1 }, (_, i) =>
    scenario.shortened(Math.min(from + i * stride, until)),
  );
  if (!shorter.every((shorterRun) => shorterRun !== null) || !probe.prepare(shorter)) return null;
  const run = scenario.start();
  const simulatedHash = async ({ steps }: Scenario): Promise<string> => {
    await runInSlices(advance(run, steps), probe.runContext);
    return sha256Hex(run.dump());
  };
  try {
    for (const shorterRun of shorter) {
      const actual = await probe.hash(shorterRun);
      const expected = actual && (await (probe.peerHash ?? simulatedHash)(shorterRun));
      // A program may refuse a run without steps.
      if (expected === null && shorterRun.steps > 0) return null;
      if (actual === null || expected === null) continue;
      probe.onRun?.(shorterRun, actual, actual === expected);
      if (actual !== expected) return shorterRun.steps;
    }
    return null;
  } finally {
    run.release?.();
  }
}
