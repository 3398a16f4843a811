import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { settled } from "./page_clock.ts";
import { context, ORACLE, open } from "./pages.ts";
import { expectNoStrayValues } from "./stray_values.ts";

/** The web UI in a real browser, served by the Worker as it would be deployed. */

async function dumpOf(query: string, lab = "zab"): Promise<Uint8Array> {
  const response = await fetch(`${ORACLE}/v1/labs/${lab}/expected?${query}&format=dump`);
  return new Uint8Array(await response.arrayBuffer());
}

const textOf = (part: Locator): Promise<string> => part.innerText();
const sentence = (page: Page) => page.locator(".verdict");
const current = (page: Page) => page.locator(".current .path");

/** A dump of scenario D with a wrong byte, as in README.md. */
async function wrongCounter(): Promise<Uint8Array> {
  const dump = await dumpOf("scenario=D");
  dump[29] = 4;
  return dump;
}

describe("a dropped event log", () => {
  const eventsOf = async (query: string, lab = "zab"): Promise<string> =>
    (await fetch(`${ORACLE}/v1/labs/${lab}/events?${query}`)).text();
  const row = (page: Page, label: string) =>
    page.locator(".events dt", { hasText: label }).locator("+ dd");
  const drop = (page: Page, text: string) =>
    dropFile(page, "events.txt", new TextEncoder().encode(text));

  test("shows its first wrong event with the rule, or its first invalid line; no server gets it", {
    tags: "deep",
  }, async () => {
    const lines = (await eventsOf("scenario=A")).split("\n");
    const at = lines.findIndex((line) => line.includes('"type":"NewEpoch"'));
    const wrong = lines.with(at, (lines[at] as string).replace('"epoch":1', '"epoch":2'));
    const page = await open("#verify?lab=zab&scenario=A");
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await drop(page, wrong.join("\n"));
    await sentence(page).waitFor();
    await expect
      .poll(() => textOf(sentence(page)))
      .toBe(`MISMATCH Your event log, line ${at + 1}, tick 4: wrong event.`);
    await page
      .getByText("node 2 sends NewEpoch to node 0, but with epoch 2 instead of 1")
      .waitFor();
    await page.locator(".why[aria-busy=false]").waitFor();
    await page.getByText("The wrong lines, compared with the correct run").click();
    await expect.poll(() => textOf(row(page, "expected"))).toContain('NewEpoch {"epoch":1,');
    await expect.poll(() => textOf(row(page, "actual"))).toContain('NewEpoch {"epoch":2,');
    await expect.poll(() => textOf(row(page, "wrong"))).toBe("contents.epoch is 2, expected 1");
    await expect.poll(() => textOf(row(page, "rule"))).toBe('zab.md, "Vote{l}"');
    await page.locator(".read-rule .broken", { hasText: "Broadcast NewEpoch" }).waitFor();
    await page.locator(".events dd", { hasText: "vote_view 0:" }).waitFor();
    await expect.poll(() => textOf(page.locator(".held"))).toContain("events.txt");
    expect(requests.filter((url) => !url.includes("/assets/"))).toEqual([]);
    expect(await violations(page)).toEqual([]);
    await page.getByText("See the correct run at tick 4").click();
    await page.getByRole("heading", { name: /^Tick 4\b/ }).waitFor();
    expect(page.url()).toContain("tick=4");

    await drop(page, '{"kind":"sent","type":"Nonsense"}\n');
    await expect
      .poll(() => textOf(page.locator(".run-status")))
      .toContain('line 1 has type "Nonsense"; expected one of Look');
    expect(page.url()).toContain("#verify");
  });

  test("is compared with the chosen scenario, and a dump replaces it", {
    tags: "deep",
  }, async () => {
    const text = await eventsOf("scenario=B", "kv");
    const page = await open("#verify?lab=kv&scenario=A");
    await drop(page, text);
    await page.locator(".verdict.mismatch").waitFor();
    await page.getByText("change", { exact: true }).click();
    await page.getByLabel("Scenario").selectOption("B");
    await page.locator(".verdict.match").waitFor();
    await expect
      .poll(() => textOf(sentence(page)))
      .toBe("MATCH Your event log: all 2000 lines are correct.");
    await dropFile(page, "dump.bin", await dumpOf("scenario=B", "kv"));
    await page.getByRole("heading", { name: "Your dump is correct" }).waitFor();
    await expect.poll(() => page.locator(".events dd").count()).toBe(0);
  });
});

describe("a dropped dump", () => {
  test("shows its first wrong field; bytes, tree and keys share one selection; no server gets it", async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    await dropFile(page, "dump.bin", await wrongCounter());
    await sentence(page).waitFor();
    await expect
      .poll(() => textOf(sentence(page)))
      .toBe("MISMATCH node 0, last_zxid.counter is 4, expected 5 byte 29 (0x1d)");
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].last_zxid.counter");
    await expect.poll(() => textOf(page.locator(".current"))).toContain("u32le, node 0, from 0x1d");
    await page.getByRole("heading", { name: "Nothing Assay tried explains this dump." }).waitFor();
    const marked = page.locator(".panes .actual .differs");
    await expect.poll(() => textOf(marked)).toBe("04");
    await expect.poll(() => marked.isVisible()).toBe(true);

    // Keys go from difference to difference, and from field to field.
    await dropFile(page, "dump.bin", (await wrongCounter()).with(41, 9));
    await page.locator(".count", { hasText: "1 of 2" }).waitFor();
    await settled(page);
    await page.keyboard.press("n");
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].history_len");
    await page.keyboard.press("n");
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].last_zxid.counter");
    await page.keyboard.press("p");
    await expect.poll(() => textOf(page.locator(".count"))).toBe("Difference 2 of 2");
    await page.locator(".panes").focus();
    await page.keyboard.press("ArrowLeft");
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].last_committed.counter");
    await page.locator("[role=tree]").focus();
    await settled(page);
    await page.keyboard.press("ArrowUp");
    await page.keyboard.press("Enter");
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].last_committed.epoch");

    await page.getByRole("treeitem", { name: /current_epoch/ }).click();
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].current_epoch");
    expect((await page.locator(".expected .selected").allInnerTexts()).join(" ")).toBe(
      "01 00 00 00",
    );
    await page.locator(".actual [data-cell='16']").click();
    await expect.poll(() => textOf(current(page))).toBe("nodes[0].role");
    await expect.poll(() => textOf(page.locator(".item.selected .name"))).toBe("role");
    expect(requests.filter((url) => !url.includes("/assets/"))).toEqual([]);

    await page.getByText("change", { exact: true }).click();
    await page.getByRole("combobox", { name: "Scenario" }).selectOption("other flags…");
    await page.getByRole("textbox", { name: "nodes" }).fill("many");
    await page.getByText('nodes is "many"; expected a decimal integer').waitFor();
    await page.getByRole("textbox", { name: "nodes" }).fill("1");
    await sentence(page).waitFor();
  });

  test("has a gap where bytes are missing, and shows markup as text", {
    tags: "deep",
  }, async () => {
    const dump = await dumpOf("scenario=B");
    const page = await open("#verify?lab=zab&scenario=B");
    const without = Uint8Array.from([...dump.subarray(0, 40), ...dump.subarray(44)]);
    await dropFile(page, "dump.bin", without);
    await sentence(page).waitFor();
    const gaps = page.locator(".panes .actual .gap");
    await gaps.first().waitFor();
    expect((await gaps.allInnerTexts()).join(" ").split(" ")).toEqual(["··", "··", "··", "··"]);
    await expect.poll(() => textOf(sentence(page))).toContain("4 bytes are missing");

    const payload = new TextEncoder().encode("<img src=x onerror=alert(1)>\u0000\u001b[31m");
    dump.set(payload, 60);
    await dropFile(page, "<b>evil</b>.bin", dump);
    await expect.poll(() => textOf(page.locator(".held"))).toBe("<b>evil</b>.bin, 1927 bytes");
    await sentence(page).waitFor();
    await expect.poll(() => page.locator("#page img, .held b b").count()).toBe(0);
  });

  test("opens from a link without moving parts of the page", { tags: "deep" }, async () => {
    const given = await open("#verify?lab=raft&scenario=E");
    await given.getByRole("button", { name: "Example" }).click();
    await given.locator(".finding.reproduces").first().waitFor();
    const page = await open(new URL(given.url()).hash);
    await page.locator(".finding.reproduces").first().waitFor();
    await settled(page);
    const shift = await page.evaluate(() => {
      const observer = new PerformanceObserver(() => {});
      observer.observe({ type: "layout-shift", buffered: true });
      return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
    });
    expect(shift).toBeLessThan(0.02);
  });

  test("hides its bytes until the diagnosis arrives, but not for ever", {
    tags: "deep",
  }, async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    await page.evaluate(() => {
      const post = Worker.prototype.postMessage;
      Worker.prototype.postMessage = function (job) {
        if (job.name !== "explain") post.call(this, job);
      };
    });
    await dropFile(page, "dump.bin", await wrongCounter());
    await sentence(page).waitFor();
    const bytes = page.locator(".why[aria-busy=true] ~ .seen");
    await bytes.waitFor({ state: "attached" });
    expect(await bytes.isVisible()).toBe(false);
    await bytes.evaluate((part) => part.getAnimations()[0].finish());
    expect(await bytes.isVisible()).toBe(true);
  });
});

test.each([
  ["", ".hashes .flags"],
  ["#explore?lab=paxos&scenario=A&tick=300", ".logs.slots"],
])(
  "%j keeps its spacing after other tabs have loaded their styles",
  {
    tags: "deep",
  },
  async (fragment, part) => {
    const page = await open(fragment);
    const stylesAt = async (hash: string, shown: string) => {
      await page.evaluate((to) => location.assign(to), hash || "#verify");
      await page.locator(shown).first().waitFor({ state: "attached" });
      await settled(page);
      return page.locator("main *").evaluateAll((all) =>
        all.map((element) => {
          const { display, margin, padding, flex } = getComputedStyle(element);
          return `${element.getAttribute("class")}: ${[display, margin, padding, flex]}`;
        }),
      );
    };
    const before = await stylesAt(fragment, part);
    await stylesAt("#compare", ".slot");
    await stylesAt("#suites", ".scenarios");
    await stylesAt("#explore?lab=paxos&scenario=A&tick=300", ".stage");
    expect(await stylesAt(fragment, part)).toEqual(before);
  },
);

test("axe finds nothing in the example on a dark phone", { tags: "deep" }, async () => {
  const page = await open();
  await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole("button", { name: "Example A ZAB with a bug" }).click();
  await page.locator(".finding.reproduces").first().waitFor();
  expect(await violations(page)).toEqual([]);
  expect(await overflowsWindow(page)).toBe(false);
});

test("the web UI has a strict Content-Security-Policy", async () => {
  const { headers } = await fetch(ORACLE, { headers: { Accept: "text/html" } });
  const policy = headers.get("Content-Security-Policy") ?? "";
  expect(policy).toContain("default-src 'none'");
  expect(policy).not.toMatch(/unsafe|https?:|\*/);
  expect(headers.get("X-Content-Type-Options")).toBe("nosniff");
  expect(headers.get("Referrer-Policy")).toBe("no-referrer");
});

test.each([
  [200, "/"],
  [429, "/index.html"],
])("if the Worker answers %i, /index.html shows the web UI at %s", async (status, path) => {
  const page = await context.newPage();
  // Cloudflare serves this file without the Worker.
  const body = await (await fetch(ORACLE, { headers: { Accept: "text/html" } })).text();
  await page.route(`${ORACLE}/index.html`, (route) =>
    route.fulfill({ body, contentType: "text/html" }),
  );
  if (status !== 200) await page.route(`${ORACLE}/`, (route) => route.fulfill({ status }));
  await page.goto(`${ORACLE}/index.html#explore?lab=zab&scenario=A`, { waitUntil: "commit" });
  await page.getByRole("button", { name: "Next event" }).waitFor();
  await expect.poll(() => new URL(page.url()).pathname).toBe(path);
});

test("a page test fails if its page shows a stray value", async () => {
  const page = await open();
  for (const text of ["undefined, byte 29", "tick NaN", "[object Object]"]) {
    const reported = context.waitForEvent("console");
    await page.evaluate((stray) => document.body.append(stray), text);
    await reported;
    expect(expectNoStrayValues).toThrow();
  }
});
