import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { ExplainedChange, ExplainReport } from "../../src/exam/explain_schema.ts";
import { namesPlantedBug, sectionOf } from "./planted_claims.ts";
import type { PlantedBug } from "./planted_patches.ts";

interface ExplainLimits {
  readonly budgetSeconds: number;
  /** Limits the whole command, which --budget doesn't. */
  readonly timeoutSeconds: number;
}

/**
 * Runs `assay explain` on a program and returns its report, or null if it times out. Throws with
 * stderr if it ends without a report.
 */
export function runExplain(
  lab: string,
  program: string,
  { budgetSeconds, timeoutSeconds }: ExplainLimits,
): ExplainReport | null {
  const words = ["explain", "--lab", lab, "--program", program, "--budget", String(budgetSeconds)];
  const ended = spawnSync(
    process.execPath,
    [join(PROJECT_ROOT, "src/cli/start.js"), ...words, "--format", "json"],
    { encoding: "utf8", maxBuffer: 1 << 28, timeout: 1000 * timeoutSeconds },
  );
  // Discard the partial report that `explain` prints when it is stopped.
  if ((ended.error as NodeJS.ErrnoException | undefined)?.code === "ETIMEDOUT") return null;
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
