import { hex } from "../../../../base/hex.ts";
import { FieldIterator, type FieldSource } from "../../../../dumps/layout/field_source.ts";
import { rowEnd } from "../../../../dumps/layout/unnamed_bytes.ts";
import type { ParsedDump } from "../walk/parsed_dump.ts";
import type { LayoutLeaf } from "./field_kinds.ts";

/** A leaf without `read`: these leaves are sent to the web UI, and functions can't be sent. */
type NamedLeaf = Omit<LayoutLeaf, "read">;

/**
 * The fields of a dump under a user's layout, for code that works in whole bytes. Bit fields that
 * share bytes are merged. The fields cover the whole dump: unnamed and unreadable bytes are split
 * into fixed-size rows.
 */
export class LayoutFields implements FieldSource {
  readonly leaves: readonly NamedLeaf[];
  readonly read: ParsedDump;
  private readonly shared = new Map<string, NamedLeaf>();

  constructor(read: ParsedDump) {
    this.read = read;
    const { leaves } = read.kinds;
    const all: NamedLeaf[] = leaves.map(({ read: _, ...leaf }) =>
      // In a deeply recursive layout, the path can't be rebuilt from the kind and the indexes.
      leaf.kind.startsWith("…") ? { ...leaf, place: (offset) => this.pathAt(offset) } : leaf,
    );
    this.leaves = all;
    if (!leaves.some(({ label }) => /^b\d/.test(label ?? ""))) return;
    const steps = this.cursor();
    while (steps.next()) {
      if (steps.leaf !== null && steps.leaf.index === all.length) all.push(steps.leaf);
    }
  }

  cursor(): LayoutFieldIterator {
    return new LayoutFieldIterator(this);
  }

  /** Creates or reuses one leaf for the bit fields `ids`, which share bytes. */
  sharedLeaf(first: NamedLeaf, ids: readonly string[]): NamedLeaf {
    const kind = first.kind.replace(/\w+(\[\])?$/, ids.join("+"));
    const known = this.shared.get(kind);
    if (known !== undefined) return known;
    const leaf = { ...first, index: this.leaves.length, kind, label: "bits", shown: hex };
    this.shared.set(kind, leaf);
    return leaf;
  }

  private pathAt(offset: number): string {
    const steps = this.cursor();
    steps.seek(offset);
    return steps.path();
  }
}

class LayoutFieldIterator extends FieldIterator {
  declare leaf: NamedLeaf | null;
  private readonly fields: LayoutFields;
  private readonly read: ParsedDump;
  /** The rows of the current field, the next field and the enclosing structures. */
  private at = -1;
  private ahead = 0;
  private readonly around: number[] = [];
  private ids: string[] = [];

  constructor(fields: LayoutFields) {
    super();
    this.fields = fields;
    this.read = fields.read;
  }

  next(): boolean {
    const { read } = this;
    const start = this.offset + this.size;
    const isInRows = this.leaf === this.fields.leaves[0] && start < this.endOfRows();
    if (!isInRows && !this.enter()) return false;
    this.offset = start;
    const leaf = this.at < read.size ? read.kind(this.at).leaf : null;
    if (leaf === null || leaf.index === 0) {
      this.leaf = this.fields.leaves[0] as NamedLeaf;
      this.size = rowEnd(start, this.endOfRows()) - start;
      return true;
    }
    this.ids = [read.kind(this.at).field?.id ?? ""];
    // Bit fields that begin inside a byte share it with the one before.
    let after = this.at + 1;
    for (; after < read.size && (read.start(after) & 7) !== 0; after++) {
      const { leaf: other, field, isUnused } = read.kind(after);
      const isNamed = other !== null && field !== null && !isUnused;
      if (isNamed && !this.ids.includes(field.id)) this.ids.push(field.id);
    }
    this.size = ((read.start(after) + 7) >>> 3) - start;
    this.leaf =
      this.ids.length > 1
        ? this.fields.sharedLeaf(leaf, this.ids)
        : (this.fields.leaves[leaf.index] as NamedLeaf);
    return true;
  }

  path(): string {
    const { read, at, around, leaf } = this;
    if (leaf === null || leaf.index === 0) return this.fields.leaves[0]?.place?.(this.offset) ?? "";
    const path = read.path(at, around);
    return this.ids.length > 1 ? path.replace(/\w+(\[\d+\])?$/, this.ids.join("+")) : path;
  }

  indexAt(depth: number): number {
    let left = depth;
    for (const at of [...this.around, this.at]) {
      const index = this.read.index(at);
      if (index >= 0 && left-- === 0) return index;
    }
    return 0;
  }

  /** Moves to the next field that isn't a structure, or to the bytes after the last one. */
  private enter(): boolean {
    const { read, around } = this;
    while (this.ahead < read.size) {
      const at = this.ahead++;
      while (around.length > 0 && read.next(around.at(-1) as number) <= at) around.pop();
      if (read.kind(at).leaf === null) around.push(at);
      else if (read.start(at) >= 8 * (this.offset + this.size)) {
        this.at = at;
        return true;
      }
    }
    this.at = read.size;
    return this.offset + this.size < read.dump.length;
  }

  private endOfRows(): number {
    const { read, at } = this;
    return at < read.size ? read.start(at + 1) >>> 3 : read.dump.length;
  }
}
