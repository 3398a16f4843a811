import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { shellWord } from "../../src/base/text/shell_word.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { Lab } from "../../src/labs/lab.ts";

/**
 * The kinds of program that users write. A `hash` program supports only the published flags, a
 * `dump` program adds --dump and the suites' flags, and `everything` matches our ports.
 */
export const PROGRAM_KINDS = ["hash", "dump", "everything"] as const;
export type ProgramKind = (typeof PROGRAM_KINDS)[number];

/** Wraps `command` so that it rejects all flags except those of `kind` and those in `more`. */
export function asKind(
  { id, parameters }: Lab,
  command: string,
  kind: ProgramKind,
  more: readonly string[] = [],
): string {
  if (kind === "everything") return command;
  const flags = Object.values(parameters)
    .filter(({ extension, is_opt_in, is_view }) =>
      kind === "hash" ? !extension : !is_opt_in || is_view,
    )
    .map(({ flag }) => flag)
    .concat(kind === "dump" ? ["--dump"] : [], more);
  const folder = join(PROJECT_ROOT, "build/kinds");
  const file = join(folder, `${id}_${kind}${more.join("")}.sh`);
  const check = `case $word in ${flags.join("|")}) ;; --*) echo "unknown flag $word" >&2; exit 2 ;; esac`;
  mkdirSync(folder, { recursive: true });
  // Replace the script atomically, because another job may be running it.
  writeFileSync(`${file}.${process.pid}`, `for word; do ${check}; done\nexec "$@"\n`);
  renameSync(`${file}.${process.pid}`, file);
  return `sh ${shellWord(file)} ${command}`;
}
