import { describe, expect, test } from "vitest";
import { digestsSha256 } from "../../scripts/suites/digests_hash.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { simulate, toExpected } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { kv } from "../../src/labs/kv/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { FIXTURES } from "../support/files.ts";
import { published, runToEnd, scenarioOfArguments } from "../support/scenarios.ts";

/**
 * A lab's fixture files called `name`. They hold the results of independent programs: sizes and
 * hashes of final dumps, or hashes of the whole --digests output.
 */
const fixturesOf = ({ id }: Lab, name: string): [file: string, text: string][] =>
  Object.entries(FIXTURES).filter(([file]) => file.startsWith(`fixtures/${id}/${name}`));

describe.each(LABS.flatMap((lab) => lab.scenarios.map((scenario) => ({ lab, scenario }))))(
  "published scenario $scenario.id of $lab.id",
  ({ lab, scenario }) => {
    test("has the published hash and size", async () => {
      const expected = await toExpected(
        published(lab, scenario.id),
        simulate(published(lab, scenario.id)),
      );
      expect(expected.sha256).toBe(scenario.sha256);
      expect(expected.dump.length).toBe(scenario.size_bytes);
      expect(expected.provenance).toBe("published");
    });
  },
);

test.each(
  LABS.flatMap((lab) =>
    fixturesOf(lab, "vectors.tsv").map(([file, vectors]) => ({ lab, file, vectors })),
  ),
)("simulates the same dumps as in $file", async ({ lab, vectors }) => {
  const wrong: string[] = [];
  const lines = vectors.trimEnd().split("\n");
  for (const line of lines) {
    const [args, size, sha256] = line.split("\t") as [string, string, string];
    const dump = runToEnd(scenarioOfArguments(lab, args)).dump();
    if (dump.length !== Number(size) || (await sha256Hex(dump)) !== sha256) wrong.push(args);
  }
  expect(wrong).toEqual([]);
  expect(lines.length).toBeGreaterThanOrEqual(200);
});

test.each(
  LABS.flatMap((lab) =>
    fixturesOf(lab, "listings.tsv").map(([file, digestVectors]) => ({ lab, file, digestVectors })),
  ),
)("simulates the same digests as in $file", async ({ lab, digestVectors }) => {
  for (const line of digestVectors.trimEnd().split("\n")) {
    const [args, sha256] = line.split("\t") as [string, string];
    expect([args, await digestsSha256(scenarioOfArguments(lab, args))]).toEqual([args, sha256]);
  }
});

test.each(LABS)("$id has vectors for dumps and digests", (lab) => {
  expect(fixturesOf(lab, "vectors.tsv")).toHaveLength(1);
  expect(fixturesOf(lab, "listings.tsv")).toHaveLength(1);
});

test("a published scenario is recognised by its parameters, with lists in any order", () => {
  const e = "--seed 0042 --nodes 3 --rounds 1000 --proposals 3 --partition 2,0,1,0,0,2,0,1,0,1";
  expect(scenarioOfArguments(zab, e).published?.id).toBe("E");
  const b = "--seed 7 --ops 2000 --keys 128 --scenario partition --cut 4,3 --cut-from 500";
  expect(scenarioOfArguments(kv, b).published?.id).toBe("B");
  expect(scenarioOfArguments(kv, `${b} --replica 1`).published).toBeNull();
});

test("the dump before the first tick equals that of a run without ticks", () => {
  const none = runToEnd(scenarioOfArguments(zab, "--seed 42 --nodes 3 --rounds 0 --proposals 5"));
  expect(published(zab, "A").start().dump()).toEqual(none.dump());
});
