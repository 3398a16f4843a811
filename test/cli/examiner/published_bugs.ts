import { buildEdited } from "../../../scripts/planted/edited_port.ts";
import { findLab } from "../../../src/labs/index.ts";
import { mutantProgram, script, temporaryFolder } from "../support.ts";

/** A bug that the course describes, with a program that has it. */
export interface PublishedBug {
  readonly lab: string;
  readonly name: string;
  /** A scenario whose final dump shows the bug. */
  readonly scenario: string;
  /** Returns the program's command. */
  readonly build: () => Promise<string>;
  /** Matches the report line that identifies the bug. */
  readonly expected: RegExp;
}

/**
 * Matches the cause line, or an alternative listed below it when several bugs give the same bytes.
 */
function namesCause(words: string): RegExp {
  return new RegExp(`^ *(cause|could be|or(.*\\n {9})?) .*${words}`, "m");
}

function knownBug(lab: string, name: string, scenario: string): PublishedBug {
  const build = async () => mutantProgram(`${lab} ${name}`);
  return { lab, name, scenario, build, expected: namesCause(`\\(${name}\\)`) };
}

function editedPort(port: string, file: string, edits: Readonly<Record<string, string>>) {
  return () => buildEdited(findLab("kv"), port, file, edits);
}

function wrapper(body: string) {
  return async () => script(temporaryFolder(), "wrapper.sh", body);
}

/** The bugs in ZAB's offset table, and kv's five common bugs. */
export const PUBLISHED_BUGS: readonly PublishedBug[] = [
  knownBug("zab", "magic-short", "D"),
  knownBug("zab", "magic-digit", "D"),
  {
    lab: "zab",
    name: "--nodes is ignored",
    scenario: "B",
    build: wrapper(
      `exec ${mutantProgram("zab none")} $(echo "$*" | sed 's/--nodes [0-9]*/--nodes 3/')`,
    ),
    expected: namesCause("misreads --nodes"),
  },
  knownBug("zab", "role-leading-first", "A"),
  knownBug("zab", "role-from-one", "A"),
  // Only using current_epoch alone reveals the missing max(): accepted_epoch is never smaller.
  knownBug("zab", "epoch-from-current", "K04"),
  knownBug("zab", "counter-not-reset", "K04"),
  knownBug("zab", "counter-from-zero", "A"),
  knownBug("zab", "commit-quorum-excludes-self", "E"),
  knownBug("zab", "propose-no-try-commit", "D"),
  knownBug("zab", "propose-filter-off", "K03"),
  knownBug("zab", "newleader-keeps-history", "K03"),
  // Use K03: in K04, so many timing bugs give the same dump that only the details list this one.
  knownBug("zab", "peers-descending", "K03"),
  knownBug("kv", "heal-aliased-log", "T06"),
  {
    lab: "kv",
    name: "Go's map order",
    scenario: "A",
    build: editedPort("go", "internal/kv/dump.go", { "slices.Sorted(": "slices.Collect(" }),
    expected: namesCause("doesn't sort entries by key"),
  },
  {
    ...knownBug("kv", "magic-nul", "A"),
    build: editedPort("cpp", "src/kv/dump.cpp", {
      'out = "DSEDKV20"': 'out("DSEDKV20", sizeof "DSEDKV20")',
    }),
  },
  {
    ...knownBug("kv", "nothing-proposed", "A"),
    build: editedPort("cpp", "src/kv/cluster.cpp", {
      "#include <cstddef>": '#include "assert.h"\n#include <cstddef>',
      "propose_and_emit(draw_op());": "assert((propose_and_emit(draw_op()), true));",
      "cluster_.propose(draw_op());": "assert(cluster_.propose(draw_op()));",
    }),
  },
  {
    lab: "kv",
    name: "a trailing newline",
    scenario: "A",
    build: wrapper(`${mutantProgram("kv none")} "$@" && echo`),
    expected: /cause .*\(trailing-newline\)|must be printed without a trailing newline/,
  },
];
