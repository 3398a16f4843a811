/**
 * `node mutant_server.ts FOLDER` runs `assay mutant` for tests, to avoid starting Node hundreds of
 * times. It writes its port to FOLDER/port. A client sends an argument count and the arguments,
 * each terminated by NUL; the first argument is the file for stderr. The response is a line with
 * the exit code, followed by stdout.
 */
import { renameSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { main } from "../../src/cli/main.ts";

const [folder] = process.argv.slice(2) as [string];

interface Result {
  /** A line with the exit code, followed by stdout. */
  readonly answer: Buffer;
  readonly stderr: Buffer;
}

/** Results are cached, since many tests repeat the same runs. Above this size, the cache resets. */
const MAX_CACHED_BYTES = 256 * 1024 * 1024;
const cache = new Map<string, Result>();
let cachedBytes = 0;

async function answer([complaints, ...args]: readonly string[]): Promise<Buffer> {
  const key = args.join("\0");
  const result = cache.get(key) ?? remember(key, await runMutant(args));
  if (result.stderr.length > 0) writeFileSync(complaints, result.stderr);
  return result.answer;
}

function remember(key: string, result: Result): Result {
  if (cachedBytes > MAX_CACHED_BYTES) {
    cache.clear();
    cachedBytes = 0;
  }
  cache.set(key, result);
  cachedBytes += result.answer.length;
  return result;
}

/** Runs `assay mutant` in this process, and captures its stdout and stderr. */
async function runMutant(args: readonly string[]): Promise<Result> {
  const write = { stdout: process.stdout.write, stderr: process.stderr.write };
  const written: Record<keyof typeof write, Buffer[]> = { stdout: [], stderr: [] };
  for (const name of ["stdout", "stderr"] as const) {
    process[name].write = (chunk: string | Uint8Array) => {
      written[name].push(Buffer.from(chunk as string));
      return true;
    };
  }
  try {
    const code = await main(["mutant", ...args]);
    return {
      answer: Buffer.concat([Buffer.from(`${code}\n`), ...written.stdout]),
      stderr: Buffer.concat(written.stderr),
    };
  } finally {
    for (const name of ["stdout", "stderr"] as const) process[name].write = write[name];
  }
}

/** Commands are queued on this promise, because they share stdout and stderr. */
let latest: Promise<unknown> = Promise.resolve();

function serve(socket: Socket): void {
  let received = "";
  socket.setEncoding("utf8");
  socket.on("error", () => {}); // Clients may be killed at any time.
  socket.on("data", (chunk) => {
    received += chunk;
    const [count, ...words] = received.split("\0");
    if (count === undefined || words.length <= Number(count)) return;
    latest = latest.then(async () => socket.end(await answer(words.slice(0, -1))));
  });
}

process.stdin.on("end", () => process.exit()).resume();

const server = createServer(serve).listen(0, "127.0.0.1", () => {
  const { port } = server.address() as AddressInfo;
  writeFileSync(join(folder, "port.new"), `${port}\n`);
  renameSync(join(folder, "port.new"), join(folder, "port"));
});
