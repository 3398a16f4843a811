import { joinList } from "../../base/text/lists.ts";
import { plural } from "../../base/text/plural.ts";
import type { Lab } from "../../labs/lab.ts";
import { readReference, ruleOfSection } from "../../labs/parts/rule_id.ts";
import type { StepSummary } from "../../labs/trace/step_summary.ts";
import { findingBlocks } from "../../report/blocks.ts";
import { isSure } from "../../report/cause.ts";
import { describePredictions } from "../../report/diagnosis/tried_messages.ts";
import { YOUR_PROGRAM } from "../../report/dump/unknown_program.ts";
import { linkToRule } from "../../report/links/specification_address.ts";
import type { ReportSummary } from "../../report/report_summary.ts";
import { stepSummaryLines } from "../../report/runs/trace_messages.ts";
import { formatAssayCommand } from "../../report/suggested_steps.ts";
import {
  asDetails,
  type Block,
  block,
  prose,
  renderParagraphs,
} from "../../report/text_parts/block.ts";
import { visible } from "../../report/text_parts/visible.ts";
import { untestedBlock } from "../answer/advice/heal_advice.ts";
import { excuseBlock } from "../answer/advice/next_exams.ts";
import type { ExplainResponse } from "../explain_schema.ts";
import { summarizeExplanation } from "./explain_summary.ts";

/** Renders the `explain` route's response as text, based only on the submitted output. */

const LISTED_RULES = 8;
const LISTED_EVENTS = 12;
const LISTED_FIELDS = 12;

const STATUS_LABELS: Readonly<Record<ExplainResponse["status"], string>> = {
  ask: "OPEN",
  right: "MATCH",
  explained: "EXPLAINED",
  unexplained: "UNEXPLAINED",
};

export function renderResponseText(
  lab: Lab,
  response: ExplainResponse,
  isDetailed = false,
  origin?: string,
): string {
  const { title, groups } = layOutResponse(lab, response, origin);
  return `${visible(title)}\n${renderParagraphs(groups, { isDetailed, origin })}`;
}

export function layOutResponse(
  lab: Lab,
  response: ExplainResponse,
  origin?: string,
): { title: string; groups: Block[][] } {
  const { first_wrong: first, next, explanations, page } = response;
  const answer = summarizeExplanation(lab, response);
  const excuse = { who: "Your program", difference: answer.causes[0]?.difference };
  const broken = explanations.flatMap(({ changes }) => changes.map(({ section }) => section));
  const sections = [...broken, ...appliedSections(first?.rules ?? [])];
  const rules = new Set(sections.flatMap((section) => ruleOfSection(section ?? "") ?? []));
  return {
    title: joinTitle(describeStatus(response, answer)),
    groups: [
      [
        block("wrong", first?.sentence),
        ...findingBlocks(answer),
        ...(answer.mayFollowCourse ? [excuseBlock(excuse, { lab: lab.id, program: "" })] : []),
        seenBlock(response),
        untestedBlock(response),
        block("rerun", first?.command),
        ...(next === null ? [] : requestBlocks(lab, next)),
        block("next", suggestHealRun(lab, response)),
      ],
      asDetails([block("state", first && stepLines(lab, first))]),
      asDetails([
        ...triedBlocks(response),
        block("page", page),
        block("rules", ...[...rules].map((id) => linkToRule(id, origin))),
      ]),
    ],
  };
}

/** Lists the scenarios to run next. Those that only prove a cause are too many for the short text. */
function requestBlocks(lab: Lab, request: NonNullable<ExplainResponse["next"]>): Block[] {
  const { scenarios, why, is_only_proof } = request;
  const list = block(
    "next",
    `Send the output of ${why}. Each line starts with the id or parameters to send.`,
    "If your program doesn't support a scenario, send null as its sha256.",
    ...scenarios.map(
      ({ scenario, query, command }) => `${scenario ?? JSON.stringify(query)}  ${command}`,
    ),
  );
  if (!is_only_proof) return [list];
  const summary = block(
    "next",
    `Proving the cause takes ${plural(scenarios.length, "new scenario")}, which the details list. To have Assay run them:`,
    formatAssayCommand("explain", { lab: lab.id, program: YOUR_PROGRAM }, []),
  );
  return [{ ...summary, isSummary: true }, ...asDetails([list])];
}

function suggestHealRun(lab: Lab, { untested_heal }: ExplainResponse): string | null {
  if (untested_heal === undefined || lab.catch_up === undefined) return null;
  const { parameters } = lab.catch_up;
  const [replica, stop] = [lab.parameters[parameters.replica], lab.parameters[parameters.stop]];
  return `To test ${untested_heal.procedure}, also send a follower's output (${replica?.flag}) from a run with ${stop?.flag} ${stop?.example}.`;
}

/** A report's first line: a word in capitals, and a sentence. */
export type Title = readonly [word: string, sentence: string];

export function joinTitle(title: Title): string {
  return title.join("  ");
}

export function describeStatus(
  { status, message }: ExplainResponse,
  { causes: [cause] }: ReportSummary,
): Title {
  const isNamed = status === "explained" && cause !== undefined && isSure(cause);
  return [STATUS_LABELS[status], `${message}${isNamed ? `: ${cause.title}` : ""}`];
}

function seenBlock({ seen: { scenarios, wrong_scenarios, whole } }: ExplainResponse): Block {
  const states =
    whole === 0 ? "" : `; every state was seen in ${whole === scenarios ? "all" : whole} of them`;
  return block(
    "seen",
    prose(`${plural(scenarios, "scenario")}, ${wrong_scenarios} failing${states}`),
  );
}

export function triedBlocks({ tried, explanations: [first], left_out }: ExplainResponse): Block[] {
  const all = [plural(tried.bugs, "known cause"), plural(tried.changes, "mutation")];
  if (tried.sets > 0) all.push(`${plural(tried.sets, "combination")} of them`);
  const predicted = first?.foretold.runs ? `; ${describePredictions(first.foretold)}` : "";
  return [
    block("tried", prose(`${joinList(all)}${predicted}`)),
    block("not tried", prose(...left_out.map(({ what, why }) => `${what} (${why})`))),
  ];
}

type FirstWrongStep = NonNullable<ExplainResponse["first_wrong"]>;

/** Shows what a correct run does in the first wrong step, if that step is known. */
export function stepLines(lab: Lab, { account }: FirstWrongStep): string[] {
  const reported = account as StepSummary | null;
  const shown = reported && {
    ...reported,
    events: reported.events.slice(0, LISTED_EVENTS),
    changes: reported.changes.slice(0, LISTED_FIELDS),
  };
  return shown === null ? [] : stepSummaryLines(lab, shown).filter((line) => line !== "");
}

/**
 * Lists the specification sections of a step's rules. If some rules are new since the previous
 * step, lists only those.
 */
function appliedSections(rules: FirstWrongStep["rules"]): (string | null)[] {
  const named = rules.filter(({ section }) => readReference(section ?? "") !== null);
  const fresh = named.filter(({ is_new }) => is_new);
  const sections = (fresh.length > 0 ? fresh : named).map(({ section }) => section);
  return [...new Set(sections)].slice(0, LISTED_RULES);
}
