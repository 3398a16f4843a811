import { Comparer } from "../../front_door/compare.ts";
import {
  baselineOfPeers,
  comparePeers,
  differenceIn,
  namePeers,
} from "../../front_door/compare_peers.ts";
import { groupOutputs } from "../../front_door/group_outputs.ts";
import { REGISTRY } from "../../labs/registry.ts";
import {
  describeCross,
  describeSwapped,
  sidesOfDifference,
} from "../../report/exam/cross_words.ts";
import type { FileSet } from "../model/packed_files.ts";
import type { GroupedFiles, InputFile } from "./protocol.ts";

/** Compares more than two files as `assay diff A B C` does. */
export async function groupFiles(
  input: Omit<FileSet, "files"> & { readonly files: readonly InputFile[] },
): Promise<GroupedFiles> {
  const peers = namePeers(input.files);
  const context = { registry: REGISTRY, arePeers: true, isLenient: true };
  const comparer = await Comparer.of({ ...input, layout: input.layouts }, context);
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
