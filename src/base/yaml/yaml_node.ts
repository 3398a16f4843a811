import {
  COLLECTION_STYLE,
  EVENT_ID,
  type Event,
  getScalarValue,
  type MappingEvent,
  SCALAR_STYLE,
  type ScalarEvent,
  type SequenceEvent,
} from "js-yaml";
import { refuse, type SourceLocation } from "./layout_error.ts";
import { MAX_YAML_DEPTH } from "./yaml_errors.ts";
import { parseYaml, type YamlEvents } from "./yaml_events.ts";

/** How many nodes a file may have once its aliases are expanded. */
const MAX_NODES = 200_000;

export interface YamlText extends SourceLocation {
  readonly kind: "text";
  readonly text: string;
  /** Quoted text is never a number. */
  readonly isQuoted: boolean;
}

export interface YamlList extends SourceLocation {
  readonly kind: "list";
  readonly items: readonly YamlNode[];
}

export interface YamlMap extends SourceLocation {
  readonly kind: "map";
  readonly entries: ReadonlyMap<string, YamlNode>;
}

/**
 * A YAML node. Scalars stay strings, because an enum member may be named `true` and a constant may
 * need 64 bits.
 */
export type YamlNode = YamlText | YamlList | YamlMap;

/** Reads a file of one document. Throws a LayoutError. */
export function readYaml(file: string, text: string): YamlNode {
  const parsed = parseYaml(text, (line, message) => refuse({ file, line }, message));
  if (parsed.events.findLastIndex(({ type }) => type === EVENT_ID.DOCUMENT) > 0) {
    const line = text.split("\n").findLastIndex((lineText) => /^(---|\.\.\.)/.test(lineText)) + 1;
    refuse({ file, line }, "a second document begins here; use one file per layout");
  }
  return new Converter(file, parsed).node(1, 0);
}

/** A node with an anchor. `count` is the number of nodes in it. */
interface AnchoredNode {
  readonly node: YamlNode;
  readonly count: number;
  /** The depth of its subtree. */
  readonly levels: number;
}

const COLON = /['"]?\s*:/y;

class Converter {
  private readonly file: string;
  private readonly text: string;
  private readonly events: readonly Event[];
  /** The anchored nodes by name. An entry is null while its node is being read. */
  private readonly anchors = new Map<string, AnchoredNode | null>();
  /** The index of the next event. Event 0 only opens the document. */
  private next = 1;
  private count = 0;
  private deepest = 0;
  private line = 1;
  private lineEnd: number;

  constructor(file: string, { text, events }: YamlEvents) {
    this.file = file;
    this.text = text;
    this.events = events;
    this.lineEnd = text.indexOf("\n");
  }

  /** Reads the next node. An empty node has no position, so it gets `line`. */
  node(line: number, level: number): YamlNode {
    const event = this.events[this.next++];
    const { file } = this;
    if (event === undefined || !("anchorStart" in event)) {
      return { kind: "text", text: "", isQuoted: false, file, line };
    }
    const name = event.anchorStart < 0 ? null : this.text.slice(event.anchorStart, event.anchorEnd);
    if (event.type === EVENT_ID.ALIAS) return this.resolveAlias(name ?? "", { file, line }, level);
    if (name === null) return this.convert(event, line, level);
    const { count, deepest } = this;
    this.anchors.set(name, null);
    this.deepest = level;
    const node = this.convert(event, line, level);
    this.anchors.set(name, { node, count: this.count - count, levels: this.deepest - level });
    this.deepest = Math.max(deepest, this.deepest);
    return node;
  }

  /**
   * Resolves an alias. The node is shared but counts again toward the limits, because it will be
   * visited again.
   */
  private resolveAlias(name: string, place: SourceLocation, level: number): YamlNode {
    const anchored = this.anchors.get(name);
    if (anchored === undefined) refuse(place, `unknown anchor *${name}; define &${name} first`);
    if (anchored === null) refuse(place, `recursive alias: *${name} is inside &${name}`);
    this.add(anchored.count, level + anchored.levels, place);
    return anchored.node;
  }

  private convert(
    event: ScalarEvent | SequenceEvent | MappingEvent,
    line: number,
    level: number,
  ): YamlNode {
    const start = event.type === EVENT_ID.SCALAR ? event.valueStart : event.start;
    const place = { file: this.file, line: start < 0 ? line : this.lineAt(start) };
    this.add(1, level, place);
    // Copy the properties instead of spreading `place`, which takes more memory for each of up to
    // 200,000 nodes.
    const { file, line: nodeLine } = place;
    if (event.type === EVENT_ID.SCALAR) {
      const isQuoted = event.style !== SCALAR_STYLE.PLAIN;
      return {
        kind: "text",
        text: getScalarValue(this.text, event),
        isQuoted,
        file,
        line: nodeLine,
      };
    }
    if (event.type === EVENT_ID.SEQUENCE) {
      const items: YamlNode[] = [];
      while (!this.consumeEnd()) items.push(this.node(place.line, level + 1));
      return { kind: "list", items, file, line: nodeLine };
    }
    const entries = new Map<string, YamlNode>();
    while (!this.consumeEnd()) {
      const key = this.events[this.next];
      const name = this.node(place.line, level + 1);
      if (name.kind !== "text") refuse(name, "a key must be a string");
      if (event.style === COLLECTION_STYLE.FLOW && key?.type === EVENT_ID.SCALAR) {
        this.checkValue(name, key);
      }
      if (entries.has(name.text)) refuse(name, `duplicate key ${name.text}`);
      entries.set(name.text, this.node(name.line, level + 1));
    }
    return { kind: "map", entries, file, line: nodeLine };
  }

  /**
   * Rejects a key without a colon in `{ }`. In `{doc: Trees, grown}`, YAML takes `grown` for a key.
   */
  private checkValue(name: YamlText, { valueEnd }: ScalarEvent): void {
    const value = this.events[this.next];
    COLON.lastIndex = valueEnd;
    if (value?.type !== EVENT_ID.SCALAR || value.valueStart >= 0 || COLON.test(this.text)) return;
    const isPair = /^(id|type|size|repeat|if|enum|encoding|contents|pos) \S+$/.test(name.text);
    const advice = isPair
      ? `expected "${name.text.replace(" ", ": ")}"`
      : "quote text that contains a comma";
    refuse(name, `"${name.text}" has no value; ${advice}`);
  }

  /** Whether the list or map ends here. If so, consumes the end event. */
  private consumeEnd(): boolean {
    const isEnd = this.events[this.next]?.type === EVENT_ID.POP;
    if (isEnd) this.next++;
    return isEnd;
  }

  private add(count: number, level: number, place: SourceLocation): void {
    this.count += count;
    this.deepest = Math.max(this.deepest, level);
    if (level > MAX_YAML_DEPTH) refuse(place, `nested more than ${MAX_YAML_DEPTH} deep`);
    if (this.count > MAX_NODES) refuse(place, `the layout has more than ${MAX_NODES} values`);
  }

  /** The line number of an offset. Calls must pass ascending offsets. */
  private lineAt(offset: number): number {
    while (this.lineEnd >= 0 && this.lineEnd < offset) {
      this.line++;
      this.lineEnd = this.text.indexOf("\n", this.lineEnd + 1);
    }
    return this.line;
  }
}

const NOTHING: ReadonlyMap<string, YamlNode> = new Map();

export function readYamlMap(
  node: YamlNode | undefined,
  what: string,
): ReadonlyMap<string, YamlNode> {
  if (node === undefined || (node.kind === "text" && node.text === "")) return NOTHING;
  return node.kind === "map" ? node.entries : refuse(node, `${what} must be a map (NAME: …)`);
}

export function itemsOf(node: YamlNode | undefined, what: string): readonly YamlNode[] {
  if (node === undefined || (node.kind === "text" && node.text === "")) return [];
  return node.kind === "list" ? node.items : refuse(node, `${what} must be a list (- …)`);
}

export function readYamlString(node: YamlNode, what: string): string {
  return node.kind === "text" ? node.text : refuse(node, `${what} must be a single value`);
}

/** Reads `true` or `false`; `fallback` if the key is missing. */
export function flagOf(node: YamlNode | undefined, what: string, fallback: boolean): boolean {
  if (node === undefined) return fallback;
  const text = readYamlString(node, what);
  if (text === "true") return true;
  return text === "false" ? false : refuse(node, `${what} is ${text}; expected true or false`);
}

const INTEGER_PATTERN = /^[-+]?(0x[0-9a-f_]+|0b[01_]+|0o[0-7_]+|\d[\d_]*)$/i;

/** Parses an integer literal such as `0x1f` or `1_000`; null for anything else. */
export function wholeNumberOf(text: string): bigint | null {
  if (!INTEGER_PATTERN.test(text)) return null;
  const digits = text.replaceAll("_", "").replace(/^[-+]/, "");
  try {
    return text.startsWith("-") ? -BigInt(digits) : BigInt(digits);
  } catch {
    return null;
  }
}
