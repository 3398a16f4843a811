/**
 * Compiles every mutation into a single copy of a simulation, so that the search for a cause can
 * switch mutations on at run time.
 *
 * Each mutable expression or statement is guarded by a slot, `$.s[n]`, where 0 selects the original
 * code. The code is also divided into regions that set `$.c[n]` when they run, which shows whether
 * a run reaches a mutation. Loops spend fuel (`$.f`), so a mutant can't run forever. For speed,
 * most functions are also emitted without guards, and that version runs unless `$.b[n]` says that
 * one of their mutations is on.
 */

import type { Mutation } from "../labs/mutations/index.ts";
import type { BrokenRule, Places } from "../labs/parts/places.ts";
import type { SimulationSources } from "../labs/parts/simulation_sources.ts";
import {
  type Alternative,
  alternatives,
  type MutationSite,
  mutateCondition,
  plausibilityRank,
} from "./alternatives.ts";
import {
  type AstNode,
  children,
  isFunction,
  mayExitEarly,
  nameOf,
  type Source,
  some,
  unwrap,
} from "./ast.ts";
import { KERNEL_MODULES } from "./kernel_modules.ts";
import { commentsBefore, type Specification } from "./specification.ts";
import {
  clean,
  isShort,
  type Phrase,
  phrase,
  shortHash,
  usesSpecificationTerms,
  withoutComments,
} from "./wording.ts";

export interface InstrumentedMutation extends Mutation {
  /** The region that a run must execute for the mutation to matter. Every run executes region 0. */
  readonly region: number;
  /** How plausible the bug is; 0 is the likeliest. */
  readonly rank: number;
  /**
   * Whether it mutates Assay's emulated 64-bit arithmetic (`ofHalves`) or memory layout
   * (`ofMemory`).
   */
  readonly ofHalves: boolean;
  readonly ofMemory: boolean;
  /** Whether it mutates a module-level constant. */
  readonly inConstant: boolean;
  /** The number of the first mutation at the same site. Only one per site can be active. */
  slot: number;
  /** The number of the function body that contains it; 0 if that body has no unguarded version. */
  body: number;
}

export interface SimulationFile {
  /** Relative to src/. */
  readonly path: string;
  /** The functions and constants to mutate. Default: all. */
  readonly only?: readonly string[] | undefined;
}

/** State shared while instrumenting a lab's sources, including the mutations found so far. */
export interface InstrumentationState {
  readonly specification: Specification;
  readonly except: ReadonlySet<string>;
  readonly beside: ReadonlySet<string>;
  readonly own: SimulationSources["own"];
  readonly places: Places;
  /** The name of the constant that holds the rules, and the names of the boolean rules. */
  readonly rulesIn: string;
  readonly rules: ReadonlySet<string>;
  readonly signatures: MutationSite["signatures"];
  readonly mutations: InstrumentedMutation[];
  regions: number;
  /** How many function bodies have been emitted both with and without mutations. */
  bodies: number;
  readonly ids: Set<string>;
}

/** Code that declares and calls the mutated copy of a function. */
interface MutatedCopy {
  readonly head: string;
  readonly call: string;
}

interface Region {
  /** Null until the region gets its first mutation. */
  id: number | null;
}

/** The region for code that runs when modules load. */
const EVERYWHERE: Region = { id: 0 };

/** The function, class or constant around an expression. */
interface Scope {
  readonly name: string;
  readonly section: string | null;
  readonly fields: ReadonlyMap<string, string>;
  readonly parameters: ReadonlyMap<string, string>;
}

const NO_TYPES: ReadonlyMap<string, string> = new Map();

/** Lists each function's parameter types by its name, or by class name for a constructor. */
export function signaturesOf({ program, text }: Source): [string, (string | null)[]][] {
  const signatures: [string, (string | null)[]][] = [];
  const visit = (node: AstNode, className: string): void => {
    const name =
      node.type === "FunctionDeclaration"
        ? node["id"].name
        : node.type === "MethodDefinition"
          ? nameOf(node["key"])
          : null;
    if (name !== null) {
      const made: AstNode = node.type === "MethodDefinition" ? node["value"] : node;
      const types = (made["params"] as AstNode[]).map((parameter) => typeOf(parameter, text));
      signatures.push([name === "constructor" ? className : name, types]);
    }
    const inner = node.type === "ClassDeclaration" ? node["id"].name : className;
    for (const child of children(node)) visit(child, inner);
  };
  visit(program, "");
  return signatures;
}

/** Lists the boolean properties of the constant `name`: the rules that known bugs switch. */
export function rulesOf({ program }: Source, name: string): string[] {
  const ruleNames: string[] = [];
  some(program, (node) => {
    if (node.type !== "VariableDeclarator" || node["id"].name !== name) return false;
    for (const property of unwrap(node["init"])["properties"] as AstNode[]) {
      if (typeof property["value"]?.value === "boolean") ruleNames.push(property["key"].name);
    }
    return true;
  });
  return ruleNames;
}

/** Infers a field's or parameter's type from its annotation or initial value; null if unknown. */
function typeOf(node: AstNode, text: string): string | null {
  const declared = node["typeAnnotation"] ?? node["left"]?.typeAnnotation ?? null;
  if (declared !== null) return text.slice(declared.start, declared.end).replace(/^:\s*/, "");
  const first: AstNode | undefined = node["value"] ?? node["right"];
  const value = first && unwrap(first)["value"];
  if (typeof value === "number" || typeof value === "boolean") return typeof value;
  return first !== undefined && /^-?[A-Z_]+$/.test(text.slice(first.start, first.end))
    ? "number"
    : null;
}

/** Rewrites one source file so that each mutation can be switched on, and records the mutations. */
export class Instrumenter {
  private readonly file: SimulationFile;
  private readonly source: Source;
  private readonly state: InstrumentationState;
  private readonly ancestors: AstNode[] = [];
  /** Extra mutations that depend on an expression's role, such as being a condition. */
  private readonly extra = new Map<AstNode, (place: MutationSite) => Alternative[]>();
  private names: readonly string[] = [];
  private scope: Scope;
  private region: Region = EVERYWHERE;
  /** Mutated function copies to emit after the current function. */
  private pendingCopies = "";
  private disabledDepth = 0;
  private inConstant = false;

  constructor(file: SimulationFile, source: Source, state: InstrumentationState) {
    this.file = file;
    this.source = source;
    this.state = state;
    this.scope = { name: "", section: null, fields: NO_TYPES, parameters: NO_TYPES };
  }

  /** Returns the instrumented source. The caller must add an import of `$`. */
  run(): string {
    const parts = (this.source.program["body"] as AstNode[]).map((statement) =>
      this.topLevel(statement),
    );
    return parts.join("\n");
  }

  // Declarations

  private topLevel(statement: AstNode): string {
    const isExported = statement.type === "ExportNamedDeclaration";
    const declared: AstNode = (isExported ? statement["declaration"] : null) ?? statement;
    if (declared.type === "VariableDeclaration") {
      return (isExported ? "export " : "") + this.constants(declared);
    }
    if (!/^(Function|Class)Declaration$/.test(declared.type)) return this.slice(statement);
    return this.slice({ ...statement, end: declared.start }) + this.emit(declared);
  }

  /** Wraps mutable constants in a function that recomputes them when a mutation is switched. */
  private constants(declaration: AstNode): string {
    const before = this.state.mutations.length;
    this.inConstant = true;
    const made = (declaration["declarations"] as AstNode[]).map((declarator) =>
      this.inScope(declarator["id"].name, declaration, () => ({
        name: declarator["id"].name as string,
        value: this.within(declarator, () => this.emit(declarator["init"])),
      })),
    );
    this.inConstant = false;
    if (this.state.mutations.length === before) return this.slice(declaration);
    const names = made.map(({ name }) => name).join(", ");
    const values = made.map(({ name, value }) => `${name} = (${value});`).join(" ");
    return `let ${names};\n$.constant(() => { ${values} });`;
  }

  /** Calls `write` in the scope of the function, class or constant `name`. */
  private inScope<T>(name: string, node: AstNode, write: () => T, change: Partial<Scope> = {}): T {
    const { names, scope } = this;
    this.names = [...names, name];
    this.scope = {
      ...scope,
      ...change,
      name,
      section: this.sectionOf(name, node) ?? scope.section,
    };
    const written = this.state.except.has(name) ? this.withoutMutations(write) : write();
    this.names = names;
    this.scope = scope;
    return written;
  }

  private sectionOf(name: string, node: AstNode): string | null {
    const { program } = this.source;
    // Comments above the first declaration apply to the whole module.
    const first = (program["body"] as AstNode[]).find(({ type }) => type !== "ImportDeclaration");
    const head = this.source.comments.filter(
      ({ end }) => this.names.length === 1 && end <= (first?.start ?? 0),
    );
    const cited = [
      ...commentsBefore(this.source, node),
      ...head.map((headNode) => this.slice(headNode)),
    ];
    return this.state.specification.sectionOf(name, cited);
  }

  private canMutate(): boolean {
    const { only } = this.file;
    return (
      this.disabledDepth === 0 &&
      (only === undefined || this.names.some((name) => only.includes(name)))
    );
  }

  // Nodes

  private within<T>(node: AstNode, write: () => T): T {
    this.ancestors.push(node);
    const written = write();
    this.ancestors.pop();
    return written;
  }

  private slice({ start, end }: Pick<AstNode, "start" | "end">): string {
    return this.source.text.slice(start, end);
  }

  private place(): MutationSite {
    return {
      source: this.source.text,
      ancestors: this.ancestors,
      signatures: this.state.signatures,
      fields: this.scope.fields,
      parameters: this.scope.parameters,
      rules: this.state.rules,
    };
  }

  private emit(node: AstNode): string {
    if (/^(Import|TS\w*Declaration)/.test(node.type)) return this.slice(node);
    const candidates = this.canMutate()
      ? [...(this.extra.get(node)?.(this.place()) ?? []), ...alternatives(node, this.place())]
      : [];
    const text = this.within(node, () => this.emitByType(node));
    return this.site(node, text, candidates);
  }

  private emitByType(node: AstNode): string {
    switch (node.type) {
      case "ClassDeclaration":
        return this.inScope(node["id"].name, node, () => this.emitChildren(node), {
          fields: this.typesOfFields(node),
        });
      case "PropertyDefinition":
        return this.state.beside.has(nameOf(node["key"]) ?? "")
          ? this.withoutMutations(() => this.emitChildren(node))
          : this.inScope(nameOf(node["key"]) ?? "", node, () => this.emitChildren(node));
      case "MethodDefinition":
        return this.method(node);
      case "FunctionDeclaration":
        return this.withMutatedCopy(() =>
          this.inScope(node["id"].name, node, () => this.emitChildren(node), {
            parameters: this.parametersOf(node),
          }),
        );
      case "ArrowFunctionExpression":
        return this.arrow(node);
      case "BlockStatement":
        return `{${this.body(node)}}`;
      case "SwitchCase":
        return this.switchCase(node);
      case "IfStatement":
        return this.ifStatement(node);
      case "WhileStatement":
      case "DoWhileStatement":
      case "ForStatement":
      case "ForOfStatement":
        return this.loop(node);
      case "ConditionalExpression":
        this.condition(node["test"], false);
        return this.rewriteParts(
          node,
          [node["test"], node["consequent"], node["alternate"]],
          (child) => (child === node["test"] ? this.emit(child) : this.arm(child)),
        );
      case "LogicalExpression":
        return this.rewriteParts(node, [node["left"], node["right"]], (child) =>
          child === node["left"] ? this.emit(child) : this.arm(child),
        );
      case "NewExpression":
        return this.construction(node);
      default:
        return this.emitChildren(node);
    }
  }

  private emitChildren(node: AstNode): string {
    return this.rewriteParts(node, children(node), (child) =>
      isStatement(child) ? this.statement(child) : this.emit(child),
    );
  }

  private rewriteParts(
    node: AstNode,
    parts: readonly AstNode[],
    write: (part: AstNode) => string,
  ): string {
    let text = "";
    let at = node.start;
    for (const part of parts) {
      text += this.source.text.slice(at, part.start) + write(part);
      at = part.end;
    }
    return text + this.source.text.slice(at, node.end);
  }

  /** Emits code without mutations. Its loops and arrays still spend fuel. */
  private withoutMutations<T>(write: () => T): T {
    this.disabledDepth++;
    const written = write();
    this.disabledDepth--;
    return written;
  }

  // Functions

  private method(node: AstNode): string {
    const key = nameOf(node["key"]) ?? "";
    const name = key === "constructor" ? (this.names.at(-1) as string) : key;
    return this.withMutatedCopy(() =>
      this.inScope(name, node, () => this.emitChildren(node), {
        parameters: this.parametersOf(node["value"]),
      }),
    );
  }

  /** Emits a function, followed by its mutated copy, if any. */
  private withMutatedCopy(write: () => string): string {
    const outer = this.pendingCopies;
    this.pendingCopies = "";
    const text = write() + this.pendingCopies;
    this.pendingCopies = outer;
    return text;
  }

  private typesOfFields({ body }: AstNode): ReadonlyMap<string, string> {
    const types = new Map<string, string>();
    for (const member of body.body as AstNode[]) {
      const name = member.type === "PropertyDefinition" ? nameOf(member["key"]) : null;
      const type = typeOf(member, this.source.text);
      if (name === null || type === null || this.state.beside.has(name)) continue;
      types.set(name, type);
    }
    return types;
  }

  private parametersOf({ params }: AstNode): ReadonlyMap<string, string> {
    const types = new Map<string, string>();
    for (const parameter of params as AstNode[]) {
      const type = typeOf(parameter, this.source.text);
      const name: string | undefined = parameter["name"] ?? parameter["left"]?.name;
      if (name !== undefined && type !== null) types.set(name, type);
    }
    return types;
  }

  private arrow(node: AstNode): string {
    const { body } = node;
    if (body.type === "BlockStatement") return this.emitChildren(node);
    return this.rewriteParts(node, children(node), (child) =>
      child === body ? `(${this.arm(body)})` : this.emit(child),
    );
  }

  /** Emits a block's statements. A function body may also get a mutation that skips them all. */
  private body(node: AstNode): string {
    const [around, owner] = [this.ancestors.at(-2), this.ancestors.at(-3)];
    const statements = node["body"] as AstNode[];
    if (around === undefined || !isFunction(around)) return this.statements(statements);
    const isConstructor = owner?.["kind"] === "constructor";
    const isEmptied = !isConstructor && this.mayBeEmptied(around, statements);
    const write = () => this.statements(statements, isEmptied ? around : null);
    const isNamed = around.type === "FunctionDeclaration" || owner?.type === "MethodDefinition";
    return isNamed && !isConstructor
      ? this.emitBothVersions(statements, write, this.mutatedCopyOf(around, owner))
      : write();
  }

  /**
   * Builds the signature and call for a function's mutated copy; null for a generator, or if a
   * parameter can't be forwarded by name.
   */
  private mutatedCopyOf(around: AstNode, owner: AstNode | undefined): MutatedCopy | null {
    const names = (around["params"] as AstNode[]).map(
      (parameter): string | undefined => parameter["name"] ?? parameter["left"]?.name,
    );
    if (around["generator"] || names.some((name) => name === undefined)) return null;
    const isMethod = owner?.type === "MethodDefinition";
    const name = `${nameOf(isMethod ? owner["key"] : around["id"])}$changed`;
    const kind = isMethod ? (owner["static"] ? "static " : "") : "function ";
    const parameters = (around["params"] as AstNode[])
      .map((parameter) => this.slice(parameter))
      .join();
    return {
      head: `${kind}${name}(${parameters})`,
      call: `${isMethod ? "this." : ""}${name}(${names.join()})`,
    };
  }

  /**
   * Emits a function's body twice, with and without its mutations. The plain version runs unless
   * one of them is active, because guards in every expression would double its run time and force
   * recompilation for each mutation elsewhere. The mutated version becomes a separate function if
   * possible, since engines only inline short functions.
   */
  private emitBothVersions(
    statements: readonly AstNode[],
    write: () => string,
    copy: MutatedCopy | null,
  ): string {
    const { mutations } = this.state;
    const first = mutations.length;
    const changed = write();
    const bodyMutations = mutations.slice(first);
    // Emit one version if there are no mutations, or if an inner function already has both.
    if (bodyMutations.length === 0 || bodyMutations.some(({ body }) => body !== 0)) return changed;
    const body = ++this.state.bodies;
    for (const mutation of bodyMutations) mutation.body = body;
    const plain = this.withoutMutations(() => this.statements(statements));
    const unchanged = `if ($.b[${body}] === 0) {${plain}\nreturn;}\n`;
    if (copy === null) return unchanged + changed;
    this.pendingCopies += `\n${copy.head} {${changed}}`;
    return `${unchanged}return ${copy.call};`;
  }

  private mayBeEmptied(around: AstNode, statements: readonly AstNode[]): boolean {
    const returnsValue = ({ type, argument }: AstNode): boolean =>
      type === "ReturnStatement" && argument !== null;
    if (around.type === "ArrowFunctionExpression" || statements.length === 0) return false;
    return !statements.some((statement) => some(statement, returnsValue, true));
  }

  // Statements

  /** Emits statements in order, starting a new region after each one that may exit early. */
  private statements(list: readonly AstNode[], emptied: AstNode | null = null): string {
    const outer = this.region;
    const lines: string[] = [];
    let mark = 0;
    const begin = (): void => {
      this.region = { id: null };
      mark = lines.push("") - 1;
    };
    const end = (): void => {
      lines[mark] = coverageMarker(this.region);
    };
    begin();
    if (emptied !== null) lines.push(this.emptied(emptied));
    let guard: number | null = null;
    list.forEach((statement, i) => {
      const next = list[i + 1];
      const exchanged = next === undefined ? null : this.exchange(statement, next);
      if (exchanged !== null)
        lines.push(`if ($.s[${exchanged}] !== 0) { ${this.slice(next as AstNode)} }`);
      const text = this.statement(statement);
      lines.push(guard === null ? text : `if ($.s[${guard}] === 0) { ${text} }`);
      guard = exchanged;
      if (next !== undefined && mayExitEarly(statement)) {
        end();
        begin();
      }
    });
    end();
    this.region = outer;
    return lines.join("\n");
  }

  private emptied(around: AstNode): string {
    const number = this.register(around, {
      mutator: "function-emptied",
      text: "{}",
      what: phrase`nothing is done`,
    });
    return number === null ? "" : `if ($.s[${number}] !== 0) return;`;
  }

  /** Adds a mutation that swaps two statements, if their order can matter. */
  private exchange(first: AstNode, second: AstNode): number | null {
    const movable = (statement: AstNode): boolean =>
      /^(ExpressionStatement|IfStatement|ForOfStatement)$/.test(statement.type) &&
      !this.isBookkeeping(statement) &&
      !mayExitEarly(statement) &&
      // Don't move loops: the moved copy isn't instrumented, so it would spend no fuel.
      !some(statement, ({ type }) => /^(For|While|DoWhile)Statement$/.test(type));
    if (!movable(first) || !movable(second)) return null;
    // Require a call, because the order of two assignments rarely matters.
    if (![first, second].some((statement) => some(statement, isCallStatement))) return null;
    const [a, b] = [first, second].map((statement) => headOf(statement, this.source.text)) as [
      string,
      string,
    ];
    const loop = ({ type }: AstNode): string => (type === "ForOfStatement" ? "the loop over " : "");
    const what = phrase([loop(second), ` comes before ${loop(first)}`, ""], b, a);
    if (loop(first) === loop(second) && what.code[0] === what.code[1]) return null;
    return this.register(second, {
      mutator: "statements-exchanged",
      text: this.slice(first),
      what,
    });
  }

  /** Whether a statement has nothing to do with the rules of the simulation. */
  private isBookkeeping(statement: AstNode): boolean {
    const { beside } = this.state;
    const mentions = (node: AstNode): boolean =>
      some(node, ({ type, name }) => type === "Identifier" && beside.has(name));
    switch (statement.type) {
      case "ThrowStatement":
        return true;
      case "BlockStatement":
        return (statement["body"] as AstNode[]).every((child) => this.isBookkeeping(child));
      case "IfStatement": {
        const { test, consequent, alternate } = statement as unknown as Record<
          string,
          AstNode | null
        >;
        if (mentions(test as AstNode)) return true;
        return (
          this.isBookkeeping(consequent as AstNode) &&
          (alternate === null || this.isBookkeeping(alternate as AstNode))
        );
      }
      case "ForStatement":
      case "ForOfStatement":
      case "WhileStatement":
        return this.isBookkeeping(statement["body"]);
      default:
        return mentions(statement);
    }
  }

  private statement(node: AstNode): string {
    if (this.isBookkeeping(node)) return this.withoutMutations(() => this.emit(node));
    const canOmit =
      node.type === "ExpressionStatement" ||
      (/^(Return|Break|Continue)Statement$/.test(node.type) && this.hasSiblings(node));
    if (!canOmit || (node.type === "ReturnStatement" && node["argument"] !== null))
      return this.emit(node);
    const number = this.register(node, {
      mutator: "statement-left-out",
      text: "",
      what: phrase`${this.slice(node)} is left out`,
    });
    const text = this.emit(node);
    return number === null ? text : `if ($.s[${number}] === 0) { ${text} }`;
  }

  /**
   * Whether the statement has siblings. Omitting an `if`'s only statement would duplicate a
   * mutation of its condition.
   */
  private hasSiblings(node: AstNode): boolean {
    const around = this.ancestors.at(-1);
    const list: AstNode[] | undefined = around?.["body"] ?? around?.["consequent"];
    return Array.isArray(list) && list.length > 1 && list.includes(node);
  }

  private ifStatement(node: AstNode): string {
    const { test, consequent, alternate } = node;
    this.condition(test, false);
    const head = `if (${this.emit(test)}) {${this.branch(consequent)}}`;
    return alternate === null ? head : `${head} else {${this.branch(alternate)}}`;
  }

  private branch(node: AstNode): string {
    if (node.type !== "BlockStatement") return this.statements([node]);
    return this.within(node, () => this.statements(node["body"]));
  }

  private switchCase(node: AstNode): string {
    const head = node["test"] === null ? "default:" : `case ${this.emit(node["test"])}:`;
    return `${head} ${this.statements(node["consequent"])}`;
  }

  private loop(node: AstNode): string {
    const { body } = node;
    const test: AstNode | null = node["test"] ?? null;
    if (test !== null) this.condition(test, true);
    const reversed = this.reversed(node);
    const fuel = "if (--$.f < 0) $.out();\n";
    const parts = [node["init"], node["right"], test, node["update"], body].filter(
      Boolean,
    ) as AstNode[];
    parts.sort((a, b) => a.start - b.start);
    return this.rewriteParts(node, parts, (part) => {
      if (part === body) return `{${fuel}${this.branch(body)}}`;
      const other = reversed?.parts.get(part);
      // Don't mutate the update: a loop that counts in the wrong direction just never ends.
      const text = part === node["update"] ? this.slice(part) : this.emit(part);
      if (other === undefined) return text;
      if (part === node["init"]) return other(text);
      return `($.s[${reversed?.number}] !== 0 ? ${other(text)} : ${text})`;
    });
  }

  /**
   * Adds a mutation that runs a `for…of` or counting loop backwards. Returns its number and the
   * rewrites of the loop header, or null if no mutation was added.
   */
  private reversed(
    node: AstNode,
  ): { number: number; parts: Map<AstNode, (text: string) => string> } | null {
    const { init, test, update, right } = node as unknown as Record<string, AstNode | undefined>;
    const change = {
      mutator: "loop-backwards",
      text: "backwards",
      what: phrase`the loop over ${headOf(node, this.source.text)} runs backwards`,
    };
    if (node.type === "ForOfStatement" && right !== undefined) {
      const number = this.register(node, change);
      if (number === null) return null;
      return { number, parts: new Map([[right, () => `[...${this.slice(right)}].reverse()`]]) };
    }
    const [declarator] = (init?.["declarations"] ?? []) as AstNode[];
    const isCount =
      init?.type === "VariableDeclaration" &&
      init["declarations"].length === 1 &&
      test?.["operator"] === "<" &&
      test["left"].name === declarator?.["id"].name &&
      update?.type === "UpdateExpression" &&
      update["operator"] === "++";
    if (!isCount || test === undefined || update === undefined) return null;
    const number = this.register(node, change);
    if (number === null) return null;
    const name: string = declarator?.["id"].name;
    const first = this.slice(declarator?.["init"]);
    const end = this.slice(test["right"]);
    return {
      number,
      parts: new Map([
        [
          init as AstNode,
          (text: string) => text.replace("=", () => `= $.s[${number}] !== 0 ? (${end}) - 1 :`),
        ],
        [test, () => `${name} >= (${first})`],
        [update, () => `${name}--`],
      ]),
    };
  }

  // Expressions

  private condition(test: AstNode, isLoop: boolean): void {
    this.extra.set(unwrap(test), (place) => mutateCondition(unwrap(test), place, isLoop));
  }

  /** Emits a conditionally evaluated expression, in its own region if it has mutations. */
  private arm(node: AstNode): string {
    const outer = this.region;
    const armRegion: Region = { id: null };
    this.region = armRegion;
    const text = this.emit(node);
    this.region = outer;
    return armRegion.id === null ? text : `($.c[${armRegion.id}] = 1, ${text})`;
  }

  private construction(node: AstNode): string {
    const name = nameOf(node["callee"]) ?? "";
    const args = node["arguments"] as AstNode[];
    if (!name.endsWith("Array") || args.length !== 1) return this.emitChildren(node);
    return `$.array(${name}, ${this.emit(args[0] as AstNode)})`;
  }

  private site(node: AstNode, text: string, candidates: readonly Alternative[]): string {
    const original = clean(this.slice(node));
    const seen = new Set([original]);
    const chosen: [number, string][] = [];
    for (const alternative of candidates) {
      const meaning = clean(alternative.text);
      if (seen.has(meaning)) continue;
      seen.add(meaning);
      const number = this.register(node, alternative);
      if (number !== null) chosen.push([number, alternative.text]);
    }
    if (chosen.length === 0) return text;
    const first = chosen[0]?.[0] as number;
    for (const [number] of chosen)
      (this.state.mutations[number - 1] as InstrumentedMutation).slot = first;
    const others = chosen
      .slice(0, -1)
      .map(([number, other]) => `$.s[${first}] === ${number - first + 1} ? (${other}) : `)
      .join("");
    return `($.s[${first}] === 0 ? ${text} : ${others}(${chosen.at(-1)?.[1]}))`;
  }

  /** Records a mutation and returns its number; null if mutations are disabled here. */
  private register(
    node: AstNode,
    { mutator, text, what, values, negatesEquality = false }: Alternative,
  ): number | null {
    if (!this.canMutate()) return null;
    const { state, scope } = this;
    if (this.region.id === null) this.region.id = ++state.regions;
    const number = state.mutations.length + 1;
    const file = this.file.path;
    const before = this.source.text.slice(0, node.start);
    const where = state.specification.nameOf(scope.name);
    const words = {
      ...what,
      code: what.code.map((snippet) => state.specification.withNames(snippet)),
    };
    const { halves, memory, messages } = state.own;
    const isAssaySpecific = [file, this.names.join(".")].some((location) =>
      messages.includes(location),
    );
    state.mutations.push({
      number,
      id: this.idOf(node, mutator, text),
      file,
      line: before.split("\n").length,
      where,
      section: scope.section,
      sentence: this.sentence(where, words),
      rule: this.ruleOf(node, where, words, values),
      rank: plausibilityRank(negatesEquality ? "condition-negated" : mutator, isAssaySpecific),
      ofHalves: this.names.some((name) => halves.includes(name)),
      ofMemory: this.mentions(node, memory),
      region: this.region.id,
      inConstant: this.inConstant,
      slot: number,
      body: 0,
    });
    return number;
  }

  /** Whether the node or its enclosing expression uses one of the names. */
  private mentions(node: AstNode, names: readonly string[]): boolean {
    const around = this.ancestors.at(-1);
    const shown = around?.type.endsWith("Expression") ? [node, around] : [node];
    return shown.some((subtree) =>
      some(subtree, ({ type, name }) => type === "Identifier" && names.includes(name)),
    );
  }

  /** Describes a mutation in terms of the specification's rules. */
  private ruleOf(
    node: AstNode,
    where: string,
    words: Phrase,
    values: Alternative["values"],
  ): BrokenRule {
    const { places, specification, rulesIn } = this.state;
    const module = this.file.path.replace(/^.*\//, "");
    const property = this.ancestors.findLast(({ type }) => type === "Property");
    const rule = where === rulesIn && property !== undefined ? nameOf(property["key"]) : null;
    // Kernel function names are specific to Assay, so `places` lists kernel code only by module.
    const names = KERNEL_MODULES.includes(this.file.path) ? [module] : [rule, where, module];
    const place = names.find((name) => name !== null && Object.hasOwn(places, name)) ?? null;
    // If a call is omitted or its condition changes, blame the called function's rule.
    const around = [...this.ancestors, node].findLast(isStatement) ?? node;
    const isGuard = around.type === "IfStatement" && !around["alternate"];
    const call = isGuard ? around["consequent"] : node;
    const called = isCallStatement(call) ? nameOf(call["expression"]["callee"]) : null;
    const missing = called === null ? null : specification.nameOf(called);
    const blamesCallee = missing !== null && places[missing]?.isCalledByAll === undefined;
    return {
      breaks: blamesCallee && Object.hasOwn(places, missing) ? missing : (place ?? where),
      place,
      is_spoken: usesSpecificationTerms(words, (name) => specification.has(name)),
      values: values ?? null,
    };
  }

  private sentence(where: string, { words, code }: Phrase): string {
    const text = words.map((part, i) => part + (code[i] ?? "")).join("");
    if (where === this.state.rulesIn) return `The rule ${text}.`;
    const beginsWithName = words[0] === "" && code[0] === `\`${where}\``;
    return beginsWithName ? `${text}.` : `${where}: ${text}.`;
  }

  /** Derives a unique id from the function's name, the mutated code and its replacement. */
  private idOf(node: AstNode, mutator: string, text: string): string {
    const module = this.file.path.replace(/^.*\//, "").replace(/\.ts$/, "");
    // A rule's context is its property. Otherwise, all the `true` rules would get the same hash.
    const around =
      this.ancestors.findLast(isStatement) ??
      this.ancestors.findLast(({ type }) => type === "Property") ??
      node;
    const context = [headOf(around, this.source.text), this.slice(node), text]
      .map(clean)
      .join("\n");
    const id = `${module}.${this.names.join(".")}:${mutator}:${shortHash(context)}`;
    let unique = id;
    for (let i = 2; this.state.ids.has(unique); i++) unique = `${id}-${i}`;
    this.state.ids.add(unique);
    return unique;
  }
}

function isCallStatement({ type, expression }: AstNode): boolean {
  return type === "ExpressionStatement" && expression.type === "CallExpression";
}

function isStatement({ type }: AstNode): boolean {
  return type.endsWith("Statement") || type === "VariableDeclaration";
}

/** Returns a statement's text up to its body, such as an `if` with its condition. */
function headOf(node: AstNode, source: string): string {
  const inner: AstNode | undefined =
    node["consequent"] ?? (isStatement(node) ? node["body"] : undefined);
  const head = source.slice(node.start, inner?.start ?? node.end);
  const text = inner === undefined ? head : head.replace(/^for \((const|let) (.*)\)\s*$/s, "$2");
  return isShort(text) ? text : withoutComments(text).slice(0, 200);
}

function coverageMarker({ id }: Region): string {
  return id === null || id === 0 ? "" : `$.c[${id}] = 1;`;
}
