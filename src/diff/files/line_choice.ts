import { areEqual } from "../../base/bytes.ts";
import { hasUtf8Mark } from "../../base/text/given_text.ts";
import { finished, Pieces } from "../../base/work.ts";
import { JsonScan } from "../../formats/json/json_scan.ts";
import { JsonTree, LINE } from "../../formats/json/json_tree.ts";
import { LineMask } from "../../formats/lines/line_mask.ts";
import type { Selection } from "../../formats/selection.ts";
import { diff } from "../differ.ts";
import { type NamedParts, NothingCompared, selectionOf } from "./text_differences.ts";

/** Compares single lines by those members of JSON that names leave. */
export class LineChoice {
  /** The names of the ignored parts of lines that differed, such as `timestamps`. */
  readonly masked = new Set<string>();
  private readonly mask: LineMask | null;
  private readonly selection: Selection;
  private readonly ignored: ReadonlySet<string>;
  private readonly choosesParts: boolean;
  /** Whether a line had one of the chosen members, if any are chosen. */
  private hasCompared: boolean;

  constructor(parts: NamedParts) {
    this.mask = LineMask.of(parts.fields);
    this.selection = selectionOf(parts);
    this.ignored = new Set(parts.fields);
    const { ignored, only, tolerance } = this.selection;
    this.choosesParts =
      tolerance !== null || [...ignored, ...only].some(({ text }) => text.startsWith(`${LINE}[`));
    this.hasCompared = only.length === 0;
  }

  areEqual(one: Uint8Array, other: Uint8Array, number: number): boolean {
    if (this.hasCompared && areEqual(one, other)) return true;
    if (this.mask !== null && differsInMasked(this.mask, one, other)) {
      for (const name of this.mask.differing(one, other).keys()) this.masked.add(name);
      return true;
    }
    if (!this.choosesParts || hasUtf8Mark(one) !== hasUtf8Mark(other)) return areEqual(one, other);
    const [ours, theirs] = [treeOf(one, number), treeOf(other, number)];
    if (ours === null || theirs === null) {
      return this.ignored.has(`${LINE}[${number}]`) || areEqual(one, other);
    }
    const { selection } = this;
    this.hasCompared ||=
      finished(selection.uncompared([ours, theirs])).length < selection.only.length;
    return finished(diff(ours, theirs, selection)).isSame;
  }

  /** Throws {@link NothingCompared} if no line had any of the chosen members. */
  check(): void {
    if (!this.hasCompared) throw new NothingCompared(this.selection.only.map(({ text }) => text));
  }
}

/** Whether two lines of text differ only in masked parts. In JSON, names stand for members. */
function differsInMasked(mask: LineMask, one: Uint8Array, other: Uint8Array): boolean {
  const isAlike = one.at(-1) === other.at(-1) && areEqual(mask.over(one), mask.over(other));
  return isAlike && !areEqual(one, other) && treeOf(one, 1) === null;
}

/** null if a line isn't one text of JSON. */
function treeOf(line: Uint8Array, number: number): JsonTree | null {
  const scan = finished(JsonScan.of(line, false, new Pieces()));
  return scan.texts.length === 1 ? new JsonTree(scan, true, number - 1) : null;
}
