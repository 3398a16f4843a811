import { expect, test } from "vitest";
import { checkSubmission } from "../../../src/diagnose/check/check_submission.ts";
import { buildDumpSubmission } from "../../../src/diagnose/check/submission.ts";
import { recogniseDump } from "../../../src/diagnose/recognition/recognise.ts";
import { scenarioById } from "../../../src/labs/define.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { buildReport } from "../../../src/report/build.ts";
import { withGuess } from "../../../src/report/dump/guessed_report.ts";
import type { RecognisedSubject } from "../../../src/web/engine/protocol.ts";
import { prefilledDraft, runStatusOfDump } from "../../../src/web/model/unknown_run.ts";
import { dumpWith } from "../../support/bugs.ts";
import { changedDump } from "../../support/changed_dump.ts";
import { expectedOf } from "../../support/diagnoses.ts";
import { published } from "../../support/scenarios.ts";

async function checked(dump: Uint8Array, until: "bugs" | "diagnosis" = "bugs") {
  const recognition = await recogniseDump(dump, REGISTRY);
  if (recognition === null) throw new Error("not recognised");
  const { lab: _, scenario, others: __, ...rest } = recognition;
  const subject = { lab: "raft", scenario: scenario?.id ?? null, parameters: {}, after: null };
  const recognised: RecognisedSubject = { ...rest, subject, parseError: null, possible: [] };
  if (scenario === null) return { recognised, report: null, early: null };
  const expected = await expectedOf(scenarioById(raft, scenario.id));
  const findings = await checkSubmission(
    expected,
    await buildDumpSubmission(expected, dump),
    until,
    REGISTRY,
  );
  const named = buildReport(findings, await computeVersions(raft), "http://localhost");
  const early = withGuess({ ...named, diagnosis: null }, { others: [] });
  return { recognised, named, report: withGuess(named, { others: [] }), early };
}

const own = (parameters: Record<string, string>) =>
  raft.scenario(new Map(Object.entries(parameters)));

test("the expected dump of an unknown run is never called wrong, not even during the search for causes", {
  tags: "integration",
}, async () => {
  const run = own({ seed: "5", nodes: "5", rounds: "1200", proposals: "8" });
  const { named, report, early, recognised } = await checked(dumpWith(run));
  expect(runStatusOfDump(recognised, early, true)).toBe("sought");
  expect(runStatusOfDump(recognised, report, false)).toBe("asked");
  const { selected, hints } = prefilledDraft("raft", recognised);
  expect([selected.parameters, hints]).toEqual([{ nodes: "5" }, { proposals: "8 or more" }]);
  // The user has confirmed the scenario.
  expect(runStatusOfDump(null, named, false)).toBe("known");
});

test("a correct dump of another seed isn't called wrong just because a bug reproduces it in a listed scenario", {
  tags: "deep",
}, async () => {
  const runs = ["1", "2", "777"].map((seed) =>
    own({ seed, nodes: "3", rounds: "1000", proposals: "5" }),
  );
  const all = await Promise.all(runs.map((run) => checked(dumpWith(run))));
  const fitting = all.filter(({ recognised }) => recognised.is_fitting);
  expect(fitting.length).toBeGreaterThan(0);
  for (const { recognised, report } of fitting)
    expect(runStatusOfDump(recognised, report, false)).toBe("asked");
});

test("a mutation's dump is called wrong if no correct run could produce it", async () => {
  const dump = await changedDump(scenarioById(raft, "K03"), "layout", /commit_index/);
  const { recognised, report } = await checked(dump, "diagnosis");
  expect(recognised).toMatchObject({ is_fitting: true, subject: { scenario: "K03" } });
  expect(runStatusOfDump(recognised, report, false)).toBe("known");
});

test("the web UI asks for the parameters at once if a dump fits no known scenario", async () => {
  const run = own({ seed: "2024", nodes: "4", rounds: "900", proposals: "30" });
  const { recognised } = await checked(dumpWith(run));
  expect(runStatusOfDump(recognised, null, false)).toBe("asked");
  expect(runStatusOfDump("unknown", null, false)).toBe("asked");
});

test.each([
  ["payload-two-digits", "known"],
  ["heartbeat-no-commit", "asked"],
])(
  "a known bug is called wrong at once only if no run writes its dump: %s",
  async (bug, status) => {
    const { report, recognised } = await checked(
      dumpWith(published(raft, "B"), { bug, variant: 0 }),
    );
    expect(runStatusOfDump(recognised, report, false)).toBe(status);
  },
);

test("an impossible dump of an unknown run gets no cause from a known scenario", {
  tags: "deep",
}, async () => {
  const run = own({ seed: "3", nodes: "5", rounds: "700", proposals: "15" });
  const { report, recognised } = await checked(
    dumpWith(run, { bug: "payload-two-digits", variant: 0 }),
  );
  expect(report?.violations.map(({ invariant }) => invariant)).toContain("payload-is-command");
  expect(runStatusOfDump(recognised, report, false)).toBe("asked");
});

test("a wrong dump of an unlisted run gets a question, not a verdict", async () => {
  const cuts = [0, 1, 2].flatMap((node) =>
    [0, 1, 2, 3, 4]
      .filter((other) => other !== node)
      .flatMap((other) => [
        [node, other],
        [other, node],
      ])
      .map((link) => [60 + node * 140, 200 + node * 140, ...link]),
  );
  const run = own({ seed: "77", nodes: "5", rounds: "600", proposals: "60", outage: `${cuts}` });
  const unlike = await checked(dumpWith(run, { bug: "vote-ignores-voted-for", variant: 0 }));
  expect(runStatusOfDump(unlike.recognised, unlike.report, false)).toBe("asked");
});
