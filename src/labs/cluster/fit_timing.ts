/**
 * Infers a program's timer constants from the timeouts in its event log.
 *
 * The heartbeat interval is read off directly. For the election timer, every plausible span is
 * tried: the first sample then gives the minimum, and the other samples must agree. A fit is
 * confirmed only if it explains more unexpected samples than it has free parameters.
 */

import { capitalise } from "../../base/text/sentences.ts";
import {
  describeConstants,
  type TimerConstants,
  type TimerMisreading,
  type TimerSample,
} from "../parts/timer_constants.ts";
import { EXPECTED_TIMING, jitter, parseTimingId, type Timing, timingId } from "./timing.ts";

const NAMES: readonly (readonly [keyof Timing, string])[] = [
  ["heartbeat", "heartbeat interval"],
  ["min", "minimum election timeout"],
  ["span", "election timeout range"],
];

/**
 * Confirming a fit takes this many samples beyond its unknowns. One sample always fits, and a
 * second fits by chance in a few percent of runs.
 */
const SPARE_SAMPLES = 2;
/**
 * The largest span to try. It may far exceed any sample, since short timers tend to expire first.
 */
const MAX_SPAN = { times: 20, ticks: 100_000 };

/** The constants of one timer that reproduce its samples. */
type FittedConstants<K extends keyof Timing> = Pick<Timing, K> & {
  readonly unknowns: number;
  /** The number of samples that contradict the expected constants. */
  readonly wrong: number;
};

/** Builds the timer fitter for a cluster lab. `page` is the lab's specification page. */
export function clusterTimerConstants(page: string): TimerConstants {
  return {
    misreading: (id) => timerMisreading(page, id),
    fit(values, samples) {
      const samplesOf = (name: string) => samples.filter(({ timer }) => timer === name);
      const heartbeat = fitHeartbeat(samplesOf("heartbeat"));
      if (heartbeat === null) return [];
      return fitElection(values, samplesOf("election")).flatMap((election) => {
        const misreading = timerMisreading(page, timingId({ ...heartbeat, ...election }));
        if (misreading === null) return [];
        const isConfirmed = [heartbeat, election].every(
          ({ unknowns, wrong }) => unknowns === 0 || wrong >= unknowns + SPARE_SAMPLES,
        );
        return { misreading, unknowns: heartbeat.unknowns + election.unknowns, isConfirmed };
      });
    },
  };
}

function timerMisreading(page: string, id: string): TimerMisreading | null {
  const timing = parseTimingId(id);
  if (timing === null) return null;
  const constants = NAMES.flatMap(([key, name]) => {
    const [expected, actual] = [EXPECTED_TIMING[key], timing[key]];
    return actual === expected ? [] : { name, expected, actual };
  });
  const place =
    timing.heartbeat === EXPECTED_TIMING.heartbeat
      ? { where: "reset_timer", section: `${page}, "Node state"` }
      : { where: "heartbeat_due", section: `${page}, "on_tick"` };
  return { id, constants, sentence: `${capitalise(describeConstants(constants))}.`, ...place };
}

function fitHeartbeat(samples: readonly TimerSample[]): FittedConstants<"heartbeat"> | null {
  const heartbeat = samples[0]?.ticks ?? EXPECTED_TIMING.heartbeat;
  if (samples.some(({ ticks }) => ticks !== heartbeat)) return null;
  return heartbeat === EXPECTED_TIMING.heartbeat
    ? { heartbeat, unknowns: 0, wrong: 0 }
    : { heartbeat, unknowns: 1, wrong: samples.length };
}

/** Finds each (min, span) that fits all samples, sorted by fewest unknowns, then by roundness. */
function fitElection(
  values: object,
  all: readonly TimerSample[],
): FittedConstants<"min" | "span">[] {
  const [first] = all;
  const expected = { min: EXPECTED_TIMING.min, span: EXPECTED_TIMING.span };
  if (first === undefined) return [{ ...expected, unknowns: 0, wrong: 0 }];
  const minOf = ({ node, start, ticks }: TimerSample, span: number): number =>
    ticks - jitter(values, node, start, span);
  const unexpected = all.filter((sample) => minOf(sample, expected.span) !== expected.min);
  // Timers that draw the same random number count as one, because they aren't independent evidence.
  const wrong = new Set(unexpected.map(({ node, start }) => node ^ start)).size;
  const longest = all.reduce((max, { ticks }) => Math.max(max, ticks), expected.span);
  const fits: FittedConstants<"min" | "span">[] = [];
  for (let span = 1; span <= Math.min(MAX_SPAN.times * longest, MAX_SPAN.ticks); span++) {
    const min = minOf(first, span);
    if (min < 0 || all.some((sample) => minOf(sample, span) !== min)) continue;
    const unknowns = countUnknowns(min, span);
    // Two unknowns fit almost any two samples, so require at least three unexpected ones.
    if (unknowns < 2 || wrong > 2) fits.push({ min, span, unknowns, wrong });
  }
  const roundness = ({ min, span }: FittedConstants<"min" | "span">): number =>
    [10, 50].filter((unit) => min % unit === 0 && span % unit === 0).length;
  return fits.toSorted((a, b) => a.unknowns - b.unknowns || roundness(b) - roundness(a));
}

function countUnknowns(min: number, span: number): number {
  const changed = Number(min !== EXPECTED_TIMING.min) + Number(span !== EXPECTED_TIMING.span);
  // Count one unknown if both values may come from one constant: they are equal, or sum to the
  // correct maximum.
  const isTied = min === span || min + span === EXPECTED_TIMING.min + EXPECTED_TIMING.span;
  return isTied ? Math.min(changed, 1) : changed;
}
