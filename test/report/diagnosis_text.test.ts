import { expect, test } from "vitest";
import { findLab } from "../../src/labs/index.ts";
import { versionsOf } from "../../src/labs/version.ts";
import { reportOf } from "../../src/report/build.ts";
import { renderDetails, renderText } from "../../src/report/text.ts";
import { dumpWith } from "../support/bugs.ts";
import { expectedOf, judgedDump } from "../support/diagnoses.ts";
import { published } from "../support/scenarios.ts";

test("if several bugs explain a dump, the report doesn't claim that the program has one of them", async () => {
  const raft = findLab("raft");
  const expected = await expectedOf(published(raft, "T12"));
  // Two bugs lead to term 3: resetting the election timer too often, and not resetting it when stepping down.
  const dump = expected.dump.map((byte) => (byte === 4 ? 3 : byte));
  const findings = await judgedDump(expected, dump);
  const text = renderText(reportOf(findings, await versionsOf(raft), null));
  expect(text).toContain("\n  cause     likely: a known bug gives exactly your dump, and so do ");
  expect(text).toContain("\n              check: Call reset_timer(t) in become_follower.\n");
  expect(text).toContain(
    "\n              If your program passes scenario K02, it has another bug.\n",
  );
  expect(text).not.toMatch(/found:|fix:/);
});

test("a single wrong value isn't explained by a distant step that has the same value", async () => {
  const raft = findLab("raft");
  const expected = await expectedOf(published(raft, "B"));
  const causeOf = async (dump: Uint8Array) => {
    const findings = await judgedDump(expected, dump);
    return /cause +(.*)/.exec(renderText(reportOf(findings, await versionsOf(raft), null)))?.[1];
  };
  const dump = expected.dump.slice();
  dump[0x21] = 19;
  expect(await causeOf(dump)).toMatch(/^likely: it is the state after tick 1928 of the run/);
});

test("what a field usually means is a hint, and no cause of a dump that nothing explains", async () => {
  const raft = findLab("raft");
  const expected = await expectedOf(published(raft, "B"));
  const dump = expected.dump.slice();
  dump[0x29] = 19;
  const report = reportOf(await judgedDump(expected, dump), await versionsOf(raft), null);
  const [, cause, command, , hint] = renderText(report).split("\n");
  expect(cause).toBe(
    "  cause     Nothing that was tried gives this dump. Is this the command that was run?",
  );
  expect(command?.trim()).toBe(`${expected.scenario.command} --dump`);
  expect(hint).toMatch(/^ {2}runbook {3}Published row "a node's log_len" suggests: Only truncate /);
  // Assay ran the program of an exam itself.
  const examined = renderDetails(report, false, true);
  expect(examined).toMatch(/^ {2}cause {5}not found: no known bug fits\n {2}next .*\n {2}runbook /);
  expect(report.diagnosis?.findings).toMatchObject([{ certainty: "likely", bug: null }]);
});

test("if logs have little in common, the report begins with their first entries", {
  tags: "deep",
}, async () => {
  const raft = findLab("raft");
  // Nodes 0, 1 and 2 are cut off one after another.
  const cuts = [0, 1, 2].flatMap((node) =>
    [0, 1, 2, 3, 4]
      .filter((other) => other !== node)
      .flatMap((other) => [`${node},${other}`, `${other},${node}`])
      .map((link) => `${60 + node * 140},${200 + node * 140},${link}`),
  );
  const given = { seed: "77", nodes: "5", rounds: "600", proposals: "60", outage: `${cuts}` };
  const run = raft.scenario(new Map(Object.entries(given)));
  const dump = dumpWith(run, { bug: "vote-ignores-voted-for", variant: 0 });
  const findings = await judgedDump(await expectedOf(run), dump);
  const text = renderText(reportOf(findings, await versionsOf(raft), null));
  expect(text).toMatch(/\n {2}bytes {5}node 0's log begins with "cmd-25", expected "cmd-0"\n/);
});
