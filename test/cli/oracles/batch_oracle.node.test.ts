import { spawn } from "node:child_process";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { BatchOracle } from "../../../src/cli/oracles/batch_oracle.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import type { Exam } from "../../../src/exam/exam.ts";
import type { Verdicts } from "../../../src/exam/verdict/verdicts_schema.ts";
import {
  BIN,
  flip,
  HASH_OF_A,
  mutantProgram,
  program,
  published,
  runCli,
  script,
  temporaryFolder,
  waitForPid,
  write,
} from "../support.ts";

/**
 * Tests `exam --endpoint` with the real oracle, behind a proxy that counts requests and can alter
 * batch responses.
 */

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle({ hasPage: false });
});
afterAll(() => oracle.stop());

/** Returns a replacement response, or an HTTP error status. */
type Change = (answer: Verdicts) => Verdicts | number;

async function proxy(change: Change = (answer) => answer, route = (path: string) => path) {
  const asked: string[] = [];
  const server = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray());
    const { url = "", headers } = request;
    const name = /labs\/\w+\/([^?]*)/.exec(url)?.[1] ?? url;
    asked.push(name);
    const init = {
      method: "POST",
      body,
      headers: { "Content-Type": `${headers["content-type"]}` },
    };
    const real = await fetch(oracle.url + route(url), init);
    const text = await real.text();
    const answer = name === "verdicts" ? change(JSON.parse(text)) : null;
    const pause = { "Retry-After": answer === 429 ? "60" : "0" };
    if (typeof answer === "number") response.writeHead(answer, pause).end();
    else response.writeHead(real.status).end(answer === null ? text : JSON.stringify(answer));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, asked };
}

async function exam(url: string, command: string, ...options: string[]) {
  const line = ["exam", "--lab", "zab", "--endpoint", url, "--format", "json", ...options];
  const { code, stdout } = await runCli([...line, "--program", command]);
  const report: Exam = JSON.parse(stdout, (key, value) => (key === "seconds" ? null : value));
  return { code, report };
}

const A = published("A");
const SCENARIOS = [..."ABCDEF"].map((id) => published(id));
const correct = () => program(temporaryFolder(), "correct", SCENARIOS);
const wrong = () => program(temporaryFolder(), "wrong", SCENARIOS, flip(0x1d));
const older: Change = () => 404;

test.each([
  ["a correct program", correct, 0],
  ["a wrong program", wrong, 1],
])("%s gets the same JSON from one batch as from single requests", async (_, make, code) => {
  const command = make();
  const [batched, single] = [await proxy(), await proxy(older)];
  const result = await exam(batched.url, command);
  expect([result.code, batched.asked]).toEqual([code, ["verdicts", "verdicts"]]);
  expect(result).toEqual(await exam(single.url, command));
  expect(single.asked.length).toBeGreaterThan(SCENARIOS.length);
});

test.each([
  ["zab none", 0],
  ["zab counter-from-zero", 1],
])("the scenarios of a file are decided in a batch, with digests: %s", async (words, code) => {
  const lines = [1, 2, 3].map((seed) => `--seed ${seed} --nodes 3 --rounds 400 --proposals 2\n`);
  const suite = write(temporaryFolder(), "suite.txt", lines.join(""));
  const { url, asked } = await proxy();
  const result = await exam(url, mutantProgram(words), "--suite", suite, "--require", "digests");
  expect([result.code, asked]).toEqual([code, ["verdicts", "verdicts"]]);
});

test.each([
  ["zab none", 0, 3],
  ["zab counter-from-zero", 1, 2],
])(
  "the auto suite on %s exits with %i after %i requests",
  { tags: "deep" },
  async (words, code, count) => {
    const { url, asked } = await proxy();
    const result = await exam(url, mutantProgram(words), "--suite", "auto");
    expect([result.code, asked.length]).toEqual([code, count]);
  },
);

test("reports have the oracle's version", async () => {
  const { url } = await proxy((response) => ({
    ...response,
    versions: { ...response.versions, engine: "9.9.9" },
  }));
  for (const command of [correct(), wrong()]) {
    const { report } = await exam(url, command, "--scenario", "A");
    const versions = { engine: "9.9.9" };
    expect(report).toMatchObject({ versions, cases: [{ report: { versions } }] });
  }
});

test("an oracle with another specification is asked about each case", async () => {
  const { url, asked } = await proxy((response) => ({
    ...response,
    versions: { ...response.versions, specification: "zab-99" },
  }));
  expect((await exam(url, correct())).code).toBe(0);
  expect(asked).toEqual(["verdicts", ...SCENARIOS.map(() => "verify")]);
});

test("cases that an answer leaves out are sent again", async () => {
  const { url, asked } = await proxy((response) => ({
    ...response,
    verdicts: response.verdicts.slice(0, 4),
  }));
  expect([(await exam(url, correct())).code, asked.length]).toEqual([0, 3]);
});

test("a long suite is sent in parts, and each output must have the oracle's verdict", async () => {
  const { url, asked } = await proxy();
  const hash = (sha256: string) => ({ kind: "given", sha256, isExpected: true }) as const;
  const cases = Array.from({ length: LIMITS.verdict_cases + 1 }, (_, at) => {
    const dump = hash(at === LIMITS.verdict_cases ? "0".repeat(64) : HASH_OF_A);
    return { scenario: A, outputs: { required: "hash", hash: hash(HASH_OF_A), dump } as const };
  });
  const confirmed = await (await BatchOracle.at(url, A.lab))?.confirm(cases);
  expect([confirmed?.indexOf(false), asked.length]).toEqual([LIMITS.verdict_cases, 3]);
});

describe("the oracle decides", () => {
  const withVerdicts =
    (change: (verdicts: Verdicts["verdicts"]) => Verdicts["verdicts"] | number): Change =>
    (answer) => {
      const verdicts = answer.verdicts.length === 0 ? [] : change(answer.verdicts);
      return typeof verdicts === "number" ? verdicts : { ...answer, verdicts };
    };
  const all = (verdict: "match" | "mismatch" | null) =>
    withVerdicts((some) => some.map(() => ({ hash: verdict, dump: verdict, digests: verdict })));
  const toNowhere = (path: string) => (path.includes("/verify") ? "/nowhere" : path);

  test.each<[string, Change]>([
    ["an error", withVerdicts(() => 503)],
    ["no verdicts", withVerdicts(() => [])],
    ["too many verdicts", withVerdicts((some) => [...some, ...some])],
    ["undecided outputs", all(null)],
    ["other verdicts", all("mismatch")],
  ])("so that nothing passes after %s, unless single requests say so", async (_, change) => {
    const failing = await exam((await proxy(change, toNowhere)).url, correct(), "--scenario", "A");
    expect([failing.code, failing.report.cases]).toMatchObject([
      2,
      [{ trouble: { kind: "oracle" } }],
    ]);
    expect((await exam((await proxy(change)).url, correct(), "--scenario", "A")).code).toBe(0);
  });

  test("so that a case which it doesn't confirm gets its report and diagnosis", async () => {
    const command = wrong();
    const { url, asked } = await proxy(all("match"));
    const result = await exam(url, command, "--scenario", "A");
    expect(asked.slice(0, 5)).toEqual(["verdicts", "verdicts", "verify", "verify", "verify"]);
    expect(result).toEqual(await exam((await proxy(older)).url, command, "--scenario", "A"));
  });

  test.each([
    ["an answer", withVerdicts((some) => some), 1],
    ["a busy oracle", withVerdicts(() => 429), 0],
  ])("even after SIGTERM: with %s, the report has the failure", async (_, change, passed) => {
    const folder = temporaryFolder();
    const body = `case "$*" in *--dump*|*--digests*) exit 2;; "${A.flags}") printf ${HASH_OF_A};;
      "${published("B").flags}") printf %064d 0;; *) echo $$ > ${folder}/pid; exec sleep 60;; esac`;
    const options = ["--jobs=1", "--format=json", `--endpoint=${(await proxy(change)).url}`];
    const line = ["exam", "--lab=zab", `--program=${script(folder, "p.sh", body)}`, ...options];
    const child = spawn(process.execPath, [BIN, ...line]);
    const report = json(child.stdout);
    await waitForPid(`${folder}/pid`);
    child.kill("SIGTERM");
    expect(await report).toMatchObject({ totals: { passed, failed: 1 } });
  });

  test("whether a case failed before --fail-fast stops", async () => {
    const { url, asked } = await proxy(
      withVerdicts(() => 503),
      toNowhere,
    );
    const { code, report } = await exam(url, wrong(), "--fail-fast", "--jobs", "1");
    expect([code, report.totals.failed, asked.at(-1)]).toEqual([2, 0, "verify"]);
    const decided = await proxy();
    const stopped = await exam(decided.url, wrong(), "--fail-fast", "--jobs", "1");
    expect([stopped.code, stopped.report.cases.length, decided.asked.length]).toEqual([1, 1, 2]);
  });
});

test("invalid parameters in a batch are refused with a pointer", async () => {
  const body = JSON.stringify({ cases: [{ parameters: { seed: "x" }, hash: HASH_OF_A }] });
  const response = await fetch(`${oracle.url}/v1/labs/zab/verdicts`, { method: "POST", body });
  const { errors } = (await response.json()) as { errors: { pointer: string }[] };
  expect([response.status, errors[0]?.pointer]).toEqual([400, "/cases/0/parameters"]);
});
