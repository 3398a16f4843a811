/**
 * Reads the installation step from the guide, so that its examples are tested with the commands
 * that a reader types.
 */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";

const PAGE = "docs/start.md";

/** The PATH before the installation step. */
export const PATH_WITH_NODE = [dirname(process.execPath), process.env["PATH"]].join(delimiter);

/**
 * Returns a shell script that installs Assay as the guide says, and prints only the resulting PATH
 * to stdout.
 */
export function readInstallScript(source: "a clone" | "the package"): string {
  const [, instructions = ""] = readFileSync(join(PROJECT_ROOT, PAGE), "utf8").split(
    `**From ${source}.**`,
  );
  const [, commands] = /^```sh\n(.*?)^```$/ms.exec(instructions) ?? [];
  if (commands === undefined) throw new Error(`${PAGE} doesn't say how to install from ${source}`);
  return `set -e\n{\n${commands}} >&2\nprintf %s "$PATH"`;
}

/** Runs the installation step in this clone, and returns the resulting PATH. */
export function installFromClone(): string {
  return execFileSync("sh", ["-c", readInstallScript("a clone")], {
    cwd: PROJECT_ROOT,
    env: { ...process.env, PATH: PATH_WITH_NODE },
    encoding: "utf8",
  });
}
