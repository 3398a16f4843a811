import type { RuleId } from "../../labs/parts/rule_id.ts";
import { linkToRule } from "../links/specification_address.ts";
import type { Label } from "./label.ts";
import {
  LABEL_WIDTH,
  type Paint,
  paintParts,
  paragraphs,
  type Tone,
  UNPAINTED,
} from "./labelled.ts";
import { visible, visibleCommand } from "./visible.ts";

/** A label and its lines: the unit that text, Markdown, HTML and the web UI all render. */
export interface Block {
  readonly label: Label;
  readonly lines: readonly string[];
  /** The same lines, split like a {@link ProseLine}. */
  readonly lineParts: readonly ProseLine["parts"][];
  /**
   * The specification rule that these lines cite. An oracle's log links to it, since the reader may
   * have no checkout.
   */
  readonly cites?: RuleId | null | undefined;
  /** Shown only with `--details`. */
  readonly isDetail?: boolean;
  /** Omitted with `--details`, where detail blocks replace it. */
  readonly isSummary?: boolean;
  /** Replaces lines that suggest `--details`, under `hidesDetailsHints`. */
  readonly withoutHint?: Block;
  /** Whether a blank line precedes the block even when it directly follows the verdict. */
  readonly standsApart?: boolean;
  /** Whether the lines are columns of bytes, which wrapping would misalign. */
  readonly isHexRow?: boolean;
  /** The index of a line that stands out, and its tone. */
  readonly painted?: readonly [line: number, tone: Tone];
}

export interface RenderOptions {
  readonly paint?: Paint;
  /** The oracle's URL, for links to cited rules. */
  readonly origin?: string | undefined;
  readonly isDetailed?: boolean | undefined;
  /** Whether to omit hints to pass `--details`: the reader lacks it, or the format ignores it. */
  readonly hidesDetailsHints?: boolean;
  /** Whether a case's bytes need `--details`, because the log leads with a finding. */
  readonly hidesBytes?: boolean;
  /** Whether to omit a case's cause, because the log shows it elsewhere. */
  readonly hidesCause?: boolean;
}

/** A terminal may wrap a line's prose. It never wraps a plain string. */
export type BlockLine = string | ProseLine;

interface ProseLine {
  /** Alternately prose and verbatim text, starting with prose. */
  readonly parts: readonly string[];
}

/** Marks lines as prose, skipping null and undefined. A command in one needs backticks. */
export function prose(...lines: readonly (string | null | undefined)[]): ProseLine[] {
  return lines.flatMap((text) => (typeof text === "string" ? { parts: [text] } : []));
}

/** Builds a line in which every second part stays whole: `proseAround("Run ", command, ".")`. */
export function proseAround(...parts: readonly string[]): ProseLine {
  return { parts };
}

/** The labels under which every plain string is a shell command. */
const COMMAND_LABELS = ["rerun", "shown by"];

/** Creates a block, skipping null and undefined lines. */
export function block(
  label: Label,
  ...content: readonly (BlockLine | readonly BlockLine[] | null | undefined)[]
): Block {
  const verbatim = (line: string) => (COMMAND_LABELS.includes(label) ? visibleCommand(line) : line);
  const lineParts = content
    .flatMap((lines) => lines ?? [])
    .map((line) => (typeof line === "string" ? ["", verbatim(line)] : line.parts));
  return { label, lines: lineParts.map((parts) => parts.join("")), lineParts };
}

/** Gives a block's first line a tone. */
export function withTone(tone: Tone, source: Block): Block {
  return { ...source, painted: [0, tone] };
}

export function asDetails(blocks: readonly Block[], isDetail = true): Block[] {
  return blocks.map((source) => (isDetail ? { ...source, isDetail } : source));
}

/** Builds a list that is truncated to `max` lines, except with `--details`. */
export function truncatedBlocks(label: Label, lines: readonly BlockLine[], max: number): Block[] {
  const hidden = lines.length - max;
  if (hidden <= 0) return [block(label, lines)];
  const first = max === 0 ? [] : [...lines.slice(0, max), `and ${hidden} more in the details`];
  return [
    { ...block(label, first), isSummary: true },
    { ...block(label, lines), isDetail: true },
  ];
}

export function selectBlocks(blocks: readonly Block[], isDetailed = false): Block[] {
  return blocks.filter(
    (candidate) =>
      candidate.lines.length > 0 && !(isDetailed ? candidate.isSummary : candidate.isDetail),
  );
}

/**
 * Renders blocks as lines of text. They may quote a program's output, so control characters are
 * escaped.
 */
export function renderBlocks(
  blocks: readonly Block[],
  { paint = UNPAINTED, isDetailed, origin, hidesDetailsHints }: RenderOptions = {},
): string[] {
  return selectBlocks(blocks, isDetailed).flatMap((source) => {
    const { label, cites, painted, withoutHint } = source;
    const { lineParts } = (hidesDetailsHints && withoutHint) || source;
    const link = cites ? linkToRule(cites, origin) : null;
    return [...lineParts, ...block("", link).lineParts].map((parts, i) => {
      const tone = i === painted?.[0] ? painted[1] : null;
      const name = i === 0 ? label : "";
      const padding = "".padEnd(LABEL_WIDTH - name.length);
      const text = paintParts(parts.map(visible), paint);
      const head = paint(tone === "cause" ? "bad" : "label", name) + padding;
      return head + (tone === null ? text : paint(tone, text));
    });
  });
}

/** Renders groups of blocks as indented paragraphs below a verdict. */
export function renderParagraphs(
  groups: readonly (readonly Block[])[],
  renderOptions: RenderOptions = {},
): string {
  const [first] = selectBlocks(groups.flat(), renderOptions.isDetailed);
  const text = paragraphs(
    groups.map((blocks) => renderBlocks(blocks, renderOptions).map((line) => `  ${line}`)),
  );
  return first?.standsApart ? `\n${text}` : text;
}
