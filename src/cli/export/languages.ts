import { cpp } from "./cpp_test.ts";
import { go } from "./go_test.ts";
import { rust } from "./rust_test.ts";

/** By the names that `--test` takes. */
export const LANGUAGES = new Map(Object.entries({ go, rust, cpp }));
