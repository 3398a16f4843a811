import { formatU64, type U64 } from "../../base/u64.ts";
import type { Layout } from "../../dumps/layout/layout.ts";
import { HI, LO } from "../kernel/splitmix64.ts";
import type { Observer } from "../parts/events.ts";
import { Cluster, LEADER, VALUES } from "./cluster.ts";
import { keyText } from "./key_slots.ts";
import { allEntries, type Entry, layout, type Snapshot } from "./layout.ts";
import { layoutWithEntries } from "./map_orders.ts";
import type { KvParameters } from "./parameters.ts";
import type { Rules } from "./rules.ts";

type Draw = "kind" | "key" | "value";
type Part = "cut" | "heal" | "operation";

/** An interpretation of docs/specification/kv.md, "Workload", correct or wrong. Draws are u64s. */
export interface WorkloadVariant {
  /** The purpose of each of an operation's three random draws, in order. */
  readonly draws: readonly Draw[];
  /** Converts a draw to an operation kind, 0 .. 3. */
  readonly kind: (draw: bigint) => bigint;
  readonly deletes: (kind: number) => boolean;
  /** Converts a draw to a key number. If that is negative, the key's name has a minus sign. */
  readonly key: (draw: bigint, keys: bigint) => bigint;
  /** Converts a draw to a value, of which the lower 64 bits are written. */
  readonly value: (draw: bigint) => bigint;
  /** The phases of an iteration, in order. */
  readonly parts: readonly Part[];
  /** What happens to an operation without a quorum. */
  readonly failed: "stays" | "is-proposed-again" | "is-withdrawn";
}

/**
 * Negative keys are stored under substitute numbers, counting down from this. Real keys are lower.
 */
const FIRST_SUBSTITUTE_KEY = 0xffff_ffff;
const MODULUS = BigInt(VALUES);

export const CORRECT_WORKLOAD: WorkloadVariant = {
  draws: ["kind", "key", "value"],
  kind: (draw) => draw >> 62n,
  deletes: (kind) => kind === 3,
  key: (draw, keys) => draw % keys,
  value: (draw) => draw % MODULUS,
  parts: ["cut", "heal", "operation"],
  failed: "stays",
};

/** Derives a workload from a cluster's rules, so that known bugs combine with misreadings. */
function workloadOf({ kindIsHighBits, firstDeletingKind, valueIsReduced }: Rules): WorkloadVariant {
  return {
    ...CORRECT_WORKLOAD,
    ...(kindIsHighBits ? {} : { kind: (draw) => draw & 3n }),
    ...(valueIsReduced ? {} : { value: (draw) => draw }),
    deletes: (kind) => kind >= firstDeletingKind,
  };
}

interface Operation {
  readonly is_put: boolean;
  readonly key: number;
  readonly value: U64;
}

/** A cluster that misreads the workload. It only tests hypotheses, so it needn't be fast. */
export class MisreadCluster extends Cluster {
  private readonly variant: WorkloadVariant;
  /** The operation that missed a quorum, if this variant proposes it again. */
  private failed: Operation | null = null;
  /** Maps each negative key to its substitute number, because KeySlots can't hold negatives. */
  private readonly negative = new Map<number, number>();

  constructor(
    parameters: KvParameters,
    options: { rules?: Rules; observer?: Observer | undefined },
    variant: Partial<WorkloadVariant>,
  ) {
    super(parameters, options);
    this.variant = { ...workloadOf(this.rules), ...variant };
  }

  /** The snapshot layout, with substitute numbers changed back to the negative keys. */
  get layout(): Layout<Snapshot> {
    if (this.negative.size === 0) return layout;
    const names = new Map([...this.negative].map(([key, slot]) => [keyText(slot), keyText(key)]));
    const renamed = (snapshot: Snapshot): Entry[] =>
      allEntries(snapshot)
        .map((entry) => ({ ...entry, key: names.get(entry.key) ?? entry.key }))
        .sort((a, b) => (a.key < b.key ? -1 : 1));
    return layoutWithEntries(renamed)[0];
  }

  override step(): void {
    for (const part of this.variant.parts) this.run(part);
    this.op_index++;
  }

  override stepUntilHealed(): void {
    const { parts } = this.variant;
    for (const part of parts.slice(0, parts.indexOf("heal") + 1)) this.run(part);
    this.op_index++;
  }

  private run(part: Part): void {
    const { workload, cut, cut_from, cut_until } = this.parameters;
    if (part === "operation") this.operate();
    else if (workload !== "partition") return;
    else if (part === "heal") {
      if (this.op_index === cut_until) this.heal();
    } else if (this.op_index === cut_from) this.partitioned = new Set(cut?.map(({ id }) => id));
  }

  private operate(): void {
    const operation = this.failed ?? this.drawOperation();
    const { is_put, key, value } = operation;
    this.log.append(is_put, this.keys.slotOf(this.slotNumberOf(key)), value.hi, value.lo);
    const committed = this.propose();
    this.observer?.({
      kind: "proposed",
      tick: this.op_index,
      node: LEADER,
      operation: is_put ? "Put" : "Del",
      key: keyText(key),
      value: is_put ? formatU64(value) : null,
      committed,
    });
    const { failed } = this.variant;
    this.failed = failed === "is-proposed-again" && !committed ? operation : null;
    if (failed === "is-withdrawn" && !committed) this.withdraw();
  }

  private slotNumberOf(key: number): number {
    if (key >= 0) return key;
    const number = this.negative.get(key) ?? FIRST_SUBSTITUTE_KEY - this.negative.size;
    this.negative.set(key, number);
    return number;
  }

  private drawOperation(): Operation {
    const { draws, kind, deletes, key, value } = this.variant;
    const drawn = { kind: 0n, key: 0n, value: 0n };
    const isPut = (): boolean => !deletes(Number(kind(drawn.kind)));
    for (const what of draws) {
      if (what !== "value" || isPut() || this.rules.alwaysThreeDraws) drawn[what] = this.draw();
    }
    return {
      is_put: isPut(),
      key: Number(key(drawn.key, BigInt(this.parameters.keys))),
      value: u64Of(value(drawn.value)),
    };
  }

  private draw(): bigint {
    this.generator.next();
    const { out } = this.generator;
    const [hi, lo] = [out[HI] as number, out[LO] as number];
    return (BigInt(hi >>> 0) << 32n) | BigInt(lo >>> 0);
  }

  /** Removes the last entry from the logs that have it. */
  private withdraw(): void {
    const index = this.log.length;
    for (const replica of this.replicas) {
      if (replica.log_length === index) replica.log_length--;
    }
    this.log.length--;
  }
}

function u64Of(value: bigint): U64 {
  const whole = BigInt.asUintN(64, value);
  return { hi: Number(whole >> 32n), lo: Number(whole & 0xffff_ffffn) };
}

/** Scales a draw to 0 .. keys - 1 by multiplication, which some programmers prefer to `%`. */
export function scaleToRange(draw: bigint, keys: bigint): bigint {
  return (draw * keys) >> 64n;
}
