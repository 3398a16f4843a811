/**
 * Chunks for the bundles of the command line. Node takes as long to load a file as to compare two small files, and by default the
 * bundler splits the code of `assay diff` into about 80 files. A group includes everything that its modules import. The first group
 * uses no Node API, because the library shares it.
 */
export const COMMAND_CHUNKS = {
  groups: [
    {
      name: "compare",
      priority: 1,
      test: /[\\/]src[\\/](engine[\\/]files[\\/]compare|report[\\/]text|labs[\\/]registry|files[\\/]formats[\\/](csv|lines[\\/]lines|json[\\/]open_json))\.ts$/,
    },
    { name: "command_line", test: /[\\/]src[\\/]cli[\\/](main|commands[\\/]diff)\.ts$/ },
  ],
};
