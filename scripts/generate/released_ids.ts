/**
 * Protects the mutation, rule and step ids that users store. The build derives them from the
 * simulations and the specification, so a harmless-looking edit can change one.
 * data/<lab>/released_ids.tsv lists the ids that must survive.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { DATA } from "../../src/build/build_cause_index.ts";
import { writeWhole } from "../../src/build/write_whole.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { mutationsOf } from "../../src/labs/mutations/index.ts";
import { formatIdTable, type IdTable, parseIdTable } from "./id_table.ts";

/** Lists a lab's ids, including the kernel's, from the output of `buildMutants`. */
export async function listCurrentIds(lab: Lab): Promise<IdTable> {
  // Import this late, because the module is missing or stale until the build has run.
  const { RULES } = await import("../../src/labs/mutations/generated/rules.js");
  const rules = RULES.filter(({ id }) => id.startsWith("kernel#") || id.startsWith(`${lab.id}#`));
  const mutations = (await (await mutationsOf(lab))?.describe()) ?? [];
  return new Map([
    ...rules.flatMap((rule) => [rule, ...rule.steps].map(({ id }) => [id, rule.section] as const)),
    ...mutations.map(({ id, section }) => [id, section] as const),
  ]);
}

/** A new lab has no file yet, and so no released ids. */
export function readReleasedIds(lab: string): IdTable {
  return parseIdTable(existsSync(fileOf(lab)) ? readFileSync(fileOf(lab), "utf8") : "");
}

export function writeReleasedIds(lab: string, ids: IdTable): void {
  writeWhole(fileOf(lab), formatIdTable(ids));
}

/** Returns one line for each released id that is lost or has moved to another section. */
export function describeBrokenIds(released: IdTable, current: IdTable): string[] {
  return [...released].flatMap(([id, before]) => {
    const now = current.get(id);
    if (now === undefined) return [`${id} is lost`];
    if (now === before) return [];
    return [`${id} moved from ${before ?? "no section"} to ${now ?? "no section"}`];
  });
}

function fileOf(lab: string): string {
  return join(DATA, lab, "released_ids.tsv");
}
