import type {
  EventKind,
  EventRules,
  FoundationDefect,
  FoundationWatcher,
} from "../parts/events.ts";
import {
  findGeneratorDefect,
  GAMMA,
  PROBABILITY_SCALE,
  type RandomSample,
  randomOf,
  toBigInt,
} from "../parts/generator.ts";
import { VALUES } from "./cluster.ts";
import type { KvParameters } from "./parameters.ts";
import { resolve } from "./parameters.ts";

/** Sampling more operations than this adds no information. */
const MAX_OPERATIONS = 60;
const DRAWS_PER_OPERATION = 3;

/** Checks the random numbers behind a program's first operations. */
class WorkloadFoundation implements FoundationWatcher {
  private readonly seed: bigint;
  private readonly keys: bigint;
  private readonly samples: RandomSample[] = [];
  private readonly values: bigint[] = [];
  private operations = 0;

  constructor(values: object) {
    const { seed, keys } = values as KvParameters;
    this.seed = toBigInt(seed);
    this.keys = BigInt(keys);
  }

  take({ operation, key, value }: Readonly<Record<string, unknown>>): void {
    if (this.operations === MAX_OPERATIONS) return;
    const at = DRAWS_PER_OPERATION * this.operations++;
    const isPut = operation === "Put";
    const number = /^k(\d+)$/.exec(String(key))?.[1];
    this.addSample("kind", at, (random) => (random >> 62n !== 3n) === isPut, isPut ? 7_500 : 2_500);
    this.addSample(
      "key",
      at + 1,
      (random) => String(random % this.keys) === number,
      Math.ceil(PROBABILITY_SCALE / Number(this.keys)),
    );
    if (!isPut || !/^\d+$/.test(String(value))) return;
    this.values.push(BigInt(String(value)));
    this.addSample(
      "value",
      at + 2,
      (random) => String(random % BigInt(VALUES)) === value,
      Math.ceil(PROBABILITY_SCALE / VALUES),
    );
  }

  defect(): FoundationDefect | null {
    const defect = findGeneratorDefect(this.samples, this.seed);
    return defect === null || this.isOnlyUsageWrong() ? null : { kind: "generator", ...defect };
  }

  private addSample(use: string, at: number, fits: RandomSample["fits"], chance: number): void {
    this.samples.push({ use, x: this.argument(at), fits, chance });
  }

  /** Returns the splitmix64 input that produces the generator's output number `at`. */
  private argument(at: number): bigint {
    return BigInt.asUintN(64, this.seed + BigInt(at) * GAMMA);
  }

  /**
   * Whether the correct generator yields most of the program's values in some order. If so, the
   * numbers are right and only their use is wrong.
   */
  private isOnlyUsageWrong(): boolean {
    const outputs = new Set<bigint>();
    for (let at = 0; at < (DRAWS_PER_OPERATION + 1) * MAX_OPERATIONS; at++) {
      outputs.add(randomOf(this.argument(at)) % BigInt(VALUES));
    }
    const matchCount = this.values.filter((value) => outputs.has(value % BigInt(VALUES))).length;
    return 2 * matchCount > this.values.length;
  }
}

/** The only event: an operation of the workload is proposed, and committed or not. */
export const events: readonly EventKind[] = [
  {
    kind: "proposed",
    description: "The leader proposes an operation of the workload",
    begins: true,
    section: "Workload",
    when: "after the last step of an iteration; committed is the result of propose",
    members: [
      { name: "operation", type: "text", description: "Put or Del" },
      { name: "key", type: "text", description: "The key" },
      { name: "value", type: "text", isNullable: true, description: "The value of a Put" },
      {
        name: "committed",
        type: "flag",
        section: "Operations",
        description: "Whether a quorum has acknowledged it",
      },
    ],
    words: ({ operation, key, value, committed }) =>
      `${operation} ${key}${value === null ? "" : ` = ${value}`}, ${committed ? "committed" : "not committed"}`,
    mark: ({ operation, key, committed }) => ({
      isFilled: committed === true,
      legend: committed === true ? "proposal" : "proposal, not committed",
      label: `${operation} ${key}`,
    }),
  },
];

export const eventRules: EventRules = {
  foundation: (values) => new WorkloadFoundation(values),
  arrival: 'kv.md, "Operations"',
  tick: 'kv.md, "Workload"',
  silentProcedures(values, step) {
    const { workload, cut, cut_from, cut_until, replica } = resolve(
      values as Parameters<typeof resolve>[0],
    );
    if (workload !== "partition") return [];
    // heal() replays only followers that were cut off, never the leader (replica 0).
    const isReplayed = replica !== 0 && cut?.some(({ id }) => id === replica) === true;
    return [
      ...(step === cut_from ? [{ name: "partition()", changesDump: false }] : []),
      ...(step === cut_until ? [{ name: "heal()", changesDump: isReplayed }] : []),
    ];
  },
};
