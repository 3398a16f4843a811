import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { HASH_OF_A, runCli, script, temporaryFolder, write } from "./support.ts";

/** The law that every format passes exactly if the exit code is 0. Programs answer three cases of a user's lab, or its random flags. */

const ANSWERS = {
  right: 'echo "$2"',
  wrong: "echo wrong",
  crash: "exit 3",
  hang: 'echo >"$HUNG"; exec sleep 60',
};

/** Whether a report is a pass for those who read it. */
const PASSES = {
  text: (log) => !/^(FAILED|ENDED|TROUBLE) |\bcases? (failed|in trouble)\b/m.test(log),
  json(text) {
    const report = JSON.parse(text);
    const exams = report.programs?.map(({ exam }) => exam) ?? [report];
    return exams.every(({ status }) => status === "passed");
  },
  markdown: (text) => /^## Assay: (passed, except|(the case|all \d+ \w+) passed$)/m.test(text),
  junit: (xml) => xml.includes("<testcase") && !/<(failure|error)\b/.test(xml),
  tap: (text) => !/^1\.\.0$|^not ok(?!.* # TODO)/m.test(text),
  github: (text) => !/^::error/m.test(text),
  html: (page) => page.includes('class="verdict match"') && !page.includes('class="verdict"'),
  sarif: (text) =>
    JSON.parse(text).runs.every(
      ({ results, invocations: [run] }) =>
        run.executionSuccessful && results.length + run.toolConfigurationNotifications.length === 0,
    ),
};

/** Runs a command, presses Ctrl-C once a program hangs, and returns the exit code and all reports. */
async function examine(words: string[], flags: string[] = []) {
  const folder = temporaryFolder();
  const formats = Object.keys(PASSES);
  const outputs = formats.flatMap((name) => [`--format=${name}`, `--output=${folder}/${name}`]);
  const HUNG = `${folder}/hung`;
  const watcher = setInterval(() => {
    if (!existsSync(HUNG)) return;
    clearInterval(watcher);
    process.emit("SIGINT");
  }, 20);
  const { code } = await runCli([...words, ...outputs, ...flags], { env: { HUNG } });
  clearInterval(watcher);
  const read = formats.map((name) => [name, readFileSync(`${folder}/${name}`, "utf8")]);
  return { code, reports: Object.fromEntries(read) };
}

function expectLaw({ code, reports }) {
  for (const [format, passes] of Object.entries(PASSES))
    expect(passes(reports[format]), `exit code ${code}:\n${reports[format]}`).toBe(code === 0);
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
    const reference = `--reference=${programOf(["right", "right", "right"], "reference")}`;
    return examine(["random", ...common, ...(crosses ? [] : [reference])], ["--", "--n", "1..3"]);
  }
  const list = known ? [`--known-failing=${write(temporaryFolder(), "known.txt", known)}`] : [];
  return examine(["exam", ...common, "--jobs=1", ...list, ...(failsFast ? ["--fail-fast"] : [])]);
}

test("every format passes exactly if the exit code is 0", async () => {
  const codes = new Set();
  const property = fc.asyncProperty(exams, async (exam) => {
    const result = await examineDrawn(exam);
    codes.add(result.code);
    expectLaw(result);
  });
  const plain = { isRandom: false, isCross: false, failsFast: false, known: null };
  const RIGHT = ["right", "right", "right"];
  const examples = [
    { ...plain, programs: [["right", "wrong", "right"]], known: "*/c2" },
    { ...plain, programs: [["right", "wrong", "hang"]], known: "*/c2" },
    { ...plain, programs: [RIGHT, ["wrong", "right", "right"]], failsFast: true },
    { ...plain, programs: [RIGHT], isRandom: true },
  ].map((exam) => [exam]);
  await fc.assert(property, { seed: 1, numRuns: 60, examples, endOnFailure: true });
  expect(codes).toEqual(new Set([0, 1, 2]));
});

test("--fail-fast ends with 1, though it leaves a correct program unfinished", async () => {
  const programs = [Array(3).fill("right"), Array(3).fill("wrong")];
  expect((await examineDrawn({ programs, failsFast: true })).code).toBe(1);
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

test("random scenarios are unfinished after Ctrl-C, and after five timeouts", async () => {
  const random = ["random", "--lab=zab", "--count=9", "--jobs=1", "--without=outage"];
  for (const more of [[afterA(ANSWERS.hang)], [afterA("exec sleep 60"), "--timeout=1"]]) {
    const result = await examine([...random, ...more]);
    expectLaw(result);
    expect(JSON.parse(result.reports.json).status).toBe("unfinished");
    expect(result.reports.markdown).toMatch(/^## Assay: the exam is unfinished/);
  }
});
