import { FORM } from "../../diagnose/arrival_bugs.ts";
import { waysOf } from "../../diagnose/arrivals.ts";
import { carriedDumps } from "../../diagnose/transports.ts";
import { areEqual } from "../../dump/bytes.ts";
import { textSha256 } from "../../dump/sha256.ts";
import { isText } from "../../files/compare_raw.ts";
import type { Ignoring, TwoFiles } from "../../files/files_findings.ts";
import { judgeFiles } from "../../files/judge_files.ts";
import type { Chosen } from "../../judge/chosen_names.ts";
import { judgeDumps } from "../../judge/judge_dumps.ts";
import type { Lab } from "../../labs/lab.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { LayoutFile } from "../../layout_language/layout/read_layout.ts";
import type { Pace } from "../../oracle/pace.ts";
import { versionsOf } from "../../version.ts";
import { reportOfGiven } from "../build.ts";
import { fileWord, shellWord } from "../words/shell_word.ts";
import { reportOfFiles } from "./files_report.ts";

/** Puts a diff together, for the command line, the API and the page: the findings, the report, and the command that repeats it. */

/** Two files with their names. */
export interface NamedFiles {
  readonly names: readonly [a: string, b: string];
  readonly dumps: TwoFiles;
  /** The word that begins the command. */
  readonly assay?: string;
  readonly pace?: Pace | undefined;
}

/** Compares two dumps of a lab. Unless they are `isOrdered`, a known right dump is the expected side. Throws as {@link judgeDumps}. */
export async function diffInLab(files: NamedFiles, lab: Lab, isOrdered: boolean) {
  const findings = await judgeDumps(lab, files.dumps, isOrdered, files.pace);
  const names = findings.swapped === null ? files.names : files.names.toReversed();
  const command = diffCommand(names, { lab: [lab.id] }, files.assay);
  return { findings, report: reportOfGiven(findings, await versionsOf(lab), command) };
}

/** Compares two files of any program. `ignoring` is what `chosen` means. Throws as {@link judgeFiles}. */
export async function diffOfFiles(
  { names, dumps, assay, pace }: NamedFiles,
  layout: LayoutFile | null,
  chosen: Chosen = { ignore: [], only: [] },
  ignoring: Ignoring = { fields: [], spans: [] },
) {
  const findings = await judgeFiles(dumps, layout, ignoring, pace);
  const options = { layout: layout === null ? [] : [layout.main.file], ...chosen };
  const known = layout && { name: layout.main.name, sha256: await textSha256(layout.text) };
  const files = { expected: names[0], actual: names[1], layout: known };
  const report = reportOfFiles(findings, files, diffCommand(names, options, assay));
  const damage = report.verdict === "match" ? null : await damageOf(dumps);
  if (damage !== null) {
    report.files?.notes.unshift(
      `${names[1]} is exactly ${names[0]} after this damage: ${damage.title}. ${damage.fix}`,
    );
  }
  return { findings, report };
}

/** Each kind of damage takes a copy of the dump. */
const MOST_DAMAGED_BYTES = 256 * 1024;

/** The damage on the way that turns a binary dump into exactly the other; null if none does. Texts have their own findings. */
async function damageOf([expected, actual]: TwoFiles): Promise<Bug | null> {
  if (isText(expected) || Math.max(expected.length, actual.length / 4) > MOST_DAMAGED_BYTES) {
    return null;
  }
  for (const { bug, bytes } of carriedDumps(expected)) if (areEqual(bytes, actual)) return bug;
  // Files aren't sent with curl -d.
  return (
    (await waysOf(actual)).find(({ bug, isOf }) => bug !== FORM && isOf(expected))?.bug ?? null
  );
}

/** The command line that compares two files. `options` has the values of each option. */
export function diffCommand(
  names: readonly string[],
  options: Readonly<Record<string, readonly string[]>>,
  assay = "assay",
): string {
  const words = Object.entries(options).flatMap(([option, values]) =>
    values.flatMap((value) => [`--${option}`, shellWord(value)]),
  );
  return [assay, "diff", ...names.map(fileWord), ...words].join(" ");
}
