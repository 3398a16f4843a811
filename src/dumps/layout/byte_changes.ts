import {
  type AnyField,
  type ByteChange,
  childPrefix,
  editLayout,
  type FieldRewrite,
  type IntegerField,
  type Layout,
  type RepeatField,
  type Sequence,
  subfieldsOf,
  type TextField,
  u32le,
  u64le,
} from "./layout.ts";
import {
  bigEndian,
  byText,
  constantText,
  countFieldOf,
  indexesOf,
  LayoutMutations,
  mapFieldValue,
  reorderElements,
  roundedInteger,
  type SiblingFields,
  siblingsOf,
  sortedIndexes,
  swapFields,
  withType,
} from "./layout_bugs.ts";
import { type IntegerType, sizeOfNumber } from "./numbers.ts";
import { addValueChanges } from "./value_changes.ts";

/**
 * Derives encoding mistakes from the layout: one wrong width, order, count and so on. Signedness
 * isn't mutated: a signed integer of the same width has the same bytes, and a wider one differs
 * only from 2^31 on.
 */
export function byteChangesOf(layout: Layout<never>): readonly ByteChange[] {
  const changes = new ByteChanges(layout);
  changes.addAll();
  addValueChanges(changes);
  return changes.mutations;
}

const BITS = [8, 16, 32, 64] as const;

/** Changes a type's width: u64le with 16 bits is u16le. */
function withBits(type: IntegerType, bits: number): IntegerType {
  const order = /[lb]e$/.exec(type)?.[0] ?? "le";
  return `${type.slice(0, 1)}${bits}${bits === 8 ? "" : order}` as IntegerType;
}

/** Enumerations up to this size get every permutation; longer ones only get adjacent swaps. */
const MAX_PERMUTED = 4;

class ByteChanges extends LayoutMutations {
  addAll(): void {
    for (const siblings of siblingsOf(this.layout)) {
      siblings.fields.forEach((field, i) => {
        const kind = siblings.prefix + field.name;
        this.addFieldChanges(field, kind, siblings);
        siblings.fields.forEach((_, j) => {
          if (j > i) this.addSwap(i, j, siblings);
          // Moving a field by one position is a swap, which is added above.
          if (j < i - 1 || j > i + 1) this.addMove(i, j, siblings);
        });
      });
    }
    this.addGlobalChanges();
  }

  private addFieldChanges(field: AnyField, kind: string, siblings: SiblingFields): void {
    this.at(kind, "left-out", `${kind} is left out.`);
    this.at(kind, "twice", `${kind} is written twice.`, field, field);
    if (field.kind === "integer") this.addIntegerChanges(field, kind);
    if (field.kind === "text") this.addTextChanges(field, kind, siblings);
    if (field.kind === "repeat") this.addOrderChanges(field, kind);
  }

  private addIntegerChanges(field: IntegerField<unknown>, kind: string): void {
    for (const type of BITS.map((bits) => withBits(field.type, bits))) {
      if (type === field.type) continue;
      const padded = sizeOfNumber(type) > sizeOfNumber(field.type) && field.type.endsWith("le");
      const also = padded ? `, or padded to ${sizeOfNumber(type)} bytes` : "";
      const sentence = `${kind} is written as ${type} instead of ${field.type}${also}.`;
      this.at(kind, type, sentence, castInteger(field, type));
    }
    if (sizeOfNumber(field.type) > 1) {
      const sentence = `${kind} is written big-endian.`;
      this.at(kind, "big-endian", sentence, ...bigEndian(field));
    }
    if (field.names !== undefined) this.addEnumChanges(field, field.names, kind);
  }

  private addEnumChanges(field: AnyField, names: readonly string[], kind: string): void {
    const remap = (what: string, sentence: string, numbers: readonly number[]) => {
      const changed = mapFieldValue(field, (value) => numbers[value] ?? value);
      this.at(kind, what, sentence, changed);
    };
    const ascending = names.map((_, number) => number);
    const describe = (numbers: readonly number[]) =>
      names.map((name, value) => `${name} ${numbers[value]}`).join(", ");
    const fromOne = ascending.map((number) => number + 1);
    remap("from-one", `${kind} is numbered from 1: ${describe(fromOne)}.`, fromOne);
    const reversed = ascending.toReversed();
    remap("reversed", `${kind} is numbered backwards: ${describe(reversed)}.`, reversed);
    for (const numbers of permutations(ascending)) {
      const text = numbers.join("");
      if (text === ascending.join("") || text === reversed.join("")) continue;
      remap(
        `permuted-${numbers.join("-")}`,
        `${kind} is numbered wrongly: ${describe(numbers)}.`,
        numbers,
      );
    }
  }

  private addTextChanges(field: TextField<unknown>, kind: string, { prefix }: SiblingFields): void {
    const { length } = field;
    this.at(kind, "nul", `${kind} is followed by a NUL.`, withTrailingNul(field));
    if (typeof length === "string") {
      const count = prefix + length;
      const change = (candidate: AnyField, here: string): AnyField[] => {
        if (here === kind) return [withTrailingNul(field)];
        if (here === count) return [mapFieldValue(candidate, (value) => value + 1)];
        return [candidate];
      };
      const sentence = `${kind} ends with a NUL, and ${count} counts it.`;
      this.edit(kind, "counted-nul", sentence, change);
      return;
    }
    for (const [type, make] of [
      ["u32le", u32le],
      ["u64le", u64le],
    ] as const) {
      const before = make(`${field.name}_len`, () => length);
      const sentence = `${kind} is preceded by its length, a ${type}.`;
      this.at(kind, `length-${type}`, sentence, before, field);
    }
  }

  private addOrderChanges(field: RepeatField<unknown>, kind: string): void {
    const order = (what: string, sentence: string, of: (items: Sequence<unknown>) => number[]) =>
      this.at(kind, what, sentence, reorderElements(field, of));
    order("reversed", `${kind} are in reverse order.`, (items) => indexesOf(items).reverse());
    const key = keyOf(field);
    if (key === null) return;
    const ways: readonly [what: string, how: string, by: (a: string, b: string) => number][] = [
      ["sorted-as-text", "as text", byText],
      ["sorted-as-numbers", "numerically", byNumber],
      [
        "sorted-by-length",
        "shortest first, then as text",
        (a, b) => a.length - b.length || byText(a, b),
      ],
      ["sorted-descending", "numerically, highest first", (a, b) => byNumber(b, a)],
    ];
    for (const [what, how, by] of ways) {
      order(what, `${kind} are sorted by ${key.name}, ${how}.`, (items) =>
        sortedIndexes(items, key.text, by),
      );
    }
  }

  private addSwap(from: number, to: number, { prefix, fields }: SiblingFields): void {
    const [first, second] = [fields[from] as AnyField, fields[to] as AnyField];
    const [a, b] = [prefix + first.name, prefix + second.name];
    const sentence =
      to - from === 1 ? `${b} is written before ${a}.` : `${a} and ${b} are swapped.`;
    const layout = replaceFieldsAt(this.layout, prefix, (siblings) =>
      swapFields(siblings, first.name, second.name),
    );
    const id = `${a}:exchanged-with-${second.name}`;
    this.mutations.push({ id, kind: a, sentence, layout, span_bytes: spanOf(fields, from, to) });
  }

  /** Moves the field at index `from` to index `to`, shifting the fields in between. */
  private addMove(from: number, to: number, { prefix, fields }: SiblingFields): void {
    const [field, other] = [fields[from] as AnyField, fields[to] as AnyField];
    const a = prefix + field.name;
    const where = to > from ? "after" : "before";
    const sentence = `${a} is written ${where} ${prefix + other.name}.`;
    const layout = replaceFieldsAt(this.layout, prefix, (siblings) =>
      siblings.toSpliced(from, 1).toSpliced(to, 0, field),
    );
    const id = `${a}:${where}-${other.name}`;
    this.mutations.push({ id, kind: a, sentence, layout, span_bytes: spanOf(fields, from, to) });
  }

  private addGlobalChanges(): void {
    const everywhere = (what: string, sentence: string, change: FieldRewrite) =>
      this.add(`all:${what}`, "", sentence, editLayout(this.layout, change));
    everywhere("big-endian", "Every integer is written big-endian.", bigEndian);
    for (const bits of BITS) {
      everywhere(`${bits}-bits`, `Every integer is written in ${bits} bits.`, (field) => [
        field.kind === "integer" ? castInteger(field, withBits(field.type, bits)) : field,
      ]);
    }
    const counts = countsOf(this.layout);
    for (const bits of BITS) {
      const change = (field: AnyField, kind: string): AnyField[] => {
        if (field.kind !== "integer" || !counts.has(kind)) return [field];
        return [castInteger(field, withBits(field.type, bits))];
      };
      const written = editLayout(this.layout, change);
      // Skip this if no type changed. Comparing JSON suffices: it omits only the getters.
      if (JSON.stringify(written) === JSON.stringify(this.layout)) continue;
      const sentence = `Every count and length is written in ${bits} bits.`;
      this.add(`counts:${bits}-bits`, "", sentence, written);
    }
    everywhere("text-nul", "Every string is followed by a NUL.", (field) => [
      field.kind === "text" ? withTrailingNul(field) : field,
    ]);
    for (const withTail of [false, true]) {
      const ended = withTail ? ", with padding at the end" : "";
      this.add(
        withTail ? "all:aligned-with-end" : "all:aligned",
        "",
        `Integers are aligned within each record, as in a C struct${ended}.`,
        aligned(this.layout, withTail),
      );
    }
  }
}

/** Adds up the fixed sizes of two fields and those between them. */
function spanOf(fields: readonly AnyField[], from: number, to: number): number {
  return fields
    .slice(Math.min(from, to), Math.max(from, to) + 1)
    .reduce((sum, field) => sum + (fixedSizeOf(field) ?? 0), 0);
}

/** Applies `replace` to the sibling fields whose paths start with `prefix`. */
function replaceFieldsAt(
  fields: readonly AnyField[],
  prefix: string,
  replace: (fields: readonly AnyField[]) => readonly AnyField[],
  here = "",
): readonly AnyField[] {
  if (here === prefix) return replace(fields);
  return fields.map((field) => {
    const subfields = subfieldsOf(field);
    const inner = here + childPrefix(field);
    if (subfields === null || !prefix.startsWith(inner)) return field;
    return { ...field, fields: replaceFieldsAt(subfields, prefix, replace, inner) } as AnyField;
  });
}

/** The paths, without indexes, of the integers that hold a length or a count. */
function countsOf(layout: readonly AnyField[]): Set<string> {
  const kinds = siblingsOf(layout).flatMap(({ prefix, fields }) =>
    fields.flatMap((field) => countFieldOf(field) ?? []).map((name) => prefix + name),
  );
  return new Set(kinds);
}

/** Changes a field's integer type. A narrower type keeps the low bits. */
function castInteger(field: IntegerField<unknown>, type: IntegerType): AnyField {
  const bytes = sizeOfNumber(type);
  if (bytes >= sizeOfNumber(field.type)) return withType(field, type);
  const { value } = field;
  const low = (of: unknown): number => {
    const whole = value(of);
    const word = (typeof whole === "number" ? whole : whole.lo) >>> 0;
    return bytes === 4 ? word : word & ((1 << (8 * bytes)) - 1);
  };
  return { ...withType(field, type), value: low } as AnyField;
}

function withTrailingNul(field: TextField<unknown>): AnyField {
  const { length, value } = field;
  const longer = typeof length === "number" ? length + 1 : length;
  return { ...field, length: longer, value: (of: unknown) => `${value(of)}\0` };
}

function permutations(items: readonly number[]): number[][] {
  if (items.length > MAX_PERMUTED) {
    return items.slice(1).map((_, i) => items.with(i, i + 1).with(i + 1, i));
  }
  if (items.length === 0) return [[]];
  return items.flatMap((item, i) =>
    permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]),
  );
}

/** The field that a buggy program may sort elements by: their key, or else their first integer. */
function keyOf(
  field: RepeatField<unknown>,
): { readonly name: string; text(element: unknown): string } | null {
  const leaves = leavesOf(field.fields as readonly AnyField[]);
  const named = leaves.find(({ path }) => path === field.key);
  const first = named ?? leaves.find(({ leaf }) => leaf.kind === "integer");
  if (first === undefined) return null;
  const { leaf, path } = first;
  const text = (element: unknown): string =>
    leaf.kind === "text" ? leaf.value(element) : String(roundedInteger(leaf, element));
  return { name: path, text };
}

type Leaf = IntegerField<unknown> | TextField<unknown>;

/** The integer and string fields that occur exactly once per element. */
function leavesOf(fields: readonly AnyField[], prefix = ""): { leaf: Leaf; path: string }[] {
  return fields.flatMap((field) => {
    if (field.kind === "group") return leavesOf(field.fields, `${prefix}${field.name}.`);
    const isLeaf = field.kind === "integer" || field.kind === "text";
    return isLeaf ? [{ leaf: field as Leaf, path: prefix + field.name }] : [];
  });
}

function byNumber(a: string, b: string): number {
  const number = (text: string): number => Number(/[0-9]+$/.exec(text)?.[0] ?? 0);
  return number(a) - number(b) || byText(a, b);
}

/** Adds zero bytes before each integer that isn't at a multiple of its size. */
function aligned(fields: readonly AnyField[], withTail: boolean): readonly AnyField[] {
  const result: AnyField[] = [];
  // Counted from the start of the record, or from the end of the last variable-size field.
  let offset = 0;
  let widest = 1;
  const padTo = (width: number, name: string): void => {
    const missing = (width - (offset % width)) % width;
    if (missing > 0) result.push(constantText(`${name}_padding`, "\0".repeat(missing)));
    offset += missing;
  };
  for (const field of fields) {
    const inner = subfieldsOf(field);
    const size = fixedSizeOf(field);
    if (size === null) {
      if (withTail) padTo(widest, field.name);
      result.push(
        inner === null ? field : ({ ...field, fields: aligned(inner, withTail) } as AnyField),
      );
      offset = 0;
      continue;
    }
    const width = alignmentOf(field);
    padTo(width, field.name);
    widest = Math.max(widest, width);
    offset += size;
    result.push(field);
  }
  if (withTail && offset > 0) padTo(widest, "end");
  return result;
}

/** A field's size in bytes; null if it varies or the field is a repeat. */
function fixedSizeOf(field: AnyField): number | null {
  if (field.kind === "group") {
    const sizes = field.fields.map(fixedSizeOf);
    return sizes.reduce((sum, size) => (sum === null || size === null ? null : sum + size), 0);
  }
  if ("length" in field) return typeof field.length === "number" ? field.length : null;
  return "type" in field ? sizeOfNumber(field.type) : null;
}

/** The field's alignment in a C struct, in bytes. */
function alignmentOf(field: AnyField): number {
  if (field.kind === "group") return Math.max(1, ...field.fields.map(alignmentOf));
  return "type" in field && !("length" in field) ? sizeOfNumber(field.type) : 1;
}
