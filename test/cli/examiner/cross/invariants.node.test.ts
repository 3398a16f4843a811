import { execSync } from "node:child_process";
import { expect, test } from "vitest";
import { isOldReport } from "../../../../src/cli/output/files/recognise_report.ts";
import { findDumpViolations } from "../../../../src/diagnose/check/violations.ts";
import { chooseAnswer } from "../../../../src/exam/answer/choose_answer.ts";
import { renderGithub } from "../../../../src/exam/formats/github.ts";
import { renderExamText } from "../../../../src/exam/text/exam_text.ts";
import { raft } from "../../../../src/labs/raft/index.ts";
import { orchardFolder } from "../../lab_folder/orchard_program.ts";
import {
  type Damage,
  flip,
  mutantProgram,
  program,
  published,
  runCli,
  script,
  temporaryFolder,
  write,
} from "../../support.ts";
import { crossing, dumping, reported } from "./support.ts";

const folder = temporaryFolder();
const SCENARIOS = ["A", "B", "C"].map((id) => published(id));
const ABC = ["--lab=zab", "--skip=D,E,F"];

const zab = (name: string, damage: Readonly<Record<string, Damage>>) =>
  program(
    folder,
    name,
    SCENARIOS,
    (dump, scenario) => damage[scenario.published?.id ?? ""]?.(dump, scenario) ?? dump,
  );
const wrongZxid = flip(0x1e);
const RIGHT = zab("right", {});
const BROKEN = zab("broken", { A: wrongZxid, C: wrongZxid });
const HASH_ONLY = script(folder, "hash.sh", `case "$*" in *--d*) exit 2; esac; ${BROKEN} "$@"`);
const examine = (ports: readonly string[], ...args: readonly string[]) =>
  reported("exam", ...ABC, ...crossing(...ports), ...args);

test("a known violation is one warning, for the shortest run", async () => {
  const known = `--known-failing=${write(folder, "both", "zab/A\nzab/C\n")}`;
  const { code, exam, stdout } = await examine([HASH_ONLY, BROKEN], known, "--details");
  expect([code, exam.status]).toEqual([0, "passed"]);
  expect(stdout.split("\n").slice(0, 3)).toEqual([
    expect.stringMatching(
      /^broken +In C, every program's dump violates the last-zxid-ends-history /,
    ),
    "          The programs share a violation in 2 cases.",
    `shown by  N=1 ${BROKEN} ${published("C").flags} --dump > dump.bin`,
  ]);
  const github = renderGithub([chooseAnswer(exam)]);
  expect(github.match(/^::(warning|error)/gm)).toEqual(["::warning"]);
  for (const text of [stdout, github]) expect(isOldReport(write(folder, "old", text))).toBe(true);
});

test("a shared violation fails only its own cases", async () => {
  const { code, exam } = await examine([BROKEN, BROKEN]);
  expect([code, exam.status]).toEqual([1, "failed"]);
  const answer = chooseAnswer(exam);
  const id = "zab/invariant/last-zxid-ends-history";
  expect(answer.rows.map(({ failureClass }) => failureClass?.id)).toEqual([id, undefined, id]);
  expect(answer.shownCase).toBe("zab/C");
  expect(renderExamText(exam, { isDetailed: true })).not.toContain("doesn't fail the exam");
  expect(renderGithub([answer]).match(/^::(warning|error)/gm)).toEqual(["::error", "::error"]);
});

test("correct programs pass --invariants, and the next step keeps the flag", async () => {
  const { code, stdout } = await examine([RIGHT, RIGHT], "--invariants");
  expect(code).toBe(0);
  expect(stdout).not.toContain("broken");
  expect(stdout).toMatch(/^next .* --cross --invariants$/m);
});

test("a disagreement is shown before a shared violation", async () => {
  const { exam, stdout } = await examine([BROKEN, zab("other", { A: wrongZxid })]);
  expect(chooseAnswer(exam)).toMatchObject({
    shownCase: "zab/C",
    cross: { shared: { example: { name: "zab/A" } } },
  });
  expect(stdout).toContain(
    "go differs in 1 case; all agree in 1 case, but their dump violates an invariant",
  );
});

test("an unusable dump is unchecked, and fails only with --invariants", async () => {
  const flags = "--seed 3 --nodes 1 --rounds 5 --proposals 0";
  const cut = dumping(folder, "cut.sh", "printf ZAB");
  const args = ["--lab=zab", `--suite=${write(folder, "one.tsv", flags)}`, ...crossing(cut, cut)];
  const { code, stdout } = await reported("exam", ...args);
  expect(code).toBe(0);
  expect(stdout).toContain("invariants checked in 0 cases; not checked: 1 with an unusable dump\n");
  const strict = await reported("exam", ...args, "--invariants");
  expect(strict).toMatchObject({ code: 1, exam: { totals: { failed: 1 } } });
  expect(strict.stdout).toContain(`rerun     N=0 ${cut} ${flags} --dump > dump.bin\n`);
});

test("a case that compares only hashes is checked, and its command shows the violation", async () => {
  const port = mutantProgram("raft vote-ignores-voted-for");
  const args = ["--lab=raft", "--suite=auto", "--scenario=S014", "--without=digests,outage"];
  const { code, exam } = await reported("exam", ...args, ...crossing(port, port));
  expect([code, exam.compared?.dump]).toEqual([1, 0]);
  const [{ command, cross }] = exam.cases;
  const [{ invariant }] = findDumpViolations(raft, execSync(command));
  expect(cross?.invariants).toMatchObject({ result: "broken", invariant });
});

test.each([
  ["zab/A\nzab/C\n", 0],
  ["zab/A\nrust:zab/C\n", 1],
])("a known violation must be listed for every program: %j", async (list, code) => {
  const known = `--known-failing=${write(folder, "known", list)}`;
  expect(await examine([BROKEN, BROKEN], known)).toMatchObject({ code });
});

test("a report without the check doesn't mention it", async () => {
  const { exam } = await examine([RIGHT, RIGHT]);
  const saved = JSON.stringify(exam, (key, value) => (key === "invariants" ? undefined : value));
  expect(renderExamText(JSON.parse(saved))).not.toContain("invariants");
});

test.each([
  ["needs --cross", [...ABC, `--program=${RIGHT}`]],
  ["can't be used with --without dump", [...ABC, ...crossing(RIGHT, RIGHT), "--without=dump"]],
  ["add --dump to at least one", [...ABC, ...crossing(HASH_ONLY, HASH_ONLY)]],
  ["a custom lab has no invariants", [`--lab=${orchardFolder(folder)}`, ...crossing(RIGHT, RIGHT)]],
])("--invariants is a usage error: %s", async (message, args) => {
  expect(await runCli(["exam", ...args, "--invariants"])).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining(message),
  });
});
