import { LIMITS } from "../../base/limits.ts";
import { type RunContext, runInSlices } from "../../base/run_context.ts";
import { fieldsOf, isReadable } from "../../dumps/layout/fields.ts";
import type { Lab } from "../../labs/lab.ts";
import { findLabByMagic, registryOf } from "../../labs/lab_entry.ts";
import { FieldKinds } from "../formats/kaitai/layout/field_kinds.ts";
import type { LayoutFile } from "../formats/kaitai/layout/read_layout.ts";
import { readDumpInSlices } from "../formats/kaitai/read_dump.ts";
import type { ParsedDump } from "../formats/kaitai/walk/parsed_dump.ts";

/** The parts of a custom lab that a comparison reads. `source` is the built-in lab it replaces. */
export interface ReplacingLab {
  readonly id: string;
  readonly layout: LayoutFile | null;
  readonly source: { readonly lab: Lab } | null;
}

/** The layout of a custom lab that replaces a built-in one. */
export interface ServedLayout {
  /** The path to use in commands, such as `myzab/layout.ksy`. */
  readonly path: string;
  readonly layout: LayoutFile;
}

/**
 * Finds the first served layout that fits one of the dumps. Returns null if none does, or if its
 * fields equal the built-in layout's, which gives better reports.
 */
export async function findServedLayout(
  served: readonly ReplacingLab[],
  dumps: readonly Uint8Array[],
  runContext?: RunContext,
): Promise<ServedLayout | null> {
  for (const { id, layout, source } of served) {
    if (layout === null || source === null) continue;
    const candidate = { path: `${id}/${layout.main.file}`, layout };
    for (const dump of dumps) {
      // Parse only the start, to limit the work on large files that may not be dumps at all.
      const head = dump.subarray(0, LIMITS.diagnosed_dump_bytes);
      const read = await runInSlices(readDumpInSlices(new FieldKinds(layout), head), runContext);
      if (read.wrongConstants.length > 0) continue;
      const hasMagic = findLabByMagic(registryOf([source.lab]), dump) !== null;
      if (head.length < dump.length) {
        if (hasMagic) return isReadable(source.lab.field_map, dump) ? null : candidate;
      } else if (read.parseError === null && (hasMagic || read.unnamed_end === 0)) {
        return hasMagic && hasBuiltInFields(read, source.lab) ? null : candidate;
      }
    }
  }
  return null;
}

function hasBuiltInFields(read: ParsedDump, { field_map }: Lab): boolean {
  const rows = Array.from({ length: read.size }, (_, row) => row).filter((row) => {
    const { leaf, field } = read.kind(row);
    return leaf !== null && field !== null && read.bytes(row).length > 0;
  });
  const fields = fieldsOf(field_map, read.dump)?.filter(({ bytes }) => bytes.length > 0);
  return (
    fields?.length === rows.length &&
    fields.every(({ path, offset }, i) => {
      const row = rows[i] as number;
      return read.start(row) === 8 * offset && path.split(".").at(-1) === read.name(row);
    })
  );
}
