import type { DumpInvariant, Invariant } from "../../../src/labs/lab.ts";
import { dumpInvariant, findInvariant } from "../../../src/labs/parts/dump_invariant.ts";
import { MOODS } from "./ring.ts";

/**
 * Invariants hold after every step. Dump invariants can be checked on a single dump. Test both on
 * many random runs.
 */

export const invariants: readonly Invariant[] = [
  { id: "one-holder", statement: "At most one station holds the token." },
];

interface Dump {
  readonly stations: readonly { readonly mood: number }[];
}

const HOLDING = MOODS.indexOf("Holding");

export const dumpInvariants: readonly DumpInvariant[] = [
  dumpInvariant<Dump>(findInvariant(invariants, "one-holder"), function* ({ stations }) {
    const holding = stations.filter(({ mood }) => mood === HOLDING).length;
    if (holding > 1) yield `${holding} stations`;
  }),
];
