import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isOldReport } from "../../src/cli/output/files/recognise_report.ts";
import { HASH_OF_A, mutantProgram, runCli, script, temporaryFolder, write } from "./support.ts";

/** Checks that every report format shows a pass if and only if the exit code is 0. */

const ANSWERS = {
  right: 'echo "$2"',
  wrong: "echo wrong",
  crash: "exit 3",
  hang: 'echo >"$HUNG"; exec sleep 60',
};

/** For each format, whether a report reads as a pass. */
const PASSES = {
  text: (log) => !/^(FAILED|ENDED|TROUBLE) |\bcases? (failed|in trouble)\b/m.test(log),
  json(text) {
    const report = JSON.parse(text);
    const exams = report.programs?.map(({ exam }) => exam) ?? [report];
    return exams.every(({ status }) => status === "passed");
  },
  markdown: (text) =>
    /^## Assay: (passed, except|(the case|the random runs|all \d+ \w+) passed$)/m.test(text),
  junit: (xml) => xml.includes("<testcase") && !/<(failure|error)\b/.test(xml),
  tap: (text) => !/^1\.\.0$|^not ok(?!.* # TODO)/m.test(text),
  github: (text) => !/^::error/m.test(text),
  html: (page) => page.includes('class="verdict match"') && !page.includes('class="verdict"'),
  sarif: (text) =>
    JSON.parse(text).runs.every(
      ({ results, invocations: [run] }) => run.executionSuccessful && results.length === 0,
    ),
};

/**
 * Runs a command with the `old` reports in place, and sends SIGINT if a program hangs. Returns the
 * exit code and all reports.
 */
async function examine(words: string[], flags: string[] = [], old = PASSING) {
  const folder = temporaryFolder();
  for (const [name, report] of Object.entries(old)) write(folder, name, report);
  const formats = Object.keys(PASSES);
  const outputs = formats.flatMap((name) => [`--format=${name}`, `--output=${folder}/${name}`]);
  const HUNG = `${folder}/hung`;
  const watcher = setInterval(() => {
    if (!existsSync(HUNG)) return;
    clearInterval(watcher);
    process.emit("SIGINT", "SIGINT");
  }, 20);
  const { code } = await runCli([...words, ...outputs, ...flags], { env: { HUNG } });
  clearInterval(watcher);
  const read = formats.map((name) => [name, readFileSync(`${folder}/${name}`, "utf8")]);
  return { code, reports: Object.fromEntries(read) };
}

const scratch = temporaryFolder();

function expectLaw({ code, reports }) {
  for (const [format, passes] of Object.entries(PASSES)) {
    const report = reports[format];
    expect(report !== "" && passes(report), `exit code ${code}:\n${report}`).toBe(code === 0);
    expect(isOldReport(write(scratch, format, report)), `a later run clears:\n${report}`).toBe(
      true,
    );
  }
  if (code === 1)
    expect(JSON.parse(reports.sarif).runs.flatMap(({ results }) => results)).not.toEqual([]);
}

const lab = temporaryFolder();
const hashOf = (text: string) => createHash("sha256").update(text).digest("hex");
const rows = [1, 2, 3].map((n) => `c${n}\t--n ${n}\t${hashOf(`${n}\n`)}\n`);
write(lab, "cases.tsv", `name\tflags\tsha256\n${rows.join("")}`);

function programOf(answers: string[], name: string): string {
  const cases = answers.map((answer, i) => `${i + 1}) ${ANSWERS[answer]} ;;`);
  const body = `case "$*" in *--digests*|*--events*) exit 2 ;; esac
    case "$2" in ${cases.join(" ")} esac`;
  return script(temporaryFolder(), `${name}.sh`, body);
}

const RIGHT = ["right", "right", "right"];
const GOOD = [`--lab=${lab}`, `--program=${programOf(RIGHT, "good")}`];
const { reports: PASSING } = await examine(["exam", ...GOOD], [], {});

const answer = fc.oneof(
  { weight: 5, arbitrary: fc.constant("right") },
  fc.constantFrom("wrong", "crash", "hang"),
);

const exams = fc.record({
  programs: fc.array(fc.tuple(answer, answer, answer), { minLength: 1, maxLength: 2 }),
  isRandom: fc.boolean(),
  isCross: fc.boolean(),
  failsFast: fc.boolean(),
  known: fc.constantFrom(null, null, "*/c2", "p0:*/c3", "*/c9"),
});

async function examineDrawn({ programs, isRandom, isCross, failsFast, known }) {
  const crosses = isCross && programs.length > 1;
  const common = [
    `--lab=${lab}`,
    ...programs.map((answers, i) => `--program=${programOf(answers, `p${i}`)}`),
    ...(crosses ? ["--cross"] : []),
  ];
  if (isRandom) {
    const reference = `--reference=${programOf(RIGHT, "reference")}`;
    return examine(["random", ...common, ...(crosses ? [] : [reference])], ["--", "--n", "1..3"]);
  }
  const list = known ? [`--known-failing=${write(temporaryFolder(), "known.txt", known)}`] : [];
  return examine(["exam", ...common, "--jobs=1", ...list, ...(failsFast ? ["--fail-fast"] : [])]);
}

test("every format shows a pass if and only if the exit code is 0", async () => {
  const codes = new Set();
  const property = fc.asyncProperty(exams, async (exam) => {
    const result = await examineDrawn(exam);
    codes.add(result.code);
    expectLaw(result);
  });
  const plain = { isRandom: false, isCross: false, failsFast: false, known: null };
  const examples = [
    { ...plain, programs: [["right", "wrong", "right"]], known: "*/c2" },
    { ...plain, programs: [["right", "wrong", "hang"]], known: "*/c2" },
    { ...plain, programs: [RIGHT, ["wrong", "right", "right"]], failsFast: true },
    { ...plain, programs: [RIGHT], isRandom: true },
    { ...plain, programs: [["wrong", "hang", "wrong"]], isRandom: true },
    { ...plain, programs: [RIGHT], known: "*/c9" },
  ].map((exam) => [exam]);
  await fc.assert(property, { seed: 1, numRuns: 60, examples, endOnFailure: true });
  expect(codes).toEqual(new Set([0, 1, 2]));
});

test("--fail-fast exits with 1, though it leaves a correct program unfinished", async () => {
  const programs = [Array(3).fill("right"), Array(3).fill("wrong")];
  const { code, reports } = await examineDrawn({ programs, failsFast: true });
  const { runs } = JSON.parse(reports.sarif);
  expect([code, ...runs.map(({ invocations: [run] }) => run.executionSuccessful)]).toEqual([
    1,
    true,
    true,
  ]);
});

test.each([
  ["exam", ...GOOD, "--suite=mistyped"],
  ["exam", ...GOOD, "--mistyped"],
  ["exam", "--lab=./moved"],
  ["random", ...GOOD],
  ["random", "--lab=zab", "--count=many"],
])("a command that can't begin leaves no old report (%#)", async (...words) => {
  const { code, reports } = await examine(words);
  expect([code, Object.values(reports).join("")]).toEqual([2, ""]);
});

test.each([
  ["before", (report: string) => `the build has passed\n${report}`],
  ["after", (report: string) => `${report}my notes\n`],
])("a command that can't begin keeps a file with other text %s a report", async (_, edit) => {
  const old = Object.fromEntries(Object.keys(PASSES).map((name) => [name, edit(PASSING[name])]));
  expect(await examine(["exam"], [], old)).toEqual({ code: 2, reports: old });
});

test("a file that the command reads isn't emptied, but a report in the lab's folder is", async () => {
  const cwd = temporaryFolder();
  const read = {
    "lab.yaml": 'assay: 1\ninput: "*.in"\n',
    "a.in": "1",
    "known.txt": "*/a.in",
    "my port.sh": "cat",
  };
  const files = { ...read, "assay.xml": PASSING.junit };
  for (const [name, text] of Object.entries(files)) write(cwd, name, text);
  const outputs = Object.keys(files).flatMap((name) => ["--format", "junit", "--output", name]);
  const words = ["--lab", ".", "--program=sh 'my port.sh'", "--known-failing", "./known.txt"];
  const { code } = await runCli(["exam", ...words, ...outputs, "--mistyped"], { cwd });
  const left = Object.keys(files).map((name) => readFileSync(`${cwd}/${name}`, "utf8"));
  expect([code, left]).toEqual([2, [...Object.values(read), ""]]);
});

test("after a signal, random starts no more runs in a custom lab, and reports the finished ones", async () => {
  const runs = write(temporaryFolder(), "runs", "");
  const body = `echo >>${runs}; [ $(wc -l <${runs}) -le 3 ] || { ${ANSWERS.hang}; }; echo wrong`;
  const programs = [
    `--program=${script(temporaryFolder(), "p.sh", body)}`,
    `--reference=${script(temporaryFolder(), "r.sh", ANSWERS.right)}`,
  ];
  const random = ["random", `--lab=${lab}`, ...programs, "--jobs=1", "--without=digests"];
  const result = await examine(random, ["--", "--n", "1..500"]);
  expectLaw(result);
  const { random: counts, cases } = JSON.parse(result.reports.json);
  expect([result.code, counts.differed > 0, cases[0].outcome]).toEqual([1, true, "failed"]);
  expect(readFileSync(runs, "utf8")).toHaveLength(4);
});

const PLAIN = ["--lab=zab", "--jobs=1", "--without=dump,digests,events"];
const afterA = (body: string, name = "p") =>
  `--program=${script(temporaryFolder(), `${name}.sh`, `[ "$2" != 42 ] || exec printf ${HASH_OF_A}\n${body}`)}`;

test.each([
  [[afterA(ANSWERS.hang)], "the exam was interrupted while zab/B was running"],
  [
    [afterA(ANSWERS.hang), afterA(ANSWERS.hang, "q")],
    "p: the exam was interrupted while zab/B was running",
  ],
  [
    [afterA(ANSWERS.hang), afterA(ANSWERS.hang, "q"), "--cross"],
    "the exam was interrupted while zab/B was running",
  ],
])("an interrupted exam names the case that was running (%#)", async (more, message) => {
  const result = await examine(["exam", ...PLAIN, ...more]);
  expectLaw(result);
  const { text, json, ...others } = result.reports;
  expect(text).toContain(`ENDED  ${message}\n`);
  expect(json).toMatch(/"running": \[\s*"zab\/B"\s*\]/);
  for (const report of Object.values(others)) expect(report).toContain("zab/B was running");
});

test.each([
  [[afterA(ANSWERS.hang)]],
  [[`--program=${mutantProgram("zab none")}`, afterA(ANSWERS.hang), "--cross"]],
])("a signal during the auto suite's probes keeps the finished cases (%#)", async (programs) => {
  const result = await examine(["exam", ...PLAIN, "--suite=auto", ...programs]);
  expectLaw(result);
  const { cases, interrupted } = JSON.parse(result.reports.json);
  expect(cases).toMatchObject([{ name: "zab/A", outcome: "passed" }]);
  expect(interrupted.running).toEqual(["zab/B"]);
});

test("random scenarios are unfinished after Ctrl-C, and after five timeouts", {
  tags: "deep",
}, async () => {
  const random = ["random", "--lab=zab", "--count=9", "--jobs=1", "--without=outage"];
  for (const more of [[afterA(ANSWERS.hang)], [afterA("exec sleep 60"), "--timeout=1"]]) {
    const result = await examine([...random, ...more]);
    expectLaw(result);
    expect(JSON.parse(result.reports.json).status).toBe("unfinished");
    expect(result.reports.markdown).toMatch(/^## Assay: the exam is unfinished/);
  }
});
