import { firstDifference } from "../../base/bytes.ts";
import { countLines, InputText } from "../../base/text/input_text.ts";
import { replaceInvalidBytes, utf8Bytes } from "../../base/utf8_bytes.ts";
import { finished, YieldCounter } from "../../base/work.ts";
import { jsonParseError } from "../../files/formats/json/json_parse_error.ts";
import { afterSpace, afterString, QUOTE } from "../../files/formats/json/json_scalars.ts";
import { JsonScan } from "../../files/formats/json/json_scan.ts";
import { JsonTree } from "../../files/formats/json/json_tree.ts";
import type { PathStep } from "../../trees/path.ts";
import { hasKey } from "../../trees/selection.ts";
import { LabFileError } from "../lab_files.ts";

const DECODER = new TextDecoder();

/**
 * A JSON file of cases. Its values are copied as text, never parsed, so that large numbers, -0 and
 * duplicate names survive. A node is the offset of a value.
 */
export class SuiteFile {
  readonly tree: JsonTree;
  private readonly path: string;
  /** The text, if it is ASCII. A node is then an index into it, which saves decoding. */
  private readonly ascii: string | null;
  /** The object that was searched last, because all fields of a case are looked up in a row. */
  private record = { node: -1, parts: [] as number[], names: [] as string[] };

  /** Throws a LabFileError unless the file is valid JSON. */
  constructor(path: string, bytes: Uint8Array) {
    this.path = path;
    const { text, isUnicode } = new InputText(bytes);
    if (!isUnicode) {
      const line = 1 + countLines(bytes, 0, firstDifference(bytes, replaceInvalidBytes(bytes)));
      throw new LabFileError(`${path}:${line}: invalid UTF-8; save the file as UTF-8`);
    }
    const scan = finished(JsonScan.of(utf8Bytes(text), "all", new YieldCounter()));
    try {
      // The scan alone would accept malformed numbers and strings.
      JSON.parse(text);
    } catch (error) {
      throw new LabFileError(describeInvalidFile(path, scan, error as SyntaxError));
    }
    if (scan.isTooDeep) throw new LabFileError(`${path}: the JSON is nested too deeply`);
    this.tree = new JsonTree(scan, false);
    this.ascii = text.length === scan.bytes.length ? text : null;
  }

  /** The parts of a node that a step selects. `[]` also selects an object's fields. */
  follow(node: number, step: PathStep): number[] {
    const { tree } = this;
    const shape = tree.shape(node);
    if (shape === "value") return [];
    if ("name" in step) return shape === "record" ? this.fieldsNamed(node, step.name) : [];
    const parts = this.partsOf(node);
    if ("any" in step) return parts;
    if ("key" in step) return parts.filter((part) => hasKey(tree, part, step));
    return shape === "list" ? parts.slice(step.index, step.index + 1) : [];
  }

  followAll(nodes: readonly number[], step: PathStep): number[] {
    // Most paths select one node, and flatMap is slow.
    if (nodes.length === 1) return this.follow(nodes[0] as number, step);
    return nodes.flatMap((node) => this.follow(node, step));
  }

  private fieldsNamed(node: number, name: string): number[] {
    if (this.record.node !== node) {
      const parts = this.partsOf(node);
      this.record = { node, parts, names: parts.map((part) => this.tree.name(part)) };
    }
    const { parts, names } = this.record;
    const first = names.indexOf(name);
    if (first !== names.lastIndexOf(name)) return parts.filter((_, i) => names[i] === name);
    return first < 0 ? [] : [parts[first] as number];
  }

  private partsOf(node: number): number[] {
    const parts = this.tree.parts(node);
    return Array.isArray(parts) ? parts : Array.from(parts);
  }

  /** A value without whitespace, so that reformatting the file renames no case. */
  json(node: number): string {
    const { bytes } = this.tree;
    const end = this.tree.end(node);
    if (this.tree.shape(node) === "value")
      return this.ascii?.slice(node, end) ?? DECODER.decode(bytes.subarray(node, end));
    const compact = new Uint8Array(end - node);
    let size = 0;
    for (let at = node; at < end; at = afterSpace(bytes, at)) {
      const until = bytes[at] === QUOTE ? afterString(bytes, at) : at + 1;
      while (at < until) compact[size++] = bytes[at++] as number;
    }
    return DECODER.decode(compact.subarray(0, size));
  }

  /** Throws a LabFileError with the node's line and column. */
  refuse(node: number, message: string): never {
    const lines = DECODER.decode(this.tree.bytes.subarray(0, node)).split("\n");
    const column = 1 + (lines.at(-1) as string).length;
    throw new LabFileError(`${this.path}:${lines.length}:${column}: ${message}`);
  }
}

function describeInvalidFile(path: string, scan: JsonScan, { message }: SyntaxError): string {
  if (/\.ya?ml$/i.test(path)) return `${path}: YAML suites aren't supported; convert it to JSON`;
  if (scan.firstError === null) return `${path}: invalid JSON: ${message}`;
  const { line, column, found } = jsonParseError(scan);
  const issue = found === null ? "it ends too early" : `unexpected ${JSON.stringify(found)}`;
  return `${path}:${line}:${column}: invalid JSON: ${issue}`;
}
