import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { dropFiles } from "../../scripts/support/browser.ts";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { changedScenarios } from "../../src/diagnose/effects/changed_scenario.ts";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { offeredScenarios, scenarioById } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { labSummary } from "../../src/web/engine/summaries.ts";
import { dumpScript } from "../../src/web/model/dump_script.ts";
import { dumpWith } from "../support/bugs.ts";
import { violations } from "./axe.ts";
import { copiedBy, recordTexts, settled } from "./page_clock.ts";
import { open, openUrl } from "./pages.ts";

/** Dumps of several scenarios that are dropped together. */

const dumpOf = (id: string, bug?: string) =>
  bug ? dumpWith(scenarioById(raft, id), { bug, variant: 0 }) : dumpWith(scenarioById(raft, id));

const show = (page: Page, name: string) =>
  page.locator(".dump-set").getByRole("button", { name, exact: true }).click();

test("the script saves every dump with its events, and goes on after a run that fails", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "assay-dumps-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "dumps.sh"), dumpScript(await labSummary(raft)));
  const crash = '[ "$2" = 1 ] && echo "{}" && exit 139';
  writeFileSync(join(cwd, "my program"), `${crash}\n[ "$2" != 7 ] && echo "$@"`);
  mkdirSync(join(cwd, "dumps"));
  writeFileSync(join(cwd, "dumps/raft-B.events"), "from an earlier run");
  execFileSync("sh", ["dumps.sh", "sh", "my program"], { cwd, stdio: "pipe" });
  const names = readdirSync(join(cwd, "dumps"));
  expect(names.filter((name) => name.endsWith(".bin"))).toHaveLength(offeredScenarios(raft).length);
  const written = (name: string) => readFileSync(join(cwd, `dumps/raft-${name}`), "utf8");
  expect(written("K02.bin")).toBe(`${scenarioById(raft, "K02").flags} --dump\n`);
  expect(written("K02.events")).toBe(`${scenarioById(raft, "K02").flags} --events\n`);
  expect(written("B.bin")).toBe("");
  expect(written("D.events")).toBe("{}\n");
  expect(names).not.toContain("raft-B.events");
});

test("several dumps narrow the causes to the one that reproduces them all, and a link preserves that", {
  tags: "deep",
}, async () => {
  const page = await open();
  const ids = ["A", "C", "K01", "K02", "K03"];
  const files = ids.map((id) => [`raft-${id}.bin`, dumpOf(id, "commit-any-term")]);
  await dropFiles(page, { ...Object.fromEntries(files), "raft-K04.bin": new Uint8Array() });
  await page.getByText("3 of 6 dumps are correct.").waitFor();
  expect(await page.locator(".dump-set button").allInnerTexts()).toEqual([
    "K02",
    "K03",
    "K04 (empty)",
  ]);
  const together = "one program wrote all 5 dumps, and diagnosed them together";
  await page.getByText(together).waitFor();
  await page.getByText("Checked as Raft, scenario K02").waitFor();
  expect(await page.locator(".finding h3").allInnerTexts()).toEqual([
    expect.stringContaining("Entries from earlier terms"),
  ]);
  await page.getByText("This reproduces your 5 dumps exactly.").waitFor();
  expect(await page.locator(".next-step").count()).toBe(0);
  expect(await violations(page)).toEqual([]);
  await show(page, "K03");
  await page.getByText("Checked as Raft, scenario K03").waitFor();
  await page.getByText(together).waitFor();
  const link = await copiedBy(page.getByRole("button", { name: "Copy link" }));
  await (await openUrl(link)).getByText(together).waitFor();
});

function eventsOf(id: string, isWrong = false): Buffer {
  const run = scenarioById(raft, id);
  const events = [...streamEventLog(run, wholeRun(run))].join("");
  return Buffer.from(isWrong ? events.replace('"term":1', '"term":7') : events);
}

test("the smallest wrong dump comes first; without a cause, its events are offered", {
  tags: "deep",
}, async () => {
  const page = await open();
  await dropFiles(page, {
    "raft-A.bin": dumpOf("A").with(16, 9),
    "raft-A.events": Buffer.from("0".repeat(64)),
    "raft-C.bin": dumpOf("C").with(16, 7),
    "raft-C.events": eventsOf("C", true),
    "raft-E.bin": dumpOf("E").with(16, 9),
    "raft-E.events": eventsOf("E"),
    ".DS_Store": Uint8Array.of(0),
  });
  const eventLogHeading = page.getByRole("heading", { name: /Your event log, line/ });
  await page.getByRole("button", { name: "Check this run's events" }).click();
  await eventLogHeading.waitFor();
  await show(page, "A");
  await page.locator(".next-step").getByText("--program ./YOUR_PROGRAM").waitFor();
  await show(page, "E");
  await page.getByText("Checked as Raft, scenario E").waitFor();
  await page.getByRole("button", { name: "Check this run's events" }).click();
  await page.getByRole("heading", { name: /Your (event log|digests): all/ }).waitFor();
  expect(await page.locator(".next-step").textContent()).toContain("--digests > digests.txt");
});

test("correct dumps get no match if the events that came with them are wrong", {
  tags: "deep",
}, async () => {
  const page = await open();
  const results = await recordTexts(page, ".result");
  const files = {
    "raft-A.bin": dumpOf("A"),
    "raft-A.events": eventsOf("A"),
    "raft-C.bin": dumpOf("C"),
  };
  await dropFiles(page, { ...files, "raft-C.events": eventsOf("C", true) });
  await page.getByRole("heading", { name: /Your event log, line/ }).waitFor();
  expect(await page.locator(".dump-set").textContent()).toMatch(
    /Both dumps are correct.*unreadable event logs:C$/,
  );
  expect((await results()).filter((text) => text.startsWith("MATCH"))).toEqual([]);
  await dropFiles(page, { ...files, "raft-C.events": eventsOf("C") });
  await page.locator(".verdict.match").waitFor();
  await page.getByText("So are 2 event logs.").waitFor();
});

test("an empty or unreadable event log doesn't pass, and an unrelated file doesn't spoil the folder", {
  tags: "deep",
}, async () => {
  const page = await open();
  const dumps = Object.fromEntries(
    ["A", "B", "C", "D"].map((id) => [`raft-${id}.bin`, dumpOf(id)]),
  );
  await dropFiles(page, { ...dumps, "notes.txt": Buffer.from("hi") });
  await page.getByText("No event logs were included.").waitFor();
  await page
    .getByRole("alert")
    .getByText(/^Skipped.*: notes\.txt\.$/)
    .waitFor();
  await dropFiles(page, {
    ...dumps,
    "raft-A.events": Buffer.from(`debug: starting\n${eventsOf("A")}`),
    "raft-B.events": new Uint8Array(),
    "raft-C.events": eventsOf("C").subarray(0, 300),
    // This run has no events.
    "raft-D.events": eventsOf("D"),
  });
  await expect
    .poll(() => page.locator(".dump-set button").allInnerTexts())
    .toEqual(["A", "B", "C"]);
  // The smallest run opens first, and its last line is cut.
  await page
    .getByRole("status")
    .getByText(/line \d+/)
    .waitFor();
  expect(await page.locator(".verdict").count()).toBe(0);
  await show(page, "B");
  await page.locator(".verdict:not(.match)").waitFor();
});

test("files with any names are recognised, but two dumps of one run are compared", {
  tags: "deep",
}, async () => {
  const page = await open();
  await dropFiles(page, { "one.bin": dumpOf("A"), "two.bin": dumpOf("B") });
  await page.getByText("Both dumps are correct; recognised scenarios: A, B.").waitFor();
  await dropFiles(page, { "one.bin": dumpOf("A"), "two.bin": dumpOf("A", "heartbeat-no-commit") });
  await page.waitForURL(/#compare/);
});

test("a dump counts as wrong only if its run is known", async () => {
  const withSeed = (id: string, seed: string) =>
    dumpWith(raft.scenario(new Map([...scenarioById(raft, id).query, ["seed", seed]])));
  const unlisted = { "one.bin": withSeed("B", "8"), "two.bin": withSeed("C", "100") };
  const page = await open();
  const results = await recordTexts(page, ".result");
  const summary = () => page.locator(".dump-set").textContent();
  await dropFiles(page, unlisted);
  await page.locator(".question").waitFor();
  expect(await summary()).toBe("You dropped 2 dumps.Open to check:one.bintwo.bin");
  expect((await results()).join("\n")).not.toContain("MISMATCH");
  expect(await violations(page)).toEqual([]);
  const named = { "raft-A.bin": dumpOf("A", "heartbeat-no-commit"), "raft-D.bin": dumpOf("D") };
  await dropFiles(page, { ...unlisted, ...named });
  await page.getByText("one program wrote both dumps").waitFor();
  expect(await summary()).toBe(
    "At least 1 of 4 dumps is correct.Wrong:AOpen to check:one.bintwo.bin",
  );
});

test("if no single bug reproduces all the dumps, each is diagnosed separately", {
  tags: "deep",
}, async () => {
  const page = await open();
  const both = async (id: string) => {
    const [{ scenario }] = await changedScenarios(
      scenarioById(raft, id),
      "heartbeat-no-commit+term-u32",
    );
    return [`raft-${id}.bin`, runScenarioSync(scenario).dump()];
  };
  await dropFiles(page, Object.fromEntries(await Promise.all(["A", "B", "E"].map(both))));
  await page.getByText("no single bug that reproduces all 3 dumps").waitFor();
  await page.getByRole("heading", { name: /does not commit \+ / }).waitFor();
});

test("events that can no longer be read are not called correct", { tags: "deep" }, async () => {
  const page = await open();
  // Simulate a file that changes on disk after its first bytes were read.
  await page.evaluate(() => {
    let reads = 0;
    File.prototype.arrayBuffer = function () {
      const isGone = this.name === "raft-B.events" && reads++ > 0;
      return isGone ? Promise.reject(new Error("changed")) : Blob.prototype.arrayBuffer.call(this);
    };
  });
  const dumps = { "raft-A.bin": dumpOf("A"), "raft-B.bin": dumpOf("B") };
  await dropFiles(page, { ...dumps, "raft-B.events": eventsOf("B") });
  await page.getByRole("alert").getByText("raft-B.events can't be read").waitFor();
  await settled(page);
  expect(await page.locator(".dump-set").textContent()).toMatch(
    /correct\.But .* unreadable event logs:B$/,
  );
});

test("three dumps of one scenario are compared with each other", { tags: "deep" }, async () => {
  const page = await open("#verify");
  const old = dumpOf("A");
  const changed = Uint8Array.from([...old].toSpliced(16, 0, 7, 7, 7, 7));
  await dropFiles(page, { "rust.bin": changed, "go.bin": changed, "cpp.bin": old });
  await page
    .getByRole("heading", { name: "rust.bin and go.bin agree; cpp.bin differs at 0x10" })
    .waitFor();
  await page.getByRole("button", { name: "cpp.bin and rust.bin", pressed: true }).waitFor();
  await page.getByText("MISMATCH").first().waitFor();
  await page
    .locator(".result")
    .getByText("cpp.bin differs from rust.bin at 0x10: 4 bytes are missing")
    .waitFor();
  await page.getByText("cpp.bin agrees with Assay's specification, in scenario A").waitFor();
  expect(await page.locator(".compare").textContent()).not.toContain("what's wrong in");
  expect(await violations(page)).toEqual([]);
  await dropFiles(page, { a: old, b: old, c: old });
  await page.getByRole("heading", { name: "a, b and c agree" }).waitFor();
});

test("a program that writes nothing in every run with a flag is told about that flag", async () => {
  const page = await open();
  const empty = new Uint8Array();
  const refused = { "raft-K02.bin": empty, "raft-K03.bin": empty };
  const named = () => page.locator(".missing-flags code").allInnerTexts();
  await dropFiles(page, { "raft-A.bin": dumpOf("A"), "raft-B.bin": dumpOf("B"), ...refused });
  await page.locator(".verdict.match").waitFor();
  expect(await named()).toEqual(["--outage"]);
  expect(await page.locator(".dump-set b").innerText()).toContain("2 of 4");
  expect(await page.locator(".dump-set button").count()).toBe(0);
  expect(await page.locator(".next-step code").textContent()).toContain("--suite auto");
  // B doesn't need the flag.
  await dropFiles(page, { "raft-A.bin": dumpOf("A"), "raft-B.bin": empty, ...refused });
  await expect.poll(() => page.locator(".dump-set button").allInnerTexts()).toEqual(["B (empty)"]);
  await dropFiles(page, { "raft-A.bin": empty, ...refused });
  await expect.poll(named).toEqual(["--dump"]);
});
