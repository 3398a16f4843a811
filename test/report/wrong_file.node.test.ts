import { expect, test } from "vitest";
import { raft } from "../../src/labs/raft/index.ts";
import { computeVersions } from "../../src/labs/version.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { buildReport } from "../../src/report/build.ts";
import { renderText } from "../../src/report/text.ts";
import { dumpWith } from "../support/bugs.ts";
import { checkedDump, expectedOf, text } from "../support/diagnoses.ts";
import { published } from "../support/scenarios.ts";

async function textOn(lab: typeof zab, scenario: string, dump: Uint8Array): Promise<string> {
  const findings = await checkedDump(await expectedOf(published(lab, scenario)), dump);
  return renderText(buildReport(findings, await computeVersions(lab), null));
}

test.each([
  [zab, "no-vote-reply"],
  [raft, "role-from-one"],
])("a wrong dump with another scenario's node count is reported as such", async (lab, bug) => {
  const dump = dumpWith(published(lab, "A"), { bug, variant: 0 });
  const report = await textOn(lab, "B", dump);
  expect(report).toContain("The dump has 3 nodes, but scenario B has --nodes 5.");
  expect(report).not.toContain("bisect");
});

test("a text file isn't compared with the dumps of other scenarios", async () => {
  const report = await textOn(zab, "A", text("# Notes\n\nNothing of a dump is in here.\n"));
  expect(report).toContain("Check the file name");
  expect(report).not.toMatch(/bisect|\^\^/);
});
