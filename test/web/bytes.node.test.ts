import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { testRows } from "../support/deep.ts";
import { violations } from "./axe.ts";
import { copiedBy, paste, settled } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";

const dumps = new Map<string, Promise<Uint8Array>>();

function dumpOf(query: string): Promise<Uint8Array> {
  const known = dumps.get(query) ?? fetched(query);
  dumps.set(query, known);
  return known.then((bytes) => bytes.slice());
}

async function fetched(query: string): Promise<Uint8Array> {
  const response = await fetch(`${ORACLE}/v1/labs/zab/expected?${query}&format=dump`);
  return new Uint8Array(await response.arrayBuffer());
}

const textOf = (part: Locator): Promise<string> => part.innerText();

/** The dump with `count` extra bytes. */
function inserted(dump: Uint8Array, at: number, count: number): Uint8Array {
  return Uint8Array.from([...dump.subarray(0, at), ...Array(count).fill(7), ...dump.subarray(at)]);
}

describe("a submission", () => {
  test("can be a hash in the format of any program, pasted or dropped", {
    tags: "deep",
  }, async () => {
    const response = await fetch(`${ORACLE}/v1/labs/zab/expected?scenario=D`, {
      headers: { Accept: "text/plain" },
    });
    const hash = await response.text();
    const printed = `SHA256 hash of dump.bin:\r\n${hash}\r\nCertUtil: done.\r\n`;
    const page = await open("#verify?lab=zab&scenario=D");
    const begin = async () => {
      await page.goto(`${ORACLE}/#verify?lab=zab&scenario=D`);
      await page.locator(".verdict").waitFor({ state: "detached" });
    };

    const wrong = "0".repeat(64);
    await paste(page, wrong);
    await page.getByRole("heading", { name: "This hash is wrong." }).waitFor();
    expect(page.url()).toContain(`sha256=${wrong}`);
    await begin();
    await paste(page, `${hash}  dump.bin`);
    await page.locator(".verdict.match").waitFor();
    await begin();
    await paste(page, printed);
    await page.locator(".verdict.match").waitFor();
    await begin();
    await paste(page, ` ${hash}\n`);
    await page.locator(".verdict.match").waitFor();
    await begin();
    // PowerShell writes UTF-16.
    await dropFile(page, "hash.txt", Buffer.from(`\ufeff${printed}`, "utf16le"));
    await page.locator(".verdict.match").waitFor();
  });

  testRows(1, ["suites", "explore"])(
    "can be dropped on the tab %s; another scenario's dump is verified by a click",
    async (tab) => {
      const page = await open(`#${tab}?lab=zab&scenario=D`);
      await page.locator("main > div, main > section").first().waitFor();
      await dropFile(page, "dump.bin", await dumpOf("scenario=D"));
      await page.locator(".verdict.match").waitFor();
      expect(page.url()).toContain("#verify?lab=zab&scenario=D&dump_bytes=130&dump=");
      await dropFile(page, "dump.bin", await dumpOf("scenario=B"));
      await page.getByRole("button", { name: "Verify against ZAB, scenario B" }).click();
      await page.locator(".verdict.match").waitFor();
      expect(page.url()).toContain("scenario=B");
    },
  );
});

describe("inserted or lost bytes", () => {
  test("count as one difference, and have a row in the tree", { tags: "deep" }, async () => {
    const page = await open("#verify?lab=zab&scenario=A");
    await dropFile(page, "dump.bin", inserted(await dumpOf("scenario=A"), 45, 2));
    await page.locator(".count", { hasText: "Difference 1 of 1" }).waitFor();
    const row = page.getByRole("treeitem", { name: "2 bytes too many", selected: true });
    await row.waitFor();
    await expect.poll(() => page.locator(".current .path").textContent()).toBe("2 bytes too many");
    await expect.poll(() => page.locator(".tree .badge").count()).toBeGreaterThan(1);
  });

  test("aren't searched for in a dump that is too large, and the web UI says so", {
    tags: "deep",
  }, async () => {
    const query = "seed=7&nodes=5&rounds=20000&proposals=12000";
    const dump = await dumpOf(query);
    const noise = dump.map((byte, i) => byte ^ ((i * 2_654_435_761) >>> 24) ^ 0x5a);
    const page = await open(`#verify?lab=zab&${query}`);
    await dropFile(page, "dump.bin", noise);
    await page.getByText(/inserted or lost bytes were/i).waitFor();
  });
});

describe("a link", () => {
  const large = "seed=7&nodes=5&rounds=6000&proposals=3600";

  /** The web UI link in the API's report on a dump. */
  async function linkFor(query: string, dump: Uint8Array): Promise<string> {
    const response = await fetch(`${ORACLE}/v1/labs/zab/verify?${query}&diagnosis=0`, {
      method: "POST",
      headers: { "Content-Type": "application/octet-stream" },
      body: dump as BodyInit,
    });
    const report = (await response.json()) as { reproduce: { page: string } };
    return new URL(report.reproduce.page).hash;
  }

  test("from a report on a large dump shows the first difference, and checks its expected value", {
    tags: "deep",
  }, async () => {
    const dump = await dumpOf("scenario=B");
    const wrong = Uint8Array.from([...dump.subarray(0, 900), 0xee, ...dump.subarray(901)]);
    const link = await linkFor("scenario=B", wrong);
    expect(link).toMatch(/&sha256=[0-9a-f]{64}&finding=900:/);
    const page = await open(link);
    await page.getByText("According to the link, the dump first differs at byte 900").waitFor();
    await page.getByText("The expected value in the link is correct").waitFor();
    expect(await violations(page)).toEqual([]);
    await page.getByRole("treeitem", { selected: true }).waitFor();
    // The link is for scenario B. Scenario A has another value there.
    await page.goto(`${ORACLE}/${link.replace("scenario=B", "scenario=A")}`);
    await page.getByText("The link's expected value differs too").waitFor();
  });

  test("to a large dump holds its first difference; the browser keeps the dump until the user clears it", {
    tags: "deep",
  }, async () => {
    const dump = await dumpOf(large);
    dump[300_000] = (dump[300_000] as number) ^ 0xff;
    const page = await open(`#verify?lab=zab&${large}`);
    await dropFile(page, "dump.bin", dump);
    await page.locator(".count", { hasText: "1 of 1" }).waitFor();
    // Only rows in view are drawn.
    await expect.poll(() => page.locator(".panes .expected .row").count()).toBeLessThan(80);
    await expect.poll(() => page.locator(".tree .item").count()).toBeLessThan(80);
    await page.waitForFunction(() => location.hash.includes("sha256="));
    await page.locator(".tree .item .name").first().click();
    await page.getByText("The link contains only the hash and the first difference").waitFor();
    await settled(page);
    const copied = await copiedBy(page.getByRole("button", { name: "Copy link" }));
    await page.getByRole("button", { name: "copied" }).waitFor();
    expect(copied).toMatch(/&sha256=[0-9a-f]{64}&finding=300000:.*&at=\d+$/);
    await page.reload();
    await page.getByText("the stored dump").waitFor();
    await page.locator(".verdict", { hasText: "byte 300000" }).waitFor();
    await page.getByText("Files, commands and background").click();
    await page.getByRole("button", { name: "Forget the dump" }).click();
    const stored = await page.evaluate(async () => {
      const names: string[] = [];
      for await (const name of (await navigator.storage.getDirectory()).keys()) names.push(name);
      return names;
    });
    expect(stored).toEqual([]);
  });
});

describe("the bytes", () => {
  /** Records the layout shifts of the bytes that Chromium reports since the page was opened. */
  const watchShifts = (page: Page) =>
    page.evaluate(() => {
      const shifts: number[] = [];
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) {
          const bytes = document.querySelector(".browser");
          const isOfBytes = entry.sources.some(
            ({ node }) => node?.contains(bytes) || bytes?.contains(node),
          );
          // Ignore layout shifts that follow a click.
          if (isOfBytes && !entry.hadRecentInput) shifts.push(entry.value);
        }
      }).observe({ type: "layout-shift", buffered: true });
      Object.assign(globalThis, { shifts });
    });

  testRows(0, [
    ["B", 900, 0x77],
    // This dump breaks two invariants.
    ["A", 257, 0],
  ])(
    "are in line with their headings, and never move: scenario %s",
    async (scenario, at, value) => {
      const page = await open(`#verify?lab=zab&scenario=${scenario}`);
      await watchShifts(page);
      const dump = await dumpOf(`scenario=${scenario}`);
      dump[at] = value;
      await dropFile(page, "dump.bin", dump);
      await page.locator(".why[aria-busy=false]").waitFor();
      await page.getByText("Comparing both runs…").waitFor({ state: "detached" });
      expect(await page.locator(".replay").count()).toBe(scenario === "A" ? 1 : 0);
      const left = async (selector: string) =>
        (await page.locator(selector).first().boundingBox())?.x;
      for (const column of [".expected .text", ".actual .bytes", ".actual .text"]) {
        expect(await left(`.heads ${column}`)).toBe(await left(`.stretch ${column}`));
      }
      const shifts = await page.evaluate(() => (globalThis as { shifts?: number[] }).shifts ?? []);
      // Smaller shifts aren't noticeable: less than one line in a narrow element.
      expect(shifts.reduce((sum, shift) => sum + shift, 0)).toBeLessThan(0.001);
    },
  );

  test("have a map of their differences, and equal rows can be hidden", {
    tags: "deep",
  }, async () => {
    const dump = await dumpOf("scenario=B");
    dump[300] = 0x77;
    dump[1700] = 0x77;
    const page = await open("#verify?lab=zab&scenario=B");
    await dropFile(page, "dump.bin", dump);
    const map = page.getByRole("img", {
      name: "Where the dumps differ: 2 differences in 1927 bytes",
    });
    expect((await map.locator(".marks").getAttribute("d"))?.match(/M/g)).toHaveLength(2);
    const box = (await map.boundingBox()) as { width: number; height: number };
    await expect.poll(() => page.locator(".stretch [data-cell='1700']").count()).toBe(0);
    await map.click({ position: { x: 8, y: (box.height * 1700) / 1927 } });
    await page.locator(".stretch .actual .differs").first().waitFor();
    await page.getByText("Find and filter").click();
    await page.getByLabel("only around differences").check();
    const hidden = page.locator(".hidden-rows");
    await hidden.first().waitFor();
    await expect
      .poll(() => hidden.allInnerTexts())
      .toEqual([
        expect.stringMatching(/^… \d+ equal bytes …$/),
        expect.stringMatching(/^… \d+ equal bytes …$/),
        expect.stringMatching(/^… \d+ equal bytes …$/),
      ]);
    await expect.poll(() => page.locator(".panes .actual .differs").count()).toBe(2);
    // With forced colours, an outline marks the selection.
    await page.emulateMedia({ forcedColors: "active" });
    for (const selected of [".bytes .selected", ".item.selected", ".shell a[aria-current]"]) {
      const outline = await page
        .locator(selected)
        .first()
        .evaluate((element) => getComputedStyle(element).outlineStyle);
      expect(outline).toBe("solid");
    }
  });

  test("describe their differences to screen readers", { tags: "deep" }, async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    const dump = await dumpOf("scenario=D");
    dump[29] = 4;
    await dropFile(page, "dump.bin", dump);
    const row = (name: string) => page.getByRole("row", { name });
    await row("0x0018, yours").getByRole("cell", { name: "differs: 04, expected 05" }).waitFor();
    await row("0x0018, expected").getByRole("cell", { name: "differs: 05, yours 04" }).waitFor();
    expect(await violations(page)).toEqual([]);
  });

  test("can be searched by hex, text, value and offset", {
    tags: "deep",
  }, async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    const dump = await dumpOf("scenario=D");
    dump[29] = 4;
    await dropFile(page, "dump.bin", dump);
    await page.getByText("Find and filter").click();
    const look = async (kind: string, text: string) => {
      await page.getByLabel("What to look for").selectOption(kind);
      await page.getByLabel("Look for", { exact: true }).fill(text);
      await page.keyboard.press("Enter");
      return textOf(page.locator(".current .path"));
    };
    await page.locator(".current .path").waitFor();
    expect(await look("offset", "0x11")).toBe("nodes[0].current_epoch");
    expect(await look("text", "zab-3")).toMatch(/^nodes\[0\]\.history\[\d\]\.payload$/);
    await page.keyboard.press("Enter");
    await expect.poll(() => textOf(page.locator(".told"))).toMatch(/^byte \d+ of expected$/);
    expect(await look("value", "4")).toMatch(/^nodes\[0\]/);
    expect(await look("hex", "44 53 45")).toMatch(/magic/);
    expect(await violations(page)).toEqual([]);
    await look("hex", "xyz");
    await expect
      .poll(() => textOf(page.locator(".told")))
      .toBe("expected two hex digits for each byte, such as 05 00");
  });
});
