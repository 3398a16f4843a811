import { areEqual } from "../../base/bytes.ts";
import {
  baselineOfPeers,
  comparePeers,
  differenceIn,
  namePeers,
} from "../../exam/cross/compare_peers.ts";
import {
  describeCross,
  describeSwapped,
  sidesOfDifference,
} from "../../exam/cross/cross_messages.ts";
import { groupOutputs } from "../../exam/cross/group_outputs.ts";
import { type ComparerInput, comparerFor, INEXACT } from "./file_comparer.ts";
import type { GroupedFiles, InputFile } from "./protocol.ts";

/** Compares more than two files as `assay diff A B C` does. */
export async function groupFiles(
  input: ComparerInput & { readonly files: readonly InputFile[] },
): Promise<GroupedFiles> {
  const peers = namePeers(input.files);
  const comparer = await comparerFor(peers, input, { arePeers: true, isLenient: true });
  const inexact: (readonly [string, string])[] = [];
  const grouping = await groupOutputs(peers, async (a, b) => {
    const difference = differenceIn(await comparePeers(comparer, a, b));
    if (difference === null && !areEqual(a.bytes, b.bytes)) inexact.push([a.name, b.name]);
    return difference;
  });
  comparer.confirmMatch();
  const indexOf = (name: string) => peers.findIndex((peer) => peer.name === name);
  const pairOf = ([a, b]: readonly [string, string], swappedVerdict: string | null = null) =>
    ({ label: `${a} and ${b}`, indexes: [indexOf(a), indexOf(b)], swappedVerdict }) as const;
  const pairs = grouping.differences.map((difference) =>
    pairOf(sidesOfDifference(difference), describeSwapped(difference)),
  );
  const baseline = await baselineOfPeers(comparer, peers);
  const [headline, ...details] = describeCross({ ...grouping, ...baseline });
  const lines = [inexact.length > 0 ? `${headline} (${INEXACT})` : `${headline}`, ...details];
  const names = input.files.map(({ name }) => name);
  return {
    whole: { verdict: pairs.length === 0 ? "match" : "mismatch", lines, names },
    pairs: [...pairs, ...inexact.map((pair) => pairOf(pair))],
  };
}
