import { byCodePoints } from "../../../../base/text/code_points.ts";
import { isIntegerValue } from "../../../formats/kaitai/expressions/arithmetic.ts";
import {
  EnumValue,
  FloatValue,
  type LayoutValue,
} from "../../../formats/kaitai/expressions/layout_value.ts";

export type ElementKey = number | bigint | string;

/** The value as a key; null if it can't be sorted. */
export function toElementKey(value: LayoutValue): ElementKey | null {
  if (typeof value === "string" || isIntegerValue(value)) return value;
  if (value instanceof EnumValue) return value.value;
  return value instanceof FloatValue ? value.value : null;
}

export interface NamedOrder {
  readonly name: OrderName;
  readonly compare: (a: ElementKey, b: ElementKey) => number;
}

export type OrderName =
  | "numbers"
  | "text"
  | "unsigned numbers"
  | "little-endian bytes"
  | "descending"
  | "UTF-8"
  | "UTF-16"
  | "without case"
  | "length";

function byValue(a: ElementKey, b: ElementKey): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

const BITS = 64;

function isInteger(key: ElementKey): key is number | bigint {
  return typeof key === "bigint" || Number.isSafeInteger(key);
}

/** Compares numbers byte by byte from the lowest, as memcmp does with little-endian numbers. */
function byBytes(a: ElementKey, b: ElementKey): number {
  // Not defined for fractions.
  if (!(isInteger(a) && isInteger(b))) return Number.NaN;
  let [x, y] = [a, b].map((key) => BigInt.asUintN(BITS, BigInt(key))) as [bigint, bigint];
  for (; x !== y; x >>= 8n, y >>= 8n) {
    const order = Number(x & 255n) - Number(y & 255n);
    if (order !== 0) return order;
  }
  return 0;
}

function byUtf8(a: ElementKey, b: ElementKey): number {
  return byCodePoints(String(a), String(b));
}

const NUMBER_ORDERS: readonly NamedOrder[] = [
  { name: "numbers", compare: byValue },
  { name: "text", compare: (a, b) => byValue(String(a), String(b)) },
  {
    name: "unsigned numbers",
    compare: (a, b) => (Number(a) < 0 === Number(b) < 0 ? byValue(a, b) : byValue(b, a)),
  },
  { name: "little-endian bytes", compare: byBytes },
  { name: "descending", compare: (a, b) => byValue(b, a) },
];

const TEXT_ORDERS: readonly NamedOrder[] = [
  { name: "UTF-8", compare: byUtf8 },
  { name: "UTF-16", compare: byValue },
  { name: "numbers", compare: (a, b) => Number(a) - Number(b) },
  {
    name: "without case",
    compare: (a, b) => byValue(String(a).toLowerCase(), String(b).toLowerCase()),
  },
  {
    name: "length",
    compare: (a, b) => String(a).length - String(b).length || byUtf8(a, b),
  },
  { name: "descending", compare: (a, b) => byUtf8(b, a) },
];

/** Narrows down the sort orders that a stream of keys follows. */
export class SortOrderDetector {
  private left: readonly NamedOrder[] | null = null;
  private last: ElementKey | null = null;

  /** Adds the next key. Pass null to start a new list. */
  add(key: ElementKey | null): void {
    const { last } = this;
    this.last = key;
    if (key === null) return;
    this.left ??= typeof key === "string" ? TEXT_ORDERS : NUMBER_ORDERS;
    if (last === null) return;
    for (const order of this.left) {
      // Negate `< 0`, so that NaN also rules out the order.
      if (!(order.compare(last, key) < 0))
        this.left = this.left.filter((candidate) => candidate !== order);
    }
  }

  get isUnsorted(): boolean {
    return this.left?.length === 0;
  }

  get orders(): readonly OrderName[] {
    return (this.left ?? []).map(({ name }) => name);
  }
}
