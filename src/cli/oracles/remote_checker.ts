import { isDeepStrictEqual } from "node:util";
import type * as z from "zod";
import type { VerifyOptions } from "../../engine/verify_options.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { formatScenarioQuery } from "../../report/build.ts";
import { parseResponse } from "../../report/parse_response.ts";
import { type Report, reportSchema } from "../../report/schema.ts";
import { OracleError } from "../arguments/usage.ts";
import { asJson, DIAGNOSIS_PARAMETER, postTo, readEndpoint } from "./http_oracle.ts";

const DIAGNOSIS_VALUES = { place: "0", bugs: "bugs", diagnosis: "1" } as const;

/** Formats the options as query parameters. An option without an entry here doesn't compile. */
function formatOptionsQuery(options: VerifyOptions): string {
  const parameters: Record<keyof VerifyOptions, string> = {
    until: `${DIAGNOSIS_PARAMETER}${DIAGNOSIS_VALUES[options.until]}`,
    // An oracle sends a single response, so there is no early report.
    onPlace: "",
  };
  return Object.values(parameters).join("");
}

/** Checks hashes and dumps at `endpoint`. Throws an OracleError if it gets no report. */
export class RemoteChecker {
  private readonly endpoint: string;

  constructor(endpoint: string) {
    this.endpoint = readEndpoint(endpoint);
  }

  async verify(
    scenario: Scenario,
    actual: Uint8Array | string,
    options: VerifyOptions,
  ): Promise<Report> {
    const path = `verify?${formatScenarioQuery(scenario)}&fail=0${formatOptionsQuery(options)}`;
    const sent =
      typeof actual === "string"
        ? { path, body: JSON.stringify({ sha256: actual }), type: "application/json" }
        : { path, body: Uint8Array.from(actual), type: "application/octet-stream" };
    // Drop `answer` and `cause`: the report becomes a case in an exam, which chooses its own.
    const {
      answer: _,
      cause: __,
      ...report
    } = await postForScenario(this.endpoint, scenario, sent, reportSchema);
    return report;
  }
}

/** `path` is relative to /v1/labs/ID/. */
interface PostRequest {
  readonly path: string;
  readonly body: string | Uint8Array<ArrayBuffer>;
  readonly type: string;
}

/**
 * Posts to a lab's endpoint and parses the response. Throws an OracleError if the request fails or
 * the response doesn't fit `schema`.
 */
export async function postToLab<T>(
  endpoint: string,
  lab: Lab,
  { path, body, type }: PostRequest,
  schema: z.ZodType<T>,
): Promise<T> {
  const headers = { "Content-Type": type, Accept: "application/json" };
  const text = await postTo(endpoint, `${endpoint}/v1/labs/${lab.id}/${path}`, { body, headers });
  const parsed = parseResponse(schema, asJson(text));
  if (parsed.isRead) return parsed.value;
  const shown = JSON.stringify(text.slice(0, 80));
  throw new OracleError(
    `${endpoint} sent a response that this version can't parse (${parsed.parseError}). It starts with ${shown}`,
  );
}

type ScenarioIdentity = Pick<Report, "lab" | "scenario" | "parameters">;

/** Like {@link postToLab}, but also checks that the response is for this scenario. */
export async function postForScenario<T extends ScenarioIdentity>(
  endpoint: string,
  scenario: Scenario,
  request: PostRequest,
  schema: z.ZodType<T>,
): Promise<T> {
  const response = await postToLab(endpoint, scenario.lab, request, schema);
  if (isForScenario(response, scenario)) return response;
  throw new OracleError(`${endpoint} responded for a different scenario`);
}

/** Listed scenarios are compared by id, as their parameters may come in another order. */
function isForScenario(response: ScenarioIdentity, { lab, listed, parameters }: Scenario): boolean {
  if (response.lab !== lab.id) return false;
  if (listed !== null) return response.scenario === listed.id;
  return isDeepStrictEqual(response.parameters, { ...parameters });
}
