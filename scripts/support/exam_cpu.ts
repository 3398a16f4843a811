import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { fullOrShort } from "./bench_size.ts";

const CASES = fullOrShort(1_000, 10);

/** Measures an exam of small input files beside a bash loop with cmp. The program is `cat`, so nearly all the time is overhead. */
export function benchExam(): void {
  if (!existsSync("/proc/self/stat")) {
    console.log("assay exam: left out, because its CPU time is read from /proc");
    return;
  }
  execFileSync(process.execPath, ["scripts/support/build_commands.js"], { cwd: ROOT });
  const lab = mkdtempSync(join(tmpdir(), "assay-bench-"));
  try {
    writeFileSync(join(lab, "lab.yaml"), "assay: 1\ninput: case*.in\nexpected: case*.out\n");
    for (let i = 0; i < CASES; i++) {
      for (const end of ["in", "out"]) writeFileSync(join(lab, `case${i}.${end}`), `{"n":${i}}\n`);
    }
    const loop = cpuSeconds(lab, `for f in *.in; do cat <$f | cmp - \${f%.in}.out; done`);
    const exam = examSeconds(lab);
    console.log(`assay exam, ${CASES} cases: ${exam.toFixed(1)} s of CPU`);
    console.log(
      `a bash loop with cmp: ${loop.toFixed(1)} s; the exam takes ${(exam / loop).toFixed(2)} times as much (goal: at most 1.5)`,
    );
  } finally {
    rmSync(lab, { recursive: true });
  }
}

/** The launcher ends after the exam, so `times` misses it and the programs. The exam saves its figures as it exits. */
const SAVE_LAUNCHER = `
  const { readFileSync, writeFileSync } = require("node:fs");
  const children = [];
  require("node:diagnostics_channel").subscribe("child_process", (one) => children.push(one.process));
  process.on("exit", () => {
    const { pid } = children.find(({ connected }) => connected);
    writeFileSync("launcher.stat", readFileSync("/proc/" + pid + "/stat"));
  });`;
const TICKS_PER_SECOND = 100;

function examSeconds(lab: string): number {
  writeFileSync(join(lab, "save.cjs"), SAVE_LAUNCHER);
  const assay = [
    process.execPath,
    "--require",
    "./save.cjs",
    join(ROOT, "build/commands/start.js"),
  ];
  const own = cpuSeconds(lab, '"$@" exam --lab . --program cat', assay);
  const fields = readFileSync(join(lab, "launcher.stat"), "utf8")
    .replace(/^.*\) /, "")
    .split(" ");
  // User and system time, of the launcher and of its children.
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) / TICKS_PER_SECOND, own);
}

function cpuSeconds(cwd: string, script: string, words: readonly string[] = []): number {
  const line = `${script} >/dev/null; LC_ALL=C; times`;
  const times = execFileSync("bash", ["-ec", line, "bash", ...words], { cwd, encoding: "utf8" });
  return [...times.matchAll(/(\d+)m([\d.]+)s/g)].reduce(
    (sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds),
    0,
  );
}
