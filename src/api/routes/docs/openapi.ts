import { builtDocument } from "../../http/page.ts";
import { plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

/** The OpenAPI document's path, both as a route and as a static asset. */
export const OPENAPI = "/openapi.json";

export const openApi = defineEndpoint({
  method: "GET",
  path: OPENAPI,
  operationId: "openapi",
  summary: "Get the OpenAPI document",
  description:
    "Returns an OpenAPI 3.1 description of this API, which you can use to generate a client.",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The document", content: plain("application/json") } },
  handle({ c }) {
    return builtDocument(c, OPENAPI, "application/json");
  },
});
