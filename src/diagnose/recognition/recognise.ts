/**
 * Recognises a dump's lab by its magic, and then guesses its scenario.
 *
 * It tries the strongest evidence first: an expected hash; an expected dump that was truncated or
 * followed by text; a known bug or mutation that produces exactly these bytes. Failing that, it
 * picks the most similar expected dump, by shared 4-byte chunks. If the dump is a stage of any
 * published scenarios (dump/staged_dumps.ts), it chooses among those alone.
 */

import { areEqual, concatenated } from "../../base/bytes.ts";
import { WorkLimitError } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { hasSmallBudget, type RunContext, runInSlices } from "../../base/run_context.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import { dumpParseError, endsEarly } from "../../dumps/layout/fields.ts";
import { basicScenarios, instantiateScenario, listedScenarios } from "../../labs/define.ts";
import { runScenario, simulateInSlices } from "../../labs/expected.ts";
import type { Lab, Run } from "../../labs/lab.ts";
import { findLabByMagic, type LabEntry, loadLabs, type Registry } from "../../labs/lab_entry.ts";
import { type BugVariant, bugsOf, variantsOf } from "../../labs/parts/bug.ts";
import { isKnownToPass, type SuiteScenario } from "../../labs/parts/suite.ts";
import { findStagedDump } from "../dump/staged_dumps.ts";
import { scenarioBeforeText } from "../transport/stray_text.ts";
import { possibleCorruptions } from "../transport/transport_corruption.ts";
import { type HealedState, matchHealedState } from "./healed_state.ts";
import {
  fitsParameters,
  type InferredParameter,
  inferParameters,
  lacksOverHalf,
} from "./inferred_parameters.ts";

const CHUNK_BYTES = 4;
/** Only this many bytes of a longer dump are compared. */
const MAX_BYTES = 16_384;

interface DumpChunks {
  /** How often each overlapping chunk of CHUNK_BYTES bytes occurs. */
  readonly counts: ReadonlyMap<number, number>;
  readonly total: number;
}

function chunksOf(dump: Uint8Array): DumpChunks {
  const counts = new Map<number, number>();
  const total = chunkCount(dump.length);
  let chunk = 0;
  for (let i = 0; i < total + CHUNK_BYTES - 1; i++) {
    chunk = (chunk << 8) | (dump[i] as number);
    if (i >= CHUNK_BYTES - 1) counts.set(chunk, (counts.get(chunk) ?? 0) + 1);
  }
  return { counts, total };
}

function chunkCount(bytes: number): number {
  return Math.max(0, Math.min(bytes, MAX_BYTES) - CHUNK_BYTES + 1);
}

/** The share of chunks that two dumps have in common at any offset, from 0 to 1000. */
function similarity(a: DumpChunks, b: DumpChunks): number {
  let common = 0;
  for (const [chunk, count] of a.counts) common += Math.min(count, b.counts.get(chunk) ?? 0);
  return inThousandths(common, a.total, b.total);
}

/** Returns a function that gives the {@link similarity} of other dumps to this one. */
export function similarityTo(dump: Uint8Array): (other: Uint8Array) => number {
  const chunks = chunksOf(dump);
  return (other) => similarity(chunks, chunksOf(other));
}

/** An upper bound on the similarity of dumps with `a` and `b` chunks. */
function maxSimilarity(a: number, b: number): number {
  return inThousandths(Math.min(a, b), a, b);
}

function inThousandths(common: number, a: number, b: number): number {
  return a + b === 0 ? 0 : Math.floor((2000 * common) / (a + b));
}

/** A dump's lab and likely scenario, recognised from the dump alone. */
export interface Recognition {
  readonly lab: Lab;
  /** Whether the dump begins with the lab's exact magic. If not, the magic is damaged. */
  readonly is_certain: boolean;
  /** The suite scenario that most likely produced the dump, if one can be identified. */
  readonly scenario: SuiteScenario | null;
  /** Whether the dump is that scenario's expected dump. */
  readonly is_right: boolean;
  /** Whether the dump could equally be correct for other parameters. */
  readonly is_guess: boolean;
  /**
   * Whether a bug produces exactly this dump in the guessed scenario. That may be chance: one of
   * the many bugs tried may produce another seed's expected dump.
   */
  readonly is_fitting?: boolean;
  /** Other scenarios in which a bug produces this dump, or one that starts with it. */
  readonly others?: readonly SuiteScenario[];
  /**
   * The scenario that expects this dump, if it is also a wrong dump of a published scenario.
   * `scenario` is then null.
   */
  readonly ambiguous_with?: string;
  /** Set if the dump is the guessed scenario's state after the heal, but not its final one. */
  readonly healed?: HealedState;
  /** The run's parameters that can be inferred from the dump. */
  readonly shown: readonly InferredParameter[];
}

/** A magic is still recognised with one wrong byte per this many bytes. */
const MAGIC_BYTES_PER_MISMATCH = 4;

/**
 * The lab whose magic is most similar to a damaged one: reversed, or with a few wrong bytes. Null
 * if that isn't clear.
 */
function labByClosestMagic(registry: Registry, dump: Uint8Array): LabEntry | null {
  const candidates = registry
    .flatMap((entry) => {
      const { magic } = entry;
      if (magic === null) return [];
      const reversed = [...magic].toReversed().join("");
      const mismatches = Math.min(countMismatches(magic, dump), countMismatches(reversed, dump));
      return mismatches * MAGIC_BYTES_PER_MISMATCH <= magic.length ? [{ entry, mismatches }] : [];
    })
    .toSorted((a, b) => a.mismatches - b.mismatches);
  const [first, second] = candidates;
  return first === undefined || first.mismatches === second?.mismatches ? null : first.entry;
}

function countMismatches(magic: string, dump: Uint8Array): number {
  return [...magic].filter((letter, i) => letter.charCodeAt(0) !== dump[i]).length;
}

/**
 * Finds the lab whose layout parses the dump once the magic is replaced. If several do, prefers the
 * lab that expects the repaired dump, then the closest magic. Null on a tie, or if none does.
 */
async function labByLayout(registry: Registry, dump: Uint8Array): Promise<Lab | null> {
  // The dump is copied for each lab, so skip large dumps.
  if (dump.length > LIMITS.diagnosed_dump_bytes) return null;
  const candidates: { readonly lab: Lab; readonly mismatches: number }[] = [];
  for (const { magic, load } of registry) {
    if (magic === null || dump.length <= magic.length) continue;
    const lab = await load();
    const repaired = concatenated([utf8Bytes(magic), dump.subarray(magic.length)]);
    if (dumpParseError(lab.field_map, repaired) !== null) continue;
    const sha256 = await sha256Hex(repaired);
    if (listedScenarios(lab).some((candidate) => candidate.sha256 === sha256)) return lab;
    candidates.push({ lab, mismatches: countMismatches(magic, dump) });
  }
  const [first, second] = candidates.toSorted((a, b) => a.mismatches - b.mismatches);
  return first === undefined || first.mismatches === second?.mismatches ? null : first.lab;
}

/** Recognises a dump's lab and scenario, even after damage in transit, or returns null. */
export async function recogniseDump(
  dump: Uint8Array,
  registry: Registry,
  runContext?: RunContext,
): Promise<Recognition | null> {
  const labMatch = await recogniseLab(dump, registry);
  if (labMatch === null) return null;
  const recognition = await recogniseInLab(
    labMatch.lab,
    labMatch.original,
    labMatch.is_certain,
    runContext,
  );
  const { lab, scenario, is_guess } = recognition;
  // On a reduced budget, skip the extra run that checks for the healed state.
  if (scenario === null || !is_guess || hasSmallBudget(runContext)) return recognition;
  const healed = await matchHealedState(lab, scenario, await sha256Hex(dump), runContext);
  return healed === null ? recognition : { ...recognition, healed };
}

/** Recognises a dump's lab, and undoes any transport encoding that hides its magic. */
export async function recogniseLab(
  dump: Uint8Array,
  registry: Registry,
): Promise<{ lab: Lab; original: Uint8Array; is_certain: boolean } | null> {
  const exact = findLabByMagic(registry, dump);
  if (exact !== null) return { lab: await exact.load(), original: dump, is_certain: true };
  for (const sent of await possibleOriginals(dump, registry)) {
    const entry = findLabByMagic(registry, sent);
    if (entry !== null) return { lab: await entry.load(), original: sent, is_certain: true };
  }
  const closest = labByClosestMagic(registry, dump);
  const lab = closest === null ? await labByLayout(registry, dump) : await closest.load();
  return lab && { lab, original: dump, is_certain: false };
}

/** Finds the scenario, in any lab, whose expected dump has this hash. */
export async function recogniseHash(
  sha256: string,
  registry: Registry,
): Promise<Recognition | null> {
  for (const lab of await loadLabs(registry)) {
    const recognition = recogniseByExpectedHash(lab, sha256);
    if (recognition !== null) return recognition;
  }
  return null;
}

/** Finds the lab's scenario that expects this hash, or returns null. */
function recogniseByExpectedHash(lab: Lab, sha256: string): Recognition | null {
  const isAmbiguous = ({ id }: SuiteScenario) =>
    lab.suites.some(({ ambiguous }) => ambiguous?.includes(id));
  const scenario =
    listedScenarios(lab).find((candidate) => candidate.sha256 === sha256) ??
    basicScenarios(lab).find((candidate) => candidate.sha256 === sha256 && !isAmbiguous(candidate));
  if (scenario === undefined) return null;
  const common = { lab, is_certain: true, is_guess: false, shown: [] };
  return isAmbiguous(scenario)
    ? { ...common, scenario: null, is_right: false, ambiguous_with: scenario.id }
    : { ...common, scenario, is_right: true };
}

/** The possible originals of a dump that arrived as text or compressed. */
async function possibleOriginals(received: Uint8Array, registry: Registry): Promise<Uint8Array[]> {
  if (received.length > LIMITS.diagnosed_dump_bytes) return [];
  return (await possibleCorruptions(received, registry)).flatMap(
    (corruption) => corruption.restored ?? [],
  );
}

async function recogniseInLab(
  lab: Lab,
  dump: Uint8Array,
  is_certain: boolean,
  runContext: RunContext | undefined,
): Promise<Recognition> {
  const sha256 = await sha256Hex(dump);
  const listed = listedScenarios(lab);
  const shown = inferParameters(lab, dump);
  const common = { lab, is_certain, shown };
  const byHash = recogniseByExpectedHash(lab, sha256);
  if (byHash !== null) return { ...byHash, shown };
  const compatible = listed.filter((candidate) => fitsParameters(candidate, shown));
  const staged = await findStagedScenarios(lab, compatible, sha256);
  const possible = staged.length > 0 ? staged : compatible;
  const isTruncated = !hasSmallBudget(runContext) && endsEarly(lab.field_map, dump);
  const whole = isTruncated
    ? await scenarioByPrefix(lab, possible, dump, runContext)
    : await scenarioBeforeText(dump, listed);
  if (whole !== null) return { ...common, scenario: whole, is_right: false, is_guess: false };
  // On a reduced budget, use the cause index instead of the simulations below.
  const indexed = hasSmallBudget(runContext)
    ? await recogniseByIndex(lab, possible, sha256, runContext)
    : null;
  if (indexed !== null) return { ...common, ...indexed, is_right: false };
  const similar = await mostSimilar(lab, possible, dump, isTruncated ? null : shown, runContext);
  const fitting: SuiteScenario[] = [];
  if (is_certain && !hasSmallBudget(runContext) && dump.length <= LIMITS.weighed_dump_bytes) {
    // Always try the published scenarios, since a bug may change a dump beyond recognition. They
    // come first, because more people run them.
    const tried = possible.filter(
      (candidate) => similar.includes(candidate) || lab.scenarios.includes(candidate),
    );
    const matchesExactly = (expectedDump: Uint8Array) => areEqual(expectedDump, dump);
    // Require at least half of the dump, because a shorter prefix matches too many runs.
    const matchesPrefix = (expectedDump: Uint8Array) =>
      expectedDump.length <= 2 * dump.length &&
      matchesExactly(expectedDump.subarray(0, dump.length));
    for (const fits of isTruncated ? [matchesExactly, matchesPrefix] : [matchesExactly]) {
      for (const candidate of tried)
        if (await isReproducedByBug(lab, candidate, fits, runContext)) fitting.push(candidate);
      if (fitting.length > 0) break;
    }
    if (fitting.length === 0 && possible.length > 0) {
      const { fittingScenarios } = await import("./fitting_scenarios.ts");
      const likeliest = [...new Set([...similar, ...possible])];
      const matches = await fittingScenarios(lab, likeliest, tried, { dump, sha256 }, runContext);
      const [scenario, ...others] = possible.filter((candidate) => matches.includes(candidate));
      if (scenario !== undefined) {
        return { ...common, scenario, others, is_right: false, is_guess: true, is_fitting: true };
      }
    }
  }
  const [scenario = similar[0] ?? staged[0] ?? null, ...others] = fitting;
  // With a damaged magic, the dump can't be correct for other parameters, so `is_guess` is false.
  const is_guess = is_certain && fitting.length === 0;
  return { ...common, scenario, others, is_right: false, is_guess };
}

/** Finds the published scenarios in which an unfinished run gives a dump with this hash. */
async function findStagedScenarios(
  lab: Lab,
  candidates: readonly SuiteScenario[],
  sha256: string,
): Promise<SuiteScenario[]> {
  const staged: SuiteScenario[] = [];
  for (const listed of candidates.filter((candidate) => lab.scenarios.includes(candidate)))
    if (await findStagedDump(instantiateScenario(lab, listed), sha256)) staged.push(listed);
  return staged;
}

/** The scenarios for which the cause index has this hash; null if there are none. */
async function recogniseByIndex(
  lab: Lab,
  possible: readonly SuiteScenario[],
  sha256: string,
  runContext: RunContext | undefined,
): Promise<Pick<Recognition, "scenario" | "others" | "is_guess" | "is_fitting"> | null> {
  const { lookUpScenarios } = await import("../cause_index/look_up.ts");
  const { byBug, byMutation } = await lookUpScenarios(lab, possible, sha256, runContext);
  const [scenario, ...others] = byBug.length > 0 ? byBug : byMutation;
  if (scenario === undefined) return null;
  return byBug.length > 0 && lab.scenarios.includes(scenario)
    ? { scenario, others, is_guess: false }
    : { scenario, others, is_guess: true, is_fitting: true };
}

/** Whether any known bug produces a dump in this scenario that `fits` accepts. */
async function isReproducedByBug(
  lab: Lab,
  listed: SuiteScenario,
  fits: (dump: Uint8Array) => boolean,
  runContext: RunContext | undefined,
): Promise<boolean> {
  const failing = (kind: "protocol" | "encoding"): BugVariant[] =>
    bugsOf(lab.bugs, kind)
      .flatMap(variantsOf)
      .filter((variant) => !isKnownToPass(lab.suites, listed.id, variant));
  const gives = async (bugs: BugVariant[], encodings: readonly (BugVariant | undefined)[]) => {
    let run: Run | undefined;
    try {
      run = await runInSlices(runScenario(instantiateScenario(lab, listed), { bugs }), runContext);
      return encodings.some((encoding) => fits((run as Run).dump(encoding)));
    } catch (error) {
      if (error instanceof WorkLimitError) return false;
      throw error;
    } finally {
      run?.release?.();
    }
  };
  if (await gives([], failing("encoding"))) return true;
  for (const bug of failing("protocol")) if (await gives([bug], [undefined])) return true;
  return false;
}

/** The scenario whose expected dump begins with these bytes; null if there is none. */
async function scenarioByPrefix(
  lab: Lab,
  scenarios: readonly SuiteScenario[],
  dump: Uint8Array,
  runContext: RunContext | undefined,
): Promise<SuiteScenario | null> {
  for (const scenario of scenarios) {
    if (scenario.size_bytes <= dump.length) continue;
    const expected = await runInSlices(
      simulateInSlices(instantiateScenario(lab, scenario)),
      runContext,
    );
    if (areEqual(expected.subarray(0, dump.length), dump)) return scenario;
  }
  return null;
}

/**
 * Most people run published scenarios, so another one must be more similar by this much, in
 * thousandths.
 */
const PUBLISHED_BONUS = 60;

/** The number of similar scenarios in which known bugs are tried. */
const MAX_SIMILAR_SCENARIOS = 4;

/**
 * Ranks scenarios by the similarity of their expected dumps, skipping those whose size rules them
 * out. On a reduced budget, picks the nearest size without simulating. Pass null for `shown` if the
 * dump may be truncated, to compare it with prefixes of its own length.
 */
async function mostSimilar(
  lab: Lab,
  scenarios: readonly SuiteScenario[],
  dump: Uint8Array,
  shown: readonly InferredParameter[] | null,
  runContext: RunContext | undefined,
): Promise<SuiteScenario[]> {
  const actualChunks = chunksOf(dump);
  const bonusOf = (candidate: SuiteScenario): number =>
    lab.scenarios.includes(candidate) ? PUBLISHED_BONUS : 0;
  const comparedBytes = shown === null ? dump.length : MAX_BYTES;
  const candidates = scenarios
    .map((scenario) => {
      const total = chunkCount(Math.min(scenario.size_bytes, comparedBytes));
      return { scenario, max: maxSimilarity(actualChunks.total, total) + bonusOf(scenario) };
    })
    .toSorted((a, b) => b.max - a.max);
  if (hasSmallBudget(runContext))
    return candidates.slice(0, 1).map((candidate) => candidate.scenario);
  const best: { readonly scenario: SuiteScenario; readonly score: number }[] = [];
  for (const { scenario, max } of candidates) {
    if (max <= (best[MAX_SIMILAR_SCENARIOS - 1]?.score ?? -1)) break;
    const expected = await runInSlices(
      simulateInSlices(instantiateScenario(lab, scenario)),
      runContext,
    );
    if (shown !== null && lacksOverHalf(shown, inferParameters(lab, expected))) continue;
    best.push({
      scenario,
      score:
        similarity(actualChunks, chunksOf(expected.subarray(0, comparedBytes))) + bonusOf(scenario),
    });
    best.sort((a, b) => b.score - a.score);
  }
  return best.slice(0, MAX_SIMILAR_SCENARIOS).map((candidate) => candidate.scenario);
}
