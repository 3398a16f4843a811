import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { normaliseEvents } from "../../diagnose/events/printed_events.ts";
import { LineParseError } from "../../diagnose/events/read_event.ts";
import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import {
  type Capabilities,
  lacks,
  updateCapabilities,
  withFlagResult,
} from "../../exam/executions/capabilities.ts";
import { OutputCollector } from "../../exam/executions/execution_plan.ts";
import { givenOutput } from "../../exam/executions/outputs.ts";
import { TimeoutLimit } from "../../exam/verdict/timeouts.ts";
import type { Scenario } from "../../labs/lab.ts";
import { leftOutFlagOf } from "../../labs/scenario_flags.ts";
import { inParallel } from "../system/in_parallel.ts";
import { collectScenario, lacksFlag } from "./collect_scenario.ts";
import { runProgram, type TimedProgram } from "./program.ts";

interface StoredRunOutput extends RunOutput {
  /**
   * The printed digests. They are exposed only through `includeDigests`, since most are never
   * needed.
   */
  readonly printed: readonly string[] | null;
}

/** Runs a program once on each scenario, and stores the run outputs. */
export class ProgramObserver {
  private readonly timed: TimedProgram;
  private readonly isOver: () => boolean;
  private readonly outputsByFlags = new Map<string, StoredRunOutput>();
  private readonly collector: OutputCollector;
  private readonly timeouts = new TimeoutLimit();
  /** Updated after each run, so that unsupported flags aren't tried again. */
  capabilities: Capabilities;

  constructor(timed: TimedProgram, capabilities: Capabilities, isOver: () => boolean) {
    this.timed = timed;
    this.collector = new OutputCollector(timed);
    this.capabilities = capabilities;
    this.isOver = isOver;
  }

  get runOutputs(): readonly RunOutput[] {
    return [...this.outputsByFlags.values()].map(({ printed: _, ...runOutput }) => runOutput);
  }

  /** Returns a scenario's stored output with its digests, or null if it hasn't run. */
  fullRunOutput({ flags }: Scenario): RunOutput | null {
    const { printed = null, ...runOutput } = this.outputsByFlags.get(flags) ?? {};
    return "scenario" in runOutput ? { ...runOutput, digests: printed } : null;
  }

  /**
   * Runs the program on the scenarios that have no run output yet. Interrupted runs are discarded.
   */
  async observe(scenarios: readonly Scenario[], jobs: number): Promise<void> {
    const fresh = scenarios.filter((scenario) => !this.outputsByFlags.has(scenario.flags));
    await inParallel(fresh, jobs, async (scenario) => {
      const runOutput =
        this.isOver() || this.timeouts.isReached ? null : await this.runScenario(scenario);
      if (runOutput !== null && !this.isOver()) this.outputsByFlags.set(scenario.flags, runOutput);
    });
  }

  /** Adds the digests of these scenarios to the run outputs. Returns whether any were added. */
  includeDigests(scenarios: readonly Scenario[]): boolean {
    let hasShown = false;
    for (const { flags } of scenarios) {
      const runOutput = this.outputsByFlags.get(flags);
      if (runOutput === undefined || runOutput.printed === null || runOutput.digests !== null)
        continue;
      this.outputsByFlags.set(flags, { ...runOutput, digests: runOutput.printed });
      hasShown = true;
    }
    return hasShown;
  }

  private async runScenario(scenario: Scenario): Promise<StoredRunOutput> {
    const { steps } = scenario;
    // A flag is excluded, so record no output, as if the program had rejected it.
    if (leftOutFlagOf(scenario, this.timed.without) !== undefined)
      return { scenario, sha256: null, digests_sha256: null, digests: null, printed: null };
    const isShort = steps > 0 && steps <= LIMITS.kept_lines;
    const { outputs, digests } = await collectScenario(this.timed, scenario, {
      collector: this.collector,
      outputs: isShort && !lacks(this.capabilities, "digests") ? ["hash", "digests"] : ["hash"],
    });
    this.timeouts.add(outputs);
    this.capabilities = updateCapabilities(this.capabilities, outputs);
    // Keep the digests only if there is one per step, as a diagnosis requires.
    const printed = digests?.words.length === steps ? digests.words : null;
    const sha256 = givenOutput(outputs, "hash")?.sha256 ?? null;
    const digests_sha256 = printed && (givenOutput(outputs, "digests")?.sha256 ?? null);
    const runOutput = { scenario, sha256, digests_sha256, digests: null, printed };
    if (sha256 === null || !isShort) return runOutput;
    return { ...runOutput, events_sha256: await this.eventsOf(scenario) };
  }

  private async eventsOf(scenario: Scenario): Promise<string | null> {
    if (lacks(this.capabilities, "events")) return null;
    const eventsHash = await hashProgramEvents(this.timed, scenario);
    // An empty log doesn't show whether the program supports --events.
    if (eventsHash !== EMPTY_SHA256)
      this.capabilities = withFlagResult(this.capabilities, "events", eventsHash === "none");
    return eventsHash === "none" ? null : eventsHash;
  }
}

/**
 * Hashes a program's normalised --events. Returns "none" if it rejects the flag or a line isn't an
 * event, and null if it fails or prints too much.
 */
async function hashProgramEvents(
  timed: TimedProgram,
  { lab, flags }: Scenario,
): Promise<string | "none" | null> {
  const printed = await runProgram(timed, `${flags} --events`);
  if (printed.kind === "trouble")
    return (await lacksFlag(timed, flags, "--events", printed)) ? "none" : null;
  const log = printed.stdout.toString("latin1");
  try {
    const text = normaliseEvents(lab, log);
    if (text === null) return null;
    return await sha256Hex(text === log ? printed.stdout : Buffer.from(text, "latin1"));
  } catch (error) {
    if (!(error instanceof LineParseError)) throw error;
    return "none";
  }
}
