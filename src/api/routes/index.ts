import { diffEndpoint } from "./diff/diff.ts";
import { home } from "./docs/home.ts";
import { llms } from "./docs/llms.ts";
import { openApi } from "./docs/openapi.ts";
import type { Endpoint } from "./endpoint.ts";
import { explainEndpoint } from "./exam/explain.ts";
import { scoreSuite } from "./exam/score.ts";
import { decideVerdicts } from "./exam/verdicts.ts";
import { getJobScript, verifySuite } from "./exam/verify_suite.ts";
import { healthz } from "./health.ts";
import { getBug, listBugs } from "./labs/bugs.ts";
import { getAnnotated, getExpected } from "./labs/expected.ts";
import { findLabCases, getLabFile, readLabFiles } from "./labs/lab_files.ts";
import { getLab, getScenario, listLabs, listScenarios } from "./labs/labs.ts";
import { getSuite, listSuites } from "./labs/suites.ts";
import { mcp } from "./mcp.ts";
import { postVariantOf } from "./post_variant.ts";
import { listProblems } from "./problems.ts";
import { bisectEndpoint } from "./run_logs/bisect.ts";
import { getDigests, verifyDigestsEndpoint } from "./run_logs/digests.ts";
import { getEpisodes } from "./run_logs/episodes.ts";
import { getEvents, verifyEventsEndpoint } from "./run_logs/events.ts";
import { getDiagram, getTrace, getTraceSchema } from "./run_logs/trace.ts";
import { verifyEndpoint } from "./verify/verify.ts";
import { verifyAny } from "./verify/verify_any.ts";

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
  findLabCases,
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
