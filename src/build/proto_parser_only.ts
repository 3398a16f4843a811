import type { Plugin } from "vite";

const LEFT_OUT = "\0left-out-of-protobufjs";
const UNUSED = /(^|\/)(codegen|converter|decoder|encoder|verifier|fetch|fs|long)$/;

/** Assay only parses with protobufjs. Its code generators need `eval` and its loader needs Node, so no bundle has them. */
export const PROTO_PARSER_ONLY: Plugin = {
  name: "proto-parser-alone",
  enforce: "pre",
  resolveId(source, importer) {
    return importer?.includes("/protobufjs/src/") && UNUSED.test(source) ? LEFT_OUT : null;
  },
  load: (id) => (id === LEFT_OUT ? "module.exports = null;" : null),
};
