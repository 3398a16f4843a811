import { execFileSync } from "node:child_process";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { copiedBy } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";

const FLAGS = "--seed 5 --nodes 3 --rounds 700 --proposals 4";
const QUERY = "seed=5&nodes=3&rounds=700&proposals=4";

const ofApi = async (lab: string, query: string) =>
  (await fetch(`${ORACLE}/v1/labs/${lab}/expected?${query}&format=text`)).text();
const copiedHash = (page: Page) =>
  copiedBy(page.getByRole("button", { name: "the expected hash" }));

test("pasted flags give the API's hash, with or without a program in front", async () => {
  const page = await open();
  const field = page.getByLabel("Paste your flags");
  for (const [text, lab, query] of [
    [FLAGS, "zab", QUERY],
    [`./mine run \\\n ${FLAGS} --dump-after 200 > dump.bin`, "zab", `${QUERY}&after=200`],
    [`target/release/raftctl ${FLAGS}`, "raft", QUERY],
  ] as const) {
    await field.fill(text);
    expect(await copiedHash(page)).toBe(await ofApi(lab, query));
    expect(await page.locator(".beyond-course").count()).toBe(1);
  }
  await field.fill("clusterctl workload --seed 5 --ops 90 --keys 7 --scenario partition");
  await page.locator(".error", { hasText: "Key/value store" }).waitFor();
  await page.getByRole("button", { name: "Key/value store" }).click();
  expect(await copiedHash(page)).toBe(await ofApi("kv", "seed=5&ops=90&keys=7&workload=partition"));
  expect(await page.locator(".beyond-course").count()).toBe(0);
});

test("the curl command follows the typed flags, and prints the hash that is shown", async () => {
  const page = await open();
  const field = page.getByLabel("Paste your flags");
  const button = page.getByRole("button", { name: "the curl command for a hash" });
  for (const [text, query] of [
    [`${FLAGS} --partition '0,1,1,0'`, `zab/expected?${QUERY}&partition=0,1,1,0`],
    [`${FLAGS} --dump-after 200 > dump.bin`, `zab/expected?${QUERY}&after=200`],
    ["raftctl --scenario raft/R042", "raft/expected?scenario=R042"],
    [`${kv.program} --scenario B --replica 3 --stop heal`, "replica=3&stop=heal"],
    [`${kv.program} --seed 5 --ops 90 --keys 7 --scenario partition`, "workload=partition"],
  ] as const) {
    await field.fill(text);
    const hash = await copiedHash(page);
    const command = await copiedBy(button);
    expect(command).toContain(query);
    expect(execFileSync("sh", ["-c", command], { encoding: "utf8" })).toBe(hash);
  }
  await field.fill("--seed 5");
  await page.locator(".own-flags .error").waitFor();
  expect(await button.count()).toBe(0);
  await field.fill("");
  await page.locator(".own-flags .error").waitFor({ state: "detached" });
  expect(await button.count()).toBe(0);
});

test("the page shows an error and no hash for wrong flags", async () => {
  const page = await open();
  await page.setViewportSize({ width: 390, height: 844 });
  const field = page.getByLabel("Paste your flags");
  await field.fill(FLAGS);
  await copiedHash(page);
  for (const [text, said] of [
    ["hello", "no flags"],
    [FLAGS.replace("rounds", "rouds"), "did you mean --rounds?"],
    ["--seed 5 --nodes 3 --rounds 700", "--proposals"],
    [FLAGS.replace("5", "'<b>5'"), 'seed is "<b>5"'],
  ] as const) {
    await field.fill(text);
    await expect.poll(() => page.locator(".expected-hash").count()).toBe(0);
    expect(await page.locator(".own-flags .error").innerText()).toContain(said);
  }
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
});

test("a run's page shows its hash, also on the way back from a verdict", async () => {
  const page = await open();
  await page.locator(".hashes a").first().click();
  expect(await copiedHash(page)).toBe(await ofApi("zab", "scenario=A"));
  const own = await open(`#verify?lab=raft&${QUERY}&after=300`);
  await own.getByText(`raftctl ${FLAGS} --dump-after 300 > dump.bin`).waitFor();
  await dropFile(own, "hash.txt", Buffer.from(await copiedHash(own)));
  await own.locator(".verdict.match").waitFor();
  await own.goBack();
  expect(await copiedHash(own)).toBe(await ofApi("raft", `${QUERY}&after=300`));
});

test("an unfinished edit loses no click, focus or Back", async () => {
  const page = await open();
  await page.locator(".hashes a").first().click();
  const field = page.getByLabel("after tick");
  await copiedHash(page);
  await field.fill("300");
  expect(await copiedHash(page)).toBe(await ofApi("zab", "scenario=A&after=300"));
  await field.fill("400");
  expect(await copiedBy(page.getByRole("button", { name: "the command" }))).toContain("after 400");
  await field.fill("soon");
  await field.press("Tab");
  await page.locator(".run-status .error").waitFor();
  expect(await page.locator(".copy.outdated").count()).toBe(2);
  expect(await page.locator("textarea:focus").count()).toBe(1);
  await page.goBack();
  await expect.poll(() => field.inputValue()).toBe("");
  expect(page.url()).toMatch(/scenario=A$/);
  await page.goForward();
  await expect.poll(() => field.inputValue()).toBe("soon");
});

test("after an edit on the home page, Copy stays and copies the new hash", async () => {
  const page = await open();
  const box = page.getByLabel("Paste your flags");
  await box.fill("--scenario A");
  const copy = page.getByRole("button", { name: "Copy the expected hash" });
  const button = await copy.elementHandle();
  await box.fill("--scenario B");
  expect(await copiedBy(copy)).toBe(zab.scenarios[1].sha256);
  expect(await button.evaluate(({ isConnected }) => isConnected)).toBe(true);
});

test("the file button keeps a click while an error moves the button", async () => {
  const page = await open("#verify?lab=zab&seed=1&nodes=3&rounds=100&proposals=1");
  await page.locator(".expected-hash").waitFor();
  const button = page.locator(".dropzone .file");
  await button.hover({ position: { x: 9, y: 2 } });
  const before = await button.boundingBox();
  const chooser = page.waitForEvent("filechooser");
  await page.mouse.down();
  await page.getByLabel("nodes", { exact: true }).fill("many");
  await page.locator(".run-status .error").waitFor();
  expect(await button.boundingBox()).not.toEqual(before);
  await page.mouse.up();
  await chooser;
});
