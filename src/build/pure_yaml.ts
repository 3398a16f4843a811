import type { Plugin } from "vite";

/** Marks the constants of js-yaml as free of side effects. A bundle that only parses then drops the schemas and the writer. */
export const PURE_YAML: Plugin = {
  name: "pure-yaml",
  transform(code, id) {
    if (!id.includes("/node_modules/js-yaml/")) return null;
    const values = this.parse(code)
      .body.flatMap((node) => (node.type === "VariableDeclaration" ? node.declarations : []))
      .flatMap(({ init }) => (init === null || init.type === "Literal" ? [] : [init]));
    let text = code;
    for (const { start, end } of values.toReversed()) {
      text = `${text.slice(0, start)}/* @__PURE__ */ (() => (${text.slice(start, end)}))()${text.slice(end)}`;
    }
    return { code: text, map: null };
  },
};
