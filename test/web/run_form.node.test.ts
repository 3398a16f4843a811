import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { published } from "../support/scenarios.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { recordTexts, settled } from "./page_clock.ts";
import { open } from "./pages.ts";

/** The form for the run, which has no button: the verdict follows each edit. */

const A = published(zab, "A");
const FIVE_NODES = dumpWith(zab.scenario(new Map([...A.query, ["nodes", "5"]])));
const PHONE = { width: 390, height: 844 };

const field = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });

/** Enters each text into the focused control. Neither the focus nor `watched` may move. */
async function expectSteadyTyping(control: Locator, texts: string[], watched = control) {
  const page = control.page();
  await control.focus();
  await settled(page);
  const [element, box] = [await control.elementHandle(), await watched.boundingBox()];
  for (const text of texts) {
    await control.fill(text);
    expect(await watched.boundingBox(), text).toEqual(box);
    await settled(page);
    expect(await watched.boundingBox(), text).toEqual(box);
    expect(await element.evaluate((node) => node === document.activeElement), text).toBe(true);
  }
}

test("on a phone, typing moves neither the focus nor the field, whatever the result", async () => {
  const page = await open("#verify?lab=zab&scenario=A");
  await page.setViewportSize(PHONE);
  await dropFile(page, `${"long_name_".repeat(6)}.bin`, FIVE_NODES);
  await page.getByRole("button", { name: "change" }).click();
  await page.getByLabel("Scenario").selectOption("other flags…");
  await expectSteadyTyping(field(page, "nodes"), ["", "many", "4", " 5 "]);
  await page.locator(".verdict.match").waitFor();
  const flags = page.getByLabel("Paste your program's flags");
  await expectSteadyTyping(flags, ["--se", "raftctl --seed 1", A.flags, ""]);
  await page.locator(".verdict.match").waitFor();
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
});

test("without a file, Copy stays in place, and a drop keeps an unfinished run's form", async () => {
  const page = await open("#verify?lab=zab&seed=42&nodes=3&rounds=1000&proposals=5");
  const copy = page.getByRole("button", { name: "Copy the expected hash" });
  await copy.waitFor();
  await expectSteadyTyping(field(page, "nodes"), ["many", "4", ""], copy);
  await dropFile(page, "five.bin", FIVE_NODES);
  await page.locator(".intake").getByText("five.bin").waitFor();
  await page.getByRole("status").getByText("nodes is missing").waitFor();
  expect(page.url()).not.toContain("lab=");
  await page.keyboard.type("5");
  await page.locator(".verdict.match").waitFor();
  await page.goBack();
  await page.reload();
  await page.getByText("nodes is missing").waitFor();
  expect(await field(page, "seed").inputValue()).toBe("42");
});

test("on a phone, a drop below the form leads to the verdict, or to its refusal", async () => {
  const page = await open("#verify?lab=zab&seed=42&nodes=5&rounds=1000&proposals=5");
  await page.setViewportSize(PHONE);
  await page.locator(".expected-hash").waitFor();
  await page.locator(".dropzone").scrollIntoViewIfNeeded();
  await dropFile(page, "empty.bin", new Uint8Array());
  const refusal = page.getByRole("alert").getByText("empty.bin is empty");
  await expect.poll(async () => (await refusal.boundingBox()).y).toBeGreaterThan(0);
  await page.locator(".dropzone").scrollIntoViewIfNeeded();
  await dropFile(page, "five.bin", FIVE_NODES);
  await page.locator(".result:focus .verdict.match").waitFor();
  expect(await page.evaluate(() => scrollY)).toBe(0);
});

test("a screen reader hears only the result of the finished text", async () => {
  const page = await open("#verify?lab=zab&scenario=A");
  await dropFile(page, "five.bin", FIVE_NODES);
  await page.getByRole("button", { name: "change" }).click();
  await page.getByLabel("Paste your program's flags").fill("-");
  await settled(page);
  const results = await recordTexts(page, ".verify > [aria-live]");
  // Send all keystrokes in one task, so that no pause can come between them.
  await page.locator("textarea").evaluate((textarea: HTMLTextAreaElement, flags) => {
    for (let length = 1; length <= flags.length; length++) {
      textarea.value = flags.slice(0, length);
      textarea.dispatchEvent(new Event("input"));
    }
  }, "--seed 42 --nodes 5 --rounds 1000 --proposals 5");
  await page.locator(".verdict.match").waitFor();
  const heard = (await results()).filter((text) => text.trim() !== "");
  expect(heard).toEqual([expect.stringMatching(/^Match\./)]);
  expect(await page.getByRole("alert").count()).toBe(0);
});

test("the field for the last tick always shows the tick that applies", async () => {
  const page = await open("#verify?lab=zab&scenario=A");
  const [after, flags] = [field(page, "after tick"), page.getByLabel("Paste your program's flags")];
  await after.fill("9");
  for (const [text, tick] of [
    [`${A.flags} --dump-after 50`, "50"],
    [A.flags, "9"],
  ]) {
    await flags.fill(text);
    await page.locator(".expected-hash", { hasText: `after tick ${tick}` }).waitFor();
    expect([await after.inputValue(), await after.isEnabled()]).toEqual([tick, tick === "9"]);
  }
});
