import { type ChildProcess, spawn } from "node:child_process";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { InterruptedError } from "../../../base/run_context.ts";
import type { ProcessEnd } from "../../../exam/executions/process_end.ts";
import { makeTemporaryFolder, removeTemporaryFolder } from "../../system/temporary_folder.ts";
import { ErrorExcerpt } from "../error_excerpt.ts";
import {
  type Launch,
  type LauncherEvent,
  type LauncherOrder,
  runLauncher,
} from "./launcher_process.ts";
import { type NamedPipe, NamedPipes } from "./named_pipes.ts";
import { defineProcessGroups, processGroups } from "./process_groups.ts";
import { TimeLimit } from "./time_limit.ts";
import { IS_WINDOWS } from "./windows_command.ts";
import { killWindowsTree } from "./windows_process.ts";

/**
 * Starts programs from a small helper process, the launcher. Each spawn copies the parent's page
 * tables, and an exam's process is large: without the launcher, an exam of 1,000 cases takes about
 * 30% more CPU.
 *
 * Requests and exit codes travel over IPC. Programs write directly to named pipes or sockets that
 * this process reads.
 */

/** The length of the header that starts each connection: the program's id and the stream number. */
const HEADER_BYTES = 16;

/** Leaves space for the socket's name: a Unix socket path has at most 108 characters. */
const MAX_FOLDER_LENGTH = 80;

/** These shrink the launcher's memory and thread count, which speeds up each spawn. */
const MINIMAL_NODE_FLAGS = [
  "--jitless",
  "--single-threaded",
  "--max-semi-space-size=1",
  "--v8-pool-size=1",
];

/** How long to wait for a step that takes no time unless it has failed silently. */
const STALL_MILLISECONDS = 5_000;

/** Asks for a pipe as a program's stdin, instead of a file. */
export const PIPE = Symbol("pipe");

/** The launcher has died. */
export class LauncherError extends Error {
  readonly stderr: string;

  constructor({ code, signal }: ProcessEnd, stderr: string) {
    super(
      `Assay's launcher ${signal === null ? `exited with code ${code}` : `was killed by ${signal}`}`,
    );
    this.stderr = stderr;
  }
}

/** A promise that is settled from outside. Node 20 has no Promise.withResolvers. */
class Deferred<T> {
  resolve!: (value: T) => void;
  reject!: (error: Error) => void;
  readonly promise = new Promise<T>((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });
}

function systemError(message: string, code?: string): Error {
  return Object.assign(new Error(message), { code });
}

/** Awaits `step`, or else throws the result of `stalled`. */
function unlessStalled<T>(
  step: Promise<T>,
  milliseconds: number,
  stalled: () => Error,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timeLimit = new TimeLimit(milliseconds, () => reject(stalled()));
    step.then(resolve, reject).finally(() => timeLimit.cancel());
  });
}

/** A program's process group, streams and exit status, each resolved when it becomes known. */
class PendingProgram {
  readonly group = new Deferred<number>();
  readonly ending = new Deferred<ProcessEnd>();
  readonly stdin = new Deferred<Socket | null>();
  readonly streams = [new Deferred<Socket>(), new Deferred<Socket>()] as const;

  handleEvent(event: LauncherEvent): void {
    if ("pid" in event) this.group.resolve(event.pid);
    else if ("error" in event) this.group.reject(systemError(event.error, event.errorCode));
    else this.ending.resolve(event);
  }
}

/** What the launcher does for a started program. */
interface ProgramControls {
  /** Kills the program and its background processes. */
  kill(): void;
  forget(): void;
}

/** A program in its own process group, except on Windows. */
export class StartedProgram {
  /** Null while the program runs. */
  ending: ProcessEnd | null = null;
  /** Set if the program was killed because the launcher died. */
  launcherError: Error | null = null;
  readonly group: number;
  /** Null unless the program was started with {@link PIPE}. */
  readonly stdin: Socket | null;
  readonly stdout: Socket;
  readonly stderr: Socket;
  /** The paths of stdout and stderr, if they are named pipes. */
  readonly pipes: readonly string[] | null;
  /** `ended` resolves when the process exits, `closed` when its output has been read as well. */
  readonly ended: Promise<ProcessEnd>;
  readonly closed: Promise<ProcessEnd>;
  private readonly controls: ProgramControls;
  private readonly giveUp: () => void;

  constructor(
    group: number,
    [stdin, ...streams]: readonly [Socket | null, Socket, Socket],
    pipes: readonly (string | null)[],
    ended: Deferred<ProcessEnd>,
    controls: ProgramControls,
  ) {
    this.group = group;
    this.pipes = pipes.every((path) => path !== null) ? pipes : null;
    this.controls = controls;
    this.stdin = stdin;
    [this.stdout, this.stderr] = streams;
    this.giveUp = () => ended.resolve({ code: null, signal: "SIGKILL" });
    this.ended = ended.promise.then((ending) => {
      this.ending = ending;
      return ending;
    });
    // A stream without output may have closed already.
    const closed = streams.map(
      (stream) => stream.closed || new Promise((resolve) => stream.once("close", resolve)),
    );
    this.closed = Promise.all([this.ended, ...closed]).then(([ending]) => ending);
  }

  /** Whether stdout and stderr have ended. */
  get isClosed(): boolean {
    return this.stdout.destroyed && this.stderr.destroyed;
  }

  /** Kills the program and its background processes. */
  kill(): void {
    this.controls.kill();
    // Close the streams, which a child that left the group could otherwise hold open forever.
    this.stdin?.destroy();
    this.stdout.destroy();
    this.stderr.destroy();
    // A program that runs as another user, or hangs in the kernel, survives the signal.
    if (this.ending === null) setTimeout(this.giveUp, STALL_MILLISECONDS).unref();
  }

  /** Frees the program's resources. Call this once its result is known. */
  release(): void {
    this.kill();
    this.controls.forget();
  }
}

/** Kills programs that Assay stops early, with their descendants in other process groups. */
export function abortPrograms(programs: readonly StartedProgram[]): void {
  if (!IS_WINDOWS) processGroups.killWithDescendants(programs.map(({ group }) => group));
  for (const program of programs) program.kill();
}

class Launcher {
  private readonly child: ChildProcess;
  private readonly folder: string;
  private readonly pipes: NamedPipes;
  private readonly pending = new Map<number, PendingProgram>();
  private readonly programs = new Map<number, StartedProgram>();
  private lastId = 0;
  /** Programs up to this id must be killed, even if they are still starting. */
  private lastCancelledId = 0;

  constructor() {
    const folder = makeTemporaryFolder(
      "assay-",
      tmpdir().length < MAX_FOLDER_LENGTH ? tmpdir() : "/tmp",
    );
    this.folder = folder;
    this.pipes = new NamedPipes(folder);
    const address = IS_WINDOWS ? `\\\\.\\pipe\\${basename(folder)}` : join(folder, "programs");
    createServer((socket) => this.accept(socket))
      .on("error", (error) => this.end(error))
      .listen(address)
      .unref();
    const args = [folder, address, HEADER_BYTES].map((value) => JSON.stringify(value));
    const killTree = IS_WINDOWS ? killWindowsTree : null;
    const script = `(${runLauncher})(require, ${defineProcessGroups}, ${killTree}, ${args})`;
    const { NODE_OPTIONS: _, ...env } = process.env;
    // Detach the launcher, so that Ctrl-C in a terminal doesn't kill it before the programs.
    this.child = spawn(process.execPath, [...MINIMAL_NODE_FLAGS, "-e", script], {
      stdio: ["ignore", "ignore", "pipe", "ipc"],
      detached: true,
      env,
    });
    this.child.on("message", (event: LauncherEvent) =>
      this.pending.get(event.id)?.handleEvent(event),
    );
    this.watchForExit();
    this.child.unref();
    this.child.channel?.unref();
  }

  async start(
    launch: Launch,
    env: NodeJS.ProcessEnv,
    cwd: string,
    stdin: string | typeof PIPE | undefined,
    timeoutMilliseconds: number,
  ): Promise<StartedProgram> {
    const id = ++this.lastId;
    const pending = new PendingProgram();
    this.pending.set(id, pending);
    // Keep this process alive until the program has exited.
    this.child.channel?.ref();
    const forget = (): void => {
      this.pending.delete(id);
      this.programs.delete(id);
      this.send({ ended: id });
      if (this.pending.size === 0) this.child.channel?.unref();
    };
    const unread: (NamedPipe | null)[] = [];
    let inputPipe: NamedPipe | null = null;
    try {
      if (stdin === PIPE) inputPipe = this.pipes.take();
      const input = stdin === PIPE ? (inputPipe?.path ?? null) : stdin;
      if (input !== null) pending.stdin.resolve(inputPipe?.write() ?? null);
      for (const _ of pending.streams) unread.push(this.pipes.take());
      const pipes = unread.map((pipe) => pipe?.path ?? null);
      this.send({ id, ...launch, cwd, env, stdin: input, pipes });
      const group = await unlessStalled(
        pending.group.promise,
        timeoutMilliseconds + STALL_MILLISECONDS,
        () => new Error("it didn't start within the time limit"),
      );
      const kill = () =>
        IS_WINDOWS ? this.send({ kill: id }) : processGroups.signalGroup(group, "SIGKILL");
      for (const stream of pending.streams) {
        const pipe = unread.shift();
        if (pipe) stream.resolve(pipe.read());
      }
      const [stdout, stderr] = pending.streams;
      const connected = Promise.all([pending.stdin.promise, stdout.promise, stderr.promise]);
      const streams = await unlessStalled(connected, STALL_MILLISECONDS, () => {
        kill();
        // Node silently drops a connection if it has no descriptor for it.
        return systemError("a connection was lost", "EMFILE");
      });
      const program = new StartedProgram(group, streams, pipes, pending.ending, { kill, forget });
      this.programs.set(id, program);
      if (id <= this.lastCancelledId) abortPrograms([program]);
      return program;
    } catch (error) {
      for (const pipe of unread) pipe?.discard();
      for (const { promise } of [pending.stdin, ...pending.streams])
        void promise.then((stream) => stream?.destroy());
      forget();
      throw error;
    } finally {
      inputPipe?.discard();
    }
  }

  killAll(): void {
    this.lastCancelledId = this.lastId;
    abortPrograms([...this.programs.values()]);
  }

  private send(order: LauncherOrder): void {
    // The method is missing if the launcher couldn't be spawned, which `watchForExit` reports.
    this.child.send?.(order);
  }

  /** If the launcher dies, fails its programs with its stderr. */
  private watchForExit(): void {
    const { child } = this;
    const stream = child.stderr as Socket | undefined;
    const stderr = new ErrorExcerpt();
    stream?.on("data", (chunk: Buffer) => stderr.push(chunk)).unref();
    child.on("error", (error) => {
      // Handle only spawn errors. Sending to a dead launcher also fails, but "close" has the cause.
      if (child.pid === undefined) this.end(error);
    });
    // Keep our process running until "close".
    child.on("disconnect", () => {
      child.ref();
      stream?.ref();
    });
    child.on("close", (code, signal) =>
      this.end(new LauncherError({ code, signal }, stderr.toString())),
    );
  }

  private accept(socket: Socket): void {
    const read = (): void => {
      const header: Buffer | null = socket.read(HEADER_BYTES);
      if (header === null) return;
      socket.off("readable", read);
      const [id, stream] = header.toString("latin1").trim().split(" ").map(Number);
      const pending = this.pending.get(id as number);
      if (pending) [pending.stdin, ...pending.streams][stream as number]?.resolve(socket);
    };
    socket.on("readable", read);
    socket.on("error", () => {});
  }

  private end(error: Error): void {
    if (current === this) current = null;
    removeTemporaryFolder(this.folder);
    // Kill all programs, since their exits would never be reported without the launcher.
    for (const program of this.programs.values()) program.launcherError = error;
    this.killAll();
    for (const { group, ending } of this.pending.values()) {
      group.reject(error);
      ending.resolve({ code: null, signal: "SIGKILL" });
    }
  }
}

let current: Launcher | null = null;
let isStopped = false;

/**
 * Starts a program, with a file, a pipe or nothing as its input. Throws an InterruptedError
 * after {@link stopPrograms}.
 */
export async function startProgram(
  launch: Launch,
  env: NodeJS.ProcessEnv,
  cwd = process.cwd(),
  stdin?: string | typeof PIPE,
  timeoutMilliseconds = Number.POSITIVE_INFINITY,
): Promise<StartedProgram> {
  if (isStopped) throw new InterruptedError();
  current ??= new Launcher();
  return current.start(launch, env, cwd, stdin, timeoutMilliseconds);
}

/**
 * Kills all running programs, which Ctrl-C doesn't reach, and blocks new ones until
 * {@link allowPrograms}.
 */
export function stopPrograms(): void {
  isStopped = true;
  current?.killAll();
}

export function areProgramsStopped(): boolean {
  return isStopped;
}

export function allowPrograms(): void {
  isStopped = false;
}
