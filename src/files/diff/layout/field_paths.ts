import { type Path, pathText } from "../../../trees/path.ts";
import type { FieldRange, ParsedDump } from "../../formats/kaitai/walk/parsed_dump.ts";

/**
 * A structure that encloses a field, by its row in each dump. `key` is the field that identifies it
 * in a keyed list.
 */
export interface Ancestor {
  readonly expected: number;
  readonly actual: number;
  readonly key: string | null;
}

/** The path of the expected dump's field `at`. */
export function formatLayoutPath(
  expected: ParsedDump,
  ancestors: readonly Ancestor[],
  at: number,
): string {
  const around = ancestors.map((step) => step.expected);
  return expected.path(at, around);
}

/**
 * Formats a path with keys instead of indexes: `docks[0].ships[name=b]`. `key` is for the last
 * step.
 */
export function pathByKeys(
  fields: ParsedDump,
  ancestors: readonly Ancestor[],
  side: "expected" | "actual",
  at: number,
  key: string | null,
): string {
  const steps = [
    ...ancestors.slice(1).map((step) => [step[side], step.key] as const),
    [at, key] as const,
  ];
  return steps.map(([row, by]) => nameByKey(fields, row, by)).join(".");
}

function nameByKey(fields: ParsedDump, at: number, key: string | null): string {
  const text = keyInPath(fields, at, key);
  return text === null ? fields.name(at) : `${fields.kind(at).field?.id}[${text}]`;
}

/** Formats an element's key as `name=b`; null if it has no such field. */
export function keyInPath(fields: ParsedDump, at: number, key: string | null): string | null {
  const step = keyStep(fields, at, key);
  return step && pathText([step]).slice(1, -1);
}

/** The step to an element by its key; null if it has no such field. */
export function keyStep(fields: ParsedDump, at: number, key: string | null): Path[number] | null {
  const part = key === null ? -1 : findChildField(fields, at, key);
  if (key === null || part < 0) return null;
  return { key, value: fields.formatTruncated([part, fields.next(part)]) };
}

/** Yields the keyed elements nested in a range, each with its enclosing structures and key. */
export function* keyedElementsIn(
  fields: ParsedDump,
  [from, until]: FieldRange,
): Generator<{ readonly at: number; readonly around: readonly number[]; readonly key: string }> {
  const around: number[] = [];
  for (let at = from; at < until;) {
    while (around.length > 0 && fields.next(around.at(-1) as number) <= at) around.pop();
    const { leaf, field, ignored } = fields.kind(at);
    const key = field?.key ?? null;
    const isInside = around.length > 0;
    if (key !== null && ignored === null && isInside) yield { at, around: [...around], key };
    if (key !== null || leaf !== null || ignored !== null) at = fields.next(at);
    else around.push(at++);
  }
}

/** The row of an element's direct child `id`; -1 if there is none. */
export function findChildField(fields: ParsedDump, element: number, id: string): number {
  for (let part = element + 1; part < fields.next(element); part = fields.next(part)) {
    if (fields.kind(part).field?.id === id) return part;
  }
  return -1;
}
