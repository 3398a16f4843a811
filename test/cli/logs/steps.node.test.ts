import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "vitest";
import { bisect } from "../../../src/engine/bisect.ts";
import { verifyDigests } from "../../../src/engine/verify_digests.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { renderBisectResponse } from "../../../src/report/runs/bisect_response.ts";
import { renderDigestsReport } from "../../../src/report/runs/digests_report.ts";
import { createProgramFactory } from "../../support/sample_programs.ts";
import { servePrograms } from "../served_programs.ts";
import { BIN_COMMAND, runCli, temporaryFolder, write } from "../support.ts";
import { buildLog, collectLog, writeScript } from "./command_logs.ts";
import { expectPinned } from "./pinned.ts";
import { CORRECT, MISLEADING } from "./programs.ts";

/** Pins the logs that locate a first wrong step: events, bisections and digests. */

const zabs = await createProgramFactory(zab);

const A = scenarioById(zab, "A");

const origin = "http://127.0.0.1:8787";

async function collectProgramLog({ title, run }, command: string) {
  const cwd = await servePrograms({ port: (line) => run(line, ["dump", "events"]) });
  return collectLog(title, `${command} --lab zab --program ./port`, cwd);
}

/** Lists the digests of scenario A, for a program with these known bugs. */
function listDigests(ids: string[], stride = 1) {
  const options = { bugs: ids.map((bug) => ({ bug, variant: 0 })) };
  return Array.fromAsync(computeDigests(A, { from: 0, until: A.steps, stride }, { options }));
}

const SILENT_PROPOSALS = {
  title: "The protocol is correct, but the event log omits proposals.",
  run: (line: string, outputs) => ({
    stdout: CORRECT.zab.run(line, outputs).stdout.replace(/^.*"kind":"injected".*\n/gm, ""),
  }),
};

test("the logs of assay events match events.txt", async () => {
  await expectPinned("events", [
    await collectProgramLog(zabs.build(["counter-from-zero"]), "events --scenario A --details"),
    await collectProgramLog(zabs.build(["heartbeat-no-reset"]), "events --scenario C"),
    await collectProgramLog(zabs.build(["vigna-constant"]), "events --scenario A"),
    await collectProgramLog(MISLEADING.staleEpoch, "events --scenario A"),
    await collectProgramLog(SILENT_PROPOSALS, "events --scenario A --details"),
  ]);
});

/** Simulates an account that earns 3% in each of 6 steps. The state is its statement so far. */
function buildBank(round: (cents: number) => number) {
  const rows = [];
  for (let month = 0, cents = 10_000; month < 6; month++) {
    cents += round(cents * 0.03);
    rows.push(`month ${month}: balance ${cents}\n`);
  }
  const stateAfter = (step: number) => rows.slice(0, step + 1).join("");
  const digests = rows.map((_, i) => `${i} ${hash("sha256", stateAfter(i))}\n`);
  return (line: string) => {
    if (line.endsWith("--digests")) return { stdout: digests.join("") };
    return { stdout: stateAfter(Number(/--dump-after (\d+)/.exec(line)?.[1] ?? rows.length)) };
  };
}

async function collectBankLog(mistake: string, port: ReturnType<typeof buildBank>) {
  const cwd = await servePrograms({ reference: buildBank(Math.round), port });
  mkdirSync(join(cwd, "bank"));
  write(cwd, "bank/cases.tsv", "--months 6\thalf-year\n");
  await runCli(["record", "--lab=./bank", "--program=./reference"], { cwd });
  const command = "bisect --lab ./bank --scenario half-year --program ./port";
  return collectLog(mistake, `${command} --reference ./reference`, cwd);
}

test("the logs of assay bisect match bisect.txt", async () => {
  const cwd = temporaryFolder();
  writeScript(cwd, "port", `exec ${BIN_COMMAND} mutant zab current-on-newepoch "$@"`);
  await expectPinned("bisect", [
    await collectLog(
      zabs.describe(["current-on-newepoch"]),
      "bisect --scenario A --lab zab --program ./port",
      cwd,
    ),
    await collectProgramLog(zabs.build(["counter-from-zero"]), "bisect --scenario A"),
    await collectBankLog("Interest is truncated instead of rounded.", buildBank(Math.trunc)),
  ]);
});

test("the oracle's responses to a bisection match oracle_bisect.txt", async () => {
  const mistake = zabs.describe(["counter-from-zero"]);
  const digests = await listDigests(["counter-from-zero"]);
  const known = [];
  const send = () => bisect(A, known, "digest", { origin });
  const first = await send();
  let last = first;
  while (last.next !== null) {
    known.push(digests[last.next.step]);
    last = await send();
  }
  await expectPinned("oracle_bisect", [
    buildLog(mistake, "/bisect, first request", renderBisectResponse(A, first)),
    buildLog(mistake, "/bisect, last request, details=1", renderBisectResponse(A, last, true)),
  ]);
});

async function collectDigestsLog(mistake: string, digests, stride = 1) {
  const lines = digests.map(({ step, sha256 }) => `${step} ${sha256}\n`).join("");
  const range = { from: 0, until: A.steps, stride };
  const feed = (push) => push(Buffer.from(lines));
  const report = await verifyDigests(A, range, feed, { origin, diagnoses: true });
  const request = `/digests/verify, stride=${stride}, details=1`;
  return buildLog(mistake, request, renderDigestsReport(A, report, true));
}

/** No one cause reproduces every line, but the first bug does until the next takes effect. */
const TWO_BUGS = ["delay-by-tick", "counter-from-zero"];

test("the oracle's reports on digests match oracle_digests.txt", async () => {
  const fromOne = (await listDigests([])).map(({ step, sha256 }) => ({ step: step + 1, sha256 }));
  await expectPinned("oracle_digests", [
    await collectDigestsLog("The digests are numbered from 1.", fromOne),
    await collectDigestsLog(
      zabs.describe(["counter-from-zero"]),
      await listDigests(["counter-from-zero"], 50),
      50,
    ),
    await collectDigestsLog(zabs.describe(TWO_BUGS), await listDigests(TWO_BUGS)),
  ]);
});
