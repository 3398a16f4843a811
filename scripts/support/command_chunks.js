/**
 * Chunks for the bundles of the command line. Loading a file takes Node as long as comparing two small ones, and by itself the bundler
 * makes some 80 files of what `assay diff` needs. A group takes all that its modules import. The first has nothing of Node's, because
 * the library shares it.
 */
export const COMMAND_CHUNKS = {
  groups: [
    {
      name: "compare",
      priority: 1,
      test: /[\\/]src[\\/](front_door[\\/]compare|report[\\/]text|labs[\\/]registry|formats[\\/](csv|lines[\\/]lines|json[\\/]open_json))\.ts$/,
    },
    { name: "command_line", test: /[\\/]src[\\/]cli[\\/](main|commands[\\/]diff)\.ts$/ },
  ],
};
