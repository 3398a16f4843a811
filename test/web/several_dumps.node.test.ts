import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { changedScenarios } from "../../src/diagnose/changed_scenario.ts";
import { listedScenarios, scenarioById } from "../../src/labs/define.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { runOf } from "../../src/oracle/expected.ts";
import { labSummary } from "../../src/web/engine/summaries.ts";
import { dumpScript } from "../../src/web/model/dump_script.ts";
import { dumpWith } from "../support/bugs.ts";
import { violations } from "./axe.ts";
import { copiedBy } from "./page_clock.ts";
import { open, openUrl } from "./pages.ts";
import { dropFiles } from "./support.ts";

/** Dumps of several scenarios that are dropped together. */

const dumpOf = (id: string, bug?: string) =>
  bug ? dumpWith(scenarioById(raft, id), { bug, variant: 0 }) : dumpWith(scenarioById(raft, id));

test("the script runs a program in every scenario, and goes on after one that fails", () => {
  const cwd = mkdtempSync(join(tmpdir(), "assay-dumps-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "dumps.sh"), dumpScript(labSummary(raft)));
  writeFileSync(join(cwd, "my program"), '[ "$2" != 7 ] && echo "$@"');
  execFileSync("sh", ["dumps.sh", "sh", "my program"], { cwd, stdio: "pipe" });
  expect(readdirSync(join(cwd, "dumps"))).toHaveLength(listedScenarios(raft).length);
  const written = (id: string) => readFileSync(join(cwd, `dumps/raft-${id}.bin`), "utf8");
  expect(written("K02")).toBe(`${scenarioById(raft, "K02").flags} --dump\n`);
  expect(written("B")).toBe("");
});

test("they leave the one cause that gives them all, and a link keeps it", async () => {
  const page = await open();
  const ids = ["A", "C", "K01", "K02", "K03"];
  const files = ids.map((id) => [`raft-${id}.bin`, dumpOf(id, "commit-any-term")]);
  await dropFiles(page, { ...Object.fromEntries(files), "raft-K04.bin": new Uint8Array() });
  await page.getByText("3 of 6 dumps are right.").waitFor();
  expect(await page.locator(".dump-set option").allInnerTexts()).toEqual([
    "raft-K02.bin",
    "raft-K03.bin",
    "raft-K04.bin (empty)",
  ]);
  const together = "this dump and 4 others together leave 1 cause";
  await page.getByText(together).waitFor();
  await page.getByText("Checked as Raft, scenario K02").waitFor();
  expect(await page.locator(".finding h3").allInnerTexts()).toEqual([
    expect.stringContaining("Entries of earlier terms"),
  ]);
  expect(await violations(page)).toEqual([]);
  await page.getByLabel("Of the others, show").selectOption("raft-K03.bin");
  await page.getByText("Checked as Raft, scenario K03").waitFor();
  await page.getByText(together).waitFor();
  const link = await copiedBy(page.getByRole("button", { name: "Copy link" }));
  await (await openUrl(link)).getByText(together).waitFor();
});

test("files with any names are recognised, but two dumps of one run are compared", async () => {
  const page = await open();
  await dropFiles(page, { "one.bin": dumpOf("A"), "two.bin": dumpOf("B") });
  await page.getByText("All 2 dumps are right.").waitFor();
  await dropFiles(page, { "one.bin": dumpOf("A"), "two.bin": dumpOf("A", "heartbeat-no-commit") });
  await page.waitForURL(/#compare/);
});

test("if no cause gives them all, the closest known bug is named, and right dumps rule causes out", {
  tags: "deep",
}, async () => {
  const page = await open();
  const bugs = { A: "append-no-reset", B: "", C: "append-no-reset", K02: "commit-any-term" };
  const files = Object.entries(bugs).map(([id, bug]) => [`raft-${id}.bin`, dumpOf(id, bug)]);
  await dropFiles(page, Object.fromEntries(files));
  await page.getByText("No cause that was tried gives all your 4 dumps.").waitFor();
  await page
    .getByText("2 of your 3 wrong dumps (A and C). But it would also fail 1 scenario")
    .waitFor();
  expect(await page.locator(".finding h3").allTextContents()).toEqual([
    "likely An AppendEntries does not reset the timer.",
  ]);
  await page.getByLabel("Of the others, show").selectOption("raft-K02.bin");
  // No right dump speaks against the second bug.
  await page.getByRole("heading", { name: /Entries of earlier terms/ }).waitFor();
  await page.getByText("No cause that was tried gives all your 4 dumps.").waitFor();
  const right = { "raft-K02.bin": dumpOf("K02", "delay-by-seq"), "raft-K03.bin": dumpOf("K03") };
  await dropFiles(page, { ...right, "raft-C.bin": dumpOf("C", "append-no-reset") });
  await page.getByLabel("Of the others, show").selectOption("raft-K02.bin");
  await page.getByText("Doesn't fit in the forms that were tested").waitFor();
  expect(await page.getByRole("heading", { name: /Delays are drawn by seq/ }).count()).toBe(0);
});

test("two bugs at once may give them all", { tags: "deep" }, async () => {
  const page = await open();
  const both = async (id: string) => {
    const [{ scenario }] = await changedScenarios(
      scenarioById(raft, id),
      "heartbeat-no-commit+term-u32",
    );
    return [`raft-${id}.bin`, runOf(scenario).dump()];
  };
  await dropFiles(page, Object.fromEntries(await Promise.all(["A", "B", "E"].map(both))));
  await page.getByText("this dump and those of B and E together leave 1 cause").waitFor();
});
