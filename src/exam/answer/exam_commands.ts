/** Builds the `assay` commands that repeat one of an exam's cases. */

import { isSameCommand, recordingProgram } from "../../custom_labs/golden/manifest_program.ts";
import {
  quotedOption,
  type RunSettings,
  settingsFor,
  settingsOptions,
} from "../../report/text_parts/local_commands.ts";
import { visibleCommand } from "../../report/text_parts/visible.ts";
import { isDigestsFailure } from "../case_facts.ts";
import type { Case, Exam } from "../exam.ts";

/**
 * Lists the flags to require when rerunning one case. Without the other cases to show that the
 * program supports an output, a failure to print it would be mistaken for an unsupported flag. All
 * of a published scenario's digests are compared only if they are required.
 */
export function requiredInRerun(
  { required = [], compared, folder, score }: Exam,
  testCase: Case,
): string[] {
  const isPublished = testCase.report?.provenance === "published";
  const isWhole = isDigestsFailure(testCase) && testCase.listing?.from_step === undefined;
  const wrong = isPublished && isWhole ? "digests" : testCase.trouble_in;
  // Skip --dump in a custom lab without hashes, which requires it anyway.
  const optional =
    folder && !compared?.hash ? (["digests"] as const) : (["dump", "digests"] as const);
  const isNeeded = (name: "dump" | "digests") =>
    compared?.[name] || (name === "digests" && score !== null);
  const declined = optional.filter((name) => name === wrong && isNeeded(name));
  return [...new Set([...required, ...declined.map((name) => `--${name}`)])];
}

/**
 * Whether --require names a scenario flag. If so, the exam may add a case that isn't in the suite
 * file, which --scenario can't select.
 */
export function mayAddCases({ required = [] }: RunSettings): boolean {
  return required.some((flag) => !["--hash", "--dump", "--digests"].includes(flag));
}

/** The `suite` of the exam that `assay bisect` writes. */
export const BISECTION = "bisection";

/** The `suite` of `assay explain`'s exam, whose report must not suggest that command again. */
export const EXPLANATION = "explanation";

/**
 * Finds a reference program for `assay bisect`. Returns null if none is known, or if --without
 * excludes --dump-after.
 */
export function referenceToBisect(
  { program, without }: Pick<Exam, "program"> & RunSettings,
  { reference, recorded_by }: NonNullable<Exam["folder"]>,
): string | null {
  const known = reference ?? recordingProgram(recorded_by);
  // The program that recorded the lab can't be its own reference: it would always agree with
  // itself.
  return isSameCommand(program, known) || without?.includes("--dump-after") ? null : known;
}

/**
 * Formats the `assay NAME` command for one case of a custom lab. `reference` is the program that
 * writes the expected dump; null to use the recorded dump. `more` has further formatted options.
 */
export function folderCommand(
  name: "exam" | "bisect",
  exam: Pick<Exam, "assay" | "program"> & RunSettings,
  { path, flags, suite, ignored = [], options: others = [] }: NonNullable<Exam["folder"]>,
  scenario: string,
  {
    reference,
    steps = null,
    more = [],
  }: { reference: string | null; steps?: string | null; more?: readonly string[] },
): string {
  const { assay = "assay", program } = exam;
  const options = [
    ["lab", path],
    ...(suite === undefined ? [] : [["suite", suite]]),
    ...(flags === null ? [["scenario", scenario]] : []),
    ...(reference === null ? [] : [["reference", reference]]),
    ["program", program],
    ...(steps === null ? [] : [["steps", steps]]),
    ...ignored.map((field) => ["ignore", field]),
    ...others.map(({ name, value }) => [name, value]),
  ].map(([option = "", value = ""]) => quotedOption(option, value));
  const end = flags === null ? "" : ` -- ${flags}`.trimEnd();
  const settings = settingsOptions(settingsFor(name, exam));
  return visibleCommand(`${assay} ${name} ${[...options, ...more].join(" ")}${settings}${end}`);
}
