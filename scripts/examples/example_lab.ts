import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { type Case, programsExamSchema } from "../../src/exam/exam.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { runAssay } from "../exam/run_assay.ts";
import { formatScore, printPlanted, printRow } from "../exam/table.ts";

const LAB = "conformance/examples/life";
const BUILD = join(PROJECT_ROOT, "build/life");
/**
 * Copies the board. Without the copy, the port would count neighbours that have already changed.
 */
const CORRECT_LINE = "const Board before = board;";
const BUGGY_LINE = "const Board& before = board;";

/**
 * Examines the example lab: the reference program and the C++ port must give the recorded dumps.
 * With a bug planted in the port, the report must name the wrong row and the layout's hint.
 */
export function examineExampleLab({ tally }: DeepRun): void {
  try {
    const source = readFileSync(join(PROJECT_ROOT, LAB, "life.cpp"), "utf8");
    if (!source.includes(CORRECT_LINE)) throw new Error("life.cpp has no line for the planted bug");
    const { json, log } = runAssay(
      "exam",
      `--lab=${LAB}`,
      "--names=reference,port,planted",
      `--program=node ${LAB}/life.mjs`,
      `--program=${compile("port", source)}`,
      `--program=${compile("planted", source.replace(CORRECT_LINE, BUGGY_LINE))}`,
    );
    for (const { name, exam } of programsExamSchema.parse(json).programs) {
      const { cases } = exam;
      const isPlanted = name === "planted";
      const correct = cases.filter((testCase) =>
        isPlanted ? namesBug(testCase) : testCase.outcome === "passed",
      );
      const isCorrect = correct.length === cases.length;
      tally.count(correct.length, cases.length);
      if (!isCorrect) tally.failures.push(`${LAB}, program ${name}:\n${log}`);
      const field = cases[0]?.report?.first_divergence?.field;
      if (isPlanted) printPlanted("life.cpp", isCorrect ? `${field} differs` : null);
      else printRow(name, [formatScore(correct.length, cases.length)]);
    }
  } catch (error) {
    tally.check(false, `${LAB}: ${(error as Error).message}`);
  }
}

function compile(name: string, source: string): string {
  mkdirSync(BUILD, { recursive: true });
  const program = join(BUILD, name);
  writeFileSync(`${program}.cpp`, source);
  execFileSync("g++", ["-O1", "-Wall", "-Wextra", "-Werror", "-o", program, `${program}.cpp`]);
  return program;
}

function namesBug({ report }: Case): boolean {
  const { field = "", culprit = null } = report?.first_divergence ?? {};
  return /^rows\[\d+\]$/.test(field) && culprit?.text.includes("old board") === true;
}
