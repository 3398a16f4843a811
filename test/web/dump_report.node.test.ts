import { hash } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { runStore } from "../support/simple_store.ts";
import { unfinishedDump } from "../support/unfinished_zab.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { copiedBy, settled } from "./page_clock.ts";
import { open } from "./pages.ts";

/** Tests the short report on a dump or hash: its bytes, runbook row, cause and next step. */

const LAPTOP = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };

const CORRECT = dumpWith(scenarioById(zab, "A"));
const LONG = dumpWith(scenarioById(zab, "B"));
const EXAMPLE = dumpWith(scenarioById(zab, "A"), { bug: "counter-from-zero", variant: 0 });

async function verify(query: string, dump: Uint8Array, size = LAPTOP): Promise<Page> {
  const page = await open(`#verify?${query}`);
  await page.setViewportSize(size);
  await dropFile(page, "dump.bin", dump);
  await page.locator(".verdict.match, .why[aria-busy=false]").waitFor();
  await settled(page);
  return page;
}

/** The visible text of the short report. */
const shortReport = (page: Page) => page.locator(".result").innerText();

async function details(page: Page): Promise<string> {
  await page.getByText("Files, commands and background").click();
  return page.locator(".folded").innerText();
}

/** Whether the hex view shows the first wrong byte, and nothing clips or covers it. */
function showsWrongByte(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    document.querySelector(".seen")?.scrollIntoView({ behavior: "instant" });
    const byte = document.querySelector(".panes .actual .differs");
    if (byte === null) return false;
    const { left, top, bottom } = byte.getBoundingClientRect();
    const isAt = (y: number) => document.elementFromPoint(left + 4, y) === byte;
    return isAt(top + 3) && isAt(bottom - 3);
  });
}

testRows(2, [
  ["the example", "lab=zab&scenario=A", EXAMPLE, LAPTOP],
  // The field starts in the last row that fits.
  ["a field in two rows", "lab=zab&scenario=A", CORRECT.with(65, 9), LAPTOP],
  ["the end of a long dump", "lab=zab&scenario=B", LONG.with(-1, 0x77), LAPTOP],
  ["a guessed scenario", "", Uint8Array.from([...LONG].toSpliced(900, 0, 0x77)), LAPTOP],
  ["extra bytes", "lab=zab&scenario=B", Uint8Array.of(...LONG, 7, 7), LAPTOP],
  ["a phone", "lab=zab&scenario=A", EXAMPLE, PHONE],
  ["a field in two rows on a phone", "lab=zab&scenario=A", CORRECT.with(32, 9), PHONE],
] as const)("the hex view opens at the first wrong byte: %s", async (_, query, dump, size) => {
  const page = await verify(query, dump, size);
  expect(await showsWrongByte(page)).toBe(true);
  expect(await overflowsWindow(page)).toBe(false);
});

testRows(1, [
  ["a phone", PHONE],
  ["a laptop", LAPTOP],
] as const)("a stalled cluster gets the table of nodes, which fits %s", async (_, size) => {
  const page = await verify("lab=zab&scenario=A", scenarioById(zab, "A").start().dump(), size);
  const cells = page.locator(".node-states tbody tr:last-child > *");
  expect(await cells.allTextContents()).toEqual([
    "2",
    "Looking (Leading)",
    "0 (1)",
    "0 (1)",
    "0.0 (1.5)",
    "0.0 (1.5)",
    "0 (5)",
  ]);
  expect(await shortReport(page)).toMatch(/The election didn't finish/);
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
});

testRows(1, [
  ["a phone", PHONE],
  ["a laptop", LAPTOP],
] as const)("a kv dump without a cause gets its values' origin, which fits %s", async (_, size) => {
  const porting = { multipliers: [0xbf58746d1ce4e7b5n, 0x94d049bb133111ebn] as const };
  const line = `${scenarioById(kv, "A").flags} --dump`;
  const { stdout: dump } = runStore({ has: ["dump"], porting }, line);
  const page = await verify("lab=kv&scenario=A", dump, size);
  expect(await page.locator(".value-origin").innerText()).toMatch(
    /24 of your 25 entries.*splitmix64.*0x28d3c9252e01f1bf/s,
  );
  expect(await page.locator(".runbook").innerText()).toMatch(/ in the manual$/);
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
});

test("the cause is on a phone's first screen, above the bytes and the drawings", async () => {
  const page = await verify("lab=zab&scenario=A", EXAMPLE, PHONE);
  await page.locator(".replay .stage").first().waitFor();
  const boxOf = (selector: string) => page.locator(selector).first().boundingBox();
  const parts = [".verdict", ".runbook", ".finding", ".panes", ".replay"];
  const tops = await Promise.all(parts.map(async (part) => (await boxOf(part))?.y ?? Number.NaN));
  expect(tops).toEqual(tops.toSorted((a, b) => a - b));
  const { y, height } = await boxOf(".finding");
  expect(y + height).toBeLessThan(PHONE.height);
});

test("a found bug has its fix and no next step; its effects and the rerun command are folded", async () => {
  const page = await verify("lab=zab&scenario=A", EXAMPLE);
  const simulated = /diverges in tick 166.*history-contiguous/s;
  const short = await shortReport(page);
  expect(short).toContain("Increment first");
  expect(short).not.toMatch(/Next:|(diverges|differs) in tick|history-contiguous/);
  await page.getByText("What this bug does").click();
  expect(await shortReport(page)).toMatch(simulated);
  expect(await details(page)).toMatch(
    /No correct run reaches this state.*YOUR_PROGRAM --seed 42 .* \| /s,
  );
  expect(await page.locator(".verify").innerText()).not.toContain("zabctl");
  const text = await copiedBy(page.getByRole("button", { name: "Copy as text" }));
  expect(text).toMatch(/^MISMATCH.*\^\^.*runbook.*cause.*fix/s);
  expect(text).not.toMatch(/zabctl|effect|next/);
});

test("a match is the verdict alone, and its next step is in the details", async () => {
  const page = await verify("lab=zab&scenario=A", CORRECT);
  expect(await page.locator(".result > :not(.share):visible").allInnerTexts()).toEqual([
    "MATCH Your dump is correct: all 366 bytes agree.",
  ]);
  const folded = await details(page);
  expect(folded).toMatch(/Next: .*YOUR_PROGRAM/s);
  expect(folded).not.toMatch(/zabctl|> dump\.bin/);
  expect(await violations(page)).toEqual([]);
});

test("both sizes are given if they differ", { tags: "deep" }, async () => {
  const page = await verify("lab=zab&scenario=A", CORRECT.subarray(0, 290));
  expect(await page.locator(".meaning").innerText()).toBe("Your dump has 290 bytes, expected 366.");
});

test("another leader is named, and the causes that may fit by chance are folded", {
  tags: "deep",
}, async () => {
  const page = await verify("lab=zab&scenario=A", CORRECT.with(16, 2).with(252, 1));
  expect(await shortReport(page)).toMatch(
    /Runbook: .*Only the leader differs: it is node 0, expected node 2.*vote-lower-id/s,
  );
  expect(await page.locator(".finding:visible").count()).toBe(1);
  await page.getByText("that may fit by chance").click();
  await page.locator(".doubtful .finding").first().waitFor();
  expect(await violations(page)).toEqual([]);
});

test("an ambiguous dump has all its causes folded, and no replay of the first one", {
  tags: "deep",
}, async () => {
  const dump = dumpWith(scenarioById(zab, "B37"), { bug: "heartbeat-no-reset", variant: 0 });
  const page = await verify("lab=zab&scenario=B37", dump);
  const folded = await shortReport(page);
  expect(folded).toMatch(/Runbook: .*Ambiguous: .*Next: .*--suite auto/s);
  expect(folded).not.toContain("heartbeat-no-reset");
  expect(await page.locator(".finding:visible, .replay").count()).toBe(0);
  await page.getByText("4 possible causes").click();
  await page.getByText("heartbeat-no-reset").waitFor();
  expect(await violations(page)).toEqual([]);
});

test("a suggested scenario's command has a placeholder, and doesn't overwrite the dump", {
  tags: "deep",
}, async () => {
  const dump = dumpWith(scenarioById(zab, "A"), { bug: "no-vote-reply", variant: 0 });
  const page = await verify("lab=zab&scenario=A", dump);
  expect(await page.locator(".next-step:visible").innerText()).toMatch(
    /^Next: Run scenario ([B-F]) to tell the possible causes apart.*\.\/YOUR_PROGRAM --seed .* --dump > zab-\1\.bin/s,
  );
});

test("a wrong hash has one next step, and shows the expected bytes only on request", {
  tags: "deep",
}, async () => {
  const page = await open(`#verify?lab=raft&scenario=D&sha256=${"0".repeat(64)}`);
  await page.locator(".next-step").getByText("--program ./YOUR_PROGRAM").waitFor();
  expect(await shortReport(page)).not.toMatch(/--dump|--digests|raftctl/);
  expect(await page.locator(".panes").count()).toBe(0);
  await page.getByRole("button", { name: "Show the expected bytes" }).click();
  await page.locator(".panes:focus").waitFor();
});

test("a run of kv can stop when heal() returns, in Verify and in Explore", {
  tags: "deep",
}, async () => {
  const page = await open("#verify?lab=kv&scenario=B");
  await page.getByLabel("Scenario").selectOption("other flags…");
  await page.getByLabel("replica", { exact: true }).fill("3");
  await page.keyboard.press("Tab");
  await page.getByLabel("stop", { exact: true }).selectOption("heal");
  await page.locator(".expected-hash code", { hasText: /^0b1a11b8/ }).waitFor();
  const run = kv.scenario(
    new Map([...scenarioById(kv, "B").query, ["replica", "3"], ["stop", "heal"]]),
  );
  await dropFile(page, "dump.bin", dumpWith(run));
  await page.locator(".verdict.match").waitFor();
  await dropFile(page, "dump.bin", dumpWith(run, { bug: "heal-forgotten", variant: 0 }));
  await page.locator(".finding").getByText("heal-forgotten").first().waitFor();
  await page.getByRole("link", { name: "Explore", exact: true }).click();
  await page.getByRole("slider").first().press("End");
  await page.waitForURL(new RegExp(`stop=heal.*tick=${run.steps - 1}`));
  await page.getByText("The state changes without an event.").first().waitFor();
});

test("a hash that Assay can rebuild gets its wrong byte, the nodes and the progress", async () => {
  const sha256 = hash("sha256", unfinishedDump(scenarioById(zab, "A"), 4, 2));
  const page = await open(`#verify?lab=zab&scenario=A&sha256=${sha256}`);
  await page.locator(".rebuilt").waitFor();
  await settled(page);
  const text = await shortReport(page);
  expect(text).toMatch(/current_epoch is 0, expected 1.*byte 17.*Progress.*history_len/s);
  expect(text).not.toContain("Nothing Assay tried");
  expect(await showsWrongByte(page)).toBe(true);
});

test("a match in an inferred scenario names it, and lets the user choose another", async () => {
  const page = await verify("", unfinishedDump(scenarioById(zab, "A"), 3, 3), PHONE);
  const banner = await page.locator(".verdict").innerText();
  expect(banner).toContain("the expected dump of scenario C");
  expect(banner).not.toContain("correct");
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
  expect(await page.locator(".run-answer code").innerText()).toContain("--proposals 0");
  await page.getByRole("button", { name: "change" }).click();
  await page.getByLabel("Scenario").selectOption("A");
  await page.locator(".verdict.mismatch").waitFor();
  expect(await page.locator(".run-answer").count()).toBe(0);
});

testRows(1, [[0], [3]])("the progress line after stage %i links its section", async (stages) => {
  const page = await verify(
    "lab=zab&scenario=A",
    unfinishedDump(scenarioById(zab, "A"), stages, stages),
  );
  const link = page.locator(".causes > .cause-rows").getByRole("link", { name: "zab.md" });
  await page.goto(await link.evaluate(({ href }: HTMLAnchorElement) => href));
  expect(page.url()).toContain("/specification/zab#");
  expect(await page.locator(":target").count()).toBe(1);
});
