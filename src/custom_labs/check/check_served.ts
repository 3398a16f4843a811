import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import { describeFileName } from "../../base/text/sent_instead.ts";
import { expectedDumpSize, type ReferenceDump } from "../../labs/any_lab.ts";
import type { Report } from "../../report/schema.ts";
import { postCommand } from "../../report/text_parts/curl_command.ts";
import {
  chooseFileName,
  DUMP_FILE,
  EXPECTED_FILE,
  type NamedFiles,
} from "../../report/text_parts/printed_files.ts";
import { placeholderProgram, saveStateCommand, withDumpPath } from "../cases/case_output.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import type { CustomLab } from "../custom_lab.ts";
import { inputHref, printedCopyName, queryValue } from "../inputs/input_cases.ts";
import { expectsFolder } from "../sample_dump.ts";
import { checkCustomHash, checkCustomOutput } from "./check_custom.ts";
import { labSettings } from "./lab_settings.ts";

/** A case in a custom lab that the oracle at `origin` serves. */
export interface ServedCase {
  readonly origin: string;
  readonly lab: CustomLab;
  readonly testCase: CustomCase;
}

export function formatServedCommand(testCase: CustomCase, named: NamedFiles): string {
  const { input } = testCase;
  if (input) return `PROGRAM < ${printedCopyName(input, named)}`;
  return `PROGRAM ${withDumpPath(testCase, chooseFileName(DUMP_FILE, named))}`.trimEnd();
}

export function caseUrl({ origin, lab, testCase }: ServedCase, endpoint: string): string {
  return `${origin}/v1/labs/${lab.id}/${endpoint}?scenario=${queryValue(testCase.name)}`;
}

/**
 * Checks a dump or a hash, for the API and the web UI alike. Throws a LabFileError if the lab's
 * options are invalid.
 */
export async function checkServed(
  served: ServedCase,
  expected: ReferenceDump,
  submission: Uint8Array | string,
  runContext?: RunContext,
): Promise<Report> {
  const { lab, testCase } = served;
  const isFolder = await expectsFolder(lab, testCase.name, expected.dump);
  const reproduce = commandsFor(served, expectedDumpSize(expected) ?? 0, isFolder);
  if (typeof submission === "string")
    return checkCustomHash(lab, testCase, expected, submission, reproduce);
  const settings = await labSettings(lab, runContext);
  const report = await checkCustomOutput(
    lab,
    testCase,
    expected,
    submission,
    { name: "dump.bin", isSubmitted: true },
    reproduce,
    runContext,
    settings,
  );
  // Warn if a file name was posted instead of the file, unless the expected dump is a file name
  // too.
  const slip = describeFileName(expected.dump) === null ? describeFileName(submission) : null;
  if (slip !== null) report.files?.notes.unshift(slip);
  return report;
}

/** `size` and `isFolder` describe the expected dump. */
export function commandsFor(
  served: ServedCase,
  size: number,
  isFolder: boolean,
): Report["reproduce"] {
  const { origin, lab, testCase } = served;
  const named = lab.namedFiles;
  const dump = chooseFileName(DUMP_FILE, named);
  const { input } = testCase;
  const copy = input && printedCopyName(input, named);
  const steps = [
    input && `curl -fsS -o ${copy} '${origin}${inputHref(lab.id, input)}'`,
    // A folder's old files would become part of the new dump.
    isFolder && `rm -rf ${dump}`,
    saveStateCommand(placeholderProgram(testCase, isFolder), testCase, dump, copy),
  ];
  // curl can't post a folder.
  const canPost = !isFolder && size <= LIMITS.recorded_body_bytes;
  return {
    program: steps.filter(Boolean).join(" && "),
    curl: canPost ? postCommand(dump, caseUrl(served, "verify")) : null,
    expected_dump: `curl -sS -o ${chooseFileName(EXPECTED_FILE, named)} '${caseUrl(served, "expected")}&format=dump'`,
    page: null,
  };
}
