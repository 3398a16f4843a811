import { marked } from "marked";
import { expect, test } from "vitest";
import { attachments, manualSections, readSource } from "../../src/build/manual_sources.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { copiedBy } from "./page_clock.ts";
import { ORACLE, openUrl } from "./pages.ts";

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
  // A link to an unserved file is rendered as its path. That must never happen to a manual page.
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

async function findDeadLinks(urls: Iterable<string>): Promise<string[]> {
  const dead: string[] = [];
  for (const url of urls) if (!(await fetch(url, { method: "HEAD" })).ok) dead.push(url);
  return dead;
}

test("every link in the served Markdown works", async () => {
  const stems = manualSections().flatMap(({ pages }) => pages.map((page) => page.stem));
  const urls = new Set<string>();
  for (const stem of stems) {
    const address = `${ORACLE}${stem}.txt`;
    urls.add(`${ORACLE}${stem}.md`);
    marked.walkTokens(marked.lexer(await (await fetch(address)).text()), (token) => {
      if (token.type !== "link" && token.type !== "image") return;
      const { origin, pathname } = new URL(token.href, address);
      if (origin === ORACLE) urls.add(origin + pathname);
    });
  }
  expect(urls).toContain(`${ORACLE}/docs/examples/action.yml.txt`);
  expect(urls).toContain(`${ORACLE}/docs/examples/adapter.go.txt`);
  expect(await findDeadLinks(urls)).toEqual([]);
});

test("the pages that the example workflows mention are served", async () => {
  const examples = [...attachments().keys()].map(readSource).join("\n");
  const paths = examples.match(/\bdocs\/[\w/]+\.md/g) ?? [];
  expect(paths).toContain("docs/course.md");
  expect(await findDeadLinks(paths.map((path) => `${ORACLE}/${path}`))).toEqual([]);
});

test("a copy button copies the commands with this oracle's address, and no output", async () => {
  const page = await openUrl(`${ORACLE}/docs/api`);
  const snippet = page.locator(".snippet:has(.output .oracle)").first();
  const commands = (await snippet.locator("pre").innerText()).match(/(?<=^\$ ).*/gm);
  const copied = await copiedBy(snippet.getByRole("button"));
  expect(copied.split("\n")).toEqual(commands);
  expect(copied).toContain(`${ORACLE}/v1/`);
});

test.each([
  [true, "Copied"],
  [false, "Can't copy. Select the text instead."],
])(
  "without the Clipboard API, the button copies a selection (allowed: %s)",
  async (isAllowed, name) => {
    const page = await openUrl(`${ORACLE}/docs/reference/commands`);
    await page.evaluate((result) => {
      Object.defineProperty(navigator, "clipboard", { value: undefined });
      document.execCommand = () => {
        document.title = String(getSelection());
        return result;
      };
    }, isAllowed);
    await page.getByRole("button", { name: "Copy" }).first().press("Enter");
    await page.getByRole("button", { name }).and(page.locator(":focus")).waitFor();
    expect(await page.title()).toBe("assay --help");
  },
);

test("a runbook's short anchor scrolls to its heading, and adds no paragraph", async () => {
  const page = await openUrl(`${ORACLE}/docs/reference/runbooks#kv`);
  const heading = page.locator("h2:has(> #kv)");
  await expect.poll(async () => Math.abs((await heading.boundingBox())?.y ?? 100)).toBeLessThan(16);
});

test.each([
  ["/docs/", "/docs"],
  ["/docs/reference/", "/docs/reference"],
  ["/docs/deploy.html", "/docs/deploy"],
  ["/docs/course.md", "/docs/course.txt"],
  ["/specification/", "/specification"],
  ["/specification/README", "/specification"],
])("%s is the same as %s", async (alias, path) => {
  const [expected, actual] = await Promise.all([fetch(ORACLE + path), fetch(ORACLE + alias)]);
  expect(actual.status).toBe(200);
  expect(await actual.text()).toBe(await expected.text());
});

test.each(["/docs/none", "/docs/none.md", "/docs/reference/none.txt", "/docs/images"])(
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

test.each([
  ["text/html", '<a href="/docs">'],
  ["*/*", '"detail"'],
])("a missing page is a 404 for a client that accepts %s", async (Accept, text) => {
  const response = await fetch(`${ORACLE}/docs/nothing`, { headers: { Accept } });
  expect([response.status, await response.text()]).toEqual([404, expect.stringContaining(text)]);
});
