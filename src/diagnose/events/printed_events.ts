import { LIMITS } from "../../base/limits.ts";
import type { Lab } from "../../labs/lab.ts";
import type { EventRecord } from "./event_lines.ts";
import { type EventFields, eventForms, readEvent } from "./read_event.ts";

/**
 * Rewrites a program's event log in the contract's format. Returns `log` itself if it conforms, and
 * null if it has too many lines. Throws a LineParseError if a line isn't an event.
 */
export function normaliseEvents(lab: Lab, log: string): string | null {
  const conforming = conformingLine(lab);
  let rewritten = "";
  let copied = 0;
  for (let start = 0, lines = 1; start < log.length; lines++) {
    if (lines > LIMITS.verified_events) return null;
    conforming.lastIndex = start;
    if (conforming.test(log)) {
      start = conforming.lastIndex;
      continue;
    }
    const newline = log.indexOf("\n", start);
    const end = newline < 0 ? log.length : newline;
    const event = readEvent(lab, log.slice(start, end));
    rewritten += `${log.slice(copied, start)}${JSON.stringify(event)}\n`;
    start = end + 1;
    copied = start;
  }
  return rewritten + log.slice(copied);
}

/** Like {@link readEvent}, with a fast path for lines in the contract's format. */
export function readPrintedEvent(lab: Lab, line: string): EventRecord {
  const conforming = conformingLine(lab);
  conforming.lastIndex = 0;
  return conforming.test(`${line}\n`) ? JSON.parse(line) : readEvent(lab, line);
}

const patternByLab = new WeakMap<Lab, RegExp>();

/**
 * Builds a regex for valid lines in the contract's format. It doesn't match rare ones with very
 * large numbers or escapes.
 */
function conformingLine(lab: Lab): RegExp {
  const pattern =
    patternByLab.get(lab) ??
    new RegExp(String.raw`\{${anyOf(eventForms(lab).map(memberPatterns))}\n`, "y");
  patternByLab.set(lab, pattern);
  return pattern;
}

const PLAIN_TEXT = String.raw`"[ !#-[\]-~]*"`;
const VALUE_PATTERNS: Readonly<Record<Extract<EventFields[string], string>, string>> = {
  id: String.raw`0|[1-9]\d{0,8}`,
  integer: String.raw`0|-?[1-9]\d{0,14}`,
  flag: "true|false",
  text: PLAIN_TEXT,
  "text or null": `${PLAIN_TEXT}|null`,
};

function patternOf(form: EventFields | EventFields[string]): string {
  if (typeof form === "string") return `(?:${VALUE_PATTERNS[form]})`;
  if (Array.isArray(form)) return `(?:${form.map(literal).join("|")})`;
  return String.raw`\{${memberPatterns(form as EventFields).join(",")}\}`;
}

function memberPatterns(members: EventFields): string[] {
  return Object.entries(members).map(
    ([name, fieldForm]) => `${literal(name)}:${patternOf(fieldForm)}`,
  );
}

/**
 * Builds a pattern for any of these field lists, plus the closing brace. Factors out common
 * prefixes, so that a message's first five fields aren't rescanned for each type.
 */
function anyOf(lists: readonly (readonly string[])[], separator = ""): string {
  const branches = [...Map.groupBy(lists, ([first]) => first)].map(([first, group]) => {
    const rests = group.map((list) => list.slice(1));
    return first === undefined ? String.raw`\}` : `${separator}${first}${anyOf(rests, ",")}`;
  });
  return `(?:${branches.join("|")})`;
}

function literal(text: string): string {
  return JSON.stringify(text).replace(/\W/g, String.raw`\$&`);
}
