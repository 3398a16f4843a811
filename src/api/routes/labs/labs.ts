import * as z from "zod";
import { loadLabs } from "../../../labs/lab_entry.ts";
import { DOCUMENT_CACHE } from "../../http/conditional.ts";
import { servedLabs } from "../../http/custom_labs.ts";
import { jsonResponse } from "../../http/respond.ts";
import {
  labSchema,
  labSummaryDocument,
  labSummarySchema,
  scenarioSchema,
} from "../../labs/documents.ts";
import { json } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const labsSchema = z.strictObject({ labs: z.array(labSummarySchema) }).meta({ id: "LabList" });
const scenariosSchema = z
  .strictObject({ scenarios: z.array(scenarioSchema) })
  .meta({ id: "ScenarioList" });

export const listLabs = defineEndpoint({
  method: "GET",
  path: "/v1/labs",
  operationId: "listLabs",
  summary: "List the labs",
  description:
    "Lists the built-in labs, which the oracle simulates, and any custom labs, which use recorded dumps.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The labs", content: json(labsSchema) } },
  async handle({ c, registry }) {
    const labs = (await loadLabs(registry)).map(labSummaryDocument);
    const served = await servedLabs(c);
    if (served.length === 0) return jsonResponse({ labs }, 200, DOCUMENT_CACHE);
    const { customLabSummaries } = await import("../../labs/custom_adapter.ts");
    const custom = await customLabSummaries(c, served);
    return jsonResponse({ labs: [...labs, ...custom] }, 200, { "Cache-Control": "no-cache" });
  },
});

export const getLab = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab",
  operationId: "getLab",
  summary: "Get a lab",
  description:
    "Returns the lab's parameters, published scenarios, dump layout, invariants and runbook (the likely " +
    "bug for each part of a dump). It also lists behaviour that the published hashes don't cover.",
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
  summary: "List a lab's published scenarios",
  description:
    "Lists the scenarios that the course publishes hashes for, or a custom lab's scenarios. Each entry includes the parameters, command line, hash and dump size.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The scenarios", content: json(scenariosSchema) } },
  handle: ({ lab }) =>
    lab.withCaching(["scenarios"], async () => jsonResponse({ scenarios: await lab.scenarios() })),
});

export const getScenario = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/scenarios/:id",
  operationId: "getScenario",
  summary: "Get a scenario from any suite",
  description: "Returns the scenario's parameters, command line, hash and dump size.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The scenario", content: json(scenarioSchema) } },
  handle({ c, lab }) {
    const id = c.req.param("id") ?? "";
    return lab.withCaching(["scenario", id], async () => jsonResponse(await lab.scenario(id)));
  },
});
