import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { findLab } from "../../src/labs/index.ts";
import { buildPlanted } from "./planted_builds.ts";
import type { JobOutcome } from "./planted_jobs.ts";
import { PLANTED, type PlantedBug } from "./planted_patches.ts";

/**
 * Simulates a port based on the course: it matches the published hashes, but doesn't follow all of
 * Assay's rules.
 */

const [LAB, PORT] = ["zab", "go"];
export const OTHER_RULES = readFileSync(join(PLANTED, "other_rules.diff"), "utf8");

/** Matches the job's progress lines, which on a slow machine include the running command. */
const PROGRESS = /^post_dumps\.sh: .*/gm;

/** Selects the bugs for the Go ZAB port, and adds other_rules.diff to each patch. */
export function withOtherRules(plants: readonly PlantedBug[]): PlantedBug[] {
  return plants
    .filter(({ lab, port }) => lab === LAB && port === PORT)
    .map((plant) => ({ ...plant, diff: OTHER_RULES + plant.diff }));
}

/**
 * Finds commands in the logs that don't reveal the bug, because the port prints the same hash
 * without it. Returns a message for each.
 */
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
