import { LIMITS } from "../../../base/limits.ts";
import { hasSmallBudget } from "../../../base/run_context.ts";
import { PostedSuite } from "../../../exam/curl_job/posted_suite.ts";
import { verifySimulatedSuite } from "../../../exam/curl_job/simulated_suite.ts";
import type { SuiteContext } from "../../../exam/curl_job/suite_exam.ts";
import type { Exam } from "../../../exam/exam.ts";
import type { FlagSettings } from "../../../exam/executions/capabilities.ts";
import { loadAutoSuite } from "../../../exam/plan/auto_suite.ts";
import { readFlagSettings } from "../../../exam/plan/flag_settings.ts";
import { listCandidateCases } from "../../../exam/plan/plan_suite.ts";
import { casesOf } from "../../../exam/plan/suite_case.ts";
import { requestSuite } from "../../../exam/plan/suite_request.ts";
import { renderExamText } from "../../../exam/text/exam_text.ts";
import { examOutcome } from "../../../exam/verdict/decide_suite.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { AUTO } from "../../../labs/parts/auto_data.ts";
import { idInLab } from "../../../labs/parts/suite.ts";
import { labIdsOf } from "../../../labs/registry.ts";
import { usualScenarioId } from "../../../labs/usual_names.ts";
import { isJobForm, readJobForm } from "../../bodies/job_form.ts";
import { readParts } from "../../bodies/multipart.ts";
import { type FormSuite, readSuiteForm } from "../../bodies/suite_form.ts";
import { readSuiteJson } from "../../bodies/suite_json.ts";
import { readWholeBody } from "../../bodies/whole_body.ts";
import { getExpectedDump } from "../../capacity/expected_store.ts";
import { hasFewSubrequests } from "../../http/bindings.ts";
import { JSON_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { textResponse, verdictStatus } from "../../http/respond.ts";
import { findSuite } from "../../labs/documents.ts";
import { notesOnReplacement } from "../../labs/replaced_lab.ts";
import type { ParsedRequest } from "../endpoint.ts";
import { examResponse } from "../report_response.ts";
import type { SUITE_QUERY } from "../suite_query.ts";
import { renderInstructions } from "./job_instructions.ts";

type SuiteCall = ParsedRequest<"lab", typeof SUITE_QUERY, true>;

/** A suite from a built-in or custom lab. */
interface ServedSuite extends Omit<FormSuite, "printsHash"> {
  verify(context: SuiteContext): Promise<Exam | null>;
}

const VERDICTS = { passed: "match", failed: "mismatch", trouble: "trouble" } as const;
/** A case can have a dump, a hash, digests, events, an exit code and stderr. */
const PARTS_PER_CASE = 6;

/** Responds to a posted suite with its report, or with instructions for the curl job. */
export async function suiteResponse(call: SuiteCall): Promise<Response> {
  const { c, lab, query, bodyType, runContext } = call;
  const id = c.req.param("suite") ?? "";
  const settings = readFlagSettings(
    (option) => query[option],
    lab.simulation ?? { cases: lab.customLab?.cases ?? [] },
  );
  const { names, usualName, verify } = lab.simulation
    ? await simulatedSuite(call, lab.simulation, id, settings)
    : await customSuite(call, id);
  const remedy = "send hashes instead of dumps, and less stderr";
  const body = await readWholeBody(c.req.raw, LIMITS.suite_body_bytes, runContext, remedy);
  const parts =
    bodyType === JSON_TYPE
      ? await readSuiteJson(body)
      : readParts(
          c.req.header("Content-Type"),
          body,
          PARTS_PER_CASE * names.length + LIMITS.suite_part,
        );
  const results =
    bodyType !== JSON_TYPE && isJobForm(parts)
      ? await readJobForm(parts)
      : await readSuiteForm(parts, {
          names,
          usualName,
          printsHash:
            lab.simulation !== null ||
            lab.customLab?.printsHash === true ||
            lab.customLab?.cases.some((testCase) => testCase.prints === "either") === true,
        });

  const isBudgetSmall = hasSmallBudget(runContext);
  const readsFiles = lab.simulation === null;
  const posted = new PostedSuite(results, isBudgetSmall || (readsFiles && hasFewSubrequests(c)));
  const showsMore = query.details === true || (query.format !== "text" && !isBudgetSmall);
  const exam = await verify({
    posted,
    ...settings,
    located: showsMore ? LIMITS.located_cases : 1,
    isBrief: query.format === "text" && query.details !== true,
    diagnoses: query.diagnosis !== false,
    origin: originOf(c.req.url),
    runContext,
  });
  // The curl job reads Assay-Verdict, and treats any status except 200 and 202 as an oracle error.
  const fail = query.fail ?? results.program === null;
  if (exam === null) {
    const { status, headers } = verdictStatus({ verdict: "pending" }, fail);
    const instructions = renderInstructions(lab.id, posted.instructions);
    return textResponse(instructions, fail ? status : 202, headers);
  }
  const replaced = lab.simulation ? await notesOnReplacement(c, call.registry, lab.id) : [];
  if (replaced.length > 0) exam.notes = [...replaced, ...(exam.notes ?? [])];
  const { status, headers } = verdictStatus({ verdict: VERDICTS[examOutcome(exam)] }, fail);
  return query.format === "text"
    ? textResponse(
        renderExamText(exam, { isDetailed: query.details, origin: originOf(c.req.url) }),
        status,
        headers,
      )
    : examResponse(exam, query.format, status, headers);
}

async function simulatedSuite(
  { c, registry, runContext }: SuiteCall,
  lab: Lab,
  id: string,
  settings: FlagSettings,
): Promise<ServedSuite> {
  const cached = async (scenario: Scenario) =>
    (await getExpectedDump(c, scenario, runContext)).expected;
  const auto = id === AUTO ? await loadAutoSuite(lab) : null;
  const suite = auto ?? findSuite(lab, id);
  const cases = "cases" in suite ? suite.cases : casesOf(lab, suite);
  const request = await requestSuite(lab, auto, cases, settings);
  const scenarios = listCandidateCases(request).map(({ listed }) => listed);
  return {
    names: scenarios.map((scenario) => scenario.id),
    usualName: (name) => usualScenarioId(labIdsOf(lab), scenarios, name),
    verify: (context) =>
      verifySimulatedSuite(lab, suite, request, { ...context, registry, expectedOf: cached }),
  };
}

async function customSuite({ lab }: SuiteCall, id: string): Promise<ServedSuite> {
  const { customLab } = lab;
  if (customLab === undefined) throw new Error(`${lab.id} is neither simulated nor custom`);
  const known = new Map((await lab.suite(id)).scenarios.map((scenario) => [scenario.id, scenario]));
  const { verifyCustomSuite } = await import("../../../exam/curl_job/custom_suite.ts");
  const { withLabFileProblems } = await import("../../labs/custom_adapter.ts");
  return {
    names: customLab.cases.map(({ name }) => name),
    usualName: (name) => idInLab(lab, name),
    verify: (context) =>
      withLabFileProblems(lab.id, verifyCustomSuite(customLab, id, known, context)),
  };
}
