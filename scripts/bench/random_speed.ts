import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { fullOrShort } from "./bench_size.ts";

const LAB = "conformance/examples/depot";
/** Built by scripts/integration.sh. */
const PROGRAM = join(PROJECT_ROOT, "build/depot/reference");
const RUNS = fullOrShort(1_000, 10);

/**
 * Compares the duration of `assay random` with shell loops that make the same runs. The program is
 * also its own reference, so each random run executes it twice.
 */
export function benchRandom(): void {
  if (!existsSync(PROGRAM)) {
    console.log(
      "assay random: left out, because bash scripts/integration.sh hasn't built its program",
    );
    return;
  }
  const random = seconds(process.execPath, [
    "src/cli/start.js",
    "random",
    `--lab=${LAB}`,
    `--reference=${PROGRAM}`,
    `--program=${PROGRAM} `,
    `--count=${RUNS}`,
  ]);
  const loop = `i=0; while [ $i -lt ${RUNS} ]; do sh -c "${PROGRAM} --crates 100 --seed $i --dump" >/dev/null; i=$((i + 1)); done`;
  const bare = seconds("sh", ["-c", `(${loop}) & (${loop}); wait`]);
  const ratio = (random / bare).toFixed(1);
  console.log(`assay random, ${RUNS} runs: ${random.toFixed(1)} s`);
  console.log(
    `the same runs from two shell loops: ${bare.toFixed(1)} s; ours takes ${ratio} times as long`,
  );
}

function seconds(command: string, words: readonly string[]): number {
  const start = performance.now();
  const { status, stderr } = spawnSync(command, words, { cwd: PROJECT_ROOT, encoding: "utf8" });
  if (status !== 0) throw new Error(`${command} ended with ${status}: ${stderr}`);
  return (performance.now() - start) / 1000;
}
