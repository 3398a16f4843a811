import { cpp } from "./cpp_test.ts";
import { go } from "./go_test.ts";
import { rust } from "./rust_test.ts";

/** Keyed by the value of `--test`. */
export const LANGUAGES = new Map(Object.entries({ go, rust, cpp }));
