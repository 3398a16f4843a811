import { text as textIn } from "node:stream/consumers";
import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { testRows } from "../support/deep.ts";
import { violations } from "./axe.ts";
import { playOn, settled, timersOf } from "./page_clock.ts";
import { ORACLE, open as openPage } from "./pages.ts";

/** The Explore tab in a real browser. */

async function open(fragment: string): Promise<Page> {
  const page = await openPage(fragment);
  await page.locator(".overview .name").first().waitFor();
  await settled(page);
  return page;
}

/** The visible text, with white space as on the screen. */
// biome-ignore lint/performance/useDomNodeTextContent: textContent would include hidden text
const textOf = (part: Locator): Promise<string> => part.innerText();
const drawing = (page: Page) => page.locator(".space-time svg");
const details = (page: Page) => page.getByRole("region", { name: "The chosen arrow or mark" });
const heading = (page: Page, name: string | RegExp) => page.getByRole("heading", { name });
const type = (page: Page, name: string) =>
  page.getByRole("checkbox", { name: new RegExp(`^${name} `) });

const CUT_OFF = [0, 1, 2, 3].flatMap((id) => [`700,1500,4,${id}`, `700,1500,${id},4`]).join();
/** Five nodes whose leader, node 4, is cut off from tick 700 to 1500. */
const ELECTION = `#explore?lab=zab&seed=1&nodes=5&rounds=3000&proposals=12&outage=${CUT_OFF}`;

/** Opens two parts that are folded by default. */
const UNFOLDED = "&open=messages,fields";

/** The ticks that each part of the page shows. They must agree. */
async function momentShown(page: Page) {
  await settled(page);
  const window = await textOf(page.locator("#window"));
  const drawn = await drawing(page).getAttribute("aria-label");
  return {
    heading: window.match(/\d+/g)?.map(Number),
    drawing: drawn?.match(/\d+/g)?.map(Number),
    mark: Number(await page.locator(".space-time .marked").textContent()),
    number: Number(await page.getByRole("textbox", { name: "Number of the tick" }).inputValue()),
    table: Number(
      (await page.getByRole("region", { name: /^Values after/ }).getAttribute("aria-label"))?.match(
        /\d+/,
      )?.[0],
    ),
  };
}

function at(tick: number, from: number, until: number) {
  const window = [from, until - 1];
  return { heading: window, drawing: window, mark: tick, number: tick, table: tick };
}

describe("the drawing of a window", () => {
  test("shows all nodes without scrolling", {
    tags: "deep",
  }, async () => {
    const page = await open(`${ELECTION}&tick=860&from=840&until=900`);
    const names = page.locator(".space-time .name");
    await expect
      .poll(() => names.allTextContents())
      .toEqual([0, 1, 2, 3, 4].map((id) => `node ${id}`));
    const box = await page.locator(".space-time").evaluate((element) => ({
      inner: [element.scrollWidth, element.scrollHeight],
      outer: [element.clientWidth, element.clientHeight],
    }));
    expect(box.inner).toEqual(box.outer);
    await page.locator(".space-time .state2").first().waitFor();
  });

  test("always shows the same ticks as the mark and the table", {
    tags: "deep",
  }, async () => {
    // A window in the address opens the messages.
    const page = await open(`${ELECTION}&tick=860&from=840&until=880&open=fields`);
    await expect.poll(() => momentShown(page)).toEqual(at(860, 840, 880));
    await page.getByRole("button", { name: "Later" }).click();
    await expect.poll(() => momentShown(page)).toEqual(at(860, 860, 900));
    await page.getByRole("button", { name: "Later" }).click();
    await expect.poll(() => momentShown(page)).toEqual(at(880, 880, 920));
    await page.getByRole("button", { name: "Closer" }).click();
    await expect.poll(() => momentShown(page)).toEqual(at(890, 890, 910));
    await page.getByRole("slider").fill("2000");
    await expect.poll(() => momentShown(page)).toEqual(at(2000, 1994, 2014));
    await page.getByRole("button", { name: "Previous event" }).click();
    const { heading: shown, ...before } = await momentShown(page);
    expect(before.mark).toBeLessThan(2000);
    expect(before).toEqual({ ...at(before.mark, 0, 1), heading: undefined, drawing: shown });
    await page.waitForFunction(() => /tick=1\d\d\d&from=/.test(location.hash));
    const other = await open(new URL(page.url()).hash);
    await expect.poll(() => momentShown(other)).toEqual({ heading: shown, ...before });
  });

  test("can be moved by dragging and by the wheel, and zooms around the pointer", {
    tags: "deep",
  }, async () => {
    const page = await open(`${ELECTION}&tick=860&from=840&until=880`);
    await drawing(page).scrollIntoViewIfNeeded();
    const box = await drawing(page).boundingBox();
    if (box === null) throw new Error("the drawing is not there");
    const [x, y] = [box.x + box.width / 2, box.y + 20];
    const plot = await drawing(page).locator("#drawn-steps rect").getAttribute("width");
    const ten = (10 * Number(plot)) / 40;
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x - ten, y, { steps: 4 });
    await page.mouse.up();
    await heading(page, "In detail: ticks 850 to 889").waitFor();
    await page.keyboard.down("Shift");
    await page.mouse.wheel(0, -ten);
    await page.keyboard.up("Shift");
    await heading(page, "In detail: ticks 840 to 879").waitFor();
    await page.keyboard.down("Control");
    await page.mouse.wheel(0, -400);
    await page.keyboard.up("Control");
    await heading(page, /In detail: ticks 84[4-7] to 86\d/).waitFor();
    // Without Shift or Ctrl, the wheel scrolls the page.
    const before = await textOf(page.locator("#window"));
    const top = await page.evaluate(() => scrollY);
    await page.mouse.wheel(0, 100);
    await page.waitForFunction((top) => scrollY > top, top);
    await expect.poll(() => textOf(page.locator("#window"))).toBe(before);
  });

  test("can be moved, zoomed and read by keys", { tags: "deep" }, async () => {
    const page = await open(`${ELECTION}&tick=860&from=840&until=880&open=fields`);
    await page.locator(".arrow").first().waitFor();
    await drawing(page).focus();
    await page.keyboard.press("ArrowRight");
    await expect.poll(() => momentShown(page)).toEqual(at(861, 840, 880));
    await page.keyboard.press("Shift+ArrowRight");
    await expect.poll(() => momentShown(page)).toEqual(at(861, 850, 890));
    await page.keyboard.press("-");
    await expect.poll(() => momentShown(page)).toEqual(at(861, 830, 910));
    await page.keyboard.press("+");
    await expect.poll(() => momentShown(page)).toEqual(at(861, 850, 890));
    await page.locator(".arrow").first().waitFor();
    await page.keyboard.press("ArrowUp");
    await details(page).getByText("election timer runs out").waitFor();
    await expect.poll(() => momentShown(page)).toEqual(at(859, 850, 890));
    await page.keyboard.press("ArrowUp");
    await details(page).getByText("Heartbeat from node 4 to node").waitFor();
    await page.keyboard.press("Escape");
    await details(page).getByText("Choose an arrow or a mark").waitFor();
    await page.keyboard.press("End");
    expect((await momentShown(page)).mark).toBe(2999);
  });

  test("leaves out votes if there are too many, and says so; checkboxes show and hide each type", {
    tags: "deep",
  }, async () => {
    const page = await open(`${ELECTION}&tick=860&from=840&until=900`);
    const note = page.locator(".left-out", { hasText: "Not drawn" });
    await note.waitFor();
    await expect
      .poll(() => textOf(note))
      .toContain("164 LookForLeader, 114 Vote (in ticks 840 to 899)");
    await expect.poll(() => type(page, "Vote").isChecked()).toBe(false);
    const arrows = () => page.locator(".space-time .arrow").count();
    // Four heartbeats, and the vote that the picture shows for three nodes.
    expect(await arrows()).toBe(7);
    await type(page, "Vote").check();
    await page.waitForFunction(
      () => document.querySelectorAll(".space-time .arrow").length === 121,
    );
    await type(page, "Heartbeat").uncheck();
    await page.waitForFunction(
      () => document.querySelectorAll(".space-time .arrow").length === 117,
    );
    await page.getByRole("button", { name: "Usual choice" }).click();
    await page.waitForFunction(() => document.querySelectorAll(".space-time .arrow").length === 7);
  });

  test("shows the contents and effect of a message, follows its proposal, and can be saved as a file", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=zab&scenario=A&tick=168&from=160&until=180&open=fields");
    const arrow = page.locator(".space-time .arrow", { hasNot: page.locator(".cross") });
    const propose = arrow.and(page.locator("[aria-label*=': Propose, sent']")).first();
    await propose.locator(".hit").hover();
    await details(page).getByText("Propose from node 2 to node").waitFor();
    const text = await textOf(details(page));
    expect(text).toContain("zxid (epoch 1, counter 1), payload zab-0");
    expect(text).toMatch(/In tick \d+, node \d changes: last_zxid 0.0 → 1.1, history_len 0 → 1/);
    await page.mouse.move(0, 0);
    await details(page).getByText("Choose an arrow or a mark").waitFor();
    await propose.locator(".hit").click();
    await page.mouse.move(0, 0);
    await expect.poll(() => textOf(details(page))).toBe(text);
    expect((await momentShown(page)).mark).toBe(Number(text.match(/In tick (\d+)/)?.[1]));

    await page.locator(".details").getByRole("button", { name: "Follow zab-0" }).click();
    const way = page.getByRole("region", { name: "zab-0 (zxid 1.1)" });
    await way.getByRole("button", { name: "tick 170: nodes 0 and 1 commit zab-0" }).waitFor();
    await way.getByText("6 messages about it in ticks 160 to 179").click();
    const messages = way.getByRole("list", { name: "Its messages" });
    const steps = (await messages.getByRole("listitem").allInnerTexts()).map(
      (one) => one.split(": ")[1],
    );
    const of = (name: string) => steps.filter((one) => one?.startsWith(name));
    expect([of("Propose").length, of("Ack").length, of("Commit").length]).toEqual([2, 2, 2]);
    const aside = await page.locator(".space-time .arrow.aside").count();
    const all = await page.locator(".space-time .arrow").count();
    expect(all - aside).toBe(6);
    await way
      .getByRole("button", { name: /Commit/ })
      .last()
      .click();
    await details(page)
      .getByText(/Commit from node 2 to node/)
      .waitFor();
    await page.getByRole("button", { name: "Stop following" }).click();
    await expect.poll(() => page.locator(".space-time .aside").count()).toBe(0);
    // The button is gone, but the focus stays near its place.
    expect(await focusedIn(page, ".drawing")).toBe(true);

    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "As SVG" }).click();
    const file = await saved;
    expect(file.suggestedFilename()).toBe("zab-160-179.svg");
    const svg = await textIn(await file.createReadStream());
    expect(svg).toContain("ticks 160 to 179</title>");
  });

  test("says that the receiver never sees a lost message", { tags: "deep" }, async () => {
    const page = await open(`${ELECTION}&tick=855&from=840&until=870`);
    await page.locator(".space-time .arrow.lost .hit").first().click();
    await details(page).getByText("never sees it: its link loses what arrives in tick").waitFor();
  });
});

describe("a folded part", () => {
  const summary = (page: Page, name: string) => page.locator("summary", { hasText: name });

  test("opens if a link points into it, and stays open at other ticks and in the link", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A&tick=240");
    expect(await page.locator(".space-time, .panes, .explore table").count()).toBe(0);
    await summary(page, "Messages tick by tick").click();
    await page.locator(".space-time [aria-label*='cmd-0'].event").first().click();
    await details(page).getByRole("button", { name: "Follow cmd-0" }).click();
    await page.getByRole("region", { name: /^cmd-0 \(/ }).waitFor();
    const link = await page.evaluate(() => location.hash);
    expect(link).toMatch(/&follow=[^&]+$/);
    await (await open(link)).getByRole("region", { name: /^cmd-0 \(/ }).waitFor();
    // The line of the tick doesn't cover the mark of the proposal.
    await page.locator(".space-time [aria-label*='cmd-0'].event").first().hover();
    await details(page).getByText("tick 240: ").waitFor();
    await summary(page, "All fields after this tick").click();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowRight");
    await page.getByRole("region", { name: "Values after tick 241" }).waitFor();
    await page.waitForFunction(() =>
      /tick=241&from=.*&open=messages,fields&follow=/.test(location.hash),
    );
    await summary(page, "Messages tick by tick").click();
    await page.waitForFunction(() => /tick=241&open=fields$/.test(location.hash));

    const other = await open(`${new URL(page.url()).hash}&at=8`);
    await other.getByRole("region", { name: "Values after tick 241" }).waitFor();
    await other.getByRole("treeitem", { name: /node_count/, selected: true }).waitFor();
    expect(await other.locator(".space-time").count()).toBe(0);
  });
});

describe("every lab", () => {
  testRows(0, [
    ["raft", "A", "node"],
    ["zab", "E", "node"],
    ["kv", "B", "replica"],
    ["paxos", "A", "node"],
  ])(
    "is drawn without scrollbars of its own, and axe finds nothing: %s",
    async (lab, scenario, row) => {
      const page = await open(`#explore?lab=${lab}&scenario=${scenario}${UNFOLDED},dump,scenario`);
      await page.locator(".space-time .name", { hasText: `${row} 2` }).waitFor();
      for (const [colorScheme, width] of [
        ["light", 1280],
        ["dark", 390],
      ] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
        await page.setViewportSize({ width, height: 844 });
        await drawing(page).focus();
        await page.keyboard.press("ArrowDown");
        expect(await violations(page)).toEqual([]);
        // A long list of episodes scrolls beside the run, to follow the player.
        const isBeside = (part: string) => part === "episodes" && width > 900;
        expect((await scrolling(page)).filter((part) => !isBeside(part))).toEqual([]);
      }
    },
  );
});

function focusedIn(page: Page, part: string): Promise<boolean> {
  return page.evaluate((part) => document.activeElement?.closest(part) !== null, part);
}

/** Whether a part is completely in view. */
function isInView(part: Locator): Promise<boolean> {
  return part.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top >= 0 && Math.floor(bottom) <= innerHeight;
  });
}

/** Finds parts that don't show all of their content without scrolling, except the dump, and the page if it is too wide. */
function scrolling(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    const boxes = [...document.querySelectorAll(".explore *")]
      .filter((part) => part.closest("[aria-labelledby=dump]") === null)
      .filter((part) => /auto|scroll/.test(getComputedStyle(part).overflowY))
      .filter((part) => part.scrollHeight > part.clientHeight + 1)
      .map(({ className }) => String(className));
    return scrollWidth > clientWidth ? ["the page", ...boxes] : boxes;
  });
}

test("a cut of the scenario is shown at its node and in the command, and can be removed", {
  tags: "deep",
}, async () => {
  const page = await open(ELECTION);
  const scenario = page.getByRole("region", { name: "The scenario" });
  const frames = () =>
    page
      .locator(".overview .planned title")
      .evaluateAll((all) => all.map((one) => one.textContent));
  await expect.poll(frames).toEqual(["node 4 is cut off from all others, 700 to 1499"]);
  await scenario.locator("summary").click();
  await expect.poll(() => textOf(scenario.locator("code"))).toContain("--outage 700,1500,4,0");
  await scenario.getByRole("button", { name: "Remove" }).click();
  await page.waitForFunction(() => !location.hash.includes("outage"));
  await expect.poll(frames).toEqual([]);
  await scenario.getByRole("button", { name: "Change its parameters" }).click();
  await page.getByRole("textbox", { name: "outage" }).fill("300,500,1,2");
  await page.keyboard.press("Enter");
  await expect.poll(frames).toContain("the link 1 -> 2 is cut, 300 to 499");
});

describe("a run", () => {
  const episodes = (page: Page) => page.getByRole("region", { name: "What happens in this run" });

  test("shows its episodes, the cluster and the whole run on one screen", {
    tags: "deep",
  }, async () => {
    const page = await open(ELECTION);
    const told = episodes(page).getByRole("listitem").filter({ hasText: "Epoch 2:" });
    await told.getByRole("button").first().click();
    await page.waitForFunction(() => /tick=859/.test(location.hash));
    await expect.poll(() => isInView(told)).toBe(true);
    await expect.poll(() => isInView(page.locator(".overview"))).toBe(true);
    await expect.poll(() => isInView(page.locator(".story"))).toBe(true);
  });

  test("shows its episodes before the drawing on a phone, and a click on one leads to the event", {
    tags: "deep",
  }, async () => {
    const page = await open(ELECTION + UNFOLDED);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 390, height: 844 });
    const told = episodes(page).getByRole("listitem").filter({ hasText: "Epoch 2:" });
    const tops = async (...parts: Locator[]) =>
      Promise.all(parts.map(async (part) => (await part.boundingBox())?.y ?? Number.NaN));
    const story = page.locator(".stage");
    await told.waitFor();
    const inOrder = await tops(story, told, drawing(page));
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
    await told.getByRole("button").first().click();
    await heading(page, /In detail: ticks 85\d/).waitFor();
    await expect.poll(() => isInView(page.locator(".caption"))).toBe(true);
  });

  test("explains an election in sentences, and one click goes there", async () => {
    const page = await open(ELECTION + UNFOLDED);
    const list = episodes(page);
    await list.getByRole("button", { name: /Epoch 2:/ }).waitFor();
    expect(await textOf(list)).toContain("Node 4 is cut off from all others");
    await list.getByRole("button", { name: /Epoch 2:/ }).click();
    const told = await textOf(list);
    expect(told).toContain(
      "Node 2 has heard from no leader since tick 697: 4 messages from node 4 were lost, because the link is cut in ticks 700 to 1499.",
    );
    expect(told).toContain(
      "Node 3 now has 3 of 5 votes, including its own, so it leads epoch 2 from tick 931 on.",
    );
    const moment = await momentShown(page);
    expect(moment.drawing?.[0]).toBeLessThanOrEqual(859);
    await page.waitForFunction(() => /tick=859/.test(location.hash));
    const current = list.locator("[aria-current=step]");
    await expect.poll(() => textOf(current)).toContain("ticks 859 to 931");
    expect(told).toMatch(/Later:\s+In tick 1181 node 4 has heard from too few/);
    await list.getByRole("button", { name: "Go to tick 910" }).click();
    await page.waitForFunction(() => /tick=910/.test(location.hash));
  });

  test("opens a long leadership at its beginning, and draws no box around a clicked node", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=T08");
    const card = episodes(page).getByRole("button", { name: "Node 4 leads term 3" });
    await card.click();
    await page.waitForFunction(() => /tick=867/.test(location.hash));
    expect(await card.getAttribute("aria-current")).toBe("step");
    await node(page, 1).locator(".id").click({ force: true });
    await page.getByRole("button", { name: "Unplug it" }).click();
    const outline = (one: Element) => [one.matches(":focus"), getComputedStyle(one).outlineStyle];
    expect(await node(page, 1).evaluate(outline)).toEqual([true, "none"]);
  });

  const caption = (page: Page) => page.locator(".story .caption");
  const next = (page: Page) => page.getByRole("button", { name: "Next event" });

  test("plays event by event with sentences and moving messages, and skips ticks without events", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A");
    const says = (sentence: string) => expect.poll(() => textOf(caption(page))).toBe(sentence);
    await says("Node 1 hears from no leader and stands for election.");
    expect(await caption(page).getAttribute("aria-live")).toBe("polite");
    // The picture, its caption and the player are in view without scrolling, on a phone too.
    const play = page.getByRole("button", { name: "Play" });
    for (const [width, height] of [
      [390, 844],
      [1280, 900],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const part of [page.locator(".stage"), caption(page), play, page.getByRole("slider")]) {
        await expect.poll(() => isInView(part)).toBe(true);
      }
    }
    await expect.poll(() => isInView(episodes(page))).toBe(true);
    const flights = await page.evaluateHandle(() => {
      const [all, { animate }] = [new Set<Element>(), Element.prototype];
      Element.prototype.animate = function (...given) {
        all.add(this);
        return animate.apply(this, given);
      };
      return all;
    });
    // The keys of the player work without a click.
    await page.keyboard.press("ArrowRight");
    await says("Node 1 asks all others for a vote in term 1.");
    await expect.poll(() => page.locator(".stage .flight").count()).toBe(2);
    await expect.poll(() => flights.evaluate((all) => all.size)).toBe(2);
    await next(page).press("Enter");
    await says("Node 0's vote from tick 237 reaches node 1.");
    await next(page).press("ArrowLeft");
    await says("Node 1 asks all others for a vote in term 1.");
    await page.waitForFunction(() => location.hash.includes("tick=237"));
    // If a tick has two events, the link names the selected one.
    await next(page).click();
    await next(page).click();
    await says("Node 1 is elected in term 1 with 2 of 3 votes.");
    await page.waitForFunction(() => /tick=239\.1$/.test(location.hash));
    const other = await open(new URL(page.url()).hash);
    await expect
      .poll(() => textOf(caption(other)))
      .toBe("Node 1 is elected in term 1 with 2 of 3 votes.");
    await next(page).press("ArrowLeft");
    await next(page).press("ArrowLeft");
    await says("Node 1 asks all others for a vote in term 1.");
    await next(page).blur();
    const pause = page.getByRole("button", { name: "Pause" });
    await page.keyboard.press("Space");
    await pause.waitFor();
    await page.keyboard.press("Space");
    await play.click();
    await playOn(page);
    await says("Node 0's vote from tick 237 reaches node 1.");
    await playOn(page);
    await says("Node 1 is elected in term 1 with 2 of 3 votes.");
    const number = page.getByRole("textbox", { name: "Number of the tick" });
    await number.fill("300");
    await number.press("Enter");
    await pause.waitFor({ state: "detached" });
    await says(
      "Nothing new in tick 300. Next, in tick 333: Node 1 proposes cmd-1 at index 2, in term 1.",
    );
    await number.fill("abc");
    await number.press("Enter");
    await expect.poll(() => number.inputValue()).toBe("300");
    await expect.poll(() => focusedIn(page, ".play")).toBe(true);
    const logs = page.getByRole("list", { name: "The logs after tick 300" });
    await expect
      .poll(() => logs.getByRole("listitem").allTextContents())
      .toEqual(
        [0, 1, 2].map(
          (id) =>
            `node ${id}: cmd-0 of term 1, committed; last entry 1, term 1, 1 committednode ${id}cmd-0term 11, term 1 1 committed`,
        ),
      );
    expect(await violations(page)).toEqual([]);
  });

  const node = (page: Page, id: number) =>
    page.locator(".stage").getByRole("button", { name: new RegExp(`^node ${id}, `) });
  const act = async (page: Page, id: number, action: string) => {
    // The picture takes no change while the last one is simulated.
    await settled(page);
    await node(page, id).press("Enter");
    await page
      .getByRole("group", { name: `node ${id}` })
      .getByRole("button", { name: action })
      .press("Enter");
    await settled(page);
  };

  test("never moves its picture or its player while somebody steps through it", async () => {
    const page = await open("#explore?lab=raft&scenario=A");
    await page.getByText("Node 1 hears from no leader and stands for election.").waitFor();
    await page.getByText("Term: a numbered period.").waitFor();
    await page.getByText("No leader restarted node 1's timer in time;").waitFor();
    await page.getByRole("button", { name: "node 1, Candidate, term 1" }).waitFor();
    const rule = page.locator(".because blockquote");
    expect(await textOf(rule)).toMatch(/^Rule: A node that hears from no leader until [^`]*\./);
    expect(await rule.getByRole("link").getAttribute("href")).toBe("/specification/raft#in-words");
    const places = () =>
      page.evaluate(() =>
        [".stage", ".play", ".caption", ".overview"].map((part) => {
          const { x, y, width, height } =
            document.querySelector(part)?.getBoundingClientRect() ?? {};
          return part === ".caption" ? [x, y] : [x, y, width, height];
        }),
      );
    for (const [width, height] of [
      [1280, 800],
      [390, 844],
    ] as const) {
      await page.setViewportSize({ width, height });
      await settled(page);
      const before = (await places()).slice(0, width > 900 ? 4 : 3);
      for (let i = 0; i < 12; i++) {
        await page.keyboard.press(width > 900 ? "ArrowRight" : "ArrowLeft");
        expect((await places()).slice(0, before.length)).toEqual(before);
      }
    }
    // What people see first has few controls besides the picture.
    await page.setViewportSize({ width: 1280, height: 800 });
    await settled(page);
    const controls = page.locator(".explore :is(button, a, select, input, summary):visible");
    const isOnScreen = (all: Element[]) =>
      all.filter((one) => one.getBoundingClientRect().bottom < innerHeight).length;
    expect(await controls.evaluateAll(isOnScreen)).toBeLessThanOrEqual(12);
    expect(await violations(page)).toEqual([]);
  });

  test("shows long logs of seven nodes without cutting off a word", async () => {
    const page = await open("#explore?lab=raft&seed=1&nodes=7&rounds=800&proposals=120&tick=790");
    const cells = page.locator(".logs .row > *");
    await page.locator(".logs .entry", { hasText: "cmd-115" }).nth(6).waitFor();
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 844 });
      await settled(page);
      const cut = (all: Element[]) => all.filter((one) => one.scrollWidth > one.clientWidth);
      expect(await cells.evaluateAll(cut)).toEqual([]);
    }
  });

  testRows(0, [
    ["scenario=A&tick=239", ".named", ".line, .flight path, .timer"],
    ["scenario=T20&tick=151&bug=vigna-constant", ".value", ".flight path, .timer, .body"],
  ])("keeps its labels clear of lines and nodes: %s", async (query, label, shapes) => {
    const page = await openPage(`#explore?lab=raft&${query}`);
    await page.locator(`.stage ${label}`).first().waitFor();
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 844 });
      const crossed = await page.locator(`.stage ${label}`).evaluateAll(
        (all, shapes) =>
          all
            .filter((text) => {
              const { left, right, top, bottom } = text.getBoundingClientRect();
              const near = text.closest("svg")?.querySelectorAll<SVGGeometryElement>(shapes) ?? [];
              return [...near].some((shape) =>
                Array.from({ length: shape.getTotalLength() }, (_, i) =>
                  shape.getPointAtLength(i).matrixTransform(shape.getScreenCTM() ?? undefined),
                ).some(({ x, y }) => x > left && x < right && y > top + 2 && y < bottom - 2),
              );
            })
            .map((text) => text.textContent),
        shapes,
      );
      expect(crossed, `width ${width}`).toEqual([]);
    }
  });

  test("never breaks a line inside a value", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=paxos&scenario=K05&tick=411");
    const value = page.locator(".message-line").getByText("val-0", { exact: true });
    await value.waitFor();
    await page.locator(".message-line").evaluate((line) => line.style.setProperty("width", "4ch"));
    expect(await value.evaluate((one) => one.getClientRects().length)).toBe(1);
  });

  test("offers a second lesson at a refusal, which plays by itself to its recap", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=T09&tick=959.1");
    await page.getByRole("link", { name: "See a vote refused and a log repaired" }).click();
    await caption(page).getByText("Node 0 leads term 1.").waitFor();
    for (let beat = 0; beat < 15; beat++) await playOn(page);
    const [mark, entry] = await Promise.all(
      [".pointer small", "li:has(.pointer) .entry"].map((one) =>
        page.locator(one).first().boundingBox(),
      ),
    );
    const middle = (box: typeof mark) => (box?.x ?? NaN) + (box?.width ?? NaN) / 2;
    expect(Math.abs(middle(mark) - middle(entry))).toBeLessThan(2);
    await page.locator(".recap").getByText("lowered next_index from 3 to 1").waitFor();
    expect(await textOf(page.locator(".lesson [aria-current]"))).toContain("Recap");
    expect(await violations(page)).toEqual([]);
  });

  test("keeps the current episode in view, and says what a quiet tick holds", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=T14&tick=1057");
    await page.setViewportSize({ width: 1280, height: 850 });
    const card = page.locator(".episode:has([aria-current])");
    for (const [tick, title] of [
      ["200", "term 1"],
      ["1057", "term 4"],
    ] as const) {
      await page.getByRole("slider").fill(tick);
      await card.getByText(`leads ${title}`).waitFor();
      const { y = -1, height = 0 } = (await card.boundingBox()) ?? {};
      expect([y > 0, y + height <= 850, await page.evaluate(() => scrollY)]).toEqual([
        true,
        true,
        0,
      ]);
    }
    await page.goto(`${page.url().split("#")[0]}#explore?lab=raft&scenario=T09&tick=1106`);
    await settled(page);
    await caption(page).getByText("Nothing new in tick 1106: node 4 sends 3 heartbeats").waitFor();
  });

  test("as a lesson, waits for the user to unplug the leader and to plug it in", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A&play=1");
    const playUntil = async (turn: string) => {
      for (await settled(page); (await page.locator(".turn").count()) === 0; await settled(page)) {
        await playOn(page);
      }
      expect(await textOf(caption(page))).toContain(turn);
      await page.getByRole("button", { name: "Play" }).waitFor();
      expect(await timersOf(page)).toBe(0);
    };
    await page.getByText("node 1's is the first, in tick 235.").waitFor();
    // An open menu holds the run.
    await node(page, 0).press("Enter");
    await expect.poll(() => timersOf(page)).toBe(0);
    await page.keyboard.press("Escape");
    await playUntil(
      "all 3 nodes have committed cmd-0.\nYour turn: click the leader, and unplug it.",
    );
    await act(page, 1, "Unplug it");
    await settled(page);
    const chapters = page.locator(".lesson li button");
    await expect.poll(() => chapters.nth(3).isEnabled()).toBe(true);
    expect(await chapters.last().isEnabled()).toBe(false);
    await page.getByRole("button", { name: "Skip to the new election" }).click();
    await caption(page).getByText("stands for election").waitFor();
    await page.getByRole("button", { name: "Skip to your turn" }).click();
    await playUntil("Your turn: click node 1, and plug it in again.");
    await act(page, 1, "Plug it in");
    await page.getByRole("button", { name: "Pause" }).waitFor();
    expect(await textOf(caption(page))).toBe("Node 1 is plugged in again.");
    await settled(page);
    await playOn(page);
    await caption(page).getByText("Node 1 steps down, because it learns of term 2.").waitFor();
    await page.getByRole("button", { name: "node 1, Follower, term 2", exact: true }).waitFor();
    await settled(page);
    await playOn(page);
    await caption(page).getByText("Node 1 drops cmd-1 and cmd-2").waitFor();
    await settled(page);
    await playOn(page);
    await page.locator(".recap").getByText("node 1 took cmd-1 and cmd-2").waitFor();
    for (let i = 0; i < 6; i++) {
      await chapters.nth(i).click();
      await page
        .locator(".lesson [aria-current] b")
        .getByText(`${i + 1}`)
        .waitFor();
    }
    await page.getByRole("link", { name: "check your own dump" }).waitFor();
    const second = page.locator(".recap").getByRole("link", { name: "See a vote refused" });
    const link = (await second.getAttribute("href")) ?? "";
    await expect.poll(() => timersOf(page)).toBe(0);
    expect(await violations(page)).toEqual([]);
    await page.getByRole("button", { name: "Play" }).click();
    await caption(page).getByText("Node 0 sends node 2 a heartbeat").waitFor();
    await page.getByRole("button", { name: "Pause" }).waitFor();
    expect(await page.locator(".lesson").count()).toBe(0);
    await page.evaluate((to) => location.assign(to), link);
    await page.locator(".lesson [aria-current]", { hasText: "Cut off" }).waitFor();
  });

  testRows(1, [
    [
      "another scenario",
      (page: Page) => page.getByRole("combobox", { name: "Scenario" }).selectOption("C"),
    ],
    [
      "another lab",
      (page: Page) => page.getByRole("combobox", { name: "Lab" }).selectOption("paxos"),
    ],
    ["its button", (page: Page) => page.getByRole("button", { name: "Leave the lesson" }).click()],
  ])("as a lesson, folds the fields, and ends with %s", async (_, leave) => {
    const page = await open("#explore?lab=raft&scenario=A&play=1");
    await page.getByRole("button", { name: "Skip to your turn" }).click();
    await page.locator(".turn").waitFor();
    expect(await page.locator(".event-facts:visible, .episodes:visible").count()).toBe(0);
    await leave(page);
    await episodes(page).waitFor();
    await page.getByRole("slider").fill("300");
    await settled(page);
    expect(await page.locator(".turn, .lesson").count()).toBe(0);
  });

  test("as a lesson, is no wider than a phone", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=raft&scenario=A&play=1");
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole("button", { name: "Leave the lesson" }).waitFor();
    const beyond = await page
      .locator("html")
      .evaluate((root) => root.scrollWidth - root.getBoundingClientRect().width);
    expect(beyond).toBe(0);
    expect((await page.locator("#story").boundingBox())?.width).toBeGreaterThan(40);
  });

  test.each([6, 7])(
    "has labels of %i nodes that are legible and apart on a phone",
    async (nodes) => {
      const page = await open(`#explore?lab=paxos&seed=3&nodes=${nodes}&rounds=400&proposals=5`);
      await page.setViewportSize({ width: 390, height: 844 });
      await page.locator(".stage .votes").waitFor();
      const boxes = await page
        .locator(".stage .node text:not(.id)")
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON() as DOMRect));
      const overlaps = (a: DOMRect, b: DOMRect) =>
        a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      expect(boxes.filter((a) => a.height < 28 || boxes.some((b) => overlaps(a, b)))).toEqual([]);
    },
  );

  test("is changed in its picture: a node is unplugged, its timer ends, a link is cut", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A&tick=300");
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.getByText("Try it: click the leader, node 1, and unplug it.").waitFor();
    await act(page, 1, "Unplug it");
    await page.waitForFunction(() => location.hash.includes("outage=300,1000,1,0,"));
    await expect.poll(() => node(page, 1).getAttribute("aria-label")).toMatch(/unplugged$/);
    await page.getByText("Click node 1 to plug it in again.").waitFor();
    await page.getByText("Term 2: node 0 is elected").waitFor();
    await next(page).click();
    await next(page).click();
    await expect
      .poll(() => textOf(caption(page)))
      .toBe("Node 1 sends all others cmd-1, but the messages are lost.");
    await page.getByText("Node 1 is unplugged, so all its links are cut.").waitFor();
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
    await page.waitForFunction(() => location.hash.includes("tick=334"));
    // The link shows the changed run. A cut begins after the shown event, so that it still happens.
    const other = await open(new URL(page.url()).hash);
    await expect.poll(() => textOf(caption(other))).toContain("but the messages are lost");
    await act(other, 1, "Plug it in");
    await other.waitForFunction(() => location.hash.includes("outage=300,334,1,0,"));
    await other.getByRole("button", { name: "Link 0–2" }).press("Enter");
    await other.waitForFunction(() => /335,1000,0,2,335,1000,2,0/.test(location.hash));
    await other.getByRole("button", { name: "Link 0–2", pressed: true }).waitFor();

    // A scenario with fewer nodes can take the place of one that shows a message of node 4.
    await page.goto(`${ORACLE}/#explore?lab=raft&scenario=B&tick=180`);
    await expect.poll(() => page.locator(".stage .node").count()).toBe(5);
    await page.getByRole("combobox", { name: "Scenario" }).selectOption("A");
    await page.getByText("Node 1 hears from no leader and stands for election.").waitFor();
    // A run that plays goes on after a change.
    await page.getByRole("button", { name: "Play" }).click();
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await act(page, 1, "Unplug it");
    await page.waitForFunction(() => location.hash.includes("outage="));
    await playOn(page);
    await expect.poll(() => textOf(caption(page))).toContain("the messages are lost");
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await page.goto(`${ORACLE}/#explore?lab=raft&scenario=A&tick=300`);
    await act(page, 2, "Let its timer run out");
    await expect
      .poll(() => textOf(caption(page)))
      .toMatch(/^Node 2 has heard from no leader since tick \d+ and stands for election\.$/);
    expect(await violations(page)).toEqual([]);
  });

  test("takes a request by mouse or key, but only at the leader that gets it", async () => {
    const outage = ["0,1", "1,0", "1,2", "2,1"].map((link) => `393,800,${link}`).join();
    const run = `#explore?lab=raft&seed=42&nodes=3&rounds=1000&proposals=5&outage=${outage}`;
    const page = await open(`${run}&tick=300`);
    const menuOf = async (id: number) => {
      await settled(page);
      await node(page, id).press("Enter");
      await page.locator(".node-menu button:focus").waitFor();
      return page.locator(".node-menu button").allTextContents();
    };
    await act(page, 1, "Send it a request");
    await page.waitForFunction(() => /&request=301&.*tick=301/.test(location.hash));
    await expect.poll(() => textOf(caption(page))).toMatch(/^Node 1 proposes cmd-1/);
    expect(await menuOf(1)).toEqual(["Unplug it", "Send it a request"]);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await page.waitForFunction(() => /&request=301,302&.*tick=302/.test(location.hash));
    await expect.poll(() => textOf(caption(page))).toMatch(/^Node 1 proposes cmd-2/);
    expect(page.url()).toContain(`outage=${outage}&`);

    // Node 2 has replaced node 1, which still leads. The last tick has no next one.
    for (const [tick, leader, isOffered] of [
      [700, 1, false],
      [700, 2, true],
      [999, 2, false],
    ] as const) {
      await page.goto(`${ORACLE}/${run}&tick=${tick}`);
      await page.getByRole("button", { name: `node ${leader}, Leader` }).waitFor();
      expect((await menuOf(leader)).includes("Send it a request")).toBe(isOffered);
      await page.keyboard.press("Escape");
    }
  });
});

test("the picture changes with its sentence, and an old leader is explained, all within a phone's window", {
  tags: "deep",
}, async () => {
  const outage = ["1,0", "1,2", "0,1", "2,1"].map((link) => `393,800,${link}`).join();
  const run = `#explore?lab=raft&seed=42&nodes=3&rounds=1000&proposals=5&outage=${outage}`;
  const page = await open(`${run}&tick=579`);
  await page.setViewportSize({ width: 390, height: 844 });
  const next = page.getByRole("button", { name: "Next event" });
  await page.locator(".caption", { hasText: /Node 0's vote .* reaches node 2/ }).waitFor();
  await page.getByRole("button", { name: "node 2, Candidate" }).waitFor();
  await next.click();
  await page.getByRole("button", { name: "node 2, Leader" }).waitFor();
  await page.getByText("Node 1 doesn't know that node 2 replaced it. That is safe").waitFor();
  for (const part of [".logs", ".because details p"]) {
    const bottom = await page
      .locator(part)
      .evaluate((one) => one.getBoundingClientRect().bottom + scrollY);
    expect(bottom).toBeLessThan(844);
  }
  await page.getByRole("textbox", { name: "Number of the tick" }).fill("832");
  await page.keyboard.press("Enter");
  await page.locator(".caption", { hasText: "Node 2 sends cmd-3 to node 1" }).waitFor();
  expect(await page.locator(".logs .dropped").count()).toBe(0);
  await next.click();
  await page.locator(".caption", { hasText: "Node 1 steps down" }).waitFor();
  expect(await page.locator(".logs .dropped").count()).toBe(0);
  expect(await page.locator(".stage .flight").count()).toBe(1);
  await next.click();
  await page.locator(".caption", { hasText: /^Node 1 drops cmd-2/ }).waitFor();
  await page.locator(".logs .dropped").waitFor();
});

test("the player stops in a long wait for a timer, and explains it", { tags: "deep" }, async () => {
  const outage = ["1,0", "1,2", "0,1", "2,1"].map((link) => `300,1000,${link}`).join();
  const page = await open(
    `#explore?lab=raft&seed=42&nodes=3&rounds=1000&proposals=5&outage=${outage}&tick=502`,
  );
  await page.locator(".caption", { hasText: "the messages are lost" }).waitFor();
  await page.getByRole("button", { name: "Next event" }).click();
  await page
    .getByText("node 0 waits until its timer, the ring around it, runs out in tick 550.")
    .waitFor();
  await page.getByText("so it waits a random time: 260 ticks from tick 290 on.").waitFor();
  await page.getByRole("button", { name: "Next event" }).click();
  await page.locator(".caption", { hasText: "stands for election" }).waitFor();
});

test("a link opens on its own event, whatever was selected before", { tags: "deep" }, async () => {
  const run = "#explore?lab=raft&scenario=A";
  const page = await open(`${run}&tick=237`);
  const says = (words: string) => page.locator(".caption", { hasText: words }).waitFor();
  await says("asks all others for a vote");
  for (const _ of [1, 2]) await page.getByRole("button", { name: "Next event" }).click();
  await says("Node 1 is elected");
  await page.waitForFunction(() => location.hash.endsWith("tick=239.1"));
  await page.goto(`${ORACLE}/${run}&tick=239`);
  await says("Node 0's vote from tick 237");
  await page.getByRole("button", { name: "node 1, Candidate, term 1, 2 votes, enough" }).waitFor();
  await page.goto(`${ORACLE}/${run}&tick=239.1`);
  await says("Node 1 is elected");
  await page.getByText("Node 1: role Candidate → Leader, votes 1 → 2").waitFor();
  // The place of the event doesn't go along to another tick.
  await page.getByRole("slider").fill("240");
  await page.waitForFunction(() => location.hash.endsWith("tick=240"));
  await says("Node 1 proposes cmd-0");
});

test("the lesson leaves time to read, soon gives the user a turn, and the speed can be changed while it plays", {
  tags: "deep",
}, async () => {
  const page = await open("#explore?lab=raft&scenario=A&play=1");
  await page.getByText("Nobody leads yet.").waitFor();
  await settled(page);
  const times: number[] = [];
  for (; (await page.locator(".turn").count()) === 0; await settled(page)) {
    times.push(await playOn(page));
  }
  expect(Math.min(...times)).toBeGreaterThan(5000);
  expect(times.reduce((a, b) => a + b)).toBeLessThan(65_000);
  await page.getByRole("button", { name: "Play" }).click();
  await page.getByRole("combobox", { name: "Speed" }).selectOption("normal");
  await settled(page);
  expect(await playOn(page)).toBeLessThanOrEqual(2000);
});

test("a message has its name and values, and the fields say that they are from the end of the tick", {
  tags: "deep",
}, async () => {
  const page = await open("#explore?lab=raft&scenario=K03&tick=715&open=fields");
  await heading(page, "Tick 715, after event 1 of 5").waitFor();
  await page.locator(".stage").getByText("AppendReply yes").waitFor();
  await page.getByText("AppendReply 0 → 1: term 3, ok true, match 25").waitFor();
  await page.getByText("these values are from the end of the tick").waitFor();
  await page.getByRole("cell", { name: "0:25 2:25 3:0 4:0 5:25 6:38" }).waitFor();
});

test("the drawing has the message of the picture, though its type is left out", {
  tags: "deep",
}, async () => {
  const page = await open("#explore?lab=zab&scenario=K04&tick=900&open=messages");
  const votes = page.locator(".space-time .arrow[aria-label*=': Vote, sent']");
  await expect.poll(() => votes.count()).toBe(1);
  expect(await type(page, "Vote").isChecked()).toBe(false);
});

test("a cut link is dashed in the first picture that is drawn", { tags: "deep" }, async () => {
  const page = await open("#explore?lab=raft&scenario=A");
  const counts = await page.evaluateHandle(() => {
    const seen = new Set<number>();
    new MutationObserver(() => {
      if (document.querySelectorAll(".stage .node").length !== 5) return;
      seen.add(document.querySelectorAll(".stage .line.off").length);
    }).observe(document, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  await page.goto(`${ORACLE}/#explore?lab=zab&scenario=K04&tick=900`);
  await page.getByText("Epoch 1: node 4 is elected").waitFor();
  await settled(page);
  expect(await counts.evaluate((seen) => [...seen])).toEqual([7]);
});
