import { Problem } from "../../base/errors.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { findLabIn, type Registry } from "../../labs/lab_entry.ts";
import type { AppContext } from "../http/app_env.ts";
import { diagnosisWorkOf } from "../http/bindings.ts";
import { readIndexFile } from "../http/index_files.ts";
import { type Description, requireMediaType } from "../http/media_type.ts";
import { negotiate } from "../http/negotiate.ts";
import { type QueryDeclaration, type QueryValues, readQuery } from "../http/query.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import { RequestRunContext } from "../http/request_run_context.ts";
import { NO_SCENARIO } from "../http/scenario_query.ts";
import { offerSimulated } from "../labs/offer_simulated.ts";
import type { OfferedLab, OfferedRun } from "../labs/offered_lab.ts";
import type { Content } from "./declarations.ts";

/** A kind of request body. `is` describes it in the error for a wrong media type. */
export type RequestContent = Content & { readonly is?: Description };

export interface ResponseDoc {
  readonly description: string;
  readonly content: Readonly<Record<string, Content>>;
  /** Descriptions of the response headers, by name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/**
 * What the path and the query of an endpoint select: `nothing`, a `lab`, a `run` (by `scenario` or the lab's parameters), or a
 * `state` of a run (also by `after`).
 */
export type EndpointSubject = "nothing" | "lab" | "run" | "state";

/** The documentation of an endpoint. The OpenAPI document and docs/reference/http.md are made from it, so its texts are Markdown. */
export interface EndpointDoc<
  T extends EndpointSubject = EndpointSubject,
  Q extends QueryDeclaration = QueryDeclaration,
> {
  readonly method: "GET" | "POST";
  /** In Hono's syntax: `/v1/labs/:lab/expected`. It has `:lab` unless the endpoint takes nothing. */
  readonly path: string;
  readonly operationId: string;
  readonly summary: string;
  readonly description: string;
  readonly takes: T;
  /** Whether the endpoint also supports recorded labs, which have no simulation. */
  readonly isForAnyLab?: boolean | undefined;
  /** The endpoint's own query parameters, in addition to those that `takes` implies. */
  readonly query: Q;
  /** The accepted media types of a body. Others are refused. */
  readonly requestBody?: {
    readonly description: string;
    readonly content: Readonly<Record<string, RequestContent>>;
  };
  /** Whether same-origin and localhost pages may read responses to POST. If the path also supports GET, any origin may. */
  readonly isForOwnPages?: true;
  /** Descriptions of the request headers that affect the response, by name. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly responses: Readonly<Record<number, ResponseDoc>>;
}

/** A parsed request. If `Any` is true, the handler gets the interfaces common to simulated and recorded labs. */
export interface Call<T extends EndpointSubject, Q extends QueryDeclaration, Any = false> {
  readonly c: AppContext;
  readonly registry: Registry;
  readonly lab: T extends "nothing" ? null : Any extends true ? OfferedLab : Lab;
  readonly scenario: T extends "run" | "state" ? (Any extends true ? OfferedRun : Scenario) : null;
  readonly query: QueryValues<Q>;
  /** The media type of the body, without parameters; "" if the request has none. */
  readonly bodyType: string;
  readonly runContext: RequestRunContext;
}

/** Reads a scenario's parameters from the body of a request instead of its query. */
export type ReadScenario = (runContext: RequestRunContext) => Promise<URLSearchParams>;

/** An endpoint as the app registers it. */
export interface Endpoint extends EndpointDoc {
  respond(c: AppContext, registry: Registry, readScenario?: ReadScenario): Promise<Response>;
}

/** Defines an endpoint. Its declaration gives the query values their types; undeclared parameters are refused. */
export function defineEndpoint<
  const T extends EndpointSubject,
  Q extends QueryDeclaration,
  Any extends boolean = false,
>(
  declared: EndpointDoc<T, Q> & {
    readonly isForAnyLab?: Any;
    handle(call: Call<T, Q, Any>): Response | Promise<Response>;
  },
): Endpoint {
  const { handle, ...doc } = declared;
  const { isForAnyLab } = doc;
  return {
    ...doc,
    async respond(c, registry, readScenario) {
      const runContext = new RequestRunContext(c.req.raw.signal, diagnosisWorkOf(c), (path) =>
        readIndexFile(c, path),
      );
      try {
        await runContext.waitForFirstTurn();
        const lab = doc.takes === "nothing" ? null : await offeredLab(c, registry, runContext);
        if (!isForAnyLab && lab?.simulation === null) throw needsSimulation(lab, doc);
        const { run, ...given } = await parseRequest(c, lab, doc, runContext, readScenario);
        const subject = isForAnyLab
          ? { lab, scenario: run }
          : { lab: lab?.simulation ?? null, scenario: run?.simulation ?? null };
        // `lab` and `scenario` are null exactly where T requires it, but the compiler can't prove that.
        return await handle({ c, registry, runContext, ...subject, ...given } as Call<T, Q, Any>);
      } finally {
        // The body of a response to HEAD is never read, so don't wait for it to be sent.
        runContext.end(c.req.method === "HEAD");
        c.set("sliceCount", runContext.sliceCount);
      }
    },
  };
}

/** The lab that the path names. Throws `not-found` if there is none. */
async function offeredLab(
  c: AppContext,
  registry: Registry,
  runContext: RequestRunContext,
): Promise<OfferedLab> {
  const id = c.req.param("lab") ?? "";
  const simulated = registry.find((one) => one.id === id);
  const found = simulated ?? findLabIn([...registry, ...(await servedLabs(c))], id);
  if ("load" in found) return offerSimulated(c, registry, await found.load(), runContext);
  const { offerRecorded } = await import("../labs/offer_recorded.ts");
  return offerRecorded(c, registry, found, runContext);
}

function needsSimulation({ id }: OfferedLab, { operationId }: EndpointDoc): Problem {
  const item =
    operationId === "scoreSuite"
      ? {
          parameter: "suite",
          detail: `a score needs known bugs, and ${id} has none; send each dump to ${id}/verify`,
        }
      : {
          parameter: "lab",
          detail: `this needs a simulation, but ${id} has recorded dumps; expected ${id}/expected, verify, digests, scenarios or suites`,
        };
  return new Problem("needs-simulation", [item]);
}

/** Parses the scenario, query and media types. Throws `invalid-parameters`, `unsupported-media-type` or `not-acceptable`. */
async function parseRequest(
  c: AppContext,
  lab: OfferedLab | null,
  { takes, query: declaration, requestBody }: EndpointDoc,
  runContext: RequestRunContext,
  readScenario: ReadScenario | undefined,
) {
  const takesScenario = lab !== null && (takes === "run" || takes === "state");
  // A recorded lab may have a flag such as --format.
  const others = takesScenario
    ? lab.parameters(takes).filter((name) => !(name in declaration))
    : [];
  const body = readScenario === undefined ? null : String(await readScenario(runContext));
  if (body !== null) await runContext.beforeParsing(body);
  const { values, rest } = readQuery(c.req.url, declaration, body === null ? others : []);
  const given = body === null ? rest : readQuery(`form:?${body}`, {}, others).rest;
  // The body is still unread, and its sender may have put the scenario there.
  const missing = requestBody ? `${NO_SCENARIO} in the URL, where it belongs` : NO_SCENARIO;
  const run = takesScenario ? await lab.runOf(given, missing) : null;
  const bodyType =
    requestBody === undefined
      ? ""
      : requireMediaType(c.req.header("Content-Type"), requestBody.content, c.req.url);
  const offers = declaration["format"]?.offers;
  const format = offers && {
    format: values["format"] ?? negotiate(c.req.header("Accept"), offers),
  };
  const scenario = run?.simulation;
  if (scenario) runContext.declareCost(scenario.weight, (scenario.after ?? scenario.steps - 1) + 1);
  return { run, query: { ...values, ...format }, bodyType };
}
