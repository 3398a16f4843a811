import type { Work, YieldCounter } from "../../base/work.ts";
import { FULL_SCOPE, type SelectionScope } from "../selection.ts";
import type { NumberType } from "../tolerance.ts";
import type { Tree, ValueSink } from "../tree.ts";

/** Nodes of at least this size have their hash cached, since every enclosing list needs it. */
const MIN_CACHED_BYTES = 2048;
/** Smaller nodes that are nested at least this deep go into a direct-mapped cache. */
const [MIN_CACHED_DEPTH, CACHE_SLOTS] = [3, 4096];

/** A 64-bit hash. It only pairs elements; equality is always checked on bytes and values. */
export class Hash implements ValueSink {
  high = 0;
  low = 0;
  wantsNumbers = false;
  /** Whether a float was seen. The hash doesn't include a float's exact value. */
  hasFloat = false;
  /**
   * Only key hashes include numbers passed to `number`. Other hashes skip even integers, because 1
   * may be within the tolerance of 1.0000001.
   */
  private readonly isKeyHash: boolean;

  constructor(isKeyHash = false) {
    this.isKeyHash = isKeyHash;
  }

  hashValue(tree: Tree, node: number, hasTolerance: boolean): void {
    this.begin();
    this.wantsNumbers = hasTolerance;
    tree.value(node, this);
    this.finish();
  }

  hashText(text: string): void {
    this.begin();
    for (let i = 0; i < text.length; i++) this.add(text.charCodeAt(i));
    this.finish();
  }

  add(unit: number): void {
    this.high = Math.imul(this.high ^ unit, 0x01000193);
    this.low = Math.imul(rotateLeft(this.low) ^ unit, 0xc2b2ae35);
  }

  addBytes(bytes: Uint8Array, start: number, end: number): void {
    let { high, low } = this;
    for (let at = start; at < end; at++) {
      high = Math.imul(high ^ (bytes[at] as number), 0x01000193);
      low = Math.imul(rotateLeft(low) ^ (bytes[at] as number), 0xc2b2ae35);
    }
    this.high = high;
    this.low = low;
  }

  number(value: number, type: NumberType, digits = ""): void {
    for (let i = 0; this.isKeyHash && i < digits.length; i++) this.add(digits.charCodeAt(i));
    this.hasFloat ||= type !== "integer";
    this.add(this.isKeyHash ? value | 0 : 0);
    this.add(this.isKeyHash ? (value / 2 ** 32) | 0 : 0);
  }

  private begin(): void {
    this.high = 0x011c9dc5;
    this.low = 0x2545f491;
  }

  private finish(): void {
    this.high = avalanche(this.high);
    this.low = avalanche(this.low);
  }
}

interface StackFrame {
  readonly node: number;
  readonly isRecord: boolean;
  readonly parts: ArrayLike<number>;
  readonly scope: SelectionScope;
  /** The index and name of the child being hashed. */
  index: number;
  name: string;
  /** How many of its elements may be absent. */
  optional: number;
  high: number;
  low: number;
}

type CachedHash = Pick<StackFrame, "node" | "scope" | "high" | "low">;

export type MemberFilter = (name: string) => boolean;

/**
 * Hashes the compared parts of a node. Spellings, member order and floats with a tolerance don't
 * affect the hash.
 */
export class NodeHashes {
  high = 0;
  low = 0;
  private readonly tree: Tree;
  private readonly hasTolerance: boolean;
  private readonly counter: YieldCounter;
  private readonly hash = new Hash();
  private readonly open: StackFrame[] = [];
  private readonly cache = new Map<number, CachedHash>();
  private readonly recent = new Map<number, CachedHash>();
  private isCounted: MemberFilter | null = null;

  constructor(tree: Tree, hasTolerance: boolean, counter: YieldCounter) {
    this.tree = tree;
    this.hasTolerance = hasTolerance;
    this.counter = counter;
  }

  /**
   * Starts hashing a node. Returns true if it is time to yield; the caller must then run
   * {@link finish}. This isn't a generator, because one per node would be slow.
   */
  begin(node: number, scope: SelectionScope, isCounted: MemberFilter | null = null): boolean {
    this.isCounted = isCounted;
    if (this.isLeftOut(node, scope)) this.setHash(1, 1);
    else if (this.enter(node, scope)) return this.run();
    return this.counter.shouldYieldAfter(1);
  }

  *finish(): Work<void> {
    do yield;
    while (this.run());
  }

  /**
   * Hashes the open nodes until done, or returns true to yield. Iterative, because a tree may be
   * deep.
   */
  private run(): boolean {
    const { tree, open } = this;
    for (let top = open.at(-1); top !== undefined; top = open.at(-1)) {
      if (this.counter.shouldYieldAfter(1)) return true;
      if (++top.index === top.parts.length) {
        this.close(top);
        continue;
      }
      const part = top.parts[top.index] as number;
      if (top.isRecord) top.name = tree.name(part);
      const scope = top.isRecord
        ? top.scope.member(tree, part)
        : top.scope.element(tree, top.node, top.index, part);
      if (!this.isLeftOut(part, scope)) {
        if (top.isRecord && open.length === 1 && this.isCounted?.(top.name) === false) continue;
        if (!this.enter(part, scope)) this.addPart(top);
      } else if (!top.isRecord && tree.about?.(part).mayDiffer !== undefined) top.optional++;
      else if (!top.isRecord) {
        // Hash a placeholder for an excluded element, so that it still takes up a position.
        this.setHash(1, 1);
        this.addPart(top);
      }
    }
    return false;
  }

  private isLeftOut(node: number, scope: SelectionScope): boolean {
    const { tree } = this;
    const about = tree.about?.(node);
    // Skip floats that are omitted when zero: within the tolerance, one file may lack them.
    if (this.hasTolerance && about?.isImplicit && tree.shape(node) === "value") return true;
    return ignoreReason(tree, node, scope) !== null || about?.isDefault === true;
  }

  /**
   * Pushes a record or list on the stack and returns true. For a value or a cached node, sets the
   * hash and returns false.
   */
  private enter(node: number, nodeScope: SelectionScope): boolean {
    const { tree, hash } = this;
    const shape = tree.shape(node);
    if (shape === "value") {
      hash.hashValue(tree, node, this.hasTolerance || tree.about?.(node).tolerance !== undefined);
      this.setHash(hash.high, hash.low);
      return false;
    }
    const scope = nodeScope.leftOutBy === null ? nodeScope : FULL_SCOPE;
    const cache = this.isFiltered()
      ? undefined
      : (this.cache.get(node) ?? this.recent.get(node % CACHE_SLOTS));
    if (cache?.node === node && cache.scope === scope) {
      this.setHash(cache.high, cache.low);
      return false;
    }
    const isRecord = shape === "record";
    const parts = tree.parts(node);
    this.open.push({
      node,
      isRecord,
      parts,
      scope,
      index: -1,
      name: "",
      optional: 0,
      high: +isRecord,
      low: 7,
    });
    return true;
  }

  private close(top: StackFrame): void {
    const { node, scope } = top;
    const { tree, open } = this;
    open.pop();
    this.setHash(avalanche(top.high + 2), avalanche(top.low));
    // Leave the list out of its parent's hash if all its elements may be absent.
    if (top.optional > 0 && top.optional === top.parts.length) return;
    if (!this.isFiltered()) {
      const { high, low } = this;
      if (tree.end(node) - tree.start(node) >= MIN_CACHED_BYTES)
        this.cache.set(node, { node, scope, high, low });
      else if (open.length >= MIN_CACHED_DEPTH)
        this.recent.set(node % CACHE_SLOTS, { node, scope, high, low });
    }
    const above = open.at(-1);
    if (above !== undefined) this.addPart(above);
  }

  private isFiltered(): boolean {
    return this.isCounted !== null && this.open.length === 0;
  }

  /** Adds the last hash to that of its record or list. */
  private addPart(whole: StackFrame): void {
    if (!whole.isRecord) {
      whole.high = Math.imul(rotateLeft(whole.high) ^ this.high, 0x85ebca6b);
      whole.low = Math.imul(rotateLeft(whole.low) ^ this.low, 0xc2b2ae35);
      return;
    }
    const { hash } = this;
    hash.hashText(whole.name);
    // Add the members' hashes, so that their order doesn't matter.
    whole.high = (whole.high + avalanche(rotateLeft(hash.high) ^ this.high)) | 0;
    whole.low = (whole.low + avalanche(rotateLeft(hash.low) ^ this.low)) | 0;
  }

  private setHash(high: number, low: number): void {
    this.high = high;
    this.low = low;
  }
}

/**
 * Why a node may differ: "--ignore", "--only", or a reason from its tree. null if any part of it is
 * compared.
 */
export function ignoreReason(
  tree: Tree,
  node: number,
  { leftOutBy }: SelectionScope,
): string | null {
  const about = tree.about?.(node);
  if (about?.mayDiffer !== undefined) return about.mayDiffer;
  if (leftOutBy === null) return null;
  if (leftOutBy.path !== null) return "--ignore";
  return about?.isAlwaysCompared ? null : "--only";
}

function rotateLeft(value: number): number {
  return (value << 5) | (value >>> 27);
}

/** Makes each bit depend on all others, so that added hashes don't cancel out. */
function avalanche(value: number): number {
  let mixed = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
