import { expect, test } from "vitest";
import { readCommandLine } from "../../../src/cli/arguments/options.ts";
import { suiteCases } from "../../../src/cli/examiner/cases.ts";
import { readKnownFailing } from "../../../src/cli/examiner/known_file.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { caseOf } from "../../exam/exams.ts";
import { published, temporaryFolder, write } from "../support.ts";

/** Text as `>` writes it in Windows PowerShell: UTF-16 with CR LF. */
const byPowerShell = (text: string): Uint8Array =>
  Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");

test("a suite and a known-failing list may be written by PowerShell", async () => {
  const folder = temporaryFolder();
  const suite = write(folder, "s.txt", byPowerShell(`# mine\n${published("A").flags}\tfirst\n`));
  expect(suiteCases(zab, suite).map(({ name }) => name)).toEqual(["zab/first"]);
  const list = write(folder, "k.txt", byPowerShell("# wrong\nzab/A\n"));
  const commandLine = readCommandLine({ args: ["--known-failing", list] }, ["known-failing"]);
  const lab = { commandLine, id: "zab", cases: [], listAllCases: async () => [] };
  const known = await readKnownFailing(lab, [], []);
  expect(known.review([[caseOf("zab/A", "passed")]])).toMatchObject({ stale: [] });
  expect(known.correct([])).toBe("# wrong\n");
});
