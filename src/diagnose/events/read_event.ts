import { isObject } from "../../base/text/input_text.ts";
import type { Lab } from "../../labs/lab.ts";
import type { EventMember } from "../../labs/parts/events.ts";
import type { ValueForm } from "../../labs/parts/message_shapes.ts";
import { type EventRecord, MESSAGE_EVENT_KINDS } from "./event_lines.ts";

/** An invalid line in an event log. The caller prefixes the message with the line's number. */
export class LineParseError extends Error {
  readonly problem: string;
  readonly expected: string;

  constructor(problem: string, expected: string) {
    super(`${problem}; expected ${expected}`);
    this.name = "LineParseError";
    this.problem = problem;
    this.expected = expected;
  }
}

export type EventFields = Readonly<
  Record<string, ValueForm | "id" | readonly string[] | "text or null">
>;

const ID_LIMIT = 0xffff_ffff;
const MAX_MAGNITUDE = 2 ** 64;
/** How many characters of a line or value an error message shows. */
const MAX_QUOTED_LENGTH = 80;

/**
 * Parses a line as an event, with its fields in printing order. Throws a LineParseError for
 * anything but a JSON object of a known kind and type with exactly the right fields.
 */
export function readEvent(lab: Lab, line: string): EventRecord {
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    throw new LineParseError(`is ${quote(line)}`, "an event as one JSON object");
  }
  if (!isObject(value))
    throw new LineParseError(`is ${quote(line)}`, "an event as one JSON object");
  const members = membersOf(lab, value);
  return readMembers(members, value, "");
}

/** Lists the fields of each of a lab's event kinds and message types. */
export function eventForms(lab: Lab): EventFields[] {
  const { messages = [], timers = [], events } = lab;
  return [
    ...MESSAGE_EVENT_KINDS.flatMap((kind) => messages.map(({ name }) => ({ kind, type: name }))),
    ...(timers.length > 0 ? [{ kind: "timer" }] : []),
    ...events.map(({ kind }) => ({ kind })),
  ].map((event) => membersOf(lab, event));
}

/** The fields that an event must have, given its kind and message type. */
function membersOf({ messages = [], timers = [], events }: Lab, value: EventRecord): EventFields {
  const kind = value["kind"];
  const base = { kind: [kind as string], tick: "id" } as const;
  if (messages.length > 0 && MESSAGE_EVENT_KINDS.includes(kind)) {
    const form = messages.find(({ name }) => name === value["type"]);
    if (form === undefined) {
      const known = messages.map(({ name }) => name).join(", ");
      throw new LineParseError(`has type ${quoteValue(value["type"])}`, `one of ${known}`);
    }
    const { name, contents } = form;
    return { ...base, seq: "id", from: "id", to: "id", type: [name], contents };
  }
  if (timers.length > 0 && kind === "timer") {
    return { ...base, node: "id", timer: timers.map(({ name }) => name) };
  }
  const labEvent = events.find((eventKind) => eventKind.kind === kind);
  if (labEvent === undefined) {
    const shared = messages.length > 0 ? MESSAGE_EVENT_KINDS : [];
    const timer = timers.length > 0 ? ["timer"] : [];
    const known = [...shared, ...timer, ...events.map((eventKind) => eventKind.kind)].join(", ");
    throw new LineParseError(`has kind ${quoteValue(kind)}`, `one of ${known}`);
  }
  return { ...base, node: "id", ...Object.fromEntries(labEvent.members.map(formOfMember)) };
}

function formOfMember({ name, type, isNullable = false }: EventMember) {
  return [name, isNullable && type === "text" ? "text or null" : type] as const;
}

function readMembers(members: EventFields, value: EventRecord, path: string): EventRecord {
  const read: Record<string, unknown> = {};
  for (const [name, form] of Object.entries(members)) {
    if (!Object.hasOwn(value, name))
      throw new LineParseError(`has no ${path}${name}`, describeForm(form));
    read[name] = readValue(form, value[name], path + name);
  }
  for (const name of Object.keys(value)) {
    if (!Object.hasOwn(members, name)) {
      const known = Object.keys(members).join(", ");
      throw new LineParseError(`has an unknown field ${quote(path + name)}`, `only ${known}`);
    }
  }
  return read;
}

function readValue(form: EventFields[string], value: unknown, path: string): unknown {
  if (typeof form === "object" && !Array.isArray(form)) {
    if (isObject(value)) return readMembers(form as EventFields, value, `${path}.`);
  } else if (Array.isArray(form)) {
    if (form.includes(value)) return value;
  } else if (matchesForm(form as string, value)) return value;
  throw new LineParseError(`has ${path} ${quoteValue(value)}`, describeForm(form));
}

function matchesForm(form: string, value: unknown): boolean {
  switch (form) {
    case "id":
      return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= ID_LIMIT;
    case "integer":
      // Accept any 64-bit value: a buggy program's garbage is a mismatch, not a syntax error.
      return Number.isInteger(value) && (value as number) ** 2 <= MAX_MAGNITUDE ** 2;
    case "flag":
      return typeof value === "boolean";
    case "text":
      return typeof value === "string";
    default:
      return typeof value === "string" || value === null;
  }
}

function describeForm(form: EventFields[string]): string {
  if (Array.isArray(form)) return form.map((choice) => JSON.stringify(choice)).join(" or ");
  switch (form) {
    case "id":
      return `an integer from 0 to ${ID_LIMIT}`;
    case "integer":
      return "an integer";
    case "flag":
      return "true or false";
    case "text":
      return "a string";
    case "text or null":
      return "a string or null";
    default:
      return `an object with ${Object.keys(form).join(", ")}`;
  }
}

function quoteValue(value: unknown): string {
  return value === undefined ? "(none)" : JSON.stringify(value).slice(0, MAX_QUOTED_LENGTH);
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, MAX_QUOTED_LENGTH));
}
