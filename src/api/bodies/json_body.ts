import type * as z from "zod/mini";
import { Problem, type ProblemItem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import type { RequestBodies, RequestSchemaId } from "../../report/request_schemas.ts";

type BodyPath = readonly PropertyKey[];

/** Error messages truncate names to this length. */
const MAX_NAME_LENGTH = 80;

/** Parses a request body. Loads the schemas on demand, to keep Worker startup fast. */
export async function parseJsonBody<Id extends RequestSchemaId>(
  text: string,
  id: Id,
  expected: string,
): Promise<RequestBodies[Id]> {
  const { REQUEST_SCHEMAS } = await import("../../report/request_schemas.ts");
  return parseJson(text, REQUEST_SCHEMAS[id], expected) as RequestBodies[Id];
}

/**
 * Parses JSON and checks it against a schema, which `expected` describes. Throws `invalid-body`
 * with a pointer to each error, including duplicate fields. Checking a large body stops early.
 */
export function parseJson(text: string, schema: z.ZodMiniType, expected: string): unknown {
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
  const context: z.core.ParseContextInternal<z.core.$ZodIssue> = {
    abortEarly: text.length > LIMITS.fully_checked_characters,
  };
  const { success, data, error } = schema.safeParse(json, context);
  if (success) return data;
  const items = error.issues.flatMap(closestIssues).map((issue) => ({
    pointer: pointerTo(issue.path),
    detail: `${describeIssue(json, issue)}; expected ${expected}`,
  }));
  // A value can fail twice, as a long string does in place of a list.
  const distinct = items.filter(({ detail }, index) => detail !== items[index - 1]?.detail);
  throw new Problem("invalid-body", distinct);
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
  // A token's last character identifies it, and `test` is faster than building a match for each.
  const tokens = new RegExp(TOKENS);
  for (let start = 0; tokens.test(text); start = tokens.lastIndex) {
    const token = text[tokens.lastIndex - 1];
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
      const quoted = text.slice(start, tokens.lastIndex).trimStart();
      const name: string = quoted.includes("\\") ? JSON.parse(quoted) : quoted.slice(1, -1);
      level.part = name;
      if (level.names.has(name)) refuse("appears twice");
      else if (name === "__proto__") refuse("is an unknown field");
      level.names.add(name);
    }
  }
  return problems;
}

/** Replaces a union's issue with those of the first alternative that has the fewest. */
function closestIssues(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== "invalid_union") return [issue];
  const [closest = []] = issue.errors.toSorted((a, b) => a.length - b.length);
  return closest.map((inner) => ({ ...inner, path: [...issue.path, ...inner.path] }));
}

function describeIssue(json: unknown, issue: z.core.$ZodIssue): string {
  const name = nameOf(issue.path);
  if (issue.code === "unrecognized_keys") {
    const keys = issue.keys.map((key) => JSON.stringify(key.slice(0, MAX_NAME_LENGTH)));
    return `${name} has unknown field${keys.length === 1 ? "" : "s"} ${keys.slice(0, 5).join(", ")}`;
  }
  const value = issue.path.reduce<unknown>(
    (at, part) => (at as Record<PropertyKey, unknown>)[part],
    json,
  );
  if (value === undefined) return `${name} is missing`;
  if (issue.code === "too_big" && Array.isArray(value))
    return `${name} has ${value.length} entries, more than the limit of ${issue.maximum}`;
  // JSON.parse has rounded the number, so don't show it.
  if (Number.isInteger(value) && !Number.isSafeInteger(value)) {
    return `${name} is an integer beyond 2^53 - 1`;
  }
  return `${name} is ${JSON.stringify(value).slice(0, 80)}`;
}
