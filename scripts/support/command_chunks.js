/**
 * Chunks for the bundles of the command line. Node takes as long to load a file as to compare two small files, and by default the
 * bundler splits the code of `assay diff` into about 80 files. A group includes everything that its modules import. The first group
 * uses no Node API, and must have every module that the library shares with the second.
 */
/** @type {import("rolldown").CodeSplittingOptions} */
export const COMMAND_CHUNKS = {
  groups: [
    {
      name: "compare",
      priority: 1,
      test: /[\\/]src[\\/](base[\\/]base64|engine[\\/]files[\\/]compare|report[\\/]text|labs[\\/](registry|named_scenarios)|files[\\/]formats[\\/](csv|lines[\\/]lines|json[\\/]open_json))\.ts$/,
    },
    { name: "command_line", test: /[\\/]src[\\/]cli[\\/](main|commands[\\/]diff)\.ts$/ },
  ],
};
