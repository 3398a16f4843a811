import { basename, join, resolve } from "node:path";
import { plural } from "../../../base/text/plural.ts";
import { shellWord } from "../../../base/text/shell_word.ts";
import { LAB_ID, OFFSET_TABLE, readLabText } from "../../../custom_labs/lab_files.ts";
import { readFlagSettings } from "../../../exam/plan/flag_settings.ts";
import { REGISTRY } from "../../../labs/registry.ts";
import { type Paint, paragraphs } from "../../../report/text_parts/labelled.ts";
import { type CommandLine, loadLabOption, readCommandLine } from "../../arguments/options.ts";
import { EXIT, type Invocation, notice, UsageError } from "../../arguments/usage.ts";
import { chooseAssumedCases } from "../../examiner/cases.ts";
import { GITIGNORE, GITIGNORE_TEXT } from "../../lab_folder/golden_folder.ts";
import { labFolderOf } from "../../lab_folder/lab_option.ts";
import { hasDigests, isForeignTable, offsetTable } from "../../lab_folder/offsets/offset_table.ts";
import { ONLY_DUMPS } from "../../lab_folder/offsets/test_messages.ts";
import {
  openLabFolder,
  printLabWarnings,
  withLabFileErrors,
} from "../../lab_folder/open_folder.ts";
import { renderForStdout } from "../../output/output.ts";
import { isAbsent } from "../../system/files.ts";
import { type ExportedLab, exportLab, takesConfig } from "./exported_lab.ts";
import { LANGUAGES } from "./languages.ts";
import { type NewFiles, writeNewFiles } from "./new_files.ts";
import { testFile } from "./test_file.ts";
import type { TestLanguage } from "./test_language.ts";
import { describeTest } from "./test_steps.ts";

export async function run(call: Invocation): Promise<number> {
  const commandLine = readCommandLine(call, ["lab", "suite", "require", "test"], {
    positionals: 1,
  });
  const languages = [...new Set(commandLine.texts("test"))].map(languageOf);
  const existing = labFolderOf(commandLine.text("lab"));
  const folder = commandLine.positionals[0] ?? existing;
  if (!folder) throw new UsageError("missing folder; usage: assay export --lab LAB FOLDER");
  const labFolder = existing ?? folder;
  const { files, customLab } = await (existing === null ? newLab : existingLab)(
    commandLine,
    labFolder,
  );

  const all: NewFiles = new Map();
  const table = join(labFolder, OFFSET_TABLE);
  const tests = languages.map((language) => testFile(language, folder, labFolder));
  for (const { path, source } of tests) if (source !== null) all.set(path, source);
  const skipsDigests = tests.length > 0 && (await hasDigests(customLab));
  const render = (paint: Paint) => [
    `${existing === null ? folder : table} has ${plural(customLab.cases.length, "case")}.`,
    ...tests.flatMap((test) => describeTest(test, paint)),
    ...(skipsDigests ? [paint("prose", ONLY_DUMPS)] : []),
    ...(existing === null && tests.length === 0 ? adviceOnRecording(folder, paint) : []),
  ];
  // Render now, because the instructions depend on which files don't exist yet.
  const text = renderForStdout(commandLine, (paint) => paragraphs([render(paint)]));
  const renewed: NewFiles = new Map();
  if (languages.length > 0 || existing !== null) {
    const isForeign = isForeignTable((await readLabText(customLab.files, OFFSET_TABLE)) ?? "");
    const content = await withLabFileErrors(labFolder, offsetTable(customLab));
    (isForeign ? all : renewed).set(table, content);
  }
  const gitignore = join(labFolder, GITIGNORE);
  if (existing === null && isAbsent(gitignore)) all.set(gitignore, GITIGNORE_TEXT);
  for (const [path, content] of files) all.set(join(labFolder, path), content);
  writeNewFiles(all, renewed);
  process.stdout.write(text);
  if (!LAB_ID.test(customLab.id) || REGISTRY.some(({ id }) => id === customLab.id)) {
    notice(
      `assay export: an oracle can't serve a lab named ${customLab.id}; rename the folder to serve it`,
    );
  }
  return EXIT.match;
}

function adviceOnRecording(folder: string, paint: Paint): string[] {
  // Add ./ so that the name can't be mistaken for a built-in lab.
  const lab = shellWord(folder.includes("/") ? folder : `./${folder}`);
  return [
    paint(
      "prose",
      "They follow Assay's specification. To use one of your ports as the reference instead, run:",
    ),
    `  assay record --lab ${lab} --program PROGRAM --update '*'`,
  ];
}

function languageOf(name: string): TestLanguage {
  const language = LANGUAGES.get(name);
  if (language !== undefined) return language;
  throw new UsageError(
    `--test is ${JSON.stringify(name)}; expected one of ${[...LANGUAGES.keys()].join(", ")}`,
  );
}

async function newLab(commandLine: CommandLine, folder: string): Promise<ExportedLab> {
  const lab = await loadLabOption(commandLine);
  const suite = commandLine.text("suite") ?? lab.suites[0].id;
  const settings = readFlagSettings((option) => commandLine.texts(option), lab);
  const cases = await chooseAssumedCases(lab, suite, settings);
  const options = { hasConfig: takesConfig(folder) };
  return withLabFileErrors(folder, exportLab(lab, cases, basename(resolve(folder)), options));
}

async function existingLab(commandLine: CommandLine, folder: string): Promise<ExportedLab> {
  if (commandLine.texts("test").length === 0 && commandLine.positionals.length > 0) {
    throw new UsageError(`${folder} is already a custom lab; to add a test, pass --test LANGUAGE`);
  }
  const option = (["suite", "require"] as const).find((name) => commandLine.all(name).length > 0);
  if (option !== undefined) {
    throw new UsageError(`--${option} is for built-in labs; a test runs all cases of ${folder}`);
  }
  const customLab = await openLabFolder(folder);
  printLabWarnings(folder, customLab, customLab.missingInputs);
  return { files: new Map(), customLab };
}
