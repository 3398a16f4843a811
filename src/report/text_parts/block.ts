import type { RuleId } from "../../labs/parts/rule_id.ts";
import { linkToRule } from "../diagnosis/specification_address.ts";
import { labelled, type Paint, paragraphs, UNPAINTED } from "./labelled.ts";
import { visible } from "./visible.ts";

/** A label and its lines: the unit that text, Markdown, HTML and the web UI all render. */
export interface Block {
  readonly label: string;
  readonly lines: readonly string[];
  /**
   * The specification rule that these lines cite. An oracle's log links to it, since the reader may
   * have no checkout.
   */
  readonly cites?: RuleId | null | undefined;
  /** Shown only with `--details`. */
  readonly isDetail?: boolean;
  /** Omitted with `--details`, where detail blocks replace it. */
  readonly isSummary?: boolean;
  /** Replaces `lines`, which suggest `--details`, under `hidesDetailsHints`. */
  readonly withoutHint?: readonly string[];
  /** Whether a blank line precedes the block even when it directly follows the verdict. */
  readonly standsApart?: boolean;
  /** The index of a line to colour, and its tone. */
  readonly painted?: readonly [line: number, tone: Parameters<Paint>[0]];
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

/** Creates a block, skipping null and undefined lines. */
export function block(label: string, ...lines: readonly (string | null | undefined)[]): Block {
  return { label, lines: lines.filter((line) => typeof line === "string") };
}

export function asDetails(blocks: readonly Block[], isDetail = true): Block[] {
  return blocks.map((source) => (isDetail ? { ...source, isDetail } : source));
}

/** Builds a list that is truncated to `max` lines, except with `--details`. */
export function truncatedBlocks(label: string, lines: readonly string[], max: number): Block[] {
  const hidden = lines.length - max;
  if (hidden <= 0) return [{ label, lines }];
  const first = max === 0 ? [] : [...lines.slice(0, max), `and ${hidden} more in the details`];
  return [
    { label, lines: first, isSummary: true },
    { label, lines, isDetail: true },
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
  return selectBlocks(blocks, isDetailed).flatMap(({ label, cites, painted, ...texts }) => {
    const lines = (hidesDetailsHints && texts.withoutHint) || texts.lines;
    const link = cites ? linkToRule(cites, origin) : null;
    return labelled(label, ...lines.map(visible), link && visible(link)).map((line, i) =>
      i === painted?.[0] ? paint(painted[1], line) : line,
    );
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
