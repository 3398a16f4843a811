import type { Plugin } from "vite";

/** Empties the table of the specification's rules. The Worker reads it from its assets instead, with `loadRules`. */
export const WITHOUT_RULES: Plugin = {
  name: "without-rules",
  enforce: "pre",
  load: (id) =>
    id.endsWith("/generated/rules.js") ? "export const RULES = [], RULE_STEPS = {};" : null,
};
