import { createServer } from "node:http";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { createApp } from "../../../src/api/app.ts";
import { authorizationOf, extractUrlLogins } from "../../../src/cli/oracles/url_login.ts";
import { standIn } from "../mock_oracle.ts";
import { HASH_OF_A, runCli, spawnCli } from "../support.ts";

const basic = (login: string) => `Basic ${Buffer.from(login).toString("base64")}`;
const withLogin = (url: string, login = "ci:sesame") => url.replace("//", `//${login}@`);
const VERIFY = ["verify", "--lab", "zab", "--scenario", "A", "--sha256", HASH_OF_A];

test.each([
  ["ci:sesame", "ci:sesame"],
  ["token", "token:"],
  ["me@example.org:a@b:c", "me@example.org:a@b:c"],
  ["ci:%2F%c3%A9 é 100%", "ci:/é é 100%"],
])("the login %s goes only to its own origin", (login, decoded) => {
  const url = "https://a.test/oracle";
  const args = extractUrlLogins([`--endpoint=${withLogin(url, login)}`, "http://b.test"]);
  expect(args).toEqual([`--endpoint=${url}`, "http://b.test"]);
  expect(["https://a.test", "http://a.test", "http://b.test"].map(authorizationOf)).toEqual([
    basic(decoded),
    undefined,
    undefined,
  ]);
});

test("a program's URLs, and an @ in a path, stay as they are", () => {
  const url = withLogin("http://a.test");
  const args = ["--program", `client ${url}`, "--lab", "https://a.test/@team", "--", "--db", url];
  expect(extractUrlLogins(args)).toEqual(args);
  expect(authorizationOf("http://a.test")).toBeUndefined();
});

test.each([
  ["--ignore ssh://git@h", "--ignore ssh://git@h"],
  ["--only=ssh://git@h:team/x", "--only=ssh://git@h:team/x"],
  ["--ignore=at http://ci:sesame@h/", "--ignore=at http://h/"],
  ["--only --endpoint=http://ci:sesame@h/", "--only --endpoint=http://h/"],
])("a field's name keeps its login, but the next argument doesn't: %s", (line, expected) => {
  expect(extractUrlLogins(line.split(" ")).join(" ")).toBe(expected);
});

/** Starts a real oracle behind a login, as nginx's auth_basic provides it. */
function guardedOracle(): Promise<string> {
  const app = createApp();
  return standIn(async (request, response) => {
    const { method, url, headers } = request;
    const body = await buffer(request);
    if (headers.authorization !== basic("ci:sesame")) {
      return response.writeHead(401, { "Content-Type": "text/html" }).end("<h1>");
    }
    const answer = await app.request(
      url,
      { method, headers, ...(body.length > 0 && { body }) },
      {},
    );
    response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.bytes());
  });
}

test("a login in --endpoint is sent, unless ASSAY_HEADERS has another", async () => {
  const url = await guardedOracle();
  const verify = (login: string, ASSAY_HEADERS: string) =>
    spawnCli([...VERIFY, "--endpoint", withLogin(url, login)], { env: { ASSAY_HEADERS } });
  expect(await verify("ci:sesame", "Other: 1")).toMatchObject({ code: 0 });
  expect(await verify("ci:old", `Authorization: ${basic("ci:sesame")}`)).toMatchObject({ code: 0 });
  expect(await verify("ci:old", "")).toMatchObject({
    code: 2,
    stderr: `assay verify: ${url} returned an HTML page (HTTP 401), not an oracle response. Either it rejected the login in the URL, or the URL is wrong.\n`,
  });
});

test("a login doesn't follow a redirect", async () => {
  const oracle = await guardedOracle();
  const url = await standIn((request, response) =>
    response.writeHead(307, { Location: oracle + request.url }).end(),
  );
  const { code, stderr } = await runCli([...VERIFY, "--endpoint", withLogin(url)]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(`redirects to ${oracle}/v1/`)]);
});

test.each([
  ["exam --lab zab --scenario D --program true --endpoint URL --format junit", "<testsuites"],
  ["exam --lab URL/v1/labs/orchard --program true", 'unknown custom lab "orchard"'],
  ["exam --lab orchard --program true --endpoint=URL", 'unknown custom lab "orchard"'],
  ["exam --lab zab URL", "did you mean --endpoint http://127"],
  ["record --lab URL/v1/labs/orchard --program true", "no such folder"],
  ["--endpoint=URL exam", "unknown command"],
  ["exam --lab orchard --endpoint ftp://ci:sesame@a.test", 'is "ftp://a.test/"; expected'],
  ["exam --lab orchard --endpoint ci:sesame@a.test", 'is "…@a.test"; expected an http(s) URL'],
  [
    "exam --lab http://ci:sesame/1@a.test/v1/labs/orchard",
    "a URL with a login is invalid; check its host and port, and percent-encode any /, ? or # in the login",
  ],
])("assay %s doesn't print the password", async (line, message) => {
  const url = withLogin(await guardedOracle());
  const { stdout, stderr } = await runCli(line.replace("URL", url).split(" "));
  expect(stdout + stderr).toContain(message);
  expect(stdout + stderr).not.toContain("sesame");
});

test("a proxy's password isn't printed when it refuses a tunnel", async () => {
  const proxy = createServer().on("connect", (_, socket) => socket.end("HTTP/1.1 407 No\r\n\r\n"));
  await new Promise((resolve) => proxy.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void proxy.close());
  const https_proxy = withLogin(`http://127.0.0.1:${proxy.address().port}`, "ci:open sesame");
  const env = { https_proxy, no_proxy: "", NO_PROXY: "", NODE_USE_ENV_PROXY: "" };
  const { stderr } = await spawnCli([...VERIFY, "--endpoint", "https://oracle.test"], { env });
  expect(stderr).toContain("407");
  expect(stderr).not.toContain("sesame");
});
