import { expect, test } from "vitest";
import { hex } from "../../src/base/hex.ts";
import { LABS } from "../../src/labs/index.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { expected } from "../../src/library.ts";
import { labPreviews } from "../../src/report/exam/lab_previews.ts";
import { defaultSubject } from "../../src/report/page_url.ts";
import { resolvePaste } from "../../src/web/engine/resolve_paste.ts";
import { readPaste } from "../../src/web/model/paste/read_paste.ts";
import { dumpWith } from "../support/bugs.ts";
import { published } from "../support/scenarios.ts";
import { xxd } from "../support/xxd.ts";

const labs = labPreviews(LABS);
const previewOf = ({ id }) => labs.find((lab) => lab.id === id);
const [A, B, C] = previewOf(zab).scenarios;
const [RAFT_A] = previewOf(raft).scenarios;
const [BAD, WORSE] = ["ba", "bd"].map((digits) => digits.repeat(32));
const OWN_FLAGS = "--seed 5 --nodes 3 --rounds 70 --proposals 4";
const parameters = { seed: "5", nodes: "3", rounds: "70", proposals: "4" };
const OWN = (await expected({ lab: "zab", parameters })).sha256;
const K01 = (await expected({ lab: "zab", scenario: "K01" })).sha256;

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

test.each([
  ["only a published hash", `want ${A.sha256}`, [A.sha256]],
  ["a passing block", block(A), [A.sha256]],
  ["a correct hash of other flags", `${OWN_FLAGS}\nwant ${OWN}`, [OWN]],
  ["a correct hash of another suite", `want ${K01}`, [K01]],
  ["two unpublished hashes", `${A.sha256} ${BAD} ${WORSE}`, [BAD, WORSE, A.sha256]],
  ["a wrong and a correct one", `${OWN_FLAGS}\ngot ${BAD}, want ${OWN}`, [BAD, OWN]],
])("the user chooses the hash in text with %s", async (_, text, hashes) => {
  const { choices } = await resolve(text);
  expect(choices.hashes.map(({ sha256 }) => sha256)).toEqual(hashes);
  expect(choices.runs).toBeNull();
});

test("a published hash doesn't settle its own scenario", async () => {
  expect((await resolve(`go: ${C.sha256}`)).choices.hashes).toMatchObject([{ run: null }]);
});

test("a hash that is correct in the open run isn't picked", async () => {
  const chosen = { ...defaultSubject("zab"), parameters };
  expect(await resolve(`want ${OWN}`, { chosen })).toMatchObject({ kind: "choices" });
});

test.each([
  ["blocks", block(A) + block(B, BAD) + block(C), "zab/B by flags"],
  ["names", `scenario A: ok ${A.sha256}\nscenario B: FAIL ${BAD}`, null],
  [
    "hashes",
    `TestScenarioA ${A.sha256}\nTestScenarioB ${BAD} != ${B.sha256}`,
    "zab/B by published",
  ],
  ["a rerun hint", `scenario A: ${A.sha256}\nrerun ${A.flags}\nscenario B: ${BAD}`, null],
  ["invalid flags", `${block(A)}${B.flags} --fast 1\ngo: ${BAD}`, null],
  ["labs", block(B) + block(RAFT_A, BAD), "raft/A by flags"],
  ["equal flags in two labs", block(A) + block(RAFT_A, BAD), "raft/A by flags"],
  ["another scenario's hash", `got ${C.sha256}, want ${A.sha256}`, null],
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
  expect([choices.hashes[0].sha256, choices.hashes.length, choices.omitted]).toEqual([BAD, 40, 62]);
});

const DUMP = dumpWith(published(zab, "A"));

test.each([
  ["hex", hex(DUMP)],
  ["hex in rows as long as a hash", hex(DUMP).replace(/.{64}/g, "$&\n")],
  ["base64", btoa(String.fromCharCode(...DUMP))],
])("a dump in %s is still checked as text", async (_, text) => {
  expect(await resolve(text)).toEqual({ kind: "dump", subject: null });
});

test("a listing's command decides its scenario", async () => {
  expect(await resolve(`$ zabctl --scenario B --dump | xxd\n${xxd(DUMP)}`)).toMatchObject({
    kind: "listing",
    subject: { scenario: "B" },
  });
});

test.each([
  ["build failed\nexit status 2", "Found no flags, SHA-256 hash or hex listing in this text."],
  [
    xxd(DUMP).replace(/00000010.*\n/, ""),
    "This hex listing can't be decoded: line 2, column 1: bytes are missing before this row",
  ],
])("unusable text gets one sentence: %#", async (text, message) => {
  await expect(resolve(text)).rejects.toThrow(message);
});
