import { type Block, block } from "../../report/text_parts/block.ts";
import type { Label } from "../../report/text_parts/label.ts";
import { shorten } from "../../report/text_parts/visible.ts";
import type { Case } from "../exam.ts";

/** The lines above the verdict on a case with an input: its place, its title and its short sides. */

const SIDE_LINES = 12;
const TITLE_LENGTH = 200;

export function sideBlocks({ place, input, expected, output }: Case): Block[] {
  return [
    block("where", place && formatCasePlace(place)),
    block("title", place?.title ? shorten(place.title, TITLE_LENGTH) : null),
    block("input", linesOf(input)),
    block("expected", linesOf(expected)),
    block("output", linesOf(output)),
  ];
}

export function formatCasePlace({ path, line }: NonNullable<Case["place"]>): string {
  return line === null ? path : `${path}:${line}`;
}

export function splitSide(text: string): string[] {
  return text === "" ? ["(empty)"] : text.replace(/\n$/, "").split("\n");
}

function linesOf(text: string | undefined): string[] | null {
  const lines = text === undefined ? null : splitSide(text);
  return lines && lines.length <= SIDE_LINES ? lines : null;
}

/** These lines list further differences, sizes and hashes. */
const DESCRIBING_SIDES: readonly Label[] = [
  "besides",
  "bytes",
  "differs",
  "size",
  "expected",
  "actual",
];

/** Drops the blocks of a case's report that only describe two outputs that are shown whole. */
export function withoutDescribedSides({ expected, output }: Case, blocks: Block[]): Block[] {
  if (linesOf(expected) === null || linesOf(output) === null) return blocks;
  return blocks.filter(({ label }) => !DESCRIBING_SIDES.includes(label));
}
