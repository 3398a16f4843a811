import { Problem, type ProblemItem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { RunOutput } from "../../../diagnose/explain/run_outputs.ts";
import { explainResponseSchema } from "../../../exam/explain_schema.ts";
import { withoutFilledDefaults } from "../../../labs/default_values.ts";
import { tryScenario } from "../../../labs/define.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { lookUpScenario, resolveScenario } from "../../../labs/named_scenarios.ts";
import { parameterTextsOf } from "../../../labs/parts/parameter_types.ts";
import type { SubmittedObservation } from "../../../report/request_schemas.ts";
import { parseJsonBody } from "../../bodies/json_body.ts";
import { readTextBody } from "../../bodies/whole_body.ts";
import { FORM_TYPE, JSON_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { jsonOrText, NO_STORE_HEADERS, textResponse } from "../../http/respond.ts";
import { BODY_HEADERS, DETAILS, formatParameter, json, plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const EXPECTED =
  '{"observations": [{"scenario": "A", "sha256": "<64 hex digits>", "digests_sha256": …, "digests": […]}, …]}';

const FORMATS = [
  { name: "json", mediaType: JSON_TYPE },
  { name: "text", mediaType: "text/plain" },
  { name: "markdown", mediaType: "text/markdown" },
] as const;

export const explainEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/explain",
  operationId: "explain",
  summary: "Find out which rule a program breaks",
  description:
    'Start by posting `{"observations": []}`. Run the scenarios that the response asks for, then post all your observations ' +
    "so far, and repeat. The last response reports where the program first goes wrong, which rules are involved, " +
    "and which known bugs or mutations explain all the hashes. `assay explain` runs your program and does the same search locally.",
  query: { details: DETAILS, format: formatParameter(FORMATS) },
  takes: "lab",
  requestBody: {
    description: `All observations so far, as JSON. The limit is ${LIMITS.explain_body_bytes} bytes and ${LIMITS.evidence_cases} scenarios.`,
    content: { [JSON_TYPE]: { schema: "ExplainRequest" }, ...plain(FORM_TYPE, "text/plain") },
  },
  headers: BODY_HEADERS,
  responses: {
    200: {
      description: "The findings and the scenarios to run next",
      content: json(explainResponseSchema, "text/plain", "text/markdown"),
    },
  },
  async handle({ c, lab, query: { format, details }, runContext }) {
    const origin = originOf(c.req.url);
    const { text } = await readTextBody(c.req.raw, LIMITS.explain_body_bytes, runContext);
    await runContext.beforeParsing(text);
    const { observations, timer_fits } = await parseJsonBody(text, "ExplainRequest", EXPECTED);
    const parsed = await parseRunOutputs(lab, observations);
    checkTimerFits(lab, timer_fits);
    runContext.declareCost(Math.max(0, ...parsed.map(({ scenario }) => scenario.weight)));
    const limits = {
      work: LIMITS.messages,
      steps: LIMITS.rounds,
      bytes: LIMITS.observed_bytes,
    };
    // Imported on demand: these modules are large, and no other endpoint needs them.
    const [{ explain }, { renderResponseText }, { renderResponseMarkdown }] = await Promise.all([
      import("../../../exam/explain/explain.ts"),
      import("../../../exam/explain/response_text.ts"),
      import("../../../exam/explain/explain_markdown.ts"),
    ]);
    const fresh_work = LIMITS.fresh_work;
    const answer = await explain(
      lab,
      parsed,
      { runContext, limits, fresh_work, timer_fits },
      origin,
    );
    const render = format === "markdown" ? renderResponseMarkdown : renderResponseText;
    const page = () => render(lab, answer, details === true, origin);
    if (format !== "markdown") return jsonOrText(format, answer, page);
    const headers = { ...NO_STORE_HEADERS, "Content-Type": "text/markdown; charset=utf-8" };
    return textResponse(page(), 200, headers);
  },
});

function checkTimerFits(lab: Lab, ids: readonly string[]): void {
  const index = ids.findIndex((id) => !lab.timer_constants?.misreading(id));
  if (index < 0) return;
  const detail = `unknown timer constants for ${lab.id}; expected an entry from timer.fits in an events report`;
  throw new Problem("invalid-body", [{ pointer: `/timer_fits/${index}`, detail }]);
}

/** Throws `invalid-body` with a pointer to each invalid observation. */
async function parseRunOutputs(
  lab: Lab,
  sent: readonly SubmittedObservation[],
): Promise<RunOutput[]> {
  const problems: ProblemItem[] = [];
  const known = new Set<string>();
  const runOutputs: RunOutput[] = [];
  for (const [index, sentOutput] of sent.entries()) {
    const pointer = `/observations/${index}`;
    try {
      const scenario = await resolveObservation(lab, sentOutput);
      if (known.has(scenario.flags)) {
        throw new Problem("invalid-body", [
          { detail: "another observation has the same scenario; send each scenario once" },
        ]);
      }
      known.add(scenario.flags);
      const { sha256, digests_sha256, digests, events_sha256 } = sentOutput;
      if (digests !== null && digests.length !== scenario.steps) {
        const detail = `digests has ${digests.length} entries; expected one for each of the ${scenario.steps} ${lab.step_name}s`;
        throw new Problem("invalid-body", [{ detail }]);
      }
      const hashes = { sha256, digests_sha256, digests, events_sha256 };
      runOutputs.push({ scenario: withoutFilledDefaults(scenario), ...hashes });
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      problems.push({ pointer, detail: error.items.map(({ detail }) => detail).join("; ") });
    }
  }
  if (problems.length > 0) throw new Problem("invalid-body", problems);
  return runOutputs;
}

/** A request gives both a scenario's id and all its parameters, so a client may send both back. */
async function resolveObservation(lab: Lab, sent: SubmittedObservation): Promise<Scenario> {
  const parameters = new Map(parameterTextsOf(sent.parameters));
  const named = sent.scenario === null ? null : await lookUpScenario(lab, sent.scenario);
  const isRepeated = named !== null && tryScenario(lab, parameters)?.listed?.id === named.id;
  return resolveScenario(lab, {
    scenario: sent.scenario,
    parameters: isRepeated ? [] : parameters,
  });
}
