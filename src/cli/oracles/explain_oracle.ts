import { setImmediate } from "node:timers/promises";
import { LIMITS } from "../../base/limits.ts";
import { YieldCounter } from "../../base/work.ts";
import type { ExplainCache, ExplainOptions } from "../../diagnose/explain/explain.ts";
import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import { explain } from "../../engine/explain.ts";
import type { Lab } from "../../labs/lab.ts";
import {
  type ExplainResponse,
  explainResponseSchema,
} from "../../report/explain/explain_schema.ts";
import { OracleError, RefusedError } from "../usage.ts";
import { readEndpoint } from "./http_oracle.ts";
import { postToLab } from "./remote_checker.ts";

/** Diagnoses a program from its observed output, with the built-in engine or a remote oracle. */
export interface ExplainOracle {
  /** For how many failing scenarios the digests are sent unasked. Every request repeats them. */
  readonly maxDigestLists: number;
  /** Returns null if interrupted before a cause was known. */
  ask(
    lab: Lab,
    runOutputs: readonly RunOutput[],
    queryOptions: ExplainQueryOptions,
  ): Promise<ExplainResponse | null>;
}

/** Stop conditions, work limits, a progress callback, and the timer constants to try. */
export type ExplainQueryOptions = Pick<
  ExplainOptions,
  "isOver" | "isEnded" | "onSeveral" | "timer_fits" | "several_work" | "fresh_work"
>;

class AbortedError extends Error {}

/** Higher limits than on a server, where other requests wait. */
export const LOCAL_BUDGET = { work: LIMITS.exam_work, bytes: 20 * LIMITS.changed_bytes };

class LocalExplainOracle implements ExplainOracle {
  readonly maxDigestLists = 16;
  /** Cached results stay valid between calls, because each instance serves one program. */
  private readonly memory: ExplainCache = { observed: new Map(), reproductions: new WeakMap() };

  async ask(
    lab: Lab,
    runOutputs: readonly RunOutput[],
    queryOptions: ExplainQueryOptions,
  ): Promise<ExplainResponse | null> {
    // Once combinations are tried, Ctrl-C must not abort the call: the results of single mutations would be lost.
    let isAbortable = true;
    const onSeveral = (): void => {
      isAbortable = false;
      queryOptions.onSeveral?.();
    };
    // Yields to the event loop, so that Ctrl-C is handled.
    const pause = async (): Promise<void> => {
      await setImmediate();
      if (isAbortable && queryOptions.isEnded?.() === true) throw new AbortedError();
    };
    const runContext = { counter: new YieldCounter(), pause };
    const { memory } = this;
    const options = { runContext, single: LOCAL_BUDGET, memory, ...queryOptions, onSeveral };
    try {
      return await explain(lab, runOutputs, options);
    } catch (error) {
      if (error instanceof AbortedError) return null;
      throw error;
    }
  }
}

class RemoteExplainOracle implements ExplainOracle {
  readonly maxDigestLists = 0;
  private readonly endpoint: string;
  /** Whether the oracle takes hashes of events. Older ones refuse the whole body. */
  private takesEvents = true;
  /** Whether the oracle accepts timer constants. An older one may accept event hashes but not these. */
  private takesTimers = true;

  constructor(endpoint: string) {
    this.endpoint = readEndpoint(endpoint);
  }

  async ask(
    lab: Lab,
    runOutputs: readonly RunOutput[],
    { timer_fits = [] }: ExplainQueryOptions,
  ): Promise<ExplainResponse> {
    const answer = await this.post(lab, runOutputs, timer_fits);
    if (answer.lab === lab.id) return answer;
    throw new OracleError(`${this.endpoint} answered for another lab`);
  }

  private async post(
    lab: Lab,
    runOutputs: readonly RunOutput[],
    timer_fits: readonly string[],
  ): Promise<ExplainResponse> {
    const hasTimers = this.takesTimers && timer_fits.length > 0;
    const hasEvents = this.takesEvents && runOutputs.some((runOutput) => runOutput.events_sha256);
    const sent = runOutputs.map((runOutput) => serialiseRunOutput(runOutput, hasEvents));
    const body = JSON.stringify({ observations: sent, ...(hasTimers && { timer_fits }) });
    const request = { path: "explain", body, type: "application/json" };
    try {
      return await postToLab(this.endpoint, lab, request, explainResponseSchema);
    } catch (error) {
      if (!(error instanceof RefusedError) || !(hasTimers || hasEvents)) throw error;
      if (hasTimers) this.takesTimers = false;
      else this.takesEvents = false;
      return this.post(lab, runOutputs, timer_fits);
    }
  }
}

function serialiseRunOutput(
  { scenario, events_sha256, ...others }: RunOutput,
  takesEvents: boolean,
) {
  const printed = takesEvents && events_sha256 ? { ...others, events_sha256 } : others;
  const { listed, query } = scenario;
  const which =
    listed === null ? { parameters: Object.fromEntries(query) } : { scenario: listed.id };
  return { ...which, ...printed };
}

export function explainOracleOf(endpoint: string | undefined): ExplainOracle {
  return endpoint === undefined ? new LocalExplainOracle() : new RemoteExplainOracle(endpoint);
}
