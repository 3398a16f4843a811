import { LIMITS } from "../../../base/limits.ts";
import { runInSlices } from "../../../base/run_context.ts";
import type { Lab } from "../../../labs/lab.ts";
import { choice, u32, withArticle } from "../../../labs/parts/parameter_types.ts";
import { traceLines } from "../../../labs/trace/lines.ts";
import { defaultWindow, traceWindow } from "../../../labs/trace/window.ts";
import { traceLineSchema } from "../../../report/runs/trace_schema.ts";
import { renderTraceChunks, traceAsNdjson } from "../../../report/runs/trace_text.ts";
import { streamText } from "../../capacity/large_response.ts";
import { conditionalResponse } from "../../http/conditional.ts";
import { TEXT_OR_NDJSON } from "../../http/negotiate.ts";
import { builtDocument } from "../../http/page.ts";
import { SWITCH } from "../../http/query.ts";
import { FROM, invalidQueryParameter, resolveStepRange, STRIDE, UNTIL } from "../../http/range.ts";
import { textResponse } from "../../http/respond.ts";
import { cacheableResponses, formatParameter, plain, REVALIDATION } from "../declarations.ts";
import { defineEndpoint } from "../endpoint.ts";

export const getTrace = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/trace",
  operationId: "getTrace",
  summary: "Get every node's state after every tick",
  description:
    "Shows each node's main fields and which nodes changed, either as a table or as one NDJSON line per tick " +
    `or operation. Responses are limited to ${LIMITS.trace_rows} rows, counting one row per node per tick.`,
  query: {
    from: FROM,
    until: UNTIL,
    stride: STRIDE,
    changes: {
      type: SWITCH,
      description: "Set to 1 to skip ticks in which nothing changes",
    },
    events: {
      type: SWITCH,
      description: "Set to 1 to include each tick's messages, timers and proposals",
    },
    fields: {
      type: choice("scope", "all"),
      description:
        "Which fields to show. The default, `scope`, shows the main fields. `all` adds state that isn't in the dump: votes, deadlines, acknowledgements and pending messages",
    },
    format: formatParameter(TEXT_OR_NDJSON),
  },
  takes: "run",
  headers: REVALIDATION,
  responses: cacheableResponses("The trace. The schema describes one line of NDJSON", {
    "text/plain": { example: null },
    "application/x-ndjson": { schema: traceLineSchema },
  }),
  async handle({ c, lab, scenario, query, runContext }) {
    const range = resolveStepRange(scenario, query);
    const { format, changes = false, events = false, fields = "scope" } = query;
    const selection = { changes, events, fields };
    return conditionalResponse(
      c,
      lab,
      ["trace", format, scenario.query, range, selection],
      async () => {
        // Buffer all lines, so that exceeding a limit can still produce an HTTP error.
        const body = await streamText(runContext, async () => {
          const lines = await runInSlices(traceLines(scenario, range, selection), runContext);
          return format === "text" ? renderTraceChunks(lab, lines) : traceAsNdjson(lab, lines);
        });
        const type = format === "text" ? {} : { "Content-Type": "application/x-ndjson" };
        return textResponse(body, 200, type);
      },
    );
  },
});

const SCHEMA_TYPE = "application/schema+json";

/** Returns the path of the static asset with the schema for a lab's trace lines. */
export function traceSchemaFile({ id }: Lab): string {
  return `/schemas/trace-${id}.json`;
}

export const getTraceSchema = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/trace/schema",
  operationId: "getTraceSchema",
  summary: "Get the JSON Schema for a trace line",
  description: "The schema uses draft 2020-12, and is also included in the OpenAPI document.",
  query: {},
  takes: "lab",
  responses: { 200: { description: "The schema", content: plain(SCHEMA_TYPE) } },
  handle({ c, lab }) {
    return builtDocument(c, traceSchemaFile(lab), SCHEMA_TYPE);
  },
});

export const getDiagram = defineEndpoint({
  method: "GET",
  path: "/v1/labs/:lab/trace.svg",
  operationId: "getDiagram",
  summary: "Draw part of a correct run",
  description:
    "Each node is drawn as a line, with time running from left to right. Each message is an arrow from the sender to the receiver, " +
    `or to the point where it was lost. Diagrams are limited to ${LIMITS.diagram_steps} ticks and ${LIMITS.diagram_messages} messages.`,
  query: {
    from: FROM,
    until: { ...UNTIL, description: "End the diagram before this tick or operation" },
    mark: {
      type: u32(),
      description:
        "The tick or operation to highlight. If you omit `from` and `until`, the diagram shows the surrounding part of the run",
    },
  },
  takes: "run",
  headers: REVALIDATION,
  responses: cacheableResponses("The diagram", plain("image/svg+xml")),
  async handle({ c, lab, scenario, query, runContext }) {
    const { mark = null, from = null, until = null } = query;
    if (mark !== null && mark >= scenario.steps) {
      const expected = `${withArticle(lab.step_name)} below ${scenario.steps}`;
      throw invalidQueryParameter("mark", `mark is ${mark}; expected ${expected}`);
    }
    const range = resolveStepRange(scenario, query, defaultWindow(scenario, { from, until }, mark));
    return conditionalResponse(c, lab, ["diagram", scenario.query, range, mark], async () => {
      const window = await runInSlices(traceWindow(scenario, range.from, range.until), runContext);
      const type = { "Content-Type": "image/svg+xml; charset=utf-8" };
      // Imported on demand to keep Worker startup fast.
      const { diagram } = await import("../../../report/runs/diagram.ts");
      return textResponse(diagram(scenario, window, mark), 200, type);
    });
  },
});
