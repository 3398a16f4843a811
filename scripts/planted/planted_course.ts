import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { findLab } from "../../src/labs/index.ts";
import { buildPlanted } from "./planted_builds.ts";
import type { JobOutcome } from "./planted_jobs.ts";
import { PLANTED, type PlantedBug } from "./planted_patches.ts";

/** Stands in for a port from the course: it has the published hashes, but not all of Assay's rules. */

const [LAB, PORT] = ["zab", "go"];
const OTHER_RULES = readFileSync(join(PLANTED, "other_rules.diff"), "utf8");

/** On a slow machine, the job names the command that it is running. */
const PROGRESS = /^post_dumps\.sh: .*/gm;

/** The bugs that can be built into that port, each with the port's rules. */
export function withOtherRules(plants: readonly PlantedBug[]): PlantedBug[] {
  return plants
    .filter(({ lab, port }) => lab === LAB && port === PORT)
    .map((plant) => ({ ...plant, diff: OTHER_RULES + plant.diff }));
}

/** A line for each command of a log in which the port gives the same hash without its bug. Such a command sends the reader astray. */
export async function findMisleadingCommands(
  outcomes: readonly JobOutcome[],
  programs: ReadonlyMap<PlantedBug, string>,
): Promise<string[]> {
  const correct = await buildPlanted({ port: PORT, diff: OTHER_RULES }, findLab(LAB));
  const hashOf = (program: string, flags: string) =>
    execFileSync("sh", ["-c", `${program} ${flags}`], { encoding: "utf8" });
  return outcomes.flatMap(({ plant, kind, log }) =>
    [...new Set(log.replace(PROGRESS, "").match(/--seed \d+( --[a-z]+ [\d,]+)+/g))]
      .filter(
        (flags) =>
          hashOf(programs.get(plant) as string, flags) ===
          hashOf(shellWord(correct.program), flags),
      )
      .map((flags) => `the bug doesn't show: ${plant.id}, with ${kind}: ${flags}`),
  );
}
