/** The part of the engine that the library offers. Other front ends import single files of engine/, to load less. */

export { expected } from "./engine/expected.ts";
export { compare } from "./engine/files/compare.ts";
export { verify } from "./engine/verify.ts";
