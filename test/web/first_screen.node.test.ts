import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import type { Locator, Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { dropFile, dropFiles, VIEWPORT } from "../../scripts/support/browser.ts";
import { INLINE_SCRIPT_HASH } from "../../src/api/http/headers.ts";
import { LABS } from "../../src/labs/index.ts";
import { kv } from "../../src/labs/kv/index.ts";
import { findScenario } from "../../src/labs/named_scenarios.ts";
import { paxos } from "../../src/labs/paxos/index.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { RECOGNISED_SCENARIO } from "../../src/report/dump/sentence.ts";
import { dumpWith } from "../support/bugs.ts";
import { published } from "../support/scenarios.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { copiedBy, paste, recordTexts, settled } from "./page_clock.ts";
import { context, ORACLE, open } from "./pages.ts";

const WRONG = dumpWith(published(raft, "B"), { bug: "heartbeat-no-commit", variant: 0 });

const seen = (of: { innerText(): Promise<string> }): Promise<string> => of.innerText();

const edgesOf = (page: Page, selector: string) =>
  page
    .locator(selector)
    .evaluateAll((parts) => parts.map((part) => part.getBoundingClientRect().toJSON()));

/** Opens a page whose scripts don't load until `run` is called. */
async function openWaiting(): Promise<{ page: Page; run(): void }> {
  const { promise, resolve: run } = Promise.withResolvers<void>();
  const page = await context.newPage();
  await page.route("**/assets/*.js", async (route) => {
    await promise;
    await route.continue();
  });
  await page.goto(ORACLE, { waitUntil: "commit" });
  await page.getByRole("heading").first().waitFor();
  return { page, run };
}

describe("the first screen", () => {
  test("is in the HTML, with the same text that the scripts render", async () => {
    const browser = context.browser();
    if (browser === null) throw new Error("there is no browser");
    const plain = await browser.newContext({ javaScriptEnabled: false });
    const page = await plain.newPage();
    await page.goto(ORACLE);
    const written = await seen(page.locator("#page"));
    await plain.close();
    expect(written).toContain("Find where your program goes wrong");
    expect(written).toContain("your ZAB, key/value store, Raft or Multi-Paxos implementation");
    const { flags, listed } = published(zab, "A");
    expect(written).toContain(`${flags}\n${listed?.sha256}`);
    const scripted = await open();
    await settled(scripted);
    expect(await seen(scripted.locator("#page"))).toBe(
      written.replaceAll("http://127.0.0.1:8787", ORACLE),
    );
  });

  test("loads in two rounds of requests, with less than 80 kB of JavaScript and without zod", async () => {
    const assets: string[] = [];
    const page = await context.newPage();
    page.on("request", (request) => {
      if (request.url().includes("/assets/")) assets.push(request.url());
    });
    await page.goto(ORACLE);
    // Chromium sometimes fires this event even though the pointer hasn't moved.
    await page.dispatchEvent("main", "pointermove");
    await page.waitForLoadState("networkidle");
    const html = await (await fetch(ORACLE, { headers: { Accept: "text/html" } })).text();
    // The HTML names all assets, so the browser can request them at once.
    expect(assets.filter((url) => !html.includes(new URL(url).pathname))).toEqual([]);
    const scripts = assets.filter((url) => url.endsWith(".js"));
    expect(scripts).toContainEqual(expect.stringContaining("/assets/index-"));
    const sizes = scripts.map(
      (url) => gzipSync(readFileSync(`build/web${new URL(url).pathname}`)).length,
    );
    expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThan(80_000);
    const all = globSync("build/web/assets/*.js").map((path) => readFileSync(path));
    expect(all.filter((file) => file.includes("ZodError"))).toEqual([]);
    await page.close();
  });

  test("has a labelled example, which opens even if clicked before the scripts run", async () => {
    const { page, run } = await openWaiting();
    const example = page.getByRole("button", { name: "Example A ZAB with a bug" });
    await example.click();
    run();
    await page.getByText("example.bin, 366 bytes").waitFor();
    await expect
      .poll(() => seen(page.locator(".verdict").first()))
      .toContain("last_zxid.counter is 4, expected 5");
    await page.getByRole("heading", { name: "found Counters begin at 0 instead of 1" }).waitFor();
    const [title, id] = await edgesOf(page, ".causes > .finding > :is(h3, .bug-id)");
    expect(id.left - title.right).toSatisfy((gap) => gap > 0 && gap < 30);
    expect(id.top).toBeLessThan(title.bottom);
    expect(await overflowsWindow(page)).toBe(false);
    await page.locator(".replay .wrong .stage").waitFor();
    await page.locator(".panes .actual .differs").first().waitFor();
    expect(await violations(page)).toEqual([]);
    await page.close();
  });

  test("has the hashes of each lab to copy, and the script that writes all its dumps", {
    tags: "deep",
  }, async () => {
    const page = await open();
    await settled(page);
    for (const { name, scenarios } of LABS) {
      await page.getByRole("button", { name, exact: true }).click();
      const hashes = page.getByRole("list", { name: `Scenarios of ${name}` }).locator("code");
      await expect
        .poll(() => hashes.allInnerTexts())
        .toEqual(scenarios.map((scenario) => scenario.sha256));
    }
    await page.getByRole("button", { name: "Multi-Paxos" }).click();
    const copied = await copiedBy(page.getByRole("button", { name: "the hash of B" }));
    expect(copied).toBe(paxos.scenarios[1]?.sha256);
    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "save dumps.sh" }).click();
    expect(await text(await (await saved).createReadStream())).toContain("save paxos-K04.bin");
    await page.locator(".hashes a").nth(1).click();
    await page.getByText(`${published(paxos, "B").command} --dump > dump.bin`).waitFor();
  });

  test.each([
    [1280, 720],
    [390, 844],
  ])(
    "fits its input area at %i by %i, which grows from six lines up to a limit",
    async (width, height) => {
      const page = await open();
      await page.setViewportSize({ width, height });
      await settled(page);
      const parts = await edgesOf(page, ".labs, .input-area, .examples, .home > section");
      expect(parts.filter(({ top }, i) => top < (parts[i - 1]?.bottom ?? 0))).toEqual([]);
      expect(await page.locator(".home h2").allInnerTexts()).toEqual([
        "Expected hashes",
        "Test in CI",
        "Test locally",
      ]);
      const box = page.getByLabel("Paste your flags");
      const heights: number[] = [];
      for (const lines of [0, 8, 100, 200]) {
        await box.fill("x\n".repeat(lines).trimEnd());
        heights.push(
          await box.evaluate((area) =>
            Math.round(area.clientHeight / Number.parseFloat(getComputedStyle(area).lineHeight)),
          ),
        );
        const [area] = await edgesOf(page, ".input-area");
        expect(area.bottom + (await page.evaluate(() => scrollY))).toBeLessThan(height);
      }
      expect(heights).toEqual([6, 8, heights[3], expect.any(Number)]);
      expect(await overflowsWindow(page)).toBe(false);
    },
  );

  test("leads the keyboard through the labs, the box, the file button and the examples", async () => {
    const page = await open();
    await settled(page);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    for (const control of [
      ...(await page.locator(".labs button").all()),
      page.getByLabel("Paste your flags"),
      page.getByLabel("Choose files"),
      page.getByRole("button", { name: "Example a ZAB" }),
    ]) {
      await page.keyboard.press("Tab");
      expect(await control.and(page.locator(":focus")).count()).toBe(1);
    }
    await page.keyboard.press("Enter");
    await page.getByText("example.bin, 366 bytes").waitFor();
  });

  test("draws a tab's focus ring inside the tab, where the list can't clip it", async () => {
    const page = await open();
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole("link", { name: "Assay", exact: true }).press("Tab");
    const ring = await page.locator("nav :focus-visible").evaluate((tab) => {
      const { outlineWidth, outlineOffset } = getComputedStyle(tab);
      return [outlineWidth, outlineOffset];
    });
    expect(ring).toEqual(["2px", "-2px"]);
  });

  test.each([
    ["More about CI", "SUITE=auto"],
    ["More about local tests", "sh dumps.sh"],
  ])("links to the manual: %s", async (name, words) => {
    const page = await open();
    await page.getByRole("link", { name }).click();
    await page.waitForURL(/\/docs\//);
    await page.getByText(words).first().waitFor();
  });

  test("opens with a tracking parameter, which other clients still can't pass", async () => {
    const page = await open("?utm_source=a&utm_source=b#verify?lab=zab&scenario=A");
    expect(await seen(page.locator(".expected-hash code"))).toBe(
      published(zab, "A").listed?.sha256,
    );
    for (const [path, Accept] of [
      ["/?utm_source=a", "*/*"],
      ["/v1/labs?utm_source=a", "text/html,*/*"],
    ]) {
      expect((await fetch(ORACLE + path, { headers: { Accept } })).status).toBe(400);
    }
  });

  test("shows each hash on one line at 1280 px, even in a wide font", async () => {
    const page = await open();
    await page.getByLabel("Paste your flags").fill(published(zab, "B").flags);
    await page.locator(".expected-hash").waitFor();
    const lineCounts = await page.locator(".hashes code, .expected-hash code").evaluateAll((all) =>
      all.map((code) => {
        // Imitate a browser that doesn't shrink the monospace font.
        code.style.fontSizeAdjust = "none";
        const range = document.createRange();
        range.selectNodeContents(code);
        return range.getClientRects().length;
      }),
    );
    expect(lineCounts).toEqual(Array(zab.scenarios.length + 1).fill(1));
  });

  test("gives the hash for flags that were pasted before the scripts ran", async () => {
    const { page, run } = await openWaiting();
    const { command, listed } = published(raft, "B");
    await page.getByLabel("Paste your flags").fill(command);
    run();
    expect(await seen(page.locator(".expected-hash code"))).toBe(listed?.sha256);
  });

  test("has commands for CI, which fail a wrong program of the chosen lab", async () => {
    const cwd = mkdtempSync(join(tmpdir(), "assay-ci-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    writeFileSync(join(cwd, kv.program), `#!/bin/sh\nprintf ${"0".repeat(64)}\n`, { mode: 0o755 });
    const page = await open();
    await settled(page);
    await page.getByRole("button", { name: kv.name, exact: true }).click();
    const commands = await copiedBy(page.getByRole("button", { name: "the commands for CI" }));
    const { status, stdout } = spawnSync("bash", ["-ec", commands], { cwd, encoding: "utf8" });
    expect([status, stdout]).toEqual([1, expect.stringContaining("0 passed")]);
  });

  test("has an example with two files, whose buttons to share it are in view", {
    tags: "deep",
  }, async () => {
    const page = await open();
    const example = page.getByRole("button", { name: "Example Two files" });
    await example.click();
    await page.getByRole("heading", { name: "go.bin, byte 25: accounts[1].interest" }).waitFor();
    await page.locator(".result").getByText("A division may round toward zero").waitFor();
    const share = await page.getByRole("button", { name: "Save report" }).boundingBox();
    expect((share?.y ?? Infinity) + (share?.height ?? 0)).toBeLessThan(VIEWPORT.height);
  });

  test("redirects old links to the API tab to the API manual", async () => {
    const page = await open();
    await page.goto(`${ORACLE}/#api?lab=kv`);
    await page.waitForURL(`${ORACLE}/docs/api`);
  });

  test("has one inline script, which the Content-Security-Policy allows by its hash", () => {
    const html = readFileSync("src/web/index.html", "utf8");
    const script = html.slice(html.indexOf("<script>") + 8, html.indexOf("</script>"));
    const hash = createHash("sha256").update(script).digest("base64");
    expect(INLINE_SCRIPT_HASH).toBe(`sha256-${hash}`);
  });
});

describe("a dropped file", () => {
  test("is kept until the scripts run, then recognised; the user can change its scenario", async () => {
    const { page, run } = await openWaiting();
    await dropFile(
      page,
      "dump.bin",
      dumpWith(published(raft, "B"), { bug: "role-u32", variant: 0 }),
    );
    await page.getByText("Your file will be checked once the page has loaded.").waitFor();
    const results = await recordTexts(page, ".result");
    run();
    await page.getByText("Checked as Raft, scenario B").waitFor();
    // The id is what `assay bugs` and `assay mutant` take.
    await page.locator(".finding").getByText("role-u32").waitFor();
    // The first difference is reported before the search for a cause ends.
    expect(await results()).toContainEqual(
      expect.stringMatching(/role is 4 bytes wide.*Still searching for the exact/s),
    );
    expect(page.url()).toContain("lab=raft&scenario=B&guess=B&dump_bytes=");
    await page.getByText("change", { exact: true }).click();
    await page.getByLabel("Scenario").selectOption("A");
    await page.getByText("Checked as Raft, scenario A").waitFor();
    await page.getByRole("link", { name: "Assay", exact: true }).click();
    await page.getByRole("heading", { name: "Find where your program goes wrong" }).waitFor();
    await page.close();
  });

  test("from an unknown run is checked once the user has entered its parameters", {
    tags: "deep",
  }, async () => {
    const own = { seed: "5", nodes: "3", rounds: "700", proposals: "4" };
    const page = await open();
    const field = (name: string) => page.getByRole("textbox", { name, exact: true });
    const isFocused = (of: Locator) => of.evaluate((element) => element === document.activeElement);
    await dropFile(page, "own.bin", dumpWith(raft.scenario(new Map(Object.entries(own)))));
    await page.getByRole("heading", { name: "Did you run scenario" }).waitFor();
    await page.waitForFunction(() => !location.hash.includes("scenario="));
    const command = page.getByLabel("Paste your program's flags");
    await expect.poll(() => isFocused(command)).toBe(true);
    expect(await field("nodes").count()).toBe(0);
    await page.getByLabel("Scenario").selectOption("other flags…");
    expect(await field("nodes").inputValue()).toBe("3");
    expect(await violations(page)).toEqual([]);
    for (const [name, value] of Object.entries({ ...own, seed: "5x" })) {
      await field(name).fill(value);
      expect(await page.locator(".verdict.mismatch").count()).toBe(0);
    }
    await page.getByText('seed is "5x"; expected a decimal integer').waitFor();
    expect(await field("seed").getAttribute("aria-invalid")).toBe("true");
    await field("seed").fill("5");
    await page.keyboard.press("Tab");
    expect(await isFocused(field("nodes"))).toBe(true);
    await page.locator(".verdict.match").waitFor();
    expect(await isFocused(field("nodes"))).toBe(true);
    await page.getByText("Checked as Raft, seed 5, 3 nodes, 700 rounds, 4 proposals").waitFor();
    await page.getByRole("button", { name: "close" }).press("Enter");
    await expect.poll(() => isFocused(page.locator(".result"))).toBe(true);
    await page.getByRole("button", { name: "change" }).press("Enter");
    expect(await field("rounds").inputValue()).toBe("700");
    await command.fill("./raft --seed 6 \\\n --nodes=3 --rounds 700 --proposals 4 --dump");
    expect(await page.locator(".verdict").count()).toBe(0);
    await page.locator(".verdict.mismatch").waitFor();
    await command.fill("./raft --seed 6 --fast");
    await page.getByText("raftctl doesn't support --fast").waitFor();
    await expect.poll(() => isFocused(command)).toBe(true);
    await command.fill("./raft --scenario K02");
    await page.getByText("Checked as Raft, scenario K02").waitFor();
  });

  test("is rejected if empty, opened in Compare if from no lab, and checked against a command dropped with it", {
    tags: "deep",
  }, async () => {
    const page = await open();
    await dropFile(page, "dump.bin", new Uint8Array());
    await page.getByRole("alert").getByText("dump.bin is empty").waitFor();
    await dropFile(page, "log.txt", Buffer.from("node 0 term=1\n"));
    await page.getByText("It is text, not a dump of a built-in lab.").waitFor();
    await page.getByRole("link", { name: "Verify" }).click();
    await page.locator(".input-area").waitFor();
    await dropFile(page, "state.bin", new Uint8Array(64));
    await page.getByText("state.bin is loaded. Add a second file to compare it with.").waitFor();
    await expect.poll(() => page.locator("h1:focus").count()).toBe(1);
    await page.getByRole("link", { name: "ZAB" }).waitFor();
    await dropFile(page, "right.bin", new Uint8Array(64).fill(1, 9, 10));
    await page.getByRole("heading", { name: "state.bin, byte 9" }).waitFor();
    // Verify must not lead back here.
    await page.getByRole("link", { name: "Verify" }).click();
    await page.locator(".input-area").waitFor();
    // Imitate slow rendering: the dump is recognised as A before the next frame ends.
    await page.evaluate(() => {
      const start = setTimeout;
      Object.assign(window, { setTimeout: (run: () => void, time = 900) => start(run, time) });
    });
    const dump = dumpWith(published(raft, "A"));
    const command = Buffer.from("raftctl --scenario B --dump > dump.bin\n");
    await dropFiles(page, { "dump.bin": dump, "run.sh": command });
    await page.getByText("Checked as Raft, scenario B").waitFor();
    await page.locator(".verdict.mismatch").waitFor();
  });

  test("whose count contradicts its own bytes is called impossible, not another run", {
    tags: "deep",
  }, async () => {
    const page = await open("#verify?lab=raft&scenario=A");
    await dropFile(page, "dump.bin", dumpWith(published(raft, "A")).with(8, 200));
    const why = page.getByRole("region", { name: "Why" });
    await why.getByRole("heading", { name: "This node_count is impossible" }).waitFor();
    expect(await seen(why)).toContain(
      "The dump can't be parsed with the value 200, but can with 3.",
    );
  });

  test("is recognised as a run log by its first lines", { tags: "deep" }, async () => {
    const page = await open();
    const events = await fetch(`${ORACLE}/v1/labs/paxos/events?scenario=B&until=300`);
    await dropFile(page, "events.txt", new Uint8Array(await events.arrayBuffer()));
    // A log that only ends early may be complete for fewer rounds.
    await page.getByRole("button", { name: "Check as scenario B" }).click();
    await page.getByText("Checked as Multi-Paxos, scenario B").waitFor();
    await page.locator(".verdict").waitFor();
  });

  test("is compared with a second one dropped with it", { tags: "deep" }, async () => {
    const page = await open();
    await dropFiles(page, { "a.bin": Uint8Array.of(1, 2, 3), "b.bin": Uint8Array.of(1, 9, 3) });
    await page.getByRole("heading", { name: "b.bin, byte 1" }).waitFor();
  });

  test("that PowerShell turned into text gets an explanation, and a command that avoids it", {
    tags: "deep",
  }, async () => {
    const text = `\ufeff${String.fromCharCode(...WRONG).replaceAll("\n", "\r\n")}\r\n`;
    const page = await open();
    await dropFile(page, "dump.bin", Buffer.from(text, "utf16le"));
    // It has a bug too, and a pair of causes confirms no guess.
    await page.getByRole("button", { name: "Check as scenario B" }).click();
    await page.getByText("PowerShell's > converted the dump to text").first().waitFor();
    await page
      .getByText(/cmd \/c "\S*PROGRAM .* --dump > dump.bin"/)
      .first()
      .waitFor();
  });

  test("that was correct before PowerShell changed it is called correct", {
    tags: "deep",
  }, async () => {
    const dump = dumpWith(published(raft, "A"));
    const text = `\ufeff${String.fromCharCode(...dump).replaceAll("\n", "\r\n")}\r\n`;
    const page = await open();
    await dropFile(page, "dump.bin", Buffer.from(text, "utf16le"));
    const said = "Your program's dump is correct, but it was changed in transit";
    await page.getByRole("heading", { name: said }).waitFor();
    await page.getByText(/cmd \/c "\S*PROGRAM --seed 42/).waitFor();
  });
});

test("a link is followed at once, so that a late engine result can't undo it", async () => {
  const page = await open();
  await settled(page);
  const title = await page.getByRole("link", { name: "Suites" }).evaluate(async (link) => {
    (link as HTMLElement).click();
    // Wait only a microtask, so that the page renders but no other event fires.
    await Promise.resolve();
    return document.title;
  });
  expect(title).toBe("Suites · Assay");
});

test.each(["", "#suites?lab=raft"])("the course is linked on the page '%s'", async (address) => {
  const page = await open(address);
  const link = page.getByRole("link", { name: "the course" }).first();
  const href = await link.getAttribute("href");
  expect(readFileSync("docs/course.md", "utf8")).toContain(`(${href})`);
});

test("a link and a pasted command may name a case in the auto suite, in any letter case", async () => {
  const scenario = await findScenario(raft, "R042");
  const dump = dumpWith(scenario);
  const sha256 = createHash("sha256").update(dump).digest("hex");
  const page = await open("#verify?lab=DB-17&scenario=raft/r042");
  expect(await seen(page.locator(".expected-hash code"))).toBe(sha256);
  expect(await seen(page.getByLabel("Scenario").locator(":checked"))).toBe("R042");
  await dropFile(page, "dump.bin", dump);
  await page.locator(".verdict.match").waitFor();
  await page.getByText("Checked as Raft, scenario R042").waitFor();
  await dropFile(page, "dump.bin", dump.with(16, 99));
  await page.locator(".verdict.mismatch").waitFor();
  await page.getByRole("link", { name: "Explore", exact: true }).click();
  await page.locator(".stage").first().waitFor();
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await page.getByLabel("Paste your flags").fill("raftctl --scenario Raft/r042");
  expect(await seen(page.locator(".expected-hash code"))).toBe(sha256);
});

test("a pasted hash is recognised", async () => {
  const page = await open();
  const [, scenario] = raft.scenarios;
  await paste(page, `Algorithm : SHA256\nHash      : ${scenario?.sha256.toUpperCase()}`);
  await page.getByText("Recognised: Raft, scenario B").waitFor();
  await page.locator(".verdict.match").getByText(RECOGNISED_SCENARIO).waitFor();
});

test("a dump that identifies no scenario gets no verdict until the user names one", async () => {
  const page = await open();
  await dropFile(page, "dump.bin", published(kv, "A").start().dump());
  await page.getByText("It is correct in scenario K02, but").waitFor();
  expect(await page.locator(".verdict.match").count()).toBe(0);
  await page.getByLabel("Scenario").selectOption("A");
  await page.locator(".finding").getByText("nothing-proposed").first().waitFor();
  await page.getByText(/^Runbook: .*row ".*: /i).waitFor();
});

test("another lab's dump fails the stated run, which offers its own, and a match asks for all scenarios", {
  tags: "deep",
}, async () => {
  const page = await open("#verify?lab=zab&scenario=A");
  await dropFile(page, "dump.bin", dumpWith(published(raft, "B")));
  await page.locator(".verdict.mismatch").waitFor();
  await page.getByRole("button", { name: "Verify against Raft, scenario B" }).click();
  await page.locator(".verdict.match").waitFor();
  expect(await seen(page.locator(".verify > [aria-live]"))).toMatch(/^Match. .* 1927 bytes agree/);
  expect(await page.locator(".panes").count()).toBe(0);
  expect(await violations(page)).toEqual([]);
  await page.getByRole("button", { name: "Show the bytes" }).click();
  await page.locator(".panes:focus").waitFor();
  const saved = page.waitForEvent("download");
  await page.getByText("Files, commands and background").click();
  await page.getByRole("button", { name: "Save dumps.sh" }).click();
  expect((await saved).suggestedFilename()).toBe("dumps.sh");

  const cut = Buffer.from(WRONG.subarray(0, 900)).toString("base64url");
  await page.goto(`${ORACLE}/#verify?lab=zab&scenario=A&dump=${cut}`);
  await page
    .getByText(/^This is a dump of Raft, /)
    .first()
    .waitFor();
  expect(await page.getByText(/violates \d+ invariant/).count()).toBe(0);
  await page.getByRole("button", { name: /^Verify against Raft/ }).click();
  await page.getByText("Checked as Raft").waitFor();
});

test("a truncated dump is reported before the web UI asks for its run", {
  tags: "deep",
}, async () => {
  const page = await open();
  await dropFile(page, "cut.bin", WRONG.with(20, 9).subarray(0, 100));
  await page.getByRole("heading", { name: "This dump ends early" }).waitFor();
});

test("a link that was cut short says so, and the dump can be dropped instead", {
  tags: "deep",
}, async () => {
  const cut = Buffer.from(WRONG).toString("base64url").slice(0, -200);
  const page = await open(`#verify?lab=raft&scenario=B&dump_bytes=${WRONG.length}&dump=${cut}`);
  await page.getByText("This link cannot be shown: it was truncated").waitFor();
  expect(await page.locator(".verdict").count()).toBe(0);
  await dropFile(page, "dump.bin", WRONG);
  await page.locator(".verdict.mismatch").waitFor();
});

test("the web UI says that it is still searching for the cause, and a saved report waits for it", {
  tags: "deep",
}, async () => {
  const dump = Buffer.from(WRONG.with(40, 9)).toString("base64url");
  const page = await open(`#verify?lab=raft&scenario=B&dump=${dump}`);
  const search = page.getByText("Still searching for the exact cause…");
  await search.waitFor();
  const saved = page.waitForEvent("download");
  await page.getByText("Files, commands and background").click();
  await page.getByRole("button", { name: "Report (JSON)" }).click();
  const file = join(mkdtempSync(join(tmpdir(), "assay-report-")), "report.json");
  await (await saved).saveAs(file);
  const report = JSON.parse(readFileSync(file, "utf8"));
  expect(report.diagnosis).not.toBeNull();
  // Other people couldn't open a link to this computer.
  expect(report.reproduce.page).toBeNull();
  rmSync(dirname(file), { recursive: true });
  await search.waitFor({ state: "detached" });
});

test("axe finds nothing on the first screen, and a reload keeps the theme", {
  tags: "deep",
}, async () => {
  const page = await open();
  const paper = () =>
    page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor);
  await page.emulateMedia({ colorScheme: "light", reducedMotion: "reduce" });
  expect(await violations(page)).toEqual([]);
  expect(await overflowsWindow(page)).toBe(false);
  await page.getByRole("button", { name: /Theme/ }).click();
  await page.getByRole("button", { name: /Theme: light/ }).click();
  expect(await paper()).toBe("rgb(13, 17, 23)");
  await page.reload();
  await page.getByRole("button", { name: "Theme: dark" }).waitFor();
  expect(await paper()).toBe("rgb(13, 17, 23)");
  await page.setViewportSize({ width: 320, height: 844 });
  expect(await overflowsWindow(page)).toBe(false);
  await page.getByRole("button", { name: "Theme: dark" }).click();
  await page.getByRole("link", { name: "Suites" }).press("Enter");
  await expect.poll(() => page.locator("h1:focus").allInnerTexts()).toEqual(["Suites"]);
});

test("axe finds nothing on the first screen of a dark phone", { tags: "deep" }, async () => {
  const page = await open();
  await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await violations(page)).toEqual([]);
});
