import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runCli, script, temporaryFolder } from "../support.ts";

const FORMATS = ["text", "json", "markdown", "html", "junit", "tap", "github", "sarif"];

/** Runs an exam from the folder that holds the lab, and returns its report in every format. */
export async function examine(lab: string, body: string, more: string[] = [], cwd = dirname(lab)) {
  const folder = temporaryFolder();
  const outputs = FORMATS.flatMap((name) => ["--format", name, "--output", join(folder, name)]);
  const program = script(folder, "program.sh", body);
  const args = ["exam", "--lab", lab, "--program", program, "--details", ...outputs, ...more];
  const { stderr } = await runCli(args, { cwd });
  const read = (name: string) => [name, readFileSync(join(folder, name), "utf8")];
  return { stderr, ...Object.fromEntries(FORMATS.map(read)) };
}
