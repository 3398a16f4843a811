import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { parameterTextsOf } from "../../labs/parts/parameter_types.ts";
import { parseJsonBody } from "../bodies/json_body.ts";
import { readTextBody } from "../bodies/whole_body.ts";
import { FORM_TYPE, JSON_TYPE, requireMediaType } from "../http/media_type.ts";
import type { Endpoint, EndpointDoc, ResponseDoc } from "./endpoint.ts";

const EXPECTED =
  'scenario parameters as strings, integers or lists of integers (quote values above 2^53 - 1), such as {"seed": "42", …}';

const CONTENT = {
  [JSON_TYPE]: { schema: "ScenarioSubmission", is: "an object of parameters" },
  [FORM_TYPE]: { schema: "ScenarioSubmission", is: "a form" },
} as const;

/**
 * Derives a GET endpoint's POST variant, for scenarios too long for a URL. The scenario goes in the
 * body, and the endpoint's own parameters stay in the query.
 */
export function postVariantOf(endpoint: Endpoint): Endpoint {
  const { path, operationId, summary, query, responses, isForAnyLab } = endpoint;
  const doc: EndpointDoc = {
    method: "POST",
    path,
    operationId: operationId.replace(/^get/, "post"),
    summary: `${summary}, with the scenario in the request body`,
    description:
      "Use POST if a scenario is too long for a URL, which Cloudflare limits to 16 KB. " +
      "Send the scenario's parameters as a form or a JSON object, such as the `parameters` of a response, and leave the route's other parameters in the query string. The response is the same as for GET.",
    query,
    takes: "lab",
    isForAnyLab,
    requestBody: {
      description: `The scenario's parameters, up to ${LIMITS.scenario_body_bytes} bytes.`,
      content: CONTENT,
    },
    headers: { "Content-Encoding": "Set to `gzip` if the body is compressed" },
    // `responses` is undefined in the built Worker, because build_worker.ts strips documentation.
    responses: responses === undefined ? {} : { 200: withoutEtag(responses[200] as ResponseDoc) },
  };
  return {
    ...doc,
    respond: (c, registry) =>
      endpoint.respond(c, registry, async (runContext) => {
        const bodyType = requireMediaType(c.req.header("Content-Type"), CONTENT);
        const { text } = await readTextBody(c.req.raw, LIMITS.scenario_body_bytes, runContext);
        return bodyType === JSON_TYPE ? parseJsonScenario(text) : new URLSearchParams(text.trim());
      }),
  };
}

function withoutEtag({ headers = {}, ...response }: ResponseDoc): ResponseDoc {
  const { ETag: _, ...others } = headers;
  return { ...response, headers: others };
}

async function parseJsonScenario(text: string): Promise<URLSearchParams> {
  const object = await parseJsonBody(text, "ScenarioSubmission", EXPECTED);
  if (Object.keys(object).length === 0) {
    throw new Problem("invalid-body", [
      { pointer: "", detail: `the body is empty; expected ${EXPECTED}` },
    ]);
  }
  return new URLSearchParams(parameterTextsOf(object));
}
