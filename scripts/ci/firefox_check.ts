/**
 * `node scripts/ci/firefox_check.ts` tries the web UI's main tasks in Firefox: checking a dump,
 * pasting a hash and following a link. The tests in test/web use only Chromium.
 */
import { hash } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { createServer, request as forward } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PROJECT_ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { MANUAL } from "../../src/report/links/manual_address.ts";
import { Tally } from "../exam/tally.ts";
import { type Firefox, startFirefox } from "../support/firefox.ts";

const TIMEOUT_MS = 60_000;
const POLL_MS = 100;
/** Keeps the home page open after the click, so that it has time to react to an aborted download. */
const MANUAL_DELAY_MS = 2_000;

/** Polls until the text contains `expected`. Throws with the last text if it never does. */
async function waitFor(read: () => Promise<string> | string, expected: string): Promise<void> {
  const deadline = Date.now() + TIMEOUT_MS;
  for (let text = await read(); !text.includes(expected); text = await read()) {
    if (Date.now() > deadline) throw new Error(`expected "${expected}" in ${JSON.stringify(text)}`);
    await sleep(POLL_MS);
  }
}

/** Reads the page's text, or the error if Firefox is between two pages. */
const readPage = (firefox: Firefox) => firefox.evaluate("document.body.innerText").catch(String);

async function fetchDump(oracle: string): Promise<Uint8Array> {
  const response = await fetch(`${oracle}/v1/labs/zab/expected?scenario=D&format=dump`);
  return new Uint8Array(await response.arrayBuffer());
}

async function checkDump(firefox: Firefox, oracle: string): Promise<void> {
  const folder = join(PROJECT_ROOT, "build/firefox");
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, "dump.bin"), (await fetchDump(oracle)).with(29, 4));
  await firefox.open(oracle);
  await firefox.chooseFile("input[type=file]", join(folder, "dump.bin"));
  await waitFor(() => readPage(firefox), "MISMATCH");
  await waitFor(() => readPage(firefox), "byte 29");
}

async function pasteHash(firefox: Firefox, oracle: string): Promise<void> {
  await firefox.open(oracle);
  await firefox.click("textarea");
  await firefox.paste(hash("sha256", await fetchDump(oracle)));
  const readMatch = () => firefox.evaluate("document.querySelector('.verdict.match')?.innerText");
  await waitFor(readMatch, "MATCH");
}

/** Leaving a page makes Firefox abort its downloads, which must not be taken for a deployment. */
async function followLink(firefox: Firefox, oracle: string): Promise<void> {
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
    await firefox.open(`http://127.0.0.1:${(slowProxy.address() as AddressInfo).port}/`);
    // The first input starts the engine, which then waits for the lab's script.
    await firefox.click("textarea");
    await waitFor(() => requested.join(" "), labScript);
    await firefox.click(`a[href="${MANUAL}"]`);
    await waitFor(() => firefox.evaluate("location.pathname").catch(String), MANUAL);
  } finally {
    slowProxy.close().closeAllConnections();
  }
}

const CHECKS = {
  "a wrong dump gets its first wrong byte": checkDump,
  "a pasted hash gets its verdict": pasteHash,
  "a link opens while the engine is still loading": followLink,
};

const tally = new Tally();
const firefox = await startFirefox();
try {
  console.log(`Firefox ${firefox.version}`);
  const oracle = await startOracle();
  for (const [name, check] of Object.entries(CHECKS)) {
    const error = await check(firefox, oracle.url).then(() => null, String);
    tally.check(error === null, name);
    console.log(error === null ? `ok      ${name}` : `FAILED  ${name}: ${error}`);
  }
  await oracle.stop();
} finally {
  await firefox.close();
}
console.log(`firefox: ${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed === 0 ? 0 : 1;
