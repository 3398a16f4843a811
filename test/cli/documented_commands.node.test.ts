import { chmodSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { simulate } from "../../src/labs/expected.ts";
import {
  HASH_OF_A,
  mutantProgram,
  published,
  ROOT,
  runCli,
  temporaryFolder,
  write,
} from "./support.ts";

/** The commands that the manual shows, and the output that scripts read. Change both together. */

const folder = temporaryFolder();
const at = (name: string): string => join(folder, name);
const right = simulate(published("D"));
write(folder, "right.bin", right);
write(folder, "wrong.bin", right.slice().fill(0, 33, 41));
write(folder, "known.txt", "zab/D  nodes[0].last_committed.epoch   # bug 17\n");
write(folder, "kind.txt", "zab/*  nodes[].last_committed.*\n");
write(folder, "mine.txt", "# mine\n--seed 1 --nodes 1 --rounds 200 --proposals 5\tsmall\n");
write(folder, "zabctl", `#!/bin/sh\nexec ${mutantProgram("zab propose-no-try-commit")} "$@"\n`);

write(folder, "mute", `#!/bin/sh\nexec ${mutantProgram("zab no-vote-reply")} "$@"\n`);
for (const name of ["zabctl", "mute"]) chmodSync(at(name), 0o755);

/** Selects a program that is wrong only in scenario D. FOLDER is replaced with `folder`. */
const ZAB = "--lab zab --program FOLDER/zabctl";

/** The command line, its exit code, and the output that scripts read. */
// biome-ignore format: a row is a line
const LINES: readonly [string, number, RegExp][] = [
  ["--version", 0, /^assay \d+\.\d+\.\d+\n$|^\d+\.\d+\.\d+\n$/],
  ["--help", 0, /\n {2}assay exam /],
  ["labs", 0, /^zab\b/],
  ["none", 2, /^$/],

  [`exam ${ZAB} --list --skip zab/E,F`, 0, /^zab\/A\t\S+ --seed 42 --nodes 3 --rounds 1000 --proposals 5\n(zab\/[BCD]\t.*\n){3}$/],
  ["exam --lab zab --list --scenario D", 0, /^zab\/D\tPROGRAM --seed 1 --nodes 1 --rounds 200 --proposals 5\n$/],
  [`exam ${ZAB} --list --suite catalogue`, 0, /^zab\/K01\t/],
  [`exam ${ZAB} --list --suite catalogue`, 0, /^zab\/K01\t/],
  [`exam ${ZAB} --list --suite thorough --scenario T0?`, 0, /^zab\/T01\t/],
  [`exam ${ZAB} --list --suite ROOT/fixtures/zab/vectors.tsv`, 0, /^(zab\/.*\n){400,}$/],
  [`exam ${ZAB} --list --suite FOLDER/mine.txt`, 0, /^zab\/small\t/],
  [`exam ${ZAB} --scenario C --fail-fast --jobs 1 --timeout 60`, 0, /\n1 passed, 0 failed, 0 in trouble\n$/],
  [`exam ${ZAB} --scenario D --color never`, 1, /zab\/D\n.* 0x21 \(byte 33\), nodes\[0\]\.last_committed\.epoch .*\n0 passed, 1 failed, 0 in trouble\n$/s],
  [`exam ${ZAB} --scenario D --details`, 1, /\ncase +outcome +offset +field\nzab\/D +failed +0x21 \(byte 33\) +nodes\[0\]\.last_committed\.epoch\n/],
  [`exam ${ZAB} --scenario D --known-failing FOLDER/known.txt`, 0, /\n0 passed, 0 failed, 0 in trouble, 1 known failing\n$/],
  [`exam ${ZAB} --scenario C --known-failing FOLDER/kind.txt`, 1, /zab\/C/],
  ["exam --lab zab --program false --scenario A", 2, /^TROUBLE {2}zab\/A\n/m],
  ["exam --lab zab", 2, /^$/],

  ["verify --lab zab --scenario D FOLDER/right.bin", 0, /^MATCH {2}zab scenario D/],
  ["verify --lab zab --scenario D FOLDER/wrong.bin", 1, /^MISMATCH {2}zab scenario D: first divergence at 0x21 \(byte 33\), nodes\[0\]\.last_committed\.epoch\b/],
  ["verify --lab zab --scenario D FOLDER/wrong.bin --format json", 1, /"verdict": "mismatch"/],
  [`verify --lab zab --scenario A --sha256 ${HASH_OF_A}`, 0, /^MATCH /],
  ["diff FOLDER/right.bin FOLDER/wrong.bin", 1, /^MISMATCH .*0x21/],
  ["diff FOLDER/right.bin FOLDER/right.bin --lab zab", 0, /^MATCH/],

  ["expected --lab zab --scenario A", 0, /^16af5aa6[0-9a-f]{56}$/],
  ["expected --lab zab --scenario D --after 3 --format hash", 0, /^[0-9a-f]{64}$/],
  ["expected --lab kv --seed 7 --ops 2000 --keys 128 --workload partition --cut 1,2 --replica 1", 0, /^272af5b4/],
  ["expected --lab zab --scenario D --format annotated", 0, /^0x00 {2}44 53 45 5a 41 42 30 31 {2}magic = "DSEZAB01"\n/],
  ["trace --lab zab --scenario A --from 160 --until 170 --changes", 0, /^tick +node +role .*\n +166 +0 +Following /],
  ["trace --lab zab --scenario A --from 160 --until 180 --step 2 --events --fields all --format ndjson", 0, /^\{"step":160,"nodes":\[/],
  ["trace --lab zab --scenario A --mark 169 --format svg", 0, /<\/svg>\s*$/],
  ["events --lab zab --scenario A --from 0 --until 1", 0, /^\{"kind":"sent","tick":0,"seq":0,/],
  ["episodes --lab zab --scenario A", 0, /^ticks 0 to 4: /],
  ["episodes --lab zab --scenario A --format json", 0, /"episodes": \[/],

  [`contract ${ZAB} --seed 1 --nodes 1 --rounds 9 --proposals 1`, 0, /^kept +hash .*\ncontract of zab: \d+ kept, 0 broken\n$/s],
  [`bisect ${ZAB} --scenario D`, 1, /^the first state that is wrong is the one after tick \d+/],
  ["events --lab zab --program FOLDER/mute --scenario C", 1, /^MISMATCH {2}zab scenario C: line \d+, tick \d+/],
  [`random ${ZAB} --count 2 --seed 3 --format json`, 0, /"cases": \[/],
  ["mutant zab none --seed 42 --nodes 3 --rounds 1000 --proposals 5", 0, /^16af5aa6[0-9a-f]{56}$/],
  ["mutant zab no-vote-reply --seed 1 --nodes 1 --rounds 3 --proposals 0 --digests", 0, /^0 [0-9a-f]{64}\n1 /],
];

test.each(LINES)("assay %s", async (line, code, wanted) => {
  const words = line.replaceAll("FOLDER", folder).replaceAll("ROOT", ROOT).split(" ");
  const ended = await runCli(words);
  expect(ended).toMatchObject({ code, stdout: expect.stringMatching(wanted) });
});

test.each(
  "exam verify contract expected bisect explain episodes trace events diff random labs mutant serve".split(
    " ",
  ),
)("assay %s --help", async (command) => {
  expect(await runCli([command, "--help"])).toMatchObject({
    code: 0,
    stdout: expect.stringContaining(`assay ${command}`),
  });
});

const FINDING = { bug: "propose-no-try-commit", certainty: "reproduces" };

test("an exam writes every format from one run, each into its file", async () => {
  // biome-ignore format: a row is a line
  const formats = {
    text: /^FAILED {2}zab\/D$/m,
    json: /^\{\n {2}"program": /,
    markdown: /`zab\/D`/,
    junit: /<testcase name="zab\/D" classname="zab\.published"/,
    sarif: /"version": "2\.1\.0"/,
    github: /^::error title=zab\/D%3A failed::/,
    tap: /^not ok 1 - zab\/D$/m,
    html: /^<!doctype html>/i,
  };
  const outputs = Object.keys(formats).flatMap((name) => ["--format", name, "--output", at(name)]);
  const line = `exam --lab zab --program ${at("zabctl")} --scenario D`;
  expect((await runCli([...line.split(" "), ...outputs])).code).toBe(1);
  for (const [name, wanted] of Object.entries(formats)) {
    expect(readFileSync(at(name), "utf8")).toMatch(wanted);
  }
  expect(JSON.parse(readFileSync(at("json"), "utf8"))).toMatchObject({
    lab: "zab",
    suite: "published",
    totals: { passed: 0, failed: 1, trouble: 0, known_failing: 0, unexpectedly_passed: 0 },
    cases: [{ name: "zab/D", outcome: "failed", report: { verdict: "mismatch" } }],
    conclusion: {
      failures: 1,
      diagnosis: { findings: expect.arrayContaining([expect.objectContaining(FINDING)]) },
    },
    score: { suite: { id: "published" } },
  });
});
