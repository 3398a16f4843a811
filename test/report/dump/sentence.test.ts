import { describe, expect, test } from "vitest";
import { scenarioById } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import { describeEqualBytes, sentenceOf } from "../../../src/report/dump/sentence.ts";
import { HANDLERS } from "../../../src/web/engine/engine.ts";
import type { InputFile } from "../../../src/web/engine/protocol.ts";

const NAMING = { actual: "Your dump", right: "correct" };
const subject = { lab: "zab", scenario: "D", parameters: {}, after: null };
const expected = simulate(scenarioById(findLab("zab"), "D"));

async function sentence(change: (dump: Uint8Array) => Uint8Array): Promise<string> {
  const submission = { dump: change(expected.slice()), sha256: null };
  const { report } = await HANDLERS.verify({ subject, submission, origin: "http://oracle.test" });
  return sentenceOf(report, NAMING);
}

describe("the sentence", () => {
  test.each<[string, (dump: Uint8Array) => Uint8Array, string]>([
    ["a correct dump", (dump) => dump, "Your dump is correct: all 130 bytes agree."],
    [
      "a wrong field of a node",
      (dump) => dump.with(29, 4),
      "Your dump first differs at byte 29 (0x1d): node 0, last_zxid.counter is 4, expected 5.",
    ],
    [
      "a wrong field of the dump",
      (dump) => dump.with(8, 2),
      "Your dump first differs at byte 8 (0x08): node_count is 2, expected 1.",
    ],
    [
      "text",
      (dump) => dump.with(0, 0x3c),
      'Your dump first differs at byte 0 (0x00): magic is "<SEZAB01", expected "DSEZAB01".',
    ],
    [
      "too few bytes",
      (dump) => dump.slice(0, 100),
      "Your dump is truncated: it matches the first 100 of the 130 bytes expected in scenario D.",
    ],
    [
      "additional bytes in the middle",
      (dump) => Uint8Array.of(...dump.subarray(0, 45), 7, 7, ...dump.subarray(45)),
      "Your dump first differs at byte 45 (0x2d): 2 bytes were inserted before history, in each node.",
    ],
    [
      "a missing field",
      (dump) => Uint8Array.of(...dump.subarray(0, 37), ...dump.subarray(41)),
      "Your dump first differs at byte 41 (0x29): 4 bytes are missing before history, in each node (or before history_len).",
    ],
    [
      "a field that is too wide",
      (dump) => Uint8Array.of(...dump.subarray(0, 17), 0, 0, 0, ...dump.subarray(17)),
      "Your dump first differs at byte 17 (0x11): node 0, role is 4 bytes wide, expected 1.",
    ],
    [
      "a field that is too narrow",
      (dump) => Uint8Array.of(...dump.subarray(0, 19), ...dump.subarray(21)),
      "Your dump first differs at byte 19 (0x13): node 0, current_epoch is 2 bytes wide, expected 4.",
    ],
    [
      "no bytes",
      () => new Uint8Array(),
      "Your dump is empty: 130 of 130 bytes are missing, starting at magic.",
    ],
    [
      "an additional byte at the end",
      (dump) => Uint8Array.of(...dump, 10),
      "Your dump has all 130 bytes, plus 1 extra byte starting at byte 130 (0x82).",
    ],
  ])("describes %s", async (_, change, expected) => {
    expect(await sentence(change)).toBe(expected);
  });
});

describe("the engine", () => {
  test("generates a wrong example dump that a known bug reproduces", async () => {
    const dump = await HANDLERS.example({ subject });
    const submission = { dump, sha256: null };
    await HANDLERS.verify({ subject, submission, origin: "" });
    const explained = await HANDLERS.explain({ subject, submission, origin: "" });
    expect(explained.report.diagnosis?.findings[0]?.certainty).toBe("reproduces");
  });

  test("aligns inserted bytes, so that the other bytes agree", async () => {
    const dump = Uint8Array.from([...expected.subarray(0, 45), 0, 0, ...expected.subarray(45)]);
    const submission = { dump, sha256: null };
    const { sides } = await HANDLERS.verify({ subject, submission, origin: "" });
    const gaps = sides?.columns.runs.filter(({ expected_size }) => expected_size === 0);
    expect(gaps?.map(({ actual_size }) => actual_size)).toEqual([2]);
  });

  test("recognises the lab even if only one of two dumps is readable", async () => {
    const wrong = expected.slice(0, 50);
    const [a, b] = [expected, wrong].map((bytes) => ({ name: "one.bin", bytes })) as [
      InputFile,
      InputFile,
    ];
    const compared = async (first: InputFile, second: InputFile) => {
      const result = await HANDLERS.compare({ files: [first, second], layouts: [] });
      return [result.read_as, result.report?.verdict, result.isSwapped ?? false];
    };
    expect(await compared(a, b)).toEqual(["lab", "truncated", false]);
    expect(await compared(b, a)).toEqual(["lab", "truncated", true]);
    expect(await compared(b, b)).toEqual(["bytes", "match", false]);
  });
});

test("a match of one byte is in the singular", () => {
  expect(describeEqualBytes(1)).toBe("the only byte agrees");
});
