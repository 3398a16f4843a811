/**
 * Merges the command line's bundle into fewer chunks. By default `assay diff` would load about 80
 * files, and each takes as long as comparing two small files. A group includes everything that its
 * modules import. The first group uses no Node API, and must contain every module that the library
 * shares with the second.
 */
/** @type {import("rolldown").CodeSplittingOptions} */
export const COMMAND_CHUNKS = {
  groups: [
    {
      name: "compare",
      priority: 1,
      test: /[\\/]src[\\/](base[\\/]base64|files[\\/]compare[\\/]compare|report[\\/]text|labs[\\/](registry|named_scenarios)|files[\\/]formats[\\/](csv|lines[\\/]lines|json[\\/]open_json))\.ts$/,
    },
    { name: "command_line", test: /[\\/]src[\\/]cli[\\/](main|commands[\\/]diff[\\/]diff)\.ts$/ },
  ],
};
