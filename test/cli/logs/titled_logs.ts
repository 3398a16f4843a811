import { runCli } from "../support.ts";

/** Titles a log with the mistake behind it, and the command or request that printed it. */
export function buildLog(mistake: string, request: string, text: string) {
  return { title: `${mistake} [${request}]`, text };
}

/** Runs `assay COMMAND` in `cwd`. The command's arguments must not contain spaces. */
export async function collectCommandLog(mistake: string, command: string, cwd = ".") {
  const { code, stdout } = await runCli(command.split(" "), { cwd });
  return buildLog(mistake, command, `${stdout}(exit code ${code})\n`);
}
