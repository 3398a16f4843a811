import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFiles, openPage } from "../../scripts/support/browser.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow } from "./axe.ts";
import { copiedBy, paste, settled } from "./page_clock.ts";
import { context, ORACLE, open, openUrl } from "./pages.ts";
import { watchForStrayValues } from "./stray_values.ts";

/** Links and saved reports show everybody the same result. */

const textOf = (part: Locator): Promise<string> => part.innerText();
const verdict = (page: Page) => textOf(page.locator(".verdict").first());

async function answer(path: string): Promise<Buffer> {
  return Buffer.from(await (await fetch(`${ORACLE}/v1/labs/${path}`)).arrayBuffer());
}

type Files = Readonly<Record<string, Uint8Array>>;

const log = ["tick 1", "tick 2", "hp 40", "tick 3"];

testRows<[string, string, () => Promise<Files>, string]>(1, [
  [
    "two texts",
    "The link contains both files",
    async () => ({
      "a.log": Buffer.from(log.join("\n")),
      "b.log": Buffer.from(log.with(2, "hp 39").join("\n")),
    }),
    'line[3] is "hp 39", expected "hp 40"',
  ],
  [
    "a dump that a link can only hold packed",
    "The link contains your dump and points to your local oracle.",
    async () => {
      // A known bug, so that the report needn't wait for a long search.
      const bug = { bug: "role-from-one", variant: 0 };
      return { "dump.bin": dumpWith(scenarioById(zab, "K03"), bug) };
    },
    "node 0, role is ",
  ],
  [
    "a listing",
    "The link contains your file",
    async () => {
      const text = (await answer("zab/events?scenario=A")).toString();
      return { "events.txt": Buffer.from(text.replace('"epoch":1', '"epoch":2')) };
    },
    "line 34, tick 4: wrong event",
  ],
])(
  "the link and the saved report show others the same result: %s",
  async (of, holds, files, said) => {
    // Wrong digests alone don't identify their scenario.
    const page = await open(of === "a listing" ? "#verify?lab=zab&scenario=A" : undefined);
    const content = await files();
    await dropFiles(page, content);
    await page.getByText(holds).waitFor();
    await expect.poll(() => verdict(page)).toContain(said);
    await settled(page);
    const link = await copiedBy(page.getByRole("button", { name: "Copy link" }));
    expect(await copiedBy(page.getByRole("button", { name: "Copy as text" }))).toMatch(
      /^MISMATCH /,
    );

    // The link's server is never contacted, so it may be on another computer.
    const pasted = await open("#suites?lab=kv");
    await pasted.locator(".scenarios").first().waitFor();
    await paste(pasted, link.replace(ORACLE, "https://assay.example"));
    await expect.poll(() => verdict(pasted)).toContain(said);
    await pasted.close();

    // A fresh profile, which has no stored dumps.
    const others = await context.browser()?.newContext({ viewport: { width: 390, height: 844 } });
    if (others === undefined) throw new Error("there is no browser");
    await watchForStrayValues(others);
    const other = await openPage({ context: others }, link);
    await expect.poll(() => verdict(other.page)).toContain(said);
    await other.page.getByText(holds).waitFor();
    expect(await overflowsWindow(other.page)).toBe(false);
    expect({ complaints: other.complaints, elsewhere: other.elsewhere }).toEqual(CALM);
    await others.close();

    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save report" }).click();
    // Opened from disk, so that only the report's own Content-Security-Policy applies.
    const folder = mkdtempSync(join(tmpdir(), "assay-report-"));
    const file = join(folder, "report.html");
    await (await saved).saveAs(file);
    const report = await openUrl(pathToFileURL(file).href);
    await report.setViewportSize({ width: 390, height: 844 });
    await expect.poll(() => verdict(report)).toContain("MISMATCH: ");
    expect(await overflowsWindow(report)).toBe(false);
    const paper = await report.evaluate(() => getComputedStyle(document.body).maxWidth);
    expect(paper).toBe("1000px");
    // The saved report must have no local URLs, which other people couldn't open.
    expect(readFileSync(file, "utf8")).not.toMatch(/127\.0\.0\.1|localhost/);
    if ("dump.bin" in content) {
      const second = report.waitForEvent("download");
      await report
        .getByRole("link", { name: /^Save / })
        .nth(1)
        .click();
      await (await second).saveAs(file);
      expect(readFileSync(file)).toEqual(Buffer.from(content["dump.bin"] as Uint8Array));
    }
    rmSync(folder, { recursive: true });
  },
);

/** Runs in the page. Holds back each search for causes until a `search` event. */
function holdSearches(): void {
  const post = Worker.prototype.postMessage;
  Worker.prototype.postMessage = function (job) {
    if (job.name !== "explain" && !job.input.diagnoses) return post.call(this, job);
    document.body.dataset.searching = "";
    addEventListener("search", () => post.call(this, job), { once: true });
  };
}

const A = scenarioById(zab, "A");
const WRONG_DUMP = dumpWith(A, { bug: "counter-from-zero", variant: 0 });

testRows<[string, string, () => Promise<Files>]>(1, [
  ["a dump", "#verify?lab=zab&scenario=A", async () => ({ "dump.bin": WRONG_DUMP })],
  ["two dumps", "#compare", async () => ({ "a.bin": dumpWith(A), "b.bin": WRONG_DUMP })],
  [
    "an event log",
    "#verify?lab=zab&scenario=A",
    async () => {
      const text = (await answer("zab/events?scenario=A")).toString();
      return { "events.txt": Buffer.from(text.replace('"epoch":1', '"epoch":2')) };
    },
  ],
])("a report can be copied or saved only after the search: %s", async (of, fragment, files) => {
  const page = await open(fragment);
  await page.evaluate(holdSearches);
  await page.locator(".slot, .expected-hash").first().waitFor();
  await dropFiles(page, await files());
  await page.locator("[data-searching]").waitFor();
  const disabled = page.locator(".share :disabled, .folded :disabled");
  expect((await disabled.allTextContents()).map((label) => label.trim())).toEqual([
    "Save report",
    "Copy as text",
    ...(of === "a dump" ? ["Report (JSON)"] : []),
  ]);
  await page.evaluate(() => dispatchEvent(new Event("search")));
  const text = await copiedBy(page.getByRole("button", { name: "Copy as text" }));
  expect(text).toContain(of === "an event log" ? "line 34" : "(counter-from-zero)");
  expect(await disabled.count()).toBe(0);
});

const CALM = { complaints: [], elsewhere: [] };

test("the web UI says if a link is truncated, or if a run log is too large for a link", {
  tags: "deep",
}, async () => {
  const cut = await open("#verify?lab=zab&scenario=A&files=q1bKTS0uTkxPVbJSSg");
  await cut.getByText("The file in this link can't be read").waitFor();
  const noise = Array.from(
    { length: 1000 },
    (_, i) => `${i} ${createHash("sha256").update(`${i}`).digest("hex")}`,
  );
  const page = await open("#verify?lab=zab&scenario=A");
  await dropFiles(page, { "digests.txt": Buffer.from(noise.join("\n")) });
  await page.getByText("Your file is too large for a link").waitFor();
  expect(await page.getByRole("button", { name: "Copy link" }).count()).toBe(0);
});
