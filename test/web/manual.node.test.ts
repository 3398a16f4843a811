import { expect, test } from "vitest";
import { manualSections } from "../../src/build/manual_sources.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { ORACLE, openUrl } from "./pages.ts";

/** The manual that an oracle serves. */

const ADDRESSES = manualSections().flatMap(({ pages }) => pages.map(({ address }) => address));

/** Follows every link and picture from `entry` that stays on the oracle. */
async function crawl(entry: string) {
  const links = new Set([entry]);
  const texts = new Map<string, string | null>();
  for (const link of links) {
    const [address = ""] = link.split("#");
    if (texts.has(address)) continue;
    const response = await fetch(address, { headers: { Accept: "text/html" } });
    const text = await response.text();
    texts.set(address, response.ok ? text : null);
    if (!text.includes('<body class="manual">')) continue;
    for (const [, target = ""] of text.matchAll(/ (?:href|src)="([^"]*)"/g)) {
      const { href, origin } = new URL(target, address);
      if (origin === ORACLE) links.add(href);
    }
  }
  return { links: [...links], texts };
}

test("every page is reachable from /docs, and every link leads to a page and its heading", async () => {
  const { links, texts } = await crawl(`${ORACLE}/docs`);
  expect(ADDRESSES.filter((address) => !texts.has(ORACLE + address))).toEqual([]);
  expect(links.length).toBeGreaterThan(400);
  const dead = links.filter((link) => {
    const [address = "", anchor] = decodeURI(link).split("#");
    const text = texts.get(address);
    return !text || (anchor !== undefined && !text.includes(` id="${anchor}"`));
  });
  expect(dead).toEqual([]);
  // A link to a file that isn't served becomes its path. No page may be such a file.
  const paths = [...texts.values()].flatMap(
    (text) => text?.match(/\(<code[^>]*>[\w/]+\.md</g) ?? [],
  );
  expect(paths).toEqual([]);
});

test("commands have this oracle's address in a browser, and a placeholder elsewhere", async () => {
  const page = await openUrl(`${ORACLE}/docs/api`);
  const commands = (await page.locator("pre").allTextContents()).join("\n");
  expect(commands).toContain(`'${ORACLE}/v1/labs/zab/expected?`);
  expect(commands).not.toMatch(/YOUR_ORACLE|:8787/);
  for (const path of ["/docs/api", "/docs/api.txt"]) {
    const text = await (await fetch(ORACLE + path)).text();
    expect(text).toContain("https://YOUR_ORACLE");
    expect(text).not.toContain("127.0.0.1:8787/");
  }
});

test.each([
  ["/docs/", "/docs"],
  ["/docs/reference/", "/docs/reference"],
  ["/docs/deploy.html", "/docs/deploy"],
  ["/specification/", "/specification"],
  ["/specification/README", "/specification"],
  ["/specification/api", "/docs/api"],
  ["/specification/api.txt", "/docs/api.txt"],
])("%s is the same as %s", async (alias, path) => {
  const [expected, actual] = await Promise.all([fetch(ORACLE + path), fetch(ORACLE + alias)]);
  expect(actual.status).toBe(200);
  expect(await actual.text()).toBe(await expected.text());
});

test.each(["/docs/none", "/docs/reference/none.txt", "/docs/images"])(
  "%s is not found",
  async (path) => {
    expect((await fetch(ORACLE + path)).status).toBe(404);
  },
);

testRows(
  1,
  ADDRESSES.map((path, i) => [path, i % 2 === 0 ? "dark" : "light"] as const),
)("fits on a phone, and axe finds nothing: %s, %s", async (path, colorScheme) => {
  const page = await openUrl(`${ORACLE}${path}`);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme });
  expect(await overflowsWindow(page)).toBe(false);
  expect(await violations(page)).toEqual([]);
  await page.close();
});
