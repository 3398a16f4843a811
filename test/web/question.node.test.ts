import { hash } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { dropFile, VIEWPORT } from "../../scripts/support/browser.ts";
import { expected, type ScenarioRequest } from "../../src/library.ts";
import { testRows } from "../support/deep.ts";
import { overflowsWindow, violations } from "./axe.ts";
import { recordTexts, settled } from "./page_clock.ts";
import { open } from "./pages.ts";

/** The question that Assay asks if it can't tell which run wrote a submission. */

const OWN = { seed: "12345", ops: "500", keys: "32", workload: "default" };
const OWN_FLAGS = "--seed 12345 --ops 500 --keys 32 --scenario default";
/** Assay guesses scenario A for this run's dump. */
const LIKE_A = { lab: "kv", parameters: OWN };
/** No scenario has this many operations, so Assay has no guess. */
const LONGER_B = {
  lab: "kv",
  parameters: { seed: "7", ops: "2500", keys: "128", workload: "partition" },
};
const HEALED = { lab: "kv", scenario: "B", replica: 3, stop: "heal" };

async function ask(request: ScenarioRequest): Promise<Page> {
  const page = await open();
  await dropFile(page, "dump.bin", (await expected(request)).dump);
  await page.locator(".question").waitFor();
  return page;
}

const button = (page: Page) => page.locator(".question button");
const list = (page: Page) => page.getByRole("combobox", { name: "Scenario" });
const flags = (page: Page) => page.getByLabel("Paste your program's flags");
const errors = (page: Page) => page.locator(".run-status .error");
const verdict = (page: Page) => page.locator(".verdict .mark");

testRows(2, [
  ["a click", (page: Page) => button(page).click()],
  [
    "the keyboard",
    (page: Page) => page.keyboard.press("Tab").then(() => page.keyboard.press("Enter")),
  ],
] as const)("%s checks the guess, and the report gets the focus", async (_, answer) => {
  const page = await ask(LIKE_A);
  expect(await button(page).allInnerTexts()).toEqual(["Check as scenario A"]);
  expect(await list(page).locator(":checked").innerText()).toBe("Choose a scenario…");
  expect(await verdict(page).count()).toBe(0);
  expect(await violations(page)).toEqual([]);
  await answer(page);
  expect(await verdict(page).innerText()).toBe("MISMATCH");
  expect(page.url()).toContain("lab=kv&scenario=A&dump");
  expect(await page.locator(".result:focus").count()).toBe(1);
});

test("bad flags never get the guess's verdict, and the last choice wins", async () => {
  const page = await ask(LIKE_A);
  const results = await recordTexts(page, ".result");
  for (const [text, message] of [
    ["--sed 12345", "did you mean --seed?"],
    ["--seed 12345 --ops 500 --scenario default", "--keys is missing"],
    [OWN_FLAGS.replace("12345", "'<b>'"), 'seed is "<b>"'],
  ]) {
    await flags(page).fill(text);
    await page.getByRole("status").getByText(message).waitFor();
    expect(await page.locator("textarea:focus").count()).toBe(1);
  }
  expect(await violations(page)).toEqual([]);
  await flags(page).fill(OWN_FLAGS);
  expect(await verdict(page).innerText()).toBe("MATCH");
  expect((await results()).join("\n")).not.toContain("MISMATCH");
  expect(await list(page).locator(":checked").innerText()).toBe("the flags below");
  await list(page).selectOption("B");
  await page.locator(".verdict.mismatch").waitFor();
  expect(await flags(page).inputValue()).toBe("");
});

test("without a guess, there is no answer to click, and the list keeps the focus", async () => {
  const page = await ask(LONGER_B);
  expect([await button(page).count(), await errors(page).count()]).toEqual([0, 0]);
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("ArrowDown");
  await page.getByText("Checked as Key/value store, scenario A").waitFor();
  await page.keyboard.press("ArrowDown");
  await page.locator(".verdict.mismatch").getByText("2500, expected 2000").waitFor();
  expect(await page.locator(".scenario select:focus").count()).toBe(1);
});

test("a healed state matches, and its final state is the other choice", async () => {
  const page = await ask(HEALED);
  await button(page).first().click();
  expect(await verdict(page).innerText()).toBe("MATCH");
  await page.goBack();
  await page.getByRole("button", { name: "Check the final state" }).click();
  expect(await verdict(page).innerText()).toBe("MISMATCH");
  expect(page.url()).toContain("lab=kv&scenario=B&dump");
});

test("the fields show their whole placeholders, and report what is missing", async () => {
  const page = await ask(LIKE_A);
  await list(page).selectOption("other flags…");
  expect(await page.getByLabel("cut", { exact: true }).getAttribute("placeholder")).toBe(
    "default: 3,4",
  );
  await page.getByLabel("seed", { exact: true }).fill(` ${OWN.seed} `);
  await page.getByText("ops, keys and workload are missing").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.type(OWN.ops);
  await page.getByText("incomplete: keys and workload are missing").waitFor();
  await page.getByLabel("keys", { exact: true }).fill(OWN.keys);
  await page.getByLabel("workload").selectOption(OWN.workload);
  expect(await verdict(page).innerText()).toBe("MATCH");

  await page.getByRole("combobox", { name: "Lab" }).selectOption("raft");
  await list(page).selectOption("other flags…");
  await page.getByLabel("outage").waitFor();
  const cutOff = await page.locator(".run-choice input").evaluateAll((inputs: HTMLInputElement[]) =>
    inputs.flatMap((input) => {
      input.value = input.placeholder;
      return input.scrollWidth > input.clientWidth ? input.placeholder : [];
    }),
  );
  expect(cutOff).toEqual([]);
});

test("the file is named during recognition, and its name doesn't move the question", async () => {
  const name = `<b>${"long_name_".repeat(12)}.bin`;
  const page = await open();
  const texts = await recordTexts(page, "main");
  await dropFile(page, name, (await expected(LONGER_B)).dump);
  const box = await page.locator(".run-choice").boundingBox();
  expect(await texts()).toContain(`Recognising ${name}…`);
  const main = await page.locator("main").boundingBox();
  expect(box.width).toBeLessThan(VIEWPORT.width * 0.75);
  expect(box.x + box.width / 2).toBeCloseTo(main.x + main.width / 2, 0);
  await page.setViewportSize({ width: 390, height: 844 });
  expect(await overflowsWindow(page)).toBe(false);
});

test("a pasted command is checked in its own lab", { tags: "deep" }, async () => {
  const parameters = { seed: "5", nodes: "5", rounds: "600", proposals: "4" };
  const { dump } = await expected({ lab: "paxos", parameters });
  const page = await open(`#verify?sha256=${hash("sha256", dump)}`);
  await flags(page).waitFor();
  const results = await recordTexts(page, ".result");
  await flags(page).fill("./paxosctl --seed 5 --nodes 5 --rounds 600 --proposals 4");
  expect(await verdict(page).innerText()).toBe("MATCH");
  await settled(page);
  expect((await results()).join("\n")).not.toContain("MISMATCH");
});

test("a link shows its report, even if the dump doesn't confirm the link's guess", async () => {
  const page = await ask(LIKE_A);
  await button(page).click();
  await verdict(page).waitFor();
  const linked = await open(new URL(page.url()).hash.replace("scenario=A", "scenario=A&guess=A"));
  await linked.getByText("Assuming scenario A.").waitFor();
  await linked.locator(".why[aria-busy=false]").waitFor();
  expect(await verdict(linked).innerText()).toBe("MISMATCH");
});

test("the match with an earlier tick is never an unfinished run's main action", async () => {
  const page = await open("#verify?lab=zab&scenario=A");
  const afterTick0 = await expected({ lab: "zab", scenario: "A", after: 0 });
  await dropFile(page, "dump.bin", afterTick0.dump);
  await page.getByRole("button", { name: "Verify against the state after tick 0" }).waitFor();
  expect(await page.locator(".causes").innerText()).toMatch(/progress/i);
  expect(await page.locator("main .primary").count()).toBe(0);
});
