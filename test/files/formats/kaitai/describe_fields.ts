import {
  type ReadImport,
  readLayout,
} from "../../../../src/files/formats/kaitai/layout/read_layout.ts";
import { jsonOf } from "../../../../src/files/formats/kaitai/naming/format_value.ts";
import { DumpWalk } from "../../../../src/files/formats/kaitai/walk/walk_dump.ts";

const NO_IMPORTS: ReadImport = () => null;

/** Parses a hex dump. Returns its fields as `START..END PATH VALUE`, then any failed checks. */
export function describeFields(layout: string, dump: string, imports = NO_IMPORTS): string[] {
  const bytes = Uint8Array.from(dump.match(/[0-9a-f]{2}/g) ?? [], (digits) =>
    Number(`0x${digits}`),
  );
  const walk = new DumpWalk(readLayout("t.ksy", layout, imports), bytes);
  const fields: string[] = [];
  while (walk.next()) {
    const { parsedField } = walk;
    fields.push(
      `${parsedField.start}..${parsedField.end} ${parsedField.path()} ${jsonOf(parsedField.value())}`,
    );
  }
  return [...fields, ...walk.violations.map(({ path, rule }) => `${path} ${rule}`)];
}
