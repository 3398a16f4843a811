import { Problem, type ProblemItem } from "../../../src/base/errors.ts";
import type { U64 } from "../../../src/base/u64.ts";
import type { Link } from "../../../src/labs/kernel/links.ts";
import {
  choice,
  type Parameter,
  tuples,
  u32,
  u64,
  type Values,
} from "../../../src/labs/parts/parameter_types.ts";

/**
 * Declare each parameter once, with its type, flag, description, example and default. A networked
 * cluster takes its parameters from cluster_parameters.ts. Don't use the name of an endpoint's
 * parameter or of a command's option. Put any limit that is stricter than the specification in
 * src/base/limits.ts.
 */

export interface RingParameters {
  readonly seed: U64;
  readonly stations: number;
  readonly ticks: number;
  readonly begins: "first" | "last";
  /** Links that lose all messages. */
  readonly broken: readonly Link[];
}

const required = { required: true, default: null, extension: false } as const;
const extension = { required: false, extension: true } as const;

export const declaration = {
  seed: {
    ...required,
    type: u64,
    flag: "--seed",
    description: "Mixed into delays.",
    example: "1",
  },
  stations: {
    ...required,
    type: u32(2, 16),
    flag: "--stations",
    description: "Stations of the ring.",
    example: "3",
  },
  ticks: {
    ...required,
    type: u32(0, 5000),
    flag: "--ticks",
    description: "Number of ticks.",
    example: "40",
  },
  begins: {
    ...extension,
    default: "first",
    type: choice("first", "last"),
    flag: "--begins",
    description: "Who holds the token at first.",
    example: "first",
  },
  broken: {
    ...extension,
    default: "no broken link",
    type: tuples(["src", "dst"], 32),
    flag: "--broken",
    description: "Links that lose what is sent.",
    example: "1,0",
  },
} satisfies Readonly<Record<keyof RingParameters, Parameter<unknown>>>;

/** Applies defaults. Throws a Problem that names all invalid links. */
export function resolve(values: Values<typeof declaration>): RingParameters {
  const { seed, stations, ticks, begins = "first", broken = [] } = values;
  const problems = broken.flatMap(({ src, dst }, index): ProblemItem[] => {
    if (src < stations && dst < stations) return [];
    const detail = `broken[${index}] is ${src},${dst}; expected stations 0 .. ${stations - 1}`;
    return [{ parameter: "broken", detail }];
  });
  if (problems.length > 0) throw new Problem("invalid-parameters", problems);
  return { seed, stations, ticks, begins, broken };
}
