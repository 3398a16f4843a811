import type { Scenario } from "../labs/lab.ts";
import type { DivergenceDescription } from "../report/exam/divergence_messages.ts";
import type { EventDifferenceDocument, EventsReport } from "../report/runs/events_report.ts";
import type { Report } from "../report/schema.ts";
import type { HashProbe } from "./shorter_runs/wrong_length.ts";
import { answersAsWithoutFlag, isSameOutput } from "./verdict/answers.ts";
import { type Execution, sizeOfOutput } from "./verdict/outputs.ts";

/** Gets more output of a program, by starting it or from a CI job. */
export interface ProgramProbe extends HashProbe {
  readonly program: string;
  /** The oracle's address, for links; missing on the command line. */
  readonly origin?: string;
  /** Whether a job must first send more, so that results would be thrown away. */
  isPending?(): boolean;
  /** Runs the program with one more flag, or with none. Undefined if a job must first do that. */
  execute(scenario: Scenario, flag: string): Promise<Execution | undefined>;
  firstEvent(scenario: Scenario): Promise<FirstEvent>;
  /** The output with --dump or --dump-after; null if there is none. */
  dump(scenario: Scenario, flag: string): Promise<Uint8Array | null>;
  /** null if the dump can't be checked. */
  check(scenario: Scenario, dump: Uint8Array, until: "place" | "bugs"): Promise<Report | null>;
}

/** The first wrong event; null if there is none. `none`: the program has no event log. `empty`: a run without events can't tell. */
export type FirstEvent = EventDifferenceDocument | "none" | "empty" | null;

export function toFirstEvent({ listing, first_difference }: EventsReport): FirstEvent {
  if (listing.lines > 0) return first_difference;
  return first_difference === null ? "empty" : "none";
}

/** Whether a program without Assay's events prints something else for --events, and so has that flag. */
export async function printsOwnLog(probe: ProgramProbe, scenario: Scenario): Promise<boolean> {
  const run = (flag: string) => probe.execute(scenario, flag);
  const execution = await run("--events");
  if (execution?.kind !== "output" || sizeOfOutput(execution) === 0) return false;
  // Most programs that ignore the flag print their hash, and that execution is already known.
  if (isSameOutput(execution, await run(""))) return false;
  return !(await answersAsWithoutFlag(run, "--events", execution));
}

export interface ReproducibleDivergence {
  readonly divergence: DivergenceDescription;
  readonly command: string;
  /** The state whose dump or hash is wrong; missing for a wrong event or digest. */
  readonly state?: Scenario;
}
