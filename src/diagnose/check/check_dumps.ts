import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import type { HashedDump } from "../../base/sha256.ts";
import { sha256Hex } from "../../base/sha256.ts";
import {
  type Alignment,
  alignDumps,
  alignmentLimits,
  type NoAlignment,
} from "../../dumps/align/align.ts";
import { shiftOfAlignment } from "../../dumps/align/shift.ts";
import { type EntryAndShift, findEntryAndShift } from "../../dumps/align/wrong_entry.ts";
import { Comparator, type Comparison } from "../../dumps/compare/comparator.ts";
import { dumpParseError } from "../../dumps/layout/fields.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { findLabByMagic, type LabEntry, type Registry } from "../../labs/lab_entry.ts";
import { differencesByKind, findRunbookRows, type RunbookRows } from "./runbook_row.ts";

/** The findings about two dumps, without a scenario. */
export interface DumpPairFindings extends RunbookRows, EntryAndShift {
  readonly lab: Lab;
  readonly expected: HashedDump;
  readonly actual: HashedDump;
  /** Why the second dump is the expected side; null if the first one is. */
  readonly swapped: SwapReason | null;
  /** The id of the suite scenario whose correct dump is `expected`, if any. */
  readonly right_in: string | null;
  readonly comparison: Comparison;
  readonly alignment: Alignment | NoAlignment;
}

/**
 * Why two dumps were swapped: the first doesn't parse, or only the second is a suite scenario's
 * expected dump.
 */
export type SwapReason = { readonly parseError: string } | { readonly right_in: string };

/** Neither of two dumps parses with the lab's layout. */
export class UnreadableDumps extends Error {
  readonly parseErrors: readonly [string, string];

  constructor(lab: Lab, parseErrors: readonly [string, string]) {
    super(`neither file is a valid ${lab.id} dump`);
    this.name = "UnreadableDumps";
    this.parseErrors = parseErrors;
  }
}

/** Whether bytes can be read with the lab's layout, whatever the values. */
export function isDumpOf({ field_map }: Lab, bytes: Uint8Array): boolean {
  return dumpParseError(field_map, bytes) === null;
}

/**
 * Compares two dumps. The first is the expected side, unless only the second is a valid or a known
 * correct dump of the lab. With `isOrdered`, they are swapped only if the first is invalid. Throws
 * {@link UnreadableDumps} if neither is valid.
 */
export async function checkDumps(
  lab: Lab,
  [a, b]: readonly [Uint8Array, Uint8Array],
  isOrdered = false,
  runContext?: RunContext,
): Promise<DumpPairFindings> {
  const [first, second] = [await withHash(a), await withHash(b)];
  const parseErrors = [dumpParseError(lab.field_map, a), dumpParseError(lab.field_map, b)] as const;
  if (parseErrors[0] !== null && parseErrors[1] !== null) {
    throw new UnreadableDumps(lab, parseErrors as readonly [string, string]);
  }
  const [firstScenario, secondScenario] = [first, second].map(({ sha256 }) =>
    scenarioIdByHash(lab, sha256),
  );
  const swapped =
    parseErrors[0] !== null
      ? { parseError: parseErrors[0] }
      : !isOrdered && firstScenario === null && secondScenario != null
        ? { right_in: secondScenario }
        : null;
  const [expected, actual] = swapped === null ? [first, second] : [second, first];
  const { comparison, rows } = locate(lab, expected.bytes, actual.bytes);
  const limits = alignmentLimits(runContext?.diagnosis_work);
  const dumps = { map: lab.field_map, expected: expected.bytes, actual: actual.bytes, comparison };
  const alignment = await runInSlices(
    alignDumps(dumps.map, dumps.expected, dumps.actual, limits),
    runContext,
  );
  const entryAndShift = await runInSlices(
    findEntryAndShift(dumps, runContext?.diagnosis_work),
    runContext,
  );
  const shift = entryAndShift.shift === null ? shiftOfAlignment(dumps, alignment) : null;
  return {
    lab,
    expected,
    actual,
    swapped,
    right_in: (swapped === null ? firstScenario : secondScenario) ?? null,
    comparison,
    ...rows,
    alignment,
    ...(shift === null ? entryAndShift : { shift, entry: null }),
  };
}

function locate(lab: Lab, expected: Uint8Array, actual: Uint8Array) {
  const comparator = new Comparator(lab.field_map, expected);
  comparator.push(actual);
  const comparison = comparator.finish();
  const kinds = differencesByKind(lab, expected, actual);
  return { comparison, rows: findRunbookRows(lab, expected, comparison, { actual, kinds }) };
}

/**
 * Whether swapping the dumps would change the runbook's advice. False if the actual dump doesn't
 * parse, because it could never be the expected side.
 */
export function isAdviceOneSided(findings: DumpPairFindings): boolean {
  const { lab, expected, actual, row } = findings;
  if (row === null || !isDumpOf(lab, actual.bytes)) return false;
  return (
    chosenAdviceOf(findings) !== chosenAdviceOf(locate(lab, actual.bytes, expected.bytes).rows)
  );
}

function chosenAdviceOf({ row, underlying_row, corrected_advice }: RunbookRows) {
  return underlying_row?.culprit ?? corrected_advice ?? row?.culprit;
}

async function withHash(bytes: Uint8Array): Promise<HashedDump> {
  return { bytes, sha256: await sha256Hex(bytes) };
}

function scenarioIdByHash(lab: Lab, sha256: string): string | null {
  return listedScenarios(lab).find((listed) => listed.sha256 === sha256)?.id ?? null;
}

/** Returns both dumps' labs if their magics belong to different labs, and otherwise null. */
export function differingLabs(
  registry: Registry,
  [a, b]: readonly [Uint8Array, Uint8Array],
): readonly [LabEntry, LabEntry] | null {
  const [labA, labB] = [findLabByMagic(registry, a), findLabByMagic(registry, b)];
  return labA === null || labB === null || labA === labB ? null : [labA, labB];
}

/**
 * Detects a lab from the first known magic among the dumps. Returns null unless at least one dump
 * parses with its layout.
 */
export async function detectDumpLab(
  registry: Registry,
  dumps: readonly Uint8Array[],
): Promise<Lab | null> {
  if (dumps.some(({ length }) => length > LIMITS.body_bytes)) return null;
  const magicLab = dumps
    .map((dump) => findLabByMagic(registry, dump))
    .find((entry) => entry !== null);
  const lab = (await magicLab?.load()) ?? null;
  return lab !== null && dumps.some((dump) => isDumpOf(lab, dump)) ? lab : null;
}
