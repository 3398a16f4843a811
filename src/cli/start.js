import * as module from "node:module";
import { NODE_PROBLEM } from "./old_node.js";

if (NODE_PROBLEM !== null) {
  console.error(NODE_PROBLEM);
  process.exitCode = 2;
} else {
  // Cache compiled code between starts. This file is JavaScript so that all TypeScript comes from
  // that cache: loading Node's type stripping takes 60 ms.
  module.enableCompileCache?.();
  await import("./bin.ts");
}
