import type { RunContext } from "../../base/run_context.ts";
import { YieldCounter } from "../../base/work.ts";
import { LocalChecker } from "../../engine/local_checker.ts";
import type { VerifyOptions } from "../../engine/verify_options.ts";
import type { Expected } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import type { Report } from "../../report/schema.ts";
import type { CommandLine } from "../arguments/options.ts";
import type { BatchOracle } from "./batch_oracle.ts";
import { readIndex } from "./cause_index.ts";
import { readEndpoint } from "./http_oracle.ts";
import type { StateOracle } from "./state_oracle.ts";

/** Checks a hash or a dump, with the built-in engine or a remote oracle. */
export interface Checker {
  /**
   * Builds the report for a hash that a suite lists as correct. Remote checkers omit this shortcut.
   */
  onKnownHash?(scenario: Scenario, listed: SuiteScenario): Promise<Report>;
  /** A local checker's cached dump. Diagnoses of the same object share their simulations. */
  expected?(scenario: Scenario): Promise<Expected>;
  /** Checks a dump, or its hash as 64 hex digits. */
  verify(scenario: Scenario, actual: Uint8Array | string, options: VerifyOptions): Promise<Report>;
}

/** Creates a checker for `--endpoint`, or else a local one, whose budget `runContext` sets. */
export async function checkerOf(
  commandLine: CommandLine,
  runContext: RunContext = { counter: new YieldCounter(), pause: async () => {} },
): Promise<Checker> {
  const endpoint = commandLine.text("endpoint");
  if (endpoint === undefined)
    return new LocalChecker(commandLine.assay, { ...runContext, readIndex });
  const { RemoteChecker } = await import("./remote_checker.ts");
  return new RemoteChecker(endpoint);
}

/** The oracle of `--endpoint`, if it can decide cases of this lab in batches; else null. */
export async function batchOracleOf(
  commandLine: CommandLine,
  lab: Lab,
): Promise<BatchOracle | null> {
  const endpoint = commandLine.text("endpoint");
  if (endpoint === undefined) return null;
  return (await import("./batch_oracle.ts")).BatchOracle.at(endpoint, lab);
}

/** Creates a lazily loaded StateOracle, since a passing exam doesn't need one. */
export function stateOracleOf(endpoint: string | undefined, runContext?: RunContext): StateOracle {
  const url = endpoint === undefined ? null : readEndpoint(endpoint);
  const load = async (): Promise<StateOracle> => {
    const { localStates, remoteStates } = await import("./state_oracle.ts");
    return url === null ? localStates(runContext) : remoteStates(url);
  };
  return {
    onDigests: async (...args) => (await load()).onDigests(...args),
    onDumps: async (...args) => (await load()).onDumps(...args),
  };
}
