import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { digestListSha256, StateHashes, stateSha256 } from "../../labs/digests/state_hashes.ts";
import { advance, workOf } from "../../labs/expected.ts";
import type { Lab, Run, Scenario } from "../../labs/lab.ts";
import type { CaseEvidence, Evidence } from "../program/evidence.ts";

/** The hashes that a program printed for one scenario, correct or wrong, in lower case. */
export interface RunOutput {
  readonly scenario: Scenario;
  /** The hash of the final dump; null if there is none. */
  readonly sha256: string | null;
  /** The SHA-256 of the whole output of --digests; null if unknown. */
  readonly digests_sha256: string | null;
  /** The digest of each step; null if unknown. */
  readonly digests: readonly string[] | null;
  /** The SHA-256 of the normalised --events output; null or absent if unknown. */
  readonly events_sha256?: string | null;
}

/** A run output compared with the correct run. */
export interface CheckedRunOutput {
  readonly runOutput: RunOutput;
  /**
   * The run output as evidence for a diagnosis: with each digest if they are known, or else with
   * their combined hash.
   */
  readonly caseEvidence: CaseEvidence;
  readonly isWrong: boolean;
  /** The first step with a wrong digest; null if the digests are correct or unknown. */
  readonly first_wrong_step: number | null;
  /** The correct run's messages and steps; 0 if the precomputed hashes sufficed. */
  readonly work: number;
}

/** Limits for all correct runs together. */
export interface RunOutputLimits {
  readonly work: number;
  readonly steps: number;
  /** Bytes of states to write and hash. */
  readonly bytes: number;
}

export const UNLIMITED: RunOutputLimits = {
  work: Number.POSITIVE_INFINITY,
  steps: Number.POSITIVE_INFINITY,
  bytes: Number.POSITIVE_INFINITY,
};

interface ExpectedHashes {
  readonly sha256: string;
  readonly digests_sha256: string | null;
  readonly digests: readonly string[] | null;
  readonly work: number;
}

/** Compares run outputs with the expected hashes, precomputed or simulated. */
export class RunOutputChecker {
  private readonly runContext: RunContext | undefined;
  private readonly left: Record<keyof RunOutputLimits, number>;
  private readonly limits: RunOutputLimits;

  constructor(runContext: RunContext | undefined, limits: RunOutputLimits) {
    this.runContext = runContext;
    this.limits = limits;
    this.left = { ...limits };
  }

  /** Checks one run output. Throws a WorkLimitError if a limit is exceeded. */
  async of(runOutput: RunOutput): Promise<CheckedRunOutput> {
    const { scenario, sha256, digests, digests_sha256, events_sha256: events = null } = runOutput;
    const expected = await this.expectedHashes(runOutput);
    const states =
      digests?.map((hash, step) => ({
        step,
        sha256: hash,
        of: "digest" as const,
        agrees: hash === expected.digests?.[step],
      })) ?? [];
    const digestsHash =
      digests_sha256 === null || digests !== null
        ? null
        : {
            sha256: digests_sha256,
            agrees:
              expected.digests_sha256 === null ? null : digests_sha256 === expected.digests_sha256,
          };
    const final = sha256 === null ? null : { sha256, agrees: sha256 === expected.sha256 };
    const wrong = states.find(({ agrees }) => !agrees);
    return {
      runOutput,
      caseEvidence: { scenario, final, digestsHash, states, events },
      isWrong: wrong !== undefined || digestsHash?.agrees === false || final?.agrees === false,
      first_wrong_step: wrong?.step ?? null,
      work: expected.work,
    };
  }

  private async expectedHashes(runOutput: RunOutput): Promise<ExpectedHashes> {
    const { scenario, digests, sha256, digests_sha256 } = runOutput;
    const { listed, steps } = scenario;
    const isPrecomputed =
      listed !== null &&
      digests === null &&
      (sha256 ?? listed.sha256) === listed.sha256 &&
      (digests_sha256 ?? listed.digests_sha256) === listed.digests_sha256;
    if (isPrecomputed) {
      const { sha256, digests_sha256 } = listed;
      return { sha256, digests_sha256, digests: null, work: 0 };
    }
    this.left.steps -= steps;
    if (this.left.steps < 0) {
      throw new WorkLimitError("steps", this.limits.steps, scenario.command, LIMIT_REMEDY);
    }
    if (digests !== null) return this.simulate(scenario, true);
    const end = await this.simulate(scenario, false);
    // Hashing every state takes several times as long as the run, so skip it if the final dump is
    // wrong.
    const isOpen =
      digests_sha256 !== null && !end.digests_sha256 && (sha256 ?? end.sha256) === end.sha256;
    if (!isOpen) return end;
    // Refund the first run, so that the scenario's messages count only once.
    this.left.work += end.work - steps;
    return this.simulate(scenario, true);
  }

  private async simulate(scenario: Scenario, needsStates: boolean): Promise<ExpectedHashes> {
    const { listed, steps } = scenario;
    const run = scenario.start({ message_limit: Math.min(this.left.work, LIMITS.messages) });
    try {
      const lines = needsStates ? await this.statesOf(run, scenario) : null;
      if (lines === null) await runInSlices(advance(run, steps), this.runContext);
      this.left.work -= run.messages;
      return {
        sha256: listed?.sha256 ?? (await stateSha256(run.dump())),
        digests: lines,
        digests_sha256:
          lines === null ? listed?.digests_sha256 || null : await digestListSha256(lines),
        work: workOf(run),
      };
    } finally {
      run.release?.();
    }
  }

  private statesOf(run: Run, { command }: Scenario): Promise<string[]> {
    const hashes = new StateHashes(run, {
      runContext: this.runContext,
      bytesOf: (state) => state.digestInput(),
      spend: (size) => {
        this.left.bytes -= size;
        if (this.left.bytes < 0) {
          throw new WorkLimitError("bytes to hash", this.limits.bytes, command, LIMIT_REMEDY);
        }
      },
    });
    return hashes.between(0, run.steps);
  }
}

const LIMIT_REMEDY = { expected: "fewer observations of scenarios outside the suites" };

export function evidenceOf(lab: Lab, observed: readonly CheckedRunOutput[]): Evidence {
  return { lab, cases: observed.map(({ caseEvidence }) => caseEvidence).filter(hasAnyHash) };
}

function hasAnyHash({ final, digestsHash, states }: CaseEvidence): boolean {
  return final !== null || digestsHash !== null || states.length > 0;
}
