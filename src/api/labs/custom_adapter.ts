import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { release } from "../../base/memory.ts";
import { describeCases } from "../../custom_labs/cases/case_name.ts";
import type { CustomCase } from "../../custom_labs/cases/read_cases.ts";
import { describeUnrecordedCases } from "../../custom_labs/cases/unrecorded_cases.ts";
import { customLabVersions } from "../../custom_labs/check/check_custom.ts";
import { caseUrl, checkServed, formatServedCommand } from "../../custom_labs/check/check_served.ts";
import {
  type CustomLab,
  createAnnotator,
  customCase,
  readGoldenDigests,
  readGoldenDump,
} from "../../custom_labs/custom_lab.ts";
import { LabFileError, type ServedLab } from "../../custom_labs/lab_files.ts";
import { caseOfParameters, parameterNames } from "../../custom_labs/served/case_parameters.ts";
import { type LabWithSource, withSource } from "../../custom_labs/served/lab_source.ts";
import { DigestsComparator } from "../../diagnose/digests/digests_comparator.ts";
import { recordedDigests } from "../../diagnose/digests/expected_digests.ts";
import { runComparator } from "../../diagnose/digests/feed.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Registry } from "../../labs/lab_entry.ts";
import { SCHEMA_VERSION } from "../../labs/version.ts";
import {
  comparisonFields,
  customDigestsText,
  type DigestsReport,
  partFilter,
  partQuery,
} from "../../report/runs/digests_report.ts";
import { postCommand } from "../../report/text_parts/curl_command.ts";
import { chooseFileName } from "../../report/text_parts/printed_files.ts";
import { createLinesFeed } from "../bodies/lines_body.ts";
import { extractCustomLabHash } from "../bodies/submission_body.ts";
import type { RequestRunContext } from "../capacity/request_run_context.ts";
import type { AppContext } from "../http/app_env.ts";
import { respondWithEtag } from "../http/conditional.ts";
import { openServedLab } from "../http/custom_labs.ts";
import { originOf } from "../http/origin.ts";
import { findOrThrow } from "../http/path_parameter.ts";
import { resolveStepRange } from "../http/range.ts";
import { LARGE_BODY } from "../http/respond.ts";
import {
  customLabDocument,
  customLabSummary,
  customScenarios,
  customSuites,
  summarizeCustomLab,
} from "./custom_documents.ts";
import type { ScenarioDocument } from "./documents.ts";
import { withJoinedAnswers } from "./joined_answers.ts";
import type { LabAdapter, RunAdapter } from "./lab_adapter.ts";

/** Builds the custom labs' entries for `GET /v1/labs`. An invalid lab's summary shows its error. */
export function customLabSummaries(c: AppContext, served: readonly ServedLab[]) {
  return Promise.all(
    served.map(async (servedLab) => {
      try {
        return customLabSummary(await openServedLab(c, servedLab));
      } catch (error) {
        if (!(error instanceof LabFileError)) throw error;
        return summarizeCustomLab(servedLab.id, `Can't be used: ${error.message}`, []);
      }
    }),
  );
}

/** Awaits `work`, and converts a LabFileError to a Problem. */
export function withLabFileProblems<T>(id: string, work: Promise<T>): Promise<T> {
  return work.catch((error) => {
    if (!(error instanceof LabFileError)) throw error;
    throw new Problem("lab-file", [{ detail: `${id}/${error.message}` }]);
  });
}

/** Opens a custom lab, with the server's lower limit on layout steps. */
export async function openLabAdapter(
  c: AppContext,
  registry: Registry,
  served: ServedLab,
): Promise<LabWithSource> {
  const lab = await withLabFileProblems(served.id, openServedLab(c, served));
  const layout = lab.layout && { ...lab.layout, max_steps: LIMITS.served_layout_steps };
  return withLabFileProblems(lab.id, withSource({ ...lab, layout }, registry));
}

/** Makes the request wait for memory before each dump that it reads from the lab. */
export function withReservedDumps(
  lab: LabWithSource,
  runContext: RequestRunContext,
): LabWithSource {
  const { files } = lab;
  const readSized = withJoinedAnswers(
    (path, size) => runContext.loadFile(size, () => files.read(path)),
    lab.cases,
  );
  return { ...lab, files: { ...files, readSized } };
}

/** Creates the per-request adapter for a custom lab. */
export async function adaptCustomLab(
  c: AppContext,
  registry: Registry,
  served: ServedLab,
  runContext: RequestRunContext,
): Promise<LabAdapter> {
  const { id } = served;
  const lab = withReservedDumps(await openLabAdapter(c, registry, served), runContext);
  return {
    id,
    simulation: null,
    customLab: lab,
    withCaching: (facts, make) => withCaching(c, lab, facts, make),
    document: async () => customLabDocument(lab),
    scenarios: () => allScenarios(lab),
    scenario: async (name) =>
      findOrThrow(customScenarios(lab), name, "id", `${id} has no recorded scenario`),
    suites: async () => customSuites(lab),
    suite: async (name) => ({
      summary: findOrThrow(customSuites(lab), name, "suite", `${id} has no suite`),
      scenarios: await allScenarios(lab),
    }),
    flagsOf: (name) => customCase(lab, name).flags,
    parameters: () => [...new Set(["scenario", "after", ...parameterNames(lab)])],
    resolveRun: async (parameters, missing) =>
      customRun(c, lab, caseOf(lab, parameters, missing), runContext),
  };
}

/**
 * Lists the scenarios. Throws a Problem if any case is unrecorded, so that a CI job can't pass by
 * skipping it.
 */
async function allScenarios(lab: CustomLab): Promise<ScenarioDocument[]> {
  const issue = await describeUnrecordedCases(lab);
  if (issue === null) return customScenarios(lab);
  const detail = `${lab.id}/${issue}`;
  throw new Problem("lab-file", [{ detail }]);
}

function caseOf(
  lab: LabWithSource,
  parameters: ReadonlyMap<string, string>,
  missing: string,
): CustomCase {
  if (parameters.has("after")) {
    const detail = `${lab.id} has only final dumps, so it doesn't support after=`;
    throw new Problem("needs-simulation", [{ parameter: "after", detail }]);
  }
  if ([...parameters.keys()].some((name) => name !== "scenario")) {
    const testCase = caseOfParameters(lab, parameters);
    if (testCase !== null) return testCase;
    const detail = `no case of ${lab.id} has these parameters; see /v1/labs/${lab.id}/scenarios for the recorded cases`;
    throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
  }
  const name = parameters.get("scenario");
  if (name !== undefined) return customCase(lab, name);
  const [only, ...others] = lab.cases;
  if (only !== undefined && others.length === 0) return only;
  const detail = `${missing}; set scenario to one of ${describeCases(lab.cases)}`;
  throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
}

/** Adds an ETag and `no-cache`, because recording the lab again may change the response. */
function withCaching(
  c: AppContext,
  lab: CustomLab,
  facts: readonly unknown[],
  make: () => Promise<Response>,
): Promise<Response> {
  const all = [lab.id, JSON.stringify([facts, customLabVersions(lab)])];
  return respondWithEtag(c, all, { "Cache-Control": "no-cache" }, make);
}

function customRun(
  c: AppContext,
  lab: CustomLab,
  testCase: CustomCase,
  runContext: RequestRunContext,
): RunAdapter {
  const { id, ignored, namedFiles: named } = lab;
  const command = formatServedCommand(testCase, named);
  const served = { origin: originOf(c.req.url), lab, testCase };
  const dump = async () => {
    const expected = await withLabFileProblems(id, readGoldenDump(lab, testCase));
    // Free a large dump when the request ends. A small one isn't streamed, so the response may
    // still be using it.
    if (expected.dump.length > LARGE_BODY) runContext.onEnd(() => release(expected.dump));
    return expected;
  };
  const expectedDigests = async (): Promise<DigestList> => {
    const digests = await withLabFileProblems(id, readGoldenDigests(lab, testCase));
    if (digests !== null) return digests;
    const detail = `${id} has no recorded digests for ${testCase.name}`;
    throw new Problem("not-found", [{ parameter: "scenario", detail }]);
  };
  return {
    simulation: null,
    annotate: createAnnotator(lab.layout),
    ignored,
    withCaching: (facts, make) => withCaching(c, lab, [...facts, testCase.name], make),
    metadata: async () => ({
      ...{ lab: id, scenario: testCase.name, parameters: {}, after: null },
      ...(ignored.length > 0 && { ignored: [...ignored] }),
      ...{ command, versions: customLabVersions(lab) },
    }),
    dump,
    async *digests({ from = 0, until = Number.POSITIVE_INFINITY, stride = 1 }) {
      const { first, words } = await expectedDigests();
      yield* words
        .map((sha256, i) => ({ step: first + i, sha256 }))
        .filter(({ step }) => step >= from && step < until && (step - from) % stride === 0);
    },
    async check(posted) {
      const remedy = "send its hash with -d sha256=HASH";
      const isHash = typeof posted === "string";
      const body = isHash ? posted : await posted.readWhole(LIMITS.recorded_body_bytes, remedy);
      const isBytes = typeof body !== "string";
      if (isBytes) await runContext.queue();
      const expected = await dump();
      const sha256 = isBytes && !isHash ? await extractCustomLabHash(expected, posted, body) : null;
      const report = await withLabFileProblems(
        id,
        checkServed(served, expected, sha256 ?? body, runContext),
      );
      return { report, command: report.reproduce.program, cacheableDump: null };
    },
    async checkDigests(range) {
      const list = await expectedDigests();
      const expected = recordedDigests(list);
      const run = { steps: expected.steps, lab: { step_name: expected.stepName } };
      const asked = resolveStepRange(run, range);
      // The recorded steps needn't start at 0.
      const skipped = Math.ceil(Math.max(0, list.first - asked.from) / asked.stride);
      const part = { ...asked, from: asked.from + skipped * asked.stride };
      if (part.from >= part.until) {
        const detail = `the run has none of these steps; expected steps from ${list.first} to ${run.steps - 1}`;
        throw new Problem("invalid-body", [{ detail }]);
      }
      const lines = Math.max(LIMITS.digest_lines, list.words.length);
      const comparator = new DigestsComparator(expected, part, { lines });
      const comparison = await runComparator(comparator, createLinesFeed(c.req.raw, runContext));
      const file = chooseFileName("digests.txt", named);
      const report: DigestsReport = {
        schema_version: SCHEMA_VERSION,
        ...comparisonFields(comparison, part),
        ...{ lab: id, scenario: testCase.name, parameters: {}, steps: list.words.length },
        ...{ account: null, diagnosis: null, versions: customLabVersions(lab) },
        reproduce: {
          program: `${command} --digests${partFilter(run, asked)} > ${file}`,
          curl: postCommand(file, caseUrl(served, "digests/verify") + partQuery(run, asked)),
        },
      };
      return { report, text: () => customDigestsText(report) };
    },
  };
}
