import type { Findings } from "../../diagnose/check/check_submission.ts";
import { nameOfScenario } from "../../diagnose/effects/other_scenario.ts";
import { type Finding, isMutationFinding } from "../../diagnose/findings.ts";
import { recogniseDump } from "../../diagnose/recognition/recognise.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { REGISTRY } from "../../labs/registry.ts";
import { defaultSubject, type Subject, scenarioToSubject } from "../../report/links/page_url.ts";

/** Another scenario or step for which the submission would be correct. */
export interface OtherMatch {
  readonly subject: Subject;
  readonly title: string;
  /** The `bug` value that replays this run. Null if it is the same run, or in another lab. */
  readonly bug: string | null;
}

/**
 * Lists the other scenarios and steps that the diagnosis matched. If there are none but the dump
 * reveals other parameters, returns the closest listed scenario.
 */
export async function findOtherMatches(
  { expected, diagnosis }: Findings,
  dump: Uint8Array | null,
): Promise<OtherMatch[]> {
  const { scenario } = expected;
  const findings = diagnosis?.findings ?? [];
  // If the top finding is a mutation, offer no matches: it is likelier than a wrong scenario.
  const isMutation = findings[0] !== undefined && isMutationFinding(findings[0]);
  const matches = isMutation
    ? []
    : findings.flatMap((finding) => matchesOfFinding(scenario, finding));
  const hasOtherParameters = findings.some(
    ({ support }) => support.kind === "shape" && support.shape.kind === "other-parameter",
  );
  if (matches.length > 0 || dump === null || !hasOtherParameters) return matches;
  const closest = await recogniseDump(dump, REGISTRY);
  if (closest === null || closest.scenario === null || closest.scenario.id === scenario.listed?.id)
    return [];
  return [listedMatch(closest.lab, closest.scenario, null)];
}

function listedMatch(
  { id, name }: Lab,
  scenario: SuiteScenario | null,
  bug: string | null,
): OtherMatch {
  const title = scenario === null ? name : `${name}, scenario ${scenario.id}`;
  return { subject: defaultSubject(id, scenario?.id ?? null), title, bug };
}

function matchesOfFinding(scenario: Scenario, { certainty, support }: Finding): OtherMatch[] {
  if (support.kind === "other-magic") return [listedMatch(support.lab, support.scenario, null)];
  if (certainty !== "proven" && certainty !== "reproduces") return [];
  switch (support.kind) {
    case "listed-hash": {
      const { lab, scenario: other } = support;
      const bug = lab === scenario.lab ? nameOfScenario({ listed: other, query: [] }) : null;
      return [listedMatch(lab, other, bug)];
    }
    case "other-scenarios":
      return support.matches.map(({ what, scenario: other }) => ({
        subject: scenarioToSubject(other),
        title: what,
        bug: nameOfScenario(other),
      }));
    case "other-steps": {
      const step = support.matches.find(
        (candidate) => candidate >= 0 && candidate < scenario.steps,
      );
      if (step === undefined) return [];
      const title = `the state after ${scenario.lab.step_name} ${step}`;
      return [{ subject: scenarioToSubject({ ...scenario, after: step }), title, bug: null }];
    }
    default:
      return [];
  }
}
