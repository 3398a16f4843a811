import { expect, test } from "vitest";
import { testRows } from "../../support/deep.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

const RIGHT = mutantProgram("kv none");
const TWO = ["--names", "a,b", "--program"];

function shell(body: string): string {
  return script(temporaryFolder(), "p.sh", body);
}

function assay(command: string, program: string, ...more: string[]) {
  return runCli([command, "--lab", "kv", "--program", program, ...more], { effort: BRIEF });
}

testRows(1, ["text", "markdown", "github", "tap"])(
  "a pass of a smaller suite names the next command in one line, as %s",
  async (format: string) => {
    const next = `: assay exam --lab kv --program '${RIGHT}'`;
    const single = await assay("exam", RIGHT, "--format", format);
    expect(single.stdout).toContain(`${next} --suite auto`);
    const pair = await assay("exam", RIGHT, ...TWO, `env ${RIGHT}`, "--format", format);
    expect(pair.stdout).toContain(`${next} --program 'env ${RIGHT}' --suite auto`);
  },
);

const PLAIN = shell(
  `case "$*" in *--cut*|*--replica*) printf 'usage:\\tkv' >&2; exit 2 ;; esac; exec ${RIGHT} "$@"`,
);

testRows(1, [
  ["exam", "--suite", "thorough"],
  ["exam", "--suite", "thorough", ...TWO, `env ${PLAIN}`],
  ["explain"],
])("assay %s names the refused flags once", async (command: string, ...more: string[]) => {
  const { code, stdout } = await assay(command, PLAIN, ...more);
  // explain still passes, because it skips scenarios that need the rejected flags.
  expect(code).toBe(command === "explain" ? 0 : 2);
  expect(stdout.match(/need --.*?(?=, but |$)/gm)).toEqual([
    "need --cut, --cut-from, --cut-until and --replica",
  ]);
  expect(stdout).not.toContain("\\x09");
});

test("no flag is blamed if the program rejects every scenario", async () => {
  const { stdout } = await assay(
    "exam",
    shell("exit 2"),
    "--suite",
    "thorough",
    "--format",
    "json",
  );
  expect(JSON.parse(stdout)).not.toHaveProperty("refused_flags");
});

testRows(1, [["exam"], ["random", "--count", "3"], ["explain"]])(
  "assay %s reports changing hashes as nondeterminism, and suggests no command with a rejected flag",
  async (command: string, ...more: string[]) => {
    const program = shell('case "$*" in *--d*|*--events*) exit 2 ;; esac; printf %064d $$');
    const { code, stdout } = await assay(command, program, ...more);
    expect(code).toBe(1);
    expect(stdout).toContain("runs of the same command print different hashes");
    expect(stdout).toMatch(/Add --dump/);
    expect(stdout).not.toMatch(/p\.sh .*--dump|dump\.bin|bisect/);
  },
);

testRows(0, ["exam", "explain"])(
  "assay %s names the bug in a dump even if the printed hash doesn't match that dump",
  async (command: string) => {
    const wrong = mutantProgram("kv commit-late");
    const body = `case "$*" in *--dump) exec ${wrong} "$@" ;; *--d*|*--events*) exit 2 ;; esac; printf %064d 1`;
    const { code, stdout } = await assay(command, shell(body));
    expect(code).toBe(1);
    expect(stdout).toMatch(/cause.*commit-late/);
    if (command === "exam") expect(stdout).toContain("the printed hash doesn't match this dump");
  },
);
