import { Problem, type ProblemItem } from "../../base/errors.ts";
import { formatU64, parseU64, type U64 } from "../../base/u64.ts";

/**
 * A lab declares each parameter once, as data. The declaration drives parsing, validation,
 * formatting and the documentation.
 */

/** Parses and formats values of one type. `parse` returns null if the text is invalid. */
export interface ParameterType<T> {
  /** The type's name in the documentation: `u64`, `u32`, … */
  readonly name: string;
  /** Describes a valid value. It completes "expected …". */
  readonly expected: string;
  /** A regular expression (ECMA-262) that every valid value matches. */
  readonly pattern: string;
  /** Bounds of an integer, both inclusive, as decimal digits. */
  readonly minimum?: string;
  readonly maximum?: string;
  readonly values?: readonly string[];
  /** For a list of tuples: the names of a tuple's numbers. */
  readonly members?: readonly string[];
  parse(text: string): T | null;
  /** If a list is too long, returns the error message, which follows the parameter's name. */
  excess?(text: string): string | null;
  format(value: T): string;
  /** Converts a value to JSON. A u64 becomes a decimal string, so that parsers don't round it. */
  toJson(value: T): unknown;
  /** Lists simpler values, simplest first, for shrinking a failing scenario. */
  shrink(value: T): readonly T[];
}

export interface Parameter<T> {
  readonly type: ParameterType<T>;
  /** The flag for the program under test. */
  readonly flag: string;
  readonly description: string;
  readonly example: string;
  readonly required: boolean;
  /** The default value or a description of it; null for a required parameter. */
  readonly default: string | null;
  /** Whether Assay defines the parameter, and the course doesn't. */
  readonly extension: boolean;
  /** Set if no fixed suite or `Lab.random` uses it. Reports then omit it unless it is passed. */
  readonly is_opt_in?: boolean;
  /** Set if it only selects which state is dumped, so it can be combined with a scenario name. */
  readonly is_view?: boolean;
}

/** New values for some parameters; null removes a parameter. */
export type ParameterChanges = Readonly<Record<string, string | null>>;

export type ParameterDeclarations = Readonly<Record<string, Parameter<unknown>>>;

/** The parsed values of a declaration. Missing optional parameters are undefined. */
export type Values<D> = {
  readonly [Name in keyof D]: D[Name] extends { readonly type: ParameterType<infer T> }
    ? D[Name] extends { readonly required: true }
      ? T
      : T | undefined
    : never;
};

const DECIMAL = "^[0-9]+$";

export const u64: ParameterType<U64> = {
  name: "u64",
  expected: "a decimal integer 0 .. 18446744073709551615",
  pattern: DECIMAL,
  minimum: "0",
  maximum: "18446744073709551615",
  parse: parseU64,
  format: formatU64,
  toJson: formatU64,
  shrink: ({ hi, lo }) =>
    shrunkIntegers(0, lo)
      .map((smaller) => ({ hi: 0, lo: smaller }))
      .concat(hi > 0 ? [{ hi: 0, lo }] : []),
};

/** A u32 within `minimum` .. `maximum`. Errors quote `reason` to explain a narrower range. */
export function u32(minimum = 0, maximum = 0xffff_ffff, reason = ""): ParameterType<number> {
  return {
    name: "u32",
    expected: `a decimal integer ${minimum} .. ${maximum}${reason && ` (${reason})`}`,
    pattern: DECIMAL,
    minimum: String(minimum),
    maximum: String(maximum),
    parse(text) {
      const value = parseU64(text);
      if (value === null || value.hi !== 0) return null;
      return value.lo >= minimum && value.lo <= maximum ? value.lo : null;
    },
    format: String,
    toJson: (value) => value,
    shrink: (value) => shrunkIntegers(minimum, value),
  };
}

/** Lists a few integers from `minimum` up to, but not including, `value`. */
function shrunkIntegers(minimum: number, value: number): number[] {
  const distance = value - minimum;
  const steps = [distance, Math.floor(distance / 2), Math.floor(distance / 8), 1];
  return [...new Set(steps)]
    .filter((step) => step > 0 && step <= distance)
    .map((step) => value - step);
}

export function choice<const Name extends string>(...names: readonly Name[]): ParameterType<Name> {
  return {
    name: "enum",
    expected: names.map((name) => `"${name}"`).join(" or "),
    pattern: `^(${names.join("|")})$`,
    values: names,
    parse: (text) => names.find((name) => name === text) ?? null,
    format: (value) => value,
    toJson: (value) => value,
    shrink: (value) => names.slice(0, names.indexOf(value)),
  };
}

/** A comma-separated list of one or more tuples, each of `names.length` u32 values. */
export function tuples<const Name extends string>(
  names: readonly Name[],
  maxGroups: number,
  maximum = 0xffff_ffff,
): ParameterType<readonly Readonly<Record<Name, number>>[]> {
  const number = u32(0, maximum);
  const size = names.length;
  const shape = names.length === 1 ? `${names[0]},${names[0]},…` : `${names.join(",")},…`;
  const unit = size > 1 ? "groups" : "entries";
  return {
    name: size === 1 ? "u32 list" : `list of (${names.join(", ")})`,
    expected:
      `a list ${shape} of decimal integers 0 .. ${maximum}` +
      ` (1 .. ${maxGroups} ${unit}${size > 1 ? ` of ${size}` : ""})`,
    pattern: "^[0-9]+(,[0-9]+)*$",
    members: names,
    excess(text) {
      const count = Math.floor(text.split(",").length / size);
      return count > maxGroups ? `has ${count} ${unit}; expected at most ${maxGroups}` : null;
    },
    parse(text) {
      const numbers = text.split(",").map((word) => number.parse(word));
      if (numbers.length % size !== 0 || numbers.length / size > maxGroups) return null;
      const groups: Record<Name, number>[] = [];
      for (let i = 0; i < numbers.length; i += size) {
        const group = {} as Record<Name, number>;
        for (const [j, name] of names.entries()) {
          const value = numbers[i + j];
          if (value === null || value === undefined) return null;
          group[name] = value;
        }
        groups.push(group);
      }
      return groups;
    },
    format: (groups) => groups.flatMap((group) => names.map((name) => group[name])).join(","),
    toJson: (groups) =>
      groups.map((group) =>
        size === 1 ? group[names[0] as Name] : names.map((name) => group[name]),
      ),
    shrink(groups) {
      if (groups.length < 2) return [];
      const half = groups.length >> 1;
      const halves = [groups.slice(0, half), groups.slice(half)];
      // Also try removing each eighth of a long list, or each tuple of a short one.
      const chunkSize = groups.length > 12 ? Math.floor((groups.length + 7) / 8) : 1;
      const starts = groups.flatMap((_, i) => (i % chunkSize === 0 ? [i] : []));
      return [...halves, ...starts.map((i) => groups.toSpliced(i, chunkSize))];
    },
  };
}

/** Parses parameters. Throws a Problem that lists all unknown, missing and invalid ones. */
export function readParameters<D extends ParameterDeclarations>(
  declaration: D,
  parameterTexts: ReadonlyMap<string, string>,
): Values<D> {
  const problems: ProblemItem[] = [];
  const values: Record<string, unknown> = {};
  for (const name of parameterTexts.keys()) {
    if (!Object.hasOwn(declaration, name)) problems.push(unknownParameter(declaration, name));
  }
  for (const [name, parameter] of Object.entries(declaration)) {
    const text = parameterTexts.get(name);
    if (text === undefined) {
      if (parameter.required) problems.push(missingParameter(name, parameter.type.expected));
      continue;
    }
    const value = parameter.type.parse(text);
    const excess = value === null && parameter.type.excess?.(text);
    if (excess) problems.push({ parameter: name, detail: `${name} ${excess}` });
    else if (value === null) problems.push(invalidParameter(name, text, parameter.type.expected));
    values[name] = value;
  }
  if (problems.length > 0) throw new Problem("invalid-parameters", problems);
  return values as Values<D>;
}

/**
 * Converts parameters from JSON, as {@link ParameterType.toJson} writes them, back to text. Null
 * and an empty list mean that a parameter is unset.
 */
export function parameterTextsOf(json: object): [name: string, text: string][] {
  return Object.entries(json)
    .filter(([, value]) => value !== null && !(Array.isArray(value) && value.length === 0))
    .map(([name, value]) => [name, [value].flat(2).join(",")]);
}

function unknownParameter(declaration: ParameterDeclarations, name: string): ProblemItem {
  const known = Object.keys(declaration).join(", ");
  return {
    parameter: name,
    detail: `${quoteInput(name)} is not a parameter of this lab; expected one of ${known}`,
  };
}

export function missingParameter(name: string, expected: string): ProblemItem {
  return { parameter: name, detail: `${name} is missing; expected ${expected}` };
}

export function invalidParameter(name: string, text: string, expected: string): ProblemItem {
  return { parameter: name, detail: `${name} is ${quoteInput(text)}; expected ${expected}` };
}

/** Adds the article: `a tick`, `an operation`. */
export function withArticle(word: string): string {
  return `${/^[aeiou]/i.test(word) ? "an" : "a"} ${word}`;
}

/** Quotes user input, truncated to fit a log line. */
export function quoteInput(text: string): string {
  return JSON.stringify(text.length > 80 ? `${text.slice(0, 80)}…` : text);
}
