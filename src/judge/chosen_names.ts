import { isText } from "../files/compare_raw.ts";
import type { ByteSpan, Ignoring } from "../files/files_findings.ts";
import type { LayoutFile } from "../layout_language/layout/read_layout.ts";
import { isWithin, unfitForOnly, unknownField } from "../layout_language/naming/named_field.ts";
import { readJsonPath } from "../text/json_choice.ts";

/** The values of --ignore and --only, as the user typed them. */
export type Chosen = Readonly<Record<"ignore" | "only", readonly string[]>>;

/** Throws the caller's error for a bad name. `fault` completes a sentence about that name; it is null if nothing in the files has a name. */
type RefuseName = (option: keyof Chosen, text: string, fault: string | null) => never;

/** Reads ranges of bytes FROM..TO, and names: fields of the layout or, without one, members of JSON in the `dumps`. */
export function ignoringOf(
  { ignore, only }: Chosen,
  layout: LayoutFile | null,
  refuse: RefuseName,
  dumps: readonly Uint8Array[] = [],
): Ignoring {
  const fields: string[] = [];
  const spans: ByteSpan[] = [];
  for (const text of ignore) {
    const span = readSpan(text);
    if (span === null) fields.push(text);
    else if (span.from <= span.until) spans.push(span);
    else refuse("ignore", text, "ends before it begins; expected FROM..TO");
  }
  const check = (option: keyof Chosen, text: string): void => {
    if (layout !== null) {
      const fault = (option === "only" ? unfitForOnly : unknownField)(layout, text);
      if (fault !== null) refuse(option, text, fault);
    } else if (readJsonPath(text) === null) {
      refuse(option, text, "is no name of a member; expected one such as line[].gas");
    } else if (!dumps.every((dump) => isText(dump))) refuse(option, text, null);
  };
  for (const text of fields) check("ignore", text);
  for (const text of only) check("only", text);
  const [first] = only;
  if (first !== undefined && only.every((name) => fields.some((one) => isWithin(name, one)))) {
    refuse("only", first, "is also ignored, so nothing would be compared; expected another name");
  }
  return { fields, only, spans };
}

const SPAN = /^(0x[0-9a-f]+|\d+)\.\.(0x[0-9a-f]+|\d+)$/i;

/** Reads `16..23` or `0x10..0x17`; null for anything else. It may end before it begins. */
function readSpan(text: string): ByteSpan | null {
  const [, from, until] = SPAN.exec(text) ?? [];
  return from === undefined ? null : { from: Number(from), until: Number(until) };
}
