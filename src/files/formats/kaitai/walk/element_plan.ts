import type { DumpExpressions } from "../expressions/dump_expressions.ts";
import type { LayoutValue, ParsedStruct } from "../expressions/layout_value.ts";
import type { Expression } from "../expressions/parse_expression.ts";
import type { FieldKind } from "../layout/field_kinds.ts";
import {
  expressionsOfRule,
  type FieldType,
  type LayoutField,
  type LayoutType,
} from "../layout/field_type.ts";
import { mainOf } from "../layout/layout_names.ts";
import { ExpressionCache, type ExpressionInput, keyAt, namesIn } from "./expression_cache.ts";

/** How the batch reader finds the end of a field. */
export type FieldFraming =
  "fixed" | "bits" | "constant" | "sized" | "terminated" | "rest" | "struct";

/** A size or count; undefined or negative if `DumpWalk` has to read the element instead. */
export interface Amount {
  get(): number | undefined;
}

/**
 * How to read a field as one of its possible types. Every plan has every property, which keeps the
 * reader monomorphic.
 */
export interface TypePlan {
  readonly form: FieldFraming;
  readonly kind: FieldKind;
  /**
   * For "fixed", the size in bytes; for "bits", the size in bits; for "terminated", the terminator.
   */
  readonly number: number;
  readonly isLittleEndian: boolean;
  /** Set for "sized", and for a structure with an explicit size. */
  readonly size: Amount | null;
  readonly parts: readonly FieldPlan[];
}

/** How to read a list's element, or a field nested in that element. */
export class FieldPlan implements ExpressionInput {
  readonly field: LayoutField;
  /** The kind of the enclosing structure. */
  readonly outer: FieldKind;
  readonly isBitField: boolean;
  /**
   * A shortcut to the type plan, set once known if the field has no `if`, `repeat`, switch or
   * `valid`.
   */
  simple: TypePlan | null = null;
  condition: ExpressionCache<boolean> | null = null;
  count: Amount | null = null;
  /** Evaluates the field's switch. */
  choice: ExpressionCache<FieldType | null> | null = null;
  valid: ExpressionCache<boolean> | null = null;
  /** The plans by type; null for a type that only `DumpWalk` can read. */
  readonly types = new Map<FieldType | null, TypePlan | null>();
  /** The plan of the enclosing structure; null for the element itself. */
  readonly around: FieldPlan | null;
  readonly level: number;
  /** The fields of the enclosing structure, and this field's index among them. */
  private readonly siblings: ReadonlyMap<string, FieldPlan>;
  private readonly place: number;

  /** Whether an expression needs the field. If so, the reader fills in the members below. */
  isNeeded = false;
  /** The field's bits as a cache key; null if its `if` is false, undefined if it is too long. */
  key: number | null | undefined = null;
  kind: FieldKind | null = null;
  start = 0;
  end = 0;

  /** `siblings` must hold only the earlier fields at this point. */
  constructor(
    field: LayoutField,
    outer: FieldKind,
    around: FieldPlan | null,
    siblings: ReadonlyMap<string, FieldPlan>,
  ) {
    this.field = field;
    this.outer = outer;
    this.around = around;
    this.level = around === null ? 0 : around.level + 1;
    this.siblings = siblings;
    this.place = siblings.size;
    this.isBitField = field.type.kind === "bits";
  }

  /** An earlier field of the same structure. */
  earlier(name = ""): FieldPlan | undefined {
    const sibling = this.siblings.get(name);
    return sibling !== undefined && sibling.place < this.place ? sibling : undefined;
  }
}

/** A value from outside the list. It stays the same while the list is read. */
interface OuterValue {
  /** The path from the structure that holds the list. */
  readonly names: readonly string[];
  key: unknown;
}

/** Deeper structures are left to `DumpWalk`, since a type may be recursive. */
export const MAX_LEVELS = 8;

/** Thrown while planning a field that only `DumpWalk` can read. */
class CannotPlan {}

/**
 * Plans how `ElementReader` scans the elements of one list, from the field kinds that `DumpWalk`
 * has seen. An expression may use earlier fields of its own structure, and scalar values from
 * outside the list. All expressions go through the walk's evaluator.
 */
export class ElementPlans {
  /** The plan for each element; null if only `DumpWalk` can read them. */
  readonly element: FieldPlan | null;
  readonly outerValues: OuterValue[] = [];
  /** Whether any field has `-assay-ignore-after-terminator`. */
  hasLeftovers = false;
  private holder: ParsedStruct;
  private readonly dump: Uint8Array;
  private readonly expressions: DumpExpressions;
  private readonly typeOf: (type: FieldType, plan: FieldPlan) => LayoutType | null;

  /** `typeOf` resolves a structure type, or returns null if it is read as one value. */
  constructor(
    dump: Uint8Array,
    expressions: DumpExpressions,
    typeOf: ElementPlans["typeOf"],
    [holder, outer, list]: readonly [ParsedStruct, FieldKind, LayoutField],
  ) {
    this.dump = dump;
    this.expressions = expressions;
    this.typeOf = typeOf;
    this.holder = holder;
    const element = new FieldPlan(list, outer, null, new Map());
    this.element = element.isBitField ? null : tryPlan(() => this.withRules(element));
  }

  /** Sets the structure whose list is read next. */
  enter(holder: ParsedStruct): void {
    this.holder = holder;
    for (const value of this.outerValues) value.key = keyAt(holder, value.names);
  }

  /**
   * Plans one of a field's types. Returns null if the type needs `DumpWalk`, or the walk hasn't
   * seen it yet.
   */
  planForType(plan: FieldPlan, type: FieldType | null): TypePlan | null {
    const known = plan.types.get(type);
    if (known !== undefined) return known;
    const { field, outer, condition, choice, valid } = plan;
    const read = type?.kind === "own" ? this.typeOf(type, plan) : type;
    const hasType = (candidate: FieldKind) =>
      type === null ? candidate.leaf?.label === "nothing" : candidate.type === read;
    const kind = outer.inner.get(field)?.find(hasType);
    if (kind === undefined) return null;
    const made = tryPlan(() => this.typePlan(plan, kind, type));
    plan.types.set(type, made);
    if (field.repeat === null && (condition ?? choice ?? valid) === null) plan.simple = made;
    return made;
  }

  private typePlan(plan: FieldPlan, kind: FieldKind, type: FieldType | null): TypePlan {
    const made = (form: FieldFraming, more: Partial<TypePlan> = {}): TypePlan => {
      const { number = 0, isLittleEndian = false, size = null, parts = [] } = more;
      return { form, kind, number, isLittleEndian, size, parts };
    };
    if (type === null) return made("fixed");
    if (type.kind === "contents") return made("constant");
    if (type.kind === "switch") throw new CannotPlan();
    if (type.kind === "bits" || "bytes" in type) {
      const { isLittleEndian } = type;
      if (type.kind === "bits") return made("bits", { isLittleEndian, number: type.bits });
      return made("fixed", { isLittleEndian, number: type.bytes });
    }
    const rule = type.extent?.size ?? null;
    const size = rule && this.amount(plan, rule);
    if (type.kind === "own") {
      const { extent, parent } = type;
      const isBare = extent === null || (size && (extent.terminator ?? extent.pad) === null);
      if (!isBare || parent !== null) throw new CannotPlan();
      return made("struct", { size, parts: this.partsOf(plan, kind) });
    }
    this.hasLeftovers ||= plan.field.ignoredLeftover !== null;
    const { isToEnd, terminator, consume } = type.extent;
    if (size !== null || isToEnd) return made(size === null ? "rest" : "sized", { size });
    if (terminator?.length !== 1 || !consume) throw new CannotPlan();
    return made("terminated", { number: terminator[0] as number });
  }

  private partsOf(around: FieldPlan, kind: FieldKind): FieldPlan[] {
    const type = kind.type as LayoutType;
    if (type.params.length > 0 || around.level === MAX_LEVELS) throw new CannotPlan();
    const earlier = new Map<string, FieldPlan>();
    return type.fields.map((field) => {
      const plan = this.withRules(new FieldPlan(field, kind, around, earlier));
      const { condition, repeat } = field;
      if (repeat?.kind === "until") throw new CannotPlan();
      if (repeat?.kind === "count") plan.count = this.amount(plan, repeat.rule);
      plan.condition =
        condition &&
        this.results(plan, [condition], (self) => this.expressions.holds(condition, self, field));
      earlier.set(field.id, plan);
      return plan;
    });
  }

  /** Plans the field's switch and `valid` checks, which apply to each of its elements. */
  private withRules(plan: FieldPlan): FieldPlan {
    const { expressions } = this;
    const { field } = plan;
    const { type, valid } = field;
    const types =
      type.kind === "switch" ? [type.other, ...type.cases.map(([, caseType]) => caseType)] : [type];
    // Mark the inputs of size expressions now: sizes are planned lazily, after those inputs have
    // been scanned.
    const sizes = types.flatMap(
      (possibleType) =>
        (possibleType && "extent" in possibleType && possibleType.extent?.size) || [],
    );
    for (const [name] of sizes.flatMap(namesIn)) {
      const earlier = plan.earlier(name);
      if (earlier !== undefined) earlier.isNeeded = true;
    }
    if (type.kind === "switch") {
      if (
        types.some(
          (possibleType) => possibleType?.kind === "bits" || possibleType?.kind === "switch",
        )
      )
        throw new CannotPlan();
      const rules = [type.on, ...type.cases.map(([key]) => key)];
      plan.choice = this.results(plan, rules, (self) =>
        expressions.resolveSwitch(type, self, field, -1),
      );
    }
    if (valid.length === 0) return plan;
    const isValid = (self: ParsedStruct) =>
      expressions.isValid(self, field, -1, this.valueOf(plan));
    plan.valid = this.results(plan, valid.flatMap(expressionsOfRule), isValid, [markAsInput(plan)]);
    return plan;
  }

  private amount(plan: FieldPlan, rule: Expression): Amount {
    if (rule.kind === "value" && typeof rule.value === "number") {
      return new Constant(rule.value);
    }
    const named = rule.kind === "name" ? plan.earlier(rule.name) : undefined;
    const type = named?.field.enum === null ? named.field.type : null;
    if (named && type?.kind === "integer" && !type.isSigned) return new Length(markAsInput(named));
    return this.results(plan, [rule], (self) => this.expressions.number(rule, self, plan.field));
  }

  /**
   * Creates a cached evaluator for `rules`. `selfFields` holds the field itself if the rules may
   * refer to it as `_`.
   */
  private results<Result>(
    plan: FieldPlan,
    rules: readonly Expression[],
    evaluate: (self: ParsedStruct) => Result,
    selfFields: readonly FieldPlan[] = [],
  ): ExpressionCache<Result> {
    const fields = new Set(selfFields);
    const outer = new Set<ExpressionInput>();
    for (const names of rules.flatMap(namesIn)) {
      const [name = ""] = names;
      const earlier = plan.earlier(name);
      if (earlier !== undefined) fields.add(markAsInput(earlier));
      else if (name !== "_" || selfFields.length === 0) outer.add(this.outerValue(plan, names));
    }
    const type = plan.outer.type as LayoutType;
    return new ExpressionCache([...fields, ...outer], () => {
      const { holder } = this;
      if (plan.level === 0) return evaluate(holder);
      const values = new Map([...fields].map((input) => [input.field.id, this.valueOf(input)]));
      return evaluate({ ...holder, type, values, parent: holder, root: holder.root ?? holder });
    });
  }

  private outerValue(plan: FieldPlan, path: readonly string[]): OuterValue {
    const { level } = plan;
    const isParent = level === 1 && path[0] === "_parent";
    const names = isParent ? path.slice(1) : path;
    // `_root` works only if all enclosing types are from the list's file: an imported type has its
    // own root.
    let isRoot = path[0] === "_root";
    for (let at: FieldPlan | null = plan; at !== null; at = at.around) {
      isRoot &&= mainOf(at.outer.type as LayoutType) === mainOf(this.holder.type);
    }
    const value = { names, key: keyAt(this.holder, names) };
    if (!(level === 0 || isParent || isRoot) || value.key === undefined) throw new CannotPlan();
    this.outerValues.push(value);
    return value;
  }

  private valueOf({ key, kind, start, end }: FieldPlan): LayoutValue {
    if (key === null) return null;
    const bytes = this.dump.subarray(start >>> 3, (end + 7) >>> 3);
    return kind?.leaf?.read(bytes, start & 7)?.value() ?? null;
  }
}

class Constant implements Amount {
  private readonly value: number;

  constructor(value: number) {
    this.value = value;
  }

  get(): number {
    return this.value;
  }
}

/** The value of an earlier unsigned field. */
class Length implements Amount {
  private readonly plan: FieldPlan;

  constructor(plan: FieldPlan) {
    this.plan = plan;
  }

  get(): number | undefined {
    return this.plan.key ?? undefined;
  }
}

function tryPlan<Plan>(make: () => Plan): Plan | null {
  try {
    return make();
  } catch (error) {
    if (error instanceof CannotPlan) return null;
    throw error;
  }
}

/** Marks a field as an input of an expression. Lists, structures and switches can't be inputs. */
function markAsInput(plan: FieldPlan): FieldPlan {
  const { type, repeat } = plan.field;
  if (type.kind === "own" || type.kind === "switch" || repeat !== null) throw new CannotPlan();
  plan.isNeeded = true;
  return plan;
}
