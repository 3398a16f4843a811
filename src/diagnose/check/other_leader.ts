import { readDumpObject } from "../../dumps/layout/read_dump.ts";
import type { KindDifferences, Lab } from "../../labs/lab.ts";

/** The leaders of two dumps that differ in nothing else. */
export interface OtherLeader {
  readonly expected: number;
  readonly actual: number;
}

/** null unless another node leads, the others have the same roles, and only fields that follow from that differ. */
export function findOtherLeader(
  { leadership, layout }: Lab,
  dumps: readonly [expected: Uint8Array, actual: Uint8Array | null],
  kinds: readonly KindDifferences[] | null,
): OtherLeader | null {
  if (leadership === undefined || !kinds?.some(({ kind }) => kind === leadership.role)) return null;
  const followsFromLeader = ({ kind, is_permuted }: KindDifferences) =>
    kind === leadership.role ? is_permuted : leadership.kinds.includes(kind);
  if (!kinds.every(followsFromLeader)) return null;
  const [expected, actual] = dumps.map((bytes) => {
    const dump = bytes && readDumpObject(layout, bytes);
    const leaders = dump ? leadership.leadersIn(dump) : [];
    return leaders.length === 1 ? leaders[0] : undefined;
  });
  if (expected === undefined || actual === undefined || expected === actual) return null;
  return { expected, actual };
}
