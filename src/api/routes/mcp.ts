import { LIMITS } from "../../base/limits.ts";
import { parseJsonBody } from "../bodies/json_body.ts";
import { readTextBody } from "../bodies/whole_body.ts";
import { servedLabs } from "../http/custom_labs.ts";
import { originOf, requireOwnOrigin } from "../http/origin.ts";
import { enforceRateLimit } from "../http/rate_limit.ts";
import type { ApiRequest } from "../mcp/tools.ts";
import { plain } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const EXPECTED =
  'a JSON-RPC 2.0 message, or an array of them: {"jsonrpc": "2.0", "id": 1, "method": "tools/list", "params": {}}';

export const mcp = defineEndpoint({
  method: "POST",
  path: "/mcp",
  operationId: "mcp",
  summary: "Call the oracle from a coding agent (Model Context Protocol)",
  description:
    "Uses the Streamable HTTP transport, without sessions or subscriptions. The tools are `list_labs`, `expected`, `verify`, `diff`, `explain` and " +
    "`trace`. They call this API, so the same limits and errors apply. The `Accept` header must include both `application/json` and `text/event-stream`.",
  query: {},
  takes: "nothing",
  requestBody: {
    description: `A JSON-RPC 2.0 message, or a batch of up to ${LIMITS.mcp_batch_messages} messages. The size limit is ${LIMITS.mcp_body_bytes} bytes.`,
    content: { "application/json": { example: null, is: "a JSON-RPC 2.0 message" } },
  },
  allowsLocalOrigins: true,
  headers: {
    Origin: "If present, it must be the oracle's own origin or a localhost origin",
  },
  responses: {
    200: {
      description: "The response, as JSON or as a stream with one event per request",
      content: plain("application/json", "text/event-stream"),
    },
    202: { description: "The notification was accepted", content: {} },
    400: {
      description:
        "A JSON-RPC error if the message, protocol revision or headers are invalid, or an RFC 9457 error if the body isn't a JSON object or array",
      content: plain("application/json", "application/problem+json"),
    },
  },
  async handle({ c, registry, runContext }) {
    requireOwnOrigin(c.req.header("Origin"), c.req.url);
    const origin = originOf(c.req.url);
    const { text } = await readTextBody(c.req.raw, LIMITS.mcp_body_bytes, runContext);
    const messages = await parseJsonBody(text, "McpMessages", EXPECTED);
    // Count each message toward the rate limit. The first was counted with the request.
    if (Array.isArray(messages)) for (const _ of messages.slice(1)) await enforceRateLimit(c);
    // Leave the scheduler: each tool call becomes an API request that is scheduled separately.
    runContext.end();
    const labs = [...registry, ...(await servedLabs(c))];
    const api = c.get("api");
    // Imported on demand to keep Worker startup fast.
    const { handleMcp } = await import("../mcp/server.ts");
    const callApi = async ({ path, type, body }: ApiRequest) => {
      const method = body === undefined ? "GET" : "POST";
      const headers = type === undefined ? {} : { "Content-Type": type };
      const { signal } = c.req.raw;
      return api(
        new Request(origin + path, { method, headers, body: body ?? null, signal }),
        c.env,
      );
    };
    const oracle = { origin, builtInLabs: registry, labs, callApi };
    return handleMcp(c.req.raw, parseWithExactIntegers(text), oracle);
  },
});

/** JSON.parse with the reviver's `source` (a number's exact text), which the ES2024 types lack. */
const parse = JSON.parse as (
  text: string,
  reviver: (name: string, value: unknown, context: { readonly source: string }) => unknown,
) => unknown;

/**
 * Replaces integers beyond 2^53 - 1 with their source text, because JSON.parse rounds them. Lab
 * parameters accept numbers of any size as strings.
 */
function parseWithExactIntegers(text: string): unknown {
  return parse(text, (_, value, { source }) =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? source : value,
  );
}
