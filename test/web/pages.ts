import { type BrowserContext, chromium, type Page } from "playwright-core";
import { expect, inject } from "vitest";
import { openPage, VIEWPORT, type WatchedPage } from "../../scripts/support/browser.ts";
import { holdTime } from "./page_clock.ts";
import { expectNoStrayValues, watchForStrayValues } from "./stray_values.ts";

/** Opens pages on the oracle from browser_setup.ts, with one browser profile per test file. */

export const ORACLE = inject("oracle");

export let context: BrowserContext;
let opened: WatchedPage[] = [];

export async function openContext(): Promise<void> {
  const browser = context?.browser() ?? (await chromium.connect(inject("browser")));
  context = await browser.newContext({ viewport: VIEWPORT });
  context.setDefaultTimeout(60_000);
  await context.addInitScript(holdTime);
  await watchForStrayValues(context);
}

/** Closes a test's pages. Fails if any logged an error, contacted another server or showed a stray value. */
export async function closePages(): Promise<void> {
  const pages = opened;
  opened = [];
  // Close a failed test's pages too, or they would slow down later tests.
  await Promise.all(context.pages().map((page) => page.close()));
  expectNoStrayValues();
  for (const { complaints, elsewhere } of pages) {
    expect({ complaints, elsewhere }).toEqual({ complaints: [], elsewhere: [] });
  }
}

export async function openUrl(url: string): Promise<Page> {
  const watched = await openPage({ context }, url);
  opened.push(watched);
  return watched.page;
}

/** Opens the web UI with a URL fragment, such as `#verify?lab=zab`. */
export const open = (fragment = ""): Promise<Page> => openUrl(`${ORACLE}/${fragment}`);
