import { expect, test } from "vitest";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Lab } from "../../../src/labs/lab.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { labPreviews } from "../../../src/report/links/lab_previews.ts";
import {
  casesOfCommand,
  chooseLabForText,
  labOfCommand,
  parseRunCommand,
} from "../../../src/web/model/run_command.ts";

const read = (text: string, lab: Lab = raft) => {
  const parameters = Object.entries(lab.parameters).map(([name, { flag }]) => ({ name, flag }));
  const scenarios = lab.suites.flatMap((suite) => suite.scenarios);
  return parseRunCommand(text, {
    id: lab.id,
    program: lab.program,
    parameters,
    scenarios,
    unlisted: [],
  });
};
const own = { seed: "5", nodes: "5", rounds: "1200", proposals: "8" };
const flags = "--seed 5 --nodes 5 --rounds 1200 --proposals 8";

test.each([
  `raftctl ${flags} --dump > x.bin`,
  `--- scenario A: ${flags}`,
  `$ ./target/release/raftctl ${flags} --dump 2>errors >x.bin`,
  `cd raft && cargo run --release -- ${flags} --dump | sha256sum`,
  `python3 -u "my raft.py" --dump --seed=5 '--nodes=5' --rounds "1200" --proposals '8'`,
  "./raft --seed 5 \\\n  --nodes 5\\\r\n --rounds 1200 \\\n--proposals 8 --digests",
  "C:\\raft\\raftctl.exe --seed 5 ^\r\n --nodes 5 `\n --rounds 1200 --proposals 8",
  "$ ./raft --seed 5 --nodes 5 \\\n> --rounds 1200 --proposals 8 \\\n> x.bin",
  "go run . -seed 5 -nodes=5 —rounds 1200 –proposals 8",
])("a run's parameters are read from the command: %s", (text) => {
  expect(read(text)).toEqual({ scenario: null, parameters: own, after: null, errors: [] });
});

test("--dump-after, lists and the flags of other labs are read too", () => {
  const listed = read("raftctl --partition 0,1,1,0 --dump-after 17");
  expect(listed).toMatchObject({ parameters: { partition: "0,1,1,0" }, after: "17", errors: [] });
  expect(read("kvctl --ops 500 --scenario partition --cut-from 3", kv)?.parameters).toEqual({
    ops: "500",
    workload: "partition",
    cut_from: "3",
  });
});

test.each([
  "assay verify --lab raft --scenario K02 dump.bin",
  "curl -sS --data-binary @dump.bin 'http://127.0.0.1:8787/v1/labs/raft/verify?scenario=K02'",
])("a command of another program is an error: %s", (text) => {
  expect(read(text)?.errors[0]).toMatch(/^raftctl doesn't support --/);
});

test("an unknown scenario, or one with other flags, is an error instead of using a default", () => {
  expect(read("./build/raft --scenario B --dump")).toMatchObject({ scenario: "B", errors: [] });
  expect(read("./build/raft --scenario X")?.errors).toHaveLength(1);
  expect(read("raftctl --scenario B --seed 5")?.errors).toHaveLength(1);
});

test("each invalid part of a command gets an error", () => {
  const command = read("raftctl --rouds 12 --seed 5 6 more words --seed 7 --nodes --verbose");
  expect(command?.parameters).toEqual({ seed: "5" });
  expect(command?.errors).toEqual([
    "raftctl doesn't support --rouds; did you mean --rounds?",
    "\"6\" isn't a flag or a flag's value.",
    "--seed appears twice.",
    "--nodes needs a value.",
    expect.stringMatching(/^raftctl doesn't support --verbose; its flags are --seed --nodes /),
  ]);
  expect(read("cat raftctl.bin")).toBeNull();
  expect(read("")).toBeNull();
});

test("the lab is recognised by the name of the program", () => {
  const labs = labPreviews(LABS);
  expect(labOfCommand("C:\\bin\\raftctl.exe --seed 5", labs)?.id).toBe("raft");
  expect(labOfCommand("./mine --seed 5", labs)).toBeUndefined();
});

test.each([
  ["./tool put --b=2 --a 1 --dump > x.bin", ["put --a 1 --b 2"]],
  ["cargo run --release -- get --a 1 --b 2", ["get --a 1 --b 2"]],
  ["--a 1 --b 2", ["put --a 1 --b 2", "get --a 1 --b 2"]],
  ["tool scan --a 1 --b 2", []],
  ["tool put --a 2 --b 1", []],
  ["tool --a 1", ["--a 1"]],
  ["tool get --a 1", ["get --a 1"]],
  ["tool 7 8", ["7 8"]],
  ["tool 17 8", []],
])("a recorded case is found by its flags: %s", (text, expected) => {
  const all = ["put --a 1 --b 2", "get --a 1 --b 2", "--a 1", "get --a 1", "7 8", ""];
  const cases = all.map((flags) => ({ flags }));
  expect(casesOfCommand(text, cases).map((testCase) => testCase.flags)).toEqual(expected);
});

const HASH = "16af".repeat(16);

test.each([
  `| A | ${flags} | ${HASH} |`,
  `| label | args | sha256 |\r\n|---|---|---|\r\n| A | \`${flags}\` | \`${HASH}\` |`,
  `A\t${flags}\t${HASH.toUpperCase()}`,
  `A  ${flags}  ${HASH}`,
  `A${flags}${HASH}`,
  `./raftctl ${flags} # ${HASH}`,
])("a run's parameters are read from a table row: %s", (text) => {
  expect(read(text)).toMatchObject({ parameters: own, errors: [] });
  expect(casesOfCommand(text, [{ flags }])).toHaveLength(1);
});

test("a custom lab's flag may have a hash as its value", () => {
  const cases = [{ flags: `--key ${HASH}` }, { flags: `--key ${"0".repeat(64)}` }];
  expect(casesOfCommand(`./tool --key ${HASH}`, cases)).toEqual([cases[0]]);
});

test("a published hash selects its lab or that lab's replacement, unless a program is named", () => {
  const [current, other] = labPreviews([kv, raft]);
  const text = `./mine ${flags}\n${other.scenarios[0].sha256}`;
  const successor = { ...other, id: "ours", scenarios: [], replaces: other.id };
  expect(chooseLabForText(text, current, [other])).toBe(other);
  expect(chooseLabForText(text, current, [successor, other])).toBe(successor);
  const custom = { ...successor, replaces: null };
  expect(chooseLabForText(text, custom, [custom, other])).toBe(custom);
  expect(chooseLabForText(text.replace("mine", kv.program), current, [other])).toBe(current);
  expect(chooseLabForText(`./mine ${flags}\n${HASH}`, current, [other])).toBe(current);
});
