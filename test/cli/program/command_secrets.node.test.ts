import { expect, test } from "vitest";
import { withoutSecretAssignments } from "../../../src/base/text/secret_assignments.ts";
import { examine } from "../lab_folder/all_formats.ts";
import { writeLab } from "../lab_folder/input_lab.ts";
import { script, temporaryFolder } from "../support.ts";

test.each([
  ["API_TOKEN=a ./x", 'API_TOKEN="$API_TOKEN" ./x'],
  [
    `LC_ALL=C KEY='a b' DB_PASSWORD="c\\" d"e ./x`,
    'LC_ALL=C KEY="$KEY" DB_PASSWORD="$DB_PASSWORD" ./x',
  ],
  ["env my_secret='$a' ./x", 'env my_secret="$my_secret" ./x'],
])("%s is shown as %s", (typed, shown) => {
  expect(withoutSecretAssignments(typed)).toBe(shown);
});

test.each(["KEY=$K ./x", 'KEY="$(cat a b)" ./x', "KEY= ./x", "KEYS=a ./x", "./x KEY=a"])(
  "%s stays as it is",
  (typed) => expect(withoutSecretAssignments(typed)).toBe(typed),
);

test("each program gets its own token, and no report has one", async () => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": "", "a.out": "right" });
  const body = '[ "$API_TOKEN" = "PRIVATE 1" ] && printf right || printf wrong';
  const adapter = script(temporaryFolder(), "adapter", body);
  const programs = ["'PRIVATE 1'", "PRIVATE2", '"$API_TOKEN_2"'].map(
    (token) => `--program=API_TOKEN=${token} ${adapter}`,
  );
  const reports = await examine(lab, "printf right", programs);
  const exams = JSON.parse(reports.json).programs;
  expect(
    exams.map(({ exam }) => [exam.program.split(" ")[0], exam.totals.passed]).slice(1),
  ).toEqual([
    ['API_TOKEN="$API_TOKEN"', 1],
    ['API_TOKEN="$API_TOKEN_3"', 0],
    ['API_TOKEN="$API_TOKEN_2"', 0],
  ]);
  expect(new Set(exams.map(({ name }) => name)).size).toBe(4);
  expect(JSON.stringify(reports)).not.toContain("PRIVATE");
});
