import { hash } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { dropFile, openPage } from "../../scripts/support/browser.ts";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { published } from "../support/scenarios.ts";
import { assetsOf } from "../support/served_copy.ts";
import { xxd } from "../support/xxd.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { paste, recordTexts, settled } from "./page_clock.ts";
import { context, ORACLE, open } from "./pages.ts";

const [A, B] = [published(zab, "A"), published(zab, "B")];
const DUMP = dumpWith(A);
const WRONG_DUMP = dumpWith(A, { bug: "counter-from-zero", variant: 0 });
const [CORRECT, WRONG] = [DUMP, WRONG_DUMP].map((dump) => hash("sha256", dump));

const intoBox = (page: Page, text: string) => page.getByLabel("a hash to check").fill(text);
const PLACES = [
  ["the box", intoBox],
  ["the page", paste],
] as const;
const waitForVerdict = (page: Page, hasText: string | RegExp) =>
  page.locator(".verdict", { hasText }).waitFor();
const check = (page: Page, sha256: string) =>
  page.getByRole("button", { name: `Check ${sha256.slice(0, 8)}` }).click();

testRows(1, PLACES)("a log in %s gets a report that quotes its line as text", async (_, enter) => {
  const page = await open();
  await page.setViewportSize({ width: 390, height: 844 });
  const line = `<b>zab_test.go:41</b>: got ${WRONG}, want ${CORRECT}`;
  await enter(page, `--- FAIL: TestHash\n    ${line}\nFAIL`);
  await waitForVerdict(page, "byte 29");
  expect(await page.locator(".asked summary").innerText()).toContain("Checked as ZAB, scenario A");
  expect(await page.locator(".paste-source code").innerText()).toBe(line);
  expect(await page.locator(".paste-source mark").innerText()).toBe(WRONG);
  expect(await overflowsWindow(page)).toBe(false);
});

test("the user chooses among several scenarios, also on a result's page", async () => {
  const page = await open();
  const log = `${B.command}\ngo: ${B.listed?.sha256}\n${A.command}\ngo: ${WRONG}\ncpp: ${CORRECT}`;
  await intoBox(page, log);
  await page.getByText("This text has several scenarios").waitFor();
  expect(await violations(page)).toEqual([]);
  await check(page, WRONG);
  await waitForVerdict(page, "byte 29");
  await paste(page, log);
  await page.getByLabel(`Scenario of ${CORRECT.slice(0, 8)}`).selectOption({ index: 0 });
  await check(page, CORRECT);
  await page.getByText("Checked as ZAB, scenario B").waitFor();
  await waitForVerdict(page, "MISMATCH");
  expect(await page.locator(".hash-choices").count()).toBe(0);
});

test("a picked hash is never a match, even after its flags are entered and the page reloads", async () => {
  const own = { seed: "5", nodes: "4", rounds: "400", proposals: "4" };
  const scenario = zab.scenario(new Map(Object.entries(own)));
  const page = await open();
  const texts = await recordTexts(page, "html");
  await paste(page, `want ${hash("sha256", dumpWith(scenario))}`);
  const flags = page.getByLabel("Paste your program's flags");
  await flags.fill(scenario.flags);
  await flags.press("Enter");
  await waitForVerdict(page, "it may be your test's expected value");
  await settled(page);
  expect((await texts()).filter((text) => /MATCH|Match\./.test(text))).toEqual([]);
  await page.reload();
  await page.getByRole("button", { name: "My program printed this hash" }).click();
  await page.locator(".verdict.match").waitFor();
});

testRows(1, PLACES)("a listing in %s is decoded, unlike the same file", async (_, enter) => {
  const page = await open();
  await enter(page, xxd(DUMP));
  await page.locator(".verdict.match").waitFor();
  await page.getByText("Assay decoded your hex listing").waitFor();
  await dropFile(page, "dump.txt", Buffer.from(xxd(DUMP)));
  await page.locator(".verdict.mismatch").waitFor();
  await paste(page, xxd(WRONG_DUMP));
  await waitForVerdict(page, "byte 29");
});

test("a listing that ends early gets no cause, unlike a file with its bytes", async () => {
  const page = await open();
  const start = DUMP.subarray(0, 160);
  await paste(page, xxd(start));
  await waitForVerdict(page, "The listing ends early: it has only the first 160 of the 366 bytes");
  await page.reload();
  await waitForVerdict(page, "The listing ends early");
  await settled(page);
  expect(await page.locator(".why, .mark").count()).toBe(0);
  await dropFile(page, "dump.bin", start);
  await waitForVerdict(page, "TRUNCATED");
});

test("the box reads digests and links, and the page reads flags", { tags: "deep" }, async () => {
  const page = await open();
  await intoBox(page, await (await fetch(`${ORACLE}/v1/labs/zab/digests?scenario=D`)).text());
  await page.locator(".verdict.match").waitFor();
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await paste(page, "make: *** [all] Error 2");
  await page.getByRole("alert").filter({ hasText: "Found no flags" }).waitFor();
  await paste(page, `| A | ${A.flags} | ${WRONG} |`);
  expect(await page.locator(".expected-hash code").innerText()).toBe(CORRECT);
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await intoBox(page, "https://assay.example/#suites?lab=raft");
  await page.waitForURL(`${ORACLE}/#suites?lab=raft`);
});

test("a custom lab's text dump stays text, even if it looks like a listing or a log", {
  tags: "deep",
}, async () => {
  const dumps = {
    listing: xxd(DUMP),
    sums: `a: ${WRONG}\nb: ${"1".repeat(64)}\n`,
    words: "one\r\n",
  };
  const cases = Object.entries(dumps).map(([id, text]) => {
    const recorded = {
      flags: `--show ${id}`,
      size_bytes: text.length,
      sha256: hash("sha256", text),
    };
    return [id, recorded] as const;
  });
  const files = new Map([
    ["cases.tsv", cases.map(([id, { flags }]) => `${flags}\t${id}\n`).join("")],
    ["golden/manifest.json", JSON.stringify({ assay: 1, cases: Object.fromEntries(cases) })],
    ...Object.entries(dumps).map(([id, text]) => [`golden/${id}.bin`, text] as const),
  ]);
  const oracle = await startOracle({ labs: assetsOf(files) });
  onTestFinished(() => oracle.stop());
  const openLab = async (fragment = "") =>
    (await openPage({ context }, `${oracle.url}/${fragment}`)).page;

  for (const [id, text] of Object.entries(dumps)) {
    const home = await openLab();
    await (id === "listing" ? intoBox : paste)(home, text);
    await waitForVerdict(home, new RegExp(`^MATCH the pasted text, checked as ours ${id}`));
    const page = await openLab(`#verify?lab=ours&scenario=${id}`);
    await paste(page, text.replace(/[4n]/, "7"));
    await waitForVerdict(page, `MISMATCH the pasted text, checked as ours ${id}`);
  }
  const page = await openLab();
  await page.getByLabel("a hash to check").pressSequentially("half typed");
  await page.locator(".own-flags .error").waitFor();
  const recorded = hash("sha256", dumps.words);
  await paste(page, `got ${WRONG}, want ${recorded}`);
  await waitForVerdict(page, "MISMATCH The hash, checked as ours words");
  await paste(page, `want ${recorded}`);
  await check(page, recorded);
  await page.locator(".verdict.match").waitFor();
});
