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
  const queryValues = valuesByName(url);
  const problems: ProblemItem[] = [];
  const values: Record<string, unknown> = {};
  const rest = new Map<string, string>();
  const known = [...Object.keys(declaration), ...others];
  for (const [name, texts] of queryValues) {
    const text = texts[0] as string;
    if (!known.includes(name)) {
      const shown = JSON.stringify(name.slice(0, 80));
      const expected = known.length === 0 ? "no query parameters" : `one of ${known.join(", ")}`;
      problems.push({
        parameter: name.slice(0, 80),
        detail: `${shown} is not a parameter here; expected ${expected}`,
      });
    } else if (texts.length > 1) {
      problems.push({
        parameter: name,
        detail: `${name} appears ${texts.length} times; pass it once`,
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

/** A query without escapes, which can be read by splitting it at `&` and `=`. */
const PLAIN_QUERY = /^[^?#]*\?([A-Za-z0-9_.,:;~*&=-]*)$/;

function valuesByName(url: string): Map<string, string[]> {
  const queryValues = new Map<string, string[]>();
  const plain = PLAIN_QUERY.exec(url)?.[1];
  const pairs = plain === undefined ? new URL(url).searchParams : plainPairs(plain);
  for (const [name, text] of pairs) {
    const texts = queryValues.get(name);
    if (texts === undefined) queryValues.set(name, [text]);
    else texts.push(text);
  }
  return queryValues;
}

/**
 * Parses a query without escapes. URLSearchParams would cost more than all other query handling.
 */
function plainPairs(query: string): (readonly [name: string, text: string])[] {
  const pairs: (readonly [string, string])[] = [];
  for (const pair of query.split("&")) {
    if (pair === "") continue;
    const end = pair.indexOf("=");
    pairs.push(end < 0 ? [pair, ""] : [pair.slice(0, end), pair.slice(end + 1)]);
  }
  return pairs;
}
