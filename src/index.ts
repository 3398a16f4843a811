/**
 * The front door: all that Assay does, once. A front end reads its input, calls one of these, and writes the report.
 * One that must load little imports the file in front_door/ directly.
 */

export { bisect } from "./front_door/bisect.ts";
export { type CompareContext, Comparer, compare, type NamedFile } from "./front_door/compare.ts";
export { COMPARE_OPTIONS, type CompareOptions } from "./front_door/compare_options.ts";
export { expected } from "./front_door/expected.ts";
export { explain } from "./front_door/explain.ts";
export { groupOutputs } from "./front_door/group_outputs.ts";
export { OptionError } from "./front_door/option_error.ts";
export { type VerifyContext, verify } from "./front_door/verify.ts";
export { verifyDigests } from "./front_door/verify_digests.ts";
export { verifyEvents } from "./front_door/verify_events.ts";
