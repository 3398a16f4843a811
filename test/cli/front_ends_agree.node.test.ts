import { get } from "node:http";
import { afterAll, beforeAll, expect, test } from "vitest";
import { concatenated } from "../../src/base/bytes.ts";
import { LIMITS } from "../../src/base/limits.ts";
import {
  type ExamConfig,
  examineAndDiagnose,
} from "../../src/cli/examiner/simulated/examine_scenario.ts";
import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { RemoteChecker } from "../../src/cli/oracles/remote_checker.ts";
import { LocalChecker } from "../../src/engine/local_checker.ts";
import { scenarioOfFlags } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { formatScenarioQuery } from "../../src/report/build.ts";
import { scenarioToSubject } from "../../src/report/links/page_url.ts";
import type { Report } from "../../src/report/schema.ts";
import { renderText } from "../../src/report/text.ts";
import { HANDLERS } from "../../src/web/engine/engine.ts";
import { testRows } from "../support/deep.ts";
import { program, published, runCli, script, temporaryFolder } from "./support.ts";

/**
 * The HTTP API, the CLI (with and without an oracle), an exam and the web UI must give the same
 * report, apart from the commands that reproduce it.
 */

let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle();
});
afterAll(() => oracle.stop());

type Comparable = Omit<Report, "reproduce">;

function comparable({ reproduce: _, ...report }: Report): Comparable {
  return report;
}

async function overHttp(scenario: Scenario, dump: Uint8Array): Promise<Report> {
  const url = `${oracle.url}/v1/labs/${scenario.lab.id}/verify?${formatScenarioQuery(scenario)}`;
  const response = await fetch(url, { method: "POST", body: Uint8Array.from(dump) });
  const { answer, cause: _, ...report } = (await response.json()) as Report;
  expect(answer).toBe(renderText(report));
  return report;
}

async function onThePage(scenario: Scenario, dump: Uint8Array): Promise<Report> {
  const given = {
    subject: scenarioToSubject(scenario),
    submission: { dump, sha256: null },
    origin: "",
  };
  const { report } = await HANDLERS.verify(given);
  return report.verdict === "match" ? report : (await HANDLERS.explain(given)).report;
}

async function inAnExam(scenario: Scenario, dump: Uint8Array): Promise<Report> {
  const command = program(temporaryFolder(), "program", [scenario], () => dump);
  const exam: ExamConfig = {
    program: command,
    checker: new LocalChecker(),
    timeoutMilliseconds: 30_000,
    without: [],
  };
  const { report, trouble } = await examineAndDiagnose(exam, { name: "x", scenario });
  if (report === null) throw new Error(trouble?.message);
  return report;
}

async function expectOneReport(scenario: Scenario, dump: Uint8Array): Promise<Comparable> {
  const first = comparable(await new LocalChecker().verify(scenario, dump, { until: "diagnosis" }));
  expect(comparable(await overHttp(scenario, dump))).toEqual(first);
  expect(
    comparable(await new RemoteChecker(oracle.url).verify(scenario, dump, { until: "diagnosis" })),
  ).toEqual(first);
  expect(comparable(await onThePage(scenario, dump))).toEqual(first);
  const exam = comparable(await inAnExam(scenario, dump));
  // An exam tries mutations later, on all cases together, so expect a report without them.
  const withoutChanges = comparable(
    await new LocalChecker().verify(scenario, dump, { until: "bugs" }),
  );
  if (first.verdict !== "match") expect(exam).toEqual(withoutChanges);
  return first;
}

function inserted(dump: Uint8Array, at: number, bytes: readonly number[]): Uint8Array {
  return concatenated([dump.subarray(0, at), Uint8Array.from(bytes), dump.subarray(at)]);
}

test.each([
  { Host: "<script>" },
  { "MF-CF-Blob": "x" },
  { "MF-Original-URL": "x" },
  { "MF-Route-Override": "x" },
])("the header %j doesn't cause a server error", async (headers) => {
  const status = await new Promise((resolve, reject) => {
    const options = { headers: headers as Record<string, string> };
    const request = get(`${oracle.url}/v1/labs`, options, (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    request.on("error", reject);
  });
  expect(status).toBe("Host" in headers ? 400 : 200);
});

const [zab] = LABS;
const A = scenarioOfFlags(zab, "--seed 42 --nodes 3 --rounds 1000 --proposals 5");

test("every report says that a byte was inserted", async () => {
  const report = await expectOneReport(A, inserted(simulate(A), 20, [0]));
  expect(report.alignment?.edits_total).toBe(1);
  expect(report.diagnosis?.findings.filter(({ certainty }) => certainty === "likely")).toEqual([]);
});

// An exam builds a passing case's report without simulating, so it could miss a field.
test.each(LABS)("a passing case of $id has the report that verify gives its hash", async (lab) => {
  const { id, sha256 } = lab.scenarios[0];
  const command = script(temporaryFolder(), "right.sh", `printf ${sha256}`);
  const args = ["--lab", lab.id, "--scenario", id, "--program", command, "--format", "json"];
  const [{ report }] = JSON.parse((await runCli(["exam", ...args])).stdout).cases;
  const verified = await new LocalChecker().verify(published(id, lab.id), sha256, {
    until: "diagnosis",
  });
  expect(report.verdict).toBe("match");
  // Compare entries, so that the order of the fields counts too.
  expect(Object.entries(comparable(report))).toEqual(Object.entries(comparable(verified)));
});

/** Scenarios whose dumps exceed every limit in `BOUNDS` except `kept_submission_bytes`. */
const LARGE = [
  scenarioOfFlags(zab, "--seed 7 --nodes 3 --rounds 40000 --proposals 18000"),
  scenarioOfFlags(LABS[1] ?? zab, "--seed 7 --ops 120000 --keys 90000 --scenario default"),
] as const;

test.each(LARGE)(
  "the dump of $flags is larger than the limit for aligning whole dumps",
  (scenario) => {
    expect(simulate(scenario).length).toBeGreaterThan(LIMITS.ordered_bytes + 100);
  },
);

const BOUNDS = [
  LIMITS.logged_dump_bytes,
  LIMITS.linked_dump_bytes,
  LIMITS.weighed_dump_bytes,
  LIMITS.diagnosed_dump_bytes,
  LIMITS.ordered_bytes,
  LIMITS.kept_submission_bytes,
] as const;

const AROUND = BOUNDS.flatMap((bound) => [-1, 0, 1].map((by) => [bound, by]));
testRows(2, AROUND)(
  "every report agrees on a damaged dump around a limit: %i bytes, and %i more",
  async (bound, by) => {
    const draws = new Draws({ hi: by & 0xff, lo: bound });
    const cutOff = (scenario: Scenario) => {
      const cut = simulate(scenario).slice(0, bound + by);
      cut[draws.below(cut.length)] = draws.below(256);
      return cut;
    };
    const [zabRun, kvRun] = LARGE;
    const at = draws.below(bound - 10);
    if (by === 0) await expectOneReport(zabRun, cutOff(zabRun));
    else await expectOneReport(kvRun, inserted(cutOff(kvRun).subarray(1), at, [7]));
  },
);

testRows(1, LABS)("every report agrees on a small, randomly damaged dump: $id", async (lab) => {
  const draws = new Draws({ hi: 0, lo: LABS.indexOf(lab) });
  const scenario = published("A", lab.id);
  const right = simulate(scenario);
  const at = draws.below(right.length + 1);
  const changed = right.slice();
  changed[draws.below(right.length)] = draws.below(256);
  const damaged = draws.pick([
    right.slice(0, at),
    changed,
    inserted(right, at, [draws.below(256)]),
    concatenated([right.subarray(0, at), right.subarray(at + 3)]),
    inserted(changed, at, [0, 0, 0]),
  ]);
  await expectOneReport(scenario, damaged);
});
