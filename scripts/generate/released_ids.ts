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
import { type Mutation, mutationsOf } from "../../src/labs/mutations/index.ts";
import { formatIdTable, type IdTable, isRuleOrStep, ownerOf, parseIdTable } from "./id_table.ts";

/** Lists a lab's ids, including the kernel's, from the output of `buildMutants`. */
export async function listCurrentIds(lab: Lab): Promise<IdTable> {
  // Import this late, because the module is missing or stale until the build has run.
  const { RULES } = await import("../../src/labs/mutations/generated/rules.js");
  const rules = RULES.filter(({ id }) => id.startsWith("kernel#") || id.startsWith(`${lab.id}#`));
  const mutations = await describeMutations(lab);
  return new Map([
    ...rules.flatMap((rule) => [rule, ...rule.steps].map(({ id }) => [id, rule.section] as const)),
    ...mutations.map(({ id, section }) => [id, section] as const),
  ]);
}

/** Compares a lab's ids with the released ones: see {@link describeBrokenIds}. */
export async function checkReleasedIds(lab: Lab): Promise<string[]> {
  const current = await listCurrentIds(lab);
  return describeBrokenIds(readReleasedIds(lab.id), current, await describeMutations(lab));
}

async function describeMutations(lab: Lab): Promise<readonly Mutation[]> {
  return (await (await mutationsOf(lab))?.describe()) ?? [];
}

/** A new lab has no file yet, and so no released ids. */
export function readReleasedIds(lab: string): IdTable {
  return parseIdTable(existsSync(fileOf(lab)) ? readFileSync(fileOf(lab), "utf8") : "");
}

export function writeReleasedIds(lab: string, ids: IdTable): void {
  writeWhole(fileOf(lab), formatIdTable(ids));
}

type DescribedId = Pick<Mutation, "id" | "sentence">;

/**
 * Describes each released id that is lost or has moved to another section, and each released rule
 * that has gained or lost steps. `mutations` are the current ones.
 */
export function describeBrokenIds(
  released: IdTable,
  current: IdTable,
  mutations: readonly DescribedId[],
): string[] {
  const added = mutations.filter(({ id }) => !released.has(id));
  const lines = [...released].flatMap(([id, before]) => {
    const now = current.get(id);
    if (now === undefined) return [describeLostId(id, added)];
    if (now === before) return [];
    return [`${id} moved from ${before ?? "no section"} to ${now ?? "no section"}`];
  });
  return [...lines, ...describeResizedRules(released, current)];
}

function describeLostId(lost: string, added: readonly DescribedId[]): string {
  const successors = isRuleOrStep(lost) ? [] : findSuccessors(lost, added);
  if (successors.length === 0) return `${lost} is lost`;
  const lines = successors.map(({ id, sentence }) => `  ${id}: ${sentence}`);
  return [`${lost} is lost; its new id may be:`, ...lines].join("\n");
}

/**
 * Lists the new ids that may replace a lost `function:mutator:hash`. They have the same mutator,
 * and the same function unless the code has moved.
 */
function findSuccessors(lost: string, added: readonly DescribedId[]): DescribedId[] {
  const mutatorOf = (id: string) => id.split(":")[1];
  const similar = added.filter(({ id }) => mutatorOf(id) === mutatorOf(lost));
  const inSameFunction = similar.filter(({ id }) => ownerOf(id) === ownerOf(lost));
  return inSameFunction.length > 0 ? inSameFunction : similar;
}

/** Many step ids are positional, so an inserted step changes what the later ids mean. */
function describeResizedRules(released: IdTable, current: IdTable): string[] {
  const currentCounts = countSteps(current);
  return [...countSteps(released)].flatMap(([rule, before]) => {
    const now = currentCounts.get(rule) ?? before;
    if (now === before) return [];
    return [`${rule} went from ${before} to ${now} steps, so its step ids may point to other text`];
  });
}

function countSteps(table: IdTable): Map<string, number> {
  const idsByRule = Map.groupBy([...table.keys()].filter(isRuleOrStep), ownerOf);
  // Don't count the rule's own id.
  return new Map([...idsByRule].map(([rule, ids]) => [rule, ids.length - 1]));
}

function fileOf(lab: string): string {
  return join(DATA, lab, "released_ids.tsv");
}
