import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { examSchema } from "../../../../src/exam/exam.ts";
import { scenarioOfFlags } from "../../../../src/labs/define.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { findLab } from "../../../../src/labs/index.ts";
import { writeLab } from "../../lab_folder/input_lab.ts";
import { servePrograms } from "../../served_programs.ts";
import { runCli } from "../../support.ts";

/** A hash-only program. `isWrong` picks the scenarios in which it prints another hash. */
function port(labId: string, isWrong = (_: string) => false) {
  return (line: string) => {
    if (/--(?!seed|nodes|rounds|proposals|partition|outage)/.test(line)) return { code: 2 };
    const dump = simulate(scenarioOfFlags(findLab(labId), line));
    return { stdout: hash("sha256", isWrong(line) ? "other" : dump) };
  };
}

/** Whether outages start at more than five ticks, which no ordinary random scenario has. */
function hasManyPeriods(line: string): boolean {
  const numbers = /--outage (\S+)/.exec(line)?.[1].split(",") ?? [];
  return new Set(numbers.filter((_, i) => i % 4 === 0)).size > 5;
}

async function random(labId: string, programs: string[], ...more: string[]) {
  const right = port(labId);
  const cwd = await servePrograms({
    right,
    same: right,
    wrong: port(labId, hasManyPeriods),
    refusing: (line) => (line.includes("--outage") ? { code: 2 } : right(line)),
    ignoring: (line) => right(line.replace(/ --(outage|no-such-flag) \S+/, "")),
  });
  const flags = programs.map((name) => `--program=./${name}`);
  const cross = programs.length > 1 ? ["--cross"] : [];
  return runCli(["random", `--lab=${labId}`, "--count=2", ...flags, ...cross, ...more], { cwd });
}

test.each([
  ["zab", ["right"]],
  ["raft", ["right", "same"]],
  ["paxos", ["right"]],
])("in %s, the correct programs %j pass", async (lab, programs) => {
  const { code, stdout } = await random(lab, programs, "--failovers", "--format=json");
  const { suite, totals, cases } = examSchema.parse(JSON.parse(stdout));
  expect([code, suite, totals.passed]).toEqual([0, "random --count 2 --seed 1 --failovers", 2]);
  expect(cases.map(({ command }) => hasManyPeriods(command))).toEqual([true, true]);
});

test.each([[["wrong"]], [["right", "wrong"]]])(
  "a bug that needs many outages fails %j only with --failovers, and is shrunk",
  { tags: "deep" },
  async (programs) => {
    expect((await random("zab", programs)).code).toBe(0);
    const { code, stdout } = await random("zab", programs, "--failovers", "--format=json");
    const [{ command, note }] = examSchema.parse(JSON.parse(stdout)).cases;
    expect([code, hasManyPeriods(command)]).toEqual([1, true]);
    expect(note).toContain("shrunk from");
    expect(command.length).toBeLessThan(400);
  },
);

test.each([
  ["zab", ["refusing"], [], "--outage, which your program doesn't support"],
  ["zab", ["right", "ignoring"], [], "--outage, which ignoring ignores"],
  ["zab", ["right"], ["--without=outage"], "--outage, so it can't be used with --without outage"],
  ["kv", ["right"], [], "a lab that elects leaders, and kv doesn't"],
  [writeLab("", {}), ["right"], [], "a built-in lab; a custom lab draws only your flags"],
])("--failovers is a usage error, case %#", async (lab, programs, more, needs) => {
  expect(await random(lab, programs, "--failovers", ...more)).toEqual({
    code: 2,
    stdout: "",
    stderr: `assay random: --failovers needs ${needs}\n`,
  });
});
