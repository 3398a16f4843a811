import { relative } from "node:path";
import { filesIn } from "./build_stamp.ts";

/** The modules that all simulations share, relative to src/. Other code uses base/ too. */
export const KERNEL_MODULES: readonly string[] = [
  ...["memory", "room", "u64", "work"].map((name) => `base/${name}.ts`),
  ...filesIn("src/labs/kernel").map((path) => relative("src", path)),
];
