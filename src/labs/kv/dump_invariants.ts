import type { DumpInvariant } from "../lab.ts";
import { dumpInvariant, numberIn, quoteDumpText } from "../parts/dump_invariant.ts";

interface Entry {
  readonly key: string;
  readonly value_len: number;
  readonly value: bigint;
}

interface Dump {
  readonly commit_index: bigint;
  readonly current_term: bigint;
  readonly live_keys: number;
  readonly entries: readonly Entry[];
}

const VALUES = 10_000n;
const VALUE_BYTES = 8;

function perEntry(
  id: string,
  statement: string,
  violations: (entry: Entry, before: Entry | undefined) => Iterable<string>,
): DumpInvariant {
  return dumpInvariant<Dump>({ id, statement }, function* ({ entries }) {
    for (const [index, entry] of entries.entries()) {
      for (const violation of violations(entry, entries[index - 1]))
        yield `entries[${index}]: ${violation}`;
    }
  });
}

/** The invariants in docs/specification/kv.md that can be checked on a snapshot alone. */
export const dumpInvariants: readonly DumpInvariant[] = [
  dumpInvariant<Dump>(
    { id: "term-is-one", statement: "current_term is 1." },
    function* ({ current_term }) {
      if (current_term !== 1n) yield `current_term is ${current_term}`;
    },
  ),
  dumpInvariant<Dump>(
    {
      id: "live-keys-committed",
      statement:
        "Each live key was put by a committed entry of its own: live_keys <= commit_index.",
    },
    function* ({ live_keys, commit_index }) {
      if (BigInt(live_keys) <= commit_index) return;
      yield `live_keys ${live_keys} is above commit_index ${commit_index}`;
    },
  ),
  perEntry(
    "keys-ascending",
    "Keys are in strictly ascending byte order.",
    function* (entry, before) {
      // Each character of a key is one byte, so comparing strings compares bytes.
      if (before === undefined || before.key < entry.key) return;
      yield `${quoteDumpText(entry.key)} comes after ${quoteDumpText(before.key)}`;
    },
  ),
  perEntry(
    "key-is-numbered",
    "A key is k and a decimal number without leading zeros.",
    function* ({ key }) {
      if (numberIn(key, "k") === null) yield `the key is ${quoteDumpText(key)}`;
    },
  ),
  perEntry("value-has-eight-bytes", "A value is a u64: value_len is 8.", function* ({ value_len }) {
    if (value_len !== VALUE_BYTES) yield `value_len is ${value_len}`;
  }),
  perEntry("value-is-reduced", "A value is below 10000.", function* ({ value }) {
    if (value >= VALUES) yield `the value is ${value}`;
  }),
];
