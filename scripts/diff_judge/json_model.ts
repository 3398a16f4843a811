import type { Choices } from "./choices.ts";

/** A JSON value. Numbers, texts and words keep their spelling: `1.0` isn't `1`. */
export type Json =
  | { readonly is: "plain"; readonly text: string }
  | { readonly is: "array"; readonly items: readonly Json[] }
  | { readonly is: "object"; readonly members: readonly Member[] };

export interface Member {
  readonly name: string;
  readonly value: Json;
}

const PLAIN = ["0", "1", "2", "7", '"oak"', '"7"', "true", "null", "1.0", "-0", "1e3"];
const LONG = ["9007199254740993", "9007199254740992", "18446744073709551615", '"Zoë"', '"a, b: {"'];
const NAMES = ["id", "hp", "x", "name", "units", "the wind", "Zoë"];

/** A random JSON value. Objects in a list mostly have the same members, starting with an id. */
export function makeJson(choices: Choices, levels: number): Json {
  switch (levels === 0 ? 0 : choices.below(5)) {
    case 1:
    case 2:
      return { is: "object", members: makeMembers(choices, levels) };
    case 3:
      return { is: "array", items: choices.list(6, () => makeJson(choices, levels - 1)) };
    case 4:
      return { is: "array", items: choices.list(6, (i) => makeUnit(choices, i)) };
    default:
      return plain(choices.rarely(4) ? choices.pick(LONG) : choices.pick(PLAIN));
  }
}

function makeMembers(choices: Choices, levels: number): Member[] {
  const members = choices.list(5, () => ({
    name: choices.pick(NAMES),
    value: makeJson(choices, levels - 1),
  }));
  return members.filter(({ name }, i) => members.findIndex((member) => member.name === name) === i);
}

export function makeUnit(choices: Choices, index: number): Json {
  const id = plain(String(choices.rarely(9) ? choices.below(9) : 10 * index + choices.below(9)));
  const hp = plain(choices.pick(PLAIN));
  return {
    is: "object",
    members: [
      { name: "id", value: id },
      { name: "hp", value: hp },
    ],
  };
}

export function plain(text: string): Json {
  return { is: "plain", text };
}

/** How a program writes JSON: compact, with spaces, indented, or as JSON Lines. */
export type JsonStyle = "compact" | "spaced" | "indented" | "lines";

/** A JSON text, and the byte range of each value in it. */
export interface JsonFile {
  readonly text: string;
  readonly places: ReadonlyMap<Json, readonly [start: number, end: number]>;
}

export function writeJson(root: Json, style: JsonStyle): JsonFile {
  const places = new Map<Json, readonly [number, number]>();
  let text = "";
  const write = (value: Json, indent: string): void => {
    const start = Buffer.byteLength(text);
    if (value.is === "plain") text += value.text;
    else {
      const isArray = value.is === "array";
      const parts = isArray ? value.items : value.members.map((member) => member.value);
      const inner = style === "indented" ? `\n${indent}  ` : "";
      text += isArray ? "[" : "{";
      for (const [i, part] of parts.entries()) {
        if (i > 0) text += style === "spaced" ? ", " : ",";
        text += inner;
        const name = isArray ? null : (value.members[i] as Member).name;
        if (name !== null) text += `${JSON.stringify(name)}:${style === "compact" ? "" : " "}`;
        write(part, `${indent}  `);
      }
      if (parts.length > 0 && style === "indented") text += `\n${indent}`;
      text += isArray ? "]" : "}";
    }
    places.set(value, [start, Buffer.byteLength(text)]);
  };
  const texts = style === "lines" && root.is === "array" ? root.items : [root];
  for (const topValue of texts) {
    write(topValue, "");
    text += "\n";
  }
  places.set(root, [0, Buffer.byteLength(text)]);
  return { text, places };
}

export function compactJson(value: Json): string {
  return writeJson(value, "compact").text.trim();
}

/** A copy of the value with one random change. */
export function mutateJson(choices: Choices, root: Json): Json {
  const all: Json[] = [];
  const collect = (value: Json): void => {
    all.push(value);
    const parts = value.is === "array" ? value.items : value.is === "object" ? value.members : [];
    for (const part of parts) collect("value" in part ? part.value : part);
  };
  collect(root);
  const target = choices.pick(all);
  const change = (value: Json): Json => {
    if (value === target) return mutateNode(choices, value);
    if (value.is === "array") return { ...value, items: value.items.map(change) };
    if (value.is === "plain") return value;
    const members = value.members.map((member) => ({ ...member, value: change(member.value) }));
    return { ...value, members };
  };
  return change(root);
}

function mutateNode(choices: Choices, value: Json): Json {
  if (value.is === "plain") return plain(choices.pick([...PLAIN, ...LONG]));
  const isArray = value.is === "array";
  const make = (index: number) =>
    isArray
      ? value.items.length > 0 && value.items[0]?.is === "object"
        ? makeUnit(choices, index)
        : makeJson(choices, 1)
      : { name: `added ${index}`, value: makeJson(choices, 1) };
  const parts: (Json | Member)[] = [...(isArray ? value.items : value.members)];
  const place = choices.below(parts.length + 1);
  switch (choices.below(5)) {
    case 1:
      parts.splice(place, 0, make(parts.length));
      break;
    case 2:
      parts.reverse();
      break;
    case 3:
      parts.splice(choices.below(parts.length + 1), 0, ...parts.splice(place, 1));
      break;
    case 4:
      return plain(choices.pick(PLAIN));
    default:
      parts.splice(place, 1);
  }
  return isArray
    ? { is: "array", items: parts as Json[] }
    : { is: "object", members: parts as Member[] };
}
