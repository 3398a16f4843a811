import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { type ProgramsExam, programsExamSchema } from "../../src/report/exam/exam.ts";
import type { Tally } from "./tally.ts";

const LAB = "conformance/examples/life";
const BUILD = join(ROOT, "build/life");
/** Without this copy of the board, the port would count neighbours that have already changed. */
const CORRECT_LINE = "const Board before = board;";
const BUGGY_LINE = "const Board& before = board;";

/**
 * Examines the example lab: the reference program and the C++ port must give the recorded dumps. With a bug planted in the port, the
 * report must name the wrong row and the layout's hint.
 */
export function examineExampleLab(tally: Tally): void {
  try {
    const source = readFileSync(join(ROOT, LAB, "life.cpp"), "utf8");
    if (!source.includes(CORRECT_LINE)) throw new Error("life.cpp has no line for the planted bug");
    const exam = runExam({
      reference: `node ${LAB}/life.mjs`,
      port: compile("port", source),
      planted: compile("planted", source.replace(CORRECT_LINE, BUGGY_LINE)),
    });
    for (const { name, exam: found } of exam.programs) {
      for (const { name: id, outcome, report } of found.cases) {
        const { field = "", culprit = null } = report?.first_divergence ?? {};
        const isFound = /^rows\[\d+\]$/.test(field) && culprit?.text.includes("old board") === true;
        const isCorrect = name === "planted" ? isFound : outcome === "passed";
        tally.check(isCorrect, `${id} of the ${name}: ${outcome} ${field}`);
      }
    }
  } catch (error) {
    tally.check(false, `${LAB}: ${(error as Error).message}`);
  }
}

/** Compiles a port, with warnings as errors. */
function compile(name: string, source: string): string {
  mkdirSync(BUILD, { recursive: true });
  const program = join(BUILD, name);
  writeFileSync(`${program}.cpp`, source);
  execFileSync("g++", ["-O1", "-Wall", "-Wextra", "-Werror", "-o", program, `${program}.cpp`]);
  return program;
}

/** Examines all programs in one exam, and prints its table. */
function runExam(programs: Readonly<Record<string, string>>): ProgramsExam {
  const json = join(BUILD, "exam.json");
  rmSync(json, { force: true });
  const words = [
    `--lab=${LAB}`,
    ...Object.values(programs).map((command) => `--program=${command}`),
    `--names=${Object.keys(programs).join(",")}`,
    "--format=json",
    `--output=${json}`,
    "--format=text",
  ];
  const options = { cwd: ROOT, stdio: "inherit" } as const;
  spawnSync(process.execPath, ["src/cli/start.js", "exam", ...words], options);
  return programsExamSchema.parse(JSON.parse(readFileSync(json, "utf8")));
}
