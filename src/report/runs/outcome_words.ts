import { LIMITS } from "../../base/limits.ts";
import { readDump } from "../../formats/dump/read_dump.ts";
import type { Lab } from "../../labs/lab.ts";

/** Says how a wrong run ends otherwise than the right one; null if only details differ, or if the dump can't be read. */
export function outcomeInWords(lab: Lab, right: Uint8Array, own: Uint8Array | null): string | null {
  const [expected, actual] = [right, own].map((bytes) => {
    const isSmall = bytes !== null && bytes.length <= LIMITS.weighed_dump_bytes;
    const dump = isSmall ? readDump(lab.layout, bytes) : null;
    return dump && lab.outcome?.(dump);
  });
  if (!expected || !actual) return null;
  const [ours, theirs] = [expected, actual].map((clauses) =>
    clauses.filter((_, i) => expected[i] !== actual[i]).join(", and "),
  );
  return ours === "" ? null : `In your dump ${theirs}. In the right one ${ours}.`;
}
