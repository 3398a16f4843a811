export type NumberType = "f4" | "f8" | "integer";

/** How far two floats may be apart. They agree if they are within any one of the bounds. */
export interface Tolerance {
  /** A fraction of the larger magnitude. */
  readonly relative?: number;
  readonly absolute?: number;
  /** Units in the last place: steps between adjacent floats. */
  readonly ulp?: number;
}

/**
 * The distance between two floats in each measure; infinite if only one is finite, or if they are
 * different non-finite values.
 */
export type Distance = Required<Tolerance>;

export const NO_DISTANCE: Distance = { relative: 0, absolute: 0, ulp: 0 };

/** The distance of one pair of floats. */
export interface PairDistance extends Distance {
  /** The type in which they were compared. */
  readonly type: NumberType;
}

export const TOLERANCE_FORMS = "rel=1e-9, abs=0.001 or ulp=4";

const MEASURES = { rel: "relative", abs: "absolute", ulp: "ulp" } as const;
const BOUND = /^(rel|abs|ulp)=((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)$/i;

/**
 * Reads bounds such as `rel=1e-9`. Returns null if one is malformed, or if a measure is given
 * twice.
 */
export function readTolerance(bounds: readonly string[]): Tolerance | null {
  const tolerance: { -readonly [measure in keyof Tolerance]: number } = {};
  for (const text of bounds) {
    const [, name, number] = BOUND.exec(text.trim()) ?? [];
    if (name === undefined || !Number.isFinite(Number(number))) return null;
    const measure = MEASURES[name.toLowerCase() as keyof typeof MEASURES];
    if (measure in tolerance) return null;
    tolerance[measure] = Number(number);
  }
  return tolerance;
}

/** Picks a type that holds both numbers exactly, so that rounding can't hide their distance. */
export function widerType(
  value: number,
  type: NumberType | undefined,
  otherValue: number,
  otherType: NumberType | undefined,
): NumberType {
  if (type === "integer" && otherType === "integer") return "integer";
  if (type === "f8" || otherType === "f8") return "f8";
  return Math.fround(value) === value && Math.fround(otherValue) === otherValue ? "f4" : "f8";
}

export function distanceOf(a: number, b: number, type: NumberType): PairDistance {
  if (a === b || Object.is(a, b)) return { ...NO_DISTANCE, type };
  if (!Number.isFinite(a) || !Number.isFinite(b)) {
    return { relative: Infinity, absolute: Infinity, ulp: Infinity, type };
  }
  const absolute = Math.abs(a - b);
  const relative = absolute / Math.max(Math.abs(a), Math.abs(b));
  return { relative, absolute, ulp: stepsBetween(a, b, type), type };
}

export function maxDistance(a: Distance, b: Distance): Distance {
  if (b.relative <= a.relative && b.absolute <= a.absolute && b.ulp <= a.ulp) return a;
  return {
    relative: Math.max(a.relative, b.relative),
    absolute: Math.max(a.absolute, b.absolute),
    ulp: Math.max(a.ulp, b.ulp),
  };
}

export function isWithinTolerance(distance: Distance, tolerance: Tolerance): boolean {
  const { relative = -1, absolute = -1, ulp = -1 } = tolerance;
  return distance.relative <= relative || distance.absolute <= absolute || distance.ulp <= ulp;
}

const FLOAT32_EPSILON = 2 ** -23;

/**
 * Whether a distance exceeds a bound by no more than the error of rounding two decimals to floats.
 * For example, 19.99 and 20.00 are 0.010000000000001563 apart.
 */
export function missesByRounding(distance: PairDistance, tolerance: Tolerance): boolean {
  const { relative = 0, absolute = 0 } = tolerance;
  const relativeError = distance.type === "f4" ? FLOAT32_EPSILON : Number.EPSILON;
  const magnitude = distance.absolute / distance.relative;
  // A bound below the error is too tight for these floats, rather than narrowly missed.
  const isNear = (measured: number, bound: number, error: number) =>
    error < bound && measured - bound <= error;
  return (
    isNear(distance.relative, relative, relativeError) ||
    isNear(distance.absolute, absolute, relativeError * magnitude)
  );
}

const BITS = new DataView(new ArrayBuffer(16));

/**
 * Counts the ulps between two floats. A float's magnitude bits, read as an integer, are its
 * distance from zero in ulps.
 */
function stepsBetween(a: number, b: number, type: NumberType): number {
  const sign = a < 0 === b < 0 ? -1 : 1;
  if (type === "f4") {
    BITS.setFloat32(0, Math.abs(a));
    BITS.setFloat32(8, Math.abs(b));
    return Math.abs(BITS.getUint32(0) + sign * BITS.getUint32(8));
  }
  BITS.setFloat64(0, Math.abs(a));
  BITS.setFloat64(8, Math.abs(b));
  const high = BITS.getUint32(0) + sign * BITS.getUint32(8);
  const low = BITS.getUint32(4) + sign * BITS.getUint32(12);
  return Math.abs(high * 2 ** 32 + low);
}
