import { text as streamText } from "node:stream/consumers";
import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { dropFile, dropFiles } from "../../scripts/support/browser.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { dumpWith } from "../support/bugs.ts";
import { testRows } from "../support/deep.ts";
import { published } from "../support/scenarios.ts";
import { unfinishedDump } from "../support/unfinished_zab.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { copiedBy, recordTexts, settled } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";

const textOf = (part: Locator): Promise<string> => part.innerText();
const verdict = (page: Page) => page.locator(".result .verdict");
const bytes = (content: string) => new TextEncoder().encode(content);
const coloursOf = (page: Page, parts: string) =>
  page
    .locator(parts)
    .evaluateAll((all) => all.map((element) => getComputedStyle(element).backgroundColor));
const said = (page: Page, sentence: string) =>
  expect.poll(() => textOf(verdict(page))).toBe(sentence);

/** An orchard: a year, then the kind and the height of each tree in centimetres. */
const LAYOUT = `meta: { id: orchard, endian: le, imports: [tree] }
seq:
  - { id: year, type: u2 }
  - { id: trees, type: tree, repeat: eos }
`;
const TREE = `meta: { id: tree, endian: be }
seq:
  - { id: kind, type: u1, enum: kind }
  - { id: height, type: u2, -assay-culprit: Growth is rounded in another place. }
enums:
  kind: { 1: apple, 2: pear }
`;
const RIGHT = Uint8Array.of(0xea, 0x07, 1, 1, 44, 2, 0, 250, 1, 1, 20);
const WRONG = RIGHT.with(7, 251);

async function openCompare(): Promise<Page> {
  const page = await open("#compare");
  await page.getByText("Choose file A").waitFor();
  return page;
}

test("a dump from the Verify tab is the file to check, not the expected file", async () => {
  const correct = dumpWith(published(raft, "A"));
  const page = await open("#verify?lab=raft&scenario=A");
  await dropFile(page, "mine.bin", correct.with(16, 99));
  await page.locator(".verdict.mismatch").waitFor();
  await page.getByRole("link", { name: "Compare", exact: true }).click();
  expect(await textOf(page.locator(".slot.filled"))).toContain("B the file to check");
  expect(await textOf(page.locator(".slot:not(.filled)"))).toContain("A the expected file");
  await page.locator(".compare .panes").waitFor();
  expect(await textOf(page.locator(".work"))).not.toMatch(/expected/i);
  await dropFile(page, "correct.bin", correct);
  await page.getByText("correct.bin is the expected dump of Raft, scenario A").waitFor();
});

describe("two files", () => {
  test("are read by a chosen .proto file and message, which the link holds", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFiles(page, { "a.bin": Uint8Array.of(8, 3), "b.bin": Uint8Array.of(8, 5) });
    await page.locator("details.pair summary").click();
    const buffer = Buffer.from(
      'syntax = "proto3"; message A {} message Tree { sint64 growth = 1; }',
    );
    await page
      .getByLabel("Protobuf schema…")
      .setInputFiles({ name: "tree.proto", mimeType: "text/plain", buffer });
    await expect.poll(() => textOf(page.getByRole("alert"))).toContain("expected one of A, Tree");
    const before = page.url();
    await page.getByLabel("Protobuf message").fill("Tree");
    await page.keyboard.press("Enter");
    const sentence = "MISMATCH b.bin, byte 0: growth is -3, expected -2";
    await said(page, sentence);
    await expect.poll(() => page.url()).not.toBe(before);
    await page.reload();
    await said(page, sentence);
    await page.locator("details.pair summary").click();
    await page.getByRole("button", { name: "Remove tree.proto" }).waitFor();
    const other = bytes('syntax = "proto3"; message Tree { int32 age = 1; }');
    await dropFiles(page, {
      "c.bin": Uint8Array.of(8, 3),
      "d.bin": Uint8Array.of(8, 4),
      "age.proto": other,
    });
    await said(page, "MISMATCH d.bin, byte 0: age is 4, expected 3");
  });

  test("are compared by the layout dropped with them; the link holds them, and no server gets them", async () => {
    const page = await openCompare();
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    // As PowerShell writes it.
    const wide = Buffer.from(`\ufeff${TREE}`, "utf16le");
    const files = { "tree.ksy": wide, "a.bin": RIGHT, "b.bin": WRONG };
    await dropFiles(page, { ...files, "orchard.ksy": bytes(LAYOUT) });
    await said(page, "MISMATCH b.bin, byte 7: trees[1].height is 251, expected 250");
    await page.getByRole("heading", { name: "Growth is rounded in another place" }).waitFor();
    await expect.poll(() => textOf(page.locator(".current"))).toContain("b.bin\n251 00 fb");
    await expect.poll(() => textOf(page.locator(".tree"))).toContain("pear (2)");
    // The page may only ask for its scripts.
    expect(requests.filter((url) => !url.includes("/assets/"))).toEqual([]);
    expect(await violations(page)).toEqual([]);

    await page.waitForFunction(() => location.hash.includes("files="));
    const other = await open(new URL(page.url()).hash);
    await said(other, "MISMATCH b.bin, byte 7: trees[1].height is 251, expected 250");
    await other.locator(".pair summary").click();
    await other.getByRole("button", { name: "Swap A and B" }).click();
    await said(other, "MISMATCH a.bin, byte 7: trees[1].height is 250, expected 251");
    await other.setViewportSize({ width: 390, height: 844 });
    await settled(other);
    const marked = other.locator(".panes .actual .differs").first();
    await marked.scrollIntoViewIfNeeded();
    const box = await marked.boundingBox();
    expect(box?.x).toBeGreaterThan(0);
    expect((box?.x ?? 390) + (box?.width ?? 0)).toBeLessThan(390);
    expect(await overflowsWindow(other)).toBe(false);
    await other.getByRole("button", { name: "Clear all" }).click();
    await other.waitForFunction(() => location.hash === "#compare");
  });

  test("can be dropped one by one; an error in a layout is shown beside it, with its line", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFile(page, "orchard.ksy", bytes(LAYOUT));
    await dropFile(page, "a.bin", RIGHT);
    await page.getByText("orchard.ksy:1: import tree not found").waitFor();
    await dropFile(page, "tree.ksy", bytes(TREE));
    await page.getByText("Add a second file").waitFor();
    await expect.poll(() => textOf(page.locator(".tree"))).toContain("trees[2]");
    await dropFile(page, "b.bin", RIGHT);
    await said(page, "MATCH b.bin: all 11 bytes agree");
    // Another layout replaces the first, and keeps the one that it imports.
    await dropFile(page, "road.ksy", bytes(LAYOUT.replace("id: orchard", "id: road")));
    await page.getByText("Replaced orchard.ksy.").waitFor();
    await page.getByRole("button", { name: "Edit tree.ksy" }).waitFor();
    await said(page, "MATCH b.bin: all 11 bytes agree");
  });

  test("get field names from the layout editor as the user types", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFiles(page, { "a.bin": RIGHT, "b.bin": WRONG });
    await page.getByRole("button", { name: "Write a layout" }).click();
    await said(page, 'MISMATCH b.bin, byte 7: rest is "2c0200fb010114", expected "2c0200fa010114"');
    const editor = page.getByRole("textbox", { name: "The layout layout.ksy" });
    const text = await editor.inputValue();
    await editor.fill(text.replace("id: rest", "id: trees"));
    await said(
      page,
      'MISMATCH b.bin, byte 7: trees is "2c0200fb010114", expected "2c0200fa010114"',
    );
    const [left, right] = [await editor.boundingBox(), await page.locator(".panes").boundingBox()];
    expect((left?.x ?? 0) + (left?.width ?? 0)).toBeLessThan(right?.x ?? 0);
    expect(await violations(page)).toEqual([]);
    // An unfinished line makes the layout invalid, but the field names stay.
    await editor.fill(text.replace("id: rest, size", "id: rest, siz"));
    await page.locator(".layouts [role=alert]").waitFor();
    await said(
      page,
      'MISMATCH b.bin, byte 7: trees is "2c0200fb010114", expected "2c0200fa010114"',
    );
    // The commented-out example for records works unchanged.
    await editor.fill(text.replace(/.*id: rest.*\n/, "").replace("# - {", "- {"));
    await verdict(page).getByText("items[0].id").waitFor();
    await editor.fill("typedef struct {\n  uint32_t id;\n} Tree;");
    await page.getByRole("alert").getByText("assay layout PROGRAM TYPE").waitFor();
    // A dropped layout of the same name replaces the editor's text.
    await dropFiles(page, { "layout.ksy": bytes(text) });
    await expect.poll(() => editor.inputValue()).toBe(text);
  });

  test("of JSON are shown as a table; a link keeps what is ignored, and it can be compared again", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFiles(page, {
      "a.json": bytes('{"at":1,"hp":20}'),
      "b.json": bytes('{"at": 5, "hp": 30}'),
    });
    await page.getByRole("row", { name: "hp 20 30 Ignore hp" }).waitFor();
    expect(await violations(page)).toEqual([]);
    await page.waitForFunction(() => location.hash.includes("files="));
    const { hash } = new URL(page.url());
    await page.getByRole("button", { name: "Ignore at" }).click();
    await said(page, "MISMATCH b.json, byte 16: hp is 30, expected 20");
    await page.waitForFunction((before) => location.hash !== before, hash);
    const other = await open(new URL(page.url()).hash);
    await said(other, "MISMATCH b.json, byte 16: hp is 30, expected 20");
    await other.getByRole("button", { name: "Stop ignoring at" }).click();
    await said(other, "MISMATCH b.json, byte 7: at is 5, expected 1");
  });

  test("take each option from its control, and a link keeps it", { tags: "deep" }, async () => {
    const page = await openCompare();
    await dropFiles(page, {
      "a.json": bytes('{"at":1,"hp":20}'),
      "b.json": bytes('{"at": 5, "hp": 30}'),
    });
    await page.waitForFunction(() => location.hash.includes("files="));
    const { hash } = new URL(page.url());
    await page.locator(".pair summary").click();
    await page.getByLabel("Compare only").fill("hp");
    await page.keyboard.press("Enter");
    await said(page, "MISMATCH b.json, byte 16: hp is 30, expected 20");
    expect(await page.locator("input:focus").inputValue()).toBe("hp");
    await page.waitForFunction((before) => location.hash !== before, hash);
    const other = await open(new URL(page.url()).hash);
    await said(other, "MISMATCH b.json, byte 16: hp is 30, expected 20");
  });

  const served = (run: number, size: number, path = "/orders") =>
    bytes(
      Array.from({ length: 60 }, (_, i) => {
        const sent = i === 40 || i === 55 ? size : 100;
        return `${run}:00:00 pid=${run} GET ${path}/${i} bytes=${sent} ok\n`;
      }).join(""),
    );

  async function ignoreTimeAndPid(page: Page): Promise<void> {
    for (const name of ["timestamps", "pid="]) {
      await page.getByRole("button", { name: `Ignore ${name}` }).click();
      await page.getByRole("button", { name: `Stop ignoring ${name}` }).waitFor();
    }
  }

  test("of logs say where the first other difference is, and show it once time and pid are ignored", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFiles(page, { "a.log": served(10, 387), "b.log": served(11, 381) });
    await verdict(page).getByText("line[41] is").waitFor();
    await page.getByText("pid= values, the first difference is on line 41.").waitFor();
    await ignoreTimeAndPid(page);
    await expect
      .poll(() => page.locator(".differences tbody th").allInnerTexts())
      .toEqual(["line[41]", "line[56]"]);
    expect(await page.locator(".lines mark").allInnerTexts()).toEqual(["387", "381", "387", "381"]);
    expect(await violations(page)).toEqual([]);
  });

  test("of logs that differ only in time and pid don't match until both are ignored", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await dropFiles(page, { "a.log": served(10, 387), "b.log": served(11, 387) });
    const rows = () => page.locator(".differences tbody tr").count();
    await expect.poll(rows).toBe(2);
    await page.getByRole("button", { name: "Ignore pid=" }).click();
    await expect.poll(rows).toBe(1);
    await page.getByRole("button", { name: "Ignore timestamps" }).click();
    await verdict(page).getByText("everything that is compared agrees").waitFor();
    await page.getByRole("button", { name: "Stop ignoring pid=" }).waitFor();
  });

  test("of logs with long lines show both values on a phone's first screen, above the buttons that share them", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    await page.setViewportSize({ width: 390, height: 844 });
    const path = "/orders".repeat(30);
    await dropFiles(page, { "a.log": served(10, 387, path), "b.log": served(11, 381, path) });
    await ignoreTimeAndPid(page);
    const wrong = page.locator(".lines .added mark").first();
    await wrong.waitFor();
    await settled(page);
    const [mark, share] = [await wrong.boundingBox(), await page.locator(".share").boundingBox()];
    expect((mark?.y ?? 844) + (mark?.height ?? 0)).toBeLessThan(Math.min(844, share?.y ?? 0));
    expect(await overflowsWindow(page)).toBe(false);
  });

  test("of text have a row for each wrong line, and one for their line endings", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const text = (hp: number, end: string) =>
      bytes(Array.from({ length: 60 }, (_, i) => `#${i} ${i % 2 ? hp : 0}${end}`).join(""));
    await dropFiles(page, { "a.log": text(7, "\n"), "b.log": text(8, "\r\n") });
    await expect.poll(() => page.locator(".differences tbody tr").count()).toBe(31);
  });

  test("of JSON say where one is invalid, and that only the order differs, which can be ignored", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const right = bytes('{"a":1,"b":2}');
    await dropFiles(page, { "a.json": right, "b.json": bytes('{"a":1,}') });
    await verdict(page).getByText('not valid JSON: unexpected "}" after "," at line 1').waitFor();
    await dropFiles(page, { "a.json": right, "b.json": bytes('{"b":2,"a":1}') });
    await verdict(page).getByText("the values are the same, but the fields").waitFor();
    await page.getByRole("button", { name: "Ignore member order" }).click();
    await said(page, "MATCH b.json: everything that is compared agrees");
  });

  test("of JSON don't wrap numbers beside long values, and report nothing twice", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const json = (last: number, list: string) =>
      bytes(`{"id":1844674407370955161${last},"text":"${`word${last} `.repeat(40)}","l":${list}}`);
    await dropFiles(page, { "a.json": json(1, "[1,2,3]"), "b.json": json(5, "[1]") });
    const number = page.getByRole("cell", { name: "18446744073709551615" });
    const linesOf = (cell: Element) => {
      const range = document.createRange();
      range.selectNodeContents(cell);
      return range.getClientRects().length;
    };
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 844 });
      expect([await number.evaluate(linesOf), await overflowsWindow(page)]).toEqual([1, false]);
    }
    expect(await page.getByText("also missing: l[2]").count()).toBe(1);
  });

  test("have the same names in the verdict and the tree; numbers that are off by one get a hint", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const layout = `meta: { id: bank, endian: le }
seq: [{ id: accounts, type: account, repeat: eos, -assay-key: id }]
types: { account: { seq: [{ id: id, type: u1 }, { id: balance, type: s1 }] } }`;
    const [a, b] = [Uint8Array.of(4, 10, 7, -8, 9, -3), Uint8Array.of(4, 10, 7, -7, 9, -2)];
    await dropFiles(page, { "a.bin": a, "b.bin": b, "bank.ksy": bytes(layout) });
    await said(page, "MISMATCH b.bin, byte 3: accounts[id=7].balance is -7, expected -8");
    await page.locator(".current .path", { hasText: "accounts[id=7].balance" }).waitFor();
    await page.getByRole("treeitem", { name: "accounts[id=9]" }).waitFor();
    await page
      .getByRole("heading", { name: "The 2 wrong numbers are negative and 1 too high." })
      .waitFor();
  });

  test("show each bit field with its own name and value", { tags: "deep" }, async () => {
    const page = await openCompare();
    const layout = `meta: { id: lamp }
seq: [{ id: is_on, type: b1 }, { id: mode, type: b3, enum: mode }, { id: level, type: b12 }]
enums: { mode: { 1: steady, 2: blinking } }`;
    const [a, b] = [Uint8Array.of(0x91, 2), Uint8Array.of(0xa1, 2)];
    await dropFiles(page, { "a.bin": a, "b.bin": b, "lamp.ksy": bytes(layout) });
    const rows = page.getByRole("treeitem");
    await expect
      .poll(() => rows.allTextContents())
      .toEqual(["is_ontrue", "modeblinking (2), expected steady (1)≠ differs", "level258"]);
    const selected = page.locator(".item.selected .name");
    expect([await textOf(selected), await textOf(page.locator(".current .path"))]).toEqual([
      "mode",
      "mode",
    ]);
    await rows.last().click();
    await expect.poll(() => textOf(selected)).toBe("level");
  });

  test("of two folders are compared in pairs; a click opens a pair", { tags: "deep" }, async () => {
    const page = await openCompare();
    await dropFiles(page, {
      "right/1.bin": RIGHT,
      "right/2.bin": RIGHT,
      "new/1.bin": RIGHT,
      "new/2.bin": WRONG,
      "new/3.bin": WRONG,
    });
    const difference = "new/2.bin, byte 7 (0x07) is 0xfb, expected 0xfa";
    await page
      .getByRole("heading", { name: "MISMATCH right and new: 3 files, 2 differ" })
      .waitFor();
    await expect
      .poll(() => page.locator(".overall td").allInnerTexts())
      .toEqual([difference, "is only in new", "the same"]);
    await said(page, `MISMATCH ${difference}`);
    expect(await violations(page)).toEqual([]);
    await dropFiles(page, {
      "t.ksy": bytes("meta: {id: t}\nseq: [{id: cells, type: u1, repeat: eos}]"),
    });
    await page.locator(".overall td").first().getByText("cells[7]").waitFor();
    await page.getByRole("button", { name: "1.bin" }).click();
    await said(page, "MATCH new/1.bin: all 11 bytes agree");

    // Neither the report nor the link of this pair passes for the result of the folders.
    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save report" }).click();
    const report = await streamText(await (await saved).createReadStream());
    const other = await open(new URL(page.url()).hash);
    await said(other, "These two files agree, but the comparison as a whole didn't.");
    for (const shown of [report, await textOf(other.locator("main"))]) {
      expect(shown).toContain("right and new: 3 files, 2 differ");
      expect(shown).not.toMatch(/\bMATCH\b/);
    }
    expect(await violations(other)).toEqual([]);
  });

  test("of two folders don't match by similar names, nor does their link", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const paths = ["right/a_passed", "right/b_passed", "new/a_failed", "new/b_failed"];
    await dropFiles(page, Object.fromEntries(paths.map((path) => [path, RIGHT])));
    const headline = "right and new: 2 files, all agree, but their pairing is a guess";
    await page.getByRole("button", { name: "Save report" }).waitFor();
    for (const shown of [page, await open(new URL(page.url()).hash)]) {
      await shown.getByText(headline).first().waitFor();
      expect(await textOf(shown.locator("main"))).not.toMatch(/\bMATCH\b/);
    }
  });

  test("are recognised as dumps of a lab, whichever lab was selected before", {
    tags: "deep",
  }, async () => {
    const response = await fetch(`${ORACLE}/v1/labs/raft/expected?scenario=A&format=dump`);
    const dump = new Uint8Array(await response.arrayBuffer());
    const page = await open("#compare?lab=zab&scenario=D");
    await page.getByText("Choose file A").waitFor();
    // The expected dump is recognised, whatever its file name.
    const wrong = dumpWith(published(raft, "A"), { bug: "append-no-reset", variant: 0 });
    await dropFiles(page, { "a.bin": wrong, "b.bin": dump });
    await page.getByText("b.bin is the expected dump of Raft, scenario A").waitFor();
    await expect.poll(() => textOf(verdict(page))).toContain("MISMATCH a.bin first differs");
    await page
      .getByRole("heading", { name: "An AppendEntries does not reset the timer" })
      .waitFor();
    await page.getByRole("link", { name: "See both runs" }).waitFor();
    const magic = new TextEncoder().encode("DSEZAB01");
    await dropFiles(page, { "a.bin": dump, "b.bin": Uint8Array.of(...magic, ...dump.slice(8)) });
    await said(page, "These dumps are from different labs: a.bin from Raft, b.bin from ZAB.");
    await page.getByRole("button", { name: "Check a.bin alone" }).click();
    await page.getByText("Recognised: Raft, scenario A").waitFor();
  });

  test("that are too large to display show their first difference and the progress; a third file is refused", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    const large = new Uint8Array(5 << 20);
    // The `valid` rule forces equal elements to be parsed too.
    const layout =
      "meta: { id: large }\nseq: [{ id: heat, type: u8le, repeat: eos, valid: { min: 0 } }]";
    const files = { "a.bin": large, "b.bin": large.with(4 << 20, 7) };
    const shown = await recordTexts(page, ".compare");
    await dropFiles(page, { ...files, "large.ksy": bytes(layout) });
    await verdict(page).getByText("byte 4194304: heat[524288]").waitFor();
    // The difference is shown while the files are still being parsed.
    const percents = (await shown()).flatMap((text) => {
      const [, percent] = /about (\d+) %.*byte 4194304 \(0x400000\) is 0x07/s.exec(text) ?? [];
      return percent === undefined ? [] : [Number(percent)];
    });
    expect(percents).toEqual(percents.toSorted((a, b) => a - b));
    expect([percents.at(0) ?? 100, 100 - (percents.at(-1) ?? 0)].every((gap) => gap < 10)).toBe(
      true,
    );
    await expect.poll(() => page.locator(".panes .differs").allInnerTexts()).toEqual(["00", "07"]);
    await page.getByText("Difference 1 of 1 in this part").waitFor();
    // The bytes are shown before the verdict.
    const isEarly = (text: string) => !text.includes("MISMATCH") && text.includes("in this part");
    expect((await shown()).some(isEarly)).toBe(true);
  });

  test("from the example give a verdict and a hint, and axe finds nothing", {
    tags: "deep",
  }, async () => {
    const page = await openCompare();
    expect(await violations(page)).toEqual([]);
    const example = page.getByRole("button", { name: "Example Two files" });
    const shown = "MISMATCH go.bin, byte 25: accounts[1].interest is -302, expected -303";
    await example.click();
    await page.getByRole("heading", { name: "A division may round toward zero" }).waitFor();
    await said(page, shown);
  });

  test("open from an older link; texts are compared by line; the web UI says if they are too large for a link", async () => {
    const page = await open("#compare?lab=zab&dump=AAEC&dump_b=AAED");
    await said(page, "MISMATCH b.bin, byte 2 (0x02) is 0x03, expected 0x02");
    await settled(page);
    const inBytes = [
      ...(await coloursOf(page, ".panes .expected .bytes .differs")).slice(0, 1),
      ...(await coloursOf(page, ".panes .actual .bytes .differs")).slice(0, 1),
    ];
    const log = ["tick 1", "tick 2", "hp 387", "tick 3"];
    await dropFiles(page, {
      "a.log": bytes(log.join("\n")),
      "b.log": bytes(log.with(2, "hp 381").join("\n")),
    });
    await expect.poll(() => page.locator(".lines mark").allInnerTexts()).toEqual(["387", "381"]);
    expect(await page.locator(".lines thead th").allInnerTexts()).toContain("A a.log (expected)");
    expect(await coloursOf(page, ".lines mark")).toEqual(inBytes);
    // Use random bytes, which can't be compressed to fit in a link.
    let state = 1;
    const noise = Uint8Array.from({ length: 60_000 }, () => {
      state = (state * 48271) % 2147483647;
      return state >> 8;
    });
    await dropFiles(page, {
      "a.bin": noise,
      "b.bin": noise.with(30_000, 1 + (noise[30_000] as number)),
    });
    await page.getByText("These files are too large for a link").waitFor();
  });
});

test("three files that agree within a tolerance say so, and a click right after typing counts", async () => {
  const page = await openCompare();
  const json = (x: string) => bytes(`{"x":${x}}`);
  await dropFiles(page, { "a.json": json("1.0"), "b.json": json("1.0"), "c.json": json("1.4") });
  await page.locator(".overall .verdict.mismatch").waitFor();
  await page.locator(".pair summary").click();
  const copyAfterTyping = async (tolerance: string, name: string) => {
    await page.getByLabel("Tolerance").fill(tolerance);
    return copiedBy(page.getByRole("button", { name }));
  };
  expect(await copyAfterTyping("abs=0.5", "Copy as text")).toMatch(
    /^MATCH .*byte for byte.*\n +compared with --tolerance abs=0.5\n$/,
  );
  expect(await textOf(page.getByLabel("Active options"))).toContain("Tolerance: abs=0.5");
  expect(await violations(page)).toEqual([]);
  await page.reload();
  await page.locator(".pair summary").click();
  await page.getByText("This overall result comes from the link").waitFor();
  const other = await open(new URL(await copyAfterTyping("abs=0.1", "Copy link")).hash);
  await page.getByText("The link's overall result doesn't apply").waitFor();
  await other.locator(".result .verdict.mismatch").waitFor();
  expect(await textOf(other.getByLabel("Active options"))).toContain("abs=0.1");
});

test("inserted bytes are reported once, and a changed line has both its texts", {
  tags: "deep",
}, async () => {
  const page = await openCompare();
  const right = Uint8Array.from({ length: 200 }, (_, i) => i);
  const wrong = Uint8Array.from([...right.subarray(0, 90), 1, 2, 3, ...right.subarray(90)]);
  await dropFiles(page, { "a.bin": right, "b.bin": wrong });
  await verdict(page).getByText("were inserted").waitFor();
  expect(await page.locator(".result").getByText("were inserted").count()).toBe(1);
  await dropFiles(page, { "a.txt": bytes("hp 1\n"), "b.txt": bytes("hp 2\n") });
  const cells = page.locator(".differences :is(.removed, .added)");
  await expect.poll(() => cells.allTextContents()).toEqual(['"hp 1"', '"hp 2"']);
});

testRows(1, [
  ["withholds advice if nothing was proposed", 3, false],
  ["gives advice if only the followers lack the proposals", 4, true],
])("Verify's runbook line appears in Compare, and %s", async (_, leaderStages, hasAdvice) => {
  const scenario = published(zab, "A");
  const dump = unfinishedDump(scenario, leaderStages, 3);
  const verify = await open("#verify?lab=zab&scenario=A");
  await dropFile(verify, "b.bin", dump);
  const line = await textOf(verify.locator(".why[aria-busy=false] .runbook"));
  expect(line.endsWith("the manual")).toBe(!hasAdvice);
  const page = await openCompare();
  const lines = await recordTexts(page, ".runbook");
  await dropFiles(page, { "a.bin": dumpWith(scenario), "b.bin": dump });
  await page.locator(".why[aria-busy=false]").waitFor();
  expect(await textOf(page.locator(".runbook"))).toBe(line);
  expect(await lines()).toEqual(["", line]);
});

test("copied text names every failing file of two folders, and no layout that wasn't used", async () => {
  const page = await openCompare();
  await dropFiles(page, {
    ...{ "a/one": bytes("1"), "a/two": bytes("1"), "a/lost": bytes("1") },
    ...{ "b/one": bytes("2"), "b/two": bytes("3") },
    "broken.ksy": bytes("meta: {id: broken}\nseq: [{id: n, type: u11}]"),
  });
  await verdict(page).waitFor();
  const copied = await copiedBy(page.getByRole("button", { name: "Copy as text" }));
  expect(copied).toMatch(/3 files, 3 differ.*one .*two .*lost +is only in a.*u11/s);
  expect(copied).not.toContain("--layout");

  await dropFiles(page, { "a/one": bytes("1"), "a/two": bytes("1"), loose: bytes("1") });
  await page.getByText("Can't compare").waitFor();
  expect(await textOf(page.locator(".pair summary"))).toMatch(/^\s*Options$/);
});

test("the rows of two folders of a lab's dumps name their files", async () => {
  const page = await openCompare();
  const A = published(zab, "A");
  const wrong = dumpWith(A, { bug: "counter-from-zero", variant: 0 });
  await dropFiles(page, { "rust/zab-A.bin": dumpWith(A), "go/zab-A.bin": wrong });
  await page.getByRole("cell", { name: /^zab-A.bin first differs at byte 29/ }).waitFor();
});

test("a layout's editor closes when the layout is set aside", async () => {
  const page = await openCompare();
  await dropFiles(page, { "a.bin": RIGHT, "b.bin": WRONG });
  await page.getByRole("button", { name: "Write a layout" }).click();
  await page.getByRole("button", { name: "Close layout.ksy" }).waitFor();
  await dropFiles(page, { "a.txt": bytes("one\n"), "b.txt": bytes("two\n") });
  await page.getByText("Set aside").waitFor();
  await page.getByRole("button", { name: "Edit layout.ksy" }).waitFor();
});
