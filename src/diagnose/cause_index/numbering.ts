import { textSha256 } from "../../base/sha256.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { mutationsOf } from "../../labs/mutations/index.ts";
import { type Hypothesis, hypothesesOf } from "../hypotheses/hypotheses.ts";

/** Maps the numbers in a lab's cause index to hypotheses. */
export interface IndexNumbering {
  /** Sorted by id, so that reordering the source code doesn't invalidate the index. */
  readonly hypotheses: readonly Hypothesis[];
  /** The same hypotheses in search order. */
  readonly searched: readonly Hypothesis[];
  readonly sha256: string;
}

const numberings = new WeakMap<Lab, IndexNumbering>();

export async function numberingOf(lab: Lab): Promise<IndexNumbering> {
  const known = numberings.get(lab);
  if (known !== undefined) return known;
  const { bugs, changes } = await hypothesesOf(lab);
  const ofKind = (kind: string) => bugs.filter(({ part }) => part.of === kind);
  const searched = [...ofKind("encoding"), ...ofKind("rules"), ...changes];
  const hypotheses = searched.toSorted((a, b) => (a.id < b.id ? -1 : 1));
  // Mutation ids contain a hash of the mutated code, ignoring comments. Including them
  // makes an edit to the simulation invalidate the index.
  const mutations = await mutationsOf(lab);
  const code = Array.from({ length: mutations?.count ?? 0 }, (_, i) =>
    mutations?.idOf(i + 1),
  ).sort();
  const classes = hypotheses.map(({ id, changes }) => `${id} ${changes}`);
  const numbering = { hypotheses, searched, sha256: await textSha256(`${classes} ${code}`) };
  numberings.set(lab, numbering);
  return numbering;
}

/** Hashes the inputs of a scenario's index. An index with a different fingerprint is stale. */
export async function computeIndexFingerprint(scenario: Scenario): Promise<string> {
  const { sha256 } = await numberingOf(scenario.lab);
  const relatives = scenario.relatives().map((other) => other.scenario.query);
  return textSha256(JSON.stringify([sha256, scenario.query, scenario.listed?.sha256, relatives]));
}
