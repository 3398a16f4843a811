import type { OrderName } from "../../src/files/diff/layout/causes/named_orders.ts";
import { isBefore } from "./applied_order.ts";
import type { Choices } from "./choices.ts";
import { makeElement, makeValue } from "./make_values.ts";
import {
  type Field,
  type IntegerKind,
  type Kind,
  type Layout,
  type Structure,
  typeName,
  type Value,
  type Values,
} from "./model.ts";
import { NO_QUIRKS, type WriterQuirks, writeValues } from "./write_values.ts";

type MutableValues = Record<string, Value>;

/** A field, and the values of the structure that contains it. */
interface Slot {
  readonly field: Field;
  readonly values: MutableValues;
}

const STRING_QUIRKS: readonly WriterQuirks[] = [
  { ...NO_QUIRKS, countsCharacters: true },
  { ...NO_QUIRKS, zeros: 1 },
  { ...NO_QUIRKS, zeros: 1, areCounted: true },
];

const ORDERS: readonly OrderName[] = ["descending", "text", "little-endian bytes", "length"];

/**
 * Generates the actual file: mostly the same state with a few changes, sometimes with an encoding
 * bug or damaged bytes.
 */
export function makeActualFile(choices: Choices, layout: Layout, values: Values): Uint8Array {
  const changed = structuredClone(values) as MutableValues;
  let written = layout;
  let quirks: WriterQuirks | undefined;
  let damages = 0;
  const changes = 1 + (choices.rarely(3) ? 1 + choices.below(2) : 0);
  choices.changes += changes;
  for (let i = 0; i < changes; i++) {
    const kind = choices.below(14);
    if (kind < 8) changeField(choices, choices.pick(slotsOf(layout.main, changed)));
    else if (kind === 8) written = changeIntegerEncoding(choices, written);
    else if (kind === 9) quirks = choices.pick(STRING_QUIRKS);
    else if (kind === 10) damages++;
    else if (kind === 12) quirks = { ...NO_QUIRKS, padded: paddedTypes(choices, layout) };
    else if (kind === 13) sortLists(choices, slotsOf(layout.main, changed));
    else changeCount(choices, slotsOf(layout.main, changed));
  }
  let bytes = [...writeValues(written, changed, quirks)];
  for (; damages > 0; damages--) bytes = damage(choices, bytes);
  return Uint8Array.from(bytes);
}

/** The fields that are present and can be changed. */
function slotsOf({ fields }: Structure, values: MutableValues): Slot[] {
  return fields.flatMap((field): Slot[] => {
    const value = values[field.id];
    const isThere = field.onlyIf === null || values[field.onlyIf] === 1n;
    if (value === undefined || !isThere) return [];
    const elements = field.repeat === null ? [value] : (value as readonly Value[]);
    const { kind } = field;
    const inner = elements.flatMap((element) => {
      if (kind.is === "structure") return slotsOf(kind.type, element as MutableValues);
      if (kind.is !== "switch") return [];
      const chosen = Number(values[kind.on]);
      const type = kind.cases[chosen] ?? null;
      return type === null
        ? []
        : slotsOf(type, (element as readonly MutableValues[])[chosen] as MutableValues);
    });
    const isHolder = kind.is === "structure" || kind.is === "switch";
    return field.repeat === null && isHolder ? inner : [{ field, values }, ...inner];
  });
}

function changeField(choices: Choices, { field, values }: Slot): void {
  const { id, kind, repeat, key } = field;
  const value = values[id] as Value;
  if (repeat === null) {
    values[id] = mutateValue(choices, kind, value);
    return;
  }
  const list = [...(value as readonly Value[])];
  const place = choices.below(list.length + 1);
  const element = () => makeElement(choices, kind, key, list.length);
  const isFixed = repeat.by === "number";
  switch (choices.below(7)) {
    case 1:
      if (!isFixed) list.splice(place, 0, element());
      break;
    case 2:
      if (!isFixed) list.splice(place, 1);
      break;
    case 3:
      list.splice(choices.below(list.length + 1), 0, ...list.splice(place, 1));
      break;
    case 4:
      list.reverse();
      break;
    case 5: {
      const copied = list[place];
      if (!isFixed && copied !== undefined) list.splice(place, 0, structuredClone(copied));
      break;
    }
    case 6:
      for (let i = list.length - 1; i > 0; i--) {
        const other = choices.below(i + 1);
        [list[i], list[other]] = [list[other] as Value, list[i] as Value];
      }
      break;
    default:
      if (place < list.length) list[place] = mutateValue(choices, kind, list[place] as Value);
  }
  values[id] = list;
}

function mutateValue(choices: Choices, kind: Kind, value: Value): Value {
  if (kind.is === "text" && choices.below(2) === 0) {
    // Insert, delete or replace a letter.
    const letters = [...(value as string)];
    const place = choices.below(letters.length + 1);
    const isFull = kind.extent.by === "size" && 3 * letters.length + 3 >= kind.extent.size;
    const added = choices.pick(["", "y", "xy"]);
    letters.splice(place, isFull ? 1 : choices.below(2), ...(isFull ? [] : added));
    return letters.join("");
  }
  if (kind.is === "constant") return Uint8Array.from(kind.bytes, (byte) => byte ^ 1);
  return makeValue(choices, kind);
}

/** Picks the types to pad like C structs: one, or all. */
function paddedTypes(choices: Choices, { main }: Layout): string[] {
  const names = structuresIn(main).map(({ name }) => name);
  return choices.below(2) === 0 ? names : [choices.pick(names)];
}

function structuresIn(structure: Structure): Structure[] {
  const inner = structure.fields.flatMap(({ kind }) =>
    kind.is === "structure" ? [kind.type] : kind.is === "switch" ? kind.cases : [],
  );
  return [structure, ...inner.flatMap((type) => (type === null ? [] : structuresIn(type)))];
}

/** Sorts all lists of one field in another way. */
function sortLists(choices: Choices, slots: readonly Slot[]): void {
  const lists = slots.filter(({ field }) => field.repeat !== null);
  if (lists.length === 0) return;
  const { field } = choices.pick(lists);
  const order = choices.pick(ORDERS);
  const keyOf = (value: Value): bigint | string => {
    const key = field.key === null ? value : (value as Values)[field.key];
    return typeof key === "bigint" || typeof key === "string" ? key : 0n;
  };
  for (const { values } of lists.filter((slot) => slot.field === field)) {
    const list = [...(values[field.id] as readonly Value[])];
    const rank = (a: Value, b: Value) => Number(isBefore(keyOf(b), keyOf(a), order)) || -1;
    const isOfNumbers = list.every((value) => typeof keyOf(value) === "bigint");
    if (isOfNumbers || !order.startsWith("little")) values[field.id] = list.sort(rank);
  }
}

/** Overwrites a count or length with a random value. */
function changeCount(choices: Choices, slots: readonly Slot[]): void {
  const counted = slots.filter(({ field }) => field.kind.is === "text" || field.repeat !== null);
  if (counted.length === 0) return;
  const { field, values } = choices.pick(counted);
  const of =
    field.repeat?.by === "count"
      ? field.repeat.of
      : field.kind.is === "text" && field.kind.extent.by === "length"
        ? field.kind.extent.of
        : null;
  if (of !== null) values[of] = BigInt(choices.below(6));
}

/** The layout of a program that writes one field with another width or byte order. */
function changeIntegerEncoding(choices: Choices, layout: Layout): Layout {
  const fields = numbersIn(layout.main);
  if (fields.length === 0) return layout;
  const field = choices.pick(fields);
  const kind = field.kind as IntegerKind;
  const isWider = choices.below(2) === 0;
  const bytes = isWider ? choices.pick([4, 8, 2, 1] as const) : kind.bytes;
  const isLittle = isWider ? kind.isLittle : !kind.isLittle;
  return { ...layout, main: replaceFieldKind(layout.main, field, { ...kind, bytes, isLittle }) };
}

/** Changes the numbers at `paths` (`units[].hp`) from type `old` to `type` (`u4le`). */
export function withType(
  layout: Layout,
  paths: readonly string[],
  old: string,
  type: string,
): Layout {
  const written = { bytes: Number(/\d/.exec(type)?.[0]), isLittle: type.endsWith("le") };
  const changed = (structure: Structure, outer: string): Structure => {
    const inKind = (kind: Kind, path: string): Kind => {
      if (kind.is === "structure") return { ...kind, type: changed(kind.type, path) };
      if (kind.is === "switch") {
        return { ...kind, cases: kind.cases.map((type) => type && changed(type, path)) };
      }
      const isMeant = (kind.is === "whole" || kind.is === "float") && typeName(kind) === old;
      return isMeant && paths.includes(path) ? ({ ...kind, ...written } as Kind) : kind;
    };
    const fields = structure.fields.map((field) => {
      const path = `${outer === "" ? "" : `${outer}.`}${field.id}${field.repeat === null ? "" : "[]"}`;
      return { ...field, kind: inKind(field.kind, path) };
    });
    return { ...structure, fields };
  };
  return { ...layout, main: changed(layout.main, "") };
}

function numbersIn({ fields }: Structure): Field[] {
  return fields.flatMap((field) => {
    const { kind } = field;
    if (kind.is === "whole") return [field];
    const types = kind.is === "structure" ? [kind.type] : kind.is === "switch" ? kind.cases : [];
    return types.flatMap((type) => (type === null ? [] : numbersIn(type)));
  });
}

function replaceFieldKind(structure: Structure, field: Field, kind: Kind): Structure {
  const inKind = (current: Kind): Kind => {
    if (current.is === "structure")
      return { ...current, type: replaceFieldKind(current.type, field, kind) };
    if (current.is !== "switch") return current;
    return {
      ...current,
      cases: current.cases.map((type) => type && replaceFieldKind(type, field, kind)),
    };
  };
  const fields = structure.fields.map((sibling) =>
    sibling === field ? { ...sibling, kind } : { ...sibling, kind: inKind(sibling.kind) },
  );
  return { ...structure, fields };
}

/** Simulates transport corruption: removes, adds or changes bytes. */
function damage(choices: Choices, bytes: readonly number[]): number[] {
  const place = choices.below(bytes.length + 1);
  switch (choices.below(5)) {
    case 1:
      return bytes.slice(0, place);
    case 2:
      return [...bytes, ...choices.list(5, () => choices.pick([0, 10, 65]))];
    case 3:
      return bytes.toSpliced(place, 0, choices.below(256));
    case 4:
      return bytes.toSpliced(place, 1 + choices.below(3));
    default:
      return bytes.map((byte, i) => (i === place ? byte ^ (1 << choices.below(8)) : byte));
  }
}
