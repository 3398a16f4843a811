import type { Lab } from "../../labs/lab.ts";
import { findLabByMagic, type Registry } from "../../labs/lab_entry.ts";
import { AUTO } from "../../labs/parts/auto_data.ts";
import type { Suite } from "../../labs/parts/suite.ts";
import { AUTO_SUITES, REGISTRY } from "../../labs/registry.ts";
import { type CustomLab, expectationOf, goldenFile } from "../custom_lab.ts";

/**
 * The built-in lab that a custom lab was exported from. On an oracle, the custom lab replaces this
 * one.
 */
export interface LabSource {
  readonly lab: Lab;
  /** The suite that the cases most resemble, if any. */
  readonly suite: Pick<Suite, "id"> | null;
}

export interface LabWithSource extends CustomLab {
  readonly source: LabSource | null;
}

/** Keyed by the cases, which all copies of an opened lab share. */
const sources = new WeakMap<CustomLab["cases"], LabSource | null>();

/**
 * Adds a custom lab's source. Its folder doesn't record that, so it is inferred from the layout's
 * id and the case names, or else from a dump's magic.
 */
export async function withSource(lab: CustomLab, registry: Registry): Promise<LabWithSource> {
  if (!sources.has(lab.cases)) sources.set(lab.cases, await findSource(lab, registry));
  return { ...lab, source: sources.get(lab.cases) ?? null };
}

/**
 * Says which published hashes an exported lab still expects. The lab must have kept its layout's
 * id, because a hand-written one may record dumps with the same magic.
 */
export async function findExportSource(lab: CustomLab) {
  if (!REGISTRY.some(({ id }) => id === lab.layoutId)) return undefined;
  const { source } = await withSource(lab, REGISTRY);
  if (source?.lab.id !== lab.layoutId) return undefined;
  const names = new Map(lab.ownCases.map((own) => [expectationOf(lab, own)?.sha256, own.name]));
  const { id, scenarios } = source.lab;
  const unchanged = scenarios.flatMap(({ sha256 }) => names.get(sha256) ?? []);
  const changed = scenarios.filter(({ sha256 }) => !names.has(sha256)).map(({ id }) => id);
  return { lab: id, unchanged, changed };
}

async function findSource(customLab: CustomLab, registry: Registry): Promise<LabSource | null> {
  const { hasInputs, layoutId, manifest, files } = customLab;
  if (hasInputs) return null;
  const named = await registry.find(({ id }) => id === layoutId)?.load();
  const suite = named && (await closestSuite(named, customLab));
  if (suite) return { lab: named, suite };
  const [smallest] = [...(manifest?.cases ?? [])]
    .filter(([, testCase]) => testCase.size_bytes !== null)
    .sort(([, a], [, b]) => (a.size_bytes ?? 0) - (b.size_bytes ?? 0));
  const dump = smallest && (await files.read(goldenFile(smallest[0])));
  const lab = dump && (await findLabByMagic(registry, dump)?.load());
  return lab ? { lab, suite: await closestSuite(lab, customLab) } : null;
}

/**
 * Finds the suite that best matches the case names. A majority of its scenarios suffices, because
 * teams remove cases and suites grow.
 */
async function closestSuite(lab: Lab, { ownCases }: CustomLab): Promise<LabSource["suite"]> {
  const names = new Set(ownCases.map(({ name }) => name));
  const scoreOf = (ids: readonly string[]) =>
    ids.reduce((score, id) => score + (names.has(id) ? 1 : -1), 0);
  // Only the auto suite has short runs and recovery scenarios.
  const { short = [], recovery = [] } = (await AUTO_SUITES[lab.id]?.())?.auto ?? {};
  const idsOf = (lines: readonly string[]) => lines.flatMap((line) => line.split(" ", 1));
  if ([short, recovery].some((part) => scoreOf(idsOf(part)) > 0)) return { id: AUTO };
  const scored = lab.suites.map(({ id, scenarios }) => ({
    id,
    score: scoreOf(scenarios.map((listed) => listed.id)),
  }));
  return scored.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0] ?? null;
}
