import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { dropFile } from "../../scripts/support/browser.ts";
import { finished } from "../../src/base/work.ts";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { changedScenarios } from "../../src/diagnose/effects/changed_scenario.ts";
import { findRunDivergence } from "../../src/diagnose/events/run_divergence.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { findLab } from "../../src/labs/index.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { settled } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";

/** Tests navigating from a verdict to the run with the suspected bug, in a real browser. */

const side = (page: Page, name: string) => page.getByRole("region", { name, exact: true });
/** The tick that both pictures show. */
const tickIn = async (page: Page) =>
  (await page.locator("#moment").textContent())?.match(/\d+/)?.[0];
const isInView = (part: Locator) =>
  part.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top >= 0 && Math.floor(bottom) <= innerHeight;
  });

test("one cause is expanded and quotes its rule, and digests get their own cause", {
  tags: "deep",
}, async () => {
  const scenario = scenarioById(findLab("raft"), "A");
  const [{ scenario: changed }] = await changedScenarios(scenario, "quorum-minus-one");
  const page = await open("#verify?lab=raft&scenario=A");
  await dropFile(page, "dump.bin", runScenarioSync(changed).dump());
  await page.locator(".causes").getByText("other possible causes").waitFor();
  const opened = page.locator(".finding h3 b:visible");
  expect(await opened.allInnerTexts()).toEqual(["The quorum is one too small"]);
  await page.locator(".causes").getByText("Read the rule").first().click();
  await expect.poll(() => page.locator(".causes blockquote").textContent()).toContain("quorum");
  await page.locator(".other-causes > summary").click();
  // Each cause has a name, and says what to check.
  expect(await page.locator(".finding:visible:has(h3 b)", { hasText: "Check" }).count()).toBe(5);
  expect(await violations(page)).toEqual([]);
  let digests = "";
  for await (const { step, sha256 } of computeDigests(changed, wholeRun(scenario))) {
    digests += `${step} ${sha256}\n`;
  }
  await dropFile(page, "digests.txt", new TextEncoder().encode(digests));
  await page.getByRole("heading", { name: /Your (event log|digests)/ }).waitFor();
  await page.locator(".finding", { hasText: "The quorum is one too small" }).waitFor();
  await page.getByRole("heading", { name: /^What .* cause does to the run/ }).waitFor();
  await page.close();
});

describe("from the verdict to the run", () => {
  test("each picture has the differing value at its node", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=raft&scenario=A&bug=vote-cleared-on-append");
    const values = page.locator(".node:has(.halo) .value");
    await values.first().waitFor();
    expect(await values.allTextContents()).toEqual([" voted_for 1", " voted_for none"]);
  });

  test("a note in a log doesn't break inside a value", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=paxos&scenario=K06&tick=1106&bug=recovery-without-own");
    const values = page.locator(".logs .how span", { hasText: "val-" });
    await values.first().waitFor();
    const lines = await values.evaluateAll((all) =>
      all.map((span) => {
        const text = new Range();
        text.selectNodeContents(span);
        return text.getClientRects().length;
      }),
    );
    expect(new Set(lines)).toEqual(new Set([1]));
  });

  test("one screen shows the event, two pictures that differ in it, the rule and the harm", {
    tags: "deep",
  }, async () => {
    // Older links have a tick range (`from` and `until`).
    const page = await open(
      "#explore?lab=raft&scenario=K03&tick=715&from=707&until=723&bug=commit-any-term",
    );
    const [right, wrong] = [side(page, "The correct run"), side(page, "With the bug")];
    await page
      .getByRole("heading", {
        name: "Tick 715, in both runs: Node 1 gets AppendReply from node 0",
      })
      .waitFor();
    await right.locator(".does", { hasText: "Node 1's commit_index is 24" }).waitFor();
    await wrong.locator(".does", { hasText: "Node 1's commit_index is 25" }).waitFor();
    expect(await page.locator(".differing").allTextContents()).toEqual(
      [24, 25].map((count) => `Node 1: commit_index ${count}`),
    );
    await page
      .getByText("Entries from earlier terms are wrongly committed by counting replicas.")
      .waitFor();
    const entry = ".entry[data-change=differs]";
    expect(await page.locator(entry).allTextContents()).toEqual([
      "cmd-24term 1pending",
      "cmd-24term 1committed",
    ]);
    expect(await right.locator(`${entry}.committed`).count()).toBe(0);
    expect(await wrong.locator(`${entry}.committed`).count()).toBe(1);
    const colourOf = (run: Locator) =>
      run.locator(".halo").evaluate((halo) => getComputedStyle(halo).stroke);
    expect(await colourOf(right)).not.toBe(await colourOf(wrong));
    const cut = (all: Element[]) =>
      all.filter((entry) => entry.scrollWidth > entry.clientWidth).length;
    expect(await page.locator(".logs .entry").evaluateAll(cut)).toBe(0);
    for (const part of [wrong, page.locator(".rule-line a"), page.locator(".harm li").first()]) {
      expect(await isInView(part)).toBe(true);
    }
    await page.getByRole("button", { name: "Tick 722" }).click();
    await expect.poll(() => tickIn(page)).toBe("722");
    await wrong.getByText("Node 3: commit_index 25").waitFor();
    // On a phone the runs stay side by side, and no word of a log is cut off.
    await page.setViewportSize({ width: 390, height: 844 });
    const top = async (run: Locator) => (await run.locator(".stage").boundingBox())?.y;
    expect(await top(wrong)).toBe(await top(right));
    expect(await page.locator(".logs .entry").evaluateAll(cut)).toBe(0);
    await page.getByText("cut link: messages toward the dashed end are lost").waitFor();
    await page.getByRole("link", { name: "See it happen" }).click();
    await expect.poll(() => tickIn(page)).toBe("1102");
    await page.locator(".harm li", { hasText: "node 2 leads term 5 without entry 1" }).waitFor();
    const values = wrong.locator(".differing li:visible");
    expect(await values.count()).toBe(3);
    await wrong.getByText("and 15 more differences").click();
    expect(await values.count()).toBe(18);
  });

  test("the values in which two messages differ are marked, and the rows of the logs are named", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=zab&scenario=A&bug=current-on-newepoch");
    await expect
      .poll(() => page.locator(".message-line mark").allTextContents())
      .toEqual(["current_epoch 0", "current_epoch 1"]);
    const right = side(page, "The correct run");
    expect(await right.locator(".whose").allInnerTexts()).toEqual(["node 0", "node 1", "node 2"]);
    expect(await right.locator(".ids").textContent()).toBe("");
    expect(await page.locator(".signs").textContent()).toMatch(/by epoch.*differs from the other/);
    const drawnSize = (text: SVGTextElement) =>
      Number.parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM()?.a ?? 0);
    expect(await right.locator("text", { hasText: "Leading" }).evaluate(drawnSize)).toBeGreaterThan(
      11.5,
    );
  });

  test("the heading names the tick of Verify's button", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=K02&bug=vote-ignores-log");
    const name =
      "With this bug, the run recovers from earlier differences, but diverges for good in tick 1275";
    await page.getByRole("heading", { name }).waitFor();
    await expect.poll(() => tickIn(page)).toBe("1275");
    await side(page, "The correct run").locator("mark", { hasText: "granted false" }).waitFor();
    await side(page, "With the bug").locator("mark", { hasText: "granted true" }).waitFor();
  });

  test.each([
    ["C", "epochs-swapped", "the final dump is correct, but the dump after tick 4 is wrong"],
    ["C", "payload-nul", "the run is correct in this scenario"],
  ])("in %s with %s, the heading says that %s", async (id, bug, name) => {
    const page = await open(`#explore?lab=zab&scenario=${id}&bug=${bug}`);
    await page.getByRole("heading", { name }).waitFor();
  });

  test("a mutation's id and our code are hidden until the details are expanded", {
    tags: "deep",
  }, async () => {
    const bug = "node.Node.onRequestVote:operand-left-out:0dvkyye";
    const page = await open(`#explore?lab=raft&scenario=A&bug=${bug}`);
    await page.getByText("Votes aren't granted or denied correctly.").waitFor();
    const code = page.locator(".departure-head code:visible");
    expect(await code.count()).toBe(0);
    await page.getByText("What the change does").click();
    expect(await code.last().textContent()).toBe(bug);
  });

  test("a missed timer reset opens at the message that should have reset it", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=E&bug=append-no-reset:0");
    const name = "The bug takes effect in tick 244";
    await page.getByRole("heading", { name }).waitFor();
    await page.getByText("First wrong message: tick 491. First wrong state: tick 491.").waitFor();
    await side(page, "With the bug")
      .getByText(/node \d's election_deadline is 491/i)
      .waitFor();
  });

  test("a broken invariant leads to its tick", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=paxos&scenario=K05&bug=recovery-first-promise");
    await page.getByText("violates the agreement invariant").waitFor();
    await page.getByRole("button", { name: "Tick 651" }).click();
    await expect.poll(() => tickIn(page)).toBe("651");
    await page.getByRole("button", { name: "Tick 647" }).click();
    await expect.poll(() => tickIn(page)).toBe("647");
    await page.getByRole("button", { name: "Previous event" }).click();
    await expect.poll(async () => Number(await tickIn(page))).toBeLessThan(647);
    expect(await page.locator(".halo").count()).toBe(0);
  });

  test("one click shows both runs side by side, in the first step that differs", {
    tags: "deep",
  }, async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    await page.getByRole("button", { name: "Example" }).click();
    await page.locator(".finding.reproduces").first().waitFor();
    const way = page.getByRole("link", { name: /^See both runs in tick \d+$/ });
    await way.waitFor();
    const tick = Number((await way.textContent())?.match(/\d+/)?.[0]);
    // The verdict describes what happens in that tick.
    expect(await page.locator(".replay", { has: way }).textContent()).toMatch(
      new RegExp(`cause does to the run.*Tick ${tick}.*[Nn]ode 0`),
    );
    await way.click();
    await page.getByRole("heading", { name: `The bug takes effect in tick ${tick}` }).waitFor();
    await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe("departure");
    const [right, wrong] = [side(page, "The correct run"), side(page, "With the bug")];
    await settled(page);
    // Each run has its own description of that tick.
    const said = [right, wrong].map((run) => run.locator(".does p").textContent());
    expect(new Set(await Promise.all(said)).size).toBe(2);
    expect(await tickIn(page)).toBe(String(tick));
    for (const run of [right, wrong]) expect(await isInView(run.locator(".halo"))).toBe(true);
    // Both runs show the same step, which is stored in the URL.
    await page.getByRole("textbox", { name: "Go to tick" }).fill("99");
    await page.keyboard.press("Enter");
    await expect.poll(() => tickIn(page)).toBe("99");
    await page.waitForFunction(() => location.hash.includes("tick=99&"));
    const other = await open(new URL(page.url()).hash);
    // The link to both runs doesn't hold the dump, but Verify still has it.
    expect(other.url()).not.toContain("dump=");
    await page.getByRole("link", { name: "Verify" }).click();
    await page.locator(".finding.reproduces").first().waitFor();
    await expect.poll(() => tickIn(other)).toBe("99");
    await other.getByRole("button", { name: "Show only the correct run" }).click();
    await other.getByRole("region", { name: "What happens in this run" }).waitFor();
    expect(other.url()).not.toContain("bug=");
    await settled(other);
    expect(await other.evaluate(() => document.activeElement === document.body)).toBe(false);
  });

  test("the link also works for two combined bugs, a misread parameter and another scenario", {
    tags: "deep",
  }, async () => {
    const scenario = scenarioById(findLab("zab"), "E");
    const page = await open("#verify?lab=zab&scenario=E");
    const dropRunOf = async (bug: string, run = scenario, target = page) => {
      const [changed] = await changedScenarios(run, bug);
      await dropFile(target, "dump.bin", runScenarioSync(changed.scenario).dump());
      await target.locator(`a.way[href$="bug=${changed.name}"]`).waitFor();
      return changed;
    };
    await dropRunOf("leader-not-self-accepting+role-u32");
    // One ZAB dump with a legal state names only known bugs, so use Raft for this one.
    const raftPage = await open("#verify?lab=raft&scenario=A");
    await dropRunOf("parameters:proposals:plus-one", scenarioById(findLab("raft"), "A"), raftPage);
    // The page now has scenario B selected, and would check the next dump against it.
    const { simulated, explanation } = await dropRunOf("scenario:A");
    await page.getByRole("link", { name: /^See both runs in tick \d+$/ }).click();
    await side(page, "The other scenario").waitFor();
    await page.getByText(explanation).waitFor();
    await expect
      .poll(() => tickIn(page))
      .toBe(String(finished(findRunDivergence(scenario, simulated))?.step));
  });

  test("digests show their first wrong line and its cause, and link to both runs", {
    tags: "deep",
  }, async () => {
    const scenario = scenarioById(findLab("zab"), "E");
    const [changed] = await changedScenarios(scenario, "leader-not-self-accepting");
    const lines: string[] = [];
    for await (const { step, sha256 } of computeDigests(changed.scenario, wholeRun(scenario))) {
      lines.push(`${step} ${sha256}\n`);
    }
    const tick = finished(findRunDivergence(scenario, changed.scenario))?.first;
    const page = await open("#suites?lab=zab&scenario=E");
    await page.locator(".scenarios").first().waitFor();
    await dropFile(page, "digests.txt", new TextEncoder().encode(lines.join("")));
    const said = `Your digests: the first wrong line is line ${Number(tick) + 1}, for tick ${tick}.`;
    await page.getByRole("heading", { name: said }).waitFor();
    const cause = "The leader does not accept its own epoch";
    await page.getByRole("heading", { name: cause }).waitFor();
    expect(await violations(page)).toEqual([]);
    await page.getByRole("link", { name: `See both runs in tick ${tick}` }).click();
    await side(page, "With the bug").locator(".halo").first().waitFor();
    await expect.poll(() => tickIn(page)).toBe(String(tick));
  });

  test("the web UI shows both dumps if a bug only changes how they are written", {
    tags: "deep",
  }, async () => {
    const bugs = (await (await fetch(`${ORACLE}/v1/labs/zab/bugs`)).json()) as {
      bugs: { id: string; kind: string; is_observable: boolean }[];
    };
    const bug = bugs.bugs.find(({ kind, is_observable }) => kind === "encoding" && is_observable);
    const page = await open(`#explore?lab=zab&scenario=A&bug=${bug?.id}`);
    await page.getByRole("heading", { name: "the dump is written differently" }).waitFor();
    await page.locator(".panes .differs").first().waitFor();
    const response = await fetch(`${ORACLE}/v1/labs/zab/expected?scenario=A&format=dump`);
    const dump = new Uint8Array(await response.arrayBuffer());
    const verified = await open("#verify?lab=zab&scenario=A");
    await dropFile(verified, "dump.bin", dump.subarray(0, dump.length - 7));
    await verified.locator(".verdict.truncated").waitFor();
  });

  test("an unknown bug gets an error, and the correct run is shown", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=zab&scenario=A&bug=no-such-bug");
    await page
      .getByText('unknown bug "no-such-bug"; expected a known bug or mutation of zab')
      .waitFor();
    await page.getByRole("region", { name: "What happens in this run" }).waitFor();
  });

  testRows(0, [
    ["zab", "B", "light", 1280],
    ["kv", "B", "dark", 390],
  ])(
    "axe finds nothing in two runs, and the page is no wider than the window: %s %s, %s, %i pixels",
    async (lab, scenario, colorScheme, width) => {
      const bug = lab === "kv" ? "partition-acks" : "quorum-minus-one";
      const page = await open(`#explore?lab=${lab}&scenario=${scenario}&bug=${bug}`);
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await page.setViewportSize({ width, height: 844 });
      await side(page, "With the bug").locator(".stage").waitFor();
      expect(await violations(page)).toEqual([]);
      expect(await overflowsWindow(page)).toBe(false);
    },
  );
});
