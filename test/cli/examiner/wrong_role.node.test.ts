import { expect, test } from "vitest";
import { explainReportSchema } from "../../../src/exam/explain_schema.ts";
import { BRIEF } from "../efforts.ts";
import { mutantProgram, runCli } from "../support.ts";

test("explain reports a wrong role rather than the wrong messages it causes in the same tick", {
  tags: "deep",
}, async () => {
  const program = mutantProgram("zab ahead-follows");
  const words = ["--lab", "zab", "--program", program, "--format", "json"];
  const { stdout } = await runCli(["explain", ...words], { effort: BRIEF });
  const [divergence] = explainReportSchema.parse(JSON.parse(stdout)).faults;
  expect(divergence?.sentence).toMatch(/ node \d+'s role is Following \(1\), expected Looking /);
  expect(divergence?.rule?.place).toContain('"NewEpoch{');
});
