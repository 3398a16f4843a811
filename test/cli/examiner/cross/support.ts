import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Case, examSchema } from "../../../../src/exam/exam.ts";
import { runCli, script, temporaryFolder } from "../../support.ts";

/** Runs a command, and returns both its text output and its JSON report. */
export async function reported(command: string, ...args: readonly string[]) {
  const file = join(temporaryFolder(), "report.json");
  const ended = await runCli([
    command,
    "--format=json",
    `--output=${file}`,
    "--format=text",
    ...args,
  ]);
  const exam = examSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  return { ...ended, exam, cross: (exam.cases[0] as Case | undefined)?.cross };
}

/** The flags for programs named rust, go and cpp. A command may occur twice. */
export const crossing = (...commands: readonly string[]) => [
  "--cross",
  `--names=${["rust", "go", "cpp"].slice(0, commands.length)}`,
  ...commands.map((command, i) => `--program=N=${i} ${command}`),
];

/** A program whose dump, whatever its flags, is what the shell command `dump` prints. */
export const dumping = (folder: string, name: string, dump: string) =>
  script(
    folder,
    name,
    `dump() { ${dump}; }
case "$*" in *--dump) dump ;; *--d* | *--events*) exit 2 ;; *) dump | sha256sum | head -c 64; esac`,
  );
