import type { RuleId } from "../../labs/parts/rule_id.ts";
import { linkToRule } from "../diagnosis/specification_address.ts";
import { labelled, type Paint, paragraphs, UNPAINTED } from "./labelled.ts";
import { visible } from "./visible.ts";

/** A part of a report: a label and its lines. Text, Markdown, HTML and the web UI all draw these. */
export interface Block {
  readonly label: string;
  readonly lines: readonly string[];
  /** The rule of Assay's specification that these lines cite. An oracle's log links to it, as its reader has no checkout. */
  readonly cites?: RuleId | null | undefined;
  /** Shown only with `--details`. */
  readonly isDetail?: boolean;
  /** A short form of detail blocks, so `--details` leaves it out. */
  readonly isSummary?: boolean;
  /** Whether a blank line precedes it even directly below the verdict. */
  readonly standsApart?: boolean;
  /** The index of a line to colour, and its tone. */
  readonly painted?: readonly [line: number, tone: Parameters<Paint>[0]];
}

export interface RenderOptions {
  readonly paint?: Paint;
  /** The address of the oracle, for links to the rules that blocks cite. */
  readonly origin?: string | undefined;
  readonly isDetailed?: boolean | undefined;
  /** Whether a case stands beside a lead. Its bytes and most advice of the runbook then need `--details`. */
  readonly isBesideLead?: boolean;
  /** Whether a case leaves out its cause, because the log has that elsewhere. */
  readonly hidesCause?: boolean;
}

/** Creates a block, skipping null and undefined lines. */
export function block(label: string, ...lines: readonly (string | null | undefined)[]): Block {
  return { label, lines: lines.filter((line) => typeof line === "string") };
}

export function asDetails(blocks: readonly Block[], isDetail = true): Block[] {
  return blocks.map((source) => (isDetail ? { ...source, isDetail } : source));
}

/** A list that is cut to `max` lines, except with `--details`. */
export function truncatedBlocks(label: string, lines: readonly string[], max: number): Block[] {
  const hidden = lines.length - max;
  if (hidden <= 0) return [{ label, lines }];
  const first = max === 0 ? [] : [...lines.slice(0, max), `and ${hidden} more in the details`];
  return [
    { label, lines: first, isSummary: true },
    { label, lines, isDetail: true },
  ];
}

/** The blocks of a short report, or of one with details. */
export function selectBlocks(blocks: readonly Block[], isDetailed = false): Block[] {
  return blocks.filter(
    (candidate) =>
      candidate.lines.length > 0 && !(isDetailed ? candidate.isSummary : candidate.isDetail),
  );
}

/** Blocks as lines of text. They may quote a user's program, so control characters are made visible. */
export function renderBlocks(
  blocks: readonly Block[],
  { paint = UNPAINTED, isDetailed, origin }: RenderOptions = {},
): string[] {
  return selectBlocks(blocks, isDetailed).flatMap(({ label, lines, cites, painted }) => {
    const link = cites ? linkToRule(cites, origin) : null;
    return labelled(label, ...lines.map(visible), link && visible(link)).map((line, i) =>
      i === painted?.[0] ? paint(painted[1], line) : line,
    );
  });
}

/** Groups of blocks as the indented paragraphs below a verdict. */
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
