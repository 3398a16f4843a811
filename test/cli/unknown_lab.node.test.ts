import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describeUnknownLab } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { ROOT, runCli } from "./support.ts";

test.each(["db-06", "zap", "19"])("the error for the lab %s says what to use", async (lab) => {
  const text = `unknown lab "${lab}"; expected one of zab, kv, raft, paxos. For any other lab, create a custom lab's folder: see docs/course.md#test-the-other-labs`;
  expect(describeUnknownLab(REGISTRY, lab)).toBe(text);
  expect(await runCli(["exam", "--lab", lab, "--program=true"])).toMatchObject({
    code: 2,
    stderr: `assay exam: ${text}\n`,
  });
});

test("the error points to a section of the manual", () => {
  const [, page, anchor] = /(docs\S+)#(\S+)$/.exec(describeUnknownLab(REGISTRY, "other"));
  const headings = readFileSync(`${ROOT}/${page}`, "utf8").toLowerCase().split("\n");
  expect(headings).toContain(`## ${anchor.replaceAll("-", " ")}`);
});
