import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PATTERNS, writeLab } from "../lab_folder/input_lab.ts";
import { runCli, temporaryFolder, write } from "../support.ts";

/** A lab for a program that doubles the numbers 1 to `count`, and rejects anything else. */
export function doublingLab(count = 6): string {
  const pairs = Array.from({ length: count }, (_, i) => i + 1).flatMap((n) => [
    [`ok/n${n}.in`, `${n}`],
    [`ok/n${n}.out`, `${2 * n}`],
  ]);
  return writeLab(PATTERNS, { ...Object.fromEntries(pairs), "bad/x.in": "x" }, "double");
}

/**
 * Writes that program. `each` runs before every answer, with the number in `n` and the process's
 * count of cases in `seen`. `last` runs at the end of a stream.
 */
export function doubler({ each = "", last = "" } = {}) {
  const folder = temporaryFolder();
  const body = `echo "start $*" >>${folder}/starts
answer() {
  seen=$((seen + 1)) code=1 output=
  ${each}
  [[ $n == x ]] || code=0 output=$((2 * n))
}
if [ "$1" != --stream ]; then
  n=$(cat); answer; printf %s "$output"; exit $code
fi
while read -r size; do
  read -r -N "$size" n; answer; printf '%s %s\\n%s' $code \${#output} "$output"
done
${last}`;
  const file = join(folder, "starts");
  const starts = () => (existsSync(file) ? readFileSync(file, "utf8").trimEnd().split("\n") : []);
  return { program: `bash ${write(folder, "double.sh", body)} {stream}`, starts };
}

export function exam(program: string, ...more: string[]) {
  return runCli(["exam", "--lab", doublingLab(), "--jobs", "1", "--program", program, ...more]);
}

/** The outcome of each case that doesn't pass. */
export async function faultsOf(program: string, ...more: string[]) {
  const { cases } = JSON.parse((await exam(program, "--format", "json", ...more)).stdout);
  return cases
    .filter(({ outcome }) => outcome !== "passed")
    .map(({ name, outcome, trouble }) => `${name} ${trouble?.kind ?? outcome}`);
}

export const UBSAN = "echo 'double.cc:9:5: runtime error: signed integer overflow' >&2";
/** Reports only when the process exits, as LeakSanitizer does. */
export const LEAK = `trap "echo 'ERROR: LeakSanitizer: detected memory leaks' >&2; exit 23" EXIT`;
