import { LIMITS } from "../../base/limits.ts";
import { streamEventLog } from "../../diagnose/events/events_of_run.ts";
import { eventsReportSchema } from "../../report/runs/events_report.ts";
import { eventLineSchema } from "../../report/runs/events_schema.ts";
import { planBody, readBody } from "../http/body.ts";
import { conditionalResponse } from "../http/conditional.ts";
import { FORM_TYPE } from "../http/media_type.ts";
import { JSON_OR_TEXT } from "../http/negotiate.ts";
import { originOf } from "../http/origin.ts";
import { FROM, rangeOf, UNTIL } from "../http/range.ts";
import { jsonOrText, streamText, textResponse, verdictStatus } from "../http/respond.ts";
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
} from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

export const getEvents = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/events",
  operationId: "getEvents",
  summary: "Every message, timer and proposal of a correct run",
  description: `The expected output of \`--events\`: one line of JSON for each event. A response has at most ${LIMITS.event_lines} lines, so ask for a longer run in parts.`,
  query: { from: FROM, until: UNTIL },
  takes: "run",
  headers: REVALIDATION,
  responses: cacheableResponses("The events. The schema describes one line", {
    "application/x-ndjson": { schema: eventLineSchema },
  }),
  async handle({ c, lab, scenario, query, runContext }) {
    const range = rangeOf(scenario, query);
    return conditionalResponse(c, lab, ["events", scenario.query, range], async () => {
      await runContext.begin();
      // Make all lines before sending the first, so that an exceeded limit can still be an error.
      const limits = { max: LIMITS.event_lines, maxInStep: LIMITS.step_events };
      const lines = streamEventLog(scenario, range, limits);
      const type = { "Content-Type": "application/x-ndjson" };
      return textResponse(await streamText(lines, runContext), 200, type);
    });
  },
});

export const verifyEvents = defineEndpoint({
  method: "POST",
  path: "/v1/labs/:lab/events/verify",
  operationId: "verifyEvents",
  summary: "Find the first wrong line of your event log",
  description:
    "Says whether the first wrong event is missing, additional, different or in the wrong order. Also shows the last correct events, the " +
    "state of the node before the event, the rule in the specification, whether later events are correct again, and the bug that reproduces your lines.",
  query: {
    from: FROM,
    until: UNTIL,
    format: formatParameter(JSON_OR_TEXT, "report"),
    fail: FAIL,
    details: DETAILS,
  },
  takes: "run",
  requestBody: {
    description: `Your program's output with \`--events\`, in at most ${LIMITS.verified_events} lines.`,
    content: plain("application/x-ndjson", "text/plain", "application/octet-stream", FORM_TYPE),
  },
  headers: BODY_HEADERS,
  responses: verdictResponses(
    json(eventsReportSchema, "text/plain"),
    "`match`, `mismatch`, `truncated` or `trailing-lines`",
  ),
  async handle({ c, scenario, query, runContext }) {
    const range = rangeOf(scenario, query);
    const plan = planBody(c.req.raw.headers);
    const origin = originOf(c.req.url);
    // Few requests need this code, so the Worker starts without it.
    const { verifyEvents } = await import("../../engine/verify_events.ts");
    const report = await verifyEvents(
      scenario,
      range,
      (push) => readBody(c.req.raw, plan, LIMITS.body_bytes, push),
      { runContext, origin },
    );
    const { renderEventsReport } = await import("../../report/runs/events_report.ts");
    const text = () => renderEventsReport(scenario, report, query.details === true);
    return jsonOrText(query.format, report, text, verdictStatus(report, query.fail));
  },
});
