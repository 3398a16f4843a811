import { describe, expect, test } from "vitest";
import { finalHashOf, hashRun } from "../../../scripts/support/evidence.ts";
import type { RunOutput } from "../../../src/diagnose/explain/run_outputs.ts";
import { caseEvidence } from "../../../src/diagnose/program/evidence.ts";
import { explainResponse } from "../../../src/exam/explain/explain_document.ts";
import { renderResponseMarkdown } from "../../../src/exam/explain/explain_markdown.ts";
import {
  explainRunOutputs,
  type ProgramExplanation,
} from "../../../src/exam/explain/find_explanation.ts";
import { renderResponseText } from "../../../src/exam/explain/response_text.ts";
import { explainResponseSchema } from "../../../src/exam/explain_schema.ts";
import { instantiateScenario, listedScenarios, scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Lab, RunOptions, Scenario } from "../../../src/labs/lab.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { testRows } from "../../support/deep.ts";
import { memoize } from "../../support/memoize.ts";

const kv = findLab("kv");

const having = (...bugs: string[]): RunOptions => ({
  bugs: bugs.map((bug) => ({ bug, variant: 0 })),
});

interface Output {
  /** Whether the program supports --digests. */
  readonly withRunLogs: boolean;
}

/**
 * Runs a program in a scenario. The full digest list goes in `all`, so that the caller can supply
 * it only when the explanation asks for it.
 */
async function observe(
  scenario: Scenario,
  options: RunOptions,
  { withRunLogs }: Output,
): Promise<RunOutput & { readonly all: readonly string[] | null }> {
  const run = scenario.start(options);
  const seen = withRunLogs ? await hashRun(run) : null;
  return {
    scenario,
    sha256: seen?.dump_sha256 ?? (await finalHashOf(run)),
    digests_sha256: seen?.digests_sha256 ?? null,
    digests: null,
    all: seen?.digests ?? null,
  };
}

/** The same limits as on the command line. */
const PATIENT = { single: { work: 60_000_000, bytes: 1 << 29 }, several_work: 60_000_000 };

/**
 * Runs the scenarios that each explanation asks for, as the CLI does, and returns all explanations
 * in order. Stops before the fresh scenarios, which diagnose_and_confirm.node.test.ts covers.
 */
const conversation = memoize(converse);

async function converse(
  lab: Lab,
  options: RunOptions,
  output: Output = { withRunLogs: true },
): Promise<ProgramExplanation[]> {
  const seen = new Map<string, Awaited<ReturnType<typeof observe>>>();
  const answers: ProgramExplanation[] = [];
  for (;;) {
    const answer = await explainRunOutputs(lab, [...seen.values()], PATIENT);
    answers.push(answer);
    if (answer.next === null || answer.next.isOnlyProof || answers.length > 8) {
      return answers;
    }
    for (const scenario of answer.next.scenarios) {
      const observed = seen.get(scenario.flags) ?? (await observe(scenario, options, output));
      const digests = answer.next.kind === "listings" ? observed.all : null;
      seen.set(scenario.flags, { ...observed, digests });
    }
  }
}

const last = (answers: ProgramExplanation[]): ProgramExplanation =>
  answers.at(-1) as ProgramExplanation;

describe("the explanation of a program", () => {
  test("is found by running all suites, then getting the digests of a few failing scenarios", {
    tags: "deep",
  }, async () => {
    const answers = await conversation(kv, having("gap-refused"));
    expect(answers.slice(0, 2).map(({ next }) => next?.kind)).toEqual(["hashes", "listings"]);
    expect(answers[0]?.next?.scenarios).toHaveLength(listedScenarios(kv).length);
    const { diagnosis, several, first_wrong, next } = last(answers);
    expect(diagnosis?.findings[0]).toMatchObject({ certainty: "reproduces" });
    expect(diagnosis?.findings[0]?.bugs.map(({ id }) => id)).toEqual(["gap-refused"]);
    // A single bug explains everything, so no set of bugs is reported.
    expect(several).toBeNull();
    // The cause remains a hypothesis until its predictions are tested.
    expect(next?.isOnlyProof).toBe(true);
    expect(next?.scenarios.filter(({ listed }) => listed !== null)).toEqual([]);
    expect(next?.scenarios.length).toBeGreaterThanOrEqual(200);
    expect(first_wrong?.step).not.toBeNull();
    expect(first_wrong?.account?.step).toBe(first_wrong?.step);
    expect(first_wrong?.rules.map(({ section }) => section)).toContain('kv.md, "Operations"');
  });

  test("includes the step in which the run diverges, in JSON and in text", {
    tags: "integration",
  }, async () => {
    const explanation = last(await conversation(kv, having("gap-refused")));
    const answer = explainResponse(explanation, await computeVersions(kv), null);
    const { scenario, step, sentences } = answer.explanations[0]?.departure ?? {};
    expect({ scenario, step }).toEqual({
      scenario: answer.first_wrong?.scenario,
      step: answer.first_wrong?.step,
    });
    expect(renderResponseText(kv, answer)).toContain(`\n  effect    ${sentences[0]}\n`);
  });

  test("is two bugs if no single one fits", { tags: "deep" }, async () => {
    const { several, diagnosis } = last(
      await conversation(kv, having("draws-on-demand", "no-commit-count")),
    );
    expect(diagnosis?.findings).toEqual([]);
    const sets = several?.sets.map(({ members }) =>
      members.map(({ bugs: [bug] }) => bug?.id).sort(),
    );
    expect(sets).toEqual([["draws-on-demand", "no-commit-count"]]);
  });

  test("excludes a pair of bugs that an additional run refutes", { tags: "deep" }, async () => {
    const pair = having("draws-on-demand", "no-commit-count");
    const seen = [];
    for (const listed of listedScenarios(kv)) {
      const { all, ...output } = await observe(instantiateScenario(kv, listed), pair, {
        withRunLogs: true,
      });
      seen.push({ ...output, digests: all });
    }
    const scenario = scenarioOfFlags(kv, "--seed 77 --ops 12 --keys 4 --scenario default");
    const findSets = async (sha256: string) => {
      const further = [caseEvidence(scenario, sha256, false)];
      const options = { ...PATIENT, further, fresh_work: 0 };
      return (await explainRunOutputs(kv, seen, options)).several.sets.length;
    };
    expect(await findSets(await finalHashOf(scenario.start(pair)))).toBe(1);
    expect(await findSets("0".repeat(64))).toBe(0);
  });

  test("is empty for a correct program", { tags: "deep" }, async () => {
    const { first_wrong, diagnosis, next, extent } = last(await conversation(kv, {}));
    expect({ first_wrong, diagnosis, next }).toEqual({
      first_wrong: null,
      diagnosis: null,
      next: null,
    });
    expect(extent.scenarios).toBe(listedScenarios(kv).length);
  });

  test("can be found from hashes alone", { tags: "deep" }, async () => {
    const explanation = last(await conversation(kv, having("commit-late"), { withRunLogs: false }));
    expect(explanation.first_wrong?.step).toBeNull();
    expect(explanation.diagnosis?.findings[0]?.bugs.map(({ id }) => id)).toEqual(["commit-late"]);
  });

  test("isn't proven if a scenario gave no output", { tags: "deep" }, async () => {
    const scenarios = listedScenarios(kv).map((listed) => instantiateScenario(kv, listed));
    const seen: RunOutput[] = [];
    for (const [i, scenario] of scenarios.entries()) {
      const { all, ...output } = await observe(scenario, having("commit-late"), {
        withRunLogs: false,
      });
      seen.push(i === 0 ? { ...output, sha256: null } : output);
    }
    const explanation = await explainRunOutputs(kv, seen);
    expect(explanation.next?.kind).not.toBe("listings");
    expect(explanation.diagnosis?.findings[0]?.certainty).toBe("reproduces");
  });
});

describe("an explain response", () => {
  testRows(1, [
    ["nothing seen", {}, 0],
    ["a single bug", having("gap-refused"), 3],
    ["two", having("draws-on-demand", "no-commit-count"), 3],
    ["a correct program", {}, 3],
  ])("fits its schema, and renders as text and Markdown: %s", async (_, options, rounds) => {
    const answers = await conversation(kv, options);
    const explanation = answers[Math.min(rounds, answers.length - 1)] as ProgramExplanation;
    const answer = explainResponse(explanation, await computeVersions(kv), "https://oracle.test");
    expect(explainResponseSchema.parse(answer)).toEqual(answer);
    expect(renderResponseText(kv, answer)).toContain(answer.message);
    expect(renderResponseMarkdown(kv, answer)).toMatch(/^## \w/);
    if (answer.first_wrong !== null) {
      expect(answer.page).toMatch(/^https:\/\/oracle\.test\/#explore\?lab=kv&.*tick=\d+$/);
    }
  });
});
