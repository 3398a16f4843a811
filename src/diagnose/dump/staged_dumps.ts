/**
 * Recognises the dump of a run that got only part of the way: the expected dump, with the fields of
 * the later stages still at their initial values. The leader is at one stage, and all other nodes
 * are at another.
 */

import { areEqual } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import { type Expected, simulate } from "../../labs/expected.ts";
import type { Scenario } from "../../labs/lab.ts";
import type { RunStage } from "../../labs/parts/stages.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";
import { copyField, findDumpParts, type Parts, replaced } from "./dump_parts.ts";

export interface StagedDump {
  readonly bytes: Uint8Array;
  /** The number of stages that the leader has completed. */
  readonly leader: number;
  /** The same for the other nodes; null if there are none. */
  readonly followers: number | null;
}

/** The staged dumps by hash. The keys are the published scenarios, so the cache can't grow. */
const tables = new WeakMap<SuiteScenario, ReadonlyMap<string, StagedDump>>();

/**
 * Finds the staged dump with this wrong hash, or returns null. Only the final dumps of published
 * scenarios have stages. Pass `expected` if it is at hand, to save a simulation.
 */
export async function findStagedDump(
  scenario: Scenario,
  sha256: string,
  expected?: Uint8Array,
): Promise<StagedDump | null> {
  const { lab, published, after } = scenario;
  if (!lab.stages || !published || after !== null || sha256 === published.sha256) return null;
  let table = tables.get(published);
  if (table === undefined) {
    table = await indexByHash(
      buildStagedDumps(scenario, lab.stages, expected ?? simulate(scenario)),
    );
    tables.set(published, table);
  }
  return table.get(sha256) ?? null;
}

/**
 * Whether a correct run exercises a stage: it changes that stage's fields, and has several nodes. A
 * single node completes every stage without a message.
 */
export function exercisesStage({ scenario, dump }: Expected, { fields }: RunStage): boolean {
  const [initial, final] = [
    splitInitialDump(scenario),
    findDumpParts(scenario.lab.field_map, dump),
  ];
  const nodes = listNodes(final);
  const isChanged = nodes
    .flatMap((node) => fields.flatMap((field) => copyField(final, initial, node, field)))
    .some(({ start, end, bytes }) => !areEqual(bytes, dump.subarray(start, end)));
  return nodes.length > 1 && isChanged;
}

function splitInitialDump(scenario: Scenario): Parts {
  const run = scenario.start();
  const parts = findDumpParts(scenario.lab.field_map, run.dump());
  run.release?.();
  return parts;
}

function listNodes({ members }: Parts): number[] {
  return [...members.keys()].filter((node) => node >= 0);
}

/** If several stages give the same dump, keeps the latest. */
async function indexByHash(dumps: Iterable<StagedDump>): Promise<Map<string, StagedDump>> {
  const table = new Map<string, StagedDump>();
  for (const dump of dumps) table.set(await sha256Hex(dump.bytes), dump);
  return table;
}

function* buildStagedDumps(
  scenario: Scenario,
  stages: readonly RunStage[],
  expected: Uint8Array,
): Generator<StagedDump> {
  const { field_map, layout, leadership } = scenario.lab;
  const initial = splitInitialDump(scenario);
  const final = findDumpParts(field_map, expected);
  const state = readDumpObject(layout, expected);
  const leaders = (state && leadership?.leadersIn(state)) ?? [];
  const others = listNodes(final).filter((node) => !leaders.includes(node));
  const resetAfter = (completed: number, nodes: readonly number[]) =>
    stages
      .slice(completed)
      .flatMap(({ fields }) => fields)
      .flatMap((field) => nodes.flatMap((node) => copyField(final, initial, node, field)));

  for (let leader = 0; leader <= stages.length; leader++) {
    for (let followers = 0; followers <= stages.length; followers++) {
      const edits = [...resetAfter(leader, leaders), ...resetAfter(followers, others)];
      const bytes = edits.sort((a, b) => a.start - b.start).reduceRight(replaced, expected);
      yield { bytes, leader, followers: others.length > 0 ? followers : null };
    }
  }
}
