import type { ComponentChildren, VNode } from "preact";

/** Elements without an end tag. */
const VOID = new Set(["br", "hr", "img", "input", "link", "meta"]);
const NON_ATTRIBUTE_PROPS = new Set(["children", "key", "ref"]);

/** Renders components as HTML. They can't use hooks, which only work in a browser. */
export function markupOf(node: ComponentChildren): string {
  if (node === null || node === undefined || typeof node === "boolean") return "";
  if (Array.isArray(node)) return node.map(markupOf).join("");
  if (typeof node !== "object") return escapeMarkup(String(node));
  const { type, props } = node as VNode<Readonly<Record<string, unknown>>>;
  const children = props["children"] as ComponentChildren;
  if (typeof type === "function") {
    return markupOf((type as (componentProps: object) => ComponentChildren)(props));
  }
  const start = `<${type}${attributesOf(props)}>`;
  return VOID.has(type) ? start : `${start}${markupOf(children)}</${type}>`;
}

function attributesOf(props: Readonly<Record<string, unknown>>): string {
  return Object.entries(props)
    .map(([name, value]) => {
      if (NON_ATTRIBUTE_PROPS.has(name) || typeof value === "function") return "";
      if (value === false || value === null || value === undefined) return "";
      return value === true ? ` ${name}` : ` ${name}="${escapeMarkup(String(value))}"`;
    })
    .join("");
}

export function escapeMarkup(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}
