import { describe, expect, test } from "vitest";
import { LocalChecker } from "../src/engine/local_checker.ts";
import { findLab, LABS } from "../src/labs/index.ts";
import { asText, diff, expected, Problem, verify } from "../src/library.ts";
import { renderText } from "../src/report/text.ts";
import { published } from "./support/scenarios.ts";

const D = { lab: "zab", scenario: "D" } as const;

describe("expected", () => {
  test("returns the stored hashes of each lab's first suite", async () => {
    for (const { id: lab, suites } of LABS) {
      const [{ is_published, scenarios }] = suites;
      for (const { id: scenario, sha256, size_bytes } of scenarios) {
        const right = await expected({ lab, scenario });
        const provenance = is_published ? "published" : "computed";
        expect(right).toMatchObject({ sha256, provenance });
        expect(right.dump).toHaveLength(size_bytes);
      }
    }
  });

  test("accepts a parameter as a number, a bigint or digits", async () => {
    const of = (seed: string | number | bigint) =>
      expected({ lab: "kv", parameters: { seed, ops: 3, keys: 2, workload: "default" } });
    const right = await of("7");
    expect(await of(7)).toEqual(right);
    expect(await of(7n)).toEqual(right);
    expect(right.provenance).toBe("computed");
  });

  test("returns the state after a step", async () => {
    const states = await Promise.all([0, 100, 199].map((after) => expected({ ...D, after })));
    expect(states.at(-1)?.sha256).toBe((await expected(D)).sha256);
    expect(new Set(states.map(({ sha256 }) => sha256)).size).toBe(3);
  });
});

describe("verify", () => {
  test("returns the same report as the API", async () => {
    const { dump } = await expected(D);
    const wrong = dump.slice().fill(0, 33, 41);
    const { answer, cause, ...report } = await verify(D, wrong);
    expect(cause.bug).toBe("propose-no-try-commit");
    expect(answer).toBe(asText(report));
    expect(report).toEqual(
      await new LocalChecker("npx assay").verify(published(findLab("zab"), "D"), wrong, {
        until: "diagnosis",
      }),
    );
    expect(report.verdict).toBe("mismatch");
    expect(report.diagnosis).not.toBeNull();
    expect(asText(report)).toBe(renderText(report));
  });

  test("takes a hash in bytes as that hash, and any other bytes as a dump", async () => {
    const { sha256 } = await expected(D);
    const check = (text: string) => verify(D, new TextEncoder().encode(text));
    for (const hash of [sha256, `${sha256}  dump.bin\n`, "0".repeat(64)])
      expect(await check(hash)).toEqual(await verify(D, hash));
    expect(await check(sha256.slice(1))).toMatchObject({
      verdict: "mismatch",
      actual: { size_bytes: 63 },
    });
  });

  test("accepts a hash in upper or lower case, and the output of sha256sum", async () => {
    const { sha256 } = await expected(D);
    expect(await verify(D, sha256.toUpperCase())).toMatchObject({ verdict: "match" });
    expect(await verify(D, `${sha256}  dump.bin\n`)).toMatchObject({ verdict: "match" });
    const other = await verify(D, "0".repeat(64));
    expect(other).toMatchObject({ verdict: "mismatch", first_divergence: null });
  });
});

test("a custom lab's folder gets advice that works in the library", async () => {
  const advice = /only built-in labs.*assay\/miniflare.*diff/;
  await expect(verify({ ...D, lab: "./fruit" }, new Uint8Array())).rejects.toThrow(advice);
  await expect(diff("a", "a", { lab: "./fruit" })).rejects.toThrow(advice);
});

test("a request may have keys that aren't parameters of its lab", async () => {
  const row = { ...D, title: "one node", options: {}, keys: ["alpha"], seed: undefined };
  expect(await expected(row)).toEqual(await expected(D));
});

test("a parameter beside `parameters` changes the run", async () => {
  const parameters = { seed: 1, nodes: 3, rounds: 400, proposals: 2 };
  const partition = "0,2,2,0,1,2,2,1";
  const request = { lab: "zab", parameters, partition };
  const { dump } = await expected({ lab: "zab", parameters: { ...parameters, partition } });
  expect((await verify(request, dump)).verdict).toBe("match");
  expect((await verify({ lab: "zab", parameters }, dump)).verdict).toBe("mismatch");
});

test.each([
  ["an unknown lab", { lab: "x" }, "not-found", 'unknown lab "x"; expected one of '],
  ["an unknown scenario", { lab: "zab", scenario: "Z" }, "invalid-parameters", 'scenario is "Z"'],
  ["both ways", { ...D, parameters: { seed: 1 } }, "invalid-parameters", "seed can't be combined"],
  ["a key beside a scenario", { ...D, seed: 7 }, "invalid-parameters", "seed can't be combined"],
  ["a key of another type", { ...D, nodes: ["a"] }, "invalid-parameters", "nodes is an object"],
  [
    "two values",
    { lab: "kv", scenario: "B", replica: 3, parameters: { replica: 4 } },
    "invalid-parameters",
    "the same value as parameters.replica",
  ],
  ["no parameters", { lab: "zab" }, "invalid-parameters", "seed is missing"],
  ["a fraction", { lab: "zab", parameters: { seed: 1.5 } }, "invalid-parameters", "seed is 1.5"],
  ["too large", { lab: "zab", parameters: { seed: 2 ** 60 } }, "invalid-parameters", "seed is "],
  ["no step", { ...D, after: 200 }, "invalid-parameters", "after is "],
  ["a negative step", { ...D, after: -1 }, "invalid-parameters", "after is "],
])("the error for an invalid request names the parameter: %s", async (_, request, code, words) => {
  const refusal = await expected(request).catch((error) => error);
  expect(refusal).toBeInstanceOf(Problem);
  expect(refusal.code).toBe(code);
  expect(refusal.message).toContain(words);
});

test.each([
  ["a word", "not a hash", 'submission is "not a hash"; expected 64 hex digits'],
  ["an array", [1, 2], "submission is an object; expected a Uint8Array, or 64 hex digits"],
  ["nothing", undefined, "submission is undefined; expected a Uint8Array, or 64 hex digits"],
])("a submission that is %s is rejected", async (_, submission, words) => {
  const refusal = await verify(D, submission as string).catch((error) => error);
  expect(refusal).toBeInstanceOf(Problem);
  expect(refusal.message).toContain(words);
});
