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
  expect(await page.locator(".asked").innerText()).toContain("Checked as ZAB, scenario A");
  expect(await page.locator(".paste-source code").innerText()).toBe(line);
  expect(await page.locator(".paste-source mark").innerText()).toBe(WRONG);
  await page
    .getByText(`If your program printed ${CORRECT.slice(0, 8)}… instead, the test itself is wrong.`)
    .waitFor();
  expect(await page.locator(".failures").count()).toBe(0);
  expect(await overflowsWindow(page)).toBe(false);
});

testRows(1, PLACES)("a log in %s with only an expected hash offers nothing", async (_, enter) => {
  const page = await open();
  await enter(page, `test.cc:4: Assertion \`h == "${CORRECT}"' failed.`);
  await page.locator(".hash-choices").waitFor();
  expect(await page.locator(".hash-choices").innerText()).toBe(
    "This text has only the expected hash of ZAB, scenario A. If your program printed the expected hash, it may have added a newline or used capitals. Paste your program's command, with the hash that it printed on the next line.",
  );
});

test("a test's differing constant gets no verdict until the user chooses it", async () => {
  const page = await open();
  await intoBox(page, `got ${CORRECT}, want ${WRONG}`);
  expect(await page.locator(".hash-choices p").innerText()).toBe(
    `${CORRECT.slice(0, 8)}… is the correct hash for ZAB, scenario A. The test's constant differs. Assay inferred the scenario; check that it's the one you ran. If the test swaps its arguments, your program printed the marked hash instead.`,
  );
  expect(await page.locator(".verdict").count()).toBe(0);
  await check(page, WRONG);
  await waitForVerdict(page, "byte 29");
});

test("a published hash is offered as another scenario's output, and never becomes a match", async () => {
  const page = await open();
  const other = published(zab, "C").listed?.sha256;
  await intoBox(page, `got ${other}, want ${CORRECT}`);
  await check(page, other);
  await page.getByText("Checked as ZAB, scenario A").waitFor();
  await waitForVerdict(page, "MISMATCH");
  await page.goBack();
  await check(page, other);
  await page.getByText("change", { exact: true }).click();
  await page.getByRole("combobox", { name: "Scenario" }).selectOption("C");
  await waitForVerdict(page, "it may be your test's expected value");
});

test("the keyboard opens each of several failures, and Back restores their text", {
  tags: "deep",
}, async () => {
  const page = await open();
  const log = `got ${WRONG}, want ${CORRECT}\nsecret: got ${WRONG}, want ${B.listed?.sha256}`;
  await intoBox(page, log);
  await waitForVerdict(page, "byte 29");
  await page.reload();
  const second = page.getByRole("button", { name: `B ${WRONG.slice(0, 8)}` });
  await second.press("Enter");
  await page.getByText("Checked as ZAB, scenario B").waitFor();
  expect(await second.and(page.locator("[aria-pressed=true]:focus")).count()).toBe(1);
  expect(await page.locator(".quoted-lines").innerText()).toContain("secret");
  expect(page.url()).not.toContain("secret");
  expect(await violations(page)).toEqual([]);
  await page.goBack();
  await waitForVerdict(page, "byte 29");
  expect(await page.locator(".quoted-lines").innerText()).not.toContain("secret");

  await page.goBack();
  const box = page.getByLabel("a hash to check");
  const submit = page.getByRole("button", { name: "Check this text" });
  await submit.waitFor();
  expect(await box.inputValue()).toBe(log);
  await box.press("End");
  await box.press("Space");
  await settled(page);
  await submit.waitFor();
  expect(page.url()).toBe(`${ORACLE}/`);
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await waitForVerdict(page, "byte 29");
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await settled(page);
  expect(await box.inputValue()).toBe("");
});

test("plain hex is decoded, unlike the same file, and a part of it gets no verdict", async () => {
  const page = await open();
  const plain = (dump: Uint8Array) => Buffer.from(dump).toString("hex").replace(/.{60}/g, "$&\n");
  await intoBox(page, plain(WRONG_DUMP));
  await waitForVerdict(page, "byte 29");
  await page.getByText("Your program itself must write raw bytes.").waitFor();
  await paste(page, `$ ${A.command} --dump | xxd -p\n${plain(DUMP.subarray(0, 150))}`);
  await waitForVerdict(page, "The listing ends early");
  await dropFile(page, "dump.txt", Buffer.from(plain(DUMP)));
  await waitForVerdict(page, "changed in transit");
});

test("the user chooses among several scenarios, also on a result's page", {
  tags: "deep",
}, async () => {
  const page = await open();
  const log = `${B.command}\ngo: ${B.listed?.sha256}\n${A.command}\ngo: ${WRONG}\ncpp: ${CORRECT}`;
  await intoBox(page, log);
  await page.getByText("This text has several scenarios").waitFor();
  expect(await violations(page)).toEqual([]);
  await check(page, WRONG);
  await waitForVerdict(page, "byte 29");
  expect(await page.locator(".paste-source").innerText()).toContain("the test itself is wrong");
  await paste(page, log);
  await page.getByLabel(`Scenario of ${WRONG.slice(0, 8)}`).selectOption({ index: 0 });
  expect(await page.locator(".hash-choices li").count()).toBe(1);
  await check(page, WRONG);
  await page.getByText("Checked as ZAB, scenario B").waitFor();
  await waitForVerdict(page, "MISMATCH");
  expect(await page.locator(".hash-choices").count()).toBe(0);
  expect(await page.locator(".paste-source").innerText()).not.toContain("the test itself is wrong");
});

test("a log's hash is never a match, even after its flags are entered and the page reloads", async () => {
  const own = { seed: "5", nodes: "4", rounds: "400", proposals: "4" };
  const scenario = zab.scenario(new Map(Object.entries(own)));
  const page = await open();
  const texts = await recordTexts(page, "html");
  await paste(page, `want ${hash("sha256", dumpWith(scenario))}`);
  await page.getByText("Which hash did your program print? Paste your program's").waitFor();
  await page.getByText("(the test calls it the expected value)").waitFor();
  await check(page, hash("sha256", dumpWith(scenario)));
  const flags = page.getByLabel("Paste your program's flags");
  await flags.fill(scenario.flags);
  await waitForVerdict(page, "it may be your test's expected value");
  await page.getByText("it may have added a newline").waitFor();
  await settled(page);
  expect((await texts()).filter((text) => /MATCH|Match\./.test(text))).toEqual([]);
  await page.reload();
  await waitForVerdict(page, "it may be your test's expected value");
  await paste(page, `${scenario.command}\n${hash("sha256", dumpWith(scenario))}`);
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
    await home.getByRole("button", { name: `Check as ${id}` }).click();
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
  await page.getByText("only the expected hash of ours, case words").waitFor();
});
