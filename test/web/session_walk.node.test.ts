import { randomUUID } from "node:crypto";
import * as fc from "fast-check";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { published } from "../support/scenarios.ts";
import { paste } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";

/** A history entry's expected result, and the scenario for checking its next dump. */
interface Expected {
  readonly shown: string;
  readonly chosen: string | null;
}

const HOME: Expected = { shown: "home", chosen: null };

/** Acts on the page. Returns what it must show, or nothing if it moved to a known entry. */
type Move = (page: Page, before: Expected) => Promise<unknown>;

const dropDump =
  (id: string): Move =>
  async (page, { chosen }) => {
    // The last dump may have had the same verdict, so wait for this one's name.
    const name = `${randomUUID()}.bin`;
    await dropFile(page, name, dumpWith(published(zab, id)));
    await page.locator(".intake").getByText(name).waitFor();
    const run = chosen ?? id;
    return { shown: `${run === id ? "MATCH" : "MISMATCH"} ZAB, scenario ${run}`, chosen };
  };

const goHome: Move = async (page) => {
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  return HOME;
};

const traverse =
  (direction: "back" | "forward"): Move =>
  (page) =>
    page.evaluate(async (to) => {
      const { canGoBack, canGoForward } = navigation;
      if (to === "back" ? canGoBack : canGoForward) await navigation[to]().finished;
    }, direction);

const MOVES: Record<string, Move> = {
  "drop A": dropDump("A"),
  "drop D": dropDump("D"),
  async "drop an empty file"(page, { chosen }) {
    await dropFile(page, "dump.bin", new Uint8Array());
    await page.getByRole("alert").getByText("dump.bin is empty").waitFor();
    return { shown: chosen === null ? "home" : "prompt", chosen };
  },
  async "open the example"(page) {
    await goHome(page, HOME);
    await page.getByRole("button", { name: "Example a ZAB" }).click();
    return { shown: "MISMATCH ZAB, scenario A", chosen: null };
  },
  async "paste a link"(page) {
    await paste(page, `${ORACLE}/#verify?lab=zab&scenario=D`);
    await page.waitForURL(/scenario=D$/);
    return { shown: "prompt", chosen: "D" };
  },
  home: goHome,
  back: traverse("back"),
  forward: traverse("forward"),
  reload: async (page) => void (await page.reload()),
};

function summarize(): string {
  const textOf = (selector: string) => document.querySelector(selector)?.textContent;
  if (textOf(".home") !== undefined) return "home";
  if (textOf(".dropzone") !== undefined) return "prompt";
  return `${textOf(".verdict .mark")} ${textOf(".asked b")}`;
}

test("on a random walk, every history entry keeps its own verdict and chosen run", {
  tags: "deep",
}, async () => {
  const names = fc.constantFrom(...Object.keys(MOVES), "drop A", "drop D", "back", "back");
  const walk = await fc.sample(fc.noBias(names), { seed: 7, numRuns: 30 });
  expect(new Set(walk)).toEqual(new Set(Object.keys(MOVES)));
  const page = await open();
  const currentIndex = () => page.evaluate(() => navigation.currentEntry.index);
  const entries = new Map([[await currentIndex(), HOME]]);
  let expected = HOME;
  for (const [i, name] of walk.entries()) {
    const result = (await MOVES[name](page, expected)) as Expected | undefined;
    expected = result ?? entries.get(await currentIndex());
    const message = walk.slice(0, i + 1).join(", ");
    await expect.poll(() => page.evaluate(summarize), { message }).toBe(expected.shown);
    entries.set(await currentIndex(), expected);
    if (name === "open the example") entries.set((await currentIndex()) - 1, HOME);
  }
});
