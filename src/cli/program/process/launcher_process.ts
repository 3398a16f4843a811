import type { ChildProcess, SpawnOptions } from "node:child_process";
import type { Socket } from "node:net";
import type { defineProcessGroups } from "./process_groups.ts";
import type { killWindowsTree } from "./windows_process.ts";

/** The code of the launcher process, and its messages. launcher.ts starts it. */

/** How to start a program. At least one of the two ways is given. */
export interface Launch {
  /** The program and its arguments, if it needs no shell. A shell takes as long as a short run. */
  readonly words: readonly string[] | null;
  /** The command for the shell, to use if `words` is null or can't be started. */
  readonly line: string | null;
}

export interface LaunchRequest extends Launch {
  readonly id: number;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** A file or named pipe. Null uses a socket instead. */
  readonly stdin: string | null | undefined;
  /** Named pipes for stdout and stderr. A null stream uses a socket instead. */
  readonly pipes: readonly (string | null)[];
}

/** Assay's message to start a program, to kill one (only on Windows), or to forget one. */
export type LauncherOrder = LaunchRequest | { readonly kill: number } | { readonly ended: number };

/** The launcher's message that a program has started, failed to start, or exited. */
export type LauncherEvent = { readonly id: number } & (
  | { readonly pid: number }
  | { readonly error: string; readonly errorCode: string | undefined }
  | { readonly code: number | null; readonly signal: NodeJS.Signals | null }
);

/**
 * The launcher's main function. It is passed as source text, so it can't use anything else in this
 * module. When the parent exits for any reason, it kills all programs and exits.
 */
export function runLauncher(
  load: NodeJS.Require,
  defineGroups: typeof defineProcessGroups,
  killTree: typeof killWindowsTree | null,
  folder: string,
  address: string,
  headerBytes: number,
): void {
  const { spawn, spawnSync }: typeof import("node:child_process") = load("node:child_process");
  const { connect }: typeof import("node:net") = load("node:net");
  const { closeSync, constants, openSync, rmSync }: typeof import("node:fs") = load("node:fs");
  const { killWithDescendants } = defineGroups(load("node:fs"), load("node:child_process"));
  const children = new Map<number, ChildProcess>();
  const killed = new WeakSet<ChildProcess>();
  const kill = (child: ChildProcess | undefined): void => {
    if (child && !killed.has(child) && killTree?.(child, spawnSync, process.env)) killed.add(child);
  };
  const send = (event: LauncherEvent): void => {
    if (process.connected) process.send?.(event);
  };
  const sendError = (id: number, { message, code }: NodeJS.ErrnoException): void =>
    send({ id, error: message, errorCode: code });
  const connection = (header: string): Promise<Socket> =>
    new Promise((resolve, reject) => {
      const socket = connect(address).on("error", reject);
      socket.write(header.padStart(headerBytes), () => resolve(socket));
    });
  const withoutShell = ([file = "", ...args]: readonly string[], options: SpawnOptions) =>
    // Set PWD, as a shell would.
    spawn(file, args, { ...options, env: { ...options.env, PWD: `${options.cwd}` } });
  const spawnProgram = ({ words, line }: Launch, options: SpawnOptions): ChildProcess => {
    if (line === null) return withoutShell(words ?? [], options);
    try {
      const child = words && withoutShell(words, options).on("error", () => {});
      if (child?.pid !== undefined) return child;
    } catch {
      // The shell either finds the command, or prints why it can't.
    }
    return spawn(line, { ...options, shell: true });
  };
  const start = async (request: LaunchRequest): Promise<void> => {
    const { id, cwd, env, stdin, pipes } = request;
    const outputs: (number | Socket)[] = [];
    let input: number | Socket | undefined;
    // Non-blocking, so that opening a pipe without a reader doesn't hang. Node makes a child's
    // standard streams blocking again.
    const mode = constants.O_WRONLY | constants.O_NONBLOCK;
    try {
      for (const [i, path] of pipes.entries()) {
        outputs.push(path === null ? await connection(`${id} ${i + 1}`) : openSync(path, mode));
      }
      if (stdin !== undefined)
        input = stdin === null ? await connection(`${id} 0`) : openSync(stdin, "r");
      const child = spawnProgram(request, {
        // Give the program its own process group, so that its children can be killed with it. On
        // Windows, detaching would instead take away its console, and with it a shell's output.
        detached: killTree === null,
        windowsHide: true,
        stdio: [input ?? "ignore", ...outputs],
        cwd,
        env,
      });
      child.on("error", (error) => sendError(id, error));
      // Windows gives a killed process the exit code 1, which would look like a rejection.
      child.on("exit", (code, signal) =>
        send(killed.has(child) ? { id, code: null, signal: "SIGKILL" } : { id, code, signal }),
      );
      if (child.pid !== undefined) {
        children.set(id, child);
        send({ id, pid: child.pid });
      }
    } finally {
      // Close our copies even after a failed spawn, or the parent process would never exit.
      for (const stream of [input, ...outputs]) {
        if (typeof stream === "number") closeSync(stream);
        else stream?.destroy();
      }
    }
  };
  process.on("message", (message: LauncherOrder) => {
    if ("ended" in message) children.delete(message.ended);
    else if ("kill" in message) kill(children.get(message.kill));
    else start(message).catch((error) => sendError(message.id, error));
  });
  process.on("disconnect", () => {
    rmSync(folder, { recursive: true, force: true });
    if (killTree !== null) children.forEach(kill);
    else killWithDescendants([...children.values()].map(({ pid }) => pid as number));
    process.exit();
  });
}
