import type { Content, Contents } from "../../../base/pasted/contents.ts";
import { type RunContext, runInSlices } from "../../../base/run_context.ts";
import { binarySearch } from "../../../base/search.ts";
import { countLines } from "../../../base/text/input_text.ts";
import { type Work, YieldCounter } from "../../../base/work.ts";
import { parseText } from "../../../files/diff/compare_formats.ts";
import type { CompareSettings } from "../../../files/diff/files_findings.ts";
import { FORMS, type FormatDiff, type ParsedText } from "../../../files/diff/format_diff.ts";
import { isMaskName, LineMask, PART_SIZE } from "../../../files/formats/lines/line_mask.ts";
import { textEnd } from "../../../files/formats/lines/text_value.ts";
import { decodeString } from "../../../trees/path.ts";
import type { SelectionScope } from "../../../trees/selection.ts";
import type { Span } from "../../../trees/tree.ts";
import { Members } from "../../../trees/walk/members.ts";
import { Secrets, TextMask } from "./text_mask.ts";

/**
 * Finds the uncompared values in two texts. The options say where they are in a correct output, but
 * a wrong one may have them elsewhere, so this also masks:
 * - a field with an uncompared field's name, unless the other text compares a field of that name;
 * - in text that doesn't parse, whatever follows such a name, and words that look like tokens;
 * - if some ignored values are missing, the same in fields that the other text lacks, and in a log's
 *   lines without such a name.
 */

/** A name and its separator, as JSON, a log or a debug print writes them. */
const NAME =
  /(?<![\w\x80-\uffff-])([\w\x80-\uffff-]+)(?:\\?["']\s*(?:=>|[:=])?|\s*(?:=>|[:=>]))\s*/g;
/** A string or list, which may be cut off, or a word. */
const VALUE = /\\?"[^"\\\n]*(?:\\.[^"\\\n]*)*"?|'[^'\n]*'?|\[[^\]]*\]?|[^\s,;&<{}\]]+/y;
const LONG_WORD = /[\w+/-]{8,}/g;
const LINE_RULE = /^line\[\d+\]$/;

/**
 * Masks two texts. `diff` is their comparison, if there was one. Its trees are reused, unless it fell
 * back to plain lines: each text is then parsed alone, so that a broken one can't expose the other.
 */
export async function findSecrets(
  contents: Contents,
  settings: CompareSettings,
  diff: FormatDiff | null,
  runContext?: RunContext,
): Promise<[MaskedFile, MaskedFile]> {
  const { ignoredPaths, only = [] } = settings;
  const paths = ignoredPaths.filter((path) => !FORMS.includes(path) && !LINE_RULE.test(path));
  const needsFields = only.length > 0 || !paths.every(isMaskName);
  const secrets = new Secrets();
  const counter = runContext?.counter ?? new YieldCounter();
  const open = async (side: 0 | 1) => {
    const isParsed = diff !== null && (diff.format !== "text" || !needsFields);
    const parsed = isParsed
      ? diff.parsed[side]
      : await parseText(contents[side], settings, runContext);
    const file = new MaskedFile(parsed, secrets, counter);
    await runInSlices(file.coverUncompared(contents[side], settings), runContext);
    return file;
  };
  const files = [await open(0), await open(1)] as const;
  // A rule such as `line[1]` misses its line if that has moved.
  const mayBeShifted =
    ignoredPaths.some((path) => LINE_RULE.test(path)) &&
    countLines(contents[0].bytes) !== countLines(contents[1].bytes);
  for (const { isPlain, unparsed, bytes } of files)
    if (isPlain && (needsFields || mayBeShifted)) unparsed.push({ start: 0, end: bytes.length });
  const names = new Set(
    [...paths, ...files.flatMap(({ uncompared }) => [...uncompared])].map(keyOf),
  );
  await runInSlices(files[0].coverStrays(files[1], names), runContext);
  await runInSlices(files[1].coverStrays(files[0], names), runContext);
  return [...files];
}

/** The last word of a name or path, by which it is recognised in any spelling. */
function keyOf(name: string): string {
  return (
    name.match(/[\w\x80-\uffff-]+/g)?.findLast((word) => /\D/.test(word)) ?? ""
  ).toLowerCase();
}

type Visitor = (node: number, name: string, scope: SelectionScope) => void;

export class MaskedFile extends TextMask {
  /** The names of all fields that aren't ignored as a whole. */
  readonly fields = new Set<string>();
  /** The names of the scalars that aren't compared. An element has its list's name. */
  readonly uncompared = new Set<string>();
  readonly unparsed: Span[] = [];
  readonly isPlain: boolean;
  readonly parsed: ParsedText;
  private readonly compared = new Set<string>();
  private ignoredCount = 0;
  private readonly counter: YieldCounter;

  constructor(parsed: ParsedText, secrets: Secrets, counter: YieldCounter) {
    super(parsed.tree.bytes, secrets);
    this.parsed = parsed;
    this.isPlain = parsed.format === "text";
    this.counter = counter;
  }

  /** Covers what the options leave out. */
  *coverUncompared({ fileOffset }: Content, { ignoredPaths, spans }: CompareSettings): Work<void> {
    const { tree, format } = this.parsed;
    yield* this.walk((node, name, { leftOutBy }) => {
      const isScalar = tree.shape(node) === "value";
      if (leftOutBy === null || (!leftOutBy.path && tree.about?.(node).isAlwaysCompared)) {
        this.fields.add(name);
        if (tree.isUnparsed?.(node)) this.unparsed.push(this.spanOf(node));
        else if (isScalar) this.compared.add(name);
        return;
      }
      const { start, end } = this.spanOf(node);
      if (!isScalar) return this.cover(start, end);
      // A table's header is a row too, and keeps its names.
      const isHeader = !this.uncompared.has(name) && decodeString(tree.show(node)).trim() === name;
      if (!isHeader) this.coverValue(start, end);
      this.uncompared.add(name);
      if (leftOutBy.path) this.ignoredCount++;
    });
    // A table's column takes precedence over a mask of that name.
    const masks =
      format === "json" ? [] : ignoredPaths.filter((name) => !this.uncompared.has(name));
    const { table = [] } = LineMask.of(masks)?.search(this.bytes, 0, this.bytes.length) ?? {};
    for (let i = 0; i < table.length; i += PART_SIZE) {
      this.coverValue(table[i] as number, table[i + 1] as number);
      if (this.text[(table[i] as number) - 1] === "=") this.ignoredCount++;
      if (this.counter.shouldYieldAfter(4)) yield;
    }
    const offsetOf = (offset: number) =>
      binarySearch(this.bytes.length, (at) => fileOffset(at) >= offset);
    for (const { from, until } of spans) this.coverValue(offsetOf(from), offsetOf(until + 1));
  }

  /** Covers what may be an uncompared value in the wrong place. `names` has {@link keyOf} each name. */
  *coverStrays(other: MaskedFile, names: ReadonlySet<string>): Work<void> {
    const doubtful = [...this.unparsed, ...(yield* this.findStrays(other, names))];
    for (const span of this.isPlain ? [{ start: 0, end: this.bytes.length }] : doubtful)
      yield* this.coverNamedValues(span, names);
    if (doubtful.length === 0) return;
    // A word is no secret if the other text shows it in a field.
    const shown = new Set<string>();
    for (const { 0: word, index } of other.unparsed.length > 0
      ? []
      : other.text.matchAll(LONG_WORD))
      if (!other.isCovered(index)) shown.add(word);
    for (const { start, end } of doubtful) {
      for (const { 0: word, index } of this.text.slice(start, end).matchAll(LONG_WORD)) {
        if (/\d/.test(word) && /[a-z]/i.test(word) && !shown.has(word))
          this.coverValue(start + index, start + index + word.length);
        if (this.counter.shouldYieldAfter(4)) yield;
      }
    }
  }

  /** Covers the fields that have moved. Returns the values that may hold a missing ignored one. */
  private *findStrays(other: MaskedFile, names: ReadonlySet<string>): Work<Span[]> {
    const isMoved = (name: string) => name !== "" && names.has(keyOf(name));
    const lacksValues = this.ignoredCount < other.ignoredCount;
    const unknown = new Set([...this.compared].filter((name) => !other.compared.has(name)));
    const strays: Span[] = [];
    if (!lacksValues && (this.isPlain || ![...unknown].some(isMoved))) return strays;
    const hasName = ({ start, end }: Span) =>
      [...this.text.slice(start, end).matchAll(NAME)].some(([, name = ""]) => isMoved(name));
    yield* this.walk((node, name) => {
      if (this.parsed.tree.shape(node) !== "value" || !(this.isPlain || unknown.has(name))) return;
      const span = this.spanOf(node);
      if (!this.isPlain && isMoved(name)) this.coverValue(span.start, span.end);
      else if (lacksValues && !(this.isPlain && hasName(span))) strays.push(span);
    });
    return strays;
  }

  private *coverNamedValues({ start, end }: Span, names: ReadonlySet<string>): Work<void> {
    const text = this.text.slice(start, end);
    for (const { 0: whole, 1: name = "", index } of text.matchAll(NAME)) {
      if (this.counter.shouldYieldAfter(4)) yield;
      const at = index + whole.length;
      if (!names.has(name.toLowerCase()) || this.isCovered(start + at)) continue;
      VALUE.lastIndex = at;
      if (VALUE.test(text)) this.coverValue(start + at, start + VALUE.lastIndex);
    }
  }

  /** A line's span leaves out its line end. */
  private spanOf(node: number): Span {
    const { tree } = this.parsed;
    const start = tree.start(node);
    return { start, end: textEnd(this.bytes, start, tree.end(node)) };
  }

  /** Visits a node and all below it. */
  private *walk(
    visit: Visitor,
    node = this.parsed.tree.root,
    name = "",
    scope = this.parsed.scope,
  ): Work<void> {
    const { tree } = this.parsed;
    visit(node, name, scope);
    if (tree.shape(node) === "value") return;
    const isList = tree.shape(node) === "list";
    const members = new Members(tree, node);
    for (let i = 0; i < members.parts.length; i++) {
      if (this.counter.shouldYieldAfter(4)) yield;
      const part = members.parts[i] as number;
      const inner = isList ? scope.element(tree, node, i, part) : members.scope(i, scope);
      const own = isList ? name : members.name(i);
      // Most nodes are scalars, and a generator for each would be slow.
      if (tree.shape(part) === "value") visit(part, own, inner);
      else yield* this.walk(visit, part, own, inner);
    }
  }
}
