import { Problem } from "../../../base/errors.ts";
import { LIMITS } from "../../../base/limits.ts";
import type { BatchCase } from "../../../exam/verdict/check_batch.ts";
import { type Verdicts, verdictsSchema } from "../../../exam/verdict/verdicts_schema.ts";
import type { Lab, Scenario } from "../../../labs/lab.ts";
import { resolveScenario } from "../../../labs/named_scenarios.ts";
import { parameterTextsOf } from "../../../labs/parts/parameter_types.ts";
import { computeVersions } from "../../../labs/version.ts";
import type { HashedCase } from "../../../report/request_schemas.ts";
import { parseJsonBody } from "../../bodies/json_body.ts";
import { readTextBody } from "../../bodies/whole_body.ts";
import { FORM_TYPE, JSON_TYPE } from "../../http/media_type.ts";
import { originOf } from "../../http/origin.ts";
import { jsonResponse, NO_STORE_HEADERS } from "../../http/respond.ts";
import { noScenarioProblem } from "../../http/scenario_query.ts";
import { BODY_HEADERS, json, plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const EXPECTED =
  '{"cases": [{"scenario": "A", "hash": "<64 hex digits>"}, {"parameters": {"seed": "1", …}, "hash": …}, …]}';

export const decideVerdicts = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/verdicts",
  operationId: "decideVerdicts",
  summary: "Check hashes for many scenarios at once",
  description:
    "Accepts any scenarios and returns only verdicts, with no reports or causes. Each verdict is `match` or `mismatch`, or " +
    "null if the run exceeds the limits. If the response has fewer verdicts than you sent cases, resend the remaining cases.",
  query: {},
  takes: "lab",
  requestBody: {
    description: `The hashes, as JSON. The limit is ${LIMITS.verdict_body_bytes} bytes and ${LIMITS.verdict_cases} cases.`,
    content: { [JSON_TYPE]: { schema: "VerdictsRequest" }, ...plain(FORM_TYPE, "text/plain") },
  },
  headers: BODY_HEADERS,
  responses: { 200: { description: "The verdicts", content: json(verdictsSchema) } },
  async handle({ c, lab, runContext }) {
    const origin = originOf(c.req.url);
    const body = await readTextBody(c.req.raw, LIMITS.verdict_body_bytes, runContext);
    await runContext.beforeParsing(body.text);
    const { cases: postedCases } = await parseJsonBody(body.text, "VerdictsRequest", EXPECTED);
    const cases: BatchCase[] = [];
    for (const [index, postedCase] of postedCases.entries()) {
      cases.push({ ...postedCase, scenario: await scenarioOf(lab, postedCase, index) });
    }
    for (const { scenario } of cases) runContext.declareCost(scenario.weight, scenario.steps);
    const { checkBatch } = await import("../../../exam/verdict/check_batch.ts");
    const isSpent = () => runContext.sliceCount >= LIMITS.verdict_slices;
    const verdicts = await checkBatch(lab, cases, runContext, isSpent);
    const answer: Verdicts = {
      lab: lab.id,
      origin,
      verdicts,
      versions: await computeVersions(lab),
    };
    return jsonResponse(answer, 200, NO_STORE_HEADERS);
  },
});

/** Resolves a posted case's scenario. Throws `invalid-body` with a pointer to the case. */
async function scenarioOf(
  lab: Lab,
  { scenario, parameters }: HashedCase,
  index: number,
): Promise<Scenario> {
  const query = new Map(parameterTextsOf(parameters));
  const pointer = `/cases/${index}/${scenario == null ? "parameters" : "scenario"}`;
  try {
    if (scenario == null && query.size === 0) throw await noScenarioProblem(lab);
    return await resolveScenario(lab, { scenario, parameters: query });
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    throw new Problem(
      "invalid-body",
      error.items.map(({ detail }) => ({ pointer, detail })),
    );
  }
}
