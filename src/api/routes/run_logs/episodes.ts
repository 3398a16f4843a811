import { LIMITS } from "../../../base/limits.ts";
import { runInSlices } from "../../../base/run_context.ts";
import { narrate } from "../../../labs/trace/episodes.ts";
import {
  episodesAsText,
  episodesResponse,
  episodesSchema,
} from "../../../report/runs/episodes_response.ts";
import { conditionalResponse } from "../../http/conditional.ts";
import { JSON_OR_TEXT } from "../../http/negotiate.ts";
import { jsonResponse, textResponse } from "../../http/respond.ts";
import { cacheableResponses, formatParameter, json, REVALIDATION } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

export const getEpisodes = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/episodes",
  operationId: "getEpisodes",
  summary: "Summarise a correct run",
  description: `Describes the run as a series of episodes, such as elections and link failures. The response lists up to ${LIMITS.listed_episodes} episodes and includes the total count.`,
  query: {
    format: formatParameter(JSON_OR_TEXT),
  },
  takes: "run",
  headers: REVALIDATION,
  responses: cacheableResponses("The episodes", json(episodesSchema, "text/plain")),
  async handle({ c, lab, scenario, query: { format }, runContext }) {
    return conditionalResponse(c, lab, ["episodes", format, scenario.query], async (versions) => {
      const episodes = await runInSlices(narrate(scenario), runContext);
      return format === "text"
        ? textResponse(episodesAsText(lab, episodes))
        : jsonResponse(episodesResponse(scenario, episodes, versions));
    });
  },
});
