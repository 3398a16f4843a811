import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/**
 * Runs a shell command that starts an oracle, and passes the URL it prints to `work`. The command
 * must `exec` the server, so that the server can be killed afterwards.
 */
export async function withServer<T>(
  command: string,
  cwd: string,
  work: (origin: string) => Promise<T>,
): Promise<T> {
  const server = spawn("bash", ["-c", command], { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(server, "exit");
  try {
    for await (const line of createInterface(server.stdout)) {
      const [origin] = /http:\S+/.exec(line) ?? [];
      if (origin !== undefined) return await work(origin);
    }
    throw new Error(`${command} printed no URL`);
  } finally {
    server.kill();
    await ended;
  }
}
