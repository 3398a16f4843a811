import { markedBugs } from "../../src/build/bug_markers.ts";
import { readRules } from "../../src/build/rule_table.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import { differenceOf } from "../../src/labs/parts/course.ts";
import { readReference } from "../../src/labs/parts/rule_id.ts";
import type { Rule, RuleStep } from "../../src/labs/parts/rule_steps.ts";
import { describeDetection } from "../../src/labs/parts/suite.ts";
import { describeStance } from "../../src/report/course/course_messages.ts";
import { anchorOfHeading } from "../../src/report/links/specification_address.ts";
import { code, table } from "./reference.ts";

/** Read from the pages, because the generated rule table may predate the last edit. */
const RULES = readRules(LABS.map(({ id }) => id));

function anchorOf(lab: Lab, bug: Bug): string {
  return `${lab.id}-${bug.id}`;
}

/** Throws if a page's markers name a bug that doesn't exist. */
export function checkBugMarkers(page: string): void {
  const known = LABS.flatMap((lab) => lab.bugs.map((bug) => anchorOf(lab, bug)));
  const unknown = markedBugs(page).find((bug) => !known.includes(bug));
  if (unknown !== undefined) throw new Error(`a marker names ${unknown}, which is not a known bug`);
}

/** Links to the steps that a bug breaks. Throws if no step is marked with it. */
export function linkToBrokenSteps(lab: Lab, bug: Bug): string {
  const anchor = anchorOf(lab, bug);
  const links = RULES.flatMap((rule) =>
    rule.steps
      .filter(({ bugs }) => bugs?.includes(anchor))
      .map((step) => linkToStep(lab, rule, step)),
  );
  if (links.length > 0) return links.join(", ");
  throw new Error(`no step of the specification ends with <!-- bugs: ${anchor} -->`);
}

/**
 * Links to the step's section, since GitHub has anchors only for headings. The link's title is the
 * step's own anchor, which the served manual uses instead.
 */
function linkToStep(lab: Lab, rule: Rule, step: RuleStep): string {
  const { page = "", section = "" } = readReference(rule.section) ?? {};
  const [, anchor = ""] = step.id.split("#");
  const [ruleName, stepName = ""] = anchor.split(".");
  const name = rule.kind === "procedure" || rule.kind === "handler" ? ruleName : section;
  const label = /^\d+$/.test(stepName) ? `${name}, step ${stepName}` : name;
  const file = page === lab.id ? "" : `${page}.md`;
  return `[${label}](${file}#${anchorOfHeading(section)} "#${anchor}")`;
}

/** Lists a lab's known bugs, and what else the published hashes don't test. */
export function knownBugsSection(lab: Lab): string {
  const rowOf = (bug: Bug) => [
    `<a id="${anchorOf(lab, bug)}"></a>${code(bug.id)}`,
    escapeMarkdown(bug.title),
    linkToBrokenSteps(lab, bug),
    describeDetection(lab.suites, bug) || "no suite",
    describeStance(bug.course, differenceOf(lab, bug)),
  ];
  const tableOf = (name: string, bugs: readonly Bug[]) =>
    table(
      [name, "description", "rule", "caught by", "the course (model-labelled)"],
      bugs.map(rowOf),
    );
  const differences = lab.bugs.filter((bug) => differenceOf(lab, bug));
  const breakable = lab.course?.may_break ?? [];
  return [
    tableOf(
      "known bug",
      lab.bugs.filter((bug) => !differences.includes(bug)),
    ),
    ...(differences.length === 0
      ? []
      : [tableOf("difference from this specification", differences)]),
    ...(breakable.length === 0
      ? []
      : [
          `A program that follows the course can violate these invariants: ${breakable.map(code).join(", ")}.`,
        ]),
    "The published hashes don't test:",
    lab.not_pinned.map((statement) => `- ${statement}`).join("\n"),
  ].join("\n\n");
}

function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_<>{}[\]]/g, (mark) => `\\${mark}`);
}
