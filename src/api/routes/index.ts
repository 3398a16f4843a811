import { bisect } from "./bisect.ts";
import { getBug, listBugs } from "./bugs.ts";
import { diff } from "./diff.ts";
import { getDigests, verifyDigests } from "./digests.ts";
import type { Endpoint } from "./endpoint.ts";
import { getEpisodes } from "./episodes.ts";
import { getEvents, verifyEvents } from "./events.ts";
import { getAnnotated, getExpected } from "./expected.ts";
import { explainProgram } from "./explain.ts";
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
import { verify, verifyAny } from "./verify.ts";
import { getJobScript, verifySuite } from "./verify_suite.ts";

const DECLARED: readonly Endpoint[] = [
  home,
  listLabs,
  getLab,
  listScenarios,
  getScenario,
  listSuites,
  getSuite,
  scoreSuite,
  verifySuite,
  decideVerdicts,
  explainProgram,
  listBugs,
  getBug,
  getExpected,
  getAnnotated,
  getDigests,
  verifyDigests,
  bisect,
  getTrace,
  getTraceSchema,
  getDiagram,
  getEpisodes,
  getEvents,
  verifyEvents,
  verify,
  verifyAny,
  diff,
  getLabFile,
  readLabFiles,
  listProblems,
  healthz,
  openApi,
  llms,
  getJobScript,
  mcp,
];

/** Every endpoint of the API. GET endpoints for runs also accept POST, with the scenario as the body. */
export const ENDPOINTS: readonly Endpoint[] = DECLARED.flatMap((endpoint) => {
  const { method, takes } = endpoint;
  const takesScenario = takes === "run" || takes === "state";
  return method === "GET" && takesScenario ? [endpoint, postVariantOf(endpoint)] : [endpoint];
});
