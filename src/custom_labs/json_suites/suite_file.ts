import { countLines } from "../../base/text/input_text.ts";
import { afterSpace, afterString, QUOTE } from "../../files/formats/json/json_scalars.ts";
import { JsonTree } from "../../files/formats/json/json_tree.ts";
import type { Path, PathStep } from "../../trees/path.ts";
import { hasKey } from "../../trees/selection.ts";
import { LabFileError } from "../lab_files.ts";
import type { CaseField } from "./case_fields.ts";
import type { SuiteJson } from "./formats/suite_json.ts";
import { ODD_NUMBER } from "./formats/yaml_json.ts";

const DECODER = new TextDecoder();
const NO_NODES: readonly number[] = [];

/**
 * A file of cases. Its values are copied as text, never parsed, so that large numbers, -0 and
 * duplicate names survive. A node is the offset of a value.
 */
export class SuiteFile {
  readonly path: string;
  readonly tree: JsonTree;
  /** Where `cases` starts: the file's value, or each YAML document that isn't empty. */
  readonly roots: readonly number[];
  private readonly format: SuiteJson["format"];
  /** The text, if it is ASCII. A node is then an index into it, which saves decoding. */
  private readonly ascii: string | null;
  /** The object that was searched last, because all fields of a case are looked up in a row. */
  private record = { node: -1, parts: NO_NODES, names: [] as string[] };
  /** The node whose line was counted last. Cases come in order, so each line is counted once. */
  private counted = { node: 0, line: 1 };

  constructor(path: string, { format, json, scan }: SuiteJson) {
    this.path = path;
    this.tree = new JsonTree(scan, false);
    this.format = format;
    this.ascii = json.length === scan.bytes.length ? json : null;
    const { root } = this.tree;
    const isFilled = (node: number) => !this.isScalar(node) || this.json(node) !== "null";
    this.roots = format === "yaml" ? this.partsOf(root).filter(isFilled) : [root];
  }

  /** The nodes that the field's first fitting path selects. */
  select(node: number, field: CaseField | undefined): readonly number[] {
    for (const { steps } of field?.paths ?? []) {
      const nodes = this.followPath(node, steps);
      if (nodes.length > 0) return nodes;
    }
    return NO_NODES;
  }

  followPath(node: number, steps: Path): readonly number[] {
    // Most paths have one step, and flatMap is slow.
    if (steps.length === 1) return this.follow(node, steps[0] as PathStep);
    return steps.reduce((nodes, step) => nodes.flatMap((at) => this.follow(at, step)), [node]);
  }

  /** The parts of a node that a step selects. `[]` also selects an object's fields. */
  follow(node: number, step: PathStep): readonly number[] {
    const { tree } = this;
    const shape = tree.shape(node);
    if ("name" in step) return shape === "record" ? this.fieldsNamed(node, step.name) : NO_NODES;
    const parts = this.partsOf(node);
    if ("any" in step) return parts;
    if ("key" in step) return parts.filter((part) => hasKey(tree, part, step));
    return shape === "list" ? parts.slice(step.index, step.index + 1) : NO_NODES;
  }

  partsOf(node: number): readonly number[] {
    if (this.isScalar(node)) return NO_NODES;
    const parts = this.tree.parts(node);
    return Array.isArray(parts) ? parts : Array.from(parts);
  }

  isScalar(node: number): boolean {
    return this.tree.shape(node) === "value";
  }

  private fieldsNamed(node: number, name: string): readonly number[] {
    if (this.record.node !== node) {
      const parts = this.partsOf(node);
      this.record = { node, parts, names: parts.map((part) => this.tree.name(part)) };
    }
    const { parts, names } = this.record;
    const first = names.indexOf(name);
    if (first < 0) return NO_NODES;
    if (!names.includes(name, first + 1)) return [parts[first] as number];
    return parts.filter((_, i) => names[i] === name);
  }

  /** A value without whitespace, so that reformatting the file renames no case. */
  json(node: number): string {
    const { bytes } = this.tree;
    const end = this.tree.end(node);
    if (this.isScalar(node))
      return this.ascii?.slice(node, end) ?? DECODER.decode(bytes.subarray(node, end));
    const compact = new Uint8Array(end - node);
    let size = 0;
    for (let at = node; at < end; at = afterSpace(bytes, at)) {
      const until = bytes[at] === QUOTE ? afterString(bytes, at) : at + 1;
      while (at < until) compact[size++] = bytes[at++] as number;
    }
    return DECODER.decode(compact.subarray(0, size));
  }

  /** Finds a YAML number in or below the nodes that isn't valid JSON. */
  findOddNumber(nodes: readonly number[]): number | undefined {
    if (this.format !== "yaml") return undefined;
    for (const node of nodes) {
      if (this.isScalar(node) && ODD_NUMBER.test(this.json(node))) return node;
      const inner = this.findOddNumber(this.partsOf(node));
      if (inner !== undefined) return inner;
    }
    return undefined;
  }

  lineOf(node: number): number {
    const from = node < this.counted.node ? { node: 0, line: 1 } : this.counted;
    this.counted = { node, line: from.line + countLines(this.tree.bytes, from.node, node) };
    return this.counted.line;
  }

  /** Throws a LabFileError with the node's line and, in a JSON file, its column. */
  refuse(node: number, message: string): never {
    const lines = DECODER.decode(this.tree.bytes.subarray(0, node)).split("\n");
    const column = this.format === "json" ? `:${1 + (lines.at(-1) as string).length}` : "";
    throw new LabFileError(`${this.path}:${lines.length}${column}: ${message}`);
  }
}
