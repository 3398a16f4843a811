import type { Scenario } from "../../labs/lab.ts";
import type { EventDifferenceDocument, EventsReport } from "../../report/runs/events_report.ts";
import type { Report } from "../../report/schema.ts";
import { type Execution, sizeOfOutput } from "../executions/outputs.ts";
import { answersAsWithoutFlag, isSameOutput } from "../executions/unsupported_flags.ts";
import type { DivergenceDescription } from "./divergence_messages.ts";
import type { HashProbe } from "./wrong_length.ts";

/** Gets more output from a program, either by running it or by asking the curl job to. */
export interface ProgramProbe extends HashProbe {
  readonly program: string;
  /** The oracle's URL, for links. Absent on the command line. */
  readonly origin?: string;
  /** Whether the job must post more results first, so that further analysis would be discarded. */
  isPending?(): boolean;
  /**
   * Runs the program with one extra flag, or none if `flag` is empty. Undefined if the job has yet
   * to run it.
   */
  execute(scenario: Scenario, flag: string): Promise<Execution | undefined>;
  firstEvent(scenario: Scenario): Promise<FirstEvent>;
  /** Runs the program with --dump or --dump-after; null if it gives no dump. */
  dump(scenario: Scenario, flag: string): Promise<Uint8Array | null>;
  /** Compares a dump with the expected one; null if it can't be checked. */
  check(scenario: Scenario, dump: Uint8Array, until: "place" | "bugs"): Promise<Report | null>;
}

/**
 * The first wrong event; null if all are correct. `none` means that the program has no event log.
 * `empty` means that the run has no events, so support is unknown.
 */
export type FirstEvent = FirstWrongEvent | "none" | "empty" | null;

export type FirstWrongEvent = EventDifferenceDocument & {
  /** Set if the program logged nothing. The event is missing only if it supports --events. */
  readonly isLogEmpty?: true;
};

export function toFirstEvent({ listing, first_difference }: EventsReport): FirstEvent {
  if (listing.lines > 0) return first_difference;
  return first_difference === null ? "empty" : { ...first_difference, isLogEmpty: true };
}

/** Whether a program supports --events, but prints a format other than Assay's. */
export async function printsOwnLog(probe: ProgramProbe, scenario: Scenario): Promise<boolean> {
  const run = (flag: string) => probe.execute(scenario, flag);
  const execution = await run("--events");
  if (execution?.kind !== "output" || sizeOfOutput(execution) === 0) return false;
  // Most programs that ignore the flag print their hash. Check that first, since it needs no extra
  // run.
  if (isSameOutput(execution, await run(""))) return false;
  return !(await answersAsWithoutFlag(run, "--events", execution));
}

export interface ReproducibleDivergence {
  readonly divergence: DivergenceDescription;
  readonly command: string;
  /** The state whose dump or hash is wrong. Absent for a wrong event or digest. */
  readonly state?: Scenario;
}
