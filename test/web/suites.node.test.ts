import type { Locator, Page } from "playwright-core";
import { expect, test } from "vitest";
import { zab } from "../../src/labs/zab/index.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { open as openPage } from "./pages.ts";

async function open(lab: string): Promise<Page> {
  const page = await openPage(`#suites?lab=${lab}`);
  // The list of bugs starts collapsed.
  const bug = page.locator(".known-bugs li").first();
  await page.locator(".known-bugs").first().waitFor();
  expect(await bug.isVisible()).toBe(false);
  await page.locator(".known-bugs > summary").first().click();
  await bug.waitFor();
  return page;
}

/** Finds parts with their own scrollbar, which may hide some of their content. */
function scrolling(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll(".suites *")]
      .filter((part) => /auto|scroll/.test(getComputedStyle(part).overflowY))
      .map(({ className }) => String(className)),
  );
}

test("a bug's name opens its description, and links lead to runs with and without the bug", {
  tags: "deep",
}, async () => {
  const page = await open("zab");
  const published = page.getByRole("region", { name: "Scenarios of published" });
  const hrefOf = (link: Locator) => link.getAttribute("href");
  expect(await hrefOf(published.getByRole("link", { name: "Explore B", exact: true }))).toBe(
    "#explore?lab=zab&scenario=B",
  );
  const bug = page.getByRole("listitem").filter({ hasText: "The quorum is one too small" }).first();
  await bug.getByText("quorum-minus-one", { exact: true }).click();
  await bug.getByText("Fix: quorum = nodes/2 + 1").waitFor();
  expect(await violations(page)).toEqual([]);
  await bug.getByRole("link", { name: "A", exact: true }).press("Enter");
  await page.getByRole("heading", { name: /^The bug takes effect in/ }).waitFor();
  await page.getByRole("region", { name: "With the bug", exact: true }).waitFor();
  expect(page.url()).toContain("#explore?lab=zab&scenario=A&bug=quorum-minus-one");
});

test.each([390, 1280])(
  "all suites fit the window, without scrollbars of their own: %i pixels",
  { tags: "deep" },
  async (width) => {
    const page = await open("zab");
    await page.setViewportSize({ width, height: 844 });
    await page.locator(".suite > summary", { hasText: "thorough" }).click();
    const folded = page.locator(".known-bugs:not([open]) > summary");
    while ((await folded.count()) > 0) await folded.first().click();
    await expect
      .poll(() => page.getByRole("link", { name: /^Explore / }).count())
      .toBeGreaterThan(40);
    expect(await scrolling(page)).toEqual([]);
    expect(await overflowsWindow(page)).toBe(false);
    const right = await page
      .locator(".suites a")
      .evaluateAll((links) => Math.max(...links.map((link) => link.getBoundingClientRect().right)));
    expect(right).toBeLessThanOrEqual(width);
  },
);

test("a failed job is reported, without the suites of the previous lab", {
  tags: "deep",
}, async () => {
  const page = await open("zab");
  await page.evaluate(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (job) {
      postMessage.call(this, job.name === "suites" ? { ...job, input: { lab: "gone" } } : job);
    };
  });
  await page.locator(".suites select").selectOption("raft");
  await page.getByRole("alert").getByText("The suites could not be loaded").waitFor();
  expect(await page.locator(".suite").count()).toBe(0);
});

test("Back from a replay returns to the same place", async () => {
  const page = await open("zab");
  const link = page.locator(".known-bugs").first().locator("a[href^='#explore']").last();
  await link.scrollIntoViewIfNeeded();
  const before = await link.boundingBox();
  await link.click();
  await page.locator(".departure-head").waitFor();
  await page.goBack();
  await expect.poll(() => link.boundingBox()).toEqual(before);
});

test("auto comes first, and a fixed suite shows its mutation scores with and without digests", async () => {
  const page = await open("zab");
  expect(await page.locator(".copy code").first().innerText()).toBe(
    "assay exam --lab zab --suite auto --program ./zabctl",
  );
  const { mutation } = zab.suites[0];
  const figures = (await page.locator(".suite > summary").first().innerText()).match(/\d+/g);
  expect(figures?.slice(-3).map(Number)).toEqual([
    mutation?.by_dump,
    mutation?.seen,
    mutation?.by_listing,
  ]);
});

test("a bug that only auto catches says so, with the flags that it needs", {
  tags: "deep",
}, async () => {
  const page = await open("kv");
  const unseen = page.getByRole("region", { name: "that no scenario here catches" }).first();
  const bug = unseen.getByRole("listitem").filter({ hasText: "heal-forgotten" });
  expect(await bug.innerText()).toMatch(
    /The auto suite catches it if your program supports .*--stop/,
  );
});
