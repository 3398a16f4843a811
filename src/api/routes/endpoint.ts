import { Problem } from "../../base/errors.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { findLabIn, type Registry } from "../../labs/lab_entry.ts";
import { streamIfLarge } from "../capacity/large_response.ts";
import { RequestRunContext } from "../capacity/request_run_context.ts";
import type { AppContext } from "../http/app_env.ts";
import { diagnosisWorkOf } from "../http/bindings.ts";
import { requestedLabId, servedLabs } from "../http/custom_labs.ts";
import { readIndexFile } from "../http/index_files.ts";
import { type Description, requireMediaType } from "../http/media_type.ts";
import { negotiate } from "../http/negotiate.ts";
import { type QueryDeclaration, type QueryValues, readQuery } from "../http/query.ts";
import { NO_SCENARIO } from "../http/scenario_query.ts";
import type { LabAdapter, RunAdapter } from "../labs/lab_adapter.ts";
import { adaptSimulatedLab } from "../labs/simulated_adapter.ts";
import type { MediaContent } from "./declarations.ts";

/** An accepted request body format. `is` describes it in unsupported-media-type errors. */
export type RequestContent = MediaContent & { readonly is?: Description };

export interface ResponseDoc {
  readonly description: string;
  readonly content: Readonly<Record<string, MediaContent>>;
  /** Descriptions of the response headers, by name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * An endpoint's URL may identify a lab, a run, or a state within a run. Clients select a run with
 * `scenario` or the lab's parameters, and add `after` to select a state.
 */
export type EndpointSubject = "nothing" | "lab" | "run" | "state";

/**
 * An endpoint's declaration. The OpenAPI document and docs/reference/http.md are generated from it,
 * so write its descriptions in Markdown.
 */
export interface EndpointDoc<
  T extends EndpointSubject = EndpointSubject,
  Q extends QueryDeclaration = QueryDeclaration,
> {
  readonly method: "GET" | "POST";
  /** A Hono route such as `/v1/labs/:lab/expected`. Includes `:lab` unless `takes` is "nothing". */
  readonly path: string;
  readonly operationId: string;
  readonly summary: string;
  readonly description: string;
  readonly takes: T;
  /** Whether the endpoint also supports custom labs, which have no simulation. */
  readonly isForAnyLab?: boolean | undefined;
  /** The endpoint's own query parameters, in addition to those that `takes` implies. */
  readonly query: Q;
  /** The accepted body formats, by media type. Any other media type is rejected. */
  readonly requestBody?: {
    readonly description: string;
    readonly content: Readonly<Record<string, RequestContent>>;
  };
  /**
   * Lets same-origin and localhost pages read POST responses. If the path also supports GET, every
   * origin can read them regardless.
   */
  readonly allowsLocalOrigins?: true;
  /** Descriptions of the request headers that affect the response, by name. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly responses: Readonly<Record<number, ResponseDoc>>;
}

/**
 * The parsed request that a handler receives. If `Any` is true, `lab` and `scenario` are adapters
 * that work for both built-in and custom labs.
 */
export interface ParsedRequest<T extends EndpointSubject, Q extends QueryDeclaration, Any = false> {
  readonly c: AppContext;
  readonly registry: Registry;
  readonly lab: T extends "nothing" ? null : Any extends true ? LabAdapter : Lab;
  readonly scenario: T extends "run" | "state" ? (Any extends true ? RunAdapter : Scenario) : null;
  readonly query: QueryValues<Q>;
  /** The media type of the body, without parameters; "" if the request has none. */
  readonly bodyType: string;
  readonly runContext: RequestRunContext;
}

/** Reads scenario parameters from the request body instead of the query string. */
export type ReadScenario = (runContext: RequestRunContext) => Promise<URLSearchParams>;

export interface Endpoint extends EndpointDoc {
  respond(c: AppContext, registry: Registry, readScenario?: ReadScenario): Promise<Response>;
}

/**
 * Defines an endpoint. The handler's query types are inferred from the declaration, and undeclared
 * parameters are rejected.
 */
export function defineEndpoint<
  const T extends EndpointSubject,
  Q extends QueryDeclaration,
  Any extends boolean = false,
>(
  declared: EndpointDoc<T, Q> & {
    readonly isForAnyLab?: Any;
    /** Whether to treat this request as if it had no query string. */
    ignoresQuery?(c: AppContext): boolean;
    handle(call: ParsedRequest<T, Q, Any>): Response | Promise<Response>;
  },
): Endpoint {
  const { handle, ignoresQuery, ...doc } = declared;
  const { isForAnyLab } = doc;
  return {
    ...doc,
    async respond(c, registry, readScenario) {
      const runContext = new RequestRunContext(c.req.raw.signal, diagnosisWorkOf(c), (path) =>
        readIndexFile(c, path),
      );
      let sendsBody = false;
      try {
        await runContext.giveWay();
        const lab =
          doc.takes === "nothing" ? null : await loadRequestedLab(c, registry, runContext);
        if (!isForAnyLab && lab?.simulation === null) throw needsSimulationError(lab, doc);
        const url = ignoresQuery?.(c) ? c.req.url.replace(/\?.*/, "") : c.req.url;
        const { run, ...parsed } = await parseRequest(c, url, lab, doc, runContext, readScenario);
        const subject = isForAnyLab
          ? { lab, scenario: run }
          : { lab: lab?.simulation ?? null, scenario: run?.simulation ?? null };
        // The cast is safe: `lab` and `scenario` are null if and only if T says so.
        const call = { c, registry, runContext, ...subject, ...parsed } as ParsedRequest<T, Q, Any>;
        const response = streamIfLarge(await handle(call), runContext);
        sendsBody = c.req.method !== "HEAD" && response.status !== 304;
        return response;
      } finally {
        // After HEAD or a 304, nobody reads the handler's stream, so don't keep its memory.
        runContext.end(!sendsBody);
        c.set("sliceCount", runContext.sliceCount);
      }
    },
  };
}

/** Loads the lab named in the URL path. Throws `not-found` if it doesn't exist. */
async function loadRequestedLab(
  c: AppContext,
  registry: Registry,
  runContext: RequestRunContext,
): Promise<LabAdapter> {
  const id = await requestedLabId(c, registry, c.req.param("lab") ?? "");
  const simulated = registry.find((candidate) => candidate.id === id);
  const labEntry = simulated ?? findLabIn([...registry, ...(await servedLabs(c))], id);
  c.set("labId", labEntry.id);
  if ("load" in labEntry) return adaptSimulatedLab(c, registry, await labEntry.load(), runContext);
  const { adaptCustomLab } = await import("../labs/custom_adapter.ts");
  return adaptCustomLab(c, registry, labEntry, runContext);
}

function needsSimulationError({ id }: LabAdapter, { operationId }: EndpointDoc): Problem {
  const item =
    operationId === "scoreSuite"
      ? {
          parameter: "suite",
          detail: `${id} has no known bugs to score against; send each dump to ${id}/verify`,
        }
      : {
          parameter: "lab",
          detail: `this route needs a simulation, but ${id} is a custom lab; use ${id}/expected, verify, digests, scenarios or suites`,
        };
  return new Problem("needs-simulation", [item]);
}

/**
 * Parses the scenario, query and media types. Throws `invalid-parameters`, `unsupported-media-type`
 * or `not-acceptable`.
 */
async function parseRequest(
  c: AppContext,
  url: string,
  lab: LabAdapter | null,
  { takes, query: declaration, requestBody }: EndpointDoc,
  runContext: RequestRunContext,
  readScenario: ReadScenario | undefined,
) {
  const takesScenario = lab !== null && (takes === "run" || takes === "state");
  // An endpoint parameter wins over a custom lab's flag with the same name, such as --format.
  const scenarioKeys = takesScenario
    ? lab.parameters(takes).filter((name) => !(name in declaration))
    : [];
  const body = readScenario === undefined ? null : String(await readScenario(runContext));
  if (body !== null) await runContext.beforeParsing(body);
  const { values, rest } = readQuery(url, declaration, body === null ? scenarioKeys : []);
  const parameters = body === null ? rest : readQuery(`form:?${body}`, {}, scenarioKeys).rest;
  // The client may have put the scenario in the body by mistake, so the error points to the URL.
  const missingMessage = requestBody ? `${NO_SCENARIO} in the URL` : NO_SCENARIO;
  const run = takesScenario ? await lab.resolveRun(parameters, missingMessage) : null;
  const bodyType =
    requestBody === undefined
      ? ""
      : requireMediaType(c.req.header("Content-Type"), requestBody.content, c.req.url);
  const representations = declaration["format"]?.representations;
  const format = representations && {
    format: values["format"] ?? negotiate(c.req.header("Accept"), representations),
  };
  const scenario = run?.simulation;
  if (scenario) runContext.declareCost(scenario.weight, (scenario.after ?? scenario.steps - 1) + 1);
  return { run, query: { ...values, ...format }, bodyType };
}
