import type { Draws } from "../../src/labs/kernel/draws.ts";
import type { TwoFiles } from "./two_files.ts";

/**
 * Templates for the fields of a random layout. `N` is replaced by an earlier numeric field, and `T`
 * by a type.
 */
const FIELD_TEMPLATES = [
  "type: u1",
  "type: u2",
  "type: s4",
  "type: u8",
  "type: f4",
  "type: f8",
  "type: b3",
  "type: b13",
  "type: strz",
  "type: str, size: 5",
  "type: str, size: N % 20",
  "type: strz, size: 8",
  "size: N % 50",
  "size: 0",
  "type: T",
  "type: T, if: N % 3 == 0",
  "type: T, size: N",
  "type: T, if: sizeof<T> < 20",
  "type: {switch-on: N % 4, cases: {0: T, 1: u2, 2: T, _: u1}}",
  "contents: [0]",
  "type: u1, valid: {min: N, max: 100}",
];
const REPEATED = [
  "",
  "",
  ", repeat: eos",
  ", repeat: expr, repeat-expr: N",
  ", repeat: expr, repeat-expr: N * N * N",
  ", repeat: until, repeat-until: _ == 0 or _io.eof",
];
const INSTANCES = [
  "value: N + N * 2",
  "value: N.to_s + N.to_s",
  "{pos: N, type: u1}",
  "{pos: N, type: T}",
  "{pos: 0, type: strz, eos-error: false}",
];

/** A layout of nested structures. Most are valid. */
function randomLayout(draws: Draws): string {
  const types = draws.between(1, 5);
  const filled = (text: string, names: readonly string[]): string =>
    text
      .replace(/\bN\b/g, () => draws.pick(names))
      .replace(/\bT\b/g, () => `t${draws.below(types)}`);
  const structure = (indent: string): string => {
    const names = ["n0"];
    const fields = [`${indent}- {id: n0, type: u1}`];
    for (let i = 1; i <= draws.between(1, 6); i++) {
      const repeated = draws.pick(REPEATED);
      const field = filled(draws.pick(FIELD_TEMPLATES) + repeated, names);
      fields.push(`${indent}- {id: n${i}, ${field}}`);
      if (repeated === "" && /type: [usb]\d+$/.test(field)) names.push(`n${i}`);
    }
    const aside = draws.below(3) === 0 ? filled(draws.pick(INSTANCES), names) : null;
    const used = aside === null ? "" : `${indent}- {id: last, type: u1, if: aside == 0}\n`;
    const instance = aside?.startsWith("{") === false ? `{${aside}}` : aside;
    const instances = aside === null ? "" : `${indent.slice(2)}instances: {aside: ${instance}}\n`;
    return `${indent.slice(2)}seq:\n${fields.join("\n")}\n${used}${instances}`;
  };
  const own = Array.from({ length: types }, (_, i) => `  t${i}:\n${structure("      ")}`);
  return `meta: {id: t, endian: le, encoding: ASCII}\n${structure("  ")}types:\n${own.join("")}`;
}

/** Mostly small byte values, so that those parsed as counts and sizes often fit the file. */
function randomBytes(draws: Draws, size: number): Uint8Array<ArrayBuffer> {
  const bound = draws.pick([2, 4, 20, 256]);
  return Uint8Array.from({ length: size }, () => draws.below(bound));
}

function randomJson(draws: Draws, size: number): string {
  let left = size;
  const value = (depth: number): string => {
    left -= 4;
    const count = left > 0 && depth < 30 ? draws.below(12) : 0;
    const items = (item: (i: number) => string): string =>
      Array.from({ length: count }, (_, i) => item(i)).join(",");
    switch (draws.below(depth === 0 ? 2 : 6)) {
      case 0:
        return `[${items(() => value(depth + 1))}]`;
      case 1:
        return `{${items((i) => `"${draws.pick(["id", "k"])}${i}":${value(depth + 1)}`)}}`;
      case 2:
        return JSON.stringify("x\n".repeat(draws.below(20)));
      case 3:
        return draws.pick(["null", "true", "1e400", "-0", "0.1"]);
      default:
        return draws.u64();
    }
  };
  const parts: string[] = [];
  while (left > 0) parts.push(value(0));
  return `[${parts.join(draws.pick([",", ",\n"]))}]`;
}

function randomText(draws: Draws, size: number): string {
  const lines: string[] = [];
  for (let left = size; left > 0; left -= (lines.at(-1)?.length ?? 0) + 1) {
    lines.push(`${draws.below(50)} `.repeat(draws.below(30)));
  }
  return lines.join(draws.pick(["\n", "\r\n"]));
}

/** A copy with some bytes changed, removed, duplicated or moved. */
function damaged(draws: Draws, whole: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  const changes = draws.pick([1, 1, 3, 100]);
  let bytes = whole.slice();
  for (let i = 0; i < changes && bytes.length > 0; i++) {
    const [at, size] = [draws.below(bytes.length), draws.between(1, 40)];
    const [before, slice, after] = [
      bytes.subarray(0, at),
      bytes.slice(at, at + size),
      bytes.subarray(at + size),
    ];
    switch (draws.below(5)) {
      case 0:
        bytes = joined(before, after);
        break;
      case 1:
        bytes = joined(before, slice, slice, after);
        break;
      case 2:
        bytes = joined(after, slice, before);
        break;
      default:
        bytes[at] = draws.below(256);
    }
  }
  return bytes;
}

function joined(...parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

export interface RandomFiles extends TwoFiles {
  readonly expected: Uint8Array<ArrayBuffer>;
  readonly actual: Uint8Array<ArrayBuffer>;
}

/** Two random files of about `size` bytes: with a layout, as JSON, as text or as bytes. */
export function randomFiles(draws: Draws, size: number): RandomFiles {
  const encoder = new TextEncoder();
  const [kind, layout] = [draws.below(8), randomLayout(draws)];
  if (kind === 0) {
    const expected = encoder.encode(randomJson(draws, size));
    return { expected, actual: damaged(draws, expected) };
  }
  if (kind === 1) {
    const expected = encoder.encode(randomText(draws, size));
    return { expected, actual: damaged(draws, expected) };
  }
  const expected = randomBytes(draws, size);
  const files = { expected, actual: damaged(draws, expected) };
  return kind === 2 ? files : { ...files, layout };
}
