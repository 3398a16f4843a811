import { expect, test } from "vitest";
import { checkDigests } from "../../../src/diagnose/check/check_digests.ts";
import { wholeRun } from "../../../src/diagnose/digests/digests_comparator.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { checkStates } from "../../../src/labs/digests/search.ts";
import { findLab } from "../../../src/labs/index.ts";
import { trackRuns } from "../../support/counted_runs.ts";
import { published } from "../../support/scenarios.ts";

const D = published(findLab("zab"), "D");

test("checking a digest list releases the run, even if the list is invalid or too long", async () => {
  const { scenario, held } = trackRuns(D);
  const lines: string[] = [];
  for await (const { step, sha256 } of computeDigests(D, wholeRun(D)))
    lines.push(`${step} ${sha256}\n`);
  const checked = (text: string, limits = { lines: 1000, hashed_bytes: 1e9 }) =>
    checkDigests(scenario, wholeRun(D), (push) => push(new TextEncoder().encode(text)), { limits });
  expect((await checked(lines.join(""))).comparison.verdict).toBe("match");
  await expect(checked("no listing\n")).rejects.toThrow("line 1");
  await expect(checked(lines.join(""), { lines: 3, hashed_bytes: 1e9 })).rejects.toThrow("3 lines");
  expect(held()).toBe(0);
});

test("computing digests releases the run, even if the caller stops early or asks for too many", async () => {
  const { scenario, held } = trackRuns(D);
  for await (const { step } of computeDigests(scenario, wholeRun(D))) if (step === 3) break;
  const known = [{ step: 3, sha256: "0".repeat(64) }];
  await expect(checkStates(scenario, known, "digest", 1)).rejects.toThrow("bytes to hash");
  expect(held()).toBe(0);
});
