import type { Lab, Scenario } from "../labs/lab.ts";
import type { Case, Exam, SharedProperty } from "../report/exam/exam.ts";

/**
 * Looks for a property that all failing cases share, and most passing ones lack. It needs no run and none of a protocol's rules, so it can
 * point to mistakes of porting that lie outside the simulation.
 */

export interface ExaminedScenario {
  readonly scenario: Scenario;
  readonly result: Case;
  /** The size of its expected dump, if a suite lists it. */
  readonly size_bytes?: number | undefined;
}

/** A property, and its value in a case that has it. The value is null if the case lacks it, and undefined if that is unknown. */
interface Property {
  readonly what: Pick<SharedProperty, "kind" | "flag" | "bits">;
  valueIn(testCase: ExaminedScenario): string | null | undefined;
}

/** Where integers of 32 and 64 bits, signed or not, and doubles end. */
const BOUNDS = [31, 32, 53, 63];
/** In a dump of such a length modulo 64, SHA-256's padding just fits its block, or needs another. */
const PADDED = { block: 64, from: 55 };
/** Fewer values may share a property by chance. */
const MIN_VALUES = 3;

/** The member of an exam; none if its failures share no property. */
export function findSharedProperty(
  lab: Lab,
  examined: readonly ExaminedScenario[],
): Pick<Exam, "shared_property"> {
  const failing = examined.filter((testCase) => !hasPassed(testCase));
  if (failing.length < MIN_VALUES) return {};
  const hasWrongDump = failing.some(({ result }) => showsWrongDump(result));
  const [sharedProperty] = [...largeNumbers(lab), ...(hasWrongDump ? [] : [DUMP_LENGTH])]
    .flatMap((property) => weigh(property, examined, failing) ?? [])
    // The sort is stable, so the lowest of equal bounds stays first.
    .sort((a, b) => a.having - b.having);
  return sharedProperty === undefined ? {} : { shared_property: sharedProperty };
}

function weigh(
  { what, valueIn }: Property,
  examined: readonly ExaminedScenario[],
  failing: readonly ExaminedScenario[],
): SharedProperty | null {
  const values = failing.map(valueIn);
  if (values.some((value) => value == null) || new Set(values).size < MIN_VALUES) return null;
  const having = examined.filter((testCase) => valueIn(testCase) != null).length;
  const lacking = examined.filter((testCase) => valueIn(testCase) === null).length;
  if (4 * failing.length < having || 2 * lacking <= examined.length) return null;
  return { ...what, failing: failing.length, having, lacking };
}

function largeNumbers({ parameters }: Lab): Property[] {
  return Object.entries(parameters).flatMap(([name, { flag, type }]) =>
    (type.minimum === undefined ? [] : BOUNDS).map((bits) => ({
      what: { kind: "large-number", flag, bits },
      valueIn({ scenario }) {
        const text = scenario.query.find(([parameter]) => parameter === name)?.[1];
        return text !== undefined && BigInt(text) >> BigInt(bits) > 0n ? text : null;
      },
    })),
  );
}

const DUMP_LENGTH: Property = {
  what: { kind: "dump-length" },
  valueIn({ result: { report, cross }, size_bytes }) {
    // Ports with other rules have dumps of other lengths.
    if (cross !== undefined && !cross.baseline?.agreeing.length) return undefined;
    const size = size_bytes ?? report?.expected.size_bytes;
    if (size == null) return undefined;
    return size % PADDED.block >= PADDED.from ? String(size) : null;
  },
};

function hasPassed({ result: { outcome } }: ExaminedScenario): boolean {
  return outcome === "passed" || outcome === "unexpectedly-passed";
}

export function showsWrongDump({ report, dump_fault, cross }: Case): boolean {
  if (cross !== undefined)
    return cross.differences.some((difference) => difference.report !== null);
  return report !== null && report.verdict !== "match" && dump_fault !== "unsupported";
}
