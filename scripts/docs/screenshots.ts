/**
 * Takes screenshots of the web UI in Chromium, for checking by eye: every state in light, dark and
 * forced colours, at desktop and phone sizes. They go to build/screenshots, and the manual's go to
 * docs/images. Arguments filter by name: `explore dark` takes only the screenshots whose names
 * contain both words. No test compares the images, because fonts differ between machines.
 */
import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { PROJECT_ROOT, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { dropFile, dropFiles, openPage, startBrowser } from "../support/browser.ts";
import { writeComparisonPage } from "./comparison_page.ts";

const SCREENSHOTS_FOLDER = join(PROJECT_ROOT, "build/screenshots");
const IMAGES = join(PROJECT_ROOT, "docs/images");

/** In CSS pixels. */
const WINDOWS = [
  { width: 1280, height: 900 },
  { width: 390, height: 844 },
] as const;
const SCHEMES = {
  light: { colorScheme: "light", forcedColors: "none" },
  dark: { colorScheme: "dark", forcedColors: "none" },
  forced: { colorScheme: "dark", forcedColors: "active" },
} as const;
/** Screenshots of longer pages are cropped to this height. */
const MAX_HEIGHT = 4000;

interface State {
  /** The fragment of the page's URL. */
  readonly address: string;
  /** Brings the page into this state, and waits until it is visible. */
  reach(page: Page): Promise<void>;
}

const oracle = await startOracle();
const browser = await startBrowser();

async function dumpOf(scenario: string): Promise<Uint8Array> {
  const url = `${oracle.url}/v1/labs/zab/expected?scenario=${scenario}&format=dump`;
  return new Uint8Array(await (await fetch(url)).arrayBuffer());
}
const [dumpA, dumpB, dumpD] = [await dumpOf("A"), await dumpOf("B"), await dumpOf("D")];
/** A ZAB that proposes nothing writes this dump in scenario A too. */
const dumpC = await dumpOf("C");

const waitFor = (selector: string) => (page: Page) => page.locator(selector).first().waitFor();
const dropDump =
  (dump: Uint8Array, selector = ".why[aria-busy=false]") =>
  async (page: Page) => {
    await dropFile(page, "dump.bin", dump);
    await waitFor(selector)(page);
  };
const pasteText = (text: string, selector: string) => async (page: Page) => {
  await page.getByLabel("Paste your flags").fill(text);
  await waitFor(selector)(page);
};
const [hashA, hashB, wrongHash] = [dumpA, dumpB, dumpA.with(29, 4)].map((dump) =>
  hash("sha256", dump),
);
const LONG_LOG = Object.entries({ A: dumpA, B: dumpB, C: dumpC, D: dumpD })
  .map(
    ([id, dump]) => `=== RUN   TestHashes/${id}
    zab_test.go:28: starting the cluster
    zab_test.go:41: got ${hash("sha256", dump.with(29, 4))}, want ${hash("sha256", dump)}
--- FAIL: TestHashes/${id} (0.04s)
`,
  )
  .join("");
/** Cuts node 4 off from all others in both directions. */
const OUTAGE = [0, 1, 2, 3].flatMap((other) => [`700,1500,4,${other}`, `700,1500,${other},4`]);

const STATES: Readonly<Record<string, State>> = {
  "verify-empty": { address: "", reach: waitFor(".welcome") },
  "verify-flags": {
    address: "",
    reach: pasteText("--seed 5 --nodes 3 --rounds 700 --proposals 4", ".expected-hash"),
  },
  "verify-log": {
    address: "",
    reach: pasteText(`zab_test.go:41: got ${wrongHash}, want ${hashA}`, ".why[aria-busy=false]"),
  },
  "verify-log-choices": {
    address: "",
    reach: pasteText(
      `scenario A\nrust: ${hashA}\ngo: ${wrongHash}\nscenario B\nrust: ${hashB}\ngo: ${hashB}`,
      ".hash-choices",
    ),
  },
  "verify-log-constant": {
    address: "",
    reach: pasteText(`zab_test.go:41: got ${hashA}, want ${wrongHash}`, ".hash-choices"),
  },
  "verify-log-failures": { address: "", reach: pasteText(LONG_LOG, ".why[aria-busy=false]") },
  "verify-log-restored": {
    address: "",
    async reach(page) {
      await pasteText(LONG_LOG, ".failures")(page);
      await page.goBack();
      await page.getByRole("button", { name: "Check this text" }).waitFor();
    },
  },
  "verify-log-expected": {
    address: "",
    reach: pasteText(`test.cc:4: Assertion \`h == "${hashA}"' failed.`, ".hash-choices"),
  },
  "verify-run": { address: "#verify?lab=zab&scenario=A", reach: waitFor(".expected-hash") },
  "verify-short-listing": {
    address: "",
    reach: pasteText(
      `00000000: ${Buffer.from(dumpA.subarray(0, 40)).toString("hex").replace(/.{4}/g, "$& ")}`,
      ".result .verdict",
    ),
  },
  "verify-example": {
    address: "",
    async reach(page) {
      await page.getByRole("button", { name: "Example A ZAB with a bug" }).click();
      await waitFor("a.way")(page);
    },
  },
  "verify-recognised": { address: "", reach: dropDump(dumpB.with(900, 0x77), ".question") },
  "verify-unfinished": {
    address: "",
    async reach(page) {
      await dropDump(dumpB.with(900, 0x77), ".question")(page);
      await page.getByLabel("Scenario").selectOption("other flags…");
      await waitFor(".run-status p")(page);
    },
  },
  "verify-no-dump": { address: "", reach: dropDump(new Uint8Array(64), ".browser") },
  "verify-known-bug": {
    address: "#verify?lab=zab&scenario=D",
    reach: dropDump(dumpD.slice().fill(0, 33, 41), "a.way"),
  },
  "verify-unknown": {
    address: "#verify?lab=zab&scenario=B",
    reach: dropDump(dumpB.with(900, 0x77).with(1700, 1)),
  },
  "verify-insertion": {
    address: "#verify?lab=zab&scenario=B",
    reach: dropDump(Uint8Array.from([...dumpB.subarray(0, 45), 7, 7, ...dumpB.subarray(45)])),
  },
  "verify-other-scenario": {
    address: "#verify?lab=zab&scenario=D",
    reach: dropDump(dumpB),
  },
  "verify-digests": {
    address: "#verify?lab=zab&scenario=D",
    async reach(page) {
      const digests = (await (await fetch(`${oracle.url}/v1/labs/zab/digests?scenario=D`)).text())
        .split("\n")
        .map((line, i) => (i < 40 ? line : line.replace(/^(\d+ )./, "$10")));
      await dropFile(page, "digests.txt", new TextEncoder().encode(digests.join("\n")));
      await waitFor(".result .verdict")(page);
    },
  },
  "verify-other-leader": {
    address: "#verify?lab=zab&scenario=A",
    reach: dropDump(dumpA.with(16, 2).with(252, 1)),
  },
  "verify-hash": {
    address: `#verify?lab=zab&scenario=D&sha256=${"0".repeat(64)}`,
    reach: waitFor(".why[aria-busy=false]"),
  },
  "verify-match": {
    address: "#verify?lab=zab&scenario=D",
    reach: dropDump(dumpD, ".verdict.match"),
  },
  "verify-inferred-match": { address: "", reach: dropDump(dumpC, ".verdict.match") },
  "verify-unknown-hash": {
    address: `#verify?sha256=${"0".repeat(64)}`,
    reach: waitFor(".question"),
  },
  "verify-no-scenario": {
    address: "#verify?lab=zab&scenario=B2",
    reach: waitFor(".error"),
  },
  "explore-election": {
    address: `#explore?lab=zab&seed=1&nodes=5&rounds=3000&proposals=12&outage=${OUTAGE.join(",")}`,
    async reach(page) {
      await page.getByRole("button", { name: /Epoch 2:/ }).click();
      await page.waitForFunction(() => /tick=8/.test(location.hash));
      await page.locator(".caption:not(:empty)").waitFor();
    },
  },
  "explore-diagram": {
    address: "#explore?lab=zab&scenario=A&tick=168",
    reach: waitFor(".diagram img"),
  },
  "explore-operations": {
    address: "#explore?lab=kv&scenario=B",
    reach: waitFor(".episodes li"),
  },
  "explore-departure": {
    address: "#explore?lab=raft&scenario=K03&bug=commit-any-term",
    reach: waitFor(".harm a"),
  },
  "explore-other-scenario": {
    address: "#explore?lab=zab&scenario=E&bug=scenario:A",
    reach: waitFor(".side-of-run"),
  },
  "explore-unplugged": {
    address: "#explore?lab=raft&scenario=A&tick=300",
    async reach(page) {
      await page.getByRole("button", { name: "node 1, Leader" }).press("Enter");
      await page.getByRole("button", { name: "Unplug it" }).click();
      await waitFor(".stage .off")(page);
      await page.getByRole("button", { name: /Term 2:/ }).click();
      await page.locator(".caption", { hasText: "election timer expires" }).waitFor();
    },
  },
  "compare-empty": { address: "#compare", reach: waitFor(".slot") },
  "compare-after-mismatch": {
    address: "#verify?lab=zab&scenario=D",
    async reach(page) {
      await dropDump(dumpD.with(29, 4), ".verdict.mismatch")(page);
      await page.getByRole("link", { name: "Compare", exact: true }).click();
      await waitFor(".compare .panes")(page);
    },
  },
  "compare-layout": {
    address: "#compare",
    async reach(page) {
      await page.getByRole("button", { name: "Example Two files" }).click();
      await waitFor(".result .verdict")(page);
    },
  },
  "compare-text": {
    address: "#compare",
    async reach(page) {
      await waitFor(".slot")(page);
      const text = (hp: number) => new TextEncoder().encode(`tick 1\nhp ${hp}\ntick 2\n`);
      await dropFiles(page, { "a.log": text(40), "b.log": text(39) });
      await waitFor(".lines")(page);
    },
  },
  "compare-two": {
    address: "#compare?lab=zab",
    async reach(page) {
      await waitFor(".slot")(page);
      await dropFile(page, "right.bin", dumpD);
      await page.getByText("right.bin, 130 bytes").waitFor();
      await dropFile(page, "wrong.bin", dumpD.with(29, 4));
      await waitFor(".result .verdict")(page);
    },
  },
  "compare-unfinished": {
    address: "#compare",
    async reach(page) {
      await waitFor(".slot")(page);
      await dropFiles(page, { "a.bin": dumpA, "b.bin": dumpC });
      await waitFor(".why[aria-busy=false]")(page);
    },
  },
  suites: { address: "#suites?lab=zab", reach: waitFor(".scenarios") },
};

/** The manual's images: a state, and the vertical range to crop it to. */
const PICTURES = {
  "verify.png": { state: "verify-example", from: 48, height: 750 },
  "departure.png": { state: "explore-departure", from: 48, height: 800 },
} as const;

async function openState(
  state: State,
  scheme: keyof typeof SCHEMES,
  width: number,
  height: number,
) {
  const { page, complaints } = await openPage(browser, "about:blank");
  await page.setViewportSize({ width, height });
  await page.emulateMedia({ ...SCHEMES[scheme], reducedMotion: "reduce" });
  await page.goto(`${oracle.url}/${state.address}`);
  await state.reach(page);
  // The last click may have left the pointer over a row, which highlights it.
  await page.mouse.move(0, 0);
  if (complaints.length > 0) throw new Error(complaints.join("\n"));
  return page;
}

const words = process.argv.slice(2);
const isWanted = (name: string) => words.every((word) => name.includes(word));
try {
  mkdirSync(SCREENSHOTS_FOLDER, { recursive: true });
  for (const { width, height } of WINDOWS) {
    for (const scheme of Object.keys(SCHEMES) as (keyof typeof SCHEMES)[]) {
      for (const [name, state] of Object.entries(STATES)) {
        const file = `${name}-${scheme}-${width}.png`;
        if (!isWanted(file)) continue;
        const page = await openState(state, scheme, width, height);
        const tall = await page.evaluate(() => document.documentElement.scrollHeight);
        await page.screenshot({
          path: join(SCREENSHOTS_FOLDER, file),
          fullPage: true,
          clip: { x: 0, y: 0, width, height: Math.min(tall, MAX_HEIGHT) },
        });
        await page.close();
      }
    }
  }
  for (const [name, { state, from, height }] of Object.entries(PICTURES)) {
    if (!isWanted(`docs/images/${name}`)) continue;
    const [{ width, height: tall }] = WINDOWS;
    const page = await openState(STATES[state] as State, "light", width, tall);
    await page.screenshot({
      path: join(IMAGES, name),
      clip: { x: 0, y: from, width, height },
    });
    await page.close();
  }
  if (isWanted("docs/images/comparison.png")) {
    const { page } = await openPage(
      browser,
      `${pathToFileURL(writeComparisonPage(SCREENSHOTS_FOLDER))}`,
    );
    await page.setViewportSize({ width: 900, height: 640 });
    await page.getByText("plus sign").first().click();
    await page.screenshot({ path: join(IMAGES, "comparison.png") });
  }
} finally {
  await browser.close();
  await oracle.stop();
}
