import { chmodSync } from "node:fs";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { BRIEF } from "../efforts.ts";
import { runCli, write } from "../support.ts";

/** Collects the logs of commands, in a form that is the same on every machine. */

const PARALLEL_COMMANDS = ["exam", "explain", "random"];

/** Titles a log with the mistake behind it, and the command or request that printed it. */
export function buildLog(mistake: string, request: string, text: string) {
  return { title: `${mistake} [${request}]`, text };
}

/** Runs a command, whose words contain no spaces, and titles its log with the `mistake`. */
export async function collectLog(mistake: string, command: string, cwd = ".", effort = BRIEF) {
  const [name, ...words] = command.split(" ");
  const jobs = PARALLEL_COMMANDS.includes(name) ? ["--jobs=1"] : [];
  const { code, stdout } = await runCli([name, ...jobs, ...words], { cwd, effort });
  const text = stdout.replace(/^(machine +).*/m, "$1MACHINE");
  return buildLog(mistake, command, `${text}(exit code ${code})\n`);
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
