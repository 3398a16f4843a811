import { type Work, YieldCounter } from "../base/work.ts";
import {
  ANY,
  isCertainElement,
  isSameStep,
  type KeyStep,
  type Path,
  readPath,
  type Step,
} from "./path.ts";
import type { Tolerance } from "./tolerance.ts";
import { NONE, type Tree } from "./tree.ts";

/** A name given to `--ignore` or `--only`. A format may give it another path than {@link ruleOf} does, as for a column. */
export interface Rule {
  readonly text: string;
  /** null if the text only names a form. */
  readonly path: Path | null;
}

export function ruleOf(text: string): Rule {
  return { text, path: readPath(text) };
}

/** Forms that every format has. Their names have a space, so that they hide no usual member. */
export const VALUE_SPELLING = "value spelling";
export const MEMBER_ORDER = "member order";
/** The form in which the key 1 differs from the key "1". */
export const KEY_TYPES = "key types";

/** Stands for all that `--only` leaves out. */
export const THE_REST: Rule = { text: "the rest", path: null };

/** Whether a packed file has what a rule names in it. Its tree doesn't know. */
export type IsInPacked = (rule: Rule, tree: Tree, node: number, scope: Scope) => boolean;

/** What is compared of two files. */
export class Selection {
  readonly ignored: readonly Rule[];
  /** If there are any, only these are compared. */
  readonly only: readonly Rule[];
  readonly tolerance: Tolerance | null;
  readonly root: Scope;

  constructor(
    ignored: readonly Rule[] = [],
    only: readonly Rule[] = [],
    tolerance: Tolerance | null = null,
  ) {
    this.ignored = ignored;
    this.only = only;
    this.tolerance = tolerance;
    const begun = (rules: readonly Rule[]) =>
      rules.flatMap((rule) => (rule.path === null ? [] : [{ rule, rest: rule.path }]));
    this.root = scopeOf(begun(ignored), begun(only), only.length > 0);
  }

  /** The same selection with other rules. Formats use it, so that no other option gets lost on its way to the differ. */
  withRules(ignored: readonly Rule[], only: readonly Rule[]): Selection {
    return new Selection(ignored, only, this.tolerance);
  }

  /** The same selection with each rule as a format understands it. */
  mapRules(map: (rule: Rule) => Rule | Rule[]): Selection {
    return this.withRules(this.ignored.flatMap(map), this.only.flatMap(map));
  }

  /** Whether no option was given, so that only equal bytes match. */
  get isEmpty(): boolean {
    return this.ignored.length + this.only.length === 0 && this.tolerance === null;
  }

  /** Whether a form such as "line ends" may differ. */
  ignoresForm(form: string): boolean {
    return this.ignored.some(({ text }) => text === form);
  }

  /** The rules of `only` that choose nothing, because an ignored path covers them. */
  get hidden(): Rule[] {
    return this.only.filter(({ path }) =>
      this.ignored.some((rule) => path !== null && rule.path !== null && covers(rule.path, path)),
    );
  }

  /** The rules of `only` that compare nothing in these trees. If that is all of them, a match means nothing. */
  *uncompared(
    trees: readonly Tree[],
    counter = new YieldCounter(),
    isInPacked?: IsInPacked,
  ): Work<Rule[]> {
    const idle: Rule[] = [];
    for (const rule of this.only) {
      if (!(yield* isInAny(trees, rule, this.root, counter, isInPacked))) idle.push(rule);
    }
    return idle;
  }

  /** The rules of `ignored` whose paths none of these trees has. */
  *absent(trees: readonly Tree[], counter = new YieldCounter()): Work<Rule[]> {
    const idle: Rule[] = [];
    for (const rule of this.ignored) {
      if (!(yield* isInAny(trees, rule, null, counter))) idle.push(rule);
    }
    return idle;
  }
}

/** Whether `inner` is `outer` or lies in it. */
export function covers(outer: Path, inner: Path): boolean {
  return outer.every((step, i) => {
    const other = inner[i];
    return other !== undefined && ("any" in step ? !("name" in other) : isSameStep(step, other));
  });
}

/** A rule whose first steps led to a node. */
export interface Reached {
  readonly rule: Rule;
  readonly rest: Path;
}

/** The selection as it applies to one node. */
export class Scope {
  /** The rule that leaves the whole node out; null if any of it is compared. */
  readonly leftOutBy: Rule | null;
  /** False if `--only` leaves the node out, even if it is ignored too. */
  readonly isChosen: boolean;
  /** Whether only some chosen parts are compared. Then their order and the bytes between them don't count. */
  readonly isOnly: boolean;
  /** Whether `--only` chooses elements by their index. Then they are paired by it. */
  readonly choosesIndexes: boolean;
  /** Whether a rule names a repeat of a member, such as `hp (2nd)`. If not, nobody needs to count them. */
  readonly namesRepeats: boolean;
  /** Whether a rule names a certain element, here or deeper. */
  readonly namesElements: boolean;
  /** The rules that go on into this node. */
  readonly ignored: readonly Reached[];
  readonly only: readonly Reached[];
  private readonly steps: readonly Step[];
  /** The scopes of parts, by the steps that fit them. */
  private readonly known = new Map<string, Scope>();

  constructor(
    ignored: readonly Reached[],
    only: readonly Reached[],
    leftOutBy: Rule | null,
    isChosen = true,
  ) {
    this.isChosen = isChosen;
    this.ignored = ignored;
    this.only = only;
    this.leftOutBy = leftOutBy;
    this.isOnly = only.length > 0;
    this.steps = [...ignored, ...only].map(({ rest }) => rest[0] as Step);
    this.choosesIndexes = only.some(({ rest }) => "index" in (rest[0] as Step));
    this.namesRepeats = this.steps.some((step) => "repeat" in step);
    this.namesElements = [...ignored, ...only].some(({ rest }) => rest.some(isCertainElement));
  }

  /** A name without `(2nd)` stands for all its repeats. */
  member(name: string, repeat = 0): Scope {
    if (this.steps.length === 0) return this;
    return this.follow(
      (step) => "name" in step && step.name === name && (step.repeat ?? repeat) === repeat,
    );
  }

  /** The scope of `part`, which is at index `i` of `list`. */
  element(tree: Tree, list: number, i: number, part: number): Scope {
    if (this.steps.length === 0) return this;
    return this.follow((step) => fitsElement(step, tree, list, i, part));
  }

  /** The scope of the elements that no rule names by their index or key. */
  anyElement(): Scope {
    return this.steps.length === 0 ? this : this.follow((step) => "any" in step);
  }

  /** The scope of two paired elements. A part is only left out if it is left out of both. */
  pairedWith(other: Scope): Scope {
    if (this === other || this.leftOutBy !== null) return other;
    if (other.leftOutBy !== null) return this;
    const coveredBy =
      ({ ignored }: Scope) =>
      (inner: Reached) =>
        ignored.some(({ rest }) => covers(rest, inner.rest));
    const ignored = [
      ...other.ignored.filter(coveredBy(this)),
      ...this.ignored.filter(coveredBy(other)),
    ];
    const only = this.isOnly && other.isOnly ? [...this.only, ...other.only] : [];
    return scopeOf(ignored, only, only.length > 0);
  }

  private follow(fits: (step: Step) => boolean): Scope {
    let key = "";
    for (let i = 0; i < this.steps.length; i++) if (fits(this.steps[i] as Step)) key += `${i} `;
    const known = this.known.get(key);
    if (known !== undefined) return known;
    const next = (all: readonly Reached[]) =>
      all
        .filter(({ rest }) => fits(rest[0] as Step))
        .map(({ rule, rest }) => ({ rule, rest: rest.slice(1) }));
    const scope = scopeOf(next(this.ignored), next(this.only), this.isOnly);
    this.known.set(key, scope);
    return scope;
  }
}

/** All of a node is compared. */
export const WHOLE = new Scope([], [], null);

function scopeOf(ignored: readonly Reached[], only: readonly Reached[], isOnly: boolean): Scope {
  const isEnd = ({ rest }: Reached) => rest.length === 0;
  const isChosen = !isOnly || only.length > 0;
  const rules = ignored.filter(isEnd).map(({ rule }) => rule);
  // `units[3]` allows more than `units[]`: the element may be absent.
  const widest = rules.find(({ path }) => path?.at(-1) !== ANY) ?? rules[0];
  const by = widest ?? (isChosen ? null : THE_REST);
  if (by === null && ignored.length === 0 && (!isOnly || only.some(isEnd))) return WHOLE;
  return by === null
    ? new Scope(ignored, only.some(isEnd) ? [] : only, null)
    : new Scope([], [], by, isChosen);
}

function fitsElement(step: Step, tree: Tree, list: number, i: number, part: number): boolean {
  if ("index" in step) return step.index === (tree.index?.(list, i) ?? i);
  if (!("key" in step)) return "any" in step;
  return hasKey(tree, part, step);
}

export function hasKey(tree: Tree, element: number, { key, value, isPrefix }: KeyStep): boolean {
  const part = memberOf(tree, element, key);
  if (part === NONE) return false;
  const shown = tree.show(part);
  // People leave out the quotes of a text.
  return isPrefix ? shown.startsWith(value) : shown === value || shown === `"${value}"`;
}

/** The first part of this name; NONE if there is none, or if the node is no record. */
export function memberOf(tree: Tree, node: number, name: string): number {
  if (tree.shape(node) !== "record") return NONE;
  if (tree.partNamed !== undefined) return tree.partNamed(node, name);
  const parts = tree.parts(node);
  for (let i = 0; i < parts.length; i++) {
    if (tree.name(parts[i] as number) === name) return parts[i] as number;
  }
  return NONE;
}

/** Whether a tree has the rule's path. With a scope, only what is compared counts. */
function* isInAny(
  trees: readonly Tree[],
  rule: Rule,
  scope: Scope | null,
  counter: YieldCounter,
  isInPacked: IsInPacked = () => true,
): Work<boolean> {
  const { path } = rule;
  function* has(tree: Tree, node: number, rest: Path, at: Scope | null): Work<boolean> {
    if (at !== null && (at.leftOutBy !== null || tree.about?.(node).mayDiffer)) return false;
    const [step] = rest;
    if (step === undefined) return true;
    if (tree.isPacked?.(node)) return isInPacked(rule, tree, node, at ?? WHOLE);
    if (tree.shape(node) !== ("name" in step ? "record" : "list")) return false;
    const parts = tree.parts(node);
    for (let i = 0, repeat = -1; i < parts.length; i++) {
      if (counter.shouldYieldAfter(2)) yield;
      const part = parts[i] as number;
      let inner: Scope | undefined;
      if ("name" in step) {
        if (tree.name(part) !== step.name || ++repeat !== (step.repeat ?? repeat)) continue;
        inner = at?.member(step.name, repeat);
      } else if (fitsElement(step, tree, node, i, part)) inner = at?.element(tree, node, i, part);
      else continue;
      if (yield* has(tree, part, rest.slice(1), inner ?? null)) return true;
    }
    return false;
  }
  for (const tree of trees) if (path && (yield* has(tree, tree.root, path, scope))) return true;
  return false;
}
