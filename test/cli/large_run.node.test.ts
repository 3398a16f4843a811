import { expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import type { SuiteCase } from "../../src/cli/exam/cases.ts";
import { largeCaseOf } from "../../src/cli/exam/exam_simulated.ts";
import { examineLargeRun } from "../../src/cli/exam/examine.ts";
import { examinerOf } from "../../src/cli/exam/examine_scenario.ts";
import { LocalChecker } from "../../src/front_door/local_checker.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab } from "../../src/labs/index.ts";

const raft = findLab("raft");
const large = largeCaseOf(raft) as SuiteCase;

async function outcomeOf(program: string): Promise<string | undefined> {
  const exam = {
    program,
    checker: new LocalChecker(),
    timeoutMilliseconds: 9000,
  };
  const [result] = await examineLargeRun([examinerOf(exam)], [], large);
  return result?.outcome;
}

test("the large run is compared by its final hash", { tags: "deep" }, async () => {
  const right = await sha256Hex(simulate(large.scenario));
  expect(await outcomeOf(`printf ${right} #`)).toBe("passed");
  const wrong = await sha256Hex(new TextEncoder().encode("DSERAFT1"));
  const dumps = 'case "$*" in *--dump) printf DSERAFT1;; *) printf $0;; esac';
  expect(await outcomeOf(`sh -c '${dumps}' ${wrong}`)).toBe("failed");
});

test("a program that prints no hash in the large run doesn't fail", async () => {
  expect(await outcomeOf("false")).toBeUndefined();
});

test("the large run needs a program that passes everything else", async () => {
  const exam = { program: "false", checker: new LocalChecker(), timeoutMilliseconds: 9000 };
  const failed = { outcome: "failed" } as never;
  expect(await examineLargeRun([examinerOf(exam)], [[failed]], large)).toEqual([null]);
});
