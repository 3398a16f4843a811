import { expect, test } from "vitest";
import { circumstanceBlocks } from "../../src/report/diagnosis/dump_answer.ts";
import { htmlOfReport } from "../../src/report/formats/html.ts";
import { linesOf } from "../../src/report/words/block.ts";
import { mismatch } from "../report/exams.ts";

/** The copied text and the saved report say what the page knows beside the dump. */

test("a guessed scenario is called a guess", () => {
  const circumstances = { guess: { id: "D", others: ["T17"] }, ofSet: null };
  const html = htmlOfReport(mismatch, "zab/D", undefined, circumstances);
  expect(html).toContain("zab, scenario D (guessed)");
  for (const text of [html, linesOf(circumstanceBlocks(circumstances)).join("\n")]) {
    expect(text).toMatch(/Scenario D is a guess\..* in scenario T17 too\./);
  }
  expect(htmlOfReport(mismatch, "zab/D")).not.toContain("guess");
});

test("a dump that was judged with others says so", () => {
  const circumstances = { guess: null, ofSet: "All <3> dumps" };
  expect(htmlOfReport(mismatch, "zab/D", undefined, circumstances)).toContain(
    "All &lt;3&gt; dumps",
  );
  expect(linesOf(circumstanceBlocks(circumstances)).join()).toContain("All <3> dumps");
});
