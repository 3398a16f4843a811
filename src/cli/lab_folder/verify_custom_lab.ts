import { LIMITS } from "../../base/limits.ts";
import { hashInsteadOf } from "../../base/text/sent_instead.ts";
import { finished } from "../../base/work.ts";
import { EntryError } from "../../build/walk_folder.ts";
import { placeholderProgram } from "../../custom_labs/cases/case_output.ts";
import { checkCustomHash } from "../../custom_labs/check/check_custom.ts";
import { labSettings } from "../../custom_labs/check/lab_settings.ts";
import { ignoredBy } from "../../custom_labs/custom_lab.ts";
import { expectsFolder } from "../../custom_labs/sample_dump.ts";
import { REPORT_OPTIONS } from "../arguments/options.ts";
import { readDumpOrHash } from "../arguments/recognised_scenario.ts";
import { type Invocation, UsageError } from "../arguments/usage.ts";
import { checkOutputs } from "../output/output.ts";
import { writeReport } from "../output/report_output.ts";
import { UserProgram } from "../program/user_program.ts";
import { describeEntryError, isFolder, readFileDump } from "../system/files.ts";
import { readFolderDump } from "../system/folder_dump.ts";
import { checkCustomDump, customLabCommands } from "./folder_report.ts";
import {
  DUMP_OPTIONS,
  readLabContext,
  requireComparison,
  selectedCase,
  selectedStep,
} from "./lab_context.ts";

export async function verifyCustomLab(folder: string, call: Invocation): Promise<number> {
  const optionNames = ["after", "sha256", ...DUMP_OPTIONS, ...REPORT_OPTIONS] as const;
  const context = await readLabContext(folder, call, optionNames, { positionals: 1 });
  const { commandLine, lab, expectedDumps } = context;
  await checkOutputs(call, commandLine);
  const testCase = selectedCase(context);
  // Check only the lab's own options: flags may ignore the rest of this one dump.
  await requireComparison({ ...context, settings: await labSettings(lab) });
  const after = selectedStep(commandLine);
  const actual = readDumpOrHash(commandLine, readFileOrFolder);
  const expected = await expectedDumps.dumpOf(testCase, after);
  const writesFolder = await expectsFolder(lab, testCase.name, expected.dump);
  // The program that wrote the dump is unknown, and is never run.
  const program = new UserProgram(
    placeholderProgram(testCase, writesFolder),
    context.programSettings,
  );
  program.writesFolder = writesFolder;
  const reproduce = customLabCommands(context, program, testCase, after);
  const sha256 = "dump" in actual ? hashInsteadOf(expected, actual.dump) : null;
  const input = sha256 === null ? actual : { sha256 };
  const ignored = [
    ...lab.ignored,
    ...ignoredBy({
      ignore: commandLine.texts("ignore"),
      tolerance: commandLine.texts("tolerance"),
    }),
  ];
  const [file] = commandLine.positionals;
  const source = { ...(file && { name: file }), isSubmitted: true };
  const report =
    "sha256" in input
      ? checkCustomHash({ ...lab, ignored }, testCase, expected, input.sha256, reproduce)
      : await checkCustomDump(context, program, testCase, expected, input.dump, source);
  const name = `${lab.id}/${testCase.name}`;
  return writeReport(commandLine, report, {
    name,
    command: reproduce.program,
    files: commandLine.positionals,
  });
}

/** A custom lab's program may write a folder at {dump}, so read one as an exam does. */
function readFileOrFolder(path: string): Uint8Array {
  if (!isFolder(path)) return readFileDump(path);
  let dump: Buffer | null;
  try {
    dump = finished(readFolderDump(path));
  } catch (error) {
    throw error instanceof EntryError ? new UsageError(describeEntryError(path, error)) : error;
  }
  if (dump === null)
    throw new UsageError(`${path} exceeds the limit of ${LIMITS.file_bytes} bytes`);
  return dump;
}
