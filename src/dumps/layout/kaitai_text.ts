import { dump } from "js-yaml";
import { type AnyField, childPrefix, type IntegerField, type Layout, magicOf } from "./layout.ts";
import { INTEGERS } from "./numbers.ts";

type Mapping = Record<string, unknown>;

/** The hint for each kind of field, such as `nodes[].role`. */
type Hints = ReadonlyMap<string, string>;

/** Translates a lab's layout to Kaitai Struct YAML, preserving every field's path. */
export function kaitaiText(id: string, layout: Layout<never>, hints: Hints = new Map()): string {
  const writer = new KaitaiWriter(hints);
  const seq = writer.sequence(layout as readonly AnyField[], "");
  const magic = magicOf(layout);
  if (magic !== null) seq[0] = { id: "magic", contents: magic, ...writer.hint("magic") };
  const sections = Object.entries({ types: writer.types, enums: writer.enums }).filter(
    ([, section]) => Object.keys(section).length > 0,
  );
  const meta = { id, endian: "le" };
  return dump({ meta, seq, ...Object.fromEntries(sections) }, { lineWidth: -1 });
}

/** Translates fields, and collects the types and enumerations that they need. */
class KaitaiWriter {
  readonly types: Mapping = {};
  readonly enums: Mapping = {};
  private readonly hints: Hints;

  constructor(hints: Hints) {
    this.hints = hints;
  }

  sequence(fields: readonly AnyField[], prefix: string): Mapping[] {
    return fields.map((field) => ({
      id: field.name,
      ...this.attributes(field, prefix),
      ...("note" in field && field.note !== "" && { doc: field.note }),
      ...(field.kind === "repeat" && field.key !== null && { "-assay-key": field.key }),
      ...this.hint(prefix + field.name),
    }));
  }

  hint(kind: string): Mapping {
    return this.hints.has(kind) ? { "-assay-culprit": this.hints.get(kind) } : {};
  }

  private attributes(field: AnyField, prefix: string): Mapping {
    const name = `${prefix}${field.name}`.replace(/\W+/g, "_");
    if ("fields" in field) {
      const seq = this.sequence(field.fields, prefix + childPrefix(field));
      this.types[name] = { seq };
    }
    switch (field.kind) {
      case "integer":
        return this.integer(field, name);
      case "float":
        return { type: field.type === "f64le" ? "f8" : "f8be" };
      case "text":
        return {
          type: "str",
          size: field.length,
          encoding: field.type === "utf8" ? "UTF-8" : "ASCII",
        };
      case "group":
        return { type: name };
      case "repeat":
        return { type: name, repeat: "expr", "repeat-expr": field.count };
    }
  }

  private integer({ type, names }: IntegerField<never>, enumName: string): Mapping {
    const { bytes, isSigned, isLittleEndian } = INTEGERS[type];
    const plain = { type: `${isSigned ? "s" : "u"}${bytes}${isLittleEndian ? "" : "be"}` };
    if (names === undefined) return plain;
    // Kaitai Struct requires lower-case identifiers.
    this.enums[enumName] = { ...names.map((name) => name.toLowerCase()) };
    return { ...plain, enum: enumName };
  }
}
