import { bisectEndpoint } from "./bisect.ts";
import { getBug, listBugs } from "./bugs.ts";
import { diffEndpoint } from "./diff.ts";
import { getDigests, verifyDigestsEndpoint } from "./digests.ts";
import type { Endpoint } from "./endpoint.ts";
import { getEpisodes } from "./episodes.ts";
import { getEvents, verifyEventsEndpoint } from "./events.ts";
import { getAnnotated, getExpected } from "./expected.ts";
import { explainEndpoint } from "./explain.ts";
import { healthz } from "./health.ts";
import { home } from "./home.ts";
import { getLabFile, readLabFiles } from "./lab_files.ts";
import { getLab, getScenario, listLabs, listScenarios } from "./labs.ts";
import { llms } from "./llms.ts";
import { mcp } from "./mcp.ts";
import { openApi } from "./openapi.ts";
import { postVariantOf } from "./post_variant.ts";
import { listProblems } from "./problems.ts";
import { scoreSuite } from "./score.ts";
import { getSuite, listSuites } from "./suites.ts";
import { getDiagram, getTrace, getTraceSchema } from "./trace.ts";
import { decideVerdicts } from "./verdicts.ts";
import { verifyEndpoint } from "./verify.ts";
import { verifyAny } from "./verify_any.ts";
import { getJobScript, verifySuite } from "./verify_suite.ts";

/** The endpoints, in the order that the manual lists them. */
export const DECLARED_ENDPOINTS: readonly Endpoint[] = [
  getExpected,
  verifyEndpoint,
  verifyAny,
  getAnnotated,
  diffEndpoint,
  listLabs,
  getLab,
  listScenarios,
  getScenario,
  listSuites,
  getSuite,
  verifySuite,
  scoreSuite,
  decideVerdicts,
  getDigests,
  verifyDigestsEndpoint,
  bisectEndpoint,
  getEvents,
  verifyEventsEndpoint,
  explainEndpoint,
  listBugs,
  getBug,
  getTrace,
  getTraceSchema,
  getDiagram,
  getEpisodes,
  getLabFile,
  readLabFiles,
  getJobScript,
  mcp,
  listProblems,
  healthz,
  openApi,
  llms,
  home,
];

/** GET endpoints for runs also accept POST, with the scenario as the body. */
export function hasPostVariant({ method, takes }: Endpoint): boolean {
  return method === "GET" && (takes === "run" || takes === "state");
}

export const ENDPOINTS: readonly Endpoint[] = DECLARED_ENDPOINTS.flatMap((endpoint) =>
  hasPostVariant(endpoint) ? [endpoint, postVariantOf(endpoint)] : [endpoint],
);
