import { spawn } from "node:child_process";
import { shellWord } from "../../src/base/text/shell_word.ts";

/** The CPU limit for one run of a program. */
const CPU_SECONDS = 60;

export interface CommandResult {
  readonly printed: string;
  readonly exitCode: number;
}

/**
 * Runs a program with each command line. All runs share one shell, because there are thousands, and
 * a shell starts a process in a third of the time that Node takes.
 */
export async function runBatch(
  program: string,
  lines: readonly string[],
): Promise<CommandResult[]> {
  // Delimit with NUL, because the output may contain newlines and may not end with one.
  const commands = lines.map((line) => `${shellWord(program)} ${line}; printf '\\0%s\\0' $?\n`);
  const printed = await shell(`ulimit -t ${CPU_SECONDS}\n${commands.join("")}`);
  const parts = printed.split("\0");
  return lines.map((_, i) => ({
    printed: parts[2 * i] ?? "",
    exitCode: Number(parts[2 * i + 1] ?? Number.NaN),
  }));
}

function shell(commands: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn("sh", { stdio: ["pipe", "pipe", "ignore"] });
    const chunks: Buffer[] = [];
    child.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
    child.on("error", reject);
    child.on("close", () => resolve(Buffer.concat(chunks).toString("latin1")));
    child.stdin.end(commands);
  });
}
