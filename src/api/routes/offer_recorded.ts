import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import { describeFileName, hashInsteadOf } from "../../base/text/sent_instead.ts";
import { readDigests } from "../../diagnose/recorded/digest_list.ts";
import { copyName, inputHref, queryValue } from "../../diagnose/recorded/input_cases.ts";
import {
  CONFIG_FILE,
  FILE_LIST,
  LabFileError,
  type ServedLab,
} from "../../diagnose/recorded/lab_files.ts";
import { MANIFEST } from "../../diagnose/recorded/manifest.ts";
import type { RecordedCase } from "../../diagnose/recorded/read_cases.ts";
import {
  CASES_FILE,
  createAnnotator,
  goldenFile,
  inputError,
  type RecordedLab,
  readGoldenDigests,
  readGoldenDump,
  recordedCase,
} from "../../diagnose/recorded/recorded_lab.ts";
import {
  checkRecorded,
  checkRecordedHash,
  recordedVersions,
} from "../../front_door/check_recorded.ts";
import { labSettings } from "../../front_door/lab_settings.ts";
import { recordedDigestsReport } from "../../front_door/recorded_digests.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import { dumpToFileCommand } from "../../labs/parts/dump_command.ts";
import { recordedDigestsText } from "../../report/runs/digests_report.ts";
import type { Report } from "../../report/schema.ts";
import { postCommand } from "../../report/words/curl_command.ts";
import type { AppContext } from "../http/app_env.ts";
import { respondWithEtag } from "../http/conditional.ts";
import { originOf } from "../http/origin.ts";
import { labFile, openServedLab } from "../http/recorded_labs.ts";
import type { RequestRunContext } from "../http/request_run_context.ts";
import { readHash, readText, readWholeBody } from "../http/whole_body.ts";
import { findOrThrow } from "./declarations.ts";
import type { ScenarioDocument } from "./documents.ts";
import type { OfferedLab, OfferedRun } from "./offered_lab.ts";
import {
  commandOf,
  recordedLabDocument,
  recordedScenarios,
  recordedSuite,
  recordedSummary,
  summaryOf,
} from "./recorded_documents.ts";

/** The entries of `GET /v1/labs` for recorded labs. If a lab's files are invalid, its summary says so. */
export function recordedLabSummaries(c: AppContext, served: readonly ServedLab[]) {
  return Promise.all(
    served.map(async (one) => {
      try {
        return recordedSummary(await openServedLab(c, one));
      } catch (error) {
        if (!(error instanceof LabFileError)) throw error;
        return summaryOf(one.id, `Can't be used: ${error.message}`, []);
      }
    }),
  );
}

/** A file of the lab. Other files in its folder stay private. */
export async function serveLabFile(
  c: AppContext,
  served: ServedLab,
  path: string,
): Promise<Response> {
  const { id } = served;
  const { cases, layout, options, hasInputs } = await withLabFileErrors(
    id,
    openServedLab(c, served),
  );
  const isLabFile =
    [CASES_FILE, MANIFEST, CONFIG_FILE].includes(path) ||
    (hasInputs && path === FILE_LIST) ||
    cases.some(({ input, expected }) => path === input?.path || path === expected?.path) ||
    options.proto?.some(({ name }) => path === name) ||
    cases.some(({ name }) => path === goldenFile(name) || path === goldenFile(name, "digests")) ||
    [...(layout?.files.values() ?? [])].some(({ file }) => path === file);
  const file = isLabFile ? await withLabFileErrors(id, labFile(c, id, path)) : null;
  if (file === null) {
    const detail = `${id} has no file ${JSON.stringify(path.slice(0, 80))}`;
    throw new Problem("not-found", [{ parameter: "path", detail }]);
  }
  const headers = { "Content-Type": "application/octet-stream", "Cache-Control": "no-cache" };
  return new Response(file.body, { headers });
}

/** Awaits `work`, and converts a LabFileError to a Problem. */
export function withLabFileErrors<T>(id: string, work: Promise<T>): Promise<T> {
  return work.catch((error) => {
    if (!(error instanceof LabFileError)) throw error;
    throw new Problem("lab-file", [{ detail: `${id}/${error.message}` }]);
  });
}

/** A lab with recorded dumps, for one request. */
export async function offerRecorded(
  c: AppContext,
  served: ServedLab,
  runContext: RequestRunContext,
): Promise<OfferedLab> {
  const { id } = served;
  const opened = await withLabFileErrors(id, openServedLab(c, served));
  const layout = opened.layout && { ...opened.layout, max_steps: LIMITS.served_layout_steps };
  const lab = { ...opened, layout };
  return {
    id,
    simulation: null,
    recorded: lab,
    withCaching: (facts, make) => withCaching(c, lab, facts, make),
    document: () => withLabFileErrors(id, recordedLabDocument(lab)),
    scenarios: () => allScenarios(lab),
    scenario: (name) =>
      findOrThrow(recordedScenarios(lab), name, "id", `${id} has no recorded scenario`),
    suites: async () => [recordedSuite(lab)],
    suite: async (name) => ({
      summary: findOrThrow([recordedSuite(lab)], name, "suite", `${id} has no suite`),
      scenarios: allScenarios(lab),
    }),
    ...(lab.hasInputs && { inputs: lab.cases }),
    printsHash: lab.printsHash,
    flagsOf: (name) => recordedCase(lab, name).flags,
    parameters: () => ["scenario", "after"],
    runOf: (given) => recordedRun(c, lab, caseOf(lab, given), runContext),
  };
}

/** How many cases an error message names. */
const SHOWN_CASES = 12;

function describeCases(cases: readonly RecordedCase[]): string {
  const names = cases.slice(0, SHOWN_CASES).map(({ name }) => name);
  return `${names.join(", ")}${cases.length > SHOWN_CASES ? ", …" : ""}`;
}

/** Throws a Problem unless every case is recorded. Otherwise a CI job could pass without running the missing cases. */
function allScenarios(lab: RecordedLab): ScenarioDocument[] {
  const scenarios = recordedScenarios(lab);
  const recorded = new Set(scenarios.map(({ id }) => id));
  const missing = lab.cases.filter(({ name, isRejected }) => !isRejected && !recorded.has(name));
  if (missing.length === 0) return scenarios;
  const count = `${missing.length} of ${plural(lab.cases.length, "case")}`;
  const [file, what] = lab.hasInputs ? [CONFIG_FILE, "inputs"] : [CASES_FILE, "flags"];
  const issue =
    missing.map((one) => inputError(lab, one)).find((text) => text !== null) ??
    `${file}: no dump is recorded for the ${what} of ${count} (${describeCases(missing)}); run assay record`;
  const detail = `${lab.id}/${issue}`;
  throw new Problem("lab-file", [{ detail }]);
}

function caseOf(lab: RecordedLab, given: ReadonlyMap<string, string>): RecordedCase {
  if (given.has("after")) {
    const detail = `after needs a simulation; ${lab.id} has only final dumps`;
    throw new Problem("needs-simulation", [{ parameter: "after", detail }]);
  }
  const name = given.get("scenario");
  if (name !== undefined) return recordedCase(lab, name);
  const [only, ...others] = lab.cases;
  if (only !== undefined && others.length === 0) return only;
  const detail = `no scenario is given; expected scenario= one of ${describeCases(lab.cases)}`;
  throw new Problem("invalid-parameters", [{ parameter: "scenario", detail }]);
}

/** Uses `no-cache`, because recording the lab again may change the response. */
function withCaching(
  c: AppContext,
  lab: RecordedLab,
  facts: readonly unknown[],
  make: () => Promise<Response>,
): Promise<Response> {
  const all = [lab.id, JSON.stringify([facts, recordedVersions(lab)])];
  return respondWithEtag(c, all, { "Cache-Control": "no-cache" }, make);
}

function recordedRun(
  c: AppContext,
  lab: RecordedLab,
  one: RecordedCase,
  runContext: RequestRunContext,
): OfferedRun {
  const { id, ignored } = lab;
  const command = commandOf(one);
  const urlOf = (path: string): string =>
    `${originOf(c.req.url)}/v1/labs/${id}/${path}?scenario=${queryValue(one.name)}`;
  const dump = () => withLabFileErrors(id, readGoldenDump(lab, one));
  const expectedDigests = async (): Promise<DigestList> => {
    const digests = await withLabFileErrors(id, readGoldenDigests(lab, one));
    if (digests !== null) return digests;
    const detail = `${id} has no recorded digests for ${one.name}`;
    throw new Problem("not-found", [{ parameter: "scenario", detail }]);
  };
  return {
    simulation: null,
    annotate: createAnnotator(lab.layout),
    ignored,
    withCaching: (facts, make) => withCaching(c, lab, [...facts, one.name], make),
    metadata: async () => ({
      ...{ lab: id, scenario: one.name, parameters: {}, after: null },
      ...(ignored.length > 0 && { ignored: [...ignored] }),
      ...{ command, versions: recordedVersions(lab) },
    }),
    dump,
    async *digests({ from = 0, until = Number.POSITIVE_INFINITY, stride = 1 }) {
      const { first, words } = await expectedDigests();
      yield* words
        .map((sha256, i) => ({ step: first + i, sha256 }))
        .filter(({ step }) => step >= from && step < until && (step - from) % stride === 0);
    },
    async check(kind) {
      const reproduce = {
        program: one.input
          ? `curl -fsS -o ${copyName(one.input)} '${originOf(c.req.url)}${inputHref(id, one.input)}' && ${command} > dump.bin`
          : one.printsHash
            ? `${command} > dump.bin`
            : dumpToFileCommand(command),
        curl: postCommand("dump.bin", urlOf("verify")),
        expected_dump: `curl -sS -o expected.bin '${urlOf("expected")}&format=dump'`,
        page: null,
      };
      const answer = (report: Report) => ({
        report,
        command: reproduce.program,
        cacheableDump: null,
      });
      if (kind === "hash") {
        const sha256 = await readHash(c.req.raw, runContext);
        return answer(checkRecordedHash(lab, one, await dump(), sha256, reproduce));
      }
      const remedy = 'send its hash: --json \'{"sha256": "…"}\'';
      const body = await readWholeBody(c.req.raw, LIMITS.recorded_body_bytes, runContext, remedy);
      await runContext.queue();
      const expected = await dump();
      const sha256 = kind === "untyped" ? hashInsteadOf(expected.dump, body) : null;
      if (sha256 !== null) return answer(checkRecordedHash(lab, one, expected, sha256, reproduce));
      const settings = await withLabFileErrors(id, labSettings(lab, runContext));
      const report = await checkRecorded(
        lab,
        one,
        expected,
        body,
        "dump.bin",
        reproduce,
        runContext,
        settings,
      );
      // A program may print a file name on purpose.
      const slip = describeFileName(expected.dump) === null ? describeFileName(body) : null;
      if (slip !== null) report.files?.notes.unshift(slip);
      return answer(report);
    },
    async checkDigests() {
      const expected = await expectedDigests();
      const { text } = await readText(c.req.raw, LIMITS.recorded_body_bytes, runContext);
      const report = recordedDigestsReport(
        lab,
        one,
        expected,
        parseSubmittedDigests(text, expected),
        {
          program: `${command} --digests > digests.txt`,
          curl: postCommand("digests.txt", urlOf("digests/verify")),
        },
      );
      return { report, text: () => recordedDigestsText(report) };
    },
  };
}

/** Parses submitted digests. Throws a Problem if they are invalid or cover no step of the run. */
function parseSubmittedDigests(text: string, { first, words }: DigestList): DigestList {
  const actual = readDigests(text);
  if (!("words" in actual)) throw new Problem("invalid-body", [{ detail: actual.parseError }]);
  const last = first + words.length - 1;
  if (actual.first <= last && actual.first + actual.words.length > first) return actual;
  const detail = `the run has none of these steps; expected steps from ${first} to ${last}`;
  throw new Problem("invalid-body", [{ detail }]);
}
