import { DumpParseError } from "../expressions/dump_expressions.ts";
import { EnumValue, type LayoutValue, type ParsedStruct } from "../expressions/layout_value.ts";
import { type Expression, operandsOf } from "../expressions/parse_expression.ts";

export interface ExpressionInput {
  /** A cache key that is equal only for equal values; undefined if the value can't be cached. */
  readonly key: unknown;
}

/** The cache size per expression. If there are more results, the inputs rarely repeat. */
const MAX_RESULTS = 1024;

/**
 * Caches an expression's results by its inputs. Most expressions depend on a tag or a flag, which
 * has few values.
 */
export class ExpressionCache<Result> {
  private readonly inputs: readonly ExpressionInput[];
  private readonly evaluate: () => Result;
  /** Nested maps, one level per input. The innermost holds the result under the key null. */
  private readonly known = new Map<unknown, unknown>();
  private size = 0;

  constructor(inputs: readonly ExpressionInput[], evaluate: () => Result) {
    this.inputs = inputs;
    this.evaluate = evaluate;
  }

  /** Returns the result for the current inputs; undefined if evaluating fails. */
  get(): Result | undefined {
    let level: Map<unknown, unknown> | undefined = this.known;
    for (const { key } of this.inputs) level = level?.get(key) as typeof level;
    const known = level?.get(null) as Result | undefined;
    return known === undefined ? this.find() : known;
  }

  private find(): Result | undefined {
    try {
      const result = this.evaluate();
      if (this.size < MAX_RESULTS) this.store(result);
      return result;
    } catch (error) {
      if (error instanceof DumpParseError) return undefined;
      throw error;
    }
  }

  private store(result: Result): void {
    let level = this.known;
    for (const { key } of this.inputs) {
      if (key === undefined) return;
      if (!level.has(key)) level.set(key, new Map());
      level = level.get(key) as typeof level;
    }
    level.set(null, result);
    this.size++;
  }
}

/** The names in an expression, each with the members that follow it: `_root.header.version`. */
export function namesIn(rule: Expression): string[][] {
  if (rule.kind === "name") return [[rule.name]];
  if (rule.kind !== "member") return operandsOf(rule).flatMap(namesIn);
  const of = namesIn(rule.of);
  const names = isName(rule.of) ? [[...(of[0] ?? []), rule.name], ...of.slice(1)] : of;
  return [...names, ...rule.args.flatMap(namesIn)];
}

function isName(rule: Expression): boolean {
  return rule.kind === "name" || (rule.kind === "member" && isName(rule.of));
}

/**
 * The cache key of an already read value, at the path `names` from `struct`; undefined unless the
 * value is a scalar.
 */
export function keyAt(struct: ParsedStruct, names: readonly string[]): unknown {
  let value: LayoutValue | undefined = { struct };
  for (const name of names) {
    if (value === null || typeof value !== "object" || !("struct" in value)) break;
    const at: ParsedStruct = value.struct;
    value = name === "_root" ? { struct: at.root ?? at } : at.values.get(name);
  }
  if (value instanceof EnumValue) return value.value;
  return value !== null && typeof value === "object" ? undefined : value;
}
