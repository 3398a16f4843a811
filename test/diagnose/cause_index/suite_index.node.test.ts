import { describe, expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { LOCAL_BUDGET } from "../../../src/cli/program/effort.ts";
import { lookUpSuite } from "../../../src/diagnose/cause_index/look_up_suite.ts";
import { checkProgram, diagnoseSuite } from "../../../src/diagnose/check/check_program.ts";
import type { Diagnosis } from "../../../src/diagnose/findings.ts";
import { type Hypothesis, hypothesesOf } from "../../../src/diagnose/hypotheses/hypotheses.ts";
import type { CaseEvidence } from "../../../src/diagnose/program/evidence.ts";
import { casesOf, type ListedCase } from "../../../src/exam/plan/suite_case.ts";
import { digestListSha256, StateHashes } from "../../../src/labs/digests/state_hashes.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import type { Bug } from "../../../src/labs/parts/bug.ts";
import { suiteById } from "../../../src/labs/parts/suite.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { EXHAUSTIVE, sampleOf } from "../../support/deep.ts";

const readIndex = servedCauseIndex();

function served(diagnosis_work?: number) {
  return { counter: new YieldCounter(), pause: async () => undefined, readIndex, diagnosis_work };
}

async function observe(bug: Hypothesis, { scenario, listed }: ListedCase): Promise<CaseEvidence> {
  const run = bug.start(scenario, { budgetFactor: Number.POSITIVE_INFINITY }) ?? scenario.start();
  const hashes = new StateHashes(run, { bytesOf: (state) => state.digestInput() });
  const digests = await digestListSha256(await hashes.between(0, run.steps));
  const sha256 = await sha256Hex(run.dump());
  return {
    scenario,
    final: { sha256, agrees: sha256 === listed.sha256 },
    digestsHash: { sha256: digests, agrees: digests === listed.digests_sha256 },
    states: [],
  };
}

async function evidenceOf(lab: Lab, suite: string, bug: Bug) {
  const variant = (await hypothesesOf(lab)).bugs.find(({ bugs }) => bugs[0] === bug);
  const cases = [];
  for (const testCase of casesOf(lab, suiteById(lab.suites, suite)))
    cases.push(await observe(variant, testCase));
  return { lab, cases };
}

const bugsIn = (diagnosis: Diagnosis | null) =>
  diagnosis?.findings.flatMap(({ bugs }) => bugs.map(({ id }) => id));

test.each(LABS)("$id's suite tables are up to date (if not, run npm run generate)", async (lab) => {
  expect(await lookUpSuite({ lab, cases: [] }, served())).not.toBeNull();
});

describe.each([
  ["kv", "thorough"],
  ["zab", "published"],
  ["zab", "thorough"],
])(
  "in %s's %s suite, an oracle with either budget finds the same cause as a local exam",
  (id, suite) => {
    const lab = findLab(id);
    const observable = lab.bugs.filter((bug) => bug.is_observable && !bug.auto_flags);
    test.each(sampleOf(observable, 3))("$id", EXHAUSTIVE, async (bug) => {
      const evidence = await evidenceOf(lab, suite, bug);
      const expected = bugsIn(await checkProgram(evidence, LOCAL_BUDGET));
      if (suite === "thorough") expect(expected).toContain(bug.id);
      for (const runContext of [served(8_000), served()])
        expect(bugsIn(await diagnoseSuite(evidence, { runContext }))).toEqual(expected);
    });
  },
);
