import { Problem, type ProblemItem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { U64 } from "../../base/u64.ts";
import { choice, type Parameter, tuples, u32, u64, type Values } from "../parts/parameter_types.ts";

/** The number of replicas. */
export const REPLICAS = 5;

/** docs/specification/kv.md, "Parameters", with defaults applied. */
export interface KvParameters {
  readonly seed: U64;
  readonly ops: number;
  readonly keys: number;
  readonly workload: "default" | "partition";
  /**
   * The replicas to cut off. This, `cut_from` and `cut_until` are undefined in the default
   * workload.
   */
  readonly cut: readonly { readonly id: number }[] | undefined;
  readonly cut_from: number | undefined;
  readonly cut_until: number | undefined;
  readonly replica: number;
  readonly stop?: "heal" | undefined;
}

const DEFAULT_CUT = [{ id: 3 }, { id: 4 }];

const required = { required: true, default: null, extension: false } as const;
const extension = { required: false, extension: true } as const;

export const declaration = {
  seed: {
    ...required,
    type: u64,
    flag: "--seed",
    description: "State of the stateful generator.",
    example: "42",
  },
  ops: {
    ...required,
    type: u32(0, LIMITS.ops, "the specification allows any u32"),
    flag: "--ops",
    description: "Operations proposed.",
    example: "500",
  },
  keys: {
    ...required,
    type: u32(1),
    flag: "--keys",
    description: "Size of the key space.",
    example: "32",
  },
  workload: {
    ...required,
    type: choice("default", "partition"),
    flag: "--scenario",
    description: "With `partition`, replicas are cut off for a while.",
    example: "default",
  },
  cut: {
    ...extension,
    default: "3,4",
    type: tuples(["id"], REPLICAS, REPLICAS - 1),
    flag: "--cut",
    description: "Which replicas `partition` cuts off.",
    example: "3,4",
  },
  cut_from: {
    ...extension,
    default: "ops/4",
    type: u32(),
    flag: "--cut-from",
    description: "The operation at which the cut begins.",
    example: "125",
  },
  cut_until: {
    ...extension,
    default: "ops*3/4",
    type: u32(),
    flag: "--cut-until",
    description: "The operation at which heal() runs.",
    example: "375",
  },
  replica: {
    ...extension,
    is_view: true,
    default: "0",
    type: u32(0, REPLICAS - 1),
    flag: "--replica",
    description: "Whose snapshot is dumped.",
    example: "0",
  },
  stop: {
    ...extension,
    is_opt_in: true,
    is_view: true,
    default: "after the last operation",
    type: choice("heal"),
    flag: "--stop",
    description: "With `heal`, the run ends when heal() returns.",
    example: "heal",
  },
} satisfies Readonly<Record<keyof KvParameters, Parameter<unknown>>>;

/** Applies defaults and checks rules that involve several parameters. Throws a Problem. */
export function resolve(values: Values<typeof declaration>): KvParameters {
  const { seed, ops, keys, workload, cut, cut_from, cut_until, replica = 0, stop } = values;
  const problems: ProblemItem[] = [];
  if (workload === "default") {
    for (const [name, value] of Object.entries({ cut, cut_from, cut_until, stop })) {
      if (value === undefined) continue;
      problems.push({
        parameter: name,
        detail: `${name} is given with workload "default"; expected workload "partition" with it`,
      });
    }
    throwIfAny(problems);
    return { seed, ops, keys, workload, cut, cut_from, cut_until, replica };
  }

  const ids = cut ?? DEFAULT_CUT;
  ids.forEach(({ id }, index) => {
    if (ids.findIndex((other) => other.id === id) < index) {
      problems.push({
        parameter: "cut",
        detail: `cut[${index}] repeats ${id}; expected different ids`,
      });
    }
  });
  const from = cut_from ?? defaultCutFrom(ops);
  const until = cut_until ?? defaultCutUntil(ops);
  if (from > until) {
    const ofDefault =
      cut_from === undefined || cut_until === undefined ? " (one is the default)" : "";
    problems.push({
      parameter: cut_from === undefined ? "cut_until" : "cut_from",
      detail: `cut_from is ${from} and cut_until ${until}${ofDefault}; expected cut_from <= cut_until`,
    });
  }
  throwIfAny(problems);
  return { seed, ops, keys, workload, cut: ids, cut_from: from, cut_until: until, replica, stop };
}

function defaultCutFrom(ops: number): number {
  return Math.floor(ops / 4);
}

function defaultCutUntil(ops: number): number {
  return Math.floor((ops * 3) / 4);
}

/** The index of the operation at which `--stop heal` ends the run; null if all operations run. */
export function stopOf({ ops, cut_until, stop }: KvParameters): number | null {
  return stop === "heal" && cut_until !== undefined && cut_until < ops ? cut_until : null;
}

export function stepsOf(parameters: KvParameters): number {
  const stop = stopOf(parameters);
  return stop === null ? parameters.ops : stop + 1;
}

function throwIfAny(problems: readonly ProblemItem[]): void {
  if (problems.length > 0) throw new Problem("invalid-parameters", problems);
}
