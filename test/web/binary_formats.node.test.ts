import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFiles } from "../../scripts/support/browser.ts";
import { fromHex } from "../support/hex.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { settled } from "./page_clock.ts";
import { open } from "./pages.ts";

/** Pasted bytes and binary formats in the Compare tab, in a real browser. */

const shows = (page: Page, part: string, text: string) =>
  expect.poll(() => page.locator(part).allInnerTexts().then(String)).toContain(text);
const field = (page: Page, letter: string) =>
  page.getByRole("textbox", { name: `Paste ${letter}` });
const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

test("pasted bytes are compared, an error is shown beside its field, and the link stores both inputs", {
  tags: "deep",
}, async () => {
  const page = await open("#compare");
  await field(page, "B").fill("[10 4 300]");
  await shows(page, ".slot:last-child .error", "line 1, column 7: 300 is not a byte");
  await field(page, "A").fill("0a 04 08");
  await field(page, "B").fill("[10 4 9]");
  await shows(page, ".verdict", "MISMATCH B, byte 2 (0x02) is 0x09, expected 0x08");
  await shows(page, ".result", "A from hex, B from numbers");
  await settled(page);

  const other = await open(new URL(page.url()).hash);
  await shows(other, ".verdict", "MISMATCH B, byte 2 (0x02) is 0x09, expected 0x08");
  expect(await field(other, "B").inputValue()).toBe("[10 4 9]");
});

/** {"hp": 7, "x": 1}, and the same with hp 8 and x in two bytes. */
const [RIGHT, WRONG] = ["a2 626870 07 6178 01", "a2 626870 08 6178 1801"];

test("binary formats show a table, their bytes, and other interpretations", {
  tags: "deep",
}, async () => {
  const page = await open("#compare");
  await field(page, "A").fill(RIGHT);
  await field(page, "B").fill(WRONG);
  await page.getByText("Options").click();
  await page.getByLabel("Read as").fill("cbor");
  await page.keyboard.press("Enter");
  await shows(page, ".verdict", "hp is 8, expected 7");
  await page.locator(".folded-bytes summary").click();
  await page.locator(".panes .actual .differs").first().waitFor();
  expect(await violations(page)).toEqual([]);
  await page.setViewportSize({ width: 390, height: 844 });
  await settled(page);
  expect(await overflowsWindow(page)).toBe(false);
  await click(page, "Ignore hp");
  await click(page, "Ignore value spelling");
  await shows(page, ".verdict", "everything that is compared agrees");
  await click(page, "Swap A and B");
  await expect.poll(() => field(page, "A").inputValue()).toBe(WRONG);

  await dropFiles(page, { "a.cbor": fromHex(RIGHT), "b.cbor": fromHex(WRONG).slice(0, -1) });
  await shows(page, ".verdict", "the file can't be read as cbor");
  await shows(page, ".result", "cbor, based on the file name");
  await shows(page, ".differences", "hp");
  await click(page, "Read as bytes");
  await shows(page, ".verdict", "byte 4");

  const [a, b] = [7, 8].map((hp) => Buffer.from(gzipSync(`{"hp": ${hp}}`).toString("base64")));
  await dropFiles(page, { "a.b64": a, "b.b64": b });
  await shows(page, ".result", "they are gzip");
  await click(page, "Read as base64");
  await shows(page, ".verdict", "hp is 8, expected 7");
  await shows(page, ".result", "gzip, based on the first bytes; contents as json");
  await click(page, "Ignore hp");
  await shows(page, ".verdict", "MATCH");
});
