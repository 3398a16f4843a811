/**
 * The package's entry point for the library. Node links all static imports before it runs any code, so an old Node only gets this
 * message as long as they use no Node API (see scripts/support/command_chunks.js).
 */
import { NODE_PROBLEM } from "../../src/cli/old_node.js";

export * from "../../src/library.ts";

if (NODE_PROBLEM !== null) throw new Error(NODE_PROBLEM);
