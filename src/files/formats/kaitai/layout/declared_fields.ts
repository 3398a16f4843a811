import { LIMITS } from "../../../../base/limits.ts";
import { type LayoutType, possibleTypes } from "./field_type.ts";
import { findInstance, findType } from "./layout_names.ts";
import type { LayoutFile } from "./read_layout.ts";

/** A field that a dump may have. A switch yields one per possible type. */
export interface DeclaredField {
  /** The path without indexes: `units[].hp`. */
  readonly path: string;
  readonly type: string;
  readonly doc: string | null;
  /** The field's runbook row, or that of the nearest structure around it. */
  readonly culprit: string | null;
}

/**
 * Lists a layout's fields without reading a dump, which would miss empty lists, false conditions
 * and other cases of a switch.
 */
export function listDeclaredFields({ main, files }: LayoutFile): DeclaredField[] {
  const declared: DeclaredField[] = [];
  const enclosing = new Set<LayoutType>();
  const seen = new Set<LayoutType>();

  function addStructure(structure: LayoutType, prefix: string, outerRow: string | null): void {
    enclosing.add(structure);
    seen.add(structure);
    const placed = structure.placed.flatMap((name) => findInstance(structure, name)?.field ?? []);
    for (const field of [...structure.fields, ...placed]) {
      const path = `${prefix}${field.id}${field.repeat === null ? "" : "[]"}`;
      const culprit = field.culprit ?? outerRow;
      for (const type of possibleTypes(field.type)) {
        const inner = type.kind === "own" ? findType(structure, type.path, files) : null;
        addField({ path, type: inner?.name ?? type.label, doc: field.doc, culprit }, inner);
      }
    }
    enclosing.delete(structure);
  }

  function addField(field: DeclaredField, inner: LayoutType | null): void {
    const start = declared.length;
    const skipped = start < LIMITS.declared_fields ? enclosing : seen;
    // List a single-value structure, such as a varint, as one field, as reports do.
    const isValue = inner?.shown != null;
    if (inner !== null && !skipped.has(inner))
      addStructure(inner, `${field.path}.`, isValue ? null : field.culprit);
    // List a structure's fields instead of the structure, unless its runbook row would be lost.
    const isReplaced = declared
      .slice(start)
      .some(({ culprit }) => field.culprit === null || culprit === field.culprit);
    if (isValue || !isReplaced) declared.splice(start, 0, field);
  }

  addStructure(main, "", null);
  return declared;
}
