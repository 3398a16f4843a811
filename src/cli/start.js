import * as module from "node:module";
import "./old_node.js";

const OLDEST_NODE = 20;

if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  console.error(`assay needs Node ${OLDEST_NODE} or later; this is Node ${process.versions.node}`);
  process.exitCode = 2;
} else {
  // Each start reuses what the last one compiled. This file is JavaScript so that all TypeScript comes from that cache: loading
  // Node's type stripping takes 60 ms.
  module.enableCompileCache?.();
  await import("./bin.ts");
}
