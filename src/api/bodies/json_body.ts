import { Problem, type ProblemItem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { BodyPath, BodyShape, ValidationIssue } from "./json_shape.ts";

/** Error messages truncate names to this length. */
const MAX_NAME_LENGTH = 80;

/**
 * Parses JSON and checks its shape, which `expected` describes. Throws `invalid-body` with a
 * pointer to every error, including duplicate fields.
 */
export function parseJson<T>(text: string, shape: BodyShape<T>, expected: string): T {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw new Problem("invalid-body", [
      { pointer: "", detail: `the body is not JSON; expected ${expected}` },
    ]);
  }
  const unclear = findAmbiguousMembers(text, expected);
  if (unclear.length > 0) throw new Problem("invalid-body", unclear);
  const issues: ValidationIssue[] = [];
  const read = shape(json, [], issues);
  if (issues.length === 0) return read;
  throw new Problem(
    "invalid-body",
    issues.map((issue) => ({
      pointer: pointerTo(issue.path),
      detail: `${describeIssue(json, issue)}; expected ${expected}`,
    })),
  );
}

/** Builds a JSON pointer (RFC 6901), truncating long names to fit a log line. */
export function pointerTo(path: BodyPath): string {
  const escaped = (name: string): string => name.replaceAll("~", "~0").replaceAll("/", "~1");
  return path.map((part) => `/${escaped(String(part).slice(0, MAX_NAME_LENGTH))}`).join("");
}

function nameOf(path: BodyPath): string {
  if (path.length === 0) return "the body";
  return path.map((part) => String(part).slice(0, MAX_NAME_LENGTH)).join(".") || '""';
}

/** Brackets, commas and whole strings, so that punctuation inside a string is skipped. */
const TOKENS = /"(?:[^"\\]+|\\.)*"|[{}[\],]/g;

/** An open object or array. `part` is the name or index of its current value. */
interface Level {
  readonly names: Set<string> | null;
  part: string | number;
}

/**
 * Finds fields that would be lost silently: duplicates, where JSON.parse keeps only the last value,
 * and `__proto__`. Also rejects excessive nesting.
 */
function findAmbiguousMembers(text: string, expected: string): ProblemItem[] {
  const problems: ProblemItem[] = [];
  const open: Level[] = [];
  const refuse = (what: string): void => {
    const path = open.map(({ part }) => part);
    problems.push({
      pointer: pointerTo(path),
      detail: `${nameOf(path)} ${what}; expected ${expected}`,
    });
  };
  let isName = false;
  for (const [token] of text.matchAll(TOKENS)) {
    const level = open.at(-1);
    if (token === "{" || token === "[") {
      if (open.length === LIMITS.json_levels) {
        refuse(`is more than ${LIMITS.json_levels} levels deep`);
        return problems;
      }
      isName = token === "{";
      open.push(isName ? { names: new Set(), part: "" } : { names: null, part: 0 });
    } else if (token === "}" || token === "]") {
      isName = false;
      open.pop();
    } else if (token === ",") {
      if (typeof level?.part === "number") level.part++;
      else isName = true;
    } else if (isName && level !== undefined && level.names !== null) {
      isName = false;
      const name = JSON.parse(token) as string;
      level.part = name;
      if (level.names.has(name)) refuse("appears twice");
      else if (name === "__proto__") refuse("is an unknown field");
      level.names.add(name);
    }
  }
  return problems;
}

function describeIssue(json: unknown, { path, what }: ValidationIssue): string {
  const name = nameOf(path);
  if (what !== null && "unknown" in what) {
    const keys = what.unknown.map((key) => JSON.stringify(key.slice(0, MAX_NAME_LENGTH)));
    return `${name} has unknown field${keys.length === 1 ? "" : "s"} ${keys.slice(0, 5).join(", ")}`;
  }
  if (what !== null)
    return `${name} has ${what.entries} entries, more than the limit of ${what.max}`;
  const value = path.reduce<unknown>(
    (at, part) => (at as Record<PropertyKey, unknown>)[part],
    json,
  );
  if (value === undefined) return `${name} is missing`;
  // JSON.parse has rounded the number, so don't show it.
  if (Number.isInteger(value) && !Number.isSafeInteger(value)) {
    return `${name} is an integer beyond 2^53 - 1`;
  }
  return `${name} is ${JSON.stringify(value).slice(0, 80)}`;
}
