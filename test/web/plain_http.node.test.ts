import { readFileSync } from "node:fs";
import { chromium } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { dropFile, dropFiles, launchOptions } from "../../scripts/support/browser.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { ORACLE } from "./pages.ts";
import { watchForStrayValues } from "./stray_values.ts";

/** Opens the web UI under `host`, in a browser of its own. `urls` collects what it loads. */
async function openUnder(host: string) {
  const { hostname, port } = new URL(ORACLE);
  const options = launchOptions();
  const rules = [`--host-resolver-rules=MAP ${host} ${hostname}`, "--no-proxy-server"];
  const browser = await chromium.launch({ ...options, args: [...options.args, ...rules] });
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await watchForStrayValues(page.context());
  const urls: string[] = [];
  page.context().on("request", (request) => urls.push(request.url()));
  page.setDefaultTimeout(60_000);
  await page.goto(`http://${host}:${port}/`, { waitUntil: "networkidle" });
  const dump = dumpWith(scenarioById(zab, "A"), { bug: "counter-from-zero", variant: 0 });
  const checkWrongDump = async () => {
    await dropFile(page, "zab-A.bin", dump);
    await page.getByText("last_zxid.counter").first().waitFor();
  };
  return { page, urls, checkWrongDump };
}

const isFallback = (url: string) => url.includes("/sha2-");

test("over plain HTTP, the page copies commands and reports on a dump", async () => {
  const { page, urls, checkWrongDump } = await openUnder("assay.test");
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  const button = page.getByRole("button", { name: "the commands for CI" });
  await button.click();
  expect(await button.evaluate((element) => element === document.activeElement)).toBe(true);
  await page.evaluate(() =>
    addEventListener(
      "paste",
      (event) => {
        document.title = event.clipboardData.getData("text/plain");
        event.stopImmediatePropagation();
      },
      { capture: true, once: true },
    ),
  );
  await page.keyboard.press("ControlOrMeta+V");
  await expect.poll(() => page.title()).toMatch(/^curl .* --max-redirs 0 http:.* && ORACLE=/);
  await checkWrongDump();
  expect(urls.some(isFallback)).toBe(true);
  expect(await page.getByRole("alert").allTextContents()).toEqual([]);
});

test("a hosted page saves the files and their link only in a report on a built-in lab", {
  tags: "deep",
}, async () => {
  const { page } = await openUnder("assay.test");
  const save = async (button: string) => {
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: button }).click();
    return readFileSync(await (await download).path(), "utf8");
  };
  const heldBy = async (a: Uint8Array, b: Uint8Array, field: string) => {
    await dropFiles(page, { a, b });
    await page.locator(".verdict", { hasText: field }).first().waitFor();
    await page.getByRole("button", { name: "Copy link" }).waitFor();
    await page.locator("details.folded").evaluate((details) => details.setAttribute("open", ""));
    const [html, json] = [await save("Save report"), await save("Report (JSON)")];
    expect(html).toContain(field);
    return [html.includes(";base64,"), html.includes("files="), json.includes("files=")];
  };
  await page.getByRole("link", { name: "Compare", exact: true }).first().click();
  await page.getByLabel(/file A/).waitFor({ state: "attached" });
  const own = [Buffer.from('{"score": 1}'), Buffer.from('{"score": 2}')] as const;
  expect(await heldBy(...own, "score")).toEqual([false, false, false]);
  const A = scenarioById(zab, "A");
  const wrong = dumpWith(A, { bug: "counter-from-zero", variant: 0 });
  expect(await heldBy(dumpWith(A), wrong, "counter")).toEqual([true, true, true]);
});

test("on localhost, the page uses WebCrypto", async () => {
  const { urls, checkWrongDump } = await openUnder("localhost");
  await checkWrongDump();
  expect(urls.filter(isFallback)).toEqual([]);
});
