import { isObject } from "../../base/text/input_text.ts";
import { textResponse } from "../http/respond.ts";
import type { Arguments } from "./arguments.ts";

/**
 * The sessionless HTTP transport of the Model Context Protocol:
 * https://modelcontextprotocol.io/specification/2026-07-28 and earlier revisions.
 * test/api/mcp/server.node.test.ts compares its responses with the official SDK's.
 */

/** From this revision on, every request states its revision, in `_meta` and in a header. */
export const MODERN_REVISION = "2026-07-28";
/** The revisions whose sessions start with `initialize`, newest first. */
export const LEGACY_REVISIONS = [
  "2025-11-25",
  "2025-06-18",
  "2025-03-26",
  "2024-11-05",
  "2024-10-07",
];
/** The prefix of the protocol's own keys in `_meta`. */
export const META_PREFIX = "io.modelcontextprotocol/";

/** Each error's JSON-RPC code and HTTP status. */
const ERRORS = {
  "media-type": [-32000, 415],
  accept: [-32000, 406],
  "legacy-revision": [-32000, 400],
  revision: [-32022, 400],
  headers: [-32020, 400],
  message: [-32600, 400],
  method: [-32601, 404],
  meta: [-32602, 400],
  params: [-32602, 200],
  limit: [-32603, 200],
} as const;

export class RpcError extends Error {
  readonly kind: keyof typeof ERRORS;
  readonly data: object | undefined;

  constructor(kind: keyof typeof ERRORS, message: string, data?: object) {
    super(message);
    this.kind = kind;
    this.data = data;
  }
}

export interface RpcRequest {
  readonly id: string | number;
  readonly method: string;
  readonly params: Arguments;
  readonly isModern: boolean;
}

/** One message, or a batch of them as revision 2025-03-26 allows. */
export type RpcBody = Arguments | Arguments[];

/** Returns a request's result, or throws an RpcError. */
type RpcHandler = (request: RpcRequest) => Promise<object>;

interface RpcResponse {
  readonly message: object;
  readonly status: number;
}

/** Handles the requests in a body in order. One invalid message fails the whole batch. */
export async function handleRpcBody(
  headers: Headers,
  body: RpcBody,
  resultOf: RpcHandler,
): Promise<Response> {
  let requests: RpcRequest[];
  try {
    requests = requestsOf(headers, body);
  } catch (error) {
    const id = !Array.isArray(body) && isId(body["id"]) ? body["id"] : null;
    return asJson(rpcErrorResponse(error, id));
  }
  const [first] = requests;
  if (first === undefined) return new Response(null, { status: 202 });
  if (first.isModern) return asJson(await handleRpcRequest(first, resultOf));
  // Legacy revisions get each response as a server-sent event, even if it is an error.
  let events = "";
  for (const request of requests) {
    const { message } = await handleRpcRequest(request, resultOf);
    events += `event: message\ndata: ${JSON.stringify(message)}\n\n`;
  }
  return textResponse(events, 200, {
    "Content-Type": "text/event-stream",
    "Cache-Control": "no-cache, no-transform",
  });
}

async function handleRpcRequest(request: RpcRequest, resultOf: RpcHandler): Promise<RpcResponse> {
  const { id } = request;
  try {
    return { message: { result: await resultOf(request), jsonrpc: "2.0", id }, status: 200 };
  } catch (error) {
    return rpcErrorResponse(error, id);
  }
}

/** Converts an RpcError to a response. Rethrows any other error. */
function rpcErrorResponse(error: unknown, id: RpcRequest["id"] | null): RpcResponse {
  if (!(error instanceof RpcError)) throw error;
  const [code, status] = ERRORS[error.kind];
  const { message, data } = error;
  return { message: { error: { code, message, data }, jsonrpc: "2.0", id }, status };
}

function asJson({ message, status }: RpcResponse): Response {
  return Response.json(message, { status });
}

function requestsOf(headers: Headers, body: RpcBody): RpcRequest[] {
  const isBatch = Array.isArray(body);
  const messages = isBatch ? body : [body];
  if (messages.length === 0) throw new RpcError("message", "the batch is empty");
  return messages.flatMap((message) => requestOf(headers, message, isBatch) ?? []);
}

function isId(id: unknown): id is string | number {
  return typeof id === "string" || Number.isInteger(id);
}

/** Validates a message and its headers. Returns null for a notification or a response. */
function requestOf(headers: Headers, message: Arguments, isInBatch: boolean): RpcRequest | null {
  if (!/^application\/json\s*(;|$)/i.test(headers.get("Content-Type") ?? "")) {
    throw new RpcError("media-type", "Content-Type must be application/json");
  }
  const { jsonrpc, id, method, params = {} } = message;
  const isResponse = method === undefined && ("result" in message || "error" in message);
  const isCall = typeof method === "string" && (id === undefined || isId(id));
  if (jsonrpc !== "2.0" || !isObject(params) || !(isCall || isResponse)) {
    throw new RpcError("message", "the body is not a JSON-RPC 2.0 message");
  }
  const header = headers.get("MCP-Protocol-Version");
  const meta = isObject(params["_meta"]) ? params["_meta"] : {};
  const named = meta[`${META_PREFIX}protocolVersion`];
  const isModern = named !== undefined || (header !== null && header >= MODERN_REVISION);
  if (isModern && isInBatch) {
    throw new RpcError(
      "message",
      `revision ${MODERN_REVISION} doesn't support batches; send one message`,
    );
  }
  if (!isModern) checkLegacy(headers, method === "initialize" ? null : header);
  if (!isCall || !isId(id)) return null;
  const request = { id, method, params, isModern };
  if (isModern) checkModern(headers, request, meta);
  return request;
}

function checkLegacy(headers: Headers, revision: string | null): void {
  const accepted = headers.get("Accept") ?? "";
  if (!accepted.includes("application/json") || !accepted.includes("text/event-stream")) {
    throw new RpcError("accept", "Accept must include both application/json and text/event-stream");
  }
  if (revision !== null && !LEGACY_REVISIONS.includes(revision)) {
    const detail = `Unsupported protocol version: ${revision}; expected ${LEGACY_REVISIONS.join(", ")}`;
    throw new RpcError("legacy-revision", detail);
  }
}

/**
 * Checks `_meta` and the revision, and that the headers match the body, because proxies route by
 * the headers.
 */
function checkModern(headers: Headers, { method, params }: RpcRequest, meta: Arguments): void {
  const requested = meta[`${META_PREFIX}protocolVersion`];
  if (typeof requested !== "string" || !isObject(meta[`${META_PREFIX}clientCapabilities`])) {
    throw new RpcError(
      "meta",
      `_meta needs ${META_PREFIX}protocolVersion and ${META_PREFIX}clientCapabilities`,
    );
  }
  if (
    requested !== MODERN_REVISION &&
    (headers.get("MCP-Protocol-Version") ?? requested) === requested
  ) {
    const data = { supported: [MODERN_REVISION], requested };
    throw new RpcError("revision", `Unsupported protocol version: ${requested}`, data);
  }
  const name = method === "tools/call" ? params["name"] : null;
  const inBody = { "MCP-Protocol-Version": requested, "Mcp-Method": method, "Mcp-Name": name };
  for (const [header, value] of Object.entries(inBody)) {
    if (typeof value !== "string") continue;
    const bytes = String.fromCharCode(...new TextEncoder().encode(value.slice(0, 1000)));
    const headerValue = headers.get(header);
    if (
      headerValue === value ||
      (header === "Mcp-Name" && headerValue === `=?base64?${btoa(bytes)}?=`)
    )
      continue;
    throw new RpcError("headers", `the ${header} header must match the body`);
  }
}
