import { isObject } from "../../base/text/given_text.ts";

/**
 * Checks the shape of JSON bodies. The few shapes of the API are declared in code, since a schema library would be a third of
 * the Worker. The schemas in the documentation stand beside the endpoints; a test compares the two.
 */

export type Path = readonly PropertyKey[];

/** A wrong value in a body, and what is wrong; null if the value speaks for itself. */
export interface ValidationIssue {
  readonly path: Path;
  readonly what:
    | { readonly unknown: readonly string[] }
    | { readonly entries: number; readonly max: number }
    | null;
}

/** Reads a value and adds what is wrong with it to `issues`. Use the result only if there are none. */
export type BodyShape<T> = (value: unknown, path: Path, issues: ValidationIssue[]) => T;

/** Accepts every value. */
export const anything: BodyShape<unknown> = (value) => value;

function holds<T>(isOf: (value: unknown) => boolean): BodyShape<T> {
  return (value, path, issues) => {
    if (!isOf(value)) issues.push({ path, what: null });
    return value as T;
  };
}

export function text(pattern = /^/): BodyShape<string> {
  return holds((value) => typeof value === "string" && pattern.test(value));
}

/** An integer that is exact as a number. */
export function integer(min = Number.MIN_SAFE_INTEGER): BodyShape<number> {
  return holds((value) => Number.isSafeInteger(value) && (value as number) >= min);
}

export function choiceOf<const T extends string | null>(...values: readonly T[]): BodyShape<T> {
  return holds((value) => (values as readonly unknown[]).includes(value));
}

export function either<A, B>(one: BodyShape<A>, other: BodyShape<B>): BodyShape<A | B> {
  return (value, path, issues) => {
    const ofOne: ValidationIssue[] = [];
    const read = one(value, path, ofOne);
    return ofOne.length === 0 ? read : other(value, path, issues);
  };
}

export function listOf<T>(entry: BodyShape<T>, max: number): BodyShape<T[]> {
  return (value, path, issues) => {
    if (!Array.isArray(value)) issues.push({ path, what: null });
    else if (value.length > max) issues.push({ path, what: { entries: value.length, max } });
    else return value.map((one, index) => entry(one, [...path, index], issues));
    return [];
  };
}

/** An object with any names. */
export function recordOf<T>(member: BodyShape<T>): BodyShape<Record<string, T>> {
  return (value, path, issues) => {
    if (!isObject(value)) {
      issues.push({ path, what: null });
      return {};
    }
    return Object.fromEntries(
      Object.entries(value).map(([name, one]) => [name, member(one, [...path, name], issues)]),
    );
  };
}

/** An object with exactly these members. If one of `optional` is missing, it gets the value given there. */
export function membersOf<T extends Record<string, unknown>>(
  members: { readonly [Name in keyof T]: BodyShape<T[Name]> },
  optional: NoInfer<Partial<T>> = {},
): BodyShape<T> {
  return (value, path, issues) => {
    if (!isObject(value)) {
      issues.push({ path, what: null });
      return {} as T;
    }
    const read = Object.entries(members).map(([name, member]) => {
      const isGiven = Object.hasOwn(value, name);
      if (!isGiven && Object.hasOwn(optional, name)) return [name, optional[name]];
      const given = isGiven ? value[name] : undefined;
      return [name, member(given, [...path, name], issues)];
    });
    const unknown = Object.keys(value).filter((name) => !Object.hasOwn(members, name));
    if (unknown.length > 0) issues.push({ path, what: { unknown } });
    return Object.fromEntries(read) as T;
  };
}
