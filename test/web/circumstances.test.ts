import { expect, test } from "vitest";
import { circumstanceLines, earlierAnswer } from "../../src/report/diagnosis/dump_answer.ts";
import { dumpCauses } from "../../src/report/diagnosis/dump_causes.ts";
import { htmlOfReport } from "../../src/report/formats/html.ts";
import { guessedScenario } from "../../src/web/model/unknown_run.ts";
import { mismatch } from "../report/exams.ts";

/** The copied text and the saved report say what the page knows beside the dump. */

const recognised = {
  subject: { lab: "zab", scenario: "D", parameters: {}, after: null },
  ...{ is_certain: true, is_right: false, is_guess: false, fault: null, shown: [] },
  others: ["T17"],
};

test("a scenario is a guess unless the user has named it, or the dump is its right one", () => {
  expect(guessedScenario(null)).toBeNull();
  expect(guessedScenario({ ...recognised, is_right: true })).toBeNull();
  const circumstances = { guess: guessedScenario(recognised), earlier: null };
  const html = htmlOfReport(mismatch, "zab/D", undefined, circumstances);
  expect(html).toContain("zab, scenario D (guessed)");
  for (const text of [html, circumstanceLines(circumstances).join("\n")]) {
    expect(text).toMatch(/Scenario D is a guess\..* in scenario T17 too\./);
  }
  expect(htmlOfReport(mismatch, "zab/D")).not.toContain("guess");
});

test("a match names the causes of the earlier dump that are left, and the next scenario", () => {
  const left = dumpCauses(mismatch.diagnosis ?? { findings: [] }).slice(0, 1);
  const next = { id: "E", command: "zabctl --seed 5" };
  const found = { left, out: ["The quorum is too small"], earlier: "scenario D", next };
  const circumstances = { guess: null, earlier: earlierAnswer(found, "match") };
  const html = htmlOfReport({ ...mismatch, verdict: "match" }, "zab/A", undefined, circumstances);
  for (const text of [html.replace(/<[^>]*>/g, ""), circumstanceLines(circumstances).join("\n")]) {
    expect(text).toContain("this dump rules out 1 of the 2 causes of your dump of scenario D.");
    expect(text).toMatch(/still possible: .*propose-no-try-commit/i);
    expect(text).toMatch(/ruled out: The quorum is too small/i);
    expect(text).toContain("zabctl --seed 5 --dump");
  }
  // A wrong dump has its own next step.
  expect(earlierAnswer(found, "mismatch").next).toBeNull();
});
