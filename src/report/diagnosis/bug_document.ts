import * as z from "zod";
import { plural } from "../../base/text/plural.ts";
import type { Lab } from "../../labs/lab.ts";
import { type Bug, COURSE_STANCES } from "../../labs/parts/bug.ts";
import { differenceOf } from "../../labs/parts/course.ts";
import {
  describeDetection,
  failingScenariosOf,
  isKnownTo,
  nameOfSuiteDetecting,
  type Suite,
} from "../../labs/parts/suite.ts";
import {
  describeCourseDifference,
  describeStance,
  STANCE_CAVEAT,
} from "../course/course_messages.ts";
import { courseDifferenceSchema } from "../schema.ts";
import { block, prose, renderParagraphs } from "../text_parts/block.ts";
import { columnLines, type Paint, UNPAINTED } from "../text_parts/labelled.ts";

/** A known bug in API and CLI JSON output. */
export const bugDocumentSchema = z.strictObject({
  id: z.string(),
  kind: z.enum(["protocol", "encoding", "transport"]),
  course: z
    .enum(COURSE_STANCES)
    .describe("Whether the course forbids it, teaches it or leaves it open. Model-labelled"),
  difference: courseDifferenceSchema,
  title: z.string(),
  description: z.string().describe("Exactly what the program does differently"),
  effect: z.string(),
  cause: z.string(),
  runbook: z.string().nullable().describe("The runbook row that points to this bug"),
  fix: z.string(),
  readings: z.int().describe("The number of variants of this bug; each is run"),
  is_observable: z.boolean().describe("Whether any known scenario detects it"),
  fails: z
    .array(
      z.strictObject({
        suite: z.string(),
        always: z.array(z.string()).describe("Scenarios that catch every variant"),
        sometimes: z.array(z.string()).describe("Scenarios that catch only some variants"),
      }),
    )
    .describe(
      "The scenarios that catch a program with this bug alone, by suite; empty for transport bugs",
    ),
});

export type BugDocument = z.infer<typeof bugDocumentSchema>;

export function bugDocument(suites: readonly Suite[], bug: Bug): BugDocument {
  const { variants, is_observable, kind, course, ...text } = bug;
  const difference = differenceOf({ suites }, bug);
  return {
    id: text.id,
    kind,
    course,
    ...(difference && { difference }),
    title: text.title,
    description: text.description,
    effect: text.effect,
    cause: text.cause,
    runbook: text.runbook,
    fix: text.fix,
    readings: variants,
    is_observable,
    fails: suites.flatMap((suite) => {
      if (!isKnownTo(suite, bug.id)) return [];
      const { always, sometimes } = failingScenariosOf(suite, bug.id);
      return [{ suite: suite.id, always: [...always], sometimes: [...sometimes] }];
    }),
  };
}

/**
 * Renders one line per bug: its id, its title, and the first suite that catches it. `lab` is null
 * for transport bugs, which all labs share.
 */
export function bugListText(lab: Lab | null, bugs: readonly Bug[], paint = UNPAINTED): string {
  if (lab === null) {
    return listText(
      lab,
      `every lab: ${plural(bugs.length, "way")} a correct dump can be corrupted in transit`,
      bugs,
      paint,
    );
  }
  const real = bugs.filter((bug) => !differenceOf(lab, bug));
  const differences = bugs.filter((bug) => differenceOf(lab, bug));
  const known = listText(lab, `${lab.id}: known bugs`, real, paint);
  if (differences.length === 0) return known;
  const title = `${lab.id}: ${plural(differences.length, "difference")} from Assay's specification. ${STANCE_CAVEAT}`;
  return `${known}\n${listText(lab, title, differences, paint)}`;
}

function listText(lab: Lab | null, title: string, bugs: readonly Bug[], paint: Paint): string {
  const rows = bugs.map((bug) => {
    if (lab === null) return [bug.id, bug.title];
    const stance =
      bug.course === "forbidden"
        ? ""
        : `; the course ${describeStance(bug.course, differenceOf(lab, bug))}`;
    return [bug.id, bug.title, describeCaughtBy(lab, bug) + stance];
  });
  const lines = columnLines(rows).map((line) => `  ${line}`);
  return `${paint("prose", title)}\n${lines.join("\n")}\n`;
}

/** Renders one bug in full. `assay` is the command that starts Assay, for the `try it` line. */
export function bugText(lab: Lab | null, bug: Bug, assay: string, paint = UNPAINTED): string {
  const { id, title, description, effect, cause, fix, variants } = bug;
  const difference = lab ? differenceOf(lab, bug) : undefined;
  const stance = difference
    ? describeCourseDifference(difference)
    : `The course ${describeStance(bug.course, difference)}.`;
  const variantsNote = variants > 1 ? ` It has ${variants} variants; each is tried.` : "";
  const blocks = [
    block("what", prose(`${description}${variantsNote}`)),
    block("effect", prose(effect)),
    block("cause", prose(cause)),
    block(difference ? "to match" : "fix", prose(fix)),
    block("course", prose(lab?.course ? `${stance} ${STANCE_CAVEAT}` : null)),
    block("shown by", prose(lab && describeCaughtBy(lab, bug))),
    block("try it", lab && formatTryCommand(lab, bug, assay)),
  ];
  const heading = paint("prose", `${id} (${lab?.id ?? "every lab"}): ${title}`);
  return `${heading}\n${renderParagraphs([blocks], { paint })}`;
}

function describeCaughtBy({ suites }: Lab, bug: Bug): string {
  if (!bug.is_observable) return "no scenario: it doesn't affect dumps or digests";
  return describeDetection(suites, bug);
}

/** Formats the command that examines a mutant with this bug, in a suite that catches it. */
function formatTryCommand({ id: lab, suites }: Lab, bug: Bug, assay: string): string | null {
  const suite = nameOfSuiteDetecting(suites, bug);
  if (suite === null) return null;
  const program = `'${assay} mutant ${lab} ${bug.id}'`;
  return `${assay} exam --lab ${lab} --suite ${suite} --program ${program}`;
}
