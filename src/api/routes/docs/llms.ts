import { loadLabs } from "../../../labs/lab_entry.ts";
import { servedLabs } from "../../http/custom_labs.ts";
import { originOf } from "../../http/origin.ts";
import { textResponse } from "../../http/respond.ts";
import { plain } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

export const llms = defineEndpoint({
  method: "GET",
  path: "/llms.txt",
  operationId: "llms",
  summary: "Get an API summary for language models",
  description: "The summary follows [the llms.txt convention](https://llmstxt.org).",
  query: {},
  takes: "nothing",
  responses: { 200: { description: "The document", content: plain("text/markdown") } },
  async handle({ c, registry }) {
    const { overview } = await import("./llms_text.ts");
    // Don't cache: the text contains the host name, and caches may ignore the host.
    return textResponse(
      overview(await loadLabs(registry), await servedLabs(c), originOf(c.req.url)),
      200,
      {
        "Content-Type": "text/markdown; charset=utf-8",
        "Cache-Control": "no-store",
      },
    );
  },
});
