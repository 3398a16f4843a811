import { expect, test } from "vitest";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { examSchema } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { HTML } from "../../../src/exam/formats/html.ts";
import { PROGRAMS_FORMATS } from "../../../src/exam/formats/programs_formats.ts";
import { BEYOND_COURSE } from "../../../src/report/course/course_messages.ts";
import { testRows } from "../../support/deep.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli } from "../support.ts";

const BLAME = /\b(this|the|your|another|a different) bug\b|\bfix\b/i;

function assay(command: string, bug: string, ...more: string[]) {
  const program = mutantProgram(`raft ${bug}`);
  return runCli([command, "--lab", "raft", "--program", program, ...more], { effort: BRIEF });
}

async function examWith(bug: string, ...more: string[]) {
  const { stdout } = await assay("exam", bug, "--format", "json", ...more);
  return { ...examSchema.parse(JSON.parse(stdout)), program: "./p" };
}

const LARGER = ["--suite", "thorough", "--skip", "T*"];

test("no format calls a course rule a bug, and the text log has one course line", async () => {
  const exam = await examWith("no-noop", ...LARGER);
  expect(exam.conclusion).toMatchObject({ beyond_course: true, has_published_hashes: true });
  const [count, answer, ...rest] = REPORT_FORMATS.text.render(exam).split("\n");
  expect(count).toMatch(/ failed: .*; the published hashes match$/);
  expect(answer).toMatch(/^cause .*\(no-noop\)$/);
  expect(rest.filter((line) => /course/.test(line))).toEqual([
    "course    Your program may be correct if you followed the course, which teaches this rule. Compare your ports instead: assay exam --lab raft --program ./p --program ./OTHER_PORT --suite auto --cross",
  ]);

  const programs = ["a", "b"].map((name) => ({ name, exam }));
  const { json: _one, ...ofOne } = REPORT_FORMATS;
  const { json: _several, ...ofSeveral } = PROGRAMS_FORMATS;
  const logs = [
    ...[HTML, ...Object.values(ofOne)].map(({ render }) => render(exam)),
    ...Object.values(ofSeveral).map((render) => render({ programs })),
  ];
  for (const log of logs) {
    expect(log).toContain("--suite auto --cross");
    expect(log).not.toMatch(BLAME);
  }
});

testRows(0, ["vote-ignores-log", "payload-two-digits"])(
  "%s is reported as a bug, not as a course rule",
  async (bug: string) => {
    const exam = await examWith(bug, "--suite", "thorough");
    expect(chooseAnswer(exam).lead.mayFollowCourse).toBe(false);
    expect(REPORT_FORMATS.text.render(exam)).toMatch(/^fix /m);
  },
);

testRows(1, [["bisect", "--scenario", "B35"], ["random", "--count", "30"], ["explain"]])(
  "assay %s doesn't call a course rule a bug",
  async (command: string, ...more: string[]) => {
    const { code, stdout } = await assay(command, "next-index-plus-one", ...more);
    expect(code).toBe(1);
    expect(stdout).toContain(command === "bisect" ? BEYOND_COURSE : "--cross");
    expect(stdout).not.toMatch(BLAME);
  },
);

test("passing the published suite suggests the auto suite, with and without --cross", async () => {
  const log = REPORT_FORMATS.text.render(await examWith("none"));
  expect(log).toMatch(/^next .* --suite auto --cross\n .* --suite auto$/m);
});
