import * as z from "zod";
import { loadLabs } from "../../labs/lab_entry.ts";
import { DOCUMENT_CACHE } from "../http/conditional.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import { jsonResponse } from "../http/respond.ts";
import { labSchema, labSummary, labSummarySchema, scenarioSchema } from "../labs/documents.ts";
import { json } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const labsSchema = z.strictObject({ labs: z.array(labSummarySchema) }).meta({ id: "LabList" });
const scenariosSchema = z
  .strictObject({ scenarios: z.array(scenarioSchema) })
  .meta({ id: "ScenarioList" });

export const listLabs = defineEndpoint({
  method: "GET",
  path: "/v1/labs",
  operationId: "listLabs",
  summary: "The labs",
  description: "The labs that the oracle simulates, and your own labs with recorded dumps.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The labs", content: json(labsSchema) } },
  async handle({ c, registry }) {
    const labs = (await loadLabs(registry)).map(labSummary);
    const served = await servedLabs(c);
    if (served.length === 0) return jsonResponse({ labs }, 200, DOCUMENT_CACHE);
    const { recordedLabSummaries } = await import("../labs/offer_recorded.ts");
    const recorded = await recordedLabSummaries(c, served);
    return jsonResponse({ labs: [...labs, ...recorded] }, 200, { "Cache-Control": "no-cache" });
  },
});

export const getLab = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab",
  operationId: "getLab",
  summary: "One lab",
  description:
    "Gives the lab's parameters, published scenarios, dump layout, invariants and runbook (the likely bug for each part of a " +
    "dump). It also lists the behaviour that the published hashes don't check.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The lab", content: json(labSchema) } },
  handle: ({ lab }) => lab.withCaching(["lab"], async () => jsonResponse(await lab.document())),
});

export const listScenarios = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/scenarios",
  operationId: "listScenarios",
  summary: "The published scenarios of a lab",
  description:
    "Lists the scenarios whose hashes the course publishes, or those of your own lab. Each has its parameters, command line, hash and size.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The scenarios", content: json(scenariosSchema) } },
  handle: ({ lab }) =>
    lab.withCaching(["scenarios"], async () => jsonResponse({ scenarios: lab.scenarios() })),
});

export const getScenario = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/scenarios/:id",
  operationId: "getScenario",
  summary: "One scenario of a suite",
  description: "Gives the scenario's parameters, command line, hash and size.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The scenario", content: json(scenarioSchema) } },
  handle({ c, lab }) {
    const id = c.req.param("id") ?? "";
    return lab.withCaching(["scenario", id], async () => jsonResponse(await lab.scenario(id)));
  },
});
