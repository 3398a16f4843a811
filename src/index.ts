/** The part of the front door that the library offers. Other front ends import single files of front_door/, to load less. */

export { compare } from "./front_door/compare.ts";
export { expected } from "./front_door/expected.ts";
export { verify } from "./front_door/verify.ts";
