import { LIMITS } from "../../base/limits.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { normaliseEvents } from "../../diagnose/events/printed_events.ts";
import { LineParseError } from "../../diagnose/events/read_event.ts";
import type { Observation } from "../../diagnose/explain/observations.ts";
import { isDeclined } from "../../front_door/verdict/decide_case.ts";
import { badOutput } from "../../front_door/verdict/outputs.ts";
import { readDigestList, readHash } from "../../front_door/verdict/read_outputs.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Scenario } from "../../labs/lab.ts";
import { digestText } from "../../recorded/digest_list.ts";
import type { RunFailure } from "../../report/exam/exam.ts";
import { inParallel } from "../exam/examine.ts";
import { withUnknownFlag } from "./collect_scenario.ts";
import { digestsParseError } from "./output_validators.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** A run without usable output. */
export interface FailedRun {
  readonly scenario: Scenario;
  /** The flags of that run. */
  readonly flags: string;
  readonly trouble: RunFailure;
}

interface StoredObservation extends Observation {
  /** The digests. Only added to the observation when the oracle asks for them, as most are correct and never needed. */
  readonly printed: readonly string[] | null;
}

/** Runs a program once on each scenario, and stores the observations. */
export class ProgramObserver {
  readonly trouble: FailedRun[];
  /** The flags of every scenario that was run. */
  readonly run: Set<string>;
  private readonly timed: TimedProgram;
  private readonly isOver: () => boolean;
  private readonly seen = new Map<string, StoredObservation>();
  /** Whether the program refuses --digests. If so, it isn't asked again. */
  private lacksDigests: boolean;
  /** Whether the program refuses --events, or prints something other than events. */
  private lacksEvents = false;

  constructor(
    timed: TimedProgram,
    lacksDigests: boolean,
    isOver: () => boolean,
    { trouble, run }: Pick<ProgramObserver, "trouble" | "run"> = { trouble: [], run: new Set() },
  ) {
    this.trouble = trouble;
    this.run = run;
    this.timed = timed;
    this.lacksDigests = lacksDigests;
    this.isOver = isOver;
  }

  get observations(): readonly Observation[] {
    return [...this.seen.values()].map(({ printed: _, ...seen }) => seen);
  }

  /** The optional flags that the program is known to refuse. */
  get lacks(): readonly string[] {
    const refused = [this.lacksDigests && "--digests", this.lacksEvents && "--events"];
    return refused.filter((flag) => flag !== false);
  }

  /** Makes a new observer of the same program, with observations of its own. Both share their lists of runs and crashes. */
  fork(): ProgramObserver {
    return new ProgramObserver(this.timed, this.lacksDigests, this.isOver, this);
  }

  /** The observation of a scenario, including any digests that the oracle hasn't asked for. */
  fullObservation({ flags }: Scenario): Observation | null {
    const { printed = null, ...seen } = this.seen.get(flags) ?? {};
    return "scenario" in seen ? { ...seen, digests: printed } : null;
  }

  /** Runs the program on the scenarios that have no observation yet. Interrupted runs are discarded. */
  async observe(scenarios: readonly Scenario[], jobs: number): Promise<void> {
    const fresh = scenarios.filter(({ flags }) => !this.seen.has(flags));
    await inParallel(fresh, jobs, async (scenario) => {
      const seen = this.isOver() ? null : await this.runScenario(scenario);
      if (seen !== null && !this.isOver()) this.seen.set(scenario.flags, seen);
    });
  }

  /** Adds the digests of these scenarios to the observations. Returns whether any were added. */
  includeDigests(scenarios: readonly Scenario[]): boolean {
    let hasShown = false;
    for (const { flags } of scenarios) {
      const seen = this.seen.get(flags);
      if (seen === undefined || seen.printed === null || seen.digests !== null) continue;
      this.seen.set(flags, { ...seen, digests: seen.printed });
      hasShown = true;
    }
    return hasShown;
  }

  private async runScenario(scenario: Scenario): Promise<StoredObservation> {
    const { flags, steps } = scenario;
    this.run.add(flags);
    const nothing = { scenario, sha256: null, digests_sha256: null, digests: null, printed: null };
    const hash = await readHash(await runProgram(this.timed, flags), scenario);
    if (hash.kind === "failed") return this.addFailure(nothing, flags, hash.failure);
    const final = { ...nothing, sha256: hash.sha256 };
    if (steps === 0 || steps > LIMITS.kept_lines) return final;
    const seen = await this.addDigests(final);
    return { ...seen, events_sha256: await this.eventsOf(scenario) };
  }

  /** Adds the output of --digests, if the program supports that flag. */
  private async addDigests(final: StoredObservation): Promise<StoredObservation> {
    const { flags, steps } = final.scenario;
    if (this.lacksDigests) return final;

    const args = `${flags} --digests`;
    const result = await runProgram(this.timed, args);
    if (result.kind === "output" && digestsParseError(result.stdout, steps) === null)
      return withDigests(final, result.stdout);

    // As in an exam, other line ends and separators are read too.
    const { output, list } = await readDigestList(result, null, steps);
    if (output.kind === "failed") {
      const startWith = (flag: string) => runProgram(this.timed, `${flags} ${flag}`);
      const outputs = await withUnknownFlag({ required: "hash", digests: output }, startWith);
      if (!isDeclined(outputs, "digests"))
        return this.addFailure(
          final,
          args,
          result.kind === "trouble" ? result.trouble : output.failure,
        );
      this.lacksDigests = true;
      return final;
    }
    const normal = Buffer.from(digestText(list as DigestList).toLowerCase());
    const parseError = digestsParseError(normal, steps);
    if (parseError === null) return withDigests(final, normal);
    return this.addFailure(
      final,
      args,
      badOutput(`--digests prints invalid output: ${parseError}`),
    );
  }

  private async eventsOf(scenario: Scenario): Promise<string | null> {
    if (this.lacksEvents) return null;
    const found = await hashProgramEvents(this.timed, scenario);
    if (found !== "none") return found;
    this.lacksEvents = true;
    return null;
  }

  private addFailure(
    seen: StoredObservation,
    flags: string,
    trouble: RunFailure,
  ): StoredObservation {
    if (!this.isOver()) this.trouble.push({ scenario: seen.scenario, flags, trouble });
    return seen;
  }
}

/** `digests` has the contract's format. */
async function withDigests(final: StoredObservation, digests: Buffer): Promise<StoredObservation> {
  const lines = digests.toString("latin1").trimEnd().split("\n");
  return {
    ...final,
    digests_sha256: await sha256Hex(digests),
    printed: lines.map((line) => line.slice(line.indexOf(" ") + 1)),
  };
}

/**
 * The SHA-256 of a program's --events, normalised to the contract's format. `none` if the program refuses the flag or a line isn't
 * an event; null if it fails or prints too much.
 */
async function hashProgramEvents(
  timed: TimedProgram,
  { lab, flags }: Scenario,
): Promise<string | "none" | null> {
  const printed = await runProgram(timed, `${flags} --events`);
  if (printed.kind === "trouble") return printed.trouble.kind === "refused" ? "none" : null;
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
