import { expect, test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { runStore } from "../../support/simple_store.ts";
import { BRIEF } from "../efforts.ts";
import { SMALLER_VALUES } from "../logs/unplanned_bugs.ts";
import { servePrograms } from "../served_programs.ts";
import { runCli } from "../support.ts";

/** Some ports have a wrong published hash, perhaps because the team changed the simulation. */

const stores = await createProgramFactory(kv);
const withBug = (id: string) => (line: string) => stores.build([id]).run(line, ["dump"]);
const changed = (line: string) => runStore({ has: ["dump"], porting: SMALLER_VALUES }, line);
const unchanged = (line: string) => runStore({ has: ["dump"] }, line);
const hashOnly = (line: string) => runStore({ has: [], porting: SMALLER_VALUES }, line);
const crashingInB = (line: string) => (line.includes("partition") ? { code: 139 } : changed(line));

async function examine(programs, ...words: string[]) {
  const cwd = await servePrograms(programs);
  const options = Object.keys(programs).map((name) => `--program=./${name}`);
  const { code, stdout } = await runCli(["exam", "--lab=kv", ...options, ...words], {
    cwd,
    effort: BRIEF,
  });
  expect(code).not.toBe(0);
  return stdout;
}

const count = (log: string, pattern: RegExp) => log.match(new RegExp(pattern, "gm"))?.length ?? 0;
const READINGS = /^agree +rust and go have the same wrong hash in A and B, so they may share a bug/;
const NOTE = /^note +If you changed the simulation on purpose, see docs\/own_labs\.md#modify-a-b/;

test.each([[[]], [["--cross"]]])("with %j, the log names the forgotten port", async (words) => {
  const log = await examine({ rust: changed, cpp: unchanged, go: changed }, ...words);
  expect([READINGS, /^FAILED/, NOTE].map((pattern) => count(log, pattern))).toEqual([1, 1, 0]);
  expect(log).toContain("on purpose, cpp doesn't have the change yet");
  expect(log).toContain(
    "assay record --lab ./mykv --program ./rust --without digests --update '*'",
  );
  expect(log).not.toContain("written independently");
});

test("a port with another wrong hash isn't said to lack the change", async () => {
  const log = await examine({ rust: changed, go: changed, cpp: withBug("del-ignored") });
  expect(log).toMatch(/^rust and go: 2 of 2 cases failed/);
  expect(log).toContain("on purpose, record the change:");
  expect(log).toMatch(/^cpp: 2 of 2 cases failed/m);
});

test("reports that differ are both printed, under one pair of readings", async () => {
  const log = await examine({ rust: changed, go: hashOnly });
  expect([READINGS, /^FAILED/].map((pattern) => count(log, pattern))).toEqual([1, 2]);
});

test.each(["json", "junit"])("%s keeps a report for each program", async (format) => {
  const report = await examine({ rust: changed, go: changed }, `--format=${format}`);
  for (const name of ["rust", "go"]) expect(report).toMatch(new RegExp(`rerun +\\./${name} `));
  expect(count(report, /may share a bug/)).toBeGreaterThanOrEqual(2);
});

test("a known bug that is found is not called an intended change", async () => {
  const [rust, go] = [withBug("del-ignored"), withBug("del-ignored")];
  for (const programs of [{ rust }, { rust, go }]) {
    const log = await examine(programs);
    expect(count(log, /^cause +found: .*del-ignored/)).toBe(1);
    expect(log).not.toContain("on purpose");
  }
});

test.each([
  ["alone", { rust: changed }],
  ["beside a port that passes", { rust: changed, cpp: unchanged }],
  ["beside a port that gives no hash in one case", { rust: changed, go: crashingInB }],
])("a program gets only a note if it runs %s", async (_, programs) => {
  const log = await examine(programs);
  expect(count(log, NOTE)).toBeGreaterThan(0);
  expect(log).not.toContain("share a bug");
});

test("in unpublished cases, agreeing ports get neither, and no word on who matches Assay", async () => {
  const ports = { rust: changed, go: changed, cpp: unchanged };
  const unpublished = ["--suite=basic", "--scenario=B04"];
  const log = await examine(ports, ...unpublished);
  expect(log).toMatch(/^agree +rust and go give the same wrong bytes/m);
  expect(log).not.toContain("on purpose");
  const crossLog = await examine(ports, ...unpublished, "--cross", "--format=junit");
  expect(crossLog).not.toMatch(/on purpose|agrees with Assay's specification/);
});
