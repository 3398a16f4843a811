import { readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile, dropFiles } from "../../scripts/support/browser.ts";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { raft } from "../../src/labs/raft/index.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { dumpWith } from "../support/bugs.ts";
import { violations } from "./axe.ts";
import { copiedBy, recordTexts } from "./page_clock.ts";
import { open } from "./pages.ts";

/**
 * Checks that the web UI claims no more about a dump than the evidence supports, and says the same
 * in every format.
 */

const dumpOf = (id: string, bug: string) => dumpWith(scenarioById(raft, id), { bug, variant: 0 });

/** Clicks a button, and returns the contents of the file that it saves. */
async function savedBy(page: Page, name: string): Promise<string> {
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  const folder = await mkdtemp(join(tmpdir(), "assay-report-"));
  await (await saved).saveAs(join(folder, "report"));
  const content = readFileSync(join(folder, "report"), "utf8");
  await rm(folder, { recursive: true });
  return content;
}

/** The copied text, and the text of the saved report. */
async function sharedBy(page: Page): Promise<string[]> {
  const text = await copiedBy(page.getByRole("button", { name: "Copy as text" }));
  const html = await savedBy(page, "Save report");
  return [
    text,
    html
      .replace(/<[^>]*>/g, "")
      .replaceAll("&#39;", "'")
      .replaceAll("&quot;", '"'),
  ];
}

test("a guessed scenario stays a guess in links and on other tabs until it is confirmed", {
  tags: "deep",
}, async () => {
  const page = await open();
  await dropFile(page, "dump.bin", dumpOf("K02", "step-down-keeps-role"));
  await page.getByText("Assuming scenario K02.").waitFor();
  await page
    .locator(".meaning")
    .getByText(/raftctl --seed \d+ --nodes 5/)
    .waitFor();
  await page.getByRole("button", { name: "change" }).click();
  await page.locator(".pasted textarea:focus").waitFor();
  const linkOf = async (of: Page) =>
    new URL(await copiedBy(of.getByRole("button", { name: "Copy link" }))).hash;
  const other = await open(await linkOf(page));
  await other.getByText("Assuming scenario K02.").waitFor();
  await other.getByRole("link", { name: "Suites" }).click();
  await other.getByRole("heading", { name: "Suites", exact: true }).waitFor();
  await other.getByRole("link", { name: "Verify", exact: true }).first().click();
  await other.getByText("Assuming scenario K02.").waitFor();
  const said = await other.locator(".verify").innerText();
  expect(said.match(/assuming|guess|probably|if this is/gi)).toEqual(["Assuming"]);
  await other.getByRole("button", { name: "Confirm" }).click();
  await other.getByText("Assuming scenario").waitFor({ state: "detached" });
  expect(await linkOf(other)).not.toContain("guess");
});

test("a dump that fits two scenarios offers both, and no candidate cause is stated as fact", {
  tags: "deep",
}, async () => {
  const dump = dumpOf("K02", "vote-by-length");
  const asking = await open();
  await dropFile(asking, "dump.bin", dump);
  await asking.locator(".question").waitFor();
  expect(await asking.locator(".question button").allInnerTexts()).toEqual([
    "Check as scenario K02",
    "Check as scenario T17",
  ]);
  const linked = Buffer.from(dump).toString("base64url");
  const page = await open(`#verify?lab=raft&scenario=K02&guess=K02,T17&dump=${linked}`);
  await page.getByText("Assuming scenario K02.").waitFor();
  await page.getByText("What this bug does").first().click();
  await page.getByText(/^With this bug, scenario K02 diverges in tick 1275/).waitFor();
  await page.getByText(/^Node \d sends RequestVoteReply to node 0 and grants/).waitFor();
  expect(await page.locator("a.way").getAttribute("href")).toContain("tick=1275");
  const harm = await page
    .getByRole("link", { name: "See it violate an invariant" })
    .getAttribute("href");
  expect(harm).toMatch(/scenario=T14.*tick=887/);
  await page.getByText("Read the rule").first().click();
  await page.locator(".broken", { hasText: "compared lexicographically" }).waitFor();
  expect(await page.locator(".read-rule").first().textContent()).not.toContain("`");
  expect(await violations(page)).toEqual([]);
  for (const text of await sharedBy(page)) {
    expect(text).toContain("scenario K02 (guessed)");
    expect(text).toMatch(/Assuming scenario K02\..* also produce this dump in scenario T17\./);
  }
  await page.getByText("Files, commands and background").click();
  expect(reportSchema.parse(JSON.parse(await savedBy(page, "Report (JSON)"))).guess).toEqual({
    others: ["T17"],
  });
  await page.getByRole("button", { name: "change" }).click();
  await page.getByLabel("Scenario").selectOption("T17");
  await page.getByText("Checked as Raft, scenario T17").waitFor();
  await page.locator(".why[aria-busy=false]").waitFor();
  for (const text of await sharedBy(page)) expect(text).not.toMatch(/guess|Assuming scenario/);
});

test("the web UI, its text and its report agree", {
  tags: "deep",
}, async () => {
  const page = await open("#verify?lab=raft&scenario=K02");
  await dropFile(page, "dump.bin", dumpOf("K02", "vote-by-length"));
  await page.locator("a.way").waitFor();
  const parts = ".finding h3 b:visible, .next-step p:not(.hint)";
  const said = await page.locator(".result").locator(parts).allTextContents();
  expect(await page.locator("#replay").textContent()).toBe("What this cause does to the run");
  // One cause, its replay, one next step and the bytes are visible without expanding anything.
  expect(await page.locator(".finding h3:visible").allTextContents()).toEqual([
    "likely Votes are based on the log's length instead of its last term",
  ]);
  expect(await page.locator(".other-causes .finding").count()).toBe(1);
  expect(await page.locator(".replay .moment").textContent()).toMatch(/^Tick 1275, in both runs/);
  expect(await page.locator(".finding").first().textContent()).toContain("leader-complete");
  await page.locator(".panes .actual .differs").first().waitFor();
  expect(await page.locator(".next-step").innerText()).toContain("./YOUR_PROGRAM");
  const shared = await sharedBy(page);
  for (const text of shared) {
    expect(said.filter((part) => !text.includes(part.replace(/^Next: ?/, "")))).toEqual([]);
  }
  expect(shared[1]).toContain("diverges in tick 1275");
  expect(shared[0]).not.toContain("changes");
  // The text is the short report; the saved one has the folded causes too.
  for (const title of await page.locator(".other-causes h3 b").allTextContents()) {
    expect(shared[1]).toContain(title);
  }
  // The saved report includes even the last of the 27 differences.
  expect(shared[1]).toMatch(/15 more differences.*nodes\[4\]\.log\[1\]\.term/s);
  expect(shared[1]).toContain("voted_for is none or f");
  await page.locator("a.way").click();
  await page.locator("#departure").waitFor();
  await page.goBack();
  await page.locator("a.way").waitFor();
});

test("an earlier dump doesn't change the causes of the next one", { tags: "deep" }, async () => {
  const page = await open();
  // The bug would also fail K03, but the program may have changed between the two dumps.
  await dropFile(page, "right.bin", dumpWith(scenarioById(raft, "K03")));
  await page.locator(".verdict.match").waitFor();
  await dropFile(page, "wrong.bin", dumpOf("K02", "commit-any-term"));
  await page.getByRole("button", { name: "Check as scenario K02" }).click();
  await page.locator(".why[aria-busy=false]").waitFor();
  expect(await page.locator(".finding h3").first().textContent()).toContain("Entries from earlier");
});

test("a command in UTF-16 names the run; on a phone, the rule's link doesn't overlap the text", {
  tags: "deep",
}, async () => {
  const page = await open();
  await page.setViewportSize({ width: 390, height: 844 });
  const command = Buffer.from(
    "\ufeffraftctl --seed 1 --nodes 1 --rounds 200 --proposals 5 --dump\r\n",
    "utf16le",
  );
  await dropFiles(page, { "dump.bin": dumpOf("D", "vote-none-zero"), "command.txt": command });
  await page.getByText("Checked as Raft").waitFor();
  await page.locator(".why[aria-busy=false] .read-rule").first().waitFor();
  const gap = await page
    .locator(".finding:has(.read-rule)")
    .first()
    .evaluate((finding) => {
      const parts = [...finding.querySelectorAll(":is(p, .read-rule):not(.read-rule *)")];
      const [text, rule] = parts.slice(-2).map((part) => part.getBoundingClientRect());
      return (rule?.top ?? 0) - (text?.bottom ?? 0);
    });
  expect(gap).toBeGreaterThanOrEqual(4);
});

test("an impossible count is also called impossible in the text and the report", {
  tags: "deep",
}, async () => {
  const page = await open("#verify?lab=raft&scenario=D");
  await dropFile(page, "dump.bin", dumpWith(scenarioById(raft, "D")).with(8, 200));
  await page.getByRole("heading", { name: "This node_count is impossible" }).waitFor();
  for (const text of await sharedBy(page)) {
    expect(text).toContain("This node_count is impossible");
    expect(text).not.toMatch(/another (number|scenario)/);
  }
});

test("a correct dump of other parameters never looks like a mismatch", {
  tags: "deep",
}, async () => {
  const own = { seed: "5", nodes: "5", rounds: "1200", proposals: "8" };
  const page = await open();
  const results = await recordTexts(page, ".result");
  const lines = await recordTexts(page, ".asked");
  await dropFile(page, "dump.bin", dumpWith(raft.scenario(new Map(Object.entries(own)))));
  await page.getByText("Which run wrote this dump?").waitFor();
  const all = (await results()).join("\n");
  expect(all).toContain("No verdict yet");
  expect(all).not.toContain("MISMATCH");
  expect([all, ...(await lines())].join("\n")).not.toContain("scenario");
});

test("if a mutation reproduces a dump that may be correct, the web UI asks for the run first", {
  tags: "deep",
}, async () => {
  const own = { seed: "777", nodes: "3", rounds: "1000", proposals: "5" };
  const page = await open();
  const results = await recordTexts(page, ".result");
  await dropFile(page, "dump.bin", dumpWith(raft.scenario(new Map(Object.entries(own)))));
  await page.getByRole("heading", { name: "Did you run scenario A?" }).waitFor();
  await page.getByLabel("Scenario").locator("[value=T07]").waitFor({ state: "attached" });
  expect(await violations(page)).toEqual([]);
  expect((await results()).join("\n")).not.toContain("MISMATCH");
  await page.getByRole("button", { name: "Check as scenario A" }).click();
  await page.getByText("MISMATCH", { exact: true }).waitFor();
});

async function digestsFileOf(scenario: Scenario): Promise<Uint8Array> {
  let text = "";
  for await (const { step, sha256 } of computeDigests(scenario, wholeRun(scenario))) {
    text += `${step} ${sha256}\n`;
  }
  return Buffer.from(text);
}

test("a program with several bugs gets the nearest scenario, the correct tick and its first bug", {
  tags: "deep",
}, async () => {
  const right = scenarioById(raft, "A");
  const bugs = ["payload-two-digits", "heartbeat-no-commit"].map((bug) => ({
    bug,
    variant: 0,
  }));
  const wrong: Scenario = { ...right, start: (options) => right.start({ ...options, bugs }) };
  const page = await open();
  await dropFile(page, "dump.bin", dumpWith(right).with(24, 9).with(16, 7).with(33, 9));
  await page.getByText("Which run wrote this dump?").waitFor();
  await page.getByRole("button", { name: "Check as scenario A" }).click();
  await page.locator(".next-step").getByText("--program ./YOUR_PROGRAM").waitFor();
  await page.getByText(`Runbook: Assay's row "a node's current_term"`).waitFor();
  expect(await page.locator(".runbook").innerText()).toContain("Each election raises the term");
  await dropFile(page, "digests.txt", await digestsFileOf(wrong));
  await page.getByRole("heading", { name: "in part Payloads are p00" }).waitFor();
  await page.getByText("That may reveal another cause.").waitFor();
  await page.getByText("node 1 proposes cmd-0 at index 1, in term 1", { exact: true }).waitFor();
  await page.getByText("nodes[1].log_len: 0 -> 1").waitFor();
  expect(await violations(page)).toEqual([]);
  for (const text of await sharedBy(page)) expect(text).toContain("in part: Payloads are p00");
});

test("a field written with too few bytes shows its value, and isn't called missing", {
  tags: "deep",
}, async () => {
  const page = await open("#verify?lab=raft&scenario=A");
  await dropFile(page, "dump.bin", dumpOf("A", "term-u32"));
  await page.getByText("1 (only 4 of 8 bytes), expected 1").first().waitFor();
  expect(await page.locator(".verify").textContent()).not.toContain("incomplete");
});

test("an invalid value in a link opens the form at its field", { tags: "deep" }, async () => {
  const page = await open("#verify?lab=raft&seed=abc&nodes=3&rounds=9&proposals=1");
  await page.locator("[aria-invalid=true]").waitFor();
  await dropFile(page, "dump.bin", dumpWith(scenarioById(raft, "D")));
  await page.locator(".with-form").getByRole("status").getByText('seed is "abc"').waitFor();
  // The form takes the focus only when it appears beside a dump, as it does from the new link.
  await expect.poll(() => page.url()).toContain("dump=");
  await page.reload();
  expect(await page.locator("[aria-invalid=true]:focus").inputValue()).toBe("abc");
});
