import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { ExplainedChange, ExplainReport } from "../../src/report/explain/explain_schema.ts";
import { namesPlantedBug, sectionOf } from "./planted_claims.ts";
import type { PlantedBug } from "./planted_patches.ts";

/**
 * Runs `assay explain` on a program and returns its report. Throws with stderr if there is none.
 */
export function runExplain(lab: string, program: string, seconds: number): ExplainReport {
  const words = ["explain", "--lab", lab, "--program", program, "--budget", String(seconds)];
  const ended = spawnSync(
    process.execPath,
    [join(PROJECT_ROOT, "src/cli/start.js"), ...words, "--format", "json"],
    { encoding: "utf8", maxBuffer: 1 << 28 },
  );
  if (ended.stdout === "") throw new Error(`assay explain: ${ended.stderr}`);
  return JSON.parse(ended.stdout);
}

export function nameOf({ bug, changes }: ExplainedChange): string {
  return bug ?? changes[0]?.id ?? "?";
}

/** Whether the changes name the planted bug, and nothing else. */
export function namesOnly(
  plant: PlantedBug,
  [change, ...others]: readonly ExplainedChange[],
): boolean {
  return change !== undefined && others.length === 0 && namesPlantedBug(plant, claimOf(change));
}

function claimOf({ bug, changes }: ExplainedChange) {
  return {
    certainty: "",
    bugs: bug === null ? [] : [bug],
    places: changes.flatMap(({ where, section }) => [where, ...sectionOf(section)]),
  };
}
