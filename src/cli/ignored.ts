import { readSpan } from "../files/byte_span.ts";
import { isText } from "../files/compare_raw.ts";
import type { ByteSpan, Ignoring } from "../files/files_findings.ts";
import type { LayoutFile } from "../layout_language/layout/read_layout.ts";
import { unfitForOnly, unknownField } from "../layout_language/naming/named_field.ts";
import { readJsonPath } from "../text/json_choice.ts";
import type { CommandLine } from "./options.ts";
import { UsageError } from "./usage.ts";

/**
 * Reads --ignore, paths of fields and ranges of bytes FROM..TO, and --only. `hasLayout` is for commands whose layout is in a lab's
 * folder.
 */
export function ignoredOf(
  line: CommandLine,
  hasLayout = line.text("layout") !== undefined,
): Ignoring {
  const fields: string[] = [];
  const spans: ByteSpan[] = [];
  for (const text of line.texts("ignore")) {
    const span = readSpan(text);
    if (span === null) fields.push(text);
    else if (span.from <= span.until) spans.push(span);
    else throw new UsageError(`--ignore ${text} ends before it begins; expected FROM..TO`);
  }
  const only = line.texts("only");
  if (!hasLayout) {
    const wrong = [...fields, ...only].find((text) => readJsonPath(text) === null);
    if (wrong !== undefined) {
      throw new UsageError(`${wrong} is no name of a member; expected one such as line[].gas`);
    }
  }
  return { fields, only, spans };
}

/** Refuses names that the layout doesn't have. */
export function checkFields({ fields, only = [] }: Ignoring, layout: LayoutFile | null): void {
  for (const name of fields) {
    const fault = layout && unknownField(layout, name);
    if (fault !== null) throw new UsageError(`--ignore ${name} ${fault}`);
  }
  for (const name of only) {
    const fault = layout && unfitForOnly(layout, name);
    if (fault !== null) throw new UsageError(`--only ${name} ${fault}`);
  }
}

/** Refuses names if nothing in the files has any. */
export function checkNamed({ fields, only = [] }: Ignoring, dumps: readonly Uint8Array[]): void {
  const [name] = [...fields, ...only];
  if (name === undefined || dumps.every((dump) => isText(dump))) return;
  const option = fields.length > 0 ? "ignore" : "only";
  throw new UsageError(
    `--${option} ${name} needs --layout, which names the bytes of a dump; expected FROM..TO, such as 16..23, or files with JSON`,
  );
}
