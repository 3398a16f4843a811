import { expect, test } from "vitest";
import { hex } from "../../../src/base/hex.ts";
import { LABS } from "../../../src/labs/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { expected } from "../../../src/library.ts";
import { labPreviews } from "../../../src/report/links/lab_previews.ts";
import { defaultSubject } from "../../../src/report/links/page_url.ts";
import { resolvePaste } from "../../../src/web/engine/resolve_paste.ts";
import { readPaste } from "../../../src/web/model/paste/read_paste.ts";
import { dumpWith } from "../../support/bugs.ts";
import { published } from "../../support/scenarios.ts";
import { xxd } from "../../support/xxd.ts";

/** @module-tag integration */

const labs = labPreviews(LABS);
const previewOf = ({ id }) => labs.find((lab) => lab.id === id);
const [A, B, C] = previewOf(zab).scenarios;
const [RAFT_A] = previewOf(raft).scenarios;
const [BAD, WORSE] = ["ba", "bd"].map((digits) => digits.repeat(32));
const OWN_FLAGS = "--seed 5 --nodes 3 --rounds 70 --proposals 4";
const parameters = { seed: "5", nodes: "3", rounds: "70", proposals: "4" };
const OWN = (await expected({ lab: "zab", parameters })).sha256;
const K01 = (await expected({ lab: "zab", scenario: "K01" })).sha256;
const R042 = (await expected({ lab: "zab", scenario: "R042" })).sha256;

function resolve(text: string, more = {}) {
  const context = { labs, lab: previewOf(zab), isLabOpen: false, chosen: null, isTyped: false };
  return resolvePaste({ text, paste: readPaste(text, labs), context: { ...context, ...more } });
}
const nameOf = (run) => run && `${run.subject.lab}/${run.subject.scenario} by ${run.source}`;
const block = ({ id, flags, sha256 }, go = sha256) =>
  `--- scenario ${id}: ${flags}\n  rust: ${sha256}\n  go  : ${go}\n  cpp : ${sha256}\n`;

test.each([
  [`go: ${BAD}\ncpp: ${BAD}`, null],
  [`got ${BAD}, want ${B.sha256}`, "zab/B by published"],
  [`left: "${RAFT_A.sha256}"\nright: "${BAD}"`, "raft/A by published"],
  [block(A, BAD), "zab/A by flags"],
  [`rust ${B.flags}: ${B.sha256}\ngo ${B.flags}: ${BAD}`, "zab/B by flags"],
  [block(RAFT_A, BAD), "raft/A by flags"],
  [`+ ./raftctl ${B.flags}\ngo: ${BAD}`, "raft/B by flags"],
  [`go: ${BAD}\nrerun with ${B.flags} to debug`, "zab/B by flags"],
  [`${OWN_FLAGS}\ngot ${BAD}, want ${A.sha256}`, "zab/null by flags"],
  [`${B.flags} --fast 1\ngot ${BAD}, want ${A.sha256}`, "zab/A by published"],
  [`--seed x --nodes 3 --rounds 9 --proposals 1\ngo: ${BAD}`, null],
  [`ok ${A.sha256}\n${"building\n".repeat(9)}go: ${BAD}`, null],
])("the only unpublished hash is picked, with its scenario: %j", async (text, run) => {
  const { kind, hash } = await resolve(text);
  expect([kind, hash.sha256, nameOf(hash.run)]).toEqual(["picked", BAD, run]);
});

const describeChoice = ({ sha256, run }) => [sha256, run?.subject.scenario ?? null];

test.each([
  ["a published hash", `Assertion \`h == "${A.sha256}"' failed.`, ["ZAB, scenario A"]],
  ["a passing block", block(A), ["ZAB, scenario A"]],
  [
    "a correct hash of other flags",
    `${OWN_FLAGS}\nwant ${OWN}`,
    [expect.stringContaining("seed 5")],
  ],
  ["a correct hash of another suite", `go: ${K01}`, ["ZAB, scenario K01"]],
  ["a correct hash of the auto suite", `go: ${R042}`, ["ZAB, scenario R042"]],
  [
    "two crashes",
    `got , want ${A.sha256}\ngot , want ${B.sha256}`,
    ["ZAB, scenario A", "ZAB, scenario B"],
  ],
  [
    "a list of passing tests",
    [A, B, C].map(({ sha256 }) => `ok ${sha256}`).join("\n"),
    ["ZAB, scenario A", "ZAB, scenario B", "ZAB, scenario C"],
  ],
])("nothing is offered in text with only %s", async (_, text, owners) => {
  expect((await resolve(text)).choices).toMatchObject({ hashes: [], owners });
});

const RAFT_OWN = (await expected({ lab: "raft", parameters })).sha256;

test.each([
  ["./port", RAFT_OWN, "raft"],
  ["./port", OWN, "zab"],
  ["./port", BAD, "zab"],
  ["./zabctl", RAFT_OWN, "zab"],
])("%s with the hash %s is checked in the lab %s", async (program, sha256, lab) => {
  const { subject } = await resolve(`${program} ${OWN_FLAGS}\n${sha256}`);
  expect(subject).toMatchObject({ lab, parameters });
});

test("a log's flags belong to the lab in which one of its hashes is correct", async () => {
  const { choices } = await resolve(`${OWN_FLAGS}\ngot ${BAD}, want ${RAFT_OWN}`);
  expect(choices.hashes.map(({ sha256, run }) => [sha256, run.subject.lab])).toEqual([
    [BAD, "raft"],
  ]);
  const twoLabs = `./one ${OWN_FLAGS}\n${OWN}\n./two ${OWN_FLAGS}\n${RAFT_OWN}`;
  expect((await resolve(twoLabs)).choices.hashes).toEqual([]);
});

test("a hash that is correct in the open run isn't offered", async () => {
  const chosen = { ...defaultSubject("zab"), parameters };
  expect((await resolve(`go: ${OWN}`, { chosen })).choices.hashes).toEqual([]);
});

test.each([
  [
    "two unpublished hashes",
    `${A.sha256}\n${BAD} ${WORSE}`,
    [
      [BAD, "A"],
      [WORSE, "A"],
    ],
  ],
  ["a wrong and a correct one", `${OWN_FLAGS}\ngot ${BAD}, want ${OWN}`, [[BAD, null]]],
  ["another scenario's hash", `got ${C.sha256}, want ${A.sha256}`, [[C.sha256, "A"]]],
  ["another scenario's hash in a block", block(A, C.sha256), [[C.sha256, "A"]]],
  [
    "two published hashes without labels",
    `left: "${C.sha256}"\nright: "${A.sha256}"`,
    [
      [C.sha256, "A"],
      [A.sha256, "C"],
    ],
  ],
  [
    "two failures of two lines each",
    `left: ${BAD}\nright: ${A.sha256}\npanicked\nleft: ${WORSE}\nright: ${B.sha256}`,
    [
      [BAD, "A"],
      [WORSE, "B"],
    ],
  ],
  [
    "one failure whose line has no scenario",
    `got ${BAD}, want ${A.sha256}\n${"building\n".repeat(9)}got ${WORSE}`,
    [
      [BAD, "A"],
      [WORSE, null],
    ],
  ],
  [
    "flags that contradict a line's published hash",
    `${A.flags}\ngot ${BAD}, want ${A.sha256}\ngot ${WORSE}, want ${B.sha256}`,
    [
      [BAD, "A"],
      [WORSE, "A"],
    ],
  ],
])("the user chooses among the wrong hashes in text with %s", async (_, text, hashes) => {
  expect((await resolve(text)).choices.hashes.map(describeChoice)).toEqual(hashes);
});

test.each([
  [
    "published hashes",
    `got ${BAD}, want ${A.sha256}\n${WORSE} != ${B.sha256}`,
    [
      [BAD, "A"],
      [WORSE, "B"],
    ],
  ],
  [
    "flags, after a correct hash",
    `${OWN_FLAGS}: ${OWN}\n${B.flags}: ${BAD}\n${C.flags}: ${WORSE}`,
    [
      [BAD, "B"],
      [WORSE, "C"],
    ],
  ],
  [
    "one hash in two scenarios",
    `${BAD} != ${A.sha256}\n${BAD} != ${B.sha256}`,
    [
      [BAD, "A"],
      [BAD, "B"],
    ],
  ],
  [
    "another scenario's hash",
    `got ${C.sha256}, want ${A.sha256}\ngot ${BAD}, want ${B.sha256}`,
    [
      [C.sha256, "A"],
      [BAD, "B"],
    ],
  ],
])("the first wrong hash is picked, and all are listed, by %s", async (_, text, hashes) => {
  const { hash, failures } = await resolve(text);
  expect(hash).toBe(failures.hashes.find(({ sha256 }) => sha256 === BAD));
  expect(failures.hashes.map(describeChoice)).toEqual(hashes);
});

test.each([
  [`got ${BAD}, want ${A.sha256}`, A.sha256],
  [`left: ${A.sha256}\nright: ${BAD}`, A.sha256],
  [`${OWN_FLAGS}: got ${BAD}, want ${OWN}`, OWN],
  [`${OWN_FLAGS}: ${OWN} != ${BAD}`, OWN],
  [`${A.flags}\ngo: ${BAD}`, null],
  [`${OWN_FLAGS}\ngot ${BAD}, want ${A.sha256}`, null],
])(
  "only the run's own correct hash could show that the test is wrong: %j",
  async (text, beside) => {
    expect((await resolve(text)).hash.correctBeside).toBe(beside);
  },
);

const describeOffer = ({ sha256, isWanted, correctBeside }) => [sha256, isWanted, correctBeside];

test.each([
  [`${OWN_FLAGS}: got ${OWN}, want ${BAD}`, BAD, OWN],
  [`${OWN_FLAGS}\nexpected: "${BAD}"\nactual  : "${OWN}"`, BAD, OWN],
  [`golden is ${BAD}\n${"building\n".repeat(9)}got ${A.sha256}, want ${BAD}`, BAD, A.sha256],
  [`expected: <${BAD}> but was: <${A.sha256}>`, BAD, A.sha256],
  [`${A.flags}: got ${A.sha256}, want ${B.sha256}`, B.sha256, A.sha256],
])("a constant that differs from the correct output is only offered: %j", async (text, ...pair) => {
  const { choices } = await resolve(text);
  expect(choices.hashes.map(describeOffer)).toEqual([[pair[0], true, pair[1]]]);
});

test.each([
  `want ${BAD}`,
  `want:        "${BAD}"`,
  `EXPECTED_SHA256=${BAD}`,
  `wantHash = ${BAD}`,
  `expected hash: ${BAD}`,
  `${A.flags}\n${BAD} (expected)`,
  `${A.flags}: got , want ${BAD}`,
  `want "${BAD}", got "${BAD}\\n"`,
  `want ${A.sha256}\nwant ${BAD}`,
])("a wanted hash without a correct output is only offered: %j", async (text) => {
  expect((await resolve(text)).choices.hashes.map(describeOffer)).toEqual([[BAD, true, null]]);
});

test.each([
  `${A.flags}: got ${BAD}, want ${WORSE}`,
  `${A.flags}\nrust: ${A.sha256}\ngo: got ${BAD}, want ${WORSE}`,
])("the user chooses if neither the output nor the constant is correct: %j", async (text) => {
  const { choices } = await resolve(text);
  expect(choices.hashes).toMatchObject([
    { sha256: BAD, isWanted: false },
    { sha256: WORSE, isWanted: true, correctBeside: null },
  ]);
});

test("a differing constant is offered beside another test's wrong output", async () => {
  const { choices } = await resolve(`got ${A.sha256}, want ${WORSE}\ngot ${BAD}, want ${B.sha256}`);
  expect(choices.hashes.map(describeOffer)).toEqual([
    [WORSE, true, A.sha256],
    [BAD, false, B.sha256],
  ]);
});

test.each([
  `want ${A.sha256}, got ${BAD}`,
  `expected ${A.sha256} but got ${BAD}`,
  `unexpected hash ${BAD}, want ${A.sha256}`,
  `got ${BAD} (want ${A.sha256})`,
  `assertion \`left == right\` failed\n  left: "${BAD}"\n right: "${A.sha256}"`,
  `Expected equality of these values:\n  Hash()\n    Which is: "${BAD}"\n  kA\n    Which is: "${A.sha256}"`,
])("a label for the other hash doesn't keep the output from being picked: %j", async (text) => {
  expect(await resolve(text)).toMatchObject({ kind: "picked", hash: { sha256: BAD } });
});

test.each([
  ["blocks", block(A) + block(B, BAD) + block(C), "zab/B by flags"],
  ["names", `scenario A: ok ${A.sha256}\nscenario B: FAIL ${BAD}`, null],
  [
    "hashes",
    `TestScenarioA ${A.sha256}\nTestScenarioB ${BAD}\n!= ${B.sha256}`,
    "zab/B by published",
  ],
  ["a rerun hint", `scenario A: ${A.sha256}\nrerun ${A.flags}\nscenario B: ${BAD}`, null],
  ["invalid flags", `${block(A)}${B.flags} --fast 1\ngo: ${BAD}`, null],
  ["labs", block(B) + block(RAFT_A, BAD), "raft/A by flags"],
  ["equal flags in two labs", block(A) + block(RAFT_A, BAD), "raft/A by flags"],
])(
  "several scenarios are offered, and only a hash's own is preselected: %s",
  async (_, text, run) => {
    const { choices } = await resolve(text);
    expect(choices.runs).not.toBeNull();
    expect(nameOf(choices.hashes[0].run)).toBe(run);
  },
);

test("a long list is cut, and keeps the unpublished hashes", async () => {
  const { choices } = await resolve(`${(block(A) + block(B)).repeat(50)}${block(C, BAD)}`);
  expect([choices.hashes[0].sha256, choices.hashes.length, choices.omitted]).toEqual([BAD, 1, 62]);
});

test("a long list of failures is cut", async () => {
  const lines = Array.from(
    { length: 50 },
    (_, i) => `got ${String(i).padStart(64, "a")}, want ${A.sha256}`,
  );
  const { failures } = await resolve(lines.join("\n"));
  expect([failures.hashes.length, failures.omitted]).toEqual([40, 10]);
});

const DUMP = dumpWith(published(zab, "A"));

test.each([
  ["one line", hex(DUMP).toUpperCase()],
  ["rows as long as a hash", hex(DUMP).replace(/.{64}/g, "$&\n")],
  ["xxd -p, between prompts", `$ xxd -p d\n${hex(DUMP).replace(/.{60}/g, "$&\r\n")}\nme@box:~$ `],
  ["xxd -p -u", `$ xxd -p -u d\n${hex(DUMP).toUpperCase().replace(/.{60}/g, "$&\n")}`],
  ["od -An", hex(DUMP).replace(/../g, " $&").replace(/.{48}/g, "$&\n")],
])("plain hex with a lab's magic is a listing: %s", async (_, text) => {
  expect(await resolve(text)).toEqual({ kind: "listing", dump: DUMP, subject: null });
});

test("base64 stays text, and 64 digits stay a hash", async () => {
  expect(await resolve(btoa(String.fromCharCode(...DUMP)))).toEqual({
    kind: "dump",
    subject: null,
  });
  expect(await resolve(hex(DUMP).slice(0, 64))).toMatchObject({ kind: "hash" });
});

test("plain hex isn't decoded for a custom lab", async () => {
  const lab = {
    id: "ours",
    name: "ours",
    program: "ours",
    replaces: null,
    total: 0,
    scenarios: [],
  };
  expect(await resolve(hex(DUMP), { lab })).toEqual({ kind: "dump", subject: null });
});

test("a listing's command decides its scenario", async () => {
  expect(await resolve(`$ zabctl --scenario B --dump | xxd\n${xxd(DUMP)}`)).toMatchObject({
    kind: "listing",
    subject: { scenario: "B" },
  });
});

test.each([
  ["build failed\nexit status 2", "Found no flags, SHA-256 hash or hex listing in this text."],
  ["ab".repeat(32).slice(1), "This hash has 63 hex digits, but a SHA-256 has 64."],
  [`./zabctl --seed 1\n${"ab".repeat(32)}c  -`, "This hash has 65 hex digits"],
  ["00112233445566778899", "Found no flags"],
  [hex(DUMP).slice(0, 99), "odd number of hex digits"],
  [
    `${hex(DUMP).slice(0, 32)}\n*\n00`,
    "line 2, column 1: the * hides repeated rows; run od with -v",
  ],
  [
    xxd(DUMP).replace(/00000010.*\n/, ""),
    "This hex listing can't be decoded: line 2, column 1: bytes are missing before this row",
  ],
])("unusable text gets one sentence: %#", async (text, message) => {
  await expect(resolve(text)).rejects.toThrow(message);
});
