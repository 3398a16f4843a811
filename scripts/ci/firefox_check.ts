/**
 * `node scripts/ci/firefox_check.ts` tries the parts of the web UI that depend most on the browser:
 * files, folders, the clipboard and navigation. The tests in test/web use only Chromium, because
 * Playwright needs its own patched Firefox. Puppeteer drives the installed one.
 */
import { hash } from "node:crypto";
import { once } from "node:events";
import { createServer, request as forward } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Browser, launch, type Page } from "puppeteer-core";
import { writeWhole } from "../../src/build/write_whole.ts";
import { PROJECT_ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { MANUAL } from "../../src/report/links/manual_address.ts";
import { Tally } from "../exam/tally.ts";
import { buildTransfer } from "../support/browser.ts";
import { findExecutable } from "../support/find_executable.ts";

const TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** Keeps the home page open after the click, so that it has time to react to an aborted download. */
const MANUAL_DELAY_MS = 2_000;

function startFirefox(): Promise<Browser> {
  const executablePath = findExecutable(["firefox-esr", "firefox"]);
  if (executablePath === null) {
    throw new Error("Firefox is missing: apt-get install firefox-esr, or any Firefox on the PATH");
  }
  return launch({
    browser: "firefox",
    executablePath,
    defaultViewport: { width: 1280, height: 900 },
    extraPrefsFirefox: {
      // Without DNS or a proxy, Firefox's own services can't reach their hosts.
      "network.dns.disabled": true,
      "network.proxy.type": 0,
    },
  });
}

/** Polls until the text contains `expected`. Throws with the last text if it never does. */
async function waitFor(read: () => Promise<string> | string, expected: string): Promise<void> {
  const deadline = Date.now() + TIMEOUT_MS;
  for (let text = await read(); !text.includes(expected); text = await read()) {
    if (Date.now() > deadline) throw new Error(`expected "${expected}" in ${JSON.stringify(text)}`);
    await sleep(POLL_MS);
  }
}

function waitForText(page: Page, expected: string): Promise<void> {
  // biome-ignore lint/performance/useDomNodeTextContent: only visible text may count.
  return waitFor(() => page.evaluate(() => document.body.innerText), expected);
}

async function fetchDump(oracle: string): Promise<Uint8Array> {
  const response = await fetch(`${oracle}/v1/labs/zab/expected?scenario=D&format=dump`);
  return new Uint8Array(await response.arrayBuffer());
}

async function pressPaste({ keyboard }: Page): Promise<void> {
  const modifier = process.platform === "darwin" ? "Meta" : "Control";
  await keyboard.down(modifier);
  await keyboard.press("v");
  await keyboard.up(modifier);
}

async function checkDump(page: Page, oracle: string): Promise<void> {
  const path = join(PROJECT_ROOT, "build/firefox/dump.bin");
  writeWhole(path, (await fetchDump(oracle)).with(29, 4));
  await page.goto(`${oracle}/#verify?lab=zab&scenario=D`);
  await waitForText(page, "zabctl --seed 1 --nodes 1");
  await (await page.locator("input[type=file]").waitHandle()).uploadFile(path);
  await waitForText(page, "MISMATCH");
  await waitForText(page, "byte 29");
}

async function pasteHash(page: Page, oracle: string): Promise<void> {
  const sha256 = hash("sha256", await fetchDump(oracle));
  await page.goto(oracle);
  await page.click("textarea");
  await page.evaluate((text) => navigator.clipboard.writeText(text), sha256);
  await pressPaste(page);
  await page.waitForSelector(".verdict.match");
}

/** WebDriver can't hand Firefox a real folder, so the folders' entries are imitated. */
async function dropFolders(page: Page, oracle: string): Promise<void> {
  await page.goto(`${oracle}/#compare`);
  await waitForText(page, "Compare two files");
  const transfer = await page.evaluateHandle(buildTransfer, [
    ["old/unit.json", btoa('{"hp": 7}')],
    ["new/unit.json", btoa('{"hp": 8}')],
  ] as const);
  await transfer.evaluate((dataTransfer) => dispatchEvent(new DragEvent("drop", { dataTransfer })));
  await waitForText(page, "old and new");
  await waitForText(page, "hp is 8, expected 7");
}

/** The click comes before the new command is known, so the clipboard is given a promise. */
async function copyAfterEdit(page: Page, oracle: string): Promise<void> {
  await page.goto(oracle);
  await page.type("textarea", "--seed 1 --nodes 3 --rounds 500 --proposals 2");
  await waitForText(page, "proposals=2");
  await page.locator("::-p-xpath(//button[contains(., 'curl command')])").hover();
  await page.keyboard.type("7");
  await page.mouse.down();
  await page.mouse.up();
  // Firefox may ask the user before a script reads the clipboard, so paste it instead.
  const box = await page.evaluateHandle(() =>
    document.body.appendChild(document.createElement("textarea")),
  );
  await waitFor(async () => {
    await box.evaluate((element) => element.select());
    await box.focus();
    await pressPaste(page);
    return box.evaluate(({ value }) => value);
  }, "proposals=27");
}

/** Leaving a page makes Firefox abort its downloads, which must not be taken for a deployment. */
async function followLink(page: Page, oracle: string): Promise<void> {
  const requested: string[] = [];
  const labScript = "/assets/zab-";
  const slowProxy = createServer(async (request, response) => {
    const { url = "", method, headers } = request;
    requested.push(url);
    if (url.startsWith(labScript)) return;
    if (url === MANUAL) await sleep(MANUAL_DELAY_MS);
    forward(oracle + url, { method, headers }, (upstream) => {
      upstream.pipe(response.writeHead(upstream.statusCode ?? 502, upstream.headers));
    })
      .on("error", () => response.destroy())
      .end();
  });
  await once(slowProxy.listen(0, "127.0.0.1"), "listening");
  try {
    await page.goto(`http://127.0.0.1:${(slowProxy.address() as AddressInfo).port}/`);
    // The first input starts the engine, which then waits for the lab's script.
    await page.click("textarea");
    await waitFor(() => requested.join(" "), labScript);
    await page.click(`a[href="${MANUAL}"]`);
    // An evaluation fails while Firefox is between two pages.
    await waitFor(() => page.evaluate(() => location.pathname).catch(String), MANUAL);
  } finally {
    slowProxy.close().closeAllConnections();
  }
}

const CHECKS = {
  "a wrong dump gets its first wrong byte": checkDump,
  "a pasted hash gets its verdict": pasteHash,
  "two dropped folders are compared": dropFolders,
  "Copy right after an edit copies the edited command": copyAfterEdit,
  "a link opens while the engine is still loading": followLink,
};

const tally = new Tally();
const firefox = await startFirefox();
try {
  console.log(await firefox.version());
  const oracle = await startOracle();
  for (const [name, check] of Object.entries(CHECKS)) {
    const page = await firefox.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    const error = await check(page, oracle.url).then(() => null, String);
    await page.close();
    tally.check(error === null, name);
    console.log(error === null ? `ok      ${name}` : `FAILED  ${name}: ${error}`);
  }
  await oracle.stop();
} finally {
  await firefox.close();
}
console.log(`firefox: ${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;
