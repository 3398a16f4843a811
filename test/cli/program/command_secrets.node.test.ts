import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { namesOfCommands } from "../../../src/cli/examiner/program_names.ts";
import { extractCommandSecrets } from "../../../src/cli/program/command_secrets.ts";
import { examine } from "../lab_folder/all_formats.ts";
import { writeLab } from "../lab_folder/input_lab.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";

/** Formats the assignment that a report shows instead of the secret in `name`. */
const asked = (name: string, variable = name) => `${name}="\${${variable}:?}"`;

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

test("a program gets the secrets in its flags, URLs and quotes, and no report has one", async () => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": "", "a.out": "right" });
  const body = '[ "$API_KEY $*" = "PRIVATE1 --token PRIVATE2 db://u:PRIVATE3@h" ] && printf wrong';
  const adapter = script(temporaryFolder(), "adapter", body);
  const program = `sh -c 'API_KEY=PRIVATE1 ${adapter} --token PRIVATE2 db://u:PRIVATE3@h'`;
  const reports = await examine(lab, "printf right", ["--program", program]);
  expect(JSON.stringify(reports)).not.toContain("PRIVATE");
  const { exam } = JSON.parse(reports.json).programs[1];
  expect(exam.cases[0].output).toBe("wrong");
  const env = {
    ...process.env,
    API_KEY: "PRIVATE1",
    FLAG_TOKEN: "PRIVATE2",
    URL_PASSWORD: "PRIVATE3",
  };
  expect(spawnSync("sh", ["-c", exam.program], { env, encoding: "utf8" }).stdout).toBe("wrong");
});

test.each([
  ["./x --token PRIVATE1", "./x --token PRIVATE2", ["program-1", "program-2"]],
  ["./x db://u:PRIVATE1@h fast", "./x db://u:PRIVATE2@h slow", ["fast", "slow"]],
  ["sh -c 'KEY=PRIVATE1 ./go'", "sh -c 'KEY=PRIVATE2 ./rust'", ["go", "rust"]],
  ['KEY="$A" ./go', 'KEY="$B" ./rust', ["go", "rust"]],
  ["./x key=1", "./x key=2", ["key-1", "key-2"]],
])("%s and %s are named %j", (first, second, names) => {
  const [, a, , b] = extractCommandSecrets(["--program", first, "--program", second]);
  expect(namesOfCommands([a, b])).toEqual(names);
});

test("a report doesn't overwrite a file whose name is masked", async () => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": "", "a.out": "right" });
  const cwd = temporaryFolder();
  write(cwd, "client.json", "{}");
  const args = ["--lab", lab, "--program=true --client-secret client.json", "--output=client.json"];
  const { stderr } = await runCli(["exam", ...args], { cwd });
  expect(stderr).toContain("named in --program");
  expect(readFileSync(join(cwd, "client.json"), "utf8")).toBe("{}");
});
