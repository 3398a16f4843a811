import { SENT_SHA256 } from "../../base/hash_text.ts";
import { isObject } from "../../base/text/input_text.ts";

/**
 * Validators for JSON bodies. They are hand-written because a schema library would be a third of
 * the Worker's size. Each endpoint also declares a schema for documentation, and a test checks that
 * the two agree.
 */

export type BodyPath = readonly PropertyKey[];

/** An invalid value in a body. `what` is null if showing the value explains the error. */
export interface ValidationIssue {
  readonly path: BodyPath;
  readonly what:
    | { readonly unknown: readonly string[] }
    | { readonly entries: number; readonly max: number }
    | null;
}

/**
 * Validates a value, appending any errors to `issues`. The result is usable only without errors.
 */
export type BodyShape<T> = (value: unknown, path: BodyPath, issues: ValidationIssue[]) => T;

export const anything: BodyShape<unknown> = (value) => value;

function fromPredicate<T>(isValid: (value: unknown) => boolean): BodyShape<T> {
  return (value, path, issues) => {
    if (!isValid(value)) issues.push({ path, what: null });
    return value as T;
  };
}

export function stringShape(pattern = /^/): BodyShape<string> {
  return fromPredicate((value) => typeof value === "string" && pattern.test(value));
}

/** Accepts a SHA-256, and returns its 64 digits in lower case. */
export const sentHash: BodyShape<string> = (value, path, issues) => {
  stringShape(SENT_SHA256)(value, path, issues);
  return typeof value === "string" ? value.trimEnd().toLowerCase() : "";
};

export function integer(min = Number.MIN_SAFE_INTEGER): BodyShape<number> {
  return fromPredicate((value) => Number.isSafeInteger(value) && (value as number) >= min);
}

export function choiceOf<const T extends string | null>(...values: readonly T[]): BodyShape<T> {
  return fromPredicate((value) => (values as readonly unknown[]).includes(value));
}

export function either<A, B>(first: BodyShape<A>, second: BodyShape<B>): BodyShape<A | B> {
  return (value, path, issues) => {
    const firstIssues: ValidationIssue[] = [];
    const read = first(value, path, firstIssues);
    return firstIssues.length === 0 ? read : second(value, path, issues);
  };
}

export function listOf<T>(entry: BodyShape<T>, max: number): BodyShape<T[]> {
  return (value, path, issues) => {
    if (!Array.isArray(value)) issues.push({ path, what: null });
    else if (value.length > max) issues.push({ path, what: { entries: value.length, max } });
    else return value.map((element, index) => entry(element, [...path, index], issues));
    return [];
  };
}

/** Accepts an object with arbitrary keys. */
export function recordOf<T>(member: BodyShape<T>): BodyShape<Record<string, T>> {
  return (value, path, issues) => {
    if (!isObject(value)) {
      issues.push({ path, what: null });
      return {};
    }
    return Object.fromEntries(
      Object.entries(value).map(([name, fieldValue]) => [
        name,
        member(fieldValue, [...path, name], issues),
      ]),
    );
  };
}

/** Accepts an object with exactly these fields. `optional` has defaults for missing ones. */
export function objectShape<T extends Record<string, unknown>>(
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
      const fieldValue = isGiven ? value[name] : undefined;
      return [name, member(fieldValue, [...path, name], issues)];
    });
    const unknown = Object.keys(value).filter((name) => !Object.hasOwn(members, name));
    if (unknown.length > 0) issues.push({ path, what: { unknown } });
    return Object.fromEntries(read) as T;
  };
}
