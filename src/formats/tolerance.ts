export type NumberType = "f4" | "f8" | "integer";

/** How far two floats may be apart. They agree if they are within any one of the bounds. */
export interface Tolerance {
  /** A fraction of the larger magnitude. */
  readonly relative?: number;
  readonly absolute?: number;
  /** Units in the last place: steps between adjacent floats. */
  readonly ulp?: number;
}

/** How far two floats are apart, in each measure. All are infinite if one float is NaN or infinite, and the other isn't the same. */
export type Distance = Required<Tolerance>;

export const TOLERANCE_FORMS = "rel=1e-9, abs=0.001 or ulp=4";

const MEASURES = { rel: "relative", abs: "absolute", ulp: "ulp" } as const;
const BOUND = /^(rel|abs|ulp)=((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)$/i;

/** Reads bounds such as `rel=1e-9`. Returns null if one is malformed, or if a measure is given twice. */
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

export function distanceOf(one: number, other: number, type: NumberType): Distance {
  if (one === other || Object.is(one, other)) return { relative: 0, absolute: 0, ulp: 0 };
  if (!Number.isFinite(one) || !Number.isFinite(other)) {
    return { relative: Infinity, absolute: Infinity, ulp: Infinity };
  }
  const absolute = Math.abs(one - other);
  const relative = absolute / Math.max(Math.abs(one), Math.abs(other));
  const [[high, low], [otherHigh, otherLow]] = [rankOf(one, type), rankOf(other, type)];
  return { relative, absolute, ulp: Math.abs((high - otherHigh) * 2 ** 32 + (low - otherLow)) };
}

export function isWithinTolerance(distance: Distance, tolerance: Tolerance): boolean {
  const { relative = -1, absolute = -1, ulp = -1 } = tolerance;
  return distance.relative <= relative || distance.absolute <= absolute || distance.ulp <= ulp;
}

const BITS = new DataView(new ArrayBuffer(8));

/** How many floats lie between zero and `value`, as two 32-bit halves that both carry its sign. */
function rankOf(value: number, type: NumberType): readonly [high: number, low: number] {
  const sign = Math.sign(value);
  if (type === "f4") {
    BITS.setFloat32(0, Math.abs(value));
    return [0, sign * BITS.getUint32(0)];
  }
  BITS.setFloat64(0, Math.abs(value));
  return [sign * BITS.getUint32(0), sign * BITS.getUint32(4)];
}
