import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { toBase64Url } from "../../src/base/base64.ts";
import { expected, type ScenarioRequest } from "../../src/library.ts";
import { open } from "./pages.ts";

/** Links and the form name a run as the API does, and never fall back to another one. */

const LEADER = { lab: "kv", scenario: "B" };
const FOLLOWER = { ...LEADER, replica: 3, stop: "heal" };
const FOLLOWER_QUERY = "lab=kv&scenario=B&replica=3&stop=heal";

async function openDump(query: string, request: ScenarioRequest): Promise<Page> {
  const { dump } = await expected(request);
  return open(`#verify?${query}&dump=${toBase64Url(dump)}`);
}

const verdicts = (page: Page) => page.locator(".verdict", { hasText: /MATCH/ });

test.each([
  ["MATCH", FOLLOWER],
  ["MISMATCH", LEADER],
])("a link keeps replica and stop beside a scenario: %s", async (verdict, request) => {
  const page = await openDump(FOLLOWER_QUERY, request);
  expect(await verdicts(page).first().innerText()).toMatch(new RegExp(`\\b${verdict}`));
  expect(page.url()).toContain("replica=3&stop=heal");
});

test("a link may repeat its scenario's parameters, and have the API's output options", async () => {
  const page = await openDump("lab=kv&scenario=B&seed=7&ops=2000&format=text&fail=1", LEADER);
  expect(await verdicts(page).first().innerText()).toMatch(/\bMATCH/);
});

test.each([
  ["seed=1", "seed can't be combined"],
  ["replcia=3", '"replcia" is not a parameter'],
])("a link with %s beside a scenario gets no verdict", async (parameter, message) => {
  const page = await openDump(`lab=kv&scenario=B&${parameter}`, LEADER);
  await page.locator("main .error").filter({ hasText: message }).waitFor();
  expect(await verdicts(page).count()).toBe(0);
});

test("the form takes a scenario's name with --replica and --stop", async () => {
  const page = await openDump("", FOLLOWER);
  await page
    .getByLabel("Paste your program's flags")
    .fill("--scenario B --replica 3 --stop heal --dump > follower.bin");
  expect(await verdicts(page).first().innerText()).toMatch(/\bMATCH/);
});
