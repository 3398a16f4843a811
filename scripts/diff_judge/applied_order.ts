import type { FilesCause } from "../../src/files/diff/layout/causes/files_cause.ts";
import type { OrderName } from "../../src/files/diff/layout/causes/named_orders.ts";
import type { Leaf, ParseResult } from "./read_values.ts";

type Key = bigint | string;
/** Keys by the path of their list. */
type Lists = ReadonlyMap<string, Key[]>;
type OrderCause = Extract<FilesCause, { kind: "element-order" }>;

/**
 * Whether only the order of some lists differs, and whether both files have them in the orders that
 * the cause names.
 */
export function isOrderCauseTrue(
  { fields: [list = ""], key, expected, actual }: OrderCause,
  parsedFiles: readonly [ParseResult, ParseResult],
): boolean {
  const [inExpected, inActual] = parsedFiles.map(({ leaves }) => withoutIndexes(leaves, list));
  const lists = parsedFiles.map(({ leaves }) => keysIn(leaves, list, key)) as [Lists, Lists];
  // Several lists may share the name. Skip lists inside moved elements, which only differ because
  // their parent moved.
  const differing = [...lists[0]].filter(
    ([path, keys]) => String(keys) !== String(lists[1].get(path)),
  );
  const moved = differing
    .filter(([path]) => !differing.some(([outer]) => path.startsWith(`${outer}[`)))
    .map(([path, keys]) => [keys, lists[1].get(path) ?? []] as const);
  const areSorted = (side: 0 | 1, order: OrderName | null) =>
    order === null || moved.every((keys) => isSorted(keys[side], order));
  return inExpected === inActual && areSorted(0, expected) && areSorted(1, actual);
}

/**
 * All compared fields as a sorted string without the list's indexes, so that element order doesn't
 * matter.
 */
function withoutIndexes(leaves: readonly Leaf[], list: string): string {
  const index = new RegExp(`(^|\\.)${list}\\[\\d+\\]`, "g");
  const compared = leaves.filter(({ ignored }) => ignored === null);
  return compared
    .map(({ path, raw }) => `${path?.replaceAll(index, `$1${list}[]`)}=${raw}`)
    .sort()
    .join();
}

/** The keys of the elements, for each list of this name. */
function keysIn(leaves: readonly Leaf[], list: string, key: string | null): Lists {
  const part = key === null ? "" : `\\.${key}`;
  const element = new RegExp(`^((?:.*\\.)?${list})\\[\\d+\\]${part}$`);
  const lists = new Map<string, Key[]>();
  for (const { path, value, ignored } of leaves) {
    if (ignored !== null) continue;
    const [, name] = element.exec(path ?? "") ?? [];
    if (name === undefined || (typeof value !== "bigint" && typeof value !== "string")) continue;
    lists.set(name, [...(lists.get(name) ?? []), value]);
  }
  return lists;
}

export function isSorted(keys: readonly Key[], order: OrderName): boolean {
  return keys.every((key, i) => i === 0 || isBefore(keys[i - 1] as Key, key, order));
}

export function isBefore(key: Key, otherKey: Key, order: OrderName): boolean {
  switch (order) {
    case "numbers":
      return typeof key === "string" ? Number(key) < Number(otherKey) : key < BigInt(otherKey);
    case "descending":
      return typeof key === "string" ? bytesOf(key) > bytesOf(otherKey) : key > BigInt(otherKey);
    case "text":
      return String(key) < String(otherKey);
    case "unsigned numbers":
      return BigInt.asUintN(64, BigInt(key)) < BigInt.asUintN(64, BigInt(otherKey));
    case "little-endian bytes":
      return reversedHex(BigInt(key)) < reversedHex(BigInt(otherKey));
    case "UTF-8":
      return bytesOf(key) < bytesOf(otherKey);
    case "UTF-16":
      return key < otherKey;
    case "without case":
      return String(key).toLowerCase() < String(otherKey).toLowerCase();
    case "length": {
      const more = String(otherKey).length - String(key).length;
      return more > 0 || (more === 0 && bytesOf(key) < bytesOf(otherKey));
    }
  }
}

function bytesOf(text: Key): string {
  return Buffer.from(String(text)).toString("hex");
}

function reversedHex(value: bigint): string {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt.asUintN(64, value));
  return bytes.toString("hex");
}
