/**
 * The library's entry point in the package. It throws a helpful error on an old Node. That works
 * only while the static imports use no Node API, because Node links them before it runs any code
 * (see scripts/support/command_chunks.js).
 */
import { NODE_PROBLEM } from "../../src/cli/old_node.js";

export * from "../../src/library.ts";

if (NODE_PROBLEM !== null) throw new Error(NODE_PROBLEM);
