import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { buildBroken } from "../../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../../scripts/exam/ports.ts";
import { shrinkFirstFailures } from "../../../../src/cli/examiner/simulated/shrunk_failures.ts";
import { chooseAnswer } from "../../../../src/exam/answer/choose_answer.ts";
import { chooseLead } from "../../../../src/exam/answer/leads.ts";
import { mergeAnswers } from "../../../../src/exam/answer/merged_answer.ts";
import { type Exam, examSchema } from "../../../../src/exam/exam.ts";
import { renderExamText } from "../../../../src/exam/text/exam_text.ts";
import { scenarioOfFlags } from "../../../../src/labs/define.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { findLab } from "../../../../src/labs/index.ts";
import { plainCause } from "../../../../src/report/report_summary.ts";
import { BRIEF } from "../../efforts.ts";
import { crossing, reported } from "../../examiner/cross/support.ts";
import { servePrograms } from "../../served_programs.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../../support.ts";

/** Tests that `assay random` explains one shrunk failure. */

const HASHES_ONLY = "--without=dump,digests,events,dump-after";
const zab = findLab("zab");
const exampleOf = ({ cases }: Exam) => cases.find(({ is_example }) => is_example);
const flagsOf = (command: string) => /--seed.*?(?= --dump| --digests|$)/.exec(command)[0];

/** Lists the distinct runs that the commands in a log would start. */
function runsIn(log: string): string[] {
  const commands = log.split("\n").filter((line) => /^ *(rerun|shown by) /.test(line));
  return [...new Set(commands.map((line) => flagsOf(line.replace(" --events", ""))))];
}

function buildPort(file: string, from: string, to: string): Promise<string> {
  const go = PORTS.find(({ name }) => name === "go");
  return buildBroken(go, zab, temporaryFolder(), { file, from, to });
}

test.each([
  ["zab", ["wrong"]],
  ["kv", ["wrong"]],
  ["raft", ["right", "wrong"]],
])("in %s, the log of %j shows only the shrunk failure", async (lab, programs) => {
  const port = (isWrong: boolean) => (line: string) => {
    if (/--(?!seed|nodes|rounds|proposals|partition|ops|keys|scenario)/.test(line))
      return { code: 2 };
    const dump = simulate(scenarioOfFlags(findLab(lab), line));
    return { stdout: hash("sha256", isWrong ? `other ${line}` : dump) };
  };
  const cwd = await servePrograms({ right: port(false), wrong: port(true) });
  const { code, stdout } = await runCli(
    [
      ...["random", `--lab=${lab}`, "--count=4", HASHES_ONLY],
      ...programs.map((name) => `--program=./${name}`),
      ...(programs.length > 1 ? ["--cross"] : []),
      ...["--format=json", "--output=exam.json", "--format=text"],
    ],
    { cwd, effort: BRIEF },
  );
  const exam = examSchema.parse(JSON.parse(readFileSync(join(cwd, "exam.json"), "utf8")));
  const shrunk = exam.cases.filter(({ shrunk_from }) => shrunk_from !== undefined);
  const [example] = shrunk;
  expect([code, exam.totals.failed, shrunk.length]).toEqual([1, 4, 1]);
  expect(exam.conclusion?.failures ?? 4).toBe(4);
  expect(exampleOf(exam)).toBe(example);
  expect(example.note).toContain(example.shrunk_from);
  expect(stdout).toContain(`\nFAILED  ${example.name} (shrunk)\n`);
  expect(stdout).toContain("--details shows 3 more failures.");
  expect(runsIn(stdout)).toEqual([flagsOf(example.command)]);
  for (const { command, shrunk_from } of exam.cases.filter((other) => other !== example))
    expect(stdout).not.toContain(shrunk_from ?? command);
  expect(mergeAnswers([chooseAnswer(exam)]).leading).toMatchObject([{ name: example.name }]);
});

const ONLY_DIGESTS = { listing: { verdict: "mismatch" }, report: { verdict: "match" } };
const split = (has_equal_end: boolean) => ({
  cross: { differences: [{ digests: { has_equal_end } }] },
});

test.each([
  ["an exam", ONLY_DIGESTS, { ...ONLY_DIGESTS, report: { verdict: "mismatch" } }],
  ["a cross exam", split(true), split(false)],
])(
  "in %s, the first failure with a wrong final dump leads, and ends the shrinking",
  async (_, onlyDigests, wrong) => {
    const failures = Object.entries({ a: onlyDigests, bbb: wrong, cc: wrong }).map(
      ([testCase, result]) => ({ testCase, result: { outcome: "failed", ...result } }),
    );
    const shrunk = await shrinkFirstFailures(failures, {
      flagsOf: String,
      simplify: async () => null,
    });
    expect(shrunk.map(({ testCase }) => testCase)).toEqual(["bbb", "a"]);
  },
);

test("a cause's effect is in the printed run, and isn't claimed for the others", async () => {
  const program = mutantProgram("kv del-ignored");
  const { stdout, exam } = await reported(
    "random",
    "--lab=kv",
    "--count=12",
    `--program=${program}`,
  );
  const example = exampleOf(exam);
  const { departure } = exam.conclusion.diagnosis.findings[0];
  expect(departure.parameters).toEqual(example.report.parameters);
  expect(stdout).toContain(departure.sentences[0]);
  const failing = chooseAnswer(exam).rows.filter(({ isFailing }) => isFailing);
  const commands = failing.flatMap(({ summary, command }) =>
    summary.causes[0]?.departure ? command : [],
  );
  expect(new Set(commands)).toEqual(new Set([example.command]));
  expect(commands.length).toBeLessThan(failing.length);
  departure.parameters = { ...departure.parameters, ops: 9999 };
  expect(renderExamText(exam)).not.toMatch(/^effect /m);
});

test("a cause that fits only the shrunk runs isn't reported", async () => {
  const program = await buildPort(
    "internal/kernel/message_queue.go",
    "uint64(src) ^ uint64(dst)",
    "(uint64(src) + uint64(dst))",
  );
  const args = ["--lab=zab", "--count=12", `${HASHES_ONLY},request`, `--program=${program}`];
  const { stdout, exam } = await reported("random", ...args);
  expect(exam.conclusion.diagnosis.findings).toEqual([]);
  expect(stdout).not.toMatch(/^(cause|also) /m);
  expect(exam.conclusion.first_fault.case).toBe(exampleOf(exam).name);
});

test("the unshrunk runs still reveal timer constants", { tags: "deep" }, async () => {
  const program = await buildPort(
    "internal/zab/node.go",
    "% minElectionTimeout\n\tn.electionDeadline = t + minElectionTimeout",
    "% 130\n\tn.electionDeadline = t + 170",
  );
  const { stdout } = await reported("random", "--lab=zab", "--count=20", `--program=${program}`);
  expect(stdout).toMatch(/^cause .* timeout is 170, not 150, .* range is 130, not 150$/m);
});

test("the unshrunk runs still reveal shifted digests", { tags: "deep" }, async () => {
  const correct = mutantProgram("zab none");
  const shift = "awk '{ print $1, (NR == 1 ? $2 : previous); previous = $2 }'";
  const body = `case "$*" in *--digests) ${correct} "$@" | ${shift} ;; *) ${correct} "$@" ;; esac`;
  const program = script(temporaryFolder(), "shifted.sh", body);
  const { stdout } = await reported("random", "--lab=zab", "--count=6", `--program=${program}`);
  expect(stdout).toContain("each digest belongs to the previous tick");
});

test("a tick from another run follows the example, and says so", {
  tags: "deep",
}, async () => {
  // Without --request, a run with proposals can't be cut short.
  const program = mutantProgram("zab timers-40-150-150");
  const args = ["--lab=zab", "--count=6", `${HASHES_ONLY},request`, `--program=${program}`];
  const { stdout } = await reported("random", ...args);
  expect(stdout).toMatch(/^FAILED .*^also +The next finding comes from another run\.\nwrong /ms);
  expect(stdout).toMatch(/^passes .*\nfails /m);
});

test.each([
  [true, ["also", "divergence", "runs", "broken"]],
  [false, ["also", "broken"]],
])("only a random example keeps another run's tick beside a cause: %s", (hasExample, later) => {
  const causes = [{ ...plainCause("bug", "A bug", "reproduces"), isOnly: false }];
  const divergence = { section: null, rule: null, shorter_runs: { step: 7 } };
  const summary = { causes, divergence };
  const lead = chooseLead({ summary, patterns: {}, publishedOrExample: "shown", hasExample });
  expect(lead).toMatchObject({ kind: "likely-cause", layout: { later } });
});

test("a cause that fits only short runs is left to --details", { tags: "deep" }, async () => {
  const [short, long] = [mutantProgram("kv value-unreduced"), mutantProgram("kv commit-late")];
  // The fourth word is the number of operations.
  const body = `if [ "$4" -le 9 ]; then ${short} "$@"; else ${long} "$@"; fi`;
  const program = script(temporaryFolder(), "two.sh", body);
  const args = ["--lab=kv", "--count=12", HASHES_ONLY, `--program=${program}`];
  const { stdout, exam } = await reported("random", ...args);
  expect(exam.conclusion.diagnosis.findings).toMatchObject([{ bug: "value-unreduced" }]);
  expect(stdout).not.toContain("value-unreduced");
});

test("with --cross, the odd program's answer explains the shrunk run", {
  tags: "deep",
}, async () => {
  const programs = crossing(mutantProgram("kv none"), mutantProgram("kv commit-late"));
  const { stdout, exam } = await reported("random", "--lab=kv", "--count=4", ...programs);
  expect(stdout).toMatch(/^odd .*\ncause .*\(commit-late\)$/m);
  expect(runsIn(stdout)).toEqual([exampleOf(exam).cross.flags]);
  expect(exam.cross.odd[0].totals).toEqual(exam.totals);
});

test("each kind of trouble gets one block, and its other cases are only counted", async () => {
  const program = script(
    temporaryFolder(),
    "trouble.sh",
    `case $2 in *[02468]) echo $2 >&2; exit 9 ;; esac`,
  );
  const args = ["--lab=kv", "--count=8", HASHES_ONLY, `--program=${program}`];
  const { stdout, exam } = await reported("random", ...args);
  const kinds = Map.groupBy(exam.cases, ({ trouble }) => trouble.kind);
  expect(kinds.size).toBe(2);
  const firstNames = [...kinds.values()].map(([first]) => first.name);
  expect(stdout.match(/(?<=^TROUBLE +)\S+/gm)).toEqual(firstNames);
  expect(stdout).toMatch(/--details shows \d more in trouble/);
});
