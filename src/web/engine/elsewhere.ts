import type { Findings } from "../../diagnose/check/check_submission.ts";
import type { Finding } from "../../diagnose/findings.ts";
import { nameOfScenario } from "../../diagnose/other_scenario.ts";
import { recognise } from "../../diagnose/recognise.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { firstOf, type Subject, subjectOf } from "../../report/page_url.ts";

/** Another scenario or step for which the submission is the right answer, with its title. */
export interface Elsewhere {
  readonly subject: Subject;
  readonly title: string;
  /** The name under which its run can be shown beside the right one; null if it is the same run, or one of another lab. */
  readonly bug: string | null;
}

/** Other scenarios and steps that the submission fits, by its diagnosis; the most similar one if it shows other parameters. */
export async function elsewhereOf(
  { expected, diagnosis }: Findings,
  dump: Uint8Array | null,
): Promise<Elsewhere[]> {
  const { scenario } = expected;
  const findings = diagnosis?.findings ?? [];
  // A mutation that comes first is likelier than another run.
  const isChange = findings[0]?.changes.length && findings[0].bugs.length === 0;
  const found = isChange ? [] : findings.flatMap((finding) => questionsOf(scenario, finding));
  const isOther = findings.some(
    ({ support }) => support.kind === "shape" && support.shape.kind === "other-parameter",
  );
  if (found.length > 0 || dump === null || !isOther) return found;
  const like = await recognise(dump, REGISTRY);
  if (like === null || like.scenario === null || like.scenario.id === scenario.listed?.id)
    return [];
  return [listedIn(like.lab, like.scenario, null)];
}

function listedIn(
  { id, name }: Lab,
  scenario: SuiteScenario | null,
  bug: string | null,
): Elsewhere {
  const title = scenario === null ? name : `${name}, scenario ${scenario.id}`;
  return { subject: { ...firstOf(id), scenario: scenario?.id ?? null }, title, bug };
}

function questionsOf(scenario: Scenario, { certainty, support }: Finding): Elsewhere[] {
  if (support.kind === "other-magic") return [listedIn(support.lab, support.scenario, null)];
  if (certainty !== "proven" && certainty !== "reproduces") return [];
  switch (support.kind) {
    case "listed-hash": {
      const { lab, scenario: other } = support;
      const bug = lab === scenario.lab ? nameOfScenario({ listed: other, query: [] }) : null;
      return [listedIn(lab, other, bug)];
    }
    case "other-scenarios":
      return support.found.map(({ what, scenario: other }) => ({
        subject: subjectOf(other),
        title: what,
        bug: nameOfScenario(other),
      }));
    case "other-steps": {
      const step = support.found.find((one) => one >= 0 && one < scenario.steps);
      if (step === undefined) return [];
      const title = `the state after ${scenario.lab.step_name} ${step}`;
      return [{ subject: subjectOf({ ...scenario, after: step }), title, bug: null }];
    }
    default:
      return [];
  }
}
