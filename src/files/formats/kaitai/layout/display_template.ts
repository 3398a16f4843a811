import { LayoutError } from "../../../../base/yaml/layout_error.ts";
import { readYamlMap, type YamlNode } from "../../../../base/yaml/yaml_node.ts";
import { parseExpression } from "../expressions/parse_expression.ts";
import type { LayoutField, TemplatePart } from "./field_type.ts";

/**
 * Parses `-webide-representation: "{value:dec}"`, the template with which Kaitai's tools show a
 * structure. Returns null unless the template covers every field, either directly or by using only
 * instances calculated from them.
 */
export function parseDisplayTemplate(
  node: YamlNode | undefined,
  fields: readonly LayoutField[],
  instances: ReadonlyMap<string, YamlNode>,
): readonly TemplatePart[] | null {
  if (node?.kind !== "text" || !node.text.includes("{")) return null;
  const parts = partsOf(node.text, node);
  // A field that is ignored or has a tolerance must be compared separately.
  if (parts === null || fields.some(({ ignored, tolerance }) => ignored !== null || tolerance))
    return null;
  const names = parts
    .filter(({ value }) => value !== null)
    .map(({ text }) => text.replace(/\W.*$/, ""));
  const used = new Set(names);
  if (names.every((name) => ruleOf(instances, name) !== null)) {
    // The loop also visits the names that it adds.
    for (const name of used) {
      for (const [other] of ruleOf(instances, name)?.matchAll(/[A-Za-z_]\w*/g) ?? [])
        used.add(other);
    }
  }
  return fields.every(({ id }) => used.has(id)) ? parts.filter(({ text }) => text !== "") : null;
}

/**
 * Splits a template into text and expressions. Returns null for an invalid expression, which
 * Kaitai's tools tolerate.
 */
function partsOf(caption: string, node: YamlNode): TemplatePart[] | null {
  try {
    return caption.split(/\{([^{}]*)\}/).map((part, i): TemplatePart => {
      if (i % 2 === 0) return { text: part, value: null, format: null };
      const [, name = "", formatName] = /^([^:]*)(?::([^:]*))?/.exec(part) ?? [];
      const format = formatName === "hex" || formatName === "str" ? formatName : null;
      return { text: name, value: parseExpression(name, node), format };
    });
  } catch (error) {
    if (error instanceof LayoutError) return null;
    throw error;
  }
}

/** The expression of a calculated instance; null for any other name. */
function ruleOf(instances: ReadonlyMap<string, YamlNode>, name: string): string | null {
  const rule = readYamlMap(instances.get(name), name).get("value");
  return rule?.kind === "text" ? rule.text : null;
}
