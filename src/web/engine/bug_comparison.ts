import { areEqual } from "../../base/bytes.ts";
import { capitalise, withoutFullStop } from "../../base/text/sentences.ts";
import { finished } from "../../base/work.ts";
import { effectsOfBug } from "../../diagnose/effects/bug_effects.ts";
import { type ChangedScenario, changedScenarios } from "../../diagnose/effects/changed_scenario.ts";
import type { Harm } from "../../diagnose/effects/harm.ts";
import { differenceInStep } from "../../diagnose/events/step_difference.ts";
import { MutationRuns } from "../../diagnose/hypotheses/mutation_runs.ts";
import { runScenarioSync } from "../../labs/expected.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { differenceOf } from "../../labs/parts/course.ts";
import { describeMutation } from "../../report/diagnosis/mutation_messages.ts";
import { defaultSubject, type Subject } from "../../report/links/page_url.ts";
import { describeHarm } from "../../report/runs/effect_messages.ts";
import { compareRunsAt } from "./compared_step.ts";
import { findFirstWrongSteps } from "./first_wrong_steps.ts";
import type { BugComparison, ComparedStep, RunInput } from "./protocol.ts";
import { scenarioOfSubject } from "./subject.ts";

interface BugInput extends RunInput {
  readonly bug: string;
  /** The hash of the wrong dump, if known. It selects the bug's variant. */
  readonly sha256: string | null;
}

/** Finds where the run with a bug diverges from the correct run. */
export async function compareWithBug({ subject, bug, sha256 }: BugInput): Promise<BugComparison> {
  const scenario = await scenarioOfSubject(subject);
  const { lab } = scenario;
  // No limit: no other user shares this thread, and giving up would report the run as correct.
  const options = { sha256, max: Number.POSITIVE_INFINITY };
  const { changed, departure, harm } = await effectsOfBug(scenario, bug, options);
  const written = changed.kind === "written" ? await findWrongDump(scenario, bug, changed) : null;
  const { name, simulated } = written ?? changed;
  // If the dump is unchanged too, this scenario doesn't catch the bug, as with any other.
  const kind = changed.kind === "written" && written === null ? "run" : changed.kind;
  const cutsOf = (variant: Scenario) => lab.cuts?.cutsIn(variant) ?? [];
  const hasOwnLength = simulated.steps !== scenario.steps;
  return {
    bug: name,
    ...(await describeBug(changed)),
    kind,
    noun: isDefiniteBug(lab, name) ? "bug" : "change",
    steps: hasOwnLength ? { right: scenario.steps, other: simulated.steps } : null,
    planned: [cutsOf(scenario), cutsOf(simulated)],
    divergence: departure && {
      ...compareRunsAt(scenario, simulated, {
        step: departure.step,
        difference: departure,
        isWithin: true,
      }),
      first: departure.first,
    },
    firstWrong: await findFirstWrongSteps(scenario, written ?? changed),
    harm: harm && shownHarm(lab, subject, harm),
  };
}

/** Finds a variant of an encoding bug that changes this scenario's dump. Tries `first` first. */
async function findWrongDump(scenario: Scenario, bug: string, first: ChangedScenario) {
  const expected = runScenarioSync(scenario).dump();
  return (
    [first, ...(await changedScenarios(scenario, bug))].find(
      (variant) => !areEqual(runScenarioSync(variant.scenario).dump(), expected),
    ) ?? null
  );
}

/** Whether `name` selects known bugs, rather than a mutation or something the course allows. */
function isDefiniteBug(lab: Lab, name: string): boolean {
  const ids = name.split("+").map((part) => part.replace(/:\d+$/, ""));
  const bugs = lab.bugs.filter(({ id }) => ids.includes(id));
  return bugs.length > 0 && differenceOf(lab, ...bugs) === undefined;
}

function shownHarm(lab: Lab, currentSubject: Subject, harm: Harm): BugComparison["harm"] {
  const { scenario, query, isHere, step } = harm;
  const parameters = scenario === null ? Object.fromEntries(query) : {};
  const subject = isHere
    ? { ...currentSubject, after: null }
    : { ...defaultSubject(lab.id), scenario, parameters };
  return { subject, isHere, tick: step, sentence: describeHarm(lab, harm) };
}

/**
 * Returns a bug's title and explanation. For a mutation, the explanation is in plain words, and the
 * title quotes Assay's own code.
 */
async function describeBug({ name, title, explanation, scenario: { lab } }: ChangedScenario) {
  const { mutations } = await MutationRuns.of(lab);
  const number = mutations?.numberOf(name);
  const change = number && (await mutations?.describe())?.[number - 1];
  if (!change) return { title, explanation };
  const words = describeMutation(lab, {
    ...change,
    of: "simulation",
    word: change.where,
    source: "",
  });
  return {
    title: `In Assay's simulation, ${withoutFullStop(explanation)}`,
    explanation: `${words.title}.${words.detail === null ? "" : ` ${capitalise(words.detail)}.`}`,
  };
}

/** Compares the correct run and the buggy run at the end of a step. */
export async function compareStep(
  input: Omit<BugInput, "sha256"> & { readonly step: number },
): Promise<ComparedStep> {
  const { subject, bug, step } = input;
  const correct = await scenarioOfSubject(subject);
  const [{ simulated }] = await changedScenarios(correct, bug);
  const difference = finished(differenceInStep(correct, simulated, step));
  return compareRunsAt(correct, simulated, { step, difference, isWithin: false });
}
