import * as z from "zod";
import type { Lab } from "../../../labs/lab.ts";
import type { Bug } from "../../../labs/parts/bug.ts";
import { bugDocument, bugDocumentSchema } from "../../../report/diagnosis/bug_document.ts";
import { DOCUMENT_CACHE } from "../../http/conditional.ts";
import { findOrThrow } from "../../http/path_parameter.ts";
import { jsonResponse } from "../../http/respond.ts";
import { json } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

const bugSchema = bugDocumentSchema.extend({ href: z.string() }).meta({ id: "Bug" });

const bugsSchema = z
  .strictObject({ lab: z.string(), bugs: z.array(bugSchema) })
  .meta({ id: "BugList" });

function bugWithHref(lab: Lab, bug: Bug): z.infer<typeof bugSchema> {
  return {
    ...bugDocument(lab.suites, bug),
    href: `/v1/labs/${lab.id}/bugs/${bug.id}`,
  };
}

export const listBugs = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/bugs",
  operationId: "listBugs",
  summary: "List a lab's known bugs",
  description:
    "Lists the common bugs that Assay recognises, and the scenarios that catch each one.",
  query: {},
  takes: "lab",
  responses: { 200: { description: "The bugs", content: json(bugsSchema) } },
  async handle({ lab }) {
    const { catalogueOf } = await import("../../../diagnose/transport/transports.ts");
    const bugs = catalogueOf(lab).map((bug) => bugWithHref(lab, bug));
    return jsonResponse({ lab: lab.id, bugs }, 200, DOCUMENT_CACHE);
  },
});

export const getBug = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/bugs/:bug",
  operationId: "getBug",
  summary: "Get a known bug",
  description: "Returns the bug's effect, cause and fix, and the scenarios that catch it.",
  query: {},
  takes: "lab",
  responses: { 200: { description: "The bug", content: json(bugSchema) } },
  async handle({ c, lab }) {
    const { catalogueOf } = await import("../../../diagnose/transport/transports.ts");
    const id = c.req.param("bug") ?? "";
    const known = `an id from /v1/labs/${lab.id}/bugs`;
    const bug = findOrThrow(catalogueOf(lab), id, "bug", `${lab.id} has no known bug`, known);
    return jsonResponse(bugWithHref(lab, bug), 200, DOCUMENT_CACHE);
  },
});
