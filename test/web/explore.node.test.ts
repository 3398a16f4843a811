import type { Locator, Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { scenarioById } from "../../src/labs/define.ts";
import { findLab } from "../../src/labs/index.ts";
import { windowOf } from "../../src/labs/trace/window.ts";
import { diagram as drawn } from "../../src/report/runs/diagram.ts";
import { testRows } from "../support/deep.ts";
import { violations } from "./axe.ts";
import { advancePlayback, copiedBy, countLongTimers, recordTexts, settled } from "./page_clock.ts";
import { context, ORACLE, open as openPage } from "./pages.ts";

async function open(fragment: string): Promise<Page> {
  const page = await openPage(fragment);
  await page.locator(".overview .name").first().waitFor();
  await settled(page);
  return page;
}

const textOf = (part: Locator): Promise<string> => part.innerText();
const diagram = (page: Page) => page.locator(".diagram img");
const heading = (page: Page, name: string | RegExp) => page.getByRole("heading", { name });

const CUT_OFF = [0, 1, 2, 3].flatMap((id) => [`700,1500,4,${id}`, `700,1500,${id},4`]).join();
/** Five nodes whose leader, node 4, is cut off from tick 700 to 1500. */
const ELECTION = `#explore?lab=zab&seed=1&nodes=5&rounds=3000&proposals=12&outage=${CUT_OFF}`;

/** Events of Raft's scenario A. */
const TIMEOUT = "Node 1's election timer expires.";
const ASKED = "Node 0 gets RequestVote from node 1, which asks for a vote in term 1.";
const HEARTBEAT =
  "Node 0 gets AppendEntries from node 1, which leads term 1 and has no new entries.";

describe("the space-time diagram", () => {
  async function svgOf(page: Page): Promise<string> {
    await settled(page);
    const address = (await diagram(page).getAttribute("src")) ?? "";
    return decodeURIComponent(address.slice(address.indexOf(",") + 1));
  }

  test("matches that of trace, and keeps a link's tick range until the tick leaves it", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=zab&scenario=A&tick=168&from=160&until=180");
    await heading(page, "Space-time diagram, ticks 160 to 179").waitFor();
    const scenario = scenarioById(findLab("zab"), "A");
    expect(await svgOf(page)).toBe(drawn(scenario, windowOf(scenario, 160, 180), 168));
    const isShown = (image: HTMLImageElement) => image.naturalWidth > 0;
    await expect.poll(() => diagram(page).evaluate(isShown)).toBe(true);
    await page.getByRole("slider").fill("500");
    await heading(page, "Space-time diagram, ticks 475 to 514").waitFor();
    expect(await svgOf(page)).toContain("tick 500 is marked");
  });

  test("says why it is missing if there are too many messages", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=zab&seed=1&nodes=50&rounds=30&proposals=0");
    await page.getByText(/^Not drawn: .* more than 4000 messages/).waitFor();
    expect(await diagram(page).count()).toBe(0);
  });
});

test("a click on the overview goes to its tick", { tags: "deep" }, async () => {
  const page = await open("#explore?lab=raft&scenario=A");
  // The leader's bar reaches from tick 239 to the end, so its middle is near tick 620.
  await page.locator(".overview .state2").click();
  await page.waitForFunction(() => /tick=6[12]\d$/.test(location.hash));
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
      const page = await open(`#explore?lab=${lab}&scenario=${scenario}`);
      await page.locator(".overview .name", { hasText: `${row} 2` }).waitFor();
      await diagram(page).waitFor();
      for (const [colorScheme, width] of [
        ["light", 1280],
        ["dark", 390],
      ] as const) {
        await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
        await page.setViewportSize({ width, height: 844 });
        await settled(page);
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

function isInView(part: Locator): Promise<boolean> {
  return part.evaluate((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return top >= 0 && Math.floor(bottom) <= innerHeight;
  });
}

/** The height that an edited run's fields add to the form. */
async function heightOfFields(page: Page): Promise<number> {
  const [form, firstRow] = [page.locator(".subject"), page.locator(".subject .scenario")];
  return (await form.boundingBox()).height - (await firstRow.boundingBox()).height;
}

/** Lists the elements that need scrolling, and the page itself if it is too wide. */
function scrolling(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const { scrollWidth, clientWidth } = document.documentElement;
    const boxes = [...document.querySelectorAll(".explore *")]
      .filter((part) => /auto|scroll/.test(getComputedStyle(part).overflowY))
      .filter((part) => part.scrollHeight > part.clientHeight + 1)
      .map(({ className }) => String(className));
    return scrollWidth > clientWidth ? ["the page", ...boxes] : boxes;
  });
}

test("a cut of the scenario is shown at its node and in the command, and can be changed", {
  tags: "deep",
}, async () => {
  const page = await open(ELECTION);
  const scenario = page.locator(".flags");
  const frames = () =>
    page
      .locator(".overview .planned title")
      .evaluateAll((all) => all.map((title) => title.textContent));
  await expect.poll(frames).toEqual(["node 4 is cut off from all others, 700 to 1499"]);
  await expect.poll(() => textOf(scenario.locator("code"))).toContain("--outage 700,1500,4,0");
  await scenario.getByRole("button", { name: "Change the flags" }).click();
  await expect.poll(() => isInView(page.getByRole("textbox", { name: "outage" }))).toBe(true);
  await page.getByRole("textbox", { name: "outage" }).fill("300,500,1,2");
  await page.keyboard.press("Enter");
  await expect.poll(frames).toContain("the link 1 -> 2 is cut, 300 to 499");
});

describe("a changed flag", () => {
  const FLAGS = "#explore?lab=zab&seed=42&nodes=3&rounds=1000&proposals=5&tick=300";
  const seed = (page: Page) => page.getByRole("textbox", { name: "seed" });
  const link = (page: Page, ends: string) => page.getByRole("button", { name: `Link ${ends}` });
  const tickOf = (page: Page) => page.getByRole("textbox", { name: "Go to tick" }).inputValue();

  /** Types a seed without committing it, and holds the engine's jobs until `resume` is called. */
  async function typeSeed(text: string) {
    const page = await open(FLAGS);
    await page.getByRole("button", { name: "Change the flags" }).click();
    await settled(page);
    const gate = await page.evaluateHandle(() => {
      const { promise, resolve } = Promise.withResolvers<void>();
      const { postMessage } = Object.getPrototypeOf(Worker.prototype);
      Object.getPrototypeOf(Worker.prototype).postMessage = function (job: unknown) {
        void promise.then(() => postMessage.call(this, job));
      };
      return { resolve };
    });
    await seed(page).fill(text);
    const resume = async () => {
      await gate.evaluate(({ resolve }) => resolve());
      await settled(page);
    };
    return { page, resume };
  }

  const opacityOf = (page: Page) =>
    page.locator(".run").evaluate((run) => Number(getComputedStyle(run).opacity));

  test("dims the old run, keeps the tick, and gets the cuts made meanwhile", async () => {
    const { page, resume } = await typeSeed("7");
    for (const ends of ["0–2", "0–1"]) await link(page, ends).press("Enter");
    await expect.poll(() => opacityOf(page)).toBeLessThan(1);
    await resume();
    const outage = "300,1000,0,2,300,1000,2,0,300,1000,0,1,300,1000,1,0";
    const query = `seed=7&nodes=3&rounds=1000&proposals=5&outage=${outage}`;
    const hash = await fetch(`${ORACLE}/v1/labs/zab/expected?${query}&format=text`);
    await page
      .locator(".further")
      .getByText(await hash.text())
      .waitFor();
    expect(await textOf(page.locator(".flags code"))).toContain("--seed 7");
    expect([await tickOf(page), await opacityOf(page)]).toEqual(["300", 1]);
  });

  test("opens at a tick that is selected while it loads", { tags: "deep" }, async () => {
    const { page, resume } = await typeSeed("7");
    await seed(page).press("Enter");
    await page.getByRole("slider").fill("500");
    await resume();
    await page.waitForFunction(() => /seed=7&.*tick=500/.test(location.hash));
    await page.getByRole("combobox", { name: "Scenario" }).selectOption("B");
    await expect.poll(async () => Number(await tickOf(page))).toBeLessThan(10);
  });

  test("clears the previous run's errors at once", { tags: "deep" }, async () => {
    const page = await open(FLAGS);
    await page.getByRole("button", { name: "Change the flags" }).click();
    await seed(page).fill("x");
    await link(page, "0–2").press("Enter");
    const errors = page.getByText(/seed is "x"/);
    await expect.poll(() => errors.count()).toBe(2);
    await seed(page).fill("7");
    await seed(page).press("Enter");
    await expect.poll(() => errors.count()).toBe(0);
    await settled(page);
    expect(await tickOf(page)).toBe("300");
  });
});

describe("a run", () => {
  const episodes = (page: Page) => page.getByRole("region", { name: "What happens in this run" });

  test("shows its episodes, the cluster and the whole run on one screen", {
    tags: "deep",
  }, async () => {
    const page = await open(ELECTION);
    const { width, height } = page.viewportSize();
    await page.setViewportSize({ width, height: height + Math.ceil(await heightOfFields(page)) });
    const reported = episodes(page).getByRole("listitem").filter({ hasText: "Epoch 2:" });
    await reported.getByRole("button").first().click();
    await page.waitForFunction(() => /tick=859/.test(location.hash));
    await expect.poll(() => isInView(reported)).toBe(true);
    await expect.poll(() => isInView(page.locator(".overview"))).toBe(true);
    await expect.poll(() => isInView(page.locator(".story"))).toBe(true);
  });

  test("shows its episodes before the diagram on a phone, and a click on one leads to the event", {
    tags: "deep",
  }, async () => {
    const page = await open(ELECTION);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 390, height: 844 });
    const reported = episodes(page).getByRole("listitem").filter({ hasText: "Epoch 2:" });
    const tops = async (...parts: Locator[]) =>
      Promise.all(parts.map(async (part) => (await part.boundingBox())?.y ?? Number.NaN));
    const story = page.locator(".stage");
    await reported.waitFor();
    const inOrder = await tops(story, reported, diagram(page));
    expect(inOrder).toEqual(inOrder.toSorted((a, b) => a - b));
    await reported.getByRole("button").first().click();
    await heading(page, "Space-time diagram, ticks 834 to 873").waitFor();
    await expect.poll(() => isInView(page.locator(".caption"))).toBe(true);
  });

  test("explains an election in sentences, and one click goes there", async () => {
    const page = await open(ELECTION);
    const list = episodes(page);
    await list.getByRole("button", { name: /Epoch 2:/ }).waitFor();
    expect(await textOf(list)).toContain("Node 4 is cut off from all others");
    await list.getByRole("button", { name: /Epoch 2:/ }).click();
    const reported = await textOf(list);
    expect(reported).toContain("Node 3 has a majority of the votes in tick 931.");
    await page.waitForFunction(() => /tick=859/.test(location.hash));
    const current = list.locator("[aria-current=step]");
    await expect.poll(() => textOf(current)).toContain("ticks 859 to 931");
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
    const outline = (element: Element) => [
      element.matches(":focus"),
      getComputedStyle(element).outlineStyle,
    ];
    expect(await node(page, 1).evaluate(outline)).toEqual([true, "none"]);
  });

  const caption = (page: Page) => page.locator(".story .caption");
  const next = (page: Page) => page.getByRole("button", { name: "Next event" });

  test("plays event by event with sentences and moving messages, and skips ticks without events", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A");
    const says = (sentence: string) => expect.poll(() => textOf(caption(page))).toBe(sentence);
    await says(TIMEOUT);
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
    await says(ASKED);
    await expect.poll(() => page.locator(".stage .flight").count()).toBe(1);
    await expect.poll(() => flights.evaluate((all) => all.size)).toBe(1);
    await next(page).press("Enter");
    await says(ASKED.replace("Node 0", "Node 2"));
    await next(page).press("ArrowLeft");
    await says(ASKED);
    await page.waitForFunction(() => location.hash.includes("tick=237"));
    // If a tick has two events, the link names the selected one.
    for (const _ of [1, 2, 3, 4]) await next(page).click();
    await says(HEARTBEAT);
    await page.waitForFunction(() => /tick=240\.1$/.test(location.hash));
    const other = await open(new URL(page.url()).hash);
    await expect.poll(() => textOf(caption(other))).toBe(HEARTBEAT);
    for (const _ of [1, 2, 3, 4]) await next(page).press("ArrowLeft");
    await says(ASKED);
    await next(page).blur();
    const pause = page.getByRole("button", { name: "Pause" });
    await page.keyboard.press("Space");
    await pause.waitFor();
    await page.keyboard.press("Space");
    await play.click();
    await advancePlayback(page);
    await says(ASKED.replace("Node 0", "Node 2"));
    await advancePlayback(page);
    await caption(page).getByText("Node 1 is elected in term 1").waitFor();
    const number = page.getByRole("textbox", { name: "Go to tick" });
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
    // The menu has fewer actions while the previous edit is being simulated.
    await settled(page);
    await node(page, id).press("Enter");
    await page
      .getByRole("group", { name: `node ${id}` })
      .getByRole("button", { name: action })
      .press("Enter");
    await settled(page);
  };

  test("never moves its picture or its player while somebody steps through it", {
    tags: "deep",
  }, async () => {
    const page = await open("#explore?lab=raft&scenario=A");
    await caption(page).getByText(TIMEOUT).waitFor();
    await page.getByText("Node 1: role Follower → Candidate").waitFor();
    await page.getByRole("button", { name: "node 1, Candidate, term 1" }).waitFor();
    const rule = page.locator(".rule-line a");
    expect(await rule.getAttribute("href")).toBe("/specification/raft#on_tick");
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
    // The initial view has few controls besides the picture.
    await page.setViewportSize({ width: 1280, height: 800 });
    await settled(page);
    const controls = page.locator(".explore :is(button, a, select, input, summary):visible");
    const isOnScreen = (all: Element[]) =>
      all.filter((element) => element.getBoundingClientRect().bottom < innerHeight).length;
    expect(await controls.evaluateAll(isOnScreen)).toBeLessThanOrEqual(12);
    expect(await violations(page)).toEqual([]);
  });

  test("shows long logs of seven nodes without cutting off a word", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=raft&seed=1&nodes=7&rounds=800&proposals=120&tick=790");
    const cells = page.locator(".logs .row > *");
    await page.locator(".logs .entry", { hasText: "cmd-115" }).nth(6).waitFor();
    for (const width of [1280, 390]) {
      await page.setViewportSize({ width, height: 844 });
      await settled(page);
      const cut = (all: Element[]) =>
        all.filter((element) => element.scrollWidth > element.clientWidth);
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
    expect(await value.evaluate((element) => element.getClientRects().length)).toBe(1);
  });

  test("keeps the current episode in view", {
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
  });

  test("waits while the menu of a node is open", { tags: "deep" }, async () => {
    const page = await open("#explore?lab=raft&scenario=A");
    await page.getByRole("button", { name: "Play" }).click();
    await expect.poll(() => countLongTimers(page)).toBe(1);
    await node(page, 0).press("Enter");
    await expect.poll(() => countLongTimers(page)).toBe(0);
    await page.keyboard.press("Escape");
    await advancePlayback(page);
    await caption(page).getByText(ASKED).waitFor();
  });

  test.each([6, 7])(
    "has labels of %i nodes that are legible and apart on a phone",
    { tags: "deep" },
    async (nodes) => {
      const page = await open(`#explore?lab=paxos&seed=3&nodes=${nodes}&rounds=400&proposals=5`);
      await page.setViewportSize({ width: 390, height: 844 });
      await page.locator(".stage .votes").waitFor();
      const boxes = await page
        .locator(".stage .node text:not(.id)")
        .evaluateAll((all) =>
          all.map((element) => element.getBoundingClientRect().toJSON() as DOMRect),
        );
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
      .toBe("Node 1's AppendEntries to node 2 is lost.");
    expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
    await page.waitForFunction(() => location.hash.includes("tick=334"));
    // The link shows the changed run. A cut begins after the shown event, so that it still happens.
    const other = await open(new URL(page.url()).hash);
    await expect.poll(() => textOf(caption(other))).toContain("is lost");
    await act(other, 1, "Plug it in");
    await other.waitForFunction(() => location.hash.includes("outage=300,334,1,0,"));
    await other.getByRole("button", { name: "Link 0–2" }).press("Enter");
    await other.waitForFunction(() => /335,1000,0,2,335,1000,2,0/.test(location.hash));
    await other.getByRole("button", { name: "Link 0–2", pressed: true }).waitFor();

    // Switching to a scenario with fewer nodes must work while a message of node 4 is shown.
    await page.goto(`${ORACLE}/#explore?lab=raft&scenario=B&tick=180`);
    await expect.poll(() => page.locator(".stage .node").count()).toBe(5);
    await page.getByRole("combobox", { name: "Scenario" }).selectOption("A");
    await caption(page).getByText(TIMEOUT).waitFor();
    // Playback continues after an edit.
    await page.getByRole("button", { name: "Play" }).click();
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await act(page, 1, "Unplug it");
    await page.waitForFunction(() => location.hash.includes("outage="));
    await advancePlayback(page);
    await expect.poll(() => textOf(caption(page))).toContain("is lost");
    await page.getByRole("button", { name: "Pause" }).waitFor();
    await page.goto(`${ORACLE}/#explore?lab=raft&scenario=A&tick=300`);
    await act(page, 2, "Block its messages");
    await expect.poll(() => textOf(caption(page))).toBe("Node 2's election timer expires.");
    expect(await violations(page)).toEqual([]);
  });

  test("accepts a request by mouse or keyboard, but only at the leader that would receive it", {
    tags: "deep",
  }, async () => {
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

    // Node 2 has replaced node 1, which still acts as leader. The last tick offers no request,
    // because no tick follows.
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
  const page = await open(`${run}&tick=578`);
  await page.setViewportSize({ width: 390, height: 844 });
  const next = page.getByRole("button", { name: "Next event" });
  await page.getByRole("button", { name: "node 2, Candidate" }).waitFor();
  await next.click();
  await page.getByRole("button", { name: "node 2, Leader" }).waitFor();
  await page.getByText("Node 1 doesn't know that node 2 replaced it. That is safe").waitFor();
  for (const part of [".logs", ".changed-fields"]) {
    const bottom = await page
      .locator(part)
      .evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
    expect(bottom - (await heightOfFields(page))).toBeLessThan(844);
  }
  await page.getByRole("textbox", { name: "Go to tick" }).fill("832");
  await page.keyboard.press("Enter");
  await page.locator(".caption", { hasText: "Node 1 gets AppendEntries from node 2" }).waitFor();
  await page.locator(".changed-fields", { hasText: "role Leader → Follower" }).waitFor();
  expect(await page.locator(".stage .flight").count()).toBe(1);
  await page.locator(".logs .dropped").waitFor();
});

test("a link opens on its own event, whatever was selected before", { tags: "deep" }, async () => {
  const run = "#explore?lab=raft&scenario=A";
  const page = await open(`${run}&tick=239`);
  const says = (words: string) => page.locator(".caption", { hasText: words }).waitFor();
  await says("Node 1 is elected");
  await page.getByText("Node 1: role Candidate → Leader, votes 1 → 2").waitFor();
  await page.getByRole("button", { name: "node 1, Leader, term 1, 2 votes, enough" }).waitFor();
  for (const _ of [1, 2]) await page.getByRole("button", { name: "Next event" }).click();
  await says(HEARTBEAT);
  await page.waitForFunction(() => location.hash.endsWith("tick=240.1"));
  await page.goto(`${ORACLE}/${run}&tick=240`);
  await says("Node 1 proposes cmd-0");
  await page.goto(`${ORACLE}/${run}&tick=240.1`);
  await says(HEARTBEAT);
  // The selected event's index isn't carried over to another tick.
  await page.getByRole("slider").fill("241");
  await page.waitForFunction(() => location.hash.endsWith("tick=241"));
  await says("Node 2 gets AppendEntries");
});

test("the slow speed leaves time to read, and the speed can be changed while it plays", {
  tags: "deep",
}, async () => {
  const page = await open("#explore?lab=raft&scenario=A");
  await page.getByRole("combobox", { name: "Speed" }).selectOption("slow");
  await page.getByRole("button", { name: "Play" }).click();
  expect(await advancePlayback(page)).toBeGreaterThan(4000);
  await page.getByRole("combobox", { name: "Speed" }).selectOption("normal");
  await settled(page);
  expect(await advancePlayback(page)).toBeLessThanOrEqual(2000);
});

test("a message has its name and values", {
  tags: "deep",
}, async () => {
  const page = await open("#explore?lab=raft&scenario=K03&tick=715");
  await heading(page, /^Tick 715, after event 1 of \d/).waitFor();
  await page.locator(".stage").getByText("AppendReply yes").waitFor();
  await page.getByText("AppendReply 0 → 1: term 3, ok true, match 25").waitFor();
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

test("a link to a byte shows it in the dump of its tick", { tags: "deep" }, async () => {
  const page = await open("#explore?lab=zab&scenario=A&tick=169&at=25");
  await page.getByText("The dump after tick 169").waitFor();
  const place = page.getByText("0x19 (byte 25)").first();
  await place.waitFor();
  expect(await violations(page)).toEqual([]);
  await page.getByRole("button", { name: "Hide the bytes" }).click();
  await place.waitFor({ state: "detached" });
});

test("Back closes a node's menu, and Copy link has the tick that was just typed", async () => {
  const page = await open("#explore?lab=zab&scenario=A");
  await page.getByLabel("Scenario").selectOption("B");
  await page
    .locator(".stage")
    .getByRole("button", { name: /^node 4\b/i })
    .click();
  await page.locator(".node-menu").waitFor();
  await page.goBack();
  await page.getByText(findLab("zab").scenarios[0].sha256).waitFor();
  expect(await page.locator(".node-menu").count()).toBe(0);
  await page.getByLabel("Go to tick").fill("500");
  expect(await copiedBy(page.getByRole("button", { name: "Copy link" }))).toMatch(/=A&tick=500$/);
});

test("an error in a view shows a message, and the other tabs still work", async () => {
  const page = await context.newPage();
  await page.addInitScript(() => {
    // Only Explore asks for the window's width in this way.
    const { matchMedia } = window;
    window.matchMedia = (query) => (query.includes("max-width") ? null : matchMedia(query));
  });
  await page.goto(`${ORACLE}/#explore?lab=zab&scenario=A`);
  await page.getByRole("alert").getByText("A bug in Assay broke this view").waitFor();
  await page.getByRole("link", { name: "Compare", exact: true }).click();
  await page.getByText("Choose file A").waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
});

test("the run and tick survive Docs, typing in Verify, and a reload on another tab", async () => {
  const page = await open("#explore?lab=raft&scenario=B&tick=237");
  const tab = (name: string) => page.getByRole("link", { name, exact: true });
  await page.locator(".stage").first().waitFor();
  await tab("Docs").click();
  await page.waitForURL(/docs/);
  await tab("Assay").click();
  await page.getByLabel("Paste your flags").fill("--scenario C");
  await page.locator(".expected-hash").waitFor();
  await tab("Suites").click();
  await page.reload();
  await page.locator(".scenarios").first().waitFor();
  await tab("Explore").click();
  await page.waitForURL(/#explore\?lab=raft&scenario=B&tick=237$/);
});

test("a link to an edited run shows its fields", async () => {
  const page = await open("#explore?lab=raft&seed=7&nodes=3&rounds=300&proposals=1");
  expect(await page.getByLabel("seed", { exact: true }).inputValue()).toBe("7");
});

test("a new run is never shown with the old run's cards", async () => {
  const page = await open("#explore?lab=zab&scenario=A");
  const cards = await page.locator(".episodes").textContent();
  const shown = await recordTexts(page, ".explore:not(.loading):has(.flags) .run");
  await page.getByLabel("Scenario").selectOption("D");
  await settled(page);
  const ofNewRun = (await shown()).filter((text) => text.includes("--nodes 1 "));
  expect(ofNewRun).not.toEqual([]);
  expect(ofNewRun.filter((text) => text.includes(cards))).toEqual([]);
});

const KV_CUT =
  "#explore?lab=kv&seed=42&ops=200&keys=16&workload=partition&cut=1,2&cut_from=50&cut_until=100";

test("kv's only cut ends for all replicas, and can be removed to make another", async () => {
  const page = await open(`${KV_CUT}&tick=70`);
  const replica = page.locator(".stage").getByRole("button", { name: /^replica 1, / });
  await replica.press("Enter");
  await page.getByRole("button", { name: "Plug in all replicas" }).click();
  await page.waitForURL(/cut_until=70/);
  await settled(page);
  await replica.press("Enter");
  await page.getByRole("button", { name: "Unplug it" }).click();
  await page.getByRole("button", { name: "Remove that cut" }).click();
  await page.waitForURL(/keys=16&(workload=default&)?tick=70$/);
});

test("Copy link stays below the form, and a phone shows kv's whole log entries", async () => {
  const page = await open(`${KV_CUT}&tick=70`);
  await page.setViewportSize({ width: 1150, height: 844 });
  const form = await page.locator("form").boundingBox();
  const button = await page.getByRole("button", { name: "Copy link" }).boundingBox();
  expect(button.y).toBeGreaterThan(form.y + form.height);
  await page.setViewportSize({ width: 390, height: 844 });
  await settled(page);
  const hiddenPixels = await page
    .locator(".logs .entry")
    .evaluateAll((all) => all.map((entry) => entry.scrollHeight - entry.clientHeight));
  // A glyph's box may reach a pixel beyond its line.
  expect(Math.max(...hiddenPixels)).toBeLessThanOrEqual(1);
});
