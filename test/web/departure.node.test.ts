import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { changedScenarios } from "../../src/diagnose/changed_scenario.ts";
import { digestsOf } from "../../src/digests/digests.ts";
import { wholeRun } from "../../src/digests/listing_comparator.ts";
import { departureOf } from "../../src/events/departure.ts";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { runOf } from "../../src/oracle/expected.ts";
import { testRows } from "../support/deep.ts";
import { isWide, violations } from "./axe.ts";
import { settled } from "./page_clock.ts";
import { ORACLE, open } from "./pages.ts";
import { dropFile } from "./support.ts";

/** The way from a verdict to the run with the suspected bug, in a real browser. */

const side = (page: Page, name: string) => page.getByRole("region", { name, exact: true });
/** The marked tick in the drawing of a run. */
const markOf = (run: Locator) => run.locator(".marked").textContent();

test("each cause quotes its rule, and a listing rules out some causes", {
  tags: "deep",
}, async () => {
  const scenario = scenarioById(findLab("raft"), "A");
  const [{ scenario: changed }] = await changedScenarios(scenario, "quorum-minus-one");
  const page = await open("#verify?lab=raft&scenario=A");
  await dropFile(page, "dump.bin", runOf(changed).dump());
  await page.locator(".causes").getByText("causes give exactly this dump").waitFor();
  expect(await page.locator(".finding:visible h3 b").allInnerTexts()).toEqual([
    "The quorum is one too small",
  ]);
  await page.getByText("See the others").click();
  expect(await page.locator(".finding:visible", { hasText: "Check" }).count()).toBe(5);
  await page.locator(".causes").getByText("Read the rule").first().click();
  await expect.poll(() => page.locator(".causes blockquote").textContent()).toContain("quorum");
  await page.getByText("Run scenario K04, and drop its dump on the page").waitFor();
  expect(await violations(page)).toEqual([]);
  let listing = "";
  for await (const { step, sha256 } of digestsOf(changed, wholeRun(scenario))) {
    listing += `${step} ${sha256}\n`;
  }
  await dropFile(page, "digests.txt", new TextEncoder().encode(listing));
  await expect
    .poll(() => page.locator(".causes-left").textContent())
    .toMatch(/^This listing rules out \d of the \d causes of your dump\./);
  await page.locator(".finding", { hasText: "gives everything your program printed" }).waitFor();
  await page.close();
});

describe("from the verdict to the run", () => {
  test("the arrow that differs says what it is, and only the run with the bug is red", async () => {
    const page = await open("#explore?lab=raft&scenario=K02&tick=779&bug=vote-ignores-log");
    const [right, wrong] = [side(page, "The right run"), side(page, "With the bug")];
    await right.locator(".deed", { hasText: "Node 0 refuses node 4 its vote" }).waitFor();
    await wrong.locator(".deed", { hasText: "Node 0 votes for node 4 in term 2" }).waitFor();
    await page.locator(".departure-head code", { hasText: "vote-ignores-log" }).waitFor();
    const name =
      "Node 0 votes for node 4 in term 2: RequestVoteReply, sent in tick 779, is lost in 781";
    await wrong.getByRole("img", { name }).waitFor();
    const colourOf = (run: Locator) =>
      run.locator("td.departs").evaluate((cell) => getComputedStyle(cell).color);
    expect(await colourOf(right)).not.toBe(await colourOf(wrong));
    await page.getByText("The network is cut 6 times").waitFor();
  });

  test("one click shows both runs side by side, in the first step that differs", async () => {
    const page = await open("#verify?lab=zab&scenario=D");
    await page.getByRole("button", { name: "Example" }).click();
    await page.locator(".finding.reproduces").first().waitFor();
    const way = page.getByRole("link", { name: /^See both runs in tick \d+$/ });
    await way.waitFor();
    const tick = Number((await way.textContent())?.match(/\d+/)?.[0]);
    // The verdict says what happens there.
    expect(await page.locator(".next", { has: way }).textContent()).toMatch(
      new RegExp(`cause gives your dump.*Tick ${tick}.*[Nn]ode 0`),
    );
    await way.click();
    await page
      .getByRole("heading", { name: `With this bug the run goes wrong in tick ${tick}` })
      .waitFor();
    await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe("departure");
    const [right, wrong] = [side(page, "The right run"), side(page, "With the bug")];
    await settled(page);
    // Each says what it does there.
    const said = [right, wrong].map((one) => one.locator(".does").textContent());
    expect(new Set(await Promise.all(said)).size).toBe(2);
    const own = (of: Locator) => of.locator("td.departs, li.departs").count();
    await right.locator("td.departs").first().waitFor();
    expect(await own(wrong)).toBeGreaterThan(0);
    for (const one of [right, wrong]) {
      await expect.poll(() => markOf(one)).toBe(String(tick));
      const drawing = await one.locator(".space-time").boundingBox();
      expect((drawing?.y ?? 0) + (drawing?.height ?? 0)).toBeLessThanOrEqual(900);
    }
    // With forced colours, marks have an outline and the legend keeps its colours.
    await page.emulateMedia({ forcedColors: "active" });
    const styleOf = (part: Locator, name: "outlineStyle" | "backgroundColor") =>
      part.first().evaluate((element, of) => getComputedStyle(element)[of], name);
    expect(await styleOf(wrong.locator("td.departs"), "outlineStyle")).toBe("solid");
    const colours = [0, 1, 2].map((i) =>
      styleOf(page.locator(`.key .block.state${i}`), "backgroundColor"),
    );
    expect(new Set(await Promise.all(colours)).size).toBe(3);
    await page.emulateMedia({ forcedColors: "none" });
    // Both runs show the same step, which the address holds.
    await page.getByRole("textbox", { name: "Number of the tick" }).fill("100");
    await page.keyboard.press("Enter");
    await wrong.getByRole("heading", { name: "In tick 100" }).waitFor();
    expect(await wrong.locator(".does").textContent()).toMatch(/^Tick 100: /);
    expect([await markOf(right), await markOf(wrong)]).toEqual(["100", "100"]);
    await page.waitForFunction(() => location.hash.includes("tick=100&"));
    const other = await open(new URL(page.url()).hash);
    // The link to both runs doesn't hold the dump, but Verify still has it.
    expect(other.url()).not.toContain("dump=");
    await page.getByRole("link", { name: "Verify" }).click();
    await page.locator(".finding.reproduces").first().waitFor();
    await side(other, "With the bug").locator(".marked").waitFor();
    await expect.poll(() => markOf(side(other, "With the bug"))).toBe("100");
    // On a phone, the run with the bug is in view while it plays.
    await other.setViewportSize({ width: 390, height: 844 });
    await settled(other);
    await other.getByRole("button", { name: "Play" }).click();
    const isInView = (part: Locator) =>
      part.evaluate((element) => {
        const { top, bottom } = element.getBoundingClientRect();
        return top >= 0 && Math.floor(bottom) <= innerHeight;
      });
    await expect
      .poll(() => isInView(side(other, "With the bug").locator(".space-time")))
      .toBe(true);
    expect(await isInView(other.getByRole("button", { name: "Pause" }))).toBe(true);
    await other.getByRole("button", { name: "Show the right run alone" }).click();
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
    const dropRunOf = async (bug: string) => {
      const [changed] = await changedScenarios(scenario, bug);
      await dropFile(page, "dump.bin", runOf(changed.scenario).dump());
      await page.locator(`a.way[href$="bug=${changed.name}"]`).waitFor();
      return changed;
    };
    await dropRunOf("leader-not-self-accepting+role-u32");
    await dropRunOf("parameters:proposals:plus-one");
    // The page asks for scenario B now, and would take that dump as the answer.
    const { simulated, explanation } = await dropRunOf("scenario:A");
    await page.getByRole("link", { name: /^See both runs in tick \d+$/ }).click();
    const other = side(page, "The other scenario");
    await other.locator("td.departs, li.departs").first().waitFor();
    await page.getByText(explanation).waitFor();
    await expect.poll(() => markOf(other)).toBe(String(departureOf(scenario, simulated)));
  });

  test("a listing of digests shows its first wrong line and its cause, and links to both runs", {
    tags: "deep",
  }, async () => {
    const scenario = scenarioById(findLab("zab"), "E");
    const [changed] = await changedScenarios(scenario, "leader-not-self-accepting");
    const lines: string[] = [];
    for await (const { step, sha256 } of digestsOf(changed.scenario, wholeRun(scenario))) {
      lines.push(`${step} ${sha256}\n`);
    }
    const tick = departureOf(scenario, changed.scenario);
    const page = await open("#suites?lab=zab&scenario=E");
    await page.locator(".scenarios").first().waitFor();
    await dropFile(page, "digests.txt", new TextEncoder().encode(lines.join("")));
    const said = `Your listing: the first wrong line is line ${Number(tick) + 1}, of tick ${tick}.`;
    await page.getByRole("heading", { name: said }).waitFor();
    const cause = "The leader does not accept its own epoch";
    await page.getByRole("heading", { name: cause }).waitFor();
    expect(await violations(page)).toEqual([]);
    await page.getByRole("link", { name: `See both runs in tick ${tick}` }).click();
    await side(page, "With the bug").locator("td.departs").first().waitFor();
    await expect.poll(() => markOf(side(page, "With the bug"))).toBe(String(tick));
  });

  test("the page says that the run is right if only its dump is wrong", {
    tags: "deep",
  }, async () => {
    const bugs = (await (await fetch(`${ORACLE}/v1/labs/zab/bugs`)).json()) as {
      bugs: { id: string; kind: string; is_observable: boolean }[];
    };
    const bug = bugs.bugs.find(({ kind, is_observable }) => kind === "encoding" && is_observable);
    const page = await open(`#explore?lab=zab&scenario=A&bug=${bug?.id}`);
    await page.getByRole("heading", { name: "only its dump is written differently" }).waitFor();
    await page.locator(".panes .differs").first().waitFor();
    const response = await fetch(`${ORACLE}/v1/labs/zab/expected?scenario=A&format=dump`);
    const dump = new Uint8Array(await response.arrayBuffer());
    const verified = await open("#verify?lab=zab&scenario=A");
    await dropFile(verified, "dump.bin", dump.subarray(0, dump.length - 7));
    await verified.locator(".verdict.truncated").waitFor();
  });

  test("an unknown bug gets an error, and the right run is shown", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=zab&scenario=A&bug=no-such-bug");
    await page.getByText('bug is "no-such-bug"; expected a known bug of zab').waitFor();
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
      await side(page, "With the bug")
        .locator(".events-of-step :is(li, summary)")
        .first()
        .waitFor();
      expect(await violations(page)).toEqual([]);
      expect(await isWide(page)).toBe(false);
    },
  );
});
