import { countDifferences } from "../../base/bytes.ts";
import { allOf } from "../../base/text/plural.ts";
import type { CheckStage, Findings } from "../../diagnose/check/check_submission.ts";
import { findDumpFacts, withStalledProgress } from "../../engine/dump_facts.ts";
import { expected as expectedDump } from "../../engine/expected.ts";
import { verifyWithFindings } from "../../engine/verify.ts";
import { type Expected, runScenarioSync } from "../../labs/expected.ts";
import type { Lab, RunOptions, Scenario } from "../../labs/lab.ts";
import type { CutSwitch, EditedScenario, NewCut } from "../../labs/parts/cut_plan.ts";
import { recipientsIn } from "../../labs/parts/recipients.ts";
import { DEFAULT_EXAMPLE, REGISTRY } from "../../labs/registry.ts";
import type { Subject } from "../../report/links/page_url.ts";
import { describeRun } from "../../report/runs/scenario_messages.ts";
import type { Report } from "../../report/schema.ts";
import { findOtherMatches } from "./other_matches.ts";
import type {
  BugRunInput,
  ExplainResult,
  ProgressCallback,
  RunInput,
  SubmittedInput,
  VerifyResult,
} from "./protocol.ts";
import { recogniseRun } from "./recognised_run.ts";
import { sidesOf } from "./sides.ts";
import { loadLabById, scenarioOfRun, scenarioOfSubject } from "./subject.ts";
import { labSummary, suiteSummary } from "./summaries.ts";

interface VerifyInput extends RunInput {
  readonly submission: SubmittedInput;
  /** The oracle's URL, for commands and links; null on localhost. */
  readonly origin: string | null;
}

type CutsInput = RunInput & { readonly unplugged: string | null };

/** Caches the last expected dump, which the diagnosis needs again after the verdict. */
let lastExpected: { readonly key: string; readonly expected: Expected } | null = null;

async function expectedOf(subject: Subject): Promise<Expected> {
  const scenario = await scenarioOfSubject(subject);
  // Key a listed scenario by its id even if given as flags, so confirming a guess reuses the
  // findings.
  const key = JSON.stringify([subject.lab, scenario.listed?.id ?? scenario.query, scenario.after]);
  if (lastExpected?.key === key) return lastExpected.expected;
  const expected = await expectedDump(scenario);
  lastExpected = { key, expected };
  return expected;
}

/** The last submission's findings, which the diagnosis reuses after the verdict is shown. */
let lastFindings: Findings | null = null;

async function verifyUntil(
  { subject, submission: { dump, sha256 }, origin }: VerifyInput,
  until: CheckStage,
) {
  const expected = await expectedOf(subject);
  const context = { registry: REGISTRY, until, origin, earlier: lastFindings };
  const result = await verifyWithFindings(expected, dump ?? sha256 ?? "", context);
  lastFindings = result.findings;
  return result;
}

/**
 * Stops the report from presenting a cause as the only possible one. Used when the program's other
 * dumps contradict it.
 */
function withoutSureCause(report: Report): Report {
  const { diagnosis } = report;
  if (diagnosis === null) return report;
  const shared = { ...diagnosis.shared, classes: Math.max(2, diagnosis.shared.classes) };
  return { ...report, diagnosis: { ...diagnosis, shared } };
}

/** Aligns a dump with the expected one, for the hex view; null if they are too large to show. */
async function alignSides(expected: Expected, other: Uint8Array): Promise<VerifyResult["sides"]> {
  const context = { registry: REGISTRY, until: "alignment" } as const;
  const { alignment } = (await verifyWithFindings(expected, other, context)).findings;
  return sidesOf(expected.scenario.lab.field_map, expected.dump, other, alignment);
}

/** Wraps a handler so that its module loads on the first call. */
function lazyHandler<G, R>(load: () => Promise<(input: G, onProgress: ProgressCallback) => R>) {
  return async (input: G, onProgress: ProgressCallback = () => {}) =>
    (await load())(input, onProgress);
}

/** The engine's jobs, by name. Modules that a dump's verdict doesn't need are loaded on demand. */
export const HANDLERS = {
  lab: async ({ lab, hasUnlisted }: { readonly lab: string; readonly hasUnlisted?: boolean }) =>
    labSummary(await loadLabById(lab), hasUnlisted),

  hash_of_run: lazyHandler(async () => (await import("./run_hash.ts")).hashOfRun),

  hash_of_flags: lazyHandler(async () => (await import("./run_hash.ts")).hashOfFlags),

  resolve_paste: lazyHandler(async () => (await import("./resolve_paste.ts")).resolvePaste),

  recognise: recogniseRun,

  dump_set: lazyHandler(async () => (await import("./dump_set.ts")).recogniseDumpSet),

  recognise_served: lazyHandler(async () => (await import("./served_labs.ts")).recogniseServedRun),

  served_set: lazyHandler(async () => (await import("./served_labs.ts")).recogniseServedSet),

  verify_served: lazyHandler(async () => (await import("./served_labs.ts")).verifyServedRun),

  hides_bytes: lazyHandler(async () => (await import("./served_labs.ts")).hidesCaseBytes),

  async served_bytes({ report, bytes }: { readonly report: Report; readonly bytes: Uint8Array }) {
    const { compareWithAnswer } = await import("./served_labs.ts");
    const { findings, layout, ignored } = await compareWithAnswer(report, bytes);
    return (await import("./compare_files.ts")).sidesOfFindings(findings, layout, report, ignored);
  },

  /** Builds the report without a diagnosis, which is slower. */
  async verify(input: VerifyInput): Promise<VerifyResult> {
    const { report, findings } = await verifyUntil(input, "alignment");
    const { expected, alignment } = findings;
    const map = expected.scenario.lab.field_map;
    const sides = sidesOf(map, expected.dump, input.submission.dump, alignment);
    const run = describeRun(expected.scenario);
    return { report, run, sides, expected: expected.dump };
  },

  /** Builds the report with a diagnosis. `beside` lists the other dumps, encoded as in a link. */
  async explain(input: VerifyInput & { readonly beside?: string | null }): Promise<ExplainResult> {
    let exam = null;
    if (input.beside) {
      const { diagnoseDumpSet } = await import("./exam_of_set.ts");
      const { expected, submission } = (await verifyUntil(input, "alignment")).findings;
      exam = await diagnoseDumpSet(expected.scenario, submission.sha256, input.beside);
    }
    const { report, findings, rebuilt } = await verifyUntil(
      input,
      exam?.diagnosis ? "alignment" : "diagnosis",
    );
    const runs = exam ?? { passed: [], failed: [] };
    const weighInSet = (alone: Report) =>
      withStalledProgress(alone, findings.expected.scenario, runs);
    if (exam?.diagnosis) {
      const dumpSetNote = `Assay assumes that one program wrote ${allOf(exam.dumps, "dumps")}, and diagnosed them together.`;
      const { expected, submission } = findings;
      const facts = await findDumpFacts(expected, submission, exam.causes, { registry: REGISTRY });
      return {
        report: await weighInSet({ ...report, ...facts.fields, diagnosis: exam.diagnosis }),
        sides: facts.rebuilt && (await alignSides(expected, facts.rebuilt)),
        otherMatches: [],
        dumpSetNote,
      };
    }
    const otherMatches = await findOtherMatches(findings, input.submission.dump);
    const sides = rebuilt && (await alignSides(findings.expected, rebuilt));
    if (exam === null) return { report, sides, otherMatches, dumpSetNote: null };
    const dumpSetNote = `Assay found no single bug that reproduces ${allOf(exam.dumps, "dumps")}, so it diagnosed this dump separately.`;
    return { report: await weighInSet(withoutSureCause(report)), sides, otherMatches, dumpSetNote };
  },

  events: lazyHandler(async () => (await import("./run_log_report.ts")).reportEventLog),

  digests: lazyHandler(async () => (await import("./run_log_report.ts")).reportDigests),

  are_events_right: lazyHandler(async () => (await import("./run_log_report.ts")).areEventsCorrect),

  /** Generates a wrong dump for the scenario by injecting a known bug. */
  async example({ subject }: RunInput) {
    const { scenario, dump } = await expectedOf(subject);
    const run = (options: RunOptions) => runScenarioSync(scenario, options).dump();
    const { lab, example, bug } = DEFAULT_EXAMPLE;
    const isFirst = subject.lab === lab && subject.scenario === example;
    return isFirst ? run({ bugs: [{ bug, variant: 0 }] }) : wrongDumpOf(scenario.lab, dump, run);
  },

  compare: lazyHandler(async () => (await import("./compare_files.ts")).compareDroppedFiles),

  group: lazyHandler(async () => (await import("./group_files.ts")).groupFiles),

  folders: lazyHandler(async () => (await import("./dropped_folders.ts")).compareDroppedFolders),

  folder_dump: lazyHandler(async () => (await import("./served_labs.ts")).readDroppedFolder),

  expects_folder: lazyHandler(async () => (await import("./served_labs.ts")).expectsFolderInRun),

  layout_fits: lazyHandler(async () => (await import("./layout_fit.ts")).doesLayoutFit),

  async timeline(input: BugRunInput) {
    const { timelineOf } = await import("../model/explore/timeline.ts");
    return timelineOf(await scenarioOfRun(input, "simulated"));
  },

  departure: lazyHandler(async () => (await import("./bug_comparison.ts")).compareWithBug),

  compared_step: lazyHandler(async () => (await import("./bug_comparison.ts")).compareStep),

  diagram: lazyHandler(async () => (await import("./diagram.ts")).diagramAround),

  /**
   * Returns a scenario's network cuts, what can be cut (nodes or links), the recipients of client
   * requests, and its command line.
   */
  async cuts({ subject, unplugged }: CutsInput) {
    const scenario = await scenarioOfSubject(subject);
    const { cuts } = scenario.lab;
    return {
      planned: cuts?.cutsIn({ ...scenario, unplugged }) ?? [],
      of: cuts?.of ?? null,
      recipients: recipientsIn(scenario),
      parameters: Object.fromEntries(scenario.query),
      command: scenario.command,
    };
  },

  /** Adds a cut that drops all messages to a node. */
  async silenced({ subject, unplugged, ...added }: CutsInput & NewCut) {
    const scenario = await scenarioOfSubject(subject);
    const { cuts } = scenario.lab;
    return validateRecut(scenario, cuts?.silenced?.({ ...scenario, unplugged }, added));
  },

  /** Disconnects or reconnects a node or link. */
  async switched({ subject, unplugged, change }: CutsInput & { readonly change: CutSwitch }) {
    const scenario = await scenarioOfSubject(subject);
    const { cuts } = scenario.lab;
    return validateRecut(scenario, cuts?.switched({ ...scenario, unplugged }, change));
  },

  /** Describes the run's events, starting at step `from`. */
  async story({ subject, from }: RunInput & { readonly from: number }) {
    const { storyOf } = await import("./story.ts");
    return storyOf(await scenarioOfSubject(subject), from);
  },

  async episodes({ subject }: RunInput) {
    const scenario = await scenarioOfSubject(subject);
    const { episodesOf } = await import("../../labs/trace/episodes.ts");
    return episodesOf(scenario);
  },

  /** Aligns the expected dump with a buggy one. `sides` is null if they are too large to show. */
  async dumps({ subject, bug }: BugRunInput) {
    const expected = await expectedOf(subject);
    const other = runScenarioSync(await scenarioOfRun({ subject, bug }, "scenario")).dump();
    return { sides: await alignSides(expected, other) };
  },

  async expected_dump({ subject }: RunInput) {
    const { scenario, dump } = await expectedOf(subject);
    return { sides: sidesOf(scenario.lab.field_map, dump, null, null) };
  },

  async suites({ lab: id }: { readonly lab: string }) {
    const lab = await loadLabById(id);
    return Promise.all(lab.suites.map((suite) => suiteSummary(lab, suite)));
  },
};

/** Validates and normalises a scenario with edited cuts. Throws if the lab rejects them. */
function validateRecut({ lab }: Scenario, recut: EditedScenario | undefined): EditedScenario {
  if (recut === undefined) throw new Error(`${lab.id} doesn't support network cuts`);
  const { query } = lab.scenario(new Map(Object.entries(recut.parameters)));
  return { ...recut, parameters: Object.fromEntries(query) };
}

/**
 * Makes a wrong dump for the example, using the known protocol bug that changes the fewest bytes.
 * Flips one bit if no such bug affects the scenario.
 */
function wrongDumpOf(
  lab: Lab,
  dump: Uint8Array,
  run: (options: RunOptions) => Uint8Array,
): Uint8Array {
  let best: { bytes: Uint8Array; score: number } | null = null;
  for (const { id, kind } of lab.bugs) {
    if (kind !== "protocol") continue;
    const bytes = run({ bugs: [{ bug: id, variant: 0 }] });
    // A missing or extra byte counts twice.
    const score = countDifferences(bytes, dump) + Math.abs(bytes.length - dump.length);
    if (score > 0 && (best === null || score < best.score)) best = { bytes, score };
  }
  if (best !== null) return best.bytes;
  const bytes = dump.slice();
  const middle = bytes.length >> 1;
  bytes[middle] = (bytes[middle] as number) ^ 1;
  return bytes;
}
