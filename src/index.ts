/**
 * The engine functions that the library exposes. Other front ends import individual files from
 * engine/, to load less code.
 */

export { expected } from "./engine/expected.ts";
export { compare } from "./engine/files/compare.ts";
export { verify } from "./engine/verify.ts";
