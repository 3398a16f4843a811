import { IntList } from "../../../base/int_list.ts";
import type { Content } from "../../../base/pasted/contents.ts";
import { type RunContext, runInSlices } from "../../../base/run_context.ts";
import { binarySearch } from "../../../base/search.ts";
import { type Work, YieldCounter } from "../../../base/work.ts";
import { parseText } from "../../../files/diff/compare_formats.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
import type { ParsedText } from "../../../files/diff/format_diff.ts";
import { LineMask, PART_SIZE } from "../../../files/formats/lines/line_mask.ts";
import { LINE_FEED, textEnd } from "../../../files/formats/lines/text_value.ts";
import { decodeString } from "../../../trees/path.ts";
import type { SelectionScope } from "../../../trees/selection.ts";
import { Members } from "../../../trees/walk/members.ts";

export interface MarkedBytes {
  readonly bytes: Uint8Array;
  /** 1 for each byte that isn't compared. */
  readonly marks: Uint8Array;
}

/** A text, and what the options leave uncompared in it. */
export interface MarkedText extends MarkedBytes {
  /** The start and the end of each uncompared scalar, without its quotes. */
  readonly values: IntList;
  /** The names of the scalars. An element has its list's name. */
  readonly names: Readonly<Record<"compared" | "uncompared", Set<string>>>;
}

const QUOTE = 0x22;
const SEARCHED_BYTES = 1 << 16;

/** Finds the uncompared values in a text. Parses it, unless its tree is passed. */
export async function markText(
  content: Content,
  settings: CompareSettings,
  runContext?: RunContext,
  known?: ParsedText,
): Promise<MarkedText> {
  const { bytes, fileOffset } = content;
  const parsed = known ?? (await parseText(content, settings, runContext));
  const counter = runContext?.counter ?? new YieldCounter();
  const names = { compared: new Set<string>(), uncompared: new Set<string>() };
  const text = { bytes, marks: new Uint8Array(bytes.length), values: new IntList(), names };
  await runInSlices(markFields(text, parsed, counter), runContext);
  // A table's column takes precedence over a line mask of that name.
  const mask = LineMask.of(settings.ignoredPaths.filter((name) => !names.uncompared.has(name)));
  if (mask && parsed.format !== "json") await runInSlices(markLineParts(text, mask), runContext);
  const offsetOf = (offset: number) => binarySearch(bytes.length, (at) => fileOffset(at) >= offset);
  for (const { from, until } of settings.spans)
    markValue(text, offsetOf(from), offsetOf(until + 1));
  return text;
}

function markValue({ bytes, marks, values }: MarkedText, from: number, until: number): void {
  marks.fill(1, from, until);
  const isQuoted = bytes[from] === QUOTE;
  values.push(isQuoted ? from + 1 : from);
  values.push(isQuoted ? until - 1 : until);
}

function* markFields(
  text: MarkedText,
  { tree, scope, format }: ParsedText,
  counter: YieldCounter,
): Work<void> {
  const { bytes, marks, names } = text;
  const endOf = (node: number) => textEnd(bytes, tree.start(node), tree.end(node));
  const markScalar = (node: number, name: string, { leftOutBy }: SelectionScope) => {
    if (leftOutBy === null || (!leftOutBy.path && tree.about?.(node).isAlwaysCompared)) {
      names.compared.add(name);
      return;
    }
    // A table's header is a row too, and keeps its names.
    const isFirstCell = format === "csv" && !names.uncompared.has(name);
    names.uncompared.add(name);
    if (isFirstCell && decodeString(tree.show(node)).trim() === name) return;
    markValue(text, tree.start(node), endOf(node));
  };
  function* markParts(node: number, name: string, around: SelectionScope): Work<void> {
    if (around.leftOutBy !== null) marks.fill(1, tree.start(node), endOf(node));
    const isList = tree.shape(node) === "list";
    const members = new Members(tree, node);
    for (let i = 0; i < members.parts.length; i++) {
      if (counter.shouldYieldAfter(2)) yield;
      const part = members.parts[i] as number;
      const inner = isList ? around.element(tree, node, i, part) : members.scope(i, around);
      const partName = isList ? name : members.name(i);
      if (tree.shape(part) === "value") markScalar(part, partName, inner);
      else yield* markParts(part, partName, inner);
    }
  }
  if (tree.shape(tree.root) === "value") markScalar(tree.root, "", scope);
  else yield* markParts(tree.root, "", scope);
}

function* markLineParts(text: MarkedText, mask: LineMask): Work<void> {
  const { bytes } = text;
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    if (start > 0) yield;
    end = bytes.indexOf(LINE_FEED, start + SEARCHED_BYTES) + 1 || bytes.length;
    const { table } = mask.search(bytes, start, end);
    for (let i = 0; i < table.length; i += PART_SIZE)
      markValue(text, table[i] as number, table[i + 1] as number);
  }
}
