import { LIMITS } from "../../../base/limits.ts";
import { streamEventLog } from "../../../diagnose/events/events_of_run.ts";
import { eventsReportSchema } from "../../../report/runs/events_report.ts";
import { eventLineSchema } from "../../../report/runs/events_schema.ts";
import { createLinesFeed } from "../../bodies/lines_body.ts";
import { streamText } from "../../capacity/large_response.ts";
import { conditionalResponse } from "../../http/conditional.ts";
import { FORM_TYPE } from "../../http/media_type.ts";
import { JSON_OR_TEXT } from "../../http/negotiate.ts";
import { originOf } from "../../http/origin.ts";
import { FROM, resolveStepRange, UNTIL } from "../../http/range.ts";
import { jsonOrText, textResponse, verdictStatus } from "../../http/respond.ts";
import {
  BODY_HEADERS,
  cacheableResponses,
  DETAILS,
  FAIL,
  formatParameter,
  json,
  plain,
  REVALIDATION,
  verdictResponses,
} from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

export const getEvents = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/events",
  operationId: "getEvents",
  summary: "Get every message, timer and proposal in a correct run",
  description: `Returns the expected \`--events\` output: one JSON line per event. Responses are limited to ${LIMITS.event_lines} lines, so fetch longer runs one range at a time.`,
  query: { from: FROM, until: UNTIL },
  takes: "run",
  headers: REVALIDATION,
  responses: cacheableResponses("The events. The schema describes one line", {
    "application/x-ndjson": { schema: eventLineSchema },
  }),
  async handle({ c, lab, scenario, query, runContext }) {
    const range = resolveStepRange(scenario, query);
    return conditionalResponse(c, lab, ["events", scenario.query, range], async () => {
      // Buffer all lines, so that exceeding a limit can still produce an HTTP error.
      const limits = { max: LIMITS.event_lines, maxInStep: LIMITS.step_events };
      const lines = await streamText(runContext, async () => {
        await runContext.begin();
        return streamEventLog(scenario, range, limits);
      });
      const type = { "Content-Type": "application/x-ndjson" };
      return textResponse(lines, 200, type);
    });
  },
});

export const verifyEventsEndpoint = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/events/verify",
  operationId: "verifyEvents",
  summary: "Find the first wrong line in your event log",
  description:
    "Reports whether the first wrong event is missing, extra, different or out of order. For context, it shows the last correct events, the node's state before " +
    "the event, and the relevant rule in the specification. It also tells you whether later events are correct again, and which bug reproduces your log.",
  query: {
    from: FROM,
    until: UNTIL,
    format: formatParameter(JSON_OR_TEXT, "report"),
    fail: FAIL,
    details: DETAILS,
  },
  takes: "run",
  requestBody: {
    description: `Your program's \`--events\` output, up to ${LIMITS.verified_events} lines.`,
    content: plain("application/x-ndjson", "text/plain", "application/octet-stream", FORM_TYPE),
  },
  headers: BODY_HEADERS,
  responses: verdictResponses(
    json(eventsReportSchema, "text/plain"),
    "`match`, `mismatch`, `truncated` or `trailing-lines`",
  ),
  async handle({ c, scenario, query, runContext }) {
    const range = resolveStepRange(scenario, query);
    const feed = createLinesFeed(c.req.raw, runContext);
    const origin = originOf(c.req.url);
    // Imported on demand to keep Worker startup fast.
    const { verifyEvents } = await import("../../../engine/verify_events.ts");
    const report = await verifyEvents(scenario, range, feed, { runContext, origin });
    const { renderEventsReport } = await import("../../../report/runs/events_report.ts");
    const text = () => renderEventsReport(scenario, report, query.details === true);
    return jsonOrText(query.format, report, text, verdictStatus(report, query.fail));
  },
});
