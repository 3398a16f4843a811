import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { examSchema } from "../../../../src/exam/exam.ts";
import { scenarioOfFlags } from "../../../../src/labs/define.ts";
import { simulate } from "../../../../src/labs/expected.ts";
import { zab } from "../../../../src/labs/zab/index.ts";
import { dumpWith } from "../../../support/bugs.ts";
import { testRows } from "../../../support/deep.ts";
import { unfinishedDump } from "../../../support/unfinished_zab.ts";
import { servePrograms } from "../../served_programs.ts";
import { runCli, write } from "../../support.ts";

/** A port that is correct except in the given published scenarios. */
function port(dumps = {}, hasDump = false) {
  return (line: string) => {
    const flags = hasDump ? line.replace(/ --dump$/, "") : line;
    if (/--(?!seed|nodes|rounds|proposals|partition)/.test(flags)) return { code: 2 };
    const scenario = scenarioOfFlags(zab, flags);
    const dump = (dumps[scenario.published?.id] ?? simulate)(scenario);
    return { stdout: flags === line ? hash("sha256", dump) : dump };
  };
}

const idle = (scenario) => unfinishedDump(scenario, 3, 3);
const miscounted = (scenario) => dumpWith(scenario, { bug: "counter-from-zero", variant: 0 });
const damaged = (scenario) => simulate(scenario).with(12, 77);

async function examine(ports, knownFailing = "") {
  const cwd = await servePrograms(ports);
  const programs = Object.keys(ports).map((name) => `--program=./${name}`);
  const flags = ["--format=json", `--known-failing=${write(cwd, "known.txt", knownFailing)}`];
  const { code, stdout } = await runCli(["exam", "--lab=zab", "--cross", ...programs, ...flags], {
    cwd,
  });
  const { cases, cross, answer } = examSchema.parse(JSON.parse(stdout));
  const wrong = (cross.wrong_ports ?? []).map(({ names, like, report }) => [
    names.join(),
    like,
    report.scenario,
    report.rebuilt?.first_divergence.offset,
  ]);
  return { code, cases, cross, answer, wrong };
}

test("ports with the same wrong hashes share a rebuilt byte, even in the majority", async () => {
  const ports = { a: port({ D: miscounted }), b: port({ D: miscounted }), c: port() };
  const { code, wrong, cross, answer } = await examine(ports);
  expect([code, wrong, cross.odd]).toEqual([1, [["a,b", "c", "D", 29]], undefined]);
  expect(answer).not.toContain("Add --dump");
});

test("another case is rebuilt if the shown one can't be, with its own command", async () => {
  const { wrong, cross, answer } = await examine({ a: port(), b: port({ D: damaged, E: idle }) });
  expect(wrong).toEqual([["b", "a", "E", 58]]);
  expect(cross.wrong_ports[0].report.progress.is_stalled).toBe(true);
  expect(answer).toMatch(/rerun +\.\/b .* --partition /);
});

test("a compared dump isn't rebuilt, and its progress withholds the runbook's advice", async () => {
  const { wrong, answer } = await examine({ a: port({}, true), b: port({ A: idle }, true) });
  expect(wrong).toEqual([["b", "a", "A", undefined]]);
  expect(answer).toMatch(/--details shows its advice\n.*^progress/ms);
});

test("a case that is known to fail isn't explained", async () => {
  const { wrong } = await examine({ a: port(), b: port({ A: idle, D: idle }) }, "zab/A");
  expect(wrong).toEqual([["b", "a", "D", 25]]);
});

testRows(1, [
  ["./good first", ["good", "bad"], "good", false],
  ["./bad first", ["bad", "good"], "bad", false],
])(
  "the port that misses a published hash is the one that differs: %s",
  async (_, names, from, is_swapped) => {
    const ports = { good: port({}, true), bad: port({ A: idle }, true) };
    const { cases, answer } = await examine(
      Object.fromEntries(names.map((name) => [name, ports[name]])),
    );
    expect(cases[0].cross.groups.flat()).toEqual(names);
    expect(cases[0].cross.differences).toMatchObject([{ from, is_swapped }]);
    expect(answer).toMatch(/^bad differs from good at 0x19: \S+ is 0 in bad, 1 in good/m);
    expect(answer).not.toContain("good differs");
  },
);

test("neither port is blamed if both miss the published hash", async () => {
  const { answer } = await examine({ a: port({ A: idle }), b: port({ A: miscounted }) });
  expect(answer).toMatch(/^b differs from a in the hash/m);
});

const misnumbered = (scenario) => dumpWith(scenario, { bug: "role-from-one", variant: 0 });
const inEveryScenario = (dump) => Object.fromEntries(zab.scenarios.map(({ id }) => [id, dump]));

testRows(1, [
  ["all", inEveryScenario(misnumbered), ["role-from-one"]],
  ["only some", { A: misnumbered }, undefined],
])(
  "an encoding bug is named only if it fits every published hash: it fits %s",
  async (_, dumps, bugs) => {
    // The wrong ports are in the majority, so they get no exam of their own.
    const { cross, answer } = await examine({ a: port(dumps), b: port(dumps), c: port() });
    expect(cross.wrong_ports[0].encoding_bugs?.map(({ bug }) => bug)).toEqual(bugs);
    expect(answer.includes("(role-from-one)")).toBe(bugs !== undefined);
    expect(answer.includes("Add --events")).toBe(bugs === undefined);
  },
);

test("an encoding bug leaves only the runbook's advice on the encoding", async () => {
  const wrong = port(inEveryScenario(misnumbered), true);
  const { answer } = await examine({ a: wrong, b: wrong, c: port({}, true) });
  expect(answer).toMatch(/runbook .*Leading = 2\.$/m);
});

test("a reversed integer gets its row's advice, and no request for --events", async () => {
  const reversed = (scenario) => simulate(scenario).with(17, 0).with(20, 1);
  const wrong = port({ A: reversed }, true);
  const { answer } = await examine({ a: wrong, b: wrong, c: port({}, true) });
  expect(answer).toMatch(/runbook .*little-endian/);
  expect(answer).not.toContain("Add --events");
});

let runs = 0;
const varying = (scenario) => (runs++ === 0 ? idle(scenario) : Uint8Array.of(runs));

testRows(1, [
  ["neither has the published hash", { D: idle }, { D: miscounted }, "Add --dump"],
  ["the hash reveals nothing", {}, { D: damaged }, "Add --dump"],
  ["its output varies", {}, { D: varying }, "run twice"],
])("no port is explained if %s", async (_, a, b, advice) => {
  const { code, wrong, answer } = await examine({ a: port(a), b: port(b) });
  expect([code, wrong]).toEqual([1, []]);
  expect(answer).toContain(advice);
});

test("ports that share a wrong hash fail, and the suggested exam reports its byte", async () => {
  const cwd = await servePrograms({ a: port({ D: idle }), b: port({ D: idle }) });
  const run = (line: string) => runCli(line.split(" "), { cwd });
  const cross = await run("exam --lab zab --cross --program ./a --program ./b");
  expect(cross.code).toBe(1);
  const alone = await run(/^next .*\n +assay (.*)/m.exec(cross.stdout)[1]);
  expect(alone).toMatchObject({ code: 1, stdout: expect.stringContaining("(byte 25)") });
});
