import { expect, test } from "vitest";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli, script, temporaryFolder } from "../support.ts";

const folder = temporaryFolder();

const CORRECT = mutantProgram("kv none");
/** Replaces any seed of more than ten digits with 1. */
const WRONG = script(
  folder,
  "wrong",
  `case $2 in ???????????*) shift 2; set -- --seed 1 "$@" ;; esac; exec ${CORRECT} "$@"`,
);

test.each([
  ["alone", ["--program", WRONG]],
  ["with --cross", ["--cross", "--program", CORRECT, "--program", WRONG]],
])("an exam reports the parameter range that all failures share, %s", async (_, programs) => {
  const exam = ["exam", "--lab", "kv", "--suite", "thorough", ...programs];
  const { code, stdout } = await runCli(exam, { effort: BRIEF });
  expect(code).toBe(1);
  expect(stdout.match(/^(wrong|cause) .*/gm)).toEqual([
    expect.stringContaining("All 5 failing cases have --seed of 2^32 "),
  ]);
});

test("explain reports a dump's trailing newline as a contract violation, with no course line", {
  tags: "deep",
}, async () => {
  const port = mutantProgram("raft next-index-plus-one");
  const body = `case "$*" in *--digests* | *--events* | *--dump-after*) exit 2 ;; *--dump*) ${port} "$@"; echo ;; *) ${port} "$@" ;; esac`;
  const explain = ["explain", "--lab", "raft", "--program", script(folder, "port", body)];
  const { code, stdout } = await runCli(explain, { effort: BRIEF });
  expect([code, /^contract +dump: /m.test(stdout), /^ *course /m.test(stdout)]).toEqual([
    1,
    true,
    false,
  ]);
});

test("a cross exam asks for --dump before --events, and only of the program that lacks it", async () => {
  const body = `case "$*" in *--d* | *--events) exit 2 ;; esac; printf %064d 0`;
  const programs = [
    "--program",
    CORRECT,
    "--program",
    script(folder, "hashing", body),
    "--names",
    "full,bare",
  ];
  const { code, stdout } = await runCli(
    ["exam", "--lab", "kv", "--scenario", "A", "--cross", ...programs],
    { effort: BRIEF },
  );
  expect([code, stdout.match(/^next .*/gm)], stdout).toEqual([
    1,
    ["next      Add --dump to bare to see the first field in which the programs differ."],
  ]);
});
