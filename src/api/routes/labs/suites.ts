import * as z from "zod";
import { Problem } from "../../../base/errors.ts";
import { formatSuiteTable } from "../../../exam/plan/suite_table.ts";
import { varyHeader } from "../../http/conditional.ts";
import { JSON_OR_TEXT } from "../../http/negotiate.ts";
import { SWITCH } from "../../http/query.ts";
import { jsonResponse, textResponse } from "../../http/respond.ts";
import { scenarioSchema, suiteSummarySchema } from "../../labs/documents.ts";
import { formatParameter, json } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const suitesSchema = z
  .strictObject({ lab: z.string(), suites: z.array(suiteSummarySchema) })
  .meta({ id: "SuiteList" });

const suiteSchema = z
  .strictObject({
    lab: z.string(),
    ...suiteSummarySchema.shape,
    scenarios: z.array(scenarioSchema),
  })
  .meta({ id: "Suite" });

export const listSuites = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/suites",
  operationId: "listSuites",
  summary: "List a lab's suites",
  description:
    "A suite is a set of scenarios that run together. The `published` suite is listed first.",
  query: {},
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The suites", content: json(suitesSchema) } },
  handle: ({ lab }) =>
    lab.withCaching(["suites"], async () =>
      jsonResponse({ lab: lab.id, suites: await lab.suites() }),
    ),
});

export const getSuite = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/suites/:suite",
  operationId: "getSuite",
  summary: "Get a suite",
  description:
    "The `text` format has one line per scenario, with four tab-separated columns: the program's flags, the dump size, the hash and " +
    "the scenario id. It isn't available for labs with input files. The request fails if any case in the suite hasn't been recorded.",
  query: {
    format: formatParameter(JSON_OR_TEXT),
    digests: {
      type: SWITCH,
      description:
        "Set to 1 to add a fifth column to the `text` format: the SHA-256 of the `--digests` output",
    },
  },
  takes: "lab",
  isForAnyLab: true,
  responses: { 200: { description: "The suite", content: json(suiteSchema, "text/plain") } },
  async handle({ c, lab, query }) {
    const { summary, scenarios } = await lab.suite(c.req.param("suite") ?? "");
    const { format } = query;
    // Reject the text format for input-file labs: a job that reads only flags would run the program
    // without its input, and skip the invalid inputs.
    if (format === "text" && lab.customLab?.hasInputs) {
      const detail = `the cases of ${lab.id} are input files, which this format can't list; use format=json`;
      throw new Problem("invalid-parameters", [{ parameter: "format", detail }]);
    }
    const headers = varyHeader(c);
    return lab.withCaching([summary.id, format], async () => {
      if (format === "json")
        return jsonResponse({ lab: lab.id, ...summary, scenarios }, 200, headers);
      const rows = scenarios.map((scenario) => ({ ...scenario, flags: lab.flagsOf(scenario.id) }));
      return textResponse(formatSuiteTable(rows, query.digests === true), 200, headers);
    });
  },
});
