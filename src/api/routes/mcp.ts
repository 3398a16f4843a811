import { LIMITS } from "../../base/limits.ts";
import { isObject } from "../../base/text/input_text.ts";
import { parseJson } from "../http/json_body.ts";
import { anything, type BodyShape, listOf, recordOf } from "../http/json_shape.ts";
import { originOf, requireOwnOrigin } from "../http/origin.ts";
import { enforceRateLimit } from "../http/rate_limit.ts";
import { servedLabs } from "../http/recorded_labs.ts";
import { readText } from "../http/whole_body.ts";
import { plain } from "./declarations.ts";
import { defineEndpoint } from "./endpoint.ts";

const EXPECTED =
  'a message of JSON-RPC 2.0, or an array of them: {"jsonrpc": "2.0", "id": 1, "method": "tools/list", "params": {}}';

type Message = Record<string, unknown>;

const MESSAGE = recordOf(anything);
const BATCH = listOf(MESSAGE, LIMITS.mcp_batch_messages);
const BODY: BodyShape<Message | Message[]> = (value, path, issues) =>
  (Array.isArray(value) ? BATCH : MESSAGE)(value, path, issues);

export const mcp = defineEndpoint({
  method: "POST",
  path: "/mcp",
  operationId: "mcp",
  summary: "The oracle as tools for coding agents (Model Context Protocol)",
  description:
    "Streamable HTTP without sessions or subscriptions. The tools list_labs, expected, verify, diff, explain and trace call this API and have its " +
    "limits and errors. Accept must contain both application/json and text/event-stream.",
  query: {},
  takes: "nothing",
  requestBody: {
    description: `A message of JSON-RPC 2.0 or a batch of up to ${LIMITS.mcp_batch_messages}, at most ${LIMITS.mcp_body_bytes} bytes.`,
    content: { "application/json": { example: null, is: "a message of JSON-RPC 2.0" } },
  },
  isForOwnPages: true,
  headers: {
    Origin: "Must be missing, the oracle's own, or on localhost",
  },
  responses: {
    200: {
      description: "The answer, as JSON or as a stream with an event for each request",
      content: plain("application/json", "text/event-stream"),
    },
    202: { description: "The notification was accepted", content: {} },
    400: {
      description:
        "An error of JSON-RPC if the message, its revision or its headers are invalid. An error of RFC 9457 if the body is no JSON object or array",
      content: plain("application/json", "application/problem+json"),
    },
  },
  async handle({ c, registry, runContext }) {
    requireOwnOrigin(c.req.header("Origin"), c.req.url);
    const origin = originOf(c.req.url);
    const { text } = await readText(c.req.raw, LIMITS.mcp_body_bytes, runContext);
    const messages = withExactIntegers(parseJson(text, BODY, EXPECTED), text);
    // Each message counts for the rate limit. The first was counted with the request.
    if (Array.isArray(messages)) for (const _ of messages.slice(1)) await enforceRateLimit(c);
    // Leave the scheduler: each tool call becomes an API request that is scheduled separately.
    runContext.end();
    const labs = [...registry, ...(await servedLabs(c))].map(({ id }) => id);
    const api = c.get("api");
    // Only agents need this code.
    const { handleMcp } = await import("../mcp/server.ts");
    return handleMcp(c.req.raw, messages, labs, async ({ path, type, body }) => {
      const method = body === undefined ? "GET" : "POST";
      const headers = type === undefined ? {} : { "Content-Type": type };
      const { signal } = c.req.raw;
      return api(
        new Request(origin + path, { method, headers, body: body ?? null, signal }),
        c.env,
      );
    });
  },
});

/** JSON.parse with the reviver's `source` argument, which the ES2024 types lack. It gives a number's unrounded text. */
const parse = JSON.parse as (
  text: string,
  reviver: (name: string, value: unknown, context: { readonly source: string }) => unknown,
) => unknown;

/**
 * Replaces integers beyond 2^53 - 1 in tool arguments with their source text, because JSON.parse rounds them. Lab parameters accept
 * numbers of any size as strings.
 */
function withExactIntegers(body: Message | Message[], text: string): Message | Message[] {
  const exact = parse(text, (_, value, { source }) =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? source : value,
  );
  return Array.isArray(body)
    ? body.map((message, at) => withArgumentsOf((exact as Message[])[at] as Message, message))
    : withArgumentsOf(exact as Message, body);
}

function withArgumentsOf({ params }: Message, message: Message): Message {
  const rawParams = message["params"];
  if (!isObject(params) || !isObject(rawParams) || !Object.hasOwn(params, "arguments"))
    return message;
  return { ...message, params: { ...rawParams, arguments: params["arguments"] } };
}
