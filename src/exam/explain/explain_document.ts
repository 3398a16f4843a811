import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import type { Finding } from "../../diagnose/findings.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import type { Hypothesis } from "../../diagnose/hypotheses/hypotheses.ts";
import type { ClosestSet } from "../../diagnose/program/set_search.ts";
import type { Scenario } from "../../labs/lab.ts";
import { SCHEMA_VERSION, type Versions } from "../../labs/version.ts";
import {
  changeDocument,
  describeBugsOrMutations,
  effectsDocument,
  findingDocument,
  leftOutDocument,
  SIMILAR_BUG_EVIDENCE,
} from "../../report/diagnosis/diagnosis_messages.ts";
import { EMPTY_STATE, fragmentOf, scenarioToSubject } from "../../report/links/page_url.ts";
import { stepSummaryDocument } from "../../report/runs/trace_schema.ts";
import type { ExplainedChange, ExplainResponse } from "../explain_schema.ts";
import type { Untested } from "../untested_schema.ts";
import type { FirstWrongStep, ProgramExplanation, RunRequest } from "./find_explanation.ts";

type ExplanationDocument = ExplainResponse["explanations"][number];

/**
 * Builds the response of `explain`. `origin` is the oracle's URL; null for a local run. The
 * response has the `untested_` fields only if all output is correct.
 */
export function explainResponse(
  analysis: ProgramExplanation,
  versions: Versions,
  origin: string | null,
  { untested_heal, untested_partition }: Untested = {},
): ExplainResponse {
  const { lab, extent, first_wrong, diagnosis, several, next } = analysis;
  const explanations = explanationsOf(analysis);
  const closest = explanations.length === 0 ? chooseClosest(analysis) : null;
  const { scenarios, wrong_scenarios, whole } = extent;
  const status =
    explanations.length > 0
      ? "explained"
      : diagnosis === null && next !== null
        ? "ask"
        : wrong_scenarios === 0
          ? "right"
          : "unexplained";
  return {
    schema_version: SCHEMA_VERSION,
    status,
    message: messageOf(status, explanations, analysis, closest?.has_other_events === true),
    lab: lab.id,
    ...analysis.course,
    seen: { scenarios, wrong_scenarios, whole },
    first_wrong: first_wrong && firstWrongDocument(first_wrong),
    explanations: explanations.slice(0, LIMITS.listed_classes),
    explanations_total: explanations.length,
    closest,
    tried: {
      bugs: diagnosis?.tried.bugs ?? 0,
      changes: diagnosis?.tried.changes ?? 0,
      sets: several?.tried.sets ?? 0,
    },
    left_out: [...(diagnosis?.left_out ?? []), ...(several?.left_out ?? [])].map(leftOutDocument),
    next: next && questionDocument(next),
    ...(status === "right" && untested_heal && { untested_heal }),
    ...(status === "right" && untested_partition && { untested_partition }),
    versions,
    page: first_wrong && pageOf(origin ?? "", first_wrong),
  };
}

function messageOf(
  status: ExplainResponse["status"],
  explanations: readonly ExplanationDocument[],
  { extent, lab, diagnosis }: ProgramExplanation,
  isSimilar: boolean,
): string {
  const scope = plural(extent.scenarios, `${lab.id} scenario`);
  switch (status) {
    case "right":
      return `nothing is wrong in ${scope}`;
    case "ask":
      return "more output is needed; run the program on the scenarios in `next`";
    case "unexplained":
      return isSimilar
        ? `no cause found: a known bug reproduces every state seen in ${scope}, but not the messages`
        : `no cause found that explains all output in ${scope}`;
    case "explained": {
      const [first] = explanations;
      const count = first?.changes.length ?? 1;
      const what = count === 1 ? "one cause explains" : `${count} causes together explain`;
      const total = explanations.length;
      const others =
        total === 1
          ? ""
          : `; ${plural(total - 1, "other explanation")} ${total === 2 ? "fits" : "fit"} as well`;
      const support = diagnosis?.findings[0]?.support;
      if (support?.kind === "published")
        return `${what} the hashes of ${lab.id}'s published scenarios${others}`;
      const tried = support?.kind === "evidence" ? support.extent.scenarios : extent.scenarios;
      const where =
        tried < extent.scenarios ? `${tried} of ${scope} (the rest weren't tried)` : scope;
      return `${what} all output in ${where}${others}`;
    }
  }
}

function firstWrongDocument({
  scenario,
  step,
  account,
  rules,
}: FirstWrongStep): NonNullable<ExplainResponse["first_wrong"]> {
  const { lab, listed } = scenario;
  const name = listed === null ? "The smallest failing scenario" : `Scenario ${listed.id}`;
  return {
    ...requestedScenario(scenario),
    step,
    sentence:
      step === null
        ? `${name} fails. Its states were not compared, so the first wrong ${lab.step_name} is unknown.`
        : `${name}: the first wrong ${lab.step_name} is ${step}.`,
    account: account && stepSummaryDocument(account),
    rules: rules.map((rule) => ({ ...rule })),
  };
}

/**
 * Whether a finding explains the program. Reproducing all published hashes is enough, because such
 * a finding is reported only if the program may follow the course's rules in other runs.
 */
function isExplanation(finding: Finding): boolean {
  const { support } = finding;
  return isReproducing(finding) || support.kind === "published";
}

/** The single bugs and mutations that explain the program, followed by the combinations that do. */
function explanationsOf(analysis: ProgramExplanation): ExplanationDocument[] {
  const predicted = analysis.diagnosis?.foretold ?? null;
  const singles = (analysis.diagnosis?.findings ?? []).flatMap((finding, index) =>
    isExplanation(finding) && finding.members === undefined
      ? [
          {
            certainty: finding.certainty === "proven" ? finding.certainty : ("reproduces" as const),
            foretold: index === 0 && predicted !== null ? { ...predicted } : { runs: 0, wrong: 0 },
            changes: [explainedChange(analysis, finding)],
            ...(finding.effects && effectsDocument(analysis.lab, finding.effects, finding.bugs)),
          },
        ]
      : [],
  );
  const sets = (analysis.several?.sets ?? [])
    .filter(isReproducing)
    .map(({ certainty, foretold, members }) => ({
      certainty: certainty as ExplanationDocument["certainty"],
      foretold: { ...foretold },
      changes: members.map((hypothesis) => explainedChange(analysis, hypothesis)),
    }));
  return [...singles, ...sets];
}

function explainedChange(
  { lab, named }: ProgramExplanation,
  cause: Finding | Hypothesis,
): ExplainedChange {
  const { bugs = [], changes = [], changes_total = 0 } = named.get(cause) ?? {};
  const { title, explanation, fix, difference } = describeBugsOrMutations(lab, { bugs, changes });
  const ruled = bugs.length === 0 ? changes[0] : changes.find(({ section }) => section !== null);
  return {
    bug: bugs[0]?.id ?? null,
    ...(difference && { difference }),
    title,
    explanation,
    fix,
    section: ruled?.section ?? null,
    changes: changes.map(changeDocument),
    changes_total,
  };
}

/**
 * Chooses the best partial explanation: a single finding, else a combination that reproduces every
 * state but not the messages, else the combination that reproduces the most states.
 */
function chooseClosest(analysis: ProgramExplanation): ExplainResponse["closest"] {
  const [finding] = analysis.diagnosis?.findings ?? [];
  if (finding !== undefined)
    return {
      changes: [explainedChange(analysis, finding)],
      sentence: `This ${findingDocument(analysis.lab, finding).evidence}.`,
      has_other_events: finding.support.kind === "evidence",
    };
  const { sets: [set] = [], closest = null } = analysis.several ?? {};
  if (set === undefined) return closest && closestDocument(analysis, closest);
  return {
    changes: set.members.map((hypothesis) => explainedChange(analysis, hypothesis)),
    sentence: `This ${SIMILAR_BUG_EVIDENCE}.`,
    has_other_events: true,
  };
}

function closestDocument(
  analysis: ProgramExplanation,
  { members, scenario, agreement, reproducedCount, of }: ClosestSet,
): NonNullable<ExplainResponse["closest"]> {
  const { step_name } = scenario.lab;
  const name = scenario.listed === null ? scenario.flags : `scenario ${scenario.listed.id}`;
  const { step, agreeing, total } = agreement;
  const there =
    step === null || step === 0 || total < 2
      ? `but not ${name}`
      : `and ${name} up to ${step_name} ${step - 1} (${agreeing} of ${total} states)`;
  return {
    changes: members.map((hypothesis) => explainedChange(analysis, hypothesis)),
    sentence: `Explains ${reproducedCount} of the ${plural(of, "failing scenario")} that it was tried on, ${there}.`,
    has_other_events: false,
  };
}

function questionDocument({
  kind,
  scenarios,
  why,
  isOnlyProof,
}: RunRequest): NonNullable<ExplainResponse["next"]> {
  return {
    ask: kind,
    scenarios: scenarios.map(requestedScenario),
    why,
    ...(isOnlyProof && { is_only_proof: true }),
  };
}

function requestedScenario(scenario: Scenario) {
  return {
    scenario: scenario.listed?.id ?? null,
    parameters: { ...scenario.parameters },
    query: Object.fromEntries(scenario.query),
    command: scenario.command,
  };
}

function pageOf(origin: string, { scenario, step }: FirstWrongStep): string {
  const fragment = fragmentOf({
    ...EMPTY_STATE,
    tab: "explore",
    subject: scenarioToSubject(scenario),
    tick: step,
  });
  return `${origin}/${fragment}`;
}
