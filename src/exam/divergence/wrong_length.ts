import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { advance } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";

/**
 * Finds the number of steps at which a run goes wrong. A shorter run reveals an earlier state, even
 * if the program prints only its final hash.
 *
 * A run can recover, so the search doesn't bisect. Coarse rounds sample evenly spaced lengths to
 * find the first wrong sample, then a fine round checks every length in a window before it. A
 * round's lengths are known in advance, so the curl job can run them all between two requests.
 */

/** Gets a program's final hash for additional scenarios. */
export interface HashProbe {
  readonly runContext?: RunContext | undefined;
  /** null if the program printed no hash. */
  hash(scenario: Scenario): Promise<string | null>;
  /** A second program's hash, to compare with instead of the simulation's. */
  peerHash?(scenario: Scenario): Promise<string | null>;
  /**
   * Announces the hashes that may be needed next. Returns false if they are unavailable, because
   * the job must run them first or time has run out.
   */
  prepare(scenarios: readonly Scenario[]): boolean;
  onRun?(scenario: Scenario, sha256: string, agrees: boolean): void;
  /**
   * Caches the result of `find` across a job's requests, so that a small budget isn't spent on
   * repeating it. `find` returns null if it needs another request.
   */
  remember?(key: string, find: () => Promise<number | null>): Promise<number | null>;
}

/** A run whose hash is wrong, but correct with one step fewer. */
export interface WrongRunLength {
  readonly wrong: Scenario;
  /**
   * The run with one step fewer; null if `wrong` has no steps, or the program gave no hash for it.
   */
  readonly right: Scenario | null;
  readonly sha256: string;
  /**
   * Whether all shorter runs were checked. If not, an earlier state may be wrong too, since runs
   * can recover.
   */
  readonly isFirst: boolean;
}

/** The fine round checks at least this many lengths before the wrong sample. */
const MIN_WINDOW = 24;
/** The most samples in a coarse round. One coarse and one fine round cover about 64 × 64 steps. */
const MAX_SAMPLES = 64;

/**
 * Finds a length at which `scenario` goes wrong. It must be wrong at full length. Returns null if
 * hashes are unavailable or inconsistent.
 */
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

/** Both ends are inclusive. */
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

/**
 * Returns the first of the lengths whose hash is wrong. One simulation supplies all the expected
 * hashes.
 */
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
      // Tolerate a missing hash only for zero steps, which a program may reject.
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
