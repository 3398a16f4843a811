import { Problem, type ProblemItem } from "../../base/errors.ts";
import { choice, invalidParameter, type ParameterType } from "../../labs/parts/parameter_types.ts";
import type { Representations } from "./negotiate.ts";

/** A query parameter that an endpoint declares in addition to the lab's. */

export interface QueryParameter<T = unknown> {
  readonly type: ParameterType<T>;
  readonly description: string;
  /** If the parameter is missing, the Accept header picks one of these. */
  readonly representations?: Representations<string>;
}

export type QueryDeclaration = Readonly<Record<string, QueryParameter>>;

/** The parsed parameters. A missing one is undefined, unless Accept supplies its value. */
export type QueryValues<D> = {
  readonly [Name in keyof D]: D[Name] extends { readonly type: ParameterType<infer T> }
    ? T | (D[Name] extends { readonly representations: object } ? never : undefined)
    : never;
};

const ZERO_OR_ONE = choice("0", "1");

/** A boolean parameter: `0` or `1`. */
export const SWITCH: ParameterType<boolean> = {
  ...ZERO_OR_ONE,
  parse: (text) => (ZERO_OR_ONE.parse(text) === null ? null : text === "1"),
  format: (value) => (value ? "1" : "0"),
  toJson: (value) => value,
  shrink: (value) => (value ? [false] : []),
};

const NAMES = /^[a-z-]+(,[a-z-]+)*$/;

export const NAME_LIST: ParameterType<string[]> = {
  name: "names",
  expected: "names separated by commas",
  pattern: NAMES.source,
  parse: (text) => (NAMES.test(text) ? text.split(",") : null),
  format: (names) => names.join(),
  toJson: (names) => names,
  shrink: () => [],
};

export interface Query<D> {
  readonly values: QueryValues<D>;
  /** The unparsed values of the parameters that `readQuery` was given as `others`. */
  readonly rest: ReadonlyMap<string, string>;
}

/**
 * Parses a URL's query. Parameters in `others` are allowed but left as strings. To parse a form,
 * pass `form:?…`. Throws a Problem that lists every unknown, repeated or invalid parameter, so that
 * a typo never selects another scenario.
 */
export function readQuery<D extends QueryDeclaration>(
  url: string,
  declaration: D,
  others: readonly string[],
): Query<D> {
  const pairsByName = Map.groupBy(new URL(url).searchParams, ([name]) => name);
  const problems: ProblemItem[] = [];
  const values: Record<string, unknown> = {};
  const rest = new Map<string, string>();
  const known = [...Object.keys(declaration), ...others];
  for (const [name, pairs] of pairsByName) {
    const [, text] = pairs[0] as [string, string];
    if (!known.includes(name)) {
      const shown = JSON.stringify(name.slice(0, 80));
      const expected = known.length === 0 ? "no query parameters" : `one of ${known.join(", ")}`;
      problems.push({
        parameter: name.slice(0, 80),
        detail: `${shown} is not a parameter here; expected ${expected}`,
      });
    } else if (pairs.length > 1) {
      problems.push({
        parameter: name,
        detail: `${name} appears ${pairs.length} times; pass it once`,
      });
    } else if (others.includes(name)) {
      rest.set(name, text);
    } else {
      const { type } = declaration[name] as QueryParameter;
      const value = type.parse(text);
      if (value === null) problems.push(invalidParameter(name, text, type.expected));
      else values[name] = value;
    }
  }
  if (problems.length > 0) throw new Problem("invalid-parameters", problems);
  return { values: values as QueryValues<D>, rest };
}
