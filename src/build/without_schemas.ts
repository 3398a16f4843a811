import type { Plugin } from "vite";

/**
 * Stubs out "zod", which would be a third of the Worker's startup code and of the web UI. Its
 * schemas are only needed for the OpenAPI document, which is built separately. Declaring one does
 * nothing; using one throws an error. Request schemas import "zod/mini", which is left alone.
 */
export const WITHOUT_SCHEMAS: Plugin = {
  name: "without-schemas",
  enforce: "pre",
  resolveId: (id) => (id === "virtual:no-schemas" ? "\0no-schemas" : null),
  load: (id) => (id === "\0no-schemas" ? NO_SCHEMAS : null),
  transform: (code) =>
    code.includes(ZOD) ? { code: code.replace(ZOD, INSTEAD), map: null } : null,
};

const ZOD = 'import * as z from "zod";';
const INSTEAD = 'import { z } from "virtual:no-schemas";';
const NO_SCHEMAS = `
const refused = new Set(["parse", "safeParse", "toJSONSchema", "registry"]);
export const z = new Proxy(() => z, {
  get(_, name) {
    if (refused.has(name)) throw new Error("there are no schemas here");
    return z;
  },
});
`;

/** Tells rolldown that schema calls have no side effects, so it drops unused schemas and files. */
export const PURE_SCHEMAS = {
  manualPureFunctions: ["z"],
  moduleSideEffects: (id: string) => !/\/src\/(report|exam)\//.test(id),
};
