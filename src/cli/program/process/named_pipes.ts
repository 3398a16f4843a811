import { spawnSync } from "node:child_process";
import { closeSync, constants, openSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { join } from "node:path";
import { isOutOfDescriptors } from "../../arguments/usage.ts";

/**
 * A named pipe for one stream of one program. It is open for reading, so a writer doesn't have to
 * wait.
 */
export class NamedPipe {
  readonly path: string;
  private readonly fd: number;
  private readonly reuse: () => void;

  constructor(path: string, reuse: () => void) {
    this.reuse = reuse;
    this.path = path;
    this.fd = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  }

  /** Starts reading. Call this after the writer has opened the pipe, or it reads as EOF. */
  read(): Socket {
    const socket = new Socket({ fd: this.fd, readable: true, writable: false });
    return socket
      .on("error", () => {})
      .on("close", () => {
        if (socket.readableEnded) this.reuse();
        else rmSync(this.path, { force: true });
      });
  }

  /** Opens the pipe for a program's stdin. Call {@link discard} once the program has started. */
  write(): Socket {
    const fd = openSync(this.path, constants.O_WRONLY | constants.O_NONBLOCK);
    return new Socket({ fd, readable: false, writable: true }).on("error", () => {});
  }

  /** Call this if the pipe won't be {@link read}. */
  discard(): void {
    rmSync(this.path, { force: true });
    closeSync(this.fd);
  }
}

/**
 * One call of mkfifo makes this many pipes, because the call costs more than a short program's run.
 */
const BATCH = 16;

/**
 * A pool of named pipes. Node's own "pipes" are sockets, with which Linux programs can't open
 * /dev/stdout. A pipe is reused only after EOF, since a stray child may still write to it.
 */
export class NamedPipes {
  private readonly folder: string;
  private readonly unused: string[] = [];
  private made = 0;
  private isPossible = process.platform === "linux";

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Takes a pipe from the pool. Returns null outside Linux, or if mkfifo fails. */
  take(): NamedPipe | null {
    if (this.unused.length === 0 && this.isPossible) {
      const paths = Array.from({ length: BATCH }, () => join(this.folder, `pipe-${this.made++}`));
      const { status, error } = spawnSync("mkfifo", paths, { stdio: "ignore" });
      if (isOutOfDescriptors(error)) throw error;
      this.isPossible = status === 0;
      if (this.isPossible) this.unused.push(...paths);
    }
    const path = this.unused.pop();
    return path === undefined ? null : new NamedPipe(path, () => this.unused.push(path));
  }
}
