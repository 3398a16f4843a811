import type { Lab, Scenario } from "../../labs/lab.ts";
import { showsWrongDump } from "../case_facts.ts";
import type { Case, Exam, SharedProperty } from "../exam.ts";

/**
 * Looks for a property that all failing cases share and most cases lack, such as a large seed. It
 * needs no extra runs or protocol rules, so it can point to porting bugs outside the simulation.
 */

export interface ExaminedScenario {
  readonly scenario: Scenario;
  readonly result: Case;
  /** The size of the expected dump, if a suite lists it. */
  readonly size_bytes?: number | undefined;
}

/**
 * A property to test. `valueIn` returns the case's relevant value if it has the property, null if
 * it doesn't, and undefined if that is unknown.
 */
interface Property {
  readonly what: Pick<SharedProperty, "kind" | "flag" | "bits">;
  valueIn(testCase: ExaminedScenario): string | null | undefined;
}

/** The powers of two at which numbers overflow or lose precision: i32, u32, double and i64. */
const BOUNDS = [31, 32, 53, 63];
/**
 * If a dump's length modulo 64 is 55 or more, SHA-256's padding only just fits the last block, or
 * needs an extra one.
 */
const PADDED = { block: 64, from: 55 };
/** The fewest distinct failing values to accept. Fewer may share a property by chance. */
const MIN_VALUES = 3;

export function findSharedProperty(
  lab: Lab,
  examined: readonly ExaminedScenario[],
): Pick<Exam, "shared_property"> {
  const failing = examined.filter(({ result }) => result.outcome !== "passed");
  if (failing.length < MIN_VALUES) return {};
  const hasWrongDump = failing.some(({ result }) => showsWrongDump(result));
  const [sharedProperty] = [...largeNumbers(lab), ...(hasWrongDump ? [] : [DUMP_LENGTH])]
    .flatMap((property) => weigh(property, examined, failing) ?? [])
    // Prefer the rarest property. The sort is stable, so the lowest bound wins a tie.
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
  // To rule out a coincidence, a quarter of the cases with the property must fail, and most of the
  // exam's cases must lack it.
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
    // In a cross exam, the size is known only if some port matches Assay's dump.
    if (cross !== undefined && !cross.baseline?.agreeing.length) return undefined;
    const size = size_bytes ?? report?.expected.size_bytes;
    if (size == null) return undefined;
    return size % PADDED.block >= PADDED.from ? String(size) : null;
  },
};
