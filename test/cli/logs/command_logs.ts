import { chmodSync } from "node:fs";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { ENGINE_VERSION } from "../../../src/labs/version.ts";
import { BRIEF } from "../efforts.ts";
import { runCli, write } from "../support.ts";

/** Collects the logs of commands that run programs, in a form that is the same on every machine. */

/** Runs a command, whose words contain no spaces, and titles its log with the `mistake`. */
export async function collectLog(mistake: string, command: string, cwd: string, effort = BRIEF) {
  const [name, ...words] = command.split(" ");
  const { code, stdout } = await runCli([name, "--jobs=1", ...words], { cwd, effort });
  const text = stdout
    .replaceAll(`engine ${ENGINE_VERSION}`, "engine VERSION")
    .replace(/^(machine +).*/m, "$1MACHINE");
  return { title: `${mistake} [${command}]`, text: `${text}(exit code ${code})\n` };
}

/** Makes a program reject invalid flags, as the program contract requires. */
export function withValidation(lab: Lab, run) {
  return (line: string) => {
    try {
      scenarioOfFlags(lab, line);
    } catch {
      return { code: 2, stderr: "invalid flags" };
    }
    return run(line);
  };
}

export function writeScript(folder: string, name: string, body: string): void {
  chmodSync(write(folder, name, `#!/bin/sh\n${body}\n`), 0o755);
}
