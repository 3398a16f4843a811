import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { LIMITS } from "../../src/base/limits.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { type BuiltProgram, CACHE_FOLDER, keyOfFolders } from "./planted_builds.ts";

/** The hashes of a program's output for a scenario, or RUN_FAILED. */
export interface OutputHashes {
  /** The hash that the program prints by default. */
  readonly hash: string;
  /** The hash of the output of --digests; null if that wasn't needed. */
  readonly digests: string | null;
}

/**
 * The flag for each kind of output. Without a flag, a program prints its own hash; digests and
 * event logs are hashed here.
 */
const MODES = { hash: null, digests: "--digests", events: "--events" } as const;

/** Replaces the hash if the program crashes, hangs, or prints more events than an exam reads. */
export const RUN_FAILED = "trouble";

const TIMEOUT_MILLISECONDS = 20_000;
const MAX_BYTES = 1 << 28;
const MAX_MEMORY_BYTES = 1 << 30;

const run = promisify(execFile);

/** A cache that is stored in a JSON file between runs. */
export class FileCache<T> {
  private readonly file: string;
  private readonly values: Record<string, T>;
  private isChanged = false;

  constructor(name: string) {
    this.file = join(CACHE_FOLDER, name);
    this.values = existsSync(this.file) ? JSON.parse(readFileSync(this.file, "utf8")) : {};
  }

  has(key: string): boolean {
    return Object.hasOwn(this.values, key);
  }

  async getOrCompute(key: string, make: () => T | Promise<T>): Promise<T> {
    if (!Object.hasOwn(this.values, key)) {
      this.values[key] = await make();
      this.isChanged = true;
    }
    return this.values[key] as T;
  }

  save(): void {
    if (!this.isChanged) return;
    mkdirSync(dirname(this.file), { recursive: true });
    writeFileSync(this.file, JSON.stringify(this.values));
    this.isChanged = false;
  }
}

/** The hashes of the program's dumps, digests or event logs, in the order of the scenarios. */
export async function outputHashes(
  built: BuiltProgram,
  scenarios: readonly Scenario[],
  what: keyof typeof MODES,
  cpuSeconds = TIMEOUT_MILLISECONDS / 1000,
): Promise<readonly string[]> {
  const cache = new FileCache<string>(`runs/${built.key}-${what}.json`);
  const all = [...new Set(scenarios.map(({ flags }) => flags))];
  const left = all.filter((flags) => !cache.has(flags));
  const printed =
    left.length === 0 ? [] : await hashesOf(built.program, left, MODES[what], cpuSeconds);
  const newHashes = new Map(left.map((flags, i) => [flags, printed[i] as string]));
  const hashes: string[] = [];
  for (const { flags } of scenarios) {
    hashes.push(await cache.getOrCompute(flags, () => newHashes.get(flags) as string));
  }
  cache.save();
  return hashes;
}

/**
 * A bash script that runs the program once per input line, writes its output to a numbered file,
 * and prints its exit code. CPU, memory and file size limits stop a runaway program. Unlike a
 * timeout, they need no extra process and don't depend on the machine's load.
 */
const RUN_ALL = `
ulimit -c 0 -t "$4" -d ${MAX_MEMORY_BYTES / 1024} -f ${MAX_BYTES / 1024}
i=0
while read -r flags; do
  "$1" $flags $2 >"$3/$i"
  echo $?
  i=$((i + 1))
done 2>/dev/null`;

/**
 * Returns the output's hash for each set of flags. One shell starts all runs, because spawning each
 * from this large process would take most of the time.
 */
async function hashesOf(
  program: string,
  all: readonly string[],
  mode: string | null,
  cpuSeconds: number,
): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), "assay-planted-"));
  try {
    // A Go program starts faster with one thread.
    const env = { ...process.env, GOMAXPROCS: "1" };
    const args = [program, mode ?? "", folder, String(cpuSeconds)];
    const shell = run("bash", ["-c", RUN_ALL, "bash", ...args], { env });
    shell.child.stdin?.end(all.map((flags) => `${flags}\n`).join(""));
    const codes = (await shell).stdout.trimEnd().split("\n");
    if (codes.length !== all.length) {
      throw new Error(`${program} finished ${codes.length} of ${all.length} runs`);
    }
    return codes.map((code, i) => {
      if (code !== "0") return RUN_FAILED;
      const printed = readFileSync(join(folder, String(i)));
      if (mode === MODES.events && countLines(printed) > LIMITS.verified_events) return RUN_FAILED;
      // Without a mode, a program prints its hash itself.
      return mode === null ? printed.toString("latin1").replace(/\n+$/, "") : sha256(printed);
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function countLines(text: Buffer): number {
  let lines = 0;
  for (let at = text.indexOf(10); at >= 0; at = text.indexOf(10, at + 1)) lines++;
  return lines;
}

/** Returns a program's stdout, or null if it crashes or hangs. */
export function captureOutput(
  program: string,
  flags: string,
  mode: "--dump" | "--digests",
): Promise<Buffer | null> {
  const args = [...flags.split(" "), mode];
  const options = {
    timeout: TIMEOUT_MILLISECONDS,
    maxBuffer: MAX_BYTES,
    killSignal: "SIGKILL",
    encoding: "buffer",
  } as const;
  return new Promise((resolve) => {
    execFile(program, args, options, (error, stdout) => resolve(error === null ? stdout : null));
  });
}

/** The hashes of the expected output, computed by Assay's simulation and cached. */
export class ExpectedHashes {
  private readonly cache = new FileCache<string>(
    `right/${keyOfFolders(["src/base", "src/dumps/layout", "src/labs"])}.json`,
  );

  get(scenario: Scenario, what: keyof OutputHashes): Promise<string> {
    return this.cache.getOrCompute(`${scenario.command} ${what}`, () => {
      const digestsHash = createHash("sha256");
      const run = scenario.start();
      for (let step = 0; step < run.steps; step++) {
        run.step();
        if (what === "digests") digestsHash.update(`${step} ${sha256(run.digestInput())}\n`);
      }
      return what === "digests" ? digestsHash.digest("hex") : sha256(run.dump());
    });
  }

  save(): void {
    this.cache.save();
  }
}

export function sha256(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
