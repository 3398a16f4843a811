import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { dropFile, dropFiles, openPage } from "../../scripts/support/browser.ts";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { CHANGED_CASES, readChangedZab, sha256Of } from "../support/changed_zab.ts";
import { assetsOf, copyOf, dumpOfListed } from "../support/served_copy.ts";
import { violations } from "./axe.ts";
import { paste } from "./page_clock.ts";
import { context } from "./pages.ts";

test("a served lab comes first, and the old specification's dumps fail", {
  tags: "deep",
}, async () => {
  const oracle = await startOracle({ labs: readChangedZab });
  onTestFinished(() => oracle.stop());
  const { page, complaints } = await openPage({ context }, oracle.url);
  const methods = new Set<string>();
  page.on("request", (request) => methods.add(request.method()));
  const [{ id, before, after }] = CHANGED_CASES;
  const verdictOn = (name: string) =>
    page
      .locator(".verdict", { hasText: `${name}, checked as myzab ${id}` })
      .locator(".mark")
      .textContent();

  await page.getByText(sha256Of(after)).waitFor();
  expect(await page.locator(".ci .copy code").textContent()).toContain("LAB=myzab SUITE=catalogue");
  await page.getByText("assay serve --lab ./myzab").waitFor();
  const flags = await page.locator(".hashes .flags").first().innerText();
  await page.getByLabel("Paste your flags").fill(`./zabctl ${flags}`);
  expect(await page.locator(".expected-hash code").innerText()).toBe(sha256Of(after));
  expect(await page.locator("#own-hash > .copy code").innerText()).toContain(
    `/v1/labs/myzab/expected?scenario=${id}&`,
  );
  await page.getByLabel("Paste your flags").fill(`./zabctl ${flags}\n${sha256Of(before)}`);
  expect(await verdictOn("The hash")).toBe("MISMATCH");
  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await dropFile(page, "new.bin", after);
  await page.getByRole("heading", { name: "Which scenario did you run?" }).waitFor();
  await page.getByRole("button", { name: `Check as ${id}` }).click();
  expect(await verdictOn("new.bin")).toBe("MATCH");
  await dropFile(page, "old.bin", before);
  expect(await verdictOn("old.bin")).toBe("TRUNCATED");
  expect(await violations(page)).toEqual([]);
  await page.reload();
  expect(await verdictOn("old.bin")).toBe("TRUNCATED");
  await dropFile(page, "old.txt", Buffer.from(sha256Of(before)));
  expect(await verdictOn("The hash")).toBe("MISMATCH");

  await page.goto(`${oracle.url}/#verify?lab=zab`);
  await page.getByRole("link", { name: "myzab" }).click();
  await page.getByRole("heading", { name: "Check a dump of myzab" }).waitFor();
  const folder = CHANGED_CASES.slice(0, 3).map((testCase, i) => [
    `zab-${testCase.id}.bin`,
    i ? testCase.after : testCase.before,
  ]);
  await dropFiles(page, Object.fromEntries(folder));
  await page.getByText("2 of 3 dumps are correct").waitFor();
  await page.getByRole("button", { name: "Show the bytes" }).click();
  await page.locator(".served .panes").waitFor();

  expect([...methods]).toEqual(["GET"]);
  // The lab has no lab.yaml and no layout.
  expect(complaints.filter((text) => !text.includes("404"))).toEqual([]);
});

test("two and three dumps of a replaced lab get their field and row", {
  tags: "deep",
}, async () => {
  const oracle = await startOracle({ labs: assetsOf(copyOf(zab)) });
  onTestFinished(() => oracle.stop());
  const published = dumpOfListed(zab, 0);
  const pair = { "a.bin": published, "b.bin": published.with(17, 9) };
  for (const files of [pair, { ...pair, "c.bin": pair["b.bin"] }]) {
    const { page } = await openPage({ context }, `${oracle.url}/#compare`);
    await page.getByRole("heading", { name: "Compare two files" }).waitFor();
    await dropFiles(page, files);
    await page.locator(".result .verdict", { hasText: "current_epoch" }).waitFor();
    const text = await page.locator(".compare").innerText();
    expect(text).toMatch(/runbook/i);
    expect(text).toContain("they weren't checked against ours");
    expect(text).not.toMatch(/agrees? with Assay's specification|expected dump/);
  }
});

test("the home page checks an output that nothing recognises against the selected custom lab", async () => {
  const output = (height: number) => Buffer.from(`{"kind": "oak", "height": ${height}}\n`);
  const oak = { flags: "--days 95", size_bytes: output(47).length, sha256: sha256Of(output(47)) };
  const files = new Map([
    ["cases.tsv", "--days 95\toak\n"],
    ["golden/manifest.json", JSON.stringify({ assay: 1, cases: { oak } })],
    ["golden/oak.bin", output(47).toString()],
  ]);
  const oracle = await startOracle({ labs: assetsOf(files) });
  onTestFinished(() => oracle.stop());
  const { page } = await openPage({ context }, oracle.url);
  await dropFile(page, "wrong.out", output(48));
  await page.getByRole("heading", { name: "MISMATCH wrong.out, checked as ours oak" }).waitFor();
  expect(await page.locator(".result pre").innerText()).toMatch(/height is 48/);
  await dropFile(page, "right.out", output(47));
  await page.getByRole("heading", { name: /^MATCH right.out/ }).waitFor();

  await page.getByRole("link", { name: "Assay", exact: true }).click();
  await page.getByRole("button", { name: "ZAB", exact: true }).click();
  await dropFile(page, "notes.txt", Buffer.from("no dump"));
  await page.waitForURL(/#compare/);
});

test("a case inside a JSON file accepts each of its right answers", { tags: "deep" }, async () => {
  const lab = mkdtempSync(join(tmpdir(), "suite-"));
  onTestFinished(() => rmSync(lab, { recursive: true }));
  const config = 'assay: 1\nfiles: s.json\ncases: "[]"\ninput: in\nexpected: out[]';
  writeFileSync(join(lab, "lab.yaml"), config);
  writeFileSync(join(lab, "s.json"), '[{"in": "a", "out": ["a", "b"]}]');
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const link = `${oracle.url}/#verify?lab=${basename(lab)}&scenario=s/ca978112`;
  const { page } = await openPage({ context }, link);
  await page.getByRole("heading", { name: "Check a dump of suite-" }).waitFor();
  await dropFile(page, "second.out", Buffer.from("b"));
  await page.getByRole("heading", { name: /^MATCH second.out/ }).waitFor();
  await page.getByRole("button", { name: "Show the bytes" }).click();
  await page.getByText("no difference").waitFor();
  await dropFile(page, "wrong.out", Buffer.from("c"));
  await page.getByRole("heading", { name: /^MISMATCH wrong.out/ }).waitFor();
});

test("a lab that ignores a token doesn't offer the bytes, and says what the URL holds", async () => {
  const lab = mkdtempSync(join(tmpdir(), "suite-"));
  onTestFinished(() => rmSync(lab, { recursive: true }));
  writeFileSync(join(lab, "lab.yaml"), "assay: 1\ninput: a.in\nexpected: a.json\nignore: [token]");
  writeFileSync(join(lab, "a.in"), "");
  writeFileSync(join(lab, "a.json"), '{"token":"PRIVATE1","n":1}');
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const link = `${oracle.url}/#verify?lab=${basename(lab)}&scenario=a`;
  const { page } = await openPage({ context }, link);
  await page.getByRole("heading", { name: "Check a dump of suite-" }).waitFor();
  for (const [n, verdict] of [
    [1, /^MATCH/],
    [2, /^MISMATCH/],
  ] as const) {
    await dropFile(page, "out.json", Buffer.from(`{"token":"PRIVATE2","n":${n}}`));
    await page.getByRole("heading", { name: verdict }).waitFor();
    await page.getByText("URL contains your dump").waitFor();
    expect(await page.getByRole("button", { name: "Show the bytes" }).count()).toBe(0);
    expect(await page.locator(".result").innerText()).not.toContain("PRIVATE");
  }
});

test("a dump or a hash that equals the previous recording gets that cause", async () => {
  const lab = mkdtempSync(join(tmpdir(), "suite-"));
  onTestFinished(() => rmSync(lab, { recursive: true }));
  const [before, after] = [Buffer.from("old"), Buffer.from("new")];
  const hashes = { sha256: sha256Of(after), previous_sha256: sha256Of(before) };
  const cases = { a: { flags: "-n 1", size_bytes: after.length, ...hashes } };
  mkdirSync(join(lab, "golden"));
  writeFileSync(join(lab, "cases.tsv"), "-n 1\ta\n");
  writeFileSync(join(lab, "golden/a.bin"), after);
  writeFileSync(join(lab, "golden/manifest.json"), JSON.stringify({ assay: 1, cases }));
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const link = `${oracle.url}/#verify?lab=${basename(lab)}&scenario=a`;
  const { page } = await openPage({ context }, link);
  await page.getByRole("heading", { name: "Check a dump of suite-" }).waitFor();
  for (const [content, heading] of [
    [before, /^MISMATCH old.out/],
    [Buffer.from(sha256Of(before)), /^MISMATCH The hash/],
  ] as const) {
    await dropFile(page, "old.out", content);
    await page.getByRole("heading", { name: heading }).waitFor();
    expect(await page.locator(".result pre").innerText()).toContain("previous recording");
  }
});

test("any case of a large suite can be found, and shows its input and command", async () => {
  const lab = mkdtempSync(join(tmpdir(), "suite-"));
  onTestFinished(() => rmSync(lab, { recursive: true }));
  const config =
    'assay: 1\nfiles: s.json\ncases: "[]"\nname: name\ninput: in\nexpected: out\nrejected: bad';
  const cases = Array.from({ length: 300 }, (_, i) => ({
    name: `Sum <b>${i}</b>`,
    in: `${i}+0`,
    out: `${i}`,
  }));
  writeFileSync(join(lab, "lab.yaml"), config);
  writeFileSync(
    join(lab, "s.json"),
    JSON.stringify([...cases, { name: "Unfinished", in: "1+", bad: true }]),
  );
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const { page } = await openPage({ context }, oracle.url);
  const search = page.getByLabel("Find a case");
  await page.getByText("Showing 50 of 301.").waitFor();
  expect(await violations(page)).toEqual([]);
  await search.fill("xylophone");
  await page.getByText("No case has these words").waitFor();
  await search.fill("<B>299< sum");
  await search.press("Enter");
  expect(await page.getByLabel("The input").innerText()).toBe("299+0");
  expect(await page.locator(".door .copy code").first().innerText()).toMatch(
    /^curl .* && PROGRAM < /,
  );
  await dropFile(page, "sum.out", Buffer.from("299"));
  await page.getByRole("heading", { name: /^MATCH sum.out/ }).waitFor();
  await dropFile(page, "zab.bin", dumpOfListed(zab, 0));
  await page.getByRole("heading", { name: /^MISMATCH zab.bin/ }).waitFor();
  await page.getByRole("button", { name: "Check it as ZAB" }).click();
  await page.getByText("Recognised: ZAB, scenario A").waitFor();

  await page.goto(`${oracle.url}/#verify?lab=${basename(lab)}`);
  await search.fill("unfinished");
  await page
    .getByRole("listitem")
    .filter({ hasText: "must be rejected" })
    .getByRole("button")
    .click();
  await page.getByText("there is no output to check").waitFor();
});

test("an exact title comes first, and a paste of it selects its case", async () => {
  const lab = mkdtempSync(join(tmpdir(), "suite-"));
  onTestFinished(() => rmSync(lab, { recursive: true }));
  const config = 'assay: 1\nfiles: s.json\ncases: "[]"\nname: name\ninput: in\nexpected: out';
  const titles = ["a / b c", "a / b", 'say / "hi"', "twin / x", "twin / x", "plain", "1/2"];
  const cases = titles.map((name, i) => ({ name, in: `input ${i}`, out: i === 0 ? "1/2" : "ok" }));
  writeFileSync(join(lab, "lab.yaml"), config);
  writeFileSync(join(lab, "s.json"), JSON.stringify(cases));
  const oracle = await startOracle({ labs: await serveLabFolders([lab]) });
  onTestFinished(() => oracle.stop());
  const query = new URLSearchParams({ lab: basename(lab), search: "a / b" });
  const found = await (await fetch(`${oracle.url}/v1/lab-cases?${query}`)).json();
  expect(found.cases.slice(0, 2).map(({ title }) => title)).toEqual(["a / b", "a / b c"]);

  const { page } = await openPage({ context }, oracle.url);
  const input = page.getByLabel("The input");
  await page.getByLabel("Find a case").fill("a / b");
  await page.keyboard.press("Enter");
  await input.getByText("input 1").waitFor();
  await paste(page, 'say / "hi"\n');
  await input.getByText("input 2").waitFor();
  // These may be the open case's output.
  for (const text of ["twin / x", "plain", "1/2", "1/2\n"]) {
    await paste(page, text);
    await page.getByRole("heading", { name: /^MISMATCH the pasted text/ }).waitFor();
    await page.goBack();
    await input.getByText("input 2").waitFor();
  }
});

test("a folder of dumps is a set, unless the lab's recordings are folders", async () => {
  const oracle = await startOracle({ labs: readChangedZab });
  onTestFinished(() => oracle.stop());
  const { page } = await openPage({ context }, oracle.url);
  const files = CHANGED_CASES.slice(0, 3).map(({ id, after }) => [`new/zab-${id}.bin`, after]);
  await dropFiles(page, Object.fromEntries(files));
  await page.getByText("All 3 dumps are correct").waitFor();
});

test("a lab of folders has a folder picker, and a command that writes a folder", async () => {
  const dump = Buffer.from("== a.txt, 3 bytes\noak\n");
  const one = { flags: "--days 1", size_bytes: dump.length, sha256: sha256Of(dump) };
  const files = new Map([
    ["cases.tsv", "--days 1\tone\n"],
    ["golden/manifest.json", JSON.stringify({ assay: 1, cases: { one } })],
    ["golden/one.bin", dump.toString()],
  ]);
  const oracle = await startOracle({ labs: assetsOf(files) });
  onTestFinished(() => oracle.stop());
  const folder = mkdtempSync(join(tmpdir(), "out-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "a.txt"), "elm");
  const { page } = await openPage({ context }, `${oracle.url}/#verify?lab=ours&scenario=one`);
  const command = "rm -rf dump.bin && PROGRAM dump.bin --days 1";
  expect(await page.locator(".door .copy code").first().innerText()).toBe(command);
  await page.getByLabel("Choose a folder").setInputFiles(folder);
  const report = await page.locator(".result pre").innerText();
  expect(report).toMatch(/^MISMATCH .* in a.txt/);
  expect(report).toContain(command);
  expect(report).not.toContain("curl");
});
