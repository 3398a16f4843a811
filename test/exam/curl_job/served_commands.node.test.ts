import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { checkServed } from "../../../src/custom_labs/check/check_served.ts";
import { openCustomLab, readGoldenDump } from "../../../src/custom_labs/custom_lab.ts";
import { MANIFEST, manifestText } from "../../../src/custom_labs/golden/manifest.ts";
import { verifyCustomSuite } from "../../../src/exam/curl_job/custom_suite.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { playJob } from "./played_job.ts";

async function labWith(flags: string) {
  const entry = { flags, size_bytes: 2, sha256: hash("sha256", "1\n"), rules: "0.9" };
  const cases = new Map([["a", { ...entry, digests_sha256: null }]]);
  const files = {
    "cases.tsv": `${flags}\ta\n`,
    [MANIFEST]: manifestText({ program: "P", layout_sha256: null, cases }),
    "golden/a.bin": "1\n",
  };
  const read = async (path: string) => (path in files ? Buffer.from(files[path]) : null);
  return { lab: await openCustomLab("lab", { read }), cases };
}

test.each([
  ["--map old.bin", "dump.bin", "expected.bin"],
  ["--map dump.bin", "assay-dump.bin", "expected.bin"],
  ["--map=./expected.bin", "dump.bin", "assay-expected.bin"],
])("an oracle's commands for the flags %s use %s and %s", async (flags, dump, expected) => {
  const { lab, cases } = await labWith(flags);
  const [testCase] = lab.cases;
  const runContext = { counter: new YieldCounter(), pause: async () => undefined };
  const context = { ...NO_SETTINGS, located: 1, diagnoses: false, origin: "", runContext };
  const { result: exam } = await playJob(
    () => ({ stdout: "2\n" }),
    (posted) => verifyCustomSuite(lab, "all", cases, { ...context, posted }),
  );
  const golden = await readGoldenDump(lab, testCase);
  const posted = await checkServed({ origin: "", lab, testCase }, golden, Buffer.from("2\n"));
  for (const { reproduce } of [exam.cases[0].report, posted]) {
    expect(reproduce.program).toContain(`${flags} --dump > ${dump}`);
    expect(reproduce.curl).toContain(` @${dump} `);
    expect(reproduce.expected_dump).toContain(` -o ${expected} `);
  }
  expect(exam.dump_file ?? "dump.bin").toBe(dump);
});
