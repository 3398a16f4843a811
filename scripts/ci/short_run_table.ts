/** A script from CONTRIBUTING.md, with arguments that make it finish quickly. */
export interface ShortRun {
  /** A shell command line, starting with the command as CONTRIBUTING.md spells it. */
  readonly command: string;
  /**
   * Output that proves the script did some work, so that a filter that matches nothing can't pass.
   */
  readonly prints?: RegExp;
  /** The script may change tracked files, so it runs in a copy of the checkout. */
  readonly isWriting?: true;
  /** The script never exits, so it is stopped once its output matches `prints`. */
  readonly isServer?: true;
}

export const SHORT_RUNS: readonly ShortRun[] = [
  { command: "npm run bench -- --short", prints: /CPU of a request|CPU per endpoint/ },
  { command: "node scripts/worst/main.ts 'bisect of a gzip bomb'", prints: /gzip bomb/ },
  { command: "node scripts/worst/soak.ts 17", prints: /17 wrong submissions: at most [1-9]/ },
  { command: "npm run fuzz -- 30", prints: /30 bodies/ },
  { command: "node scripts/diff_laws/main.ts 2000", prints: /laws: 2000 passed/ },
  { command: "node scripts/package/pack_try.ts", prints: /to the first verdict/ },
  { command: "npm run planted -- kv/go/commit-index-big-endian", prints: /1 of 1: kv/ },
  { command: "npm run planted -- dumps kv/go/commit-index-big-endian", prints: /^all +1 +[1-9]/m },
  { command: "npm run planted -- course last-entry-not-committed", prints: /^dump /m },
  { command: "npm run planted -- porting every 20", prints: /^caught of 2( +[0-2]){4}$/m },
  { command: "npm run planted -- mechanical every 50", prints: /^both( +\d+){4} +[1-9]/m },
  { command: "node scripts/measure/rare.ts kv 8", prints: /[1-9]\d* scenarios tried/ },
  { command: "node scripts/mutants/main.ts scores", prints: /kv/, isWriting: true },
  { command: "npm run check", prints: /check: 2 passed/ },
  {
    command: "npm test -- --project core test/labs/kernel/splitmix64.test.ts",
    prints: /\d+ passed/,
  },
  { command: "npm run dev -- --port 0 --inspector-port 0", prints: /Ready on/, isServer: true },
  { command: "node scripts/docs/screenshots.ts docs/images verify", isWriting: true },
  { command: "node scripts/support/build_commands.js", isWriting: true },
  { command: "npm run format -- --linter-enabled=false", prints: /Checked [1-9]/, isWriting: true },
  { command: "node scripts/causes/main.ts kv --check", prints: /^kv: 0 of/m },
  // Keep these near the end: they change data/, which would make later commands rebuild everything.
  {
    command: "npm run generate -- --accept-new-hashes --force kv",
    prints: /changes are new.*kv: 0 of \d+ files changed.*: mismatch.*done/s,
    isWriting: true,
  },
  { command: "npm run suites -- catalogue src/labs/kv", isWriting: true },
  { command: "npm run suites -- auto src/labs/kv", isWriting: true },
  { command: "npm run suites -- keep src/labs/kv", isWriting: true },
  { command: "node scripts/mutants/main.ts classify kv 1 1", prints: /^kv: \d+/m, isWriting: true },
  // Keep this last, because a changed lock file would make later scripts reinstall the packages.
  { command: "npm run lock", isWriting: true },
];
