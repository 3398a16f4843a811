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
import { type ComparerInput, comparerFor } from "./file_comparer.ts";
import type { GroupedFiles, InputFile } from "./protocol.ts";

/** Compares more than two files as `assay diff A B C` does. */
export async function groupFiles(
  input: ComparerInput & { readonly files: readonly InputFile[] },
): Promise<GroupedFiles> {
  const peers = namePeers(input.files);
  const comparer = await comparerFor(peers, input, { arePeers: true, isLenient: true });
  const grouping = await groupOutputs(peers, async (a, b) =>
    differenceIn(await comparePeers(comparer, a, b)),
  );
  comparer.confirmMatch();
  const indexOf = (name: string) => peers.findIndex((peer) => peer.name === name);
  const pairs = grouping.differences.map((difference) => {
    const [a, b] = sidesOfDifference(difference);
    const indexes = [indexOf(a), indexOf(b)] as const;
    return { label: `${a} and ${b}`, indexes, swappedVerdict: describeSwapped(difference) };
  });
  const baseline = await baselineOfPeers(comparer, peers);
  return { sentences: describeCross({ ...grouping, ...baseline }), pairs };
}
