import { hash } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { published } from "../support/scenarios.ts";
import { unfinishedDump } from "../support/unfinished_zab.ts";
import { violations } from "./axe.ts";
import { paste, settled } from "./page_clock.ts";
import { open } from "./pages.ts";

const A = published(zab, "A");
const CORRECT = hash("sha256", dumpWith(A));
const WRONG = hash("sha256", dumpWith(A, { bug: "counter-from-zero", variant: 0 }));
const TRANSCRIPT = `$ ./mine ${A.flags}\r\n${WRONG}dev@host:~$ `;

const fieldOf = (page: Page) => page.getByLabel("a hash to check");

testRows(3, [
  ["alone", (page: Page) => fieldOf(page).fill(WRONG.toUpperCase()), true],
  ["below its command", (page: Page) => fieldOf(page).fill(TRANSCRIPT), false],
  ["outside the field", (page: Page) => paste(page, TRANSCRIPT), false],
  ["typed", (page: Page) => fieldOf(page).pressSequentially(`--scenario A\n${WRONG}`), false],
] as const)("a wrong hash gets its wrong byte: %s", async (_, enter, isInferred) => {
  const page = await open();
  await page.setViewportSize({ width: 390, height: 600 });
  await enter(page);
  await page.locator(".verdict", { hasText: "byte 29" }).waitFor();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  expect(await page.getByRole("button", { name: "Confirm" }).count()).toBe(isInferred ? 1 : 0);
  await page.goBack();
  await page.getByRole("button", { name: "Check this text" }).waitFor();
  await settled(page);
  expect((await fieldOf(page).inputValue()).toLowerCase()).toContain(WRONG);
});

test("the command decides the scenario, even if the hash is correct in another", async () => {
  const page = await open();
  await fieldOf(page).fill(`${A.command}\n${published(zab, "C").listed?.sha256}`);
  await page.locator(".verdict.mismatch").waitFor();
  await page.getByText("didn't finish").first().waitFor();
  await paste(page, CORRECT);
  await page.locator(".verdict.match").waitFor();
  expect(await page.getByRole("button", { name: "Confirm" }).count()).toBe(0);
});

test("a table row is a lookup, and an invalid command gets no verdict", async () => {
  const page = await open();
  await fieldOf(page).fill(`A\t${A.flags}\t${WRONG}`);
  expect(await page.locator(".expected-hash code").innerText()).toBe(CORRECT);
  for (const [text, error] of [
    [`${A.command} --partiton 0,1\n${CORRECT}`, "did you mean --partition?"],
    [`${A.command.replace("42", "'<b>'")}\n${CORRECT}`, 'seed is "<b>"'],
  ]) {
    await fieldOf(page).fill(text);
    expect(await page.locator(".own-flags .error").innerText()).toContain(error);
  }
});

test("an unrecognised hash needs only its scenario", async () => {
  const page = await open();
  await fieldOf(page).fill(hash("sha256", unfinishedDump(A, 4, 2)));
  expect(await page.locator(".question").innerText()).not.toContain("--dump");
  expect(await page.locator(".verdict.mismatch").count()).toBe(0);
  expect(await violations(page)).toEqual([]);
  await page.getByRole("combobox", { name: "Scenario" }).selectOption("A");
  await page.locator(".verdict", { hasText: "byte 17" }).waitFor();
});

test("flags may follow a hash after any pause, because its box stays", async () => {
  const own = zab.scenario(new Map([...A.query, ["proposals", "4"]]));
  const page = await open();
  await fieldOf(page).fill(hash("sha256", dumpWith(own)));
  await page.locator(".question").waitFor();
  await page.keyboard.type(`\n${own.flags}`);
  await page.locator(".verdict.match").waitFor();
  expect(await fieldOf(page).inputValue()).toContain(own.flags);
});

test("the flags box takes a hash, and keeps its command and the focus", async () => {
  const page = await open("#verify?lab=zab&scenario=D");
  const field = page.getByLabel("Paste your program's flags");
  await field.fill(TRANSCRIPT);
  await page.locator(".verdict", { hasText: "byte 29" }).waitFor();
  expect(await page.locator("textarea:focus").inputValue()).toBe(`$ ./mine ${A.flags}`);
  await page.keyboard.insertText(`\n${CORRECT}`);
  await page.locator(".verdict.match").waitFor();
});
