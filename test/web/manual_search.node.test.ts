import type { Page } from "playwright-core";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { manualSections } from "../../src/build/manual_sources.ts";
import type { ManualEntry } from "../../src/report/links/manual_entry.ts";
import { createManualSearch, type ManualSearch } from "../../src/web/search/ranking.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { context, ORACLE, openUrl } from "./pages.ts";

const INDEX_URL = /\/assets\/manual-\w+\.json/;

const fetchText = async (path: string) => (await fetch(ORACLE + path)).text();
const inputOf = (page: Page) => page.getByRole("combobox", { name: "Search the manual" });
const waitForStatus = (page: Page, hasText: string) =>
  page.getByRole("status").filter({ hasText }).waitFor();

async function searchFor(page: Page, query: string): Promise<void> {
  await inputOf(page).fill(query);
  await waitForStatus(page, `for “${query}”`);
}

describe("the served index", () => {
  let entries: ManualEntry[];
  let search: ManualSearch;

  beforeAll(async () => {
    const [path = ""] = INDEX_URL.exec(await fetchText("/docs")) ?? [];
    entries = JSON.parse(await fetchText(path));
    search = await createManualSearch(entries);
  });

  test("has exactly one entry for each served heading, with its anchor", async () => {
    const urls: string[] = [];
    for (const { address } of manualSections().flatMap(({ pages }) => pages)) {
      const headings = (await fetchText(address)).matchAll(/<h\d[^>]* id="([^"]+)"/g);
      for (const [, anchor] of headings) urls.push(`${address}#${anchor}`);
    }
    expect(urls.length).toBeGreaterThan(300);
    expect(entries.map(({ url }) => url)).toEqual(urls);
  });

  test("has plain text, without tags or entities", () => {
    const text = JSON.stringify(entries);
    expect(text).toContain("last_committed <= last_zxid");
    expect(text.match(/&#?\w+;|<\/(code|span|a|td)>/g)).toBeNull();
  });

  test.each([
    ["--known-failing", "/docs/ci#known-failures"],
    ["--known", "/docs/ci#known-failures"],
    ["known-failing", "/docs/reference/commands#assay-exam"],
    ["known failing", "/docs/ci#known-failures"],
    ["--dump", "/specification/contract#flags"],
    ["last_zxid", "/specification/zab#names"],
    ["lastZxid", "/specification/zab#names"],
    ["voted_for", "/specification/raft#node-state"],
    ["heal", "/docs/recovery#kv-heal-and-truncate_and_replay"],
    ["429", "/docs/reference/errors#error-codes"],
    ["413", "/docs/reference/errors#error-codes"],
    ["miniflare", "/docs/local#from-a-javascript-test"],
    ["minifalre", "/docs/local#from-a-javascript-test"],
    ["splitm", "/specification/kernel#splitmix64"],
    ["installing", "/docs/start#install"],
    ["GitHub Actions", "/docs/ci#the-github-action"],
    ["assay diff", "/docs/reference/commands#assay-diff"],
    ["/v1/diff", "/docs/reference/http#post-v1diff"],
    ["exit code timeout", "/docs/reference/commands#exit-codes"],
    ["exit code 2", "/docs/reference/commands#exit-codes"],
    ["How do I deploy to Cloudflare?", "/docs/deploy#deploy-an-oracle"],
    ["Hash doesn't match", "/docs/diagnosis#from-a-hash-alone"],
    ["endianness", "/docs/diagnosis#from-a-hash-alone"],
    ["Windows", "/docs/start#install"],
    ["bad-output: the program printed binary data", "/docs/reference/passing#trouble-messages"],
    ["wrong leader", "/docs/course#if-another-node-leads"],
    ["timeout", "/docs/reference/passing#trouble-messages"],
    ["segfault", "/docs/reference/passing#trouble-messages"],
    ["trailing newline", "/docs/reference/passing#trouble-messages"],
    ["json schema test suite", "/docs/json_suites#run-a-conformance-suite"],
    ["protobuf xylophone", "/docs/reference/formats#protobuf"],
  ])("for %s, ranks %s among the first three", (query, url) => {
    const urls = search(query).map(({ entry }) => entry.url);
    expect(urls.slice(0, 3)).toContain(url);
  });

  test.each(["xylophone", "xylophone: zebra", "418", "--", "(.*["])(
    "finds nothing for %s",
    (query) => {
      expect(search(query)).toEqual([]);
    },
  );
});

test("the keyboard can open the search, close it, select a result and follow it", async () => {
  const page = await openUrl(`${ORACLE}/specification/kernel`);
  const options = page.getByRole("option");
  await page.keyboard.type("/v1/diff");
  await waitForStatus(page, "for “v1/diff”");
  await page.keyboard.press("Escape");
  expect(await options.count()).toBe(0);
  for (const [key, position] of [
    ["ArrowDown", 0],
    ["ArrowUp", -1],
    ["ArrowDown", 0],
    ["ArrowDown", 1],
  ] as const) {
    await page.keyboard.press(key);
    const id = await options.nth(position).getAttribute("id");
    expect(await page.getByRole("option", { selected: true }).getAttribute("id")).toBe(id);
    expect(await inputOf(page).getAttribute("aria-activedescendant")).toBe(id);
  }
  const url = await options.nth(1).getAttribute("href");
  await page.keyboard.press("Enter");
  await page.waitForURL(ORACLE + url);
});

test("the results close after Tab, and after a click on one for the same page", async () => {
  const page = await openUrl(`${ORACLE}/docs/ci`);
  await searchFor(page, "dump");
  await page.keyboard.press("Tab");
  expect(await page.locator(".contents :focus").count()).toBe(1);
  expect(await page.getByRole("option").count()).toBe(0);

  await searchFor(page, "--known-failing");
  const option = page.getByRole("option", { name: /^Known failures/ });
  expect(await option.locator("mark").allTextContents()).toEqual(["--known-failing"]);
  await option.click();
  await page.locator("#known-failures:target").waitFor();
  await page.getByRole("combobox", { expanded: false }).waitFor();
});

test("a query stays text", async () => {
  const page = await openUrl(`${ORACLE}/docs`);
  await searchFor(page, '<img src="x"><b>dump</b> &amp;');
  expect(await page.getByRole("option").count()).toBeGreaterThan(0);
  expect(await page.locator("search :is(img, b)").count()).toBe(0);
});

test("the index loads once, on first use, and then answers the latest query", async () => {
  const page = await context.newPage();
  const release = Promise.withResolvers<void>();
  let requestCount = 0;
  await page.route(INDEX_URL, async (route) => {
    requestCount++;
    await release.promise;
    await route.continue();
  });
  await page.goto(`${ORACLE}/docs`, { waitUntil: "networkidle" });
  expect(requestCount).toBe(0);
  await inputOf(page).pressSequentially("xylophone");
  await waitForStatus(page, "Loading");
  release.resolve();
  await waitForStatus(page, "No results for “xylophone”");
  await searchFor(page, "heal");
  expect(requestCount).toBe(1);
});

testRows(1, [
  [404, "[]"],
  [200, "<html>Log in</html>"],
] as const)("a failed load says so, and the next query retries: %i %s", async (status, body) => {
  const page = await context.newPage();
  await page.route(INDEX_URL, (route) => route.fulfill({ status, body }));
  await page.goto(`${ORACLE}/docs`);
  await inputOf(page).focus();
  await waitForStatus(page, "Can't load the search index");
  await page.unrouteAll();
  await searchFor(page, "heal");
});

test("without JavaScript, a page has its text and no search box", async () => {
  const page = await context.browser().newPage({ javaScriptEnabled: false });
  onTestFinished(() => page.close());
  await page.goto(`${ORACLE}/docs`);
  expect(await page.getByRole("heading", { name: "Assay manual" }).isVisible()).toBe(true);
  expect(await page.locator("search").isVisible()).toBe(false);
});

testRows(1, [
  [320, "dark"],
  [390, "light"],
  [1280, "dark"],
  [1280, "light"],
] as const)("results fit in %i pixels, and axe finds nothing: %s", async (width, colorScheme) => {
  const page = await openUrl(`${ORACLE}/docs`);
  await page.setViewportSize({ width, height: 844 });
  await page.emulateMedia({ colorScheme });
  for (const query of ["last_zxid", "q".repeat(100)]) {
    await searchFor(page, query);
    expect((await page.getByRole("status").boundingBox())?.x).toBeGreaterThanOrEqual(0);
    expect(await overflowsWindow(page)).toBe(false);
    expect(await violations(page)).toEqual([]);
  }
});

test("a missing page has the manual's style and its search", async () => {
  const page = await context.newPage();
  expect((await page.goto(`${ORACLE}/docs/nothing`))?.status()).toBe(404);
  await page.getByRole("heading", { name: "Page not found" }).waitFor();
  expect(await page.evaluate(() => getComputedStyle(document.body).margin)).toBe("0px");
  await searchFor(page, "heal");
});
