import { describe, expect, test } from "vitest";
import { areEqual } from "../../../src/base/bytes.ts";
import { EMPTY_SHA256 } from "../../../src/base/hash_text.ts";
import { hex } from "../../../src/base/hex.ts";
import { LIMITS } from "../../../src/base/limits.ts";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { diagnose } from "../../../src/diagnose/dump/diagnose.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { diagnosisDocument } from "../../../src/report/diagnosis/diagnosis_messages.ts";
import { dumpWith } from "../../support/bugs.ts";
import { testRows } from "../../support/deep.ts";
import {
  crlf,
  diagnosisOfDump,
  diagnosisOfHash,
  expectedOf,
  joined,
  reproducingBugs,
  text,
} from "../../support/diagnoses.ts";
import { fromHex } from "../../support/hex.ts";
import { published, scenarioOfArguments } from "../../support/scenarios.ts";

describe("a dump that was damaged in transport", () => {
  // This run's dump contains 0x0a and non-ASCII bytes, so every conversion changes it.
  const LONG = "--seed 7 --nodes 3 --rounds 9000 --proposals 300";

  /**
   * Corrupts a dump as PowerShell 7 does: decodes it as text, converts its line endings and appends
   * a newline.
   */
  const printed = (dump: Uint8Array, end: string): Uint8Array =>
    text(new TextDecoder().decode(dump).replace(/\r\n|\n|\r/g, end) + end);

  testRows<[string, (dump: Uint8Array) => Uint8Array]>(
    1,
    [
      ["trailing-newline", (dump) => joined(dump, text("\n"))],
      ["powershell-text", (dump) => printed(dump, "\r\n")],
      ["trailing-crlf", (dump) => joined(dump, text("\r\n"))],
      ["hex-text", (dump) => text(hex(dump))],
      ["newline-translated", (dump) => fromHex(hex(dump).replace(/(..)/g, crlf))],
      ["truncated", (dump) => dump.subarray(0, dump.length - 1)],
      ["powershell-text", (dump) => printed(dump, "\n")],
      ["hex-text", (dump) => text(`${hex(dump)}\n`)],
      ["truncated", (dump) => dump.subarray(0, 1)],
      ["empty", () => new Uint8Array(0)],
      ["utf8-replaced", (dump) => text(new TextDecoder("utf-8").decode(dump))],
    ],
    { integration: 2 },
  )("is reproduced by %s", async (bug, carry) => {
    const expected = await expectedOf(scenarioOfArguments(zab, LONG));
    const dump = carry(expected.dump);
    expect(reproducingBugs(await diagnosisOfDump(expected, dump))).toEqual([bug]);
    if (dump.length > expected.dump.length) {
      expect(reproducingBugs(await diagnosisOfHash(expected, await sha256Hex(dump)))).toContain(
        bug,
      );
    }
  });

  test("in two ways gets both causes", { tags: "deep" }, async () => {
    const expected = await expectedOf(scenarioOfArguments(zab, LONG));
    const dump = fromHex(hex(joined(expected.dump, text("\n"))).replace(/(..)/g, crlf));
    const causes = reproducingBugs(await diagnosisOfDump(expected, dump));
    expect(causes).toContain("trailing-newline+newline-translated");
  });

  test("and also has an encoding bug gets both causes", async () => {
    const scenario = published(zab, "A");
    const expected = await expectedOf(scenario);
    const dump = joined(dumpWith(scenario, { bug: "magic-nul", variant: 0 }), text("\n"));
    expect(reproducingBugs(await diagnosisOfDump(expected, dump))).toEqual([
      "magic-nul+trailing-newline",
    ]);
    expect(reproducingBugs(await diagnosisOfHash(expected, await sha256Hex(dump)))).toEqual([
      "magic-nul+hash-with-newline",
      "magic-nul+trailing-newline",
    ]);
  });

  test("or hashed incorrectly is diagnosed from its hash", async () => {
    const expected = await expectedOf(published(kv, "A"));
    const { sha256, dump } = expected;
    for (const [bug, input] of [
      ["hash-of-hex", text(hex(dump))],
      ["hash-with-newline", joined(dump, text("\n"))],
      ["hash-of-hash", fromHex(sha256)],
      ["hash-of-hash", text(sha256)],
      ["hash-of-hash", text(`${sha256}\n`)],
    ] as const) {
      expect(reproducingBugs(await diagnosisOfHash(expected, await sha256Hex(input)))).toContain(
        bug,
      );
    }
  });
});

test("the hash of an empty file is recognised", async () => {
  const { findings } = await diagnosisOfHash(await expectedOf(published(zab, "A")), EMPTY_SHA256);
  expect(findings).toMatchObject([
    { bug: "empty", evidence: "this is the hash of 0 bytes: did the program run?" },
  ]);
});

describe("invalid UTF-8 is replaced", () => {
  test.each([
    ["c3a9", "c3a9", "c3a9"],
    ["80", "efbfbd", "efbfbd"],
    ["e282", "efbfbdefbfbd", "efbfbd"],
    ["f09f9841", "efbfbdefbfbdefbfbd41", "efbfbd41"],
    ["eda080", "efbfbdefbfbdefbfbd", "efbfbdefbfbdefbfbd"],
    ["c0af", "efbfbdefbfbd", "efbfbdefbfbd"],
    ["f4908080", "efbfbd".repeat(4), "efbfbd".repeat(4)],
    ["ff00fe", "efbfbd00efbfbd", "efbfbd00efbfbd"],
  ])("%s becomes %s in Go and %s in other decoders", async (bytes, byByte, bySequence) => {
    const { replaceInvalidBytes, replaceInvalidSequences } = await import(
      "../../../src/base/utf8_bytes.ts"
    );
    expect(hex(replaceInvalidBytes(fromHex(bytes)))).toBe(byByte);
    expect(hex(replaceInvalidSequences(fromHex(bytes)))).toBe(bySequence);
  });
});

describe("a correct dump of another scenario or step", () => {
  testRows(
    2,
    [
      [published(kv, "A"), published(kv, "B"), "wrong-scenario", "scenario B"],
      [published(zab, "A"), published(kv, "A"), "wrong-lab", "kv scenario A"],
      [
        published(zab, "E"),
        scenarioOfArguments(zab, "--seed 42 --nodes 3 --rounds 1000 --proposals 3"),
        "wrong-scenario",
        "without partition",
      ],
      [
        scenarioOfArguments(
          kv,
          "--seed 5 --ops 60 --keys 9 --scenario partition --cut 1,2 --cut-until 99",
        ),
        scenarioOfArguments(
          kv,
          "--seed 5 --ops 60 --keys 9 --scenario partition --cut 1,2 --cut-until 99 --replica 2",
        ),
        "wrong-scenario",
        "replica 2",
      ],
      [published(zab, "B"), published(zab, "F"), "wrong-scenario", "scenario F"],
    ],
    { integration: 2 },
  )("%# is recognised", async (asked, given, bug, evidence) => {
    const expected = await expectedOf(asked);
    const dump = simulate(given);
    for (const diagnosis of [
      await diagnosisOfDump(expected, dump),
      await diagnosisOfHash(expected, await sha256Hex(dump)),
    ]) {
      expect(reproducingBugs(diagnosis)).toEqual([bug]);
      expect(diagnosis.findings[0]?.evidence).toContain(evidence);
    }
  });

  testRows(
    2,
    [
      [kv, "--seed 42 --ops 50 --keys 9 --scenario default", 40, "state after operation 40"],
      [
        kv,
        "--seed 42 --ops 50 --keys 9 --scenario default",
        50,
        "state after one operation too many",
      ],
      [zab, "--seed 42 --nodes 3 --rounds 340 --proposals 9", -1, "before the first tick"],
      [zab, "--seed 42 --nodes 3 --rounds 1000 --proposals 9", 500, "after tick"],
    ],
    { integration: 1 },
  )("is recognised: %s %s after step %i", async (lab, flags, step, evidence) => {
    const scenario = scenarioOfArguments(lab, flags);
    const run = scenario.start();
    while (run.step_index <= step) run.step();
    const expected = await expectedOf(scenario);
    for (const diagnosis of [
      await diagnosisOfDump(expected, run.dump()),
      await diagnosisOfHash(expected, await sha256Hex(run.dump())),
    ]) {
      expect(reproducingBugs(diagnosis)).toEqual(["wrong-step"]);
      expect(diagnosis.findings[0]?.evidence).toContain(evidence);
    }
  });
});

test("a scenario that would be invalid without its optional parameters is diagnosed", async () => {
  const flags =
    "--seed 1 --ops 100 --keys 5 --scenario partition --cut 1 --cut-from 83 --cut-until 100";
  const expected = await expectedOf(scenarioOfArguments(kv, flags));
  const dump = dumpWith(expected.scenario, { bug: "value-big-endian", variant: 0 });
  expect(reproducingBugs(await diagnosisOfDump(expected, dump))).toEqual(["value-big-endian"]);
});

test("bugs that give the same bytes are all named", async () => {
  const scenario = scenarioOfArguments(kv, "--seed 42 --ops 50 --keys 9 --scenario default");
  const expected = await expectedOf(scenario);
  const dump = dumpWith(scenario, { bug: "commit-late", variant: 0 });
  expect(reproducingBugs(await diagnosisOfDump(expected, dump))).toEqual([
    "commit-late",
    "wrong-step",
  ]);
  const padded = dumpWith(published(zab, "A"), { bug: "role-padded", variant: 0 });
  expect(
    reproducingBugs(await diagnosisOfDump(await expectedOf(published(zab, "A")), padded)),
  ).toEqual(["role-u32", "role-padded"]);
});

test("the next step names scenarios that confirm a bug or tell two apart", async () => {
  const scenario = published(zab, "D");
  const expected = await expectedOf(scenario);
  const dump = dumpWith(scenario, { bug: "propose-no-try-commit", variant: 0 });
  const { findings: all, told_apart_by } = await diagnosisOfDump(expected, dump);
  const findings = all.filter(({ bug }) => bug !== null);
  expect(findings.map(({ bug }) => bug)).toEqual([
    "propose-no-try-commit",
    "commit-quorum-excludes-self",
  ]);
  const outcomes = async (id: string) => {
    const other = published(zab, id);
    const right = simulate(other);
    const dumps = findings.map(({ bug }) => dumpWith(other, { bug: bug as string, variant: 0 }));
    return { right, dumps };
  };
  expect(told_apart_by).not.toEqual([]);
  for (const id of told_apart_by) {
    const { dumps } = await outcomes(id);
    expect(areEqual(dumps[0] as Uint8Array, dumps[1] as Uint8Array)).toBe(false);
  }
  for (const [i, { confirm }] of findings.entries()) {
    expect(confirm).not.toContain("D");
    for (const id of confirm) {
      const { right, dumps } = await outcomes(id);
      expect(areEqual(right, dumps[i] as Uint8Array)).toBe(false);
    }
  }
});

describe("two bugs at once", () => {
  testRows(2, [
    [zab, "A", "epoch-plus-two", "big-endian"],
    [kv, "A", "value-unreduced", "value-big-endian"],
    [zab, "E", "no-vote-reply", "role-from-one"],
    [kv, "B", "commit-late", "keys-numeric"],
  ])("are found in %s %s: %s with %s", async (lab, id, protocol, encoding) => {
    const scenario = published(lab, id);
    const expected = await expectedOf(scenario);
    const both = [protocol, encoding].map((bug) => ({ bug, variant: 0 }));
    const dump = dumpWith(scenario, ...both);
    expect(reproducingBugs(await diagnosisOfDump(expected, dump))).toContain(
      `${protocol}+${encoding}`,
    );
    expect(reproducingBugs(await diagnosisOfHash(expected, await sha256Hex(dump)))).toContain(
      `${protocol}+${encoding}`,
    );
  });
});

describe("a dump that no bug reproduces", () => {
  test("is consistent with a bug that explains most of it", { tags: "deep" }, async () => {
    const scenario = published(zab, "E");
    const expected = await expectedOf(scenario);
    const bytes = dumpWith(scenario, { bug: "role-from-one", variant: 0 });
    bytes[bytes.length - 1] = 0x78;
    const { findings } = await diagnosisOfDump(expected, bytes);
    expect(findings[0]).toMatchObject({ certainty: "consistent", bug: "role-from-one" });
    expect(findings[0]?.evidence).toMatch(
      /every wrong field except nodes\[2\]\.history\[2\]\.payload$/,
    );
    expect(findings.at(-1)).toMatchObject({ certainty: "likely", bug: null });
  });

  test("is consistent with an encoding bug if it has that bug's layout", {
    tags: "deep",
  }, async () => {
    const scenario = published(kv, "B");
    const expected = await expectedOf(scenario);
    const bytes = dumpWith(scenario, { bug: "lengths-u16", variant: 0 });
    bytes[8] = (bytes[8] as number) ^ 1;
    // Byte 8 precedes the first byte that the bug changes, so the diagnosis finds no cause.
    expect((await diagnosisOfDump(expected, bytes)).findings).toEqual([]);
    bytes[8] = (bytes[8] as number) ^ 1;
    bytes[bytes.length - 8] = 0x78;
    expect((await diagnosisOfDump(expected, bytes)).findings[0]).toMatchObject({
      certainty: "consistent",
      bug: "lengths-u16",
    });
  });

  test("is consistent with a bug if it is the beginning of the bug's dump", {
    tags: "deep",
  }, async () => {
    const scenario = published(zab, "B");
    const dump = dumpWith(scenario, { bug: "epoch-plus-two", variant: 0 });
    const { findings } = await diagnosisOfDump(await expectedOf(scenario), dump.subarray(0, 1000));
    expect(findings[0]).toMatchObject({ certainty: "consistent", bug: "epoch-plus-two" });
    expect(findings[0]?.evidence).toMatch(/^reproduces your whole dump, but writes more/);
  });

  test("has a report on what was tried and what the budget left out", {
    tags: "deep",
  }, async () => {
    const flags = "--seed 7 --nodes 9 --rounds 60000 --proposals 100";
    const expected = await expectedOf(scenarioOfArguments(zab, flags));
    const diagnosis = await diagnosisOfHash(expected, "0".repeat(64));
    const { findings, tried, left_out } = diagnosis;
    expect(findings).toEqual([]);
    expect(tried.bugs).toBeGreaterThan(40);
    expect(left_out.length).toBeGreaterThan(3);
    for (const { what, why } of left_out) {
      expect(what).not.toBe("");
      expect(why).toMatch(/limit|too long|too much work/);
    }
    expect(await diagnosisOfHash(expected, "0".repeat(64))).toEqual(diagnosis);
  });

  test("is not compared with pairs of bugs if it is large, because that needs too much memory", {
    tags: "deep",
  }, async () => {
    const flags = "--seed 7 --nodes 1 --rounds 30000 --proposals 9000";
    const expected = await expectedOf(scenarioOfArguments(zab, flags));
    expect(expected.dump.length).toBeGreaterThan(LIMITS.weighed_dump_bytes);
    const { tried, left_out } = await diagnosisOfHash(expected, "0".repeat(64));
    expect(left_out).toContainEqual({ what: "pairs of bugs", why: "the dump is too large" });
    expect(tried.bugs).toBeGreaterThan(40);
  });

  test("isn't diagnosed if it is too large, and the report says so", async () => {
    const expected = await expectedOf(published(zab, "A"));
    const mismatch = { sha256: "0".repeat(64), bytes: null, isHash: false, row: null, shape: null };
    const diagnosis = await diagnose(expected, mismatch, REGISTRY);
    const { findings, left_out } = diagnosisDocument(zab, diagnosis);
    expect(findings).toEqual([]);
    expect(left_out).toEqual([{ what: "known bugs", why: "your dump is too large" }]);
    expect(LIMITS.diagnosed_dump_bytes).toBeGreaterThan(100_000);
  });
});
