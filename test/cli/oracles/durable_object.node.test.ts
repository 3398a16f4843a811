import { once } from "node:events";
import { request } from "node:http";
import { connect } from "node:net";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { writeLab } from "../lab_folder/input_lab.ts";
import { standIn } from "../mock_oracle.ts";
import { flip, mutantProgram, program, published, ROOT, run, temporaryFolder } from "../support.ts";

/** Compares the default deployment, which uses a Durable Object, with the local oracle. */

const MAX_SUBREQUESTS = 50;
const LARGE = "/v1/labs/zab/expected?seed=7&nodes=5&rounds=300000&proposals=100000";
const folder = temporaryFolder();
const scenarios = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
const RIGHT = program(folder, "right", scenarios);
const WRONG = program(folder, "flipped", scenarios, flip(0x1d));

/**
 * Writes a lab whose outputs differ in field order, which forces the oracle to read each expected
 * file.
 */
function inputLab(name: string, length: number): string {
  const text = `"text":"${"x".repeat(99)}"`;
  const files = Array.from({ length }, (_, n) => [
    [`${n}.in`, `{"n":${n},${text}}`],
    [`${n}.out`, `{${text},"n":${n}}`],
  ]);
  const config = 'input: "*.in"\nexpected: "*.out"\nignore: member order';
  return writeLab(config, Object.fromEntries(files.flat()), name);
}

/** Writes a lab in which only the last of each case's many answers equals its input. */
function answersLab(name: string): string {
  const tests = Array.from({ length: 20 }, (_, n) => {
    const out = Array.from({ length: 60 }, (_, i) => `${n} é ${"x".repeat(40 + i)}`);
    return { in: out.at(-1), out };
  });
  const config = "files: s.json\ncases: tests[]\ninput: in\nexpected: out[]";
  return writeLab(config, { "s.json": JSON.stringify({ tests }) }, name);
}

let deployed: MiniflareOracle;
let local: MiniflareOracle;
let reads = 0;
beforeAll(async () => {
  const labs = await serveLabFolders([
    inputLab("some", 60),
    inputLab("many", 700),
    answersLab("answers"),
  ]);
  const counted = (path: string) => {
    reads++;
    return labs(path);
  };
  deployed = await startOracle({ ...deployedSettings(), labs: counted });
  local = await startOracle({ labs });
});
afterAll(() => Promise.all([deployed.stop(), local.stop()]));

async function job({ url }: Pick<MiniflareOracle, "url">, env: object, ...reports: string[]) {
  const { code, stdout } = await run(
    "bash",
    [join(ROOT, "conformance/examples/post_dumps.sh"), ...reports],
    { env: { ORACLE: url, LAB: "zab", ...env } },
  );
  return { code, log: stdout.replaceAll(url, "ORACLE") };
}

test.each([
  ["passes", { PROGRAM: RIGHT }, 0, "6 passed"],
  ["has a known bug", { PROGRAM: mutantProgram("kv commit-late"), LAB: "kv" }, 1, "commit-late"],
  ["has an unknown fault", { PROGRAM: WRONG }, 1, "0x1d"],
  ["fails a user's lab", { PROGRAM: "sed s/:9,/:2,/", LAB: "some" }, 1, "n is 2, expected 9"],
])("a program that %s gets the same log as from the local oracle", async (_, env, code, words) => {
  const [actual, expected] = await Promise.all([job(deployed, env), job(local, env)]);
  expect(actual).toEqual({ code, log: expect.stringContaining(words) });
  expect(actual).toEqual(expected);
});

test("20 concurrent jobs get the same logs as when run alone", async () => {
  const programs = Array.from({ length: 20 }, (_, i) => (i % 4 === 0 ? WRONG : RIGHT));
  const alone = {
    [RIGHT]: await job(local, { PROGRAM: RIGHT }),
    [WRONG]: await job(local, { PROGRAM: WRONG }),
  };
  expect(await Promise.all(programs.map((PROGRAM) => job(deployed, { PROGRAM })))).toEqual(
    programs.map((command) => alone[command]),
  );
});

/** Runs the curl job on a custom lab, and checks how many files each request reads. */
async function expectFewReads(LAB: string, PROGRAM: string, totals: string) {
  let maxReads = 0;
  const url = await standIn((incoming, response) => {
    const { method, headers } = incoming;
    reads = 0;
    const forwarded = request(deployed.url + incoming.url, { method, headers }, (answer) => {
      maxReads = Math.max(maxReads, reads);
      answer.pipe(response.writeHead(answer.statusCode, answer.headers));
    });
    incoming.pipe(forwarded);
  });
  const { log } = await job({ url }, { LAB, PROGRAM }, `junit=${folder}/report.xml`);
  expect(log).toContain(totals);
  expect(maxReads).toBeGreaterThan(10);
  expect(maxReads).toBeLessThan(MAX_SUBREQUESTS);
}

test("no request reads more files than the free plan allows", async () => {
  await expectFewReads("some", "sed s/x/y/", "60 failed");
});

test.each([
  ["cat", "20 passed"],
  ["sed s/x/y/", "20 failed"],
])("many right answers don't exceed the free plan's file reads: %s", async (program, totals) => {
  await expectFewReads("answers", program, totals);
});

test.each([
  ["cat", "700 passed"],
  ["sed s/x/y/", "700 failed"],
])(
  "no request exceeds the free plan's file reads with 700 inputs: %s",
  { tags: "deep" },
  async (program, totals) => {
    await expectFewReads("many", program, totals);
  },
);

test("large bodies stream through, also compressed or refused", async () => {
  const dump = Buffer.from(await (await fetch(`${deployed.url}${LARGE}&format=dump`)).bytes());
  expect(dump.length).toBeGreaterThan(8_000_000);
  const post = async (path: string, body: Buffer, headers = {}) => {
    const response = await fetch(deployed.url + path, { method: "POST", body, headers });
    const { verdict, code } = await response.json();
    return verdict ?? code;
  };
  const verify = LARGE.replace("expected", "verify");
  expect([
    await post(verify, dump),
    await post(verify, gzipSync(dump), { "Content-Encoding": "gzip" }),
    await post(verify, dump.with(5_000_000, dump[5_000_000] ^ 1)),
    await post("/v1/labs/zab/explain", dump, { "Content-Type": "application/json" }),
    await post("/v1/labs/zap/verify", dump),
  ]).toEqual(["match", "match", "mismatch", "body-too-large", "not-found"]);
});

test("the web UI with custom labs is compressed once on its way through", async () => {
  const response = await fetch(deployed.url, { headers: { Accept: "text/html" } });
  expect(response.headers.get("Content-Encoding")).toBe("gzip");
  expect(await response.text()).toContain('"served":[');
});

test("aborted requests don't block later ones", async () => {
  const long = (seed: number, ops: number) =>
    `/v1/labs/kv/digests?seed=${seed}&ops=${ops}&keys=9&workload=default&from=${ops - 10}`;
  for (const head of [
    `GET ${long(1, 1_000_000)} HTTP/1.1`,
    `GET ${LARGE}&format=dump HTTP/1.1`,
    "POST /v1/labs/zab/suites/auto/verify HTTP/1.1\r\nContent-Length: 9000000\r\nContent-Type: application/json",
  ]) {
    const lost = connect(Number(new URL(deployed.url).port), "127.0.0.1");
    await once(lost, "connect");
    lost.write(`${head}\r\nHost: 127.0.0.1\r\n\r\n`);
    await (await fetch(`${deployed.url}/v1/labs`)).text();
    lost.resetAndDestroy();
  }
  const answers = [deployed, local].map(async ({ url }) => {
    const response = await fetch(url + long(2, 100_000));
    return [response.status, await response.text()];
  });
  const [actual, expected] = await Promise.all(answers);
  expect(actual).toEqual([200, expected[1]]);
});

test("the rate limit tells clients apart", async () => {
  let seed = 0;
  const statusFor = async (address: string) => {
    const path = `/v1/labs/zab/expected?seed=${++seed}&nodes=1&rounds=1&proposals=0`;
    const response = await fetch(deployed.url + path, { headers: { "CF-Connecting-IP": address } });
    await response.text();
    return response.status;
  };
  // Allow extra requests, because the rate limit may reset once during the loop.
  while (seed < 1_000 && (await statusFor("192.0.2.1")) === 200);
  expect(seed).toBeGreaterThan(300);
  expect(seed).toBeLessThan(1_000);
  expect(await statusFor("192.0.2.2")).toBe(200);
});
