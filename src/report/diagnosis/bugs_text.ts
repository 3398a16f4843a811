import type { Lab } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { detectionInWords, firstRulingOut } from "../../labs/parts/suite.ts";
import { plural } from "../words/plural.ts";

/** Known bugs for a terminal. `lab` is null for bugs of the transport, which every lab has. */

/** A line for each bug: its id, its title, and the first suite and scenarios that show it. */
export function bugListText(lab: Lab | null, bugs: readonly Bug[]): string {
  const title =
    lab === null
      ? `every lab: ${plural(bugs.length, "way")} a right dump is changed before it arrives`
      : `${lab.id}: ${plural(bugs.length, "known bug")}`;
  const rows = bugs.map((bug) => [bug.id, bug.title, lab ? shownBy(lab, bug) : ""]);
  const width = (column: number): number =>
    Math.max(...rows.map((row) => (row[column] as string).length));
  const [ids, titles] = [width(0), width(1)];
  const lines = rows.map(([id = "", what = "", shown]) =>
    `  ${id.padEnd(ids)}  ${what.padEnd(titles)}  ${shown}`.trimEnd(),
  );
  return `${title}\n${lines.join("\n")}\n`;
}

/** Everything about one bug. `assay` begins the command that tries it. */
export function bugText(lab: Lab | null, bug: Bug, assay: string): string {
  const { id, title, description, effect, cause, fix, variants } = bug;
  const readings = variants > 1 ? ` This can be read in ${variants} ways; each is tried.` : "";
  return [
    `${id} (${lab?.id ?? "every lab"}): ${title}`,
    `  what      ${description}${readings}`,
    `  effect    ${effect}`,
    `  cause     ${cause}`,
    `  fix       ${fix}`,
    ...(lab === null ? [] : [`  shown by  ${shownBy(lab, bug)}`, ...tryLines(lab, bug, assay)]),
    "",
  ].join("\n");
}

function shownBy({ suites }: Lab, bug: Bug): string {
  if (!bug.is_observable) return "no scenario: it changes no dump and no digest";
  return detectionInWords(suites, bug);
}

/** A program that has the bug, examined with the suite that shows it. */
function tryLines({ id: lab, suites }: Lab, bug: Bug, assay: string): string[] {
  const suite = firstRulingOut(suites, bug);
  if (suite === null) return [];
  const program = `'${assay} mutant ${lab} ${bug.id}'`;
  return [`  try it    ${assay} exam --lab ${lab} --suite ${suite.id} --program ${program}`];
}
