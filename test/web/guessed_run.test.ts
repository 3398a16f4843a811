import { expect, test } from "vitest";
import { sampleOf } from "../../scripts/support/sample.ts";
import { sha256Hex } from "../../src/base/sha256.ts";
import { utf8Bytes } from "../../src/base/utf8_bytes.ts";
import { wholeRun } from "../../src/diagnose/digests/digests_comparator.ts";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { tryScenario } from "../../src/labs/define.ts";
import { computeDigests } from "../../src/labs/digests/digests.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { confirmsGuess } from "../../src/report/dump/confirm_guess.ts";
import { withGuess } from "../../src/report/dump/guessed_report.ts";
import { renderText } from "../../src/report/text.ts";
import { HANDLERS } from "../../src/web/engine/engine.ts";
import { recogniseRun } from "../../src/web/engine/recognised_run.ts";
import { runStatusOf, runStatusOfDump } from "../../src/web/model/unknown_run.ts";
import { dumpWith } from "../support/bugs.ts";

/** Checks that no correct output of a published scenario with one changed flag is blamed. */

const NO_INPUT = { dump: null, sha256: null, runLog: null };

/** Each published scenario with one number changed, or with one other flag left out. */
function listChangedRuns(lab: Lab): Scenario[] {
  const changesOf = (text: string) =>
    /^\d+$/.test(text) ? [+text + 1, +text - 1, +text * 2, +text >> 1].map(String) : [null];
  return lab.scenarios.flatMap(({ parameters }) =>
    Object.entries(parameters).flatMap(([name, text]) =>
      changesOf(text).flatMap((changed) => {
        const entries = Object.entries({ ...parameters, [name]: changed });
        return tryScenario(lab, new Map(entries.filter(([, value]) => value !== null))) ?? [];
      }),
    ),
  );
}

/** Each function lists what Assay wrongly claims about a run's correct output. */
const FALSE_CLAIMS = {
  dump: (run: Scenario) => checkDump(dumpWith(run), null),
  hash: async (run: Scenario) => checkDump(null, await sha256Hex(dumpWith(run))),
  events: (run: Scenario) =>
    checkLog(run, "events", [...streamEventLog(run, wholeRun(run))].join("")),
  async digests(run: Scenario) {
    const digests = await Array.fromAsync(computeDigests(run, wholeRun(run)));
    const lines = digests.map(({ step, sha256 }) => `${step} ${sha256}\n`);
    return checkLog(run, "digests", lines.join(""));
  },
};

async function checkDump(dump: Uint8Array | null, sha256: string | null): Promise<string[]> {
  const recognised = await recogniseRun({ ...NO_INPUT, dump, sha256 });
  if (recognised === null || recognised.subject.scenario === null) return [];
  const { subject, others = [], healed } = recognised;
  const explained = await HANDLERS.explain({ subject, submission: { dump, sha256 }, origin: null });
  const report = withGuess(explained.report, { others, healed });
  if (report.verdict === "match") return [];
  const isShown = runStatusOfDump(recognised, report, false) === "known";
  const causes = renderText(report).match(/^ {2}(cause|or|fix|check) .*/gm) ?? [];
  return [...(isShown ? [report.verdict] : []), ...causes];
}

async function checkLog(run: Scenario, of: "events" | "digests", text: string): Promise<string[]> {
  const runLog = utf8Bytes(text);
  const recognised = await recogniseRun({ ...NO_INPUT, runLog: { of, runLog } });
  if (recognised === null) return [];
  const { subject } = recognised;
  if (subject.lab !== run.lab.id) return [`recognised as ${subject.lab}`];
  if (subject.scenario === null) return [];
  const reported = await HANDLERS[of]({ subject, runLog, diagnoses: true });
  const isConfirmed = confirmsGuess({ verdict: reported.verdict, causes: reported.answer.causes });
  const isShown = runStatusOf(recognised, isConfirmed, false) === "known";
  return isShown && reported.verdict !== "match" ? [reported.verdict] : [];
}

const RUNS = LABS.flatMap(listChangedRuns);

for (const [output, listFalseClaims] of Object.entries(FALSE_CLAIMS)) {
  for (const [count, tags] of [
    [3, "integration"],
    [25, "deep"],
  ] as const) {
    test(`correct ${output} of ${count} unlisted runs: no bug is named, and no verdict fails`, {
      tags,
    }, async () => {
      for (const run of sampleOf(RUNS, count))
        expect(await listFalseClaims(run), run.command).toEqual([]);
    });
  }
}
