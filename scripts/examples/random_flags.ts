import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { basename, join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { type Exam, examSchema } from "../../src/exam/exam.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { runAssay } from "../exam/run_assay.ts";
import { formatScore, printPlanted, printRow } from "../exam/table.ts";

const LAB = "conformance/examples/depot";
const BUILD = join(PROJECT_ROOT, "build/depot");
/** The fields that the bugs in depot.cpp affect. */
const WRONG_FIELDS = ["len_label", "balance", "average", "owners", "lightest_first"];
/** The required flags in random.txt. Only the len_label bug also needs --label. */
const REQUIRED_FLAGS = "--crates --owners --seed --price";

/**
 * Checks that random flags find what recorded cases miss. depot.cpp passes all of its lab's cases,
 * but has five bugs. Each must be found, and its flags shrunk to those it needs.
 */
export function findByRandomFlags({ tally }: DeepRun): void {
  try {
    mkdirSync(BUILD, { recursive: true });
    const [rust, cpp] = ["reference", "port"].map((name) => join(BUILD, name)) as [string, string];
    execFileSync("rustc", ["-O", "-o", rust, join(PROJECT_ROOT, LAB, "depot.rs")]);
    execFileSync("g++", [
      "-O1",
      "-Wall",
      "-Wextra",
      "-Werror",
      "-o",
      cpp,
      join(PROJECT_ROOT, LAB, "depot.cpp"),
    ]);
    for (const program of [rust, cpp]) {
      const { totals, log } = runExam("exam", `--program=${program}`);
      tally.check(
        totals.passed === 3 && totals.failed + totals.trouble === 0,
        `${program}:\n${log}`,
      );
      printRow(basename(program), [formatScore(totals.passed, 3)]);
    }
    const options = [`--program=${cpp}`, `--reference=${rust}`, "--count=200"];
    const { cases, random, log } = runExam("random", ...options);
    for (const field of WRONG_FIELDS) {
      const at = cases.findIndex(({ report }) => report?.first_divergence?.field.startsWith(field));
      const flags = random?.found[at]?.flags.match(/--\w+/g) ?? [];
      const needed = field === "len_label" ? `${REQUIRED_FLAGS} --label` : REQUIRED_FLAGS;
      const isFound = at >= 0 && flags.join(" ") === needed;
      tally.check(isFound, `${field} by random flags: ${flags}\n${log}`);
      printPlanted("depot.cpp", isFound ? `${field} differs` : null);
    }
  } catch (error) {
    tally.check(false, `${LAB}: ${(error as Error).message}`);
  }
}

function runExam(command: string, ...options: readonly string[]): Exam & { log: string } {
  const { json, log } = runAssay(command, `--lab=${LAB}`, ...options);
  return { ...examSchema.parse(json), log };
}
