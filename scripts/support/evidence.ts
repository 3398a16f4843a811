import { textSha256 } from "../../src/base/sha256.ts";
import { eventsSha256 } from "../../src/diagnose/events/events_of_run.ts";
import { type Hypothesis, hypothesesOf } from "../../src/diagnose/hypotheses/hypotheses.ts";
import type { CaseEvidence, Evidence } from "../../src/diagnose/program/evidence.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { stateSha256 } from "../../src/labs/digests/state_hashes.ts";
import type { Lab, Run, Scenario } from "../../src/labs/lab.ts";
import { suiteById } from "../../src/labs/parts/suite.ts";

export interface RunHashes {
  readonly dump_sha256: string;
  /** The digests of all steps. */
  readonly digests: readonly string[];
  readonly digests_sha256: string;
}

export async function hashRun(run: Run): Promise<RunHashes> {
  const digests: string[] = [];
  while (run.step_index < run.steps) {
    run.step();
    digests.push(await stateSha256(run.digestInput()));
  }
  const text = digests.map((digest, step) => `${step} ${digest}\n`).join("");
  return {
    dump_sha256: await stateSha256(run.dump()),
    digests,
    digests_sha256: await textSha256(text),
  };
}

/** The hash of a run's final dump. It takes far less time than the digests of all steps. */
export function finalHashOf(run: Run): Promise<string> {
  while (run.step_index < run.steps) run.step();
  return stateSha256(run.dump());
}

/** Finds a hypothesis by its id, or by a substring of its description. */
export async function findHypothesis(lab: Lab, words: string): Promise<Hypothesis> {
  const { bugs, changes } = await hypothesesOf(lab);
  for (const hypothesis of [...bugs, ...changes]) {
    if (hypothesis.id === words) return hypothesis;
    const texts = await hypothesis.describe();
    if (texts.some(({ sentence }) => sentence.includes(words))) return hypothesis;
  }
  throw new Error(`no ${lab.id} hypothesis matches ${words}`);
}

/** A simulated program under test: returns its run of a scenario, correct or not. */
export type Program = (scenario: Scenario) => Run;

export function programWith(hypothesis: Hypothesis): Program {
  return (scenario) => hypothesis.start(scenario) ?? scenario.start();
}

/** The evidence from an exam of a suite, with or without digests and event logs. */
export async function examEvidence(
  lab: Lab,
  program: Program,
  suite: string,
  { withRunLogs = true } = {},
): Promise<Evidence> {
  const cases: CaseEvidence[] = [];
  for (const listed of suiteById(lab.suites, suite)?.scenarios ?? []) {
    const scenario = instantiateScenario(lab, listed);
    const seen = withRunLogs ? await hashRun(program(scenario)) : null;
    const final = seen?.dump_sha256 ?? (await finalHashOf(program(scenario)));
    cases.push({
      scenario,
      final: { sha256: final, agrees: final === listed.sha256 },
      digestsHash: seen && {
        sha256: seen.digests_sha256,
        agrees: seen.digests_sha256 === listed.digests_sha256,
      },
      states: [],
      events: withRunLogs ? await eventsSha256(lab, program(scenario), undefined) : null,
    });
  }
  return { lab, cases };
}

/** The evidence from the digests of a single scenario. */
export async function digestsEvidence(program: Program, scenario: Scenario): Promise<Evidence> {
  const expected = (await hashRun(scenario.start())).digests;
  const { digests } = await hashRun(program(scenario));
  const states = digests.map((sha256, step) => ({
    step,
    sha256,
    of: "digest" as const,
    agrees: sha256 === expected[step],
  }));
  return { lab: scenario.lab, cases: [{ scenario, final: null, digestsHash: null, states }] };
}
