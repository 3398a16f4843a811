import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { Bug } from "../../src/labs/parts/bug.ts";
import { differenceOf } from "../../src/labs/parts/course.ts";
import { describeDetection, nameOfSuiteDetecting } from "../../src/labs/parts/suite.ts";
import { describeStance } from "../../src/report/course/course_messages.ts";
import { code, table } from "./reference.ts";

/**
 * The text of a link from a specification rule to the known bug that breaks it: the name of the
 * first suite that always catches the bug.
 */
export function bugLinkText({ suites }: Pick<Lab, "suites">, bug: Bug): string {
  return nameOfSuiteDetecting(suites, bug) ?? "no suite";
}

export function anchorOf(lab: Lab, bug: Bug): string {
  return `${lab.id}-${bug.id}`;
}

const BUG_LINK =
  /\[(\w+: )?(?:published|catalogue|thorough|auto|no suite|\?)\]\((\w+\.md)?#([\w-]+)\)/g;

const LINK_TEXTS = new Map(
  LABS.flatMap((lab) =>
    lab.bugs.map((bug) => [anchorOf(lab, bug), bugLinkText(lab, bug)] as const),
  ),
);

/** The anchors of the known bugs that a specification page links to. */
export function linkedBugs(page: string): string[] {
  return [...page.matchAll(BUG_LINK)].map(([, , , anchor]) => anchor as string);
}

/** Updates the text of a page's links to known bugs. Throws if a bug doesn't exist. */
export function updateBugLinks(page: string): string {
  return page.replace(BUG_LINK, (_, prefix = "", file = "", anchor: string) => {
    const pin = LINK_TEXTS.get(anchor);
    if (pin === undefined) throw new Error(`a page has a link to ${anchor}, which is not a bug`);
    return `[${prefix}${pin}](${file}#${anchor})`;
  });
}

/**
 * Lists a lab's known bugs, with anchors for the links, and what else the published hashes don't
 * test.
 */
export function knownBugsSection(lab: Lab): string {
  const rowOf = (bug: Bug) => [
    `<a id="${anchorOf(lab, bug)}"></a>${code(bug.id)}`,
    escapeMarkdown(bug.title),
    describeDetection(lab.suites, bug) || "no suite",
    describeStance(bug.course, differenceOf(lab, bug)),
  ];
  const tableOf = (name: string, bugs: readonly Bug[]) =>
    table(
      [name, "what a program with it does", "what it fails", "the course (model-labelled)"],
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
          `A program that follows the course can break these invariants: ${breakable.map(code).join(", ")}.`,
        ]),
    "The published hashes don't test:",
    lab.not_pinned.map((statement) => `- ${statement}`).join("\n"),
  ].join("\n\n");
}

function escapeMarkdown(text: string): string {
  return text.replace(/[\\`*_<>{}[\]]/g, (mark) => `\\${mark}`);
}
