import type { SpawnOptions } from "node:child_process";
import type { Socket } from "node:net";
import type { defineProcessGroups } from "./process_groups.ts";

/** The code of the launcher process, and its messages. launcher.ts starts it. */

export interface LaunchRequest {
  readonly id: number;
  readonly line: string;
  /** `line` split into words, if it needs no shell. A shell costs as much as a short program. */
  readonly words: readonly string[] | null;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  readonly stdin: string | undefined;
  /** Named pipes for stdout and stderr. A null stream uses a socket instead. */
  readonly pipes: readonly (string | null)[];
}

/** The launcher's message that a program has started, failed to start, or exited. */
export type LauncherEvent = { readonly id: number } & (
  | { readonly pid: number }
  | { readonly error: string }
  | { readonly code: number | null; readonly signal: NodeJS.Signals | null }
);

/**
 * The launcher's main function. It is passed as source text, so it can't use anything else in this
 * module. When the parent exits for any reason, it kills all programs and exits.
 */
export function runLauncher(
  load: NodeJS.Require,
  defineGroups: typeof defineProcessGroups,
  folder: string,
  address: string,
  headerBytes: number,
): void {
  const { spawn }: typeof import("node:child_process") = load("node:child_process");
  const { connect }: typeof import("node:net") = load("node:net");
  const { closeSync, constants, openSync, rmSync }: typeof import("node:fs") = load("node:fs");
  const { killWithDescendants } = defineGroups(load("node:fs"), load("node:child_process"));
  const groups = new Map<number, number>();
  const send = (event: LauncherEvent): void => {
    if (process.connected) process.send?.(event);
  };
  const connection = (header: string): Promise<Socket> =>
    new Promise((resolve, reject) => {
      const socket = connect(address).on("error", reject);
      socket.write(header.padStart(headerBytes), () => resolve(socket));
    });
  const withoutShell = ([file = "", ...args]: readonly string[], options: SpawnOptions) => {
    try {
      // Set PWD, as a shell would.
      const env = { ...options.env, PWD: `${options.cwd}` };
      const child = spawn(file, args, { ...options, env }).on("error", () => {});
      return child.pid === undefined ? null : child;
    } catch {
      return null;
    }
  };
  const start = async ({
    id,
    line,
    words,
    cwd,
    env,
    stdin,
    pipes,
  }: LaunchRequest): Promise<void> => {
    const outputs: (number | Socket)[] = [];
    let input: number | undefined;
    // Non-blocking, so that opening a pipe without a reader doesn't hang. Node makes a child's
    // standard streams blocking again.
    const mode = constants.O_WRONLY | constants.O_NONBLOCK;
    try {
      for (const [i, path] of pipes.entries()) {
        outputs.push(path === null ? await connection(`${id} ${i + 1}`) : openSync(path, mode));
      }
      if (stdin !== undefined) input = openSync(stdin, "r");
      // Give the program its own process group, so that its children can be killed with it.
      const options: SpawnOptions = {
        detached: true,
        stdio: [input ?? "ignore", ...outputs],
        cwd,
        env,
      };
      // If the direct spawn fails, fall back to the shell, which either finds the command or prints
      // why it can't.
      const child =
        (words && withoutShell(words, options)) ?? spawn(line, { ...options, shell: true });
      child.on("error", ({ message }) => send({ id, error: message }));
      child.on("exit", (code, signal) => send({ id, code, signal }));
      if (child.pid !== undefined) {
        groups.set(id, child.pid);
        send({ id, pid: child.pid });
      }
    } finally {
      if (input !== undefined) closeSync(input);
      // Close our copies even after a failed spawn, or the parent process would never exit.
      for (const output of outputs) {
        if (typeof output === "number") closeSync(output);
        else output.destroy();
      }
    }
  };
  process.on("message", (message: LaunchRequest | { readonly ended: number }) => {
    if ("ended" in message) groups.delete(message.ended);
    else start(message).catch((error) => send({ id: message.id, error: String(error) }));
  });
  process.on("disconnect", () => {
    rmSync(folder, { recursive: true, force: true });
    killWithDescendants([...groups.values()]);
    process.exit();
  });
}
