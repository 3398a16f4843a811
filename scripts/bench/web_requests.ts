import { once } from "node:events";
import { createServer, request as forward, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { type Browser, chromium, type Page } from "playwright-core";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { findScenario } from "../../src/labs/named_scenarios.ts";
import { bugsOf } from "../../src/labs/parts/bug.ts";
import { dropFile, dropFiles, launchOptions } from "../support/browser.ts";
import { sample } from "./bench_size.ts";

/** Counts what the web UI downloads between an empty cache and its first verdict. */

/** A round ends when the browser has sent no further request for this long. */
const QUIET_MS = 300;

const VERDICT = ".verdict.mismatch";

interface Traffic {
  /** The paths that each round requested. */
  readonly rounds: string[][];
  /** The size of the response bodies, as sent. */
  bytes: number;
}

/**
 * Starts a proxy that holds responses until the browser stops sending requests, and then releases
 * them together. Each release is a round: on a real network, it would cost a round trip.
 */
async function startRoundProxy(oracle: string) {
  const traffic: Traffic = { rounds: [], bytes: 0 };
  const waiting: { readonly path: string; send(): void }[] = [];
  let unanswered = 0;
  let timer: NodeJS.Timeout | undefined;
  const release = () => {
    if (unanswered > 0) return;
    const round = waiting.splice(0);
    traffic.rounds.push(round.map(({ path }) => path));
    for (const { send } of round) send();
  };
  const server = createServer(async ({ url: path = "", method, headers }, response) => {
    unanswered++;
    const upstream = forward(oracle + path, { method, headers }).end();
    const [answer] = (await once(upstream, "response")) as [IncomingMessage];
    const body = await buffer(answer);
    unanswered--;
    const send = () => {
      traffic.bytes += body.length;
      response.writeHead(answer.statusCode as number, answer.headers).end(body);
    };
    waiting.push({ path, send });
    clearTimeout(timer);
    timer = setTimeout(release, QUIET_MS);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { server, traffic, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

/** Opens the URL `home`, and takes a user's steps to get a verdict. */
type Visit = (page: Page, home: string) => Promise<void>;

/** Drops a dump of scenario A with the lab's first protocol bug that changes it. */
export function verifyWrongDump(lab: Lab): Visit {
  return async (page, home) => {
    const scenario = await findScenario(lab, "A");
    const correct = Buffer.from(runScenarioSync(scenario).dump());
    const wrong = bugsOf(lab.bugs, "protocol")
      .map(({ id }) => runScenarioSync(scenario, { bugs: [{ bug: id, variant: 0 }] }).dump())
      .find((dump) => !correct.equals(dump));
    await page.goto(home);
    await dropFile(page, "dump.bin", wrong as Uint8Array);
    const verdict = page.locator(VERDICT);
    const confirm = page.getByRole("button", { name: "Check as scenario A" });
    await verdict.or(confirm).first().waitFor();
    if (await confirm.isVisible()) await confirm.click();
  };
}

export const compareTwoFiles: Visit = async (page, home) => {
  await page.goto(home);
  await dropFiles(page, { "a.json": Buffer.from('{"n":1}'), "b.json": Buffer.from('{"n":2}') });
};

export async function trafficOf(visit: Visit, browser: Browser, oracle: string): Promise<Traffic> {
  const { server, traffic, url } = await startRoundProxy(oracle);
  const page = await browser.newPage();
  page.setDefaultTimeout(180_000);
  try {
    // Take the counts as soon as the verdict appears, because the page goes on loading.
    let counted = traffic;
    await page.exposeFunction("onVerdict", () => {
      counted = structuredClone(traffic);
    });
    await page.addInitScript(`new MutationObserver((_, observer) => {
      if (document.querySelector("${VERDICT}") === null) return;
      observer.disconnect();
      onVerdict();
    }).observe(document, { subtree: true, childList: true, attributes: true })`);
    await visit(page, url);
    await page.locator(VERDICT).first().waitFor();
    return counted;
  } finally {
    await page.close();
    server.close().closeAllConnections();
  }
}

/** With the word `paths`, also lists the requests of each round. */
export async function benchWeb(word?: string): Promise<void> {
  const visits = [
    ...LABS.map((lab) => [`a wrong dump of ${lab.id} A`, verifyWrongDump(lab)] as const),
    ["Compare, two JSON files", compareTwoFiles] as const,
  ];
  const [oracle, browser] = await Promise.all([startOracle(), chromium.launch(launchOptions())]);
  const printRow = (name: string, ...cells: readonly (string | number)[]) =>
    console.log(name.padEnd(28) + cells.map((cell) => String(cell).padStart(10)).join(""));
  try {
    printRow("until the first verdict", "rounds", "requests", "kB");
    for (const [name, visit] of sample(visits)) {
      const { rounds, bytes } = await trafficOf(visit, browser, oracle.url);
      printRow(name, rounds.length, rounds.flat().length, Math.round(bytes / 1000));
      if (word === "paths") for (const paths of rounds) console.log(`  ${paths.join(" ")}`);
    }
  } finally {
    await Promise.all([oracle.stop(), browser.close()]);
  }
}
