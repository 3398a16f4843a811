import { LIMITS } from "../../base/limits.ts";
import { decodeString, pathText } from "../../trees/path.ts";
import { fitsKey } from "../../trees/selection.ts";
import type { CustomCase } from "../cases/read_cases.ts";
import { type FilePattern, matchesAny } from "../inputs/file_pattern.ts";
import { CONFIG_FILE, checkFileSize, LabFileError, type LabFiles } from "../lab_files.ts";
import { SuiteFile } from "./suite_file.ts";
import { caseOfPieces, INVALID_SUFFIX, Piece, piecePath } from "./suite_pieces.ts";
import type { CaseContent, CaseField, SuitePath, SuiteShape } from "./suite_shape.ts";

/** A case, or a group on the way to it. */
interface Entry {
  readonly node: number;
  /** The names of the file and the enclosing groups, each followed by a slash. */
  readonly folder: string;
  /** The entry's own name, which may be empty. */
  readonly slug: string;
  /** The input fields of the enclosing objects, as JSON. */
  readonly inherited: ReadonlyMap<CaseField, readonly string[]>;
}

/** Keeps a case's name usable as a file name. */
const SLUG_CHARACTERS = 60;

/**
 * Splits the JSON files at `paths` into pieces: an input and the right answers for each case. The
 * cases in the `skipped` files are only counted. Throws a LabFileError.
 */
export async function splitSuite(
  files: LabFiles,
  { paths, skipped }: Record<"paths" | "skipped", readonly string[]>,
  shape: SuiteShape,
  skip: readonly FilePattern[],
  hashText: (text: string) => string,
): Promise<Pick<SuiteSplitter, "cases" | "leftOut">> {
  const splitter = new SuiteSplitter(shape, skip, hashText);
  const add = async (path: string, isSkipped: boolean) =>
    splitter.add(path, (await files.read(path)) ?? new Uint8Array(), isSkipped);
  for (const path of paths) await add(path, false);
  for (const path of skipped) {
    await add(path, true).catch((error) => {
      // A file may be skipped because it isn't a suite.
      if (!(error instanceof LabFileError)) throw error;
    });
  }
  splitter.requireUsedPaths();
  if (splitter.cases.length > 0) return splitter;
  throw new LabFileError(`${CONFIG_FILE}: every case is excluded; check skip`);
}

class SuiteSplitter {
  readonly cases: CustomCase[] = [];
  leftOut = 0;
  private readonly shape: SuiteShape;
  private readonly skip: readonly FilePattern[];
  private readonly hashText: (text: string) => string;
  /** How many cases have each name, by folder. Small maps are faster than one large map. */
  private readonly twins = new Map<string, Map<string, number>>();
  private readonly usedPaths = new Set<SuitePath>();
  private count = 0;
  private bytes = 0;

  constructor(shape: SuiteShape, skip: readonly FilePattern[], hashText: (text: string) => string) {
    this.hashText = hashText;
    this.shape = shape;
    this.skip = skip;
  }

  /** Adds a file's cases, or only counts them if `isSkipped`. Throws a LabFileError. */
  add(path: string, bytes: Uint8Array, isSkipped: boolean): void {
    checkFileSize(path, bytes.length, LIMITS.suite_bytes);
    const file = new SuiteFile(path, bytes);
    const folder = `${path.replace(/\.\w+$/, "")}/`;
    const root = { node: file.tree.root, folder, slug: "", inherited: new Map() };
    const before = this.count;
    for (const entry of this.findCases(file, root, 0)) {
      if (++this.count > LIMITS.suite_cases)
        file.refuse(entry.node, `the suite has more than ${LIMITS.suite_cases} cases; split it up`);
      this.addCase(file, entry, isSkipped);
    }
    if (this.count === before)
      file.refuse(root.node, `the ${this.shape.cases.label} selects no objects or arrays`);
  }

  /** Throws a LabFileError for a path that never selected anything, since it may be misspelt. */
  requireUsedPaths(): void {
    const { name, input, expected, rejected } = this.shape;
    const unused = [name, ...input.fields, ...(expected?.fields ?? []), rejected]
      .flatMap((field) => field?.paths ?? [])
      .find((path) => !this.usedPaths.has(path));
    if (unused === undefined) return;
    throw new LabFileError(
      `${CONFIG_FILE}:${unused.line}: the ${unused.label} selects nothing in any case`,
    );
  }

  /** Follows the `cases` path from its step `depth` on. */
  private *findCases(file: SuiteFile, entry: Entry, depth: number): Generator<Entry> {
    const { tree } = file;
    const { steps, label } = this.shape.cases;
    const step = steps[depth];
    if (step === undefined) return yield entry;
    const containers = file.follow(entry.node, step).filter((part) => tree.shape(part) !== "value");
    const folder = entry.slug ? `${entry.folder}${entry.slug}/` : entry.folder;
    if ("any" in step || "key" in step) {
      // Scalars among the cases are comments.
      for (const node of containers) {
        const key = tree.shape(entry.node) === "record" ? tree.name(node) : "";
        // In an array of cases, a name such as `[0]` would select the first case.
        const mayHaveName = depth === steps.length - 1 || tree.shape(node) === "record";
        const [name] = mayHaveName ? this.select(file, this.shape.name, node) : [];
        const slug = slugOf(name === undefined ? key : decodeString(file.json(name)));
        const inner = { node, folder, slug, inherited: entry.inherited };
        if (depth === steps.length - 1) yield inner;
        else yield* this.findCases(file, inner, depth + 1);
      }
      return;
    }
    if (containers.length === 0 && !matchesAny(this.skip, `${folder}*`))
      file.refuse(entry.node, `no cases under ${pathText([step])} here; check the ${label}`);
    for (const node of containers) {
      const inherited = new Map(entry.inherited);
      for (const field of this.shape.input.fields) {
        // Never inherit from the cases themselves, which hold the expected values.
        const nodes = this.select(file, field, entry.node).filter(
          (at) => at < node || at >= tree.end(node),
        );
        const values = nodes.map((at) => file.json(at));
        if (values.length > 0) inherited.set(field, values);
      }
      yield* this.findCases(file, { ...entry, node, inherited }, depth + 1);
    }
  }

  private addCase(file: SuiteFile, entry: Entry, isInSkippedFile: boolean): void {
    const { shape } = this;
    const { node, folder, slug } = entry;
    const inputs = this.render(file, shape.input, node, entry.inherited);
    const [input = ""] = inputs;
    const sha256 = this.hashText(input);
    // Always add the hash: if only clashing names had it, a new case could rename an old one.
    const stem = `${slug && `${slug}-`}${sha256.slice(0, 8)}`;
    const twins = this.twins.get(folder) ?? new Map<string, number>();
    const twin = (twins.get(stem) ?? 0) + 1;
    this.twins.set(folder, twins.set(stem, twin));
    const isRejected = this.isRejected(file, node);
    const name = [folder, stem, twin > 1 ? `-${twin}` : "", isRejected ? INVALID_SUFFIX : ""].join(
      "",
    );
    if (isInSkippedFile || matchesAny(this.skip, name)) {
      for (const field of shape.expected?.fields ?? []) this.select(file, field, node);
      this.leftOut++;
      return;
    }
    if (inputs.length !== 1) {
      const issue = inputs.length === 0 ? "no input" : "several inputs";
      file.refuse(node, `${issue}; check input and cases, or add ${name} to skip`);
    }
    const pieces = [new Piece(piecePath(name, 0, shape.input), input, sha256)];
    if (!isRejected && shape.expected !== undefined) {
      const answers = this.render(file, shape.expected, node);
      if (answers.length === 0)
        file.refuse(node, `no expected value; check expected and rejected, or add ${name} to skip`);
      for (const answer of answers) {
        const path = piecePath(name, pieces.length, shape.expected);
        pieces.push(new Piece(path, answer, this.hashText(answer)));
      }
    }
    for (const { size_bytes } of pieces) this.bytes += size_bytes;
    if (this.bytes > LIMITS.suite_bytes)
      file.refuse(node, `the suite's cases exceed ${LIMITS.suite_bytes} bytes; split it up`);
    this.cases.push(caseOfPieces(name, pieces));
  }

  private isRejected(file: SuiteFile, node: number): boolean {
    const { rejected } = this.shape;
    const value = rejected?.value;
    return this.select(file, rejected, node)
      .map((at) => file.json(at))
      .some((json) => (value ? fitsKey(json, { key: "", value }) : !/^(false|null)$/.test(json)));
  }

  /** Builds a text for each value that the fields select. Their nth values belong together. */
  private render(
    file: SuiteFile,
    { fields, isText }: CaseContent,
    node: number,
    inherited?: Entry["inherited"],
  ): string[] {
    const columns = fields.map((field) => {
      const own = this.select(file, field, node);
      return own.length > 0 ? own.map((at) => file.json(at)) : (inherited?.get(field) ?? []);
    });
    const count = columns.reduce((max, { length }) => Math.max(max, length), 0);
    const texts = new Array<string>(count);
    for (let i = 0; i < count; i++) {
      let text = "";
      for (let column = 0; column < fields.length; column++) {
        const { name, key } = fields[column] as CaseField;
        const values = columns[column] as readonly string[];
        if (values.length === 0) continue;
        const json =
          values[values.length === 1 ? 0 : i] ??
          file.refuse(node, `${name} has ${values.length} values, but another field has ${count}`);
        text += isText ? decodeString(json) : `${text === "" ? "{" : ","}${key}:${json}`;
        if (isText && !(json.startsWith('"') && text.isWellFormed()))
          file.refuse(node, `${name} isn't a Unicode string; for JSON, put its path in a list`);
      }
      texts[i] = isText ? text : `${text}}\n`;
    }
    return texts;
  }

  /** The nodes that the field's first fitting path selects below `node`. */
  private select(file: SuiteFile, field: CaseField | undefined, node: number): number[] {
    for (const path of field?.paths ?? []) {
      let nodes = [node];
      for (const step of path.steps) nodes = file.followAll(nodes, step);
      if (nodes.length === 0) continue;
      this.usedPaths.add(path);
      return nodes;
    }
    return [];
  }
}

function slugOf(text: string): string {
  const slug = text.toLowerCase().replace(/[^a-z0-9]+/g, "-");
  return slug.slice(0, SLUG_CHARACTERS).replace(/^-|-$/g, "");
}
