import { relative } from "node:path";
import { filesIn } from "./build_stamp.ts";

/** The modules that all simulations are made of, relative to src/. Those in base/ serve other code too. */
export const KERNEL_MODULES: readonly string[] = [
  ...["memory", "room", "u64", "work"].map((name) => `base/${name}.ts`),
  ...filesIn("src/labs/kernel").map((path) => relative("src", path)),
];
