import { EVENT_ID, type Event, getScalarValue, SCALAR_STYLE, type ScalarEvent } from "js-yaml";
import { LIMITS } from "../../../base/limits.ts";
import { utf8Length } from "../../../base/utf8_bytes.ts";
import { parseYaml, type YamlEvents } from "../../../base/yaml/yaml_events.ts";
import type { Refuse } from "./line_json.ts";

/**
 * Rewrites YAML 1.2 as a JSON array of documents, with each value on its original line. It works on
 * the parser's events, because loaded values have lost their lines and the spelling of their numbers.
 */
export function yamlAsJson(text: string, refuse: Refuse): string {
  return new YamlWriter(parseYaml(text, refuse), refuse).writeDocuments();
}

/**
 * Matches what {@link yamlAsJson} writes for a number that JSON lacks, or whose leading zero makes
 * it octal only in YAML 1.1. It stays in the text, so that only a case that uses it is refused.
 */
export const ODD_NUMBER = /^(NaN|-?Infinity|-?0\d)/;

/** A node's JSON, with the parts that a key or a merge needs. */
interface Written {
  readonly json: string;
  readonly text?: string;
  readonly items?: readonly Written[];
  /** A map's fields as `"key":value`, by key. */
  readonly fields?: ReadonlyMap<string, string>;
}

class YamlWriter {
  private readonly text: string;
  private readonly refuse: Refuse;
  private readonly events: readonly Event[];
  private readonly anchors = new Map<string, { node: Written; bytes: number }>();
  /** The index of the next event. Event 0 only opens the document. */
  private next = 1;
  /** The offset of the latest node, and the first line end after it. */
  private offset = 0;
  private lineEnd: number;
  /** The size of the JSON so far. */
  private bytes = 0;

  constructor({ text, events }: YamlEvents, refuse: Refuse) {
    this.refuse = refuse;
    this.text = text;
    this.events = events;
    this.lineEnd = text.indexOf("\n");
  }

  writeDocuments(): string {
    const documents: string[] = [];
    // Skip the events that close a document and open the next.
    for (; this.next < this.events.length; this.next += 2) {
      this.anchors.clear();
      documents.push(this.writeNode().json);
    }
    return `[${documents.join(",")}]`;
  }

  private writeNode(): Written {
    const event = this.events[this.next++] as Extract<Event, { anchorStart: number }>;
    const anchor = this.text.slice(event.anchorStart, event.anchorEnd);
    if (event.type === EVENT_ID.ALIAS) {
      const breaks = this.moveTo(event.anchorStart);
      const { node, bytes } = this.anchors.get(anchor) ?? this.fail(`unknown anchor *${anchor}`);
      this.grow(bytes);
      return { ...node, json: breaks + onOneLine(node.json) };
    }
    if (event.tagStart >= 0) {
      this.moveTo(event.tagStart);
      this.fail(
        `tags such as ${this.text.slice(event.tagStart, event.tagEnd)} aren't supported; convert the file to JSON`,
      );
    }
    const breaks = this.moveTo(event.type === EVENT_ID.SCALAR ? event.valueStart : event.start);
    const before = this.bytes;
    // JSON can't express an alias inside its own anchor, so make that name unknown.
    this.anchors.delete(anchor);
    const node =
      event.type === EVENT_ID.SCALAR
        ? this.writeScalar(event)
        : event.type === EVENT_ID.SEQUENCE
          ? this.writeList()
          : this.writeMap();
    this.grow(node.text === undefined ? 3 : 1 + utf8Length(node.json));
    if (anchor !== "") this.anchors.set(anchor, { node, bytes: this.bytes - before });
    return breaks === "" ? node : { ...node, json: breaks + node.json };
  }

  private writeScalar(event: ScalarEvent): Written {
    const text = getScalarValue(this.text, event);
    const literal = event.style === SCALAR_STYLE.PLAIN ? literalOf(text) : undefined;
    return { json: literal ?? JSON.stringify(text), text };
  }

  private writeList(): Written {
    const items: Written[] = [];
    while (!this.consumeEnd()) items.push(this.writeNode());
    return { json: `[${items.map(({ json }) => json).join(",")}]`, items };
  }

  private writeMap(): Written {
    const fields = new Map<string, string>();
    const ownKeys = new Set<string>();
    // The line breaks that are still to be written.
    let breaks = "";
    while (!this.consumeEnd()) {
      const { style } = this.events[this.next] as ScalarEvent;
      const key = this.writeNode();
      const name = key.text ?? this.fail("a key must be a string");
      breaks += lineBreaksIn(key.json);
      if (name === "<<" && style === SCALAR_STYLE.PLAIN) {
        breaks += this.merge(this.writeNode(), fields);
        continue;
      }
      if (ownKeys.has(name)) this.fail(`duplicate key ${JSON.stringify(name)}`);
      ownKeys.add(name);
      // A key that replaces a merged one must move to the end, where its line is.
      fields.delete(name);
      fields.set(name, `${breaks}${JSON.stringify(name)}:${this.writeNode().json}`);
      breaks = "";
    }
    return { json: `{${[...fields.values()].join(",")}${breaks}}`, fields };
  }

  /** Adds the fields that `into` lacks. Returns the line breaks in the value of `<<`. */
  private merge(value: Written, into: Map<string, string>): string {
    for (const { fields } of value.items ?? [value]) {
      for (const [name, json] of fields ?? this.fail("<< needs a map, or a list of maps"))
        if (!into.has(name)) into.set(name, onOneLine(json));
    }
    return lineBreaksIn(value.json);
  }

  /** Whether the list or map ends here. If so, consumes the end event. */
  private consumeEnd(): boolean {
    const isEnd = this.events[this.next]?.type === EVENT_ID.POP;
    if (isEnd) this.next++;
    return isEnd;
  }

  /** Returns the line breaks between the latest node and `offset`, which is -1 for an empty node. */
  private moveTo(offset: number): string {
    let breaks = "";
    this.offset = Math.max(this.offset, offset);
    for (; this.lineEnd >= 0 && this.lineEnd < offset; breaks += "\n")
      this.lineEnd = this.text.indexOf("\n", this.lineEnd + 1);
    return breaks;
  }

  private grow(bytes: number): void {
    this.bytes += bytes;
    if (this.bytes > LIMITS.suite_bytes)
      this.fail(`with its aliases expanded, the file exceeds ${LIMITS.suite_bytes} bytes`);
  }

  private fail(reason: string): never {
    return this.refuse(this.text.slice(0, this.offset).split("\n").length, reason);
  }
}

function onOneLine(json: string): string {
  return json.replaceAll("\n", "");
}

function lineBreaksIn(json: string): string {
  return json.replace(/[^\n]+/g, "");
}

const DECIMAL = /^(?:\+|(-))?(?=\.?\d)(\d*)(\.\d*)?([eE][-+]?\d+)?$/;

/** The JSON for a plain scalar in YAML's core schema; undefined for a string. */
function literalOf(text: string): string | undefined {
  if (/^(|~|null|Null|NULL)$/.test(text)) return "null";
  if (/^(true|True|TRUE|false|False|FALSE)$/.test(text)) return text.toLowerCase();
  if (/^(0x[\da-fA-F]+|0o[0-7]+)$/.test(text)) return `${BigInt(text)}`;
  if (/^\.(nan|NaN|NAN)$/.test(text)) return "NaN";
  if (/^[-+]?\.(inf|Inf|INF)$/.test(text)) return text.startsWith("-") ? "-Infinity" : "Infinity";
  const [number, sign = "", whole, fraction = "", exponent = ""] = DECIMAL.exec(text) ?? [];
  return number && `${sign}${whole || "0"}${fraction === "." ? ".0" : fraction}${exponent}`;
}
