import { decodeString, type Path, type PathStep, pathText } from "../../trees/path.ts";
import type { CaseField, SuitePath } from "./case_fields.ts";
import { fileFolderOf, slugOf, subfolderOf } from "./case_names.ts";
import type { FileLedger } from "./file_ledger.ts";
import type { PathUsage } from "./path_usage.ts";
import type { SuiteFile } from "./suite_file.ts";
import type { SuiteSection } from "./suite_shape.ts";

/** A case, or a group on the way to it. */
export interface SuiteEntry {
  readonly node: number;
  /** The names of the file and the enclosing groups, each followed by a slash. */
  readonly folder: string;
  /** The entry's own name, which may be empty. */
  readonly slug: string;
  /** The names of the enclosing groups and the entry, as the suite spells them. */
  readonly title: string;
  /** The first key that `[]` matched on the way. */
  readonly group: string | undefined;
  /** The input fields of the enclosing objects. */
  readonly inherited: ReadonlyMap<CaseField, InheritedValues>;
}

interface InheritedValues {
  readonly nodes: readonly number[];
  readonly values: readonly string[];
}

type Visitor = (entry: SuiteEntry) => void;

/** Follows a section's `cases` from one root, and tells the ledger what it passes. */
export class CaseFinder {
  private readonly file: SuiteFile;
  private readonly root: number;
  private readonly section: SuiteSection;
  private readonly ledger: FileLedger;
  private readonly usage: PathUsage;
  private readonly path: SuitePath;
  /** Scalars among the cases are comments, unless the input is the case itself. */
  private readonly takesScalars: boolean;

  constructor(
    file: SuiteFile,
    root: number,
    section: SuiteSection,
    ledger: FileLedger,
    usage: PathUsage,
  ) {
    this.file = file;
    this.root = root;
    this.section = section;
    this.ledger = ledger;
    this.usage = usage;
    this.takesScalars = section.input.fields.some(({ paths }) =>
      paths.some(({ steps }) => steps.length === 0),
    );
    this.path = this.choosePath();
  }

  /** Calls `onCase` for each entry that `cases` selects, whether or not `where` holds. */
  findAll(onCase: Visitor): void {
    const { file, path, root: node } = this;
    const folder = fileFolderOf(file.path);
    const root = { node, folder, slug: "", title: "", group: undefined, inherited: new Map() };
    if (path.steps.length > 0) this.descend(root, 0, onCase);
    else if (this.fits(path)) onCase({ ...root, ...namesOf(root, this.readName(node, "")) });
  }

  /** Picks the first of `a | b` that selects anything from the root. */
  private choosePath(): SuitePath {
    const { paths } = this.section.cases;
    const fitting = paths.filter((path) => this.fits(path));
    for (const path of fitting) this.usage.casesPaths.remove(path);
    const [first = paths[0] as SuitePath, ...others] = fitting;
    for (const path of others) this.addRival(path);
    return first;
  }

  /** Tells the ledger which parts hold the cases of a path that `|` passes over. */
  private addRival({ steps, label }: SuitePath): void {
    const { file } = this;
    const reason = `the ${label} selects cases too, but | takes only the first path; use sections to take both`;
    for (let depth = 1; depth <= steps.length; depth++) {
      const rest = steps.slice(depth);
      for (const node of file.followPath(this.root, steps.slice(0, depth)))
        if (this.leadsToCases(node, rest)) this.ledger.addRival(node, reason);
    }
  }

  /** Only an object can be a whole file's case, so that `. | []` also reads arrays. */
  private fits({ steps }: SuitePath): boolean {
    const { file, root } = this;
    if (steps.length === 0) return file.tree.shape(root) === "record";
    return file.followPath(root, steps).length > 0;
  }

  /** Follows the path's step `depth`, and then the rest. */
  private descend(entry: SuiteEntry, depth: number, onCase: Visitor): void {
    const [step, ...rest] = this.path.steps.slice(depth) as [PathStep, ...Path];
    const visit: Visitor =
      rest.length === 0 ? onCase : (inner) => this.descend(inner, depth + 1, onCase);
    this.ledger.addGroup(entry.node, subfolderOf(entry.folder, entry.slug));
    if ("name" in step || "index" in step) this.enterField(entry, step, rest, visit);
    else this.enterMembers(entry, step, rest, visit);
  }

  /** Follows a step such as `tests`, which adds nothing to the cases' names. */
  private enterField(entry: SuiteEntry, step: PathStep, rest: Path, visit: Visitor): void {
    const { file, section } = this;
    const parts = file.follow(entry.node, step).filter((part) => this.canEnter(part, rest));
    if (parts.length === 0) {
      const reason = `no cases under ${pathText([step])} here; check the ${this.path.label}`;
      this.ledger.addGap(entry.node, reason);
    }
    for (const node of parts) {
      for (const field of section.input.fields)
        this.usage.noteGroupField(file, section, entry.node, field);
      const { inherited } = this.inherit(entry, (part) => part === node);
      visit({ ...entry, node, inherited });
    }
  }

  /** Follows a step such as `[]`, whose members are groups or cases with names of their own. */
  private enterMembers(entry: SuiteEntry, step: PathStep, rest: Path, visit: Visitor): void {
    const { file } = this;
    const folder = subfolderOf(entry.folder, entry.slug);
    const parts = file.follow(entry.node, step);
    const isRecord = file.tree.shape(entry.node) === "record";
    // An input field may be named like a group, but only a group's members look like cases.
    const hasCases = (part: number) =>
      parts.includes(part) &&
      (rest.length === 0 ? this.canEnter(part, rest) : this.leadsToCases(part, rest));
    const { inherited, sources } = isRecord
      ? this.inherit(entry, hasCases)
      : { inherited: entry.inherited, sources: [] as number[] };
    const others = parts.filter((part) => !sources.includes(part));
    const members = others.filter((part) => this.canEnter(part, rest));
    if (members.length === 0 && others.length > 0) {
      const reason = 'only scalars here; if they are cases, add a section with "input: ."';
      this.ledger.addGap(entry.node, reason);
    }
    for (const node of members) {
      const key = isRecord ? file.tree.name(node) : undefined;
      // In an array of cases, a name such as `[0]` would select the first case.
      const mayHaveName = rest.length === 0 || file.tree.shape(node) === "record";
      const name = mayHaveName ? this.readName(node, key ?? "") : (key ?? "");
      const { slug, title } = namesOf(entry, name);
      visit({ node, folder, slug, title, group: entry.group ?? key, inherited });
    }
  }

  private canEnter(node: number, rest: Path): boolean {
    return !this.file.isScalar(node) || (rest.length === 0 && this.takesScalars);
  }

  /**
   * Adds the entry's own input fields to those that it inherited, and lists the parts that they come
   * from. It never inherits from a part that `hasCases`, because cases hold the expected values.
   */
  private inherit(entry: SuiteEntry, hasCases: (part: number) => boolean) {
    const { file } = this;
    const inherited = new Map(entry.inherited);
    const sources: number[] = [];
    for (const field of this.section.input.fields) {
      const selected = file.select(entry.node, field).filter((node) => node !== entry.node);
      const parts = selected.length > 0 ? file.partsOf(entry.node) : [];
      const nodes = selected.filter((node) => {
        const part = parts.findLast((start) => start <= node) as number;
        if (hasCases(part)) return false;
        sources.push(part);
        return true;
      });
      if (nodes.length === 0) continue;
      inherited.set(field, { nodes, values: nodes.map((at) => file.json(at)) });
      this.usage.noteGroupField(file, this.section, entry.node, field);
    }
    for (const part of sources) this.ledger.addInherited(part);
    return { inherited, sources };
  }

  /** Whether `steps` lead from a node to anything that has a case's fields. */
  private leadsToCases(node: number, steps: Path): boolean {
    const { file } = this;
    const { input, expected, rejected = [] } = this.section;
    const fields = [...input.fields, ...(expected?.fields ?? []), ...rejected];
    return file
      .followPath(node, steps)
      .filter((end) => this.canEnter(end, []))
      .some((end) => fields.some((field) => file.select(end, field).length > 0));
  }

  private readName(node: number, key: string): string {
    const { file, section } = this;
    const name = file.select(node, section.name)[0];
    if (name === undefined || section.name === undefined) return key;
    this.usage.noteGroupField(file, section, node, section.name);
    return decodeString(file.json(name));
  }
}

/** Limits each name in a title, because all of a group's cases repeat the group's name. */
const NAME_CHARACTERS = 200;

function namesOf(group: SuiteEntry, name: string): Pick<SuiteEntry, "slug" | "title"> {
  const separator = group.title !== "" && name !== "" ? " / " : "";
  return { slug: slugOf(name), title: group.title + separator + name.slice(0, NAME_CHARACTERS) };
}
