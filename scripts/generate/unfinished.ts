/**
 * Remembers that a lab's data is being generated. After an interruption, the suites may already be
 * current while the other files are stale, and the next run must not skip that lab.
 */

import { hash } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DATA } from "../../src/build/build_cause_index.ts";
import { writeWhole } from "../../src/build/write_whole.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { StaleLab } from "./steps.ts";

interface UnfinishedWork {
  readonly lab: StaleLab;
  /** The hash of the lab's suites.json before the work. */
  readonly before: string;
}

/**
 * Returns the lab if an earlier run was interrupted. Returns null if suites.json is unchanged,
 * because that run then wrote nothing or was undone.
 */
export function readUnfinished(id: string): StaleLab | null {
  if (!existsSync(fileOf(id))) return null;
  const { lab, before }: UnfinishedWork = JSON.parse(readFileSync(fileOf(id), "utf8"));
  return before === suitesHash(id) ? null : lab;
}

export function markUnfinished(lab: StaleLab): void {
  if (readUnfinished(lab.id)?.hasNewHashes === lab.hasNewHashes) return;
  const work: UnfinishedWork = { lab, before: suitesHash(lab.id) };
  writeWhole(fileOf(lab.id), JSON.stringify(work));
}

export function markFinished({ id }: StaleLab): void {
  rmSync(fileOf(id), { force: true });
}

function fileOf(id: string): string {
  return join(PROJECT_ROOT, "build/generate", `${id}.json`);
}

function suitesHash(id: string): string {
  return hash("sha256", readFileSync(join(DATA, id, "suites.json")));
}
