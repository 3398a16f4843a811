import { expect, test } from "vitest";
import { asKind } from "../../../../scripts/exam/program_kinds.ts";
import { explainReportSchema } from "../../../../src/exam/explain_schema.ts";
import { findLab } from "../../../../src/labs/index.ts";
import { expectOneRunAndStep } from "../../../exam/answer/one_run_law.ts";
import { testRows } from "../../../support/deep.ts";
import { BRIEF } from "../../efforts.ts";
import { mutantProgram, readFolder, runCli, script, temporaryFolder } from "../../support.ts";

/** Compares `assay explain` with `assay exam` on the same programs. */

/** Disables the search for combinations, so that two known bugs act as one unknown bug. */
const effort = { ...BRIEF, combinationWork: 0 };

async function runOn(command: string, lab: string, bugs: string, kind, ...more: string[]) {
  const program = asKind(findLab(lab), mutantProgram(`${lab} ${bugs}`), kind);
  const result = await runCli([command, "--lab", lab, "--program", program, ...more], { effort });
  expect(result.code, result.stdout).toBe(1);
  return result;
}

testRows(1, [
  ["kv", "gap-refused+kind-two-deletes", "everything", true],
  ["kv", "commit-late+no-commit-count", "everything", true],
  ["kv", "commit-late", "everything", false],
  ["zab", "ahead-follows+counter-from-zero", "everything", true],
  ["zab", "delay-by-tick+links-not-fifo", "hash", false],
])(
  "explain agrees with exam, and points to one run and step: %s, %s, %s",
  async (lab, bugs, kind, hasTrace) => {
    const { stdout, stderr } = await runOn("explain", lab, bugs, kind);
    const exam = await runOn("exam", lab, bugs, kind, "--suite", "auto", "--format", "json");
    const [findings] = JSON.parse(exam.stdout).answer.split(/\n+next {2}/);
    expect(stdout).toContain(findings);
    expect(stdout).not.toContain("assay explain");

    expectOneRunAndStep(stdout);
    const trace = /^trace +assay (.*)/m.exec(stdout)?.[1];
    expect(trace !== undefined, stdout).toBe(hasTrace);
    if (trace) expect((await runCli(trace.split(" "))).code).toBe(0);

    const steps = stderr.match(/assay explain: \D*/g);
    expect([...new Set(steps)]).toEqual(steps);
  },
);

async function explainWithJson(bugs: string, kind: string) {
  const folder = temporaryFolder();
  const outputs = ["--format", "text", "--format", "json", "--output", `${folder}/report`];
  const { stdout } = await runOn("explain", "zab", bugs, kind, ...outputs);
  return { stdout, ...explainReportSchema.parse(JSON.parse(readFolder(folder).report)).answer };
}

const COURSE_WITH_BUG = "delay-by-tick+links-not-fifo+counter-from-zero";

test("unpublished runs don't refute the cause of the published hashes", {
  tags: "deep",
}, async () => {
  const { stdout, status, explanations } = await explainWithJson(COURSE_WITH_BUG, "dump");
  expect(stdout).toMatch(
    /^EXPLAINED {2}one cause explains the hashes of zab's published scenarios/,
  );
  expect(stdout).toMatch(/^cause .*\(counter-from-zero\)$/m);
  expect([status, explanations[0].changes[0].bug]).toEqual(["explained", "counter-from-zero"]);
});

test("unpublished runs refute that cause if the program prints Assay's digests", {
  tags: "deep",
}, async () => {
  const { status } = await explainWithJson(COURSE_WITH_BUG, "everything");
  expect(status).toBe("unexplained");
});

test("a rejected flag is mentioned once", { tags: "deep" }, async () => {
  const program = `sh -c 'case "$*" in *--partition*) exit 2;; esac; exec "$@"' - ${mutantProgram("zab epoch-plus-two")}`;
  const { stdout } = await runCli(["explain", "--lab", "zab", "--program", program], { effort });
  expect(stdout.match(/^flags .*--partition/gm), stdout).toHaveLength(1);
});

test("a stalled run isn't called explained", { tags: "deep" }, async () => {
  // Only a single node gets anywhere, as if no message were ever delivered.
  const stall = script(
    temporaryFolder(),
    "stall.sh",
    `exec $(echo "$* " | sed -E '/--nodes 1 /!s/--rounds [0-9]+/--rounds 0/')`,
  );
  const program = asKind(findLab("zab"), `${stall} ${mutantProgram("zab none")}`, "dump");
  const { stdout } = await runCli(["explain", "--lab", "zab", "--program", program], { effort });
  expect(stdout).toMatch(/^UNEXPLAINED {2}the run stalls.*\n.*\nprogress {2}In scenario A/);
  expect(stdout).not.toMatch(/^(cause|rule) /m);
});
