// Module rules apply only to imports, so the bundle can't be the main module itself (see
// vitest.config.ts).
export { default, Oracle } from "../../build/worker/worker.js";
