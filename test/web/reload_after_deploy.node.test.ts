import type { Page, Route } from "playwright-core";
import { expect, test } from "vitest";
import { testRows } from "../support/deep.ts";
import { context, ORACLE } from "./pages.ts";

/** A failed download reloads the page only if the server has another build. */

const PAGE = await (await fetch(ORACLE, { headers: { Accept: "text/html" } })).text();
/** The query makes the entry script's URL differ, as a new hash in its name would. */
const NEWER_PAGE = PAGE.replace(/(<script type="module"[^>]* src="[^"]+)/, "$1?newer");
const EXPLORE = `${ORACLE}/#explore?lab=zab&scenario=A`;
const BUILD_CHECK = /\?build-check$/;
const IMPORT_FAILED = "dynamically imported module";

/** The engine's thread, a job's module and a lazy view, with the message if each can't be loaded. */
const FILES = [
  ["thread", "engine crashed or couldn't start"],
  ["timeline", IMPORT_FAILED],
  ["explore", IMPORT_FAILED],
] as const;

const serve =
  (body: string, status = 200) =>
  (route: Route) =>
    route.fulfill({ status, body, contentType: "text/html" });
const notFound = serve("", 404);
const abort = (route: Route) => route.abort("aborted");

/** Opens Explore, whose `file` fails. `onCheck` answers the page's request for the server's build. */
async function openWithout(
  file: string,
  fail: (route: Route) => Promise<void>,
  onCheck: (route: Route) => Promise<void>,
): Promise<{ page: Page; countLoads(): number }> {
  const page = await context.newPage();
  let loads = 0;
  await page.route(`**/assets/${file}-*.js`, fail);
  await page.route(BUILD_CHECK, onCheck);
  page.on("request", (request) => request.isNavigationRequest() && loads++);
  await page.goto(EXPLORE, { waitUntil: "commit" });
  return { page, countLoads: () => loads };
}

testRows(1, FILES)(
  "a stale page reloads only once, even if it stays stale: %s",
  async (file, message) => {
    const { page, countLoads } = await openWithout(file, notFound, serve(NEWER_PAGE));
    await page.getByText(message).first().waitFor();
    expect(countLoads()).toBe(2);
  },
);

testRows(1, FILES)("an aborted download never reloads the page: %s", async (file, message) => {
  const { page, countLoads } = await openWithout(file, abort, (route) => route.continue());
  await page.getByText(message).first().waitFor();
  expect(countLoads()).toBe(1);
});

testRows(1, [
  ["is unreachable", (route: Route) => route.abort("connectionrefused")],
  ["responds with an error page", serve(NEWER_PAGE, 503)],
  ["responds with a page that has no script", serve("<p>Under maintenance</p>")],
  [
    "redirects to a login page",
    (route: Route) => route.fulfill({ status: 302, headers: { Location: "/docs" } }),
  ],
])("the page doesn't reload if the server %s", async (_, onCheck) => {
  const { page, countLoads } = await openWithout("explore", notFound, onCheck);
  await page.getByText(IMPORT_FAILED).first().waitFor();
  expect(countLoads()).toBe(1);
});

test("the page says if the oracle can't be reached, until the user moves on", async () => {
  const { page } = await openWithout("explore", abort, abort);
  await page.getByRole("alert").getByText("The oracle can't be reached").waitFor();
  await page.getByRole("link", { name: "Suites" }).click();
  await page.getByRole("heading", { name: "Suites", exact: true }).waitFor();
  expect(await page.getByRole("alert").count()).toBe(0);
});

test("the oracle responds to the build check with the web UI", async () => {
  const response = await fetch(`${ORACLE}/?build-check`, { headers: { Accept: "text/html" } });
  expect(await response.text()).toBe(PAGE);
});

test("the page says once that it reloaded into a newer version", { tags: "deep" }, async () => {
  const page = await context.newPage();
  await page.goto(ORACLE);
  await page.route("**/assets/thread-*.js", notFound);
  await page.route(BUILD_CHECK, serve(NEWER_PAGE));
  await page.route(`${ORACLE}/`, async (route) => {
    await page.unroute("**/assets/thread-*.js");
    await serve(NEWER_PAGE)(route);
  });
  await page.keyboard.press("Tab");
  const notice = page.getByText("a new version was deployed");
  await notice.waitFor();
  await page.reload();
  expect(await notice.count()).toBe(0);
});

test("the next job downloads a module again after its download was aborted", async () => {
  const page = await context.newPage();
  await page.route("**/assets/resolve_paste-*.js", abort, { times: 1 });
  await page.goto(ORACLE);
  const box = page.getByLabel("a hash to check");
  await box.fill("--scenario A");
  await page.getByText(IMPORT_FAILED).waitFor();
  await box.fill("--scenario B");
  expect(await page.locator(".expected-hash").innerText()).toContain("seed 7");
});
