import { Comparer, type NamedFile } from "../../../files/compare/compare.ts";
import { COMPARE_OPTIONS } from "../../../files/diff/compare_options.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import type { Report } from "../../../report/schema.ts";
import { compareOptionsIn } from "../../arguments/compare_flags.ts";
import { REPORT_OPTIONS, readCommandLine } from "../../arguments/options.ts";
import { rejectValueAsFile } from "../../arguments/stray_arguments.ts";
import { type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { withOptionsOfFolder } from "../../lab_folder/folder_flags.ts";
import { clearStaleReports } from "../../output/files/clear_reports.ts";
import { checkOutputs } from "../../output/output.ts";
import { writeReport } from "../../output/report_output.ts";
import { isAbsent, isFolder, isLong, isStreamedInput, readFileDump } from "../../system/files.ts";

export async function run(call: Invocation): Promise<number> {
  await clearStaleReports(call.args, { readsPositionals: true });
  const optionNames = [...new Set([...COMPARE_OPTIONS.map(({ name }) => name), ...REPORT_OPTIONS])];
  const commandLine = readCommandLine(await withOptionsOfFolder(call, optionNames), optionNames, {
    positionals: Number.POSITIVE_INFINITY,
  });
  await checkOutputs(call, commandLine);
  const words = commandLine.positionals;
  const [a, b, third] = words;
  const layouts = words.filter((word) => word.endsWith(".ksy"));
  if (third !== undefined && layouts.length > 0 && layouts.length < words.length) {
    throw new UsageError(
      `unexpected argument ${JSON.stringify(layouts[0])}; to use it as a layout, pass --layout ${layouts[0]}`,
    );
  }
  if (a === undefined || b === undefined)
    throw new UsageError("expected two dumps: assay diff A B");
  if (words.indexOf("-") < words.lastIndexOf("-")) {
    throw new UsageError("only one dump can come from stdin (-)");
  }
  // With --as, a short word may be encoded bytes.
  if (third !== undefined && commandLine.text("as") === undefined) {
    for (const word of words) rejectValueAsFile(word, commandLine.unusedOptions);
  }
  const options = compareOptionsIn(commandLine);
  const context = { registry: REGISTRY, assay: commandLine.assay, arePeers: third !== undefined };
  const comparer = await Comparer.of(options, context);
  if (third !== undefined) {
    const { diffSeveral } = await import("./cross_files.ts");
    return diffSeveral(
      commandLine,
      options,
      comparer,
      await readPastedArguments(words, options.as),
    );
  }
  if (isFolder(a) || isFolder(b)) {
    const { diffFolders } = await import("./diff_folders.ts");
    return diffFolders(a, b, commandLine, reportOn, options, context);
  }
  const pasted = await readPastedArguments([a, b], options.as);
  const report = await reportOn(a, b, comparer, pasted);
  comparer.confirmMatch();
  const { program: command } = report.reproduce;
  const files = [report.files?.actual ?? b];
  const compared = [pasted[0]?.name ?? a, pasted[1]?.name ?? b];
  return writeReport(commandLine, report, { name: `${report.lab}/diff`, command, files, compared });
}

/**
 * Returns the arguments that are pasted bytes, and null for files. The name of an existing file is
 * never read as bytes.
 */
async function readPastedArguments(words: readonly string[], as: string | undefined) {
  const absent = words.map((word) => (word !== "-" && isAbsent(word) ? word : null));
  if (absent.every((word) => word === null)) return [];
  const { pastedArguments } = await import("./pasted_arguments.ts");
  return pastedArguments(absent, as);
}

async function reportOn(
  a: string,
  b: string,
  comparer: Comparer,
  pasted: readonly (NamedFile | null)[] = [],
  isBrief = false,
): Promise<Report> {
  if (comparer.takesLongTexts && !pasted.some(Boolean) && (isLong(a) || isLong(b))) {
    const { longText } = await import("../../system/long_files.ts");
    return comparer.compareLong(longText(a), longText(b));
  }
  const expected = pasted[0] ?? { name: a, bytes: readFileDump(a), hasNoPath: isStreamedInput(a) };
  const actual = pasted[1] ?? { name: b, bytes: readFileDump(b), hasNoPath: isStreamedInput(b) };
  // Empty files match, but they usually mean that both programs failed to write a dump.
  if (expected.bytes.length + actual.bytes.length === 0) {
    notice(`assay diff: both dumps are empty: ${a} and ${b}`);
  }
  return (await comparer.compare(expected, actual, undefined, isBrief)).report;
}
