import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { checkDigests } from "../../../src/diagnose/check/check_digests.ts";
import { DigestsComparator, wholeRun } from "../../../src/diagnose/digests/digests_comparator.ts";
import { simulatedDigests } from "../../../src/diagnose/digests/expected_digests.ts";
import { computeDigests, type StepRange } from "../../../src/labs/digests/digests.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { digestsReport, renderDigestsReport } from "../../../src/report/runs/digests_report.ts";
import { integrationRows } from "../../support/deep.ts";
import { published } from "../../support/scenarios.ts";

const D = published(zab, "D");
const A = published(zab, "A");
const NOBODY = "0".repeat(64);

async function digests(scenario: Scenario): Promise<string[]> {
  const all: string[] = [];
  const range = { from: 0, until: scenario.steps, stride: 1 };
  for await (const { sha256 } of computeDigests(scenario, range)) all.push(sha256);
  return all;
}
const OF_A = await digests(A);
const OF_D = await digests(D);

const digestText = (all: readonly string[], from = 0, until = all.length, stride = 1): string =>
  all
    .map((sha256, step) => `${step} ${sha256}\n`)
    .filter((_, step) => step >= from && step < until && (step - from) % stride === 0)
    .join("");

async function compare(
  scenario: Scenario,
  text: string,
  part: Partial<StepRange> = {},
  cuts: readonly number[] = [],
) {
  const comparator = new DigestsComparator(simulatedDigests(scenario), {
    ...wholeRun(scenario),
    ...part,
  });
  const bytes = new TextEncoder().encode(text);
  const places = [
    0,
    ...cuts.map((cut) => cut % (bytes.length + 1)).sort((a, b) => a - b),
    bytes.length,
  ];
  for (const [i, from] of places.entries()) await comparator.push(bytes.slice(from, places[i + 1]));
  return comparator.finish();
}

describe("a digest list without wrong lines", () => {
  integrationRows(1, [
    ["zab A", A],
    ["kv B", published(kv, "B")],
  ])("of %s matches", async (_, scenario) => {
    const all = await digests(scenario);
    expect(await compare(scenario, digestText(all))).toEqual({
      verdict: "match",
      lines: all.length,
      first_step: 0,
      last_step: all.length - 1,
      stride: 1,
      missing_from: null,
      missing_lines: 0,
      extra_lines: 0,
      divergence: null,
    });
  });

  test.each([
    [
      "a spreadsheet with a heading",
      (text: string) => `"Step";"SHA-256"\r\n${text.replaceAll(" ", ";")}`,
    ],
    [
      "NDJSON with reordered fields",
      (text: string) => text.replace(/(\d+) (\w+)/g, '{"sha256":"$2","step":$1}'),
    ],
    ["sha256sum", (text: string) => text.replaceAll("\n", "  -\n")],
  ])("matches if it comes from %s", async (_, saved) => {
    expect(await compare(D, saved(digestText(OF_D)))).toMatchObject({
      verdict: "match",
      lines: 200,
    });
  });

  test("matches without its last newline, in upper case, as NDJSON, or mixed", async () => {
    const text = digestText(OF_D);
    const ndjson = OF_D.map((sha256, step) => `${JSON.stringify({ step, sha256 })}\n`);
    const mixed = OF_D.map((sha256, step) =>
      step % 2 === 0 ? `{ "step": ${step}, "sha256": "${sha256}" }` : `${step} ${sha256}`,
    );
    for (const spelling of [
      text.trimEnd(),
      text.toUpperCase(),
      ndjson.join(""),
      mixed.join("\n"),
    ]) {
      expect(await compare(D, spelling)).toMatchObject({ verdict: "match", lines: 200 });
    }
  });

  test.each([
    // Columns: the submitted from, until and stride; the expected range; the verdict; the first
    // missing step; the number of missing lines.
    [[120, 200, 1], {}, "partial", null, 120],
    [[199, 200, 1], {}, "partial", null, 199],
    [[3, 200, 10], {}, "partial", null, 180],
    [[0, 200, 2], {}, "partial", null, 100],
    [[0, 200, 199], {}, "partial", null, 198],
    [[7, 60, 1], {}, "truncated", 60, 147],
    [[0, 200, 200], {}, "truncated", 1, 199],
    [[7, 60, 1], { until: 60 }, "partial", null, 7],
    [[0, 60, 1], { until: 60 }, "match", null, 0],
    [[7, 60, 1], { from: 7, until: 60 }, "match", null, 0],
    [[120, 200, 1], { from: 120 }, "match", null, 0],
    [[3, 200, 10], { from: 3, stride: 10 }, "match", null, 0],
    [[3, 200, 20], { from: 3, stride: 10 }, "partial", null, 10],
    [[13, 200, 10], { from: 3, stride: 10 }, "partial", null, 1],
    [[0, 1, 1], { stride: 200 }, "match", null, 0],
    [[199, 200, 1], { from: 199 }, "match", null, 0],
    [[7, 50, 1], { from: 7, until: 60 }, "truncated", 50, 10],
    [[7, 61, 1], { from: 7, until: 60 }, "trailing-lines", null, 0],
  ] as const)(
    "with from, until and stride %j, when %j is expected, is %s",
    async ([from, until, stride], part, verdict, missing_from, missing_lines) => {
      const result = await compare(D, digestText(OF_D, from, until, stride), part);
      const first_step = from;
      expect(result).toMatchObject({ verdict, first_step, missing_from, missing_lines });
    },
  );

  test("matches only if it has exactly the expected steps", async () => {
    const range = fc
      .record({ from: fc.nat(20), until: fc.integer({ min: 190, max: 200 }), stride: fc.nat(4) })
      .map(({ stride, ...ends }) => ({ ...ends, stride: stride + 1 }));
    const steps = ({ from, until, stride }: StepRange): number[] =>
      OF_D.map((_, step) => step).filter(
        (step) => step >= from && step < until && (step - from) % stride === 0,
      );
    await fc.assert(
      fc.property(range, range, async (given, meant) => {
        const [has, wanted] = [steps(given), steps(meant)];
        const text = digestText(OF_D, given.from, given.until, given.stride);
        const verdict = await compare(D, text, meant).then(
          (result) => result.verdict,
          () => "refused",
        );
        expect(verdict === "match").toBe(has.join() === wanted.join());
      }),
      { numRuns: 40 },
    );
  });

  test("is truncated if it is empty, unless no lines are expected", async () => {
    expect(await compare(D, "")).toMatchObject({ verdict: "truncated", missing_from: 0, lines: 0 });
    expect(await compare(D, "", { until: 0 })).toMatchObject({ verdict: "match" });
  });

  test("reports lines after the expected range as trailing lines", async () => {
    const extra = `${digestText(OF_D)}200 ${NOBODY}\n201 ${NOBODY}\n`;
    expect(await compare(D, extra)).toMatchObject({
      verdict: "trailing-lines",
      lines: 200,
      last_step: 199,
      extra_lines: 2,
    });
    expect(await compare(D, digestText(OF_D), { until: 150 })).toMatchObject({
      extra_lines: 50,
      lines: 150,
    });
  });
});

describe("a digest list with a wrong line", () => {
  test.each([0, 1, 33, 199])("is wrong from step %i on", async (wrong) => {
    const lines = OF_D.with(wrong, NOBODY);
    const { verdict, divergence } = await compare(D, digestText(lines));
    expect(verdict).toBe("mismatch");
    expect(divergence).toEqual({
      step: wrong,
      line: wrong + 1,
      is_exact: true,
      last_differing_step: wrong,
      expected_sha256: OF_D[wrong],
      actual_sha256: NOBODY,
      last_agreeing_step: wrong === 0 ? null : wrong - 1,
      differing_lines: 1,
      agrees_again: wrong === 199 ? null : wrong + 1,
      shift: null,
    });
  });

  test("is a mismatch, even if it also ends too early or too late", async () => {
    const wrong = OF_D.with(5, NOBODY);
    expect(await compare(D, digestText(wrong, 0, 50))).toMatchObject({
      verdict: "mismatch",
      missing_from: 50,
    });
    expect(await compare(D, `${digestText(wrong)}200 ${NOBODY}\n`)).toMatchObject({
      verdict: "mismatch",
      extra_lines: 1,
    });
  });
});

describe("a digest list that is shifted by one step", () => {
  const initial = async (): Promise<string> => {
    const bytes = A.start().digestInput() as Uint8Array<ArrayBuffer>;
    const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
    return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("");
  };

  test("is recognised if every line matches the step before", async () => {
    const { divergence } = await compare(A, digestText([await initial(), ...OF_A.slice(0, -1)]));
    expect(divergence?.shift).toEqual({
      steps: -1,
      lines: 1000 - (divergence?.step ?? 0),
      cause: "run",
    });
  });

  test("is recognised if every line matches the step after", async () => {
    const { divergence } = await compare(A, digestText([...OF_A.slice(1), NOBODY]));
    expect(divergence?.shift).toEqual({
      steps: 1,
      lines: 1000 - (divergence?.step ?? 0),
      cause: "run",
    });
  });

  test("is recognised from the step in which it falls behind", async () => {
    const late = [...OF_A.slice(0, 170), OF_A[169] as string, ...OF_A.slice(170, -1)];
    const { divergence } = await compare(A, digestText(late));
    expect(divergence).toMatchObject({ step: 170, shift: { steps: -1, lines: 830 } });
  });

  test("is recognised if it is partial or has every other line", async () => {
    const late = [NOBODY, ...OF_A.slice(0, -1)];
    const part = await compare(A, digestText(late, 160, 400));
    expect(part.divergence?.shift).toMatchObject({ steps: -1 });
    const other = await compare(A, digestText(late, 1, 1000, 2));
    expect(other.divergence?.shift).toMatchObject({ steps: -1 });
  });

  const fromOne = (all: readonly string[]): string =>
    all.map((sha256, step) => `${step + 1} ${sha256}\n`).join("");

  test.each([
    ["is numbered from 1 if it has the lines 1 .. N", fromOne(OF_A), "numbering"],
    [
      "may be numbered from 1 or late if it has the lines 1 .. N - 1",
      fromOne(OF_A.slice(0, -1)),
      "undecided",
    ],
    [
      "may be numbered from 1 or late if it has the lines 1 .. N + 1",
      fromOne([...OF_A, NOBODY]),
      "undecided",
    ],
    [
      "may be numbered from 1 or late if it begins later",
      fromOne(OF_A).split("\n").slice(150).join("\n"),
      "undecided",
    ],
    ["is late if it has a line for step 0", `0 ${OF_A[0]}\n${fromOne(OF_A)}`, "run"],
    [
      "is late if its first lines are correct",
      fromOne([...OF_A.slice(1, 170), OF_A[169] as string, ...OF_A.slice(170)]),
      "run",
    ],
  ])("%s", async (_, text, cause) => {
    const { divergence } = await compare(A, text);
    expect(divergence?.shift?.cause).toBe(cause);
  });

  test("isn't recognised if only one line is shifted, or one line isn't", async () => {
    const once = OF_A.with(169, OF_A[168] as string);
    expect((await compare(A, digestText(once, 0, 170))).divergence?.shift).toBe(null);
    const late = [...OF_A.slice(0, 170), ...OF_A.slice(169, -1)];
    const broken = late.with(900, NOBODY);
    expect((await compare(A, digestText(broken))).divergence?.shift).toBe(null);
  });
});

test("empty lines, comments and trailing white space only change the line numbers", async () => {
  const wrong = digestText(OF_D.with(77, NOBODY));
  const saved = `\ufeff# mine\n\n${wrong.replaceAll("\n", " \r\n")}\n`;
  const { divergence, ...rest } = await compare(D, wrong);
  const line = (divergence?.line ?? 0) + 2;
  expect(await compare(D, saved)).toEqual({ ...rest, divergence: { ...divergence, line } });
});

test("a digest list may arrive in any chunks", async () => {
  const wrong = digestText(OF_D.with(77, NOBODY));
  const whole = await compare(D, wrong);
  await fc.assert(
    fc.property(fc.array(fc.nat(20_000), { maxLength: 30 }), async (cuts) => {
      expect(await compare(D, wrong, {}, cuts)).toEqual(whole);
    }),
    { numRuns: 30 },
  );
});

describe("an invalid digest list is rejected with the line's number", () => {
  const [firstLine, secondLine] = digestText(OF_D, 0, 2).split("\n") as [string, string];
  test.each([
    ["hello", 1, "hello"],
    [`${firstLine}\n\nhello\n`, 3, "hello"],
    [`${firstLine}\n1 ${NOBODY} x\n`, 2, "expected"],
    [`${firstLine}\n1 ${NOBODY.slice(1)}\n`, 2, "<64 hex digits>"],
    [`${firstLine}\n${firstLine}\n`, 2, "is for tick 0; expected a tick after 0"],
    [`${firstLine}\n${secondLine}\n3 ${NOBODY}\n`, 3, "is for tick 3; expected tick 2"],
    [`0 ${NOBODY}\n5 ${NOBODY}\n9 ${NOBODY}\n`, 3, "expected tick 10"],
    [`{"step": 0, "sha256": "${NOBODY}", "more": 1}\n`, 1, "expected"],
    [`{"step": "0", "sha256": "${NOBODY}"}\n`, 1, "expected"],
    [`-1 ${NOBODY}\n`, 1, "expected"],
    [`${firstLine}\n#REF!,${NOBODY}\n`, 2, "#REF!"],
    [`12345678901 ${NOBODY}\n`, 1, "expected"],
    ["\u0000\u0001", 1, "\\\\x00"],
    ["x".repeat(257), 1, "more than 256 bytes"],
  ])("%j", async (text, line, words) => {
    const refused = compare(D, text);
    await expect(refused).rejects.toMatchObject({ code: "invalid-body" });
    await expect(refused).rejects.toThrow(`line ${line} `);
    await expect(refused).rejects.toThrow(words);
  });

  test.each([
    [{ from: 5 }, 0, 1, "is for tick 0; expected tick 5 or later"],
    [{ stride: 10 }, 15, 1, "is for tick 15; expected tick 0 plus a multiple of 10"],
  ])("a line outside of the expected part %j is rejected", async (part, from, stride, words) => {
    const text = digestText(OF_D, from, 200, stride);
    await expect(compare(D, text, part)).rejects.toThrow(words);
  });

  test("too many lines are rejected", async () => {
    const comparator = new DigestsComparator(simulatedDigests(D), wholeRun(D), { lines: 10 });
    const bytes = new TextEncoder().encode(digestText(OF_D, 0, 11));
    await expect(comparator.push(bytes)).rejects.toThrow("more than 10 lines");
  });

  test("too many bytes to hash are rejected", async () => {
    const comparator = new DigestsComparator(simulatedDigests(D, 1000), wholeRun(D));
    const bytes = new TextEncoder().encode(digestText(OF_D));
    await expect(comparator.push(bytes)).rejects.toMatchObject({ code: "work-limit-exceeded" });
  });
});

describe("the text report", () => {
  const rendered = async (scenario: Scenario, text: string): Promise<string> => {
    const bytes = new TextEncoder().encode(text);
    const findings = await checkDigests(scenario, wholeRun(scenario), (push) => push(bytes));
    const report = digestsReport(findings, await computeVersions(scenario.lab), "http://x");
    return renderDigestsReport(scenario, report, true);
  };

  test("is short for a match", async () => {
    expect(await rendered(D, digestText(OF_D))).toBe(
      "MATCH  zab scenario D: all 200 lines are correct\n",
    );
  });

  test("says where the mismatch is and what a correct run does there", async () => {
    const text = await rendered(D, digestText(OF_D.with(33, NOBODY)));
    expect(text).toContain(
      "MISMATCH  zab scenario D: the first wrong line is line 34, for tick 33\n",
    );
    expect(text).toContain("  wrong     1 of 200 lines; tick 34 is correct again\n");
    expect(text).toContain(
      "In tick 33, a correct run does this:\n              node 0 proposes zab-0\n",
    );
    expect(text).toContain("    nodes[0].history_len: 0 -> 1\n");
    expect(text).toContain(
      "zabctl --seed 1 --nodes 1 --rounds 200 --proposals 5 --digests > digests.txt\n",
    );
    expect(text).toContain("'http://x/v1/labs/zab/digests/verify?scenario=D&format=text'");
  });

  test("names the possible ticks if the digest list has every tenth line", async () => {
    const text = await rendered(D, digestText(OF_D.with(40, NOBODY), 0, 200, 10));
    expect(text).toContain("one of 31 .. 40: send all their lines to see which");
    expect(text).not.toContain("correct run does this");
  });

  test("says that the program is one tick behind", async () => {
    const text = await rendered(A, digestText([NOBODY, ...OF_A.slice(0, -1)], 1));
    expect(text).toMatch(
      /shifted {3}from there on, every line has the previous tick's hash: the program is one tick behind, or numbers its lines from 1, not 0\n/,
    );
  });

  test("only says to number the lines from 0 if they are numbered from 1", async () => {
    const text = await rendered(A, OF_A.map((sha256, step) => `${step + 1} ${sha256}\n`).join(""));
    expect(text).toMatch(
      /shifted {3}every line has the previous tick's hash; number the lines from 0, not 1\n/,
    );
    expect(text).not.toContain("correct run does this");
    expect(text).not.toMatch(/behind|missing|extra line|correct again/);
  });

  test("says how many lines are missing, and how to check only the submitted range", async () => {
    const text = await rendered(D, digestText(OF_D, 120, 200, 2));
    expect(text).toMatch(
      /^PARTIAL {2}zab scenario D: every line is correct, but 160 of 200 are missing\n/,
    );
    expect(text).toContain("To check only this range, add this to the query: from=120&stride=2\n");
  });
});
