/**
 * `node scripts/ci/short_runs.ts [TEXT…]` briefly runs each script in CONTRIBUTING.md, so that none
 * breaks unnoticed. It changes no tracked file. Arguments select the commands that contain any of
 * them.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { secondsSince } from "../exam/table.ts";
import { Tally } from "../exam/tally.ts";
import { SHORT_RUNS, type ShortRun } from "./short_run_table.ts";

const ROOT = join(import.meta.dirname, "../..");
/** Only a script that hangs should run out of time. */
const TIMEOUT_MS = 1_800_000;
const NOT_COPIED = [".git", ".wrangler", "build", "dist", "node_modules"];
/** Build outputs that are copied, so that the copy needn't rebuild the web UI and the Worker. */
const BUILT = ["build/stamps", "build/web", "build/worker"];

const texts = process.argv.slice(2);
const wanted = SHORT_RUNS.filter(
  ({ command }) => texts.length === 0 || texts.some((text) => command.includes(text)),
);
if (wanted.length === 0) {
  const commands = SHORT_RUNS.map(({ command }) => command);
  console.error(`no command matches; pass part of one of these:\n${commands.join("\n")}`);
  process.exit(2);
}

function copyCheckout(folder: string): void {
  const sources = readdirSync(ROOT).filter((name) => !NOT_COPIED.includes(name));
  for (const path of [...sources, ...BUILT.filter((output) => existsSync(join(ROOT, output)))]) {
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  }
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
}

/** Runs a script. Returns what went wrong, with the end of its output; null if it worked. */
async function runScript(
  { command, prints, isServer }: ShortRun,
  cwd: string,
): Promise<string | null> {
  const env = { ...process.env, NO_COLOR: "1" };
  // Use a separate process group, so that stopping the script also stops its children.
  const child = spawn(command, {
    shell: true,
    cwd,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  let output = "";
  let stopped: "ready" | "late" | undefined;
  const stop = (why: typeof stopped): void => {
    if (stopped !== undefined) return;
    stopped = why;
    process.kill(-(child.pid as number), "SIGKILL");
  };
  const timer = setTimeout(stop, TIMEOUT_MS, "late");
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (chunk: string) => {
      output += chunk;
      if (isServer && prints?.test(output)) stop("ready");
    });
  }
  const [code, signal] = await once(child, "close");
  clearTimeout(timer);
  const problem = (what: string): string => `${what}\n${output.slice(-3000)}`;
  if (stopped === "late") return problem(`did not finish within ${TIMEOUT_MS / 1000} s`);
  if (stopped === undefined && code !== 0) return problem(`exited with ${code ?? signal}`);
  return prints === undefined || prints.test(output) ? null : problem(`did not print ${prints}`);
}

const tally = new Tally();

async function runInTurn(runs: readonly ShortRun[], cwd: string): Promise<void> {
  for (const run of runs) {
    const start = performance.now();
    const problem = await runScript(run, cwd);
    tally.check(problem === null, `${run.command} ${problem}`);
    console.log(
      `${problem === null ? "ok    " : "FAILED"} ${run.command}: ${secondsSince(start)} s`,
    );
  }
}

const copy = mkdtempSync(join(tmpdir(), "assay-short-"));
try {
  copyCheckout(copy);
  await Promise.all([
    runInTurn(
      wanted.filter(({ isWriting }) => !isWriting),
      ROOT,
    ),
    runInTurn(
      wanted.filter(({ isWriting }) => isWriting),
      copy,
    ),
  ]);
} finally {
  rmSync(copy, { recursive: true });
}
for (const failure of tally.failures) console.log(`FAILED: ${failure}`);
console.log(`short_runs: ${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed > 0 ? 1 : 0;
