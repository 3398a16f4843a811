import { describeIgnoredFields } from "../../../custom_labs/check/check_custom.ts";
import { digestText } from "../../../custom_labs/golden/digest_list.ts";
import { simulatedLab } from "../../../engine/local_checker.ts";
import { formatSuiteTable, type SuiteRow } from "../../../exam/plan/suite_table.ts";
import { type AnyLab, ONLY_HASHES } from "../../../labs/any_lab.ts";
import {
  type CommandLine,
  loadLabOption,
  namesScenario,
  readScenarioCommandLine,
  resolveScenarioFlags,
} from "../../arguments/options.ts";
import { EXIT, type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { findLabFolder } from "../../lab_folder/lab_option.ts";
import { checkOutputs, writeAll } from "../../output/output.ts";

const FORMATS = { hash: null, dump: null, annotated: null, digests: null };

export async function run(call: Invocation): Promise<number> {
  const folder = findLabFolder(call.args);
  const optionNames = ["suite", "after", "format", "output"] as const;
  const syntax = { format: "hash" };
  if (folder === null) {
    const commandLine = await readScenarioCommandLine(call, optionNames, syntax);
    await checkOutputs(call, commandLine, FORMATS);
    const lab = await loadLabOption(commandLine);
    const suite = commandLine.text("suite");
    if (suite !== undefined) {
      checkTableOptions(commandLine);
      const { listSimulatedRows } = await import("./suite_rows.ts");
      return printTable(commandLine, await listSimulatedRows(lab, suite));
    }
    const { after, ...scenario } = await resolveScenarioFlags(commandLine, lab);
    return print(commandLine, simulatedLab(lab), { ...scenario, after: null }, after);
  }
  const { selectedCase, readLabContext, selectedStep } = await import(
    "../../lab_folder/lab_context.ts"
  );
  const context = await readLabContext(folder, call, optionNames, syntax);
  const { commandLine, lab, expectedDumps } = context;
  await checkOutputs(call, commandLine, FORMATS);
  // In a custom lab, --suite also says where to find a single case, and an only case needs no name.
  const isOneCase = namesScenario(commandLine) || lab.cases.length === 1;
  if (isOneCase || commandLine.text("suite") === undefined) {
    return print(commandLine, expectedDumps, selectedCase(context), selectedStep(commandLine));
  }
  checkTableOptions(commandLine);
  const { listCustomRows } = await import("./suite_rows.ts");
  const rows = await listCustomRows(context);
  warnOfIgnoredFields(lab);
  return printTable(commandLine, rows);
}

/** Rejects the options that only apply to a single scenario. */
function checkTableOptions(commandLine: CommandLine): void {
  if (namesScenario(commandLine)) {
    throw new UsageError("pass either --suite or a single scenario, not both");
  }
  const format = commandLine.outputs.find((output) => output.format !== "hash")?.format;
  if (format === undefined && commandLine.text("after") === undefined) return;
  const option = format === undefined ? "--after" : `--format ${format}`;
  throw new UsageError(`--suite lists only final hashes; use ${option} with --scenario ID instead`);
}

function printTable(commandLine: CommandLine, rows: readonly SuiteRow[]): number {
  writeAll(commandLine, () => formatSuiteTable(rows));
  return EXIT.match;
}

async function print<Case>(
  commandLine: CommandLine,
  lab: AnyLab<Case> & { digestsFailure?(testCase: Case): string | null },
  requestedCase: Case,
  after: number | null,
): Promise<number> {
  const isAskedFor = (name: string) => commandLine.outputs.some(({ format }) => format === name);
  const { dump, sha256, isHash } = await lab.dumpOf(requestedCase, after);
  if (isHash && ["dump", "annotated"].some(isAskedFor)) throw new UsageError(ONLY_HASHES);
  if (lab.annotate === null && isAskedFor("annotated")) {
    throw new UsageError("--format annotated needs a layout.ksy in the lab's folder");
  }
  const digests = isAskedFor("digests") ? await lab.digestsOf(requestedCase) : null;
  if (digests === null && isAskedFor("digests")) {
    throw new UsageError(
      lab.digestsFailure?.(requestedCase) ??
        "--format digests: the lab has no recorded digests, and no reference program prints them",
    );
  }
  writeAll(commandLine, ({ format, file }) => {
    if (format === "dump") return dump;
    if (format === "annotated") return lab.annotate?.(dump) ?? [];
    if (digests !== null && format === "digests") return digestText(digests);
    // Add a newline only on a terminal, to keep the prompt off the hash's line.
    return file === null && process.stdout.isTTY === true ? `${sha256}\n` : sha256;
  });
  if (isAskedFor("hash")) warnOfIgnoredFields(lab);
  return EXIT.match;
}

function warnOfIgnoredFields(lab: Pick<AnyLab<never>, "ignored">): void {
  if (lab.ignored.length === 0) return;
  notice(
    `assay expected: ${describeIgnoredFields(lab)}, so compare dumps with assay verify, not hashes`,
  );
}
