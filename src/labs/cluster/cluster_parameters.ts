import { Problem, type ProblemItem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { U64 } from "../../base/u64.ts";
import type { Link, Outage } from "../kernel/links.ts";
import { type Parameter, tuples, u32, u64, type Values } from "../parts/parameter_types.ts";

/** The parameters of a cluster on the simulated network, with defaults applied. */
export interface ClusterParameters {
  readonly seed: U64;
  readonly nodes: number;
  readonly rounds: number;
  readonly proposals: number;
  readonly partition: readonly Link[];
  readonly outage: readonly Outage[];
  readonly request?: readonly ClientRequest[] | undefined;
}

/** An extra client command, in addition to those that `proposals` schedules. */
export interface ClientRequest {
  readonly tick: number;
}

const required = { required: true, default: null, extension: false } as const;

export const declaration = {
  seed: {
    ...required,
    type: u64,
    flag: "--seed",
    description: "The seed for election timers and message delays.",
    example: "42",
  } satisfies Parameter<U64>,
  nodes: {
    ...required,
    type: u32(1, LIMITS.nodes, "the specification allows any u32 from 1"),
    flag: "--nodes",
    description: "Cluster size. Node ids are 0 .. nodes-1, and a quorum is nodes/2 + 1.",
    example: "3",
  } satisfies Parameter<number>,
  rounds: {
    ...required,
    type: u32(0, LIMITS.rounds, "the specification allows any u32"),
    flag: "--rounds",
    description: "Number of ticks.",
    example: "1000",
  } satisfies Parameter<number>,
  proposals: {
    ...required,
    type: u32(0, LIMITS.proposals, "the specification allows any u32"),
    flag: "--proposals",
    description: "Number of client commands, spread evenly over the run.",
    example: "5",
  } satisfies Parameter<number>,
  partition: {
    required: false,
    default: "no partition",
    extension: false,
    type: tuples(["src", "dst"], LIMITS.partition_pairs),
    flag: "--partition",
    description: "One-way links that drop every message.",
    example: "0,1",
  } satisfies Parameter<readonly Link[]>,
  outage: {
    required: false,
    default: "no outage",
    extension: true,
    type: tuples(["from", "until", "src", "dst"], LIMITS.outages),
    flag: "--outage",
    description: "Links that drop any message due to arrive at tick t, where from <= t < until.",
    example: "340,626,2,0",
  } satisfies Parameter<readonly Outage[]>,
  request: {
    required: false,
    default: "no request",
    extension: true,
    is_opt_in: true,
    type: tuples(["tick"], LIMITS.request_ticks),
    flag: "--request",
    description:
      "Ticks at which an extra client command is due. Your program doesn't have to support this.",
    example: "400,400,720",
  } satisfies Parameter<readonly ClientRequest[]>,
};

/** The maximum number of client commands in a run. */
export function commandsIn({ proposals, request = [] }: ClusterParameters): number {
  return proposals + request.length;
}

/** Applies defaults and validates the links and outages. Throws a Problem that lists all errors. */
export function resolveCluster(values: Values<typeof declaration>): ClusterParameters {
  const problems: ProblemItem[] = [];
  const { nodes, partition = [], outage = [] } = values;
  checkLinks("partition", partition, nodes, problems);
  checkLinks("outage", outage, nodes, problems);
  outage.forEach(({ from, until }, index) => {
    if (from > until) {
      problems.push({
        parameter: "outage",
        detail: `outage[${index}] has from ${from} after until ${until}; expected from <= until`,
      });
    }
  });
  if (problems.length > 0) throw new Problem("invalid-parameters", problems);
  return { ...values, partition, outage };
}

/** Adds a problem for each link that isn't between two different nodes of the cluster. */
function checkLinks(
  parameter: string,
  links: readonly Link[],
  nodes: number,
  problems: ProblemItem[],
): void {
  links.forEach(({ src, dst }, index) => {
    for (const id of [src, dst]) {
      if (id >= nodes) {
        problems.push({
          parameter,
          detail: `${parameter}[${index}] has node ${id}; expected an id 0 .. ${nodes - 1} (nodes is ${nodes})`,
        });
      }
    }
    if (src === dst) {
      problems.push({
        parameter,
        detail: `${parameter}[${index}] goes from node ${src} to itself; expected two different nodes`,
      });
    }
  });
}

/** Sorts the lists. Duplicate links and outages are dropped, but duplicate requests each count. */
export function normalizeCluster(parameters: ClusterParameters): ClusterParameters {
  return {
    ...parameters,
    partition: distinct(parameters.partition),
    outage: distinct(parameters.outage),
    request: parameters.request?.toSorted((a, b) => a.tick - b.tick),
  };
}

function distinct<T extends object>(list: readonly T[]): T[] {
  const byText = new Map(list.map((item) => [Object.values(item).join(), item]));
  return [...byText.keys()].sort().map((text) => byText.get(text) as T);
}

/**
 * A scenario in which (i + 1) * rounds, which schedules the commands, exceeds 32 bits. A program
 * that overflows proposes later commands too early, and so in an earlier term. A correct program
 * runs it in milliseconds, but needs minutes to print its digests.
 */
export const OVERFLOW_SCENARIO: ReadonlyMap<string, string> = new Map([
  ["seed", "1"],
  ["nodes", "2"],
  ["rounds", "2000000"],
  ["proposals", "3000"],
  ["outage", "1700000,1700400,0,1,1700000,1700400,1,0"],
]);
