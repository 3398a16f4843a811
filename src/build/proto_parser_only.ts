import type { Plugin } from "vite";

const LEFT_OUT = "\0left-out-of-protobufjs";
const UNUSED =
  /(^|\/)(codegen|converter|decoder|encoder|verifier|fetch|fs|long|reader|writer|rpc|message|wrappers|aspromise|eventemitter|float|pool|longbits)$/;
/**
 * This module only sets up readers and writers. Its stub is an object, which other modules extend.
 */
const RUNTIME = "/protobufjs/src/index-minimal.js";

/** Strips protobufjs to its parser: no readers, writers, loader or `eval`-based code generators. */
export const PROTO_PARSER_ONLY: Plugin = {
  name: "proto-parser-alone",
  enforce: "pre",
  resolveId(source, importer) {
    return importer?.includes("/protobufjs/src/") && UNUSED.test(source) ? LEFT_OUT : null;
  },
  load(id) {
    if (id.endsWith(RUNTIME)) return "module.exports = {};";
    return id === LEFT_OUT ? "module.exports = null;" : null;
  },
};
