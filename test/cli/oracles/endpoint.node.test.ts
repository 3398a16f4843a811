import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { isInRange, proxyFor } from "../../../src/cli/oracles/proxy.ts";
import { RemoteChecker } from "../../../src/cli/oracles/remote_checker.ts";
import { Retrier, TransientError } from "../../../src/cli/oracles/retry.ts";
import { extractUserHeaders } from "../../../src/cli/oracles/user_headers.ts";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate, toExpected } from "../../../src/labs/expected.ts";
import { findLab } from "../../../src/labs/index.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { registryOf } from "../../../src/labs/lab_entry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildReport } from "../../../src/report/build.ts";
import type { Report } from "../../../src/report/schema.ts";
import { BRIEF } from "../efforts.ts";
import {
  flip,
  HASH_OF_A,
  mutantProgram,
  program,
  published,
  ROOT,
  run,
  runCli,
  script,
  temporaryFolder,
  write,
} from "../support.ts";

const zab = findLab("zab");
const A = published("A");
const NOBODY = "0".repeat(64);

type Handler = (request: IncomingMessage, body: Buffer, response: ServerResponse) => unknown;

/** Starts a server on 127.0.0.1 for one test. Returns its origin and a log of its requests. */
async function serve(handler: Handler): Promise<{ url: string; asked: string[] }> {
  const asked: string[] = [];
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    asked.push(`${request.method} ${request.url} ${request.headers["content-type"]}`);
    await handler(request, Buffer.concat(chunks), response);
    response.end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

/** An oracle that only has the API's verify route. */
const oracle: Handler = async (request, body, response) => {
  if (request.url?.endsWith("/verdicts")) return response.writeHead(404);
  return response.write(JSON.stringify(await answered(request, body)));
};

/** Imitates an oracle of another version by applying `change` to our reports. */
const changed =
  (change: (report: Report) => object): Handler =>
  async (request, body, response) => {
    response.write(JSON.stringify(change(await answered(request, body))));
  };

async function answered(request: IncomingMessage, body: Buffer): Promise<Report> {
  const query = new URL(request.url ?? "", "http://x").searchParams;
  query.delete("diagnosis");
  query.delete("fail");
  const id = query.get("scenario");
  const scenario = id === null ? zab.scenario(new Map(query)) : published(id);
  const checker = new LocalChecker();
  const report = request.headers["content-type"]?.includes("json")
    ? await checker.verify(scenario, JSON.parse(body.toString()).sha256, { until: "place" })
    : await checker.verify(scenario, body, { until: "place" });
  return { ...report, versions: { ...report.versions, engine: "9.9.9" } };
}

const answer =
  (status: number, text: string): Handler =>
  (_, __, response) =>
    response.writeHead(status, { "Retry-After": "0" }).write(text);

/** Returns an origin on which nothing is listening. */
async function vacant(): Promise<string> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return `http://127.0.0.1:${port}`;
}

describe("an oracle over HTTP", () => {
  test.each<[string, Scenario, string]>([
    ["a published scenario by its id", A, "scenario=A"],
    [
      "a published scenario given by its parameters",
      scenarioOfFlags(
        zab,
        "--seed 42 --nodes 3 --rounds 1000 --proposals 3 --partition 2,0,1,0,0,2,0,1",
      ),
      "scenario=E",
    ],
    [
      "another scenario",
      scenarioOfFlags(
        zab,
        "--seed 18446744073709551615 --nodes 2 --rounds 9 --proposals 1 --partition 0,1",
      ),
      "seed=18446744073709551615&nodes=2&rounds=9&proposals=1&partition=0,1",
    ],
  ])("gives the same report as the engine here for %s", async (_, scenario, query) => {
    const { url, asked } = await serve(oracle);
    const remote = new RemoteChecker(`${url}//`);
    const dump = flip(9)(simulate(scenario), scenario);
    const local = await new LocalChecker().verify(scenario, dump, { until: "place" });
    const report = await remote.verify(scenario, dump, { until: "place" });
    expect(report.first_divergence).toEqual(local.first_divergence);
    expect(await remote.verify(scenario, report.expected.sha256, { until: "place" })).toMatchObject(
      {
        verdict: "match",
      },
    );
    expect(asked).toEqual([
      `POST /v1/labs/zab/verify?${query}&fail=0&diagnosis=0 application/octet-stream`,
      `POST /v1/labs/zab/verify?${query}&fail=0&diagnosis=0 application/json`,
    ]);
  });

  test.each<[string, Handler, string | RegExp]>([
    ["an error", answer(503, "try later\n"), "returned HTTP 503: try later"],
    [
      "a problem",
      answer(400, `{"code":"invalid-parameters"}`),
      'returned HTTP 400: {"code":"invalid-parameters"}',
    ],
    [
      "a page",
      answer(200, "<!doctype html>"),
      /sent a response that this version can't parse .*It starts with "<!doctype html>"/,
    ],
    [
      "nothing",
      answer(200, ""),
      /sent a response that this version can't parse .*It starts with ""/,
    ],
    [
      "other JSON",
      answer(200, `{"verdict":"match"}`),
      "sent a response that this version can't parse",
    ],
    ["no content", answer(204, ""), "returned HTTP 204: "],
    [
      "a report on another scenario",
      async (request, body, response) => {
        request.url = "/v1/labs/zab/verify?scenario=B";
        await oracle(request, body, response);
      },
      "responded for a different scenario",
    ],
    [
      "without end",
      (_, __, response) =>
        new Promise((resolve) => {
          const chunk = Buffer.alloc(1024 * 1024, "x");
          const timer = setInterval(() => response.write(chunk), 1);
          response.once("close", () => {
            clearInterval(timer);
            resolve(null);
          });
        }),
      "the oracle's response exceeds 4194304 bytes",
    ],
    [
      "HTML",
      (_, __, response) => response.setHeader("Content-Type", "text/html").write("<h1>"),
      /returned an HTML page \(HTTP 200\), not an oracle response\. [^.]+\.$/,
    ],
    [
      "HTML with status 403",
      (_, __, response) => response.writeHead(403, { "Content-Type": "text/html" }).write("<h1>"),
      "it needs. On Cloudflare, also check Bot Fight Mode and Browser Integrity Check.",
    ],
    [
      "a proxy's 413",
      (_, __, response) => response.writeHead(413, { "Content-Type": "text/html" }).write("<h1>"),
      /HTTP 413; a proxy refused the upload as too large, so raise its limit$/,
    ],
    [
      "a proxy's 414",
      (_, __, response) => response.writeHead(414, { "Content-Type": "text/html" }).write("<h1>"),
      /HTTP 414; the scenario is too long for a URL, so leave out --endpoint$/,
    ],
    [
      "its own 413",
      (_, __, response) =>
        response.writeHead(413, { "Content-Type": "application/problem+json" }).write("{}"),
      /returned HTTP 413: \{\}$/,
    ],
  ])("that answers %s is an error", async (_, handler, message) => {
    const { url } = await serve(handler);
    await expect(
      new RemoteChecker(url).verify(A, NOBODY, { until: "place" }),
    ).rejects.toMatchObject({
      name: "OracleError",
      message:
        typeof message === "string"
          ? expect.stringContaining(message)
          : expect.stringMatching(message),
    });
  });

  test("on a port that fetch blocks is told to move", async () => {
    const checker = new RemoteChecker("http://127.0.0.1:10080");
    await expect(checker.verify(A, NOBODY, { until: "place" })).rejects.toThrow("another port");
  });

  test("may be newer and send unknown fields", async () => {
    const newer = changed(({ versions, ...report }) => ({
      ...report,
      versions: { ...versions, added_later: "x" },
      added_later: [{}],
    }));
    const { url } = await serve(newer);
    const file = write(temporaryFolder(), "dump", flip(9)(simulate(A), A));
    const line = `verify --lab zab --scenario A ${file} --endpoint ${url} --format json`;
    const { code, stdout } = await runCli(line.split(" "));
    expect(code).toBe(1);
    expect(stdout).toContain('"engine": "9.9.9"');
    expect(stdout).not.toContain("added_later");
  });

  test("is asked again after the time in Retry-After", async () => {
    let refused = 0;
    const { url } = await serve(async (request, body, response) => {
      if (refused++ > 1) return oracle(request, body, response);
      const later = refused === 1 ? "1" : new Date().toUTCString();
      response.writeHead(429, { "Retry-After": later }).write("too many requests");
    });
    const line = `verify --lab zab --scenario A --sha256 ${HASH_OF_A} --endpoint ${url}`;
    expect(await runCli(line.split(" "))).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^MATCH/),
      stderr: expect.stringContaining(`# ${url} is busy; retrying in 1 s`),
    });
    expect(refused).toBe(3);
  });

  test.each([
    ["100000", 1],
    ["0", 11],
  ])("that always answers Retry-After: %s is asked %i times", async (later, times) => {
    const { url, asked } = await serve((_, __, response) =>
      response.writeHead(429, { "Retry-After": later }).write("not now"),
    );
    const answered = new RemoteChecker(url).verify(A, NOBODY, { until: "place" });
    await expect(answered).rejects.toThrow("returned HTTP 429: not now");
    expect(asked).toHaveLength(times);
  });

  test("is asked again after a lost connection", async () => {
    const { url, asked } = await serve((request, body, response) =>
      asked.length === 1 ? response.destroy() : oracle(request, body, response),
    );
    expect((await new RemoteChecker(url).verify(A, HASH_OF_A, { until: "place" })).verdict).toBe(
      "match",
    );
  });

  test("that stays down gets four tries, then one for each request until it is back", async () => {
    const retrier = new Retrier("the oracle", async () => {});
    const countTries = async () => {
      const request = vi.fn(() => Promise.reject(new TransientError("down")));
      await expect(retrier.run(request)).rejects.toThrow("down");
      return request.mock.calls.length;
    };
    expect([await countTries(), await countTries()]).toEqual([4, 1]);
    await retrier.run(async () => "back");
    expect(await countTries()).toBe(4);
  });

  test.each([
    ["http:", { http_proxy: "a:1", all_proxy: "b:2" }, "http://a:1"],
    ["http:", { HTTP_PROXY: "a:1", https_proxy: "b:2" }, null],
    ["https:", { http_proxy: "a:1", HTTPS_PROXY: "https://b:2" }, "https://b:2"],
    ["https:", { https_proxy: "", ALL_PROXY: "b:2" }, "http://b:2"],
  ])("at %s with %j uses the proxy %s, as curl does", (protocol, env, proxy) => {
    expect(proxyFor(protocol, env)).toBe(proxy);
  });

  test("whose report lacks a field is an error that names the field", async () => {
    const { url } = await serve(changed(({ unseen: _, ...report }) => report));
    const asked = new RemoteChecker(url).verify(A, NOBODY, { until: "place" });
    await expect(asked).rejects.toThrow(/this version can't parse \(unseen: /);
  });

  describe("behind a login", () => {
    const SECRET = "opensesame";
    /** An oracle that redirects requests without the secret to a login page on another origin. */
    const guarded = async () => {
      const login = await serve((_, __, response) => {
        response.setHeader("Content-Type", "text/html").write("<h1>Log in</h1>");
      });
      const { url } = await serve(async (request, body, response) => {
        if (request.headers["cf-access-client-secret"] === SECRET) {
          return oracle(request, body, response);
        }
        response.writeHead(302, { Location: `${login.url}/login?state=long` });
      });
      return { url, login };
    };
    const answerWith = (url: string, headers: string) => {
      const environment = { ASSAY_HEADERS: headers };
      extractUserHeaders(environment);
      onTestFinished(() => extractUserHeaders({}));
      expect(environment).toEqual({});
      return new RemoteChecker(url).verify(A, NOBODY, { until: "place" });
    };

    test("gets the user's headers", async () => {
      const { url } = await guarded();
      const headers = `CF-Access-Client-Id: me\r\n\n CF-Access-Client-Secret:${SECRET} \n`;
      expect((await answerWith(url, headers)).verdict).toBe("mismatch");
    });

    test.each([
      ["", "If it requires a login, set ASSAY_HEADERS to the headers it needs."],
      ["CF-Access-Client-Secret: hunter2", "Either it rejected the headers in ASSAY_HEADERS"],
    ])("says what to do if ASSAY_HEADERS is %j", async (headers, advice) => {
      const { url, login } = await guarded();
      const message = expect.stringContaining(`redirects to ${login.url}/login. ${advice}`);
      await expect(answerWith(url, headers)).rejects.toMatchObject({ message });
      // Redirects aren't followed when headers are set, so that only the oracle sees them.
      expect(login.asked).toHaveLength(headers === "" ? 1 : 0);
    });

    test.each([
      [SECRET, "ASSAY_HEADERS: line 1 is not a header"],
      [`A: b\nX-Key: ${SECRET}\u00e9`, "ASSAY_HEADERS: line 2 is not a header"],
      ["X-Key: ", "ASSAY_HEADERS: line 1 has no value for X-Key"],
    ])("refuses ASSAY_HEADERS %j without printing the secret", async (headers, message) => {
      const { url } = await guarded();
      const error = await answerWith(url, headers).catch((reason) => reason);
      expect(error.message).toContain(message);
      expect(error.message).not.toContain(SECRET);
    });
  });

  test("that can't be reached is an error that says why", async () => {
    const url = await vacant();
    await expect(new RemoteChecker(url).verify(A, NOBODY, { until: "place" })).rejects.toThrow(
      new RegExp(`^no response from ${url} \\(.*ECONNREFUSED`),
    );
  });
});

describe("--endpoint", () => {
  const words = (line: string): string[] => line.split(" ");

  test("lets the oracle check an exam, which has the oracle's version", async () => {
    const { url, asked } = await serve(oracle);
    const command = program(temporaryFolder(), "wrong", [A], flip(0x1d));
    const line = ["exam", "--lab", "zab", "--scenario", "A", "--program", command];
    const { code, stdout } = await runCli([...line, "--endpoint", url, "--format", "json"]);
    expect(code).toBe(1);
    expect(JSON.parse(stdout)).toMatchObject({
      totals: { failed: 1 },
      versions: { engine: "9.9.9" },
      cases: [{ report: { first_divergence: { offset: 0x1d } } }],
    });
    // The rejected batch, then one request each for the hash, the dump and the diagnosis.
    expect(asked).toHaveLength(4);
  });

  test("keeps an exam's verdict if the oracle goes down before the diagnosis", async () => {
    const { url, asked } = await serve((...exchange) =>
      (asked.length <= 3 ? oracle : answer(503, "down"))(...exchange),
    );
    const command = program(temporaryFolder(), "wrong", [A], flip(0x1d));
    const line = words(`exam --lab zab --scenario A --endpoint ${url} --format json --program`);
    const { code, stdout } = await runCli([...line, command]);
    expect([code, JSON.parse(stdout).cases]).toMatchObject([
      1,
      [{ report: { first_divergence: { offset: 0x1d } }, note: expect.stringContaining("503") }],
    ]);
  });

  test("verifies without a cause if only the diagnosis fails", async () => {
    const { url } = await serve((request, ...rest) =>
      (request.url?.endsWith("diagnosis=0") ? oracle : answer(503, "killed"))(request, ...rest),
    );
    const line = `verify --lab zab --scenario A --sha256 ${NOBODY} --endpoint ${url}`;
    expect(await runCli(words(line))).toEqual({
      code: 1,
      stdout: expect.stringMatching(/^MISMATCH/),
      stderr: expect.stringContaining("the diagnosis failed"),
    });
  });

  test("doesn't pass a case whose digests got no response", async () => {
    const { url } = await serve((request, ...rest) =>
      (request.url?.includes("/digests/") ? answer(503, "killed") : oracle)(request, ...rest),
    );
    const body = `case "$*" in *--digests) echo 0 ${NOBODY} ;; *) printf ${HASH_OF_A} ;; esac`;
    const line = words(
      `exam --lab zab --scenario A --suite thorough --endpoint ${url} --format json --program`,
    );
    const { code, stdout } = await runCli([...line, script(temporaryFolder(), "it.sh", body)]);
    expect([code, JSON.parse(stdout).cases]).toMatchObject([2, [{ trouble: { kind: "oracle" } }]]);
  });

  test.each([
    ["", 2],
    ["example.test,127.0.0.1", 0],
    ["example.test 127.0.0.0/8", 0],
  ])(
    "uses http_proxy unless no_proxy, %j, has the oracle, and follows a redirect either way",
    { tags: "deep" },
    async (no_proxy, proxied) => {
      const moved: Handler = (request, body, response) =>
        request.url?.includes("/moved/")
          ? oracle(request, body, response)
          : response.writeHead(307, { Location: "/moved/verify?scenario=A" });
      const [direct, proxy] = [await serve(moved), await serve(moved)];
      const line = `verify --lab zab --scenario A --sha256 ${HASH_OF_A} --endpoint ${direct.url}`;
      const env = { http_proxy: proxy.url, no_proxy, NO_PROXY: "" };
      const { code } = await run(`${ROOT}/bin/assay`, words(line), { env });
      expect([code, proxy.asked.length, direct.asked.length]).toEqual([0, proxied, 2 - proxied]);
    },
  );

  test("explain has no verdict if the oracle is down", { tags: "deep" }, async () => {
    const { url } = await serve(answer(503, "down"));
    const line = words(`explain --lab zab --endpoint ${url} --program`);
    const { code, stdout } = await runCli([...line, mutantProgram("zab counter-from-zero")], {
      effort: BRIEF,
    });
    expect([code, stdout]).toEqual([2, expect.stringContaining("returned HTTP 503")]);
  });

  test("reports an error for every case if the oracle fails", async () => {
    const { url } = await serve(answer(500, "oops"));
    const line = ["exam", "--lab", "zab", "--program", `printf ${HASH_OF_A} #`, "--endpoint", url];
    const { code, stdout } = await runCli(line);
    expect(code).toBe(2);
    expect(stdout).toContain(`TROUBLE  zab/A\noracle: ${url} returned HTTP 500: oops`);
    expect(stdout).toMatch(/\n0 passed, 0 failed, 6 in trouble\n$/);
  });

  test.each([
    ["the expected dump", simulate(A), 0, /^MATCH /],
    ["a wrong dump", flip(9)(simulate(A), A), 1, /^MISMATCH .* at 0x09/],
  ])("lets the oracle verify %s", async (_, dump, code, stdout) => {
    const { url } = await serve(oracle);
    const file = write(temporaryFolder(), "dump", dump);
    const ended = await runCli(words(`verify --lab zab --scenario A ${file} --endpoint ${url}`));
    expect(ended).toEqual({ code, stdout: expect.stringMatching(stdout), stderr: "" });
  });

  test("prints the oracle's own commands and page", async () => {
    const { url } = await serve(async (request, body, response) => {
      const origin = `http://${request.headers.host}`;
      const expected = await toExpected(A, simulate(A));
      const submission = await buildDumpSubmission(expected, body);
      const findings = await checkSubmission(expected, submission, "place", registryOf([zab]));
      response.write(JSON.stringify(buildReport(findings, await computeVersions(zab), origin)));
    });
    const file = write(temporaryFolder(), "dump", flip(9)(simulate(A), A));
    const line = `verify --lab zab --scenario A ${file} --endpoint ${url} --details`;
    const { stdout } = await runCli(words(line));
    expect(stdout).toContain(
      ` | curl -sS --fail-with-body --data-binary @- '${url}/v1/labs/zab/verify?scenario=A&format=text'\n`,
    );
    expect(stdout).toContain(`  page      ${url}/#verify?lab=zab`);
    expect(stdout).not.toContain(" assay verify ");
  });

  test("makes verify exit with 2 if the oracle can't be reached", async () => {
    const url = await vacant();
    const line = `verify --lab zab --scenario A --sha256 ${NOBODY} --endpoint ${url}`;
    expect(await runCli(words(line))).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringMatching(
        /^assay verify: no response from http\S+ \([^\n]*ECONNREFUSED[^\n]*\n$/,
      ),
    });
  });
});

test.each([
  ["10.1.2.3", "10.0.0.0/8", true],
  ["10.1.2.3", "10.0.0.0/16", false],
  ["10.1.2.3", "10.0.0.0/33", false],
  ["10.1.2.3", "::/0", false],
  ["[fd00::1]", "fd00::/8", true],
  ["[::1]", "::1", true],
  ["localhost", "127.0.0.0/8", false],
])("%s is in no_proxy's range %s: %s", (host, range, isIn) => {
  expect(isInRange(host, range)).toBe(isIn);
});
