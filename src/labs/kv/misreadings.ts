import type { Misreading } from "../parts/bug.ts";
import { REMAINDERS, type Remainder, signedRemainder } from "../parts/remainders.ts";
import { VALUES } from "./cluster.ts";
import { CORRECT_WORKLOAD, scaleToRange, type WorkloadVariant } from "./misread_cluster.ts";

export interface WorkloadMisreading extends Misreading {
  readonly variant: Partial<WorkloadVariant>;
}

type Row = readonly [
  id: string,
  where: string,
  sentence: string,
  variant: Partial<WorkloadVariant>,
];

/** Wrong ways to reduce a draw modulo a divisor. `how` completes "computed from r2 …". */
const WRONG_REMAINDERS: readonly (readonly [
  id: string,
  how: string,
  remainder: WorkloadVariant["key"],
])[] = [
  ["of-signed", "read as signed, so it may be negative", remainderBy(signedRemainder)],
  ...REMAINDERS.map(
    ([id, how, remainder]) =>
      [id === "of-signed" ? "of-magnitude" : id, how, remainderBy(remainder)] as const,
  ),
];

/** Adapts a remainder function on 32-bit halves to take a bigint. */
function remainderBy(remainder: Remainder): WorkloadVariant["key"] {
  return (draw, divisor) =>
    BigInt(remainder(Number(draw >> 32n), Number(draw & 0xffff_ffffn), Number(divisor)));
}

const KIND_MISREADINGS: readonly Row[] = [
  ...[0, 1, 2].map(
    (deleting): Row => [
      `kind-${deleting}-deletes`,
      "kind",
      `Kind ${deleting} is Del, and the other three are Put.`,
      { deletes: (kind) => kind === deleting },
    ],
  ),
  ...[61, 60, 32].map(
    (shift): Row => [
      `kind-of-bits-from-${shift}`,
      "kind",
      `The kind is (r1 >> ${shift}) & 3.`,
      { kind: (draw) => (draw >> BigInt(shift)) & 3n },
    ],
  ),
];

const KEY_MISREADINGS: readonly Row[] = [
  ...WRONG_REMAINDERS.map(
    ([id, how, key]): Row => [
      `key-${id}`,
      "key",
      `The key number is computed from r2 ${how}.`,
      { key },
    ],
  ),
  [
    "key-by-multiplication",
    "key",
    "The key number is the upper 64 bits of r2 * keys instead of r2 % keys.",
    { key: scaleToRange },
  ],
];

const VALUE_MISREADINGS: readonly Row[] = [
  ...WRONG_REMAINDERS.map(
    ([id, how, remainder]): Row => [
      `value-${id}`,
      "value",
      `The value is computed from r3 ${how}.`,
      { value: (draw) => remainder(draw, BigInt(VALUES)) },
    ],
  ),
  [
    "value-from-one",
    "value",
    `A value is 1 .. ${VALUES}, one more than it should be.`,
    { value: (draw) => CORRECT_WORKLOAD.value(draw) + 1n },
  ],
];

const DRAW_MISREADINGS = (
  [
    ["kind", "value", "key"],
    ["key", "kind", "value"],
    ["key", "value", "kind"],
    ["value", "kind", "key"],
    ["value", "key", "kind"],
  ] as const
).map(
  (draws): Row => [
    `draws-${draws.join("-")}`,
    "draws",
    `An operation draws its ${draws[0]} first, then its ${draws[1]}, then its ${draws[2]}.`,
    { draws },
  ],
);

const ITERATION_MISREADINGS: readonly Row[] = [
  [
    "cut-after-operation",
    "cut_from",
    "The cut begins after operation cut_from, not before it.",
    { parts: ["heal", "operation", "cut"] },
  ],
  [
    "heal-after-operation",
    "cut_until",
    "heal() comes after operation cut_until, not before it.",
    { parts: ["cut", "operation", "heal"] },
  ],
  [
    "cut-and-heal-after-operation",
    "step",
    "The cut begins after operation cut_from, and heal() comes after operation cut_until.",
    { parts: ["operation", "cut", "heal"] },
  ],
];

const FAILURE_MISREADINGS: readonly Row[] = [
  [
    "failed-operation-again",
    "propose",
    "An operation without a quorum is proposed again in the next iteration, instead of a new one.",
    { failed: "is-proposed-again" },
  ],
  [
    "failed-entry-withdrawn",
    "propose",
    "An entry without a quorum is removed from the logs, and the next entry gets its idx.",
    { failed: "is-withdrawn" },
  ],
];

const inSection =
  (section: string) =>
  ([id, where, sentence, variant]: Row): WorkloadMisreading => ({
    id,
    sentence,
    where,
    section: `kv.md, "${section}"`,
    variant,
  });

/** Misreadings of docs/specification/kv.md that no source mutation can simulate. */
export const misreadings: readonly WorkloadMisreading[] = [
  ...[
    ...KIND_MISREADINGS,
    ...KEY_MISREADINGS,
    ...VALUE_MISREADINGS,
    ...DRAW_MISREADINGS,
    ...ITERATION_MISREADINGS,
  ].map(inSection("Workload")),
  ...FAILURE_MISREADINGS.map(inSection("Operations")),
];
