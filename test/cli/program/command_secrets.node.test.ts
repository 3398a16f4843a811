import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { withoutSecretAssignments } from "../../../src/base/text/secret_assignments.ts";
import { examine } from "../lab_folder/all_formats.ts";
import { writeLab } from "../lab_folder/input_lab.ts";
import { script, temporaryFolder } from "../support.ts";

/** Formats the assignment that a report shows instead of the secret in `name`. */
const asked = (name: string, variable = name) => `${name}="\${${variable}:?}"`;

test.each([
  ["API_TOKEN=a ./x", `${asked("API_TOKEN")} ./x`],
  [
    `LC_ALL=C KEY='a b' DB_PASSWORD="c\\" d"e ./x`,
    `LC_ALL=C ${asked("KEY")} ${asked("DB_PASSWORD")} ./x`,
  ],
  ["env my_secret='$a' ./x", `env ${asked("my_secret")} ./x`],
  ["cd x&&KEY=a ./x", `cd x&&${asked("KEY")} ./x`],
  ["(export KEY=a); ./x", `(export ${asked("KEY")}); ./x`],
  ["make run KEY=a", `make run ${asked("KEY")}`],
  ["sh -c 'KEY=a' x 'y'", `sh -c '${asked("KEY")}' x 'y'`],
  [`run -e "KEY=a" it\\'s KEY='b c'`, `run -e "${asked("KEY")}" it\\'s ${asked("KEY")}`],
])("%s is shown as %s", (typed, shown) => {
  expect(withoutSecretAssignments(typed)).toBe(shown);
  expect(withoutSecretAssignments(shown)).toBe(shown);
});

test.each([
  "KEY=$K ./x",
  'KEY="$(cat a b)" ./x',
  "KEY= ./x",
  "KEYS=a ./x",
  "./x --key=a a/KEY=b",
  "./x key={input} KEY=a/{dump}",
])("%s stays as it is", (typed) => expect(withoutSecretAssignments(typed)).toBe(typed));

test("a pasted rerun command asks for the value that it lacks", async () => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": "", "a.out": "right" });
  const sorter = script(temporaryFolder(), "sorter", 'printf "by $SORT_KEY"');
  const { json } = await examine(lab, "printf right", [`--program=export SORT_KEY=age; ${sorter}`]);
  const { name, exam } = JSON.parse(json).programs[1];
  expect(exam.cases[0].output).toBe("by age");
  expect(name).not.toContain("SORT_KEY");
  const paste = (env = {}) =>
    spawnSync("sh", ["-c", exam.program], { env: { ...process.env, ...env }, encoding: "utf8" });
  expect(paste()).toMatchObject({ stdout: "", stderr: expect.stringContaining("SORT_KEY") });
  expect(paste({ SORT_KEY: "age" })).toMatchObject({ status: 0, stdout: "by age" });
});

test("each program gets its own token, and no report has one", async () => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": "", "a.out": "right" });
  const body = '[ "$API_TOKEN" = "PRIVATE 1" ] && printf right || printf wrong';
  const adapter = script(temporaryFolder(), "adapter", body);
  const programs = ["'PRIVATE 1'", "PRIVATE2", `"\${API_TOKEN_2:?}"`].map(
    (token) => `--program=API_TOKEN=${token} ${adapter}`,
  );
  const reports = await examine(lab, "printf right", programs);
  const exams = JSON.parse(reports.json).programs;
  expect(
    exams.map(({ exam }) => [exam.program.split(" ")[0], exam.totals.passed]).slice(1),
  ).toEqual([
    [asked("API_TOKEN"), 1],
    [asked("API_TOKEN", "API_TOKEN_3"), 0],
    [asked("API_TOKEN", "API_TOKEN_2"), 0],
  ]);
  expect(new Set(exams.map(({ name }) => name)).size).toBe(4);
  expect(JSON.stringify(reports)).not.toContain("PRIVATE");
});
