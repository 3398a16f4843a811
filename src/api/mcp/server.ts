import { LIMITS } from "../../base/limits.ts";
import { isObject } from "../../base/text/input_text.ts";
import { describeUnknownLab, type LabIds } from "../../labs/lab_entry.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import { describeFirstStep, listSpecifications } from "../agent_guide.ts";
import { ArgumentError, type Arguments, checkArgument } from "./arguments.ts";
import { type ApiRequest, type Tool, toolsOf } from "./tools.ts";
import {
  handleRpcBody,
  LEGACY_REVISIONS,
  META_PREFIX,
  MODERN_REVISION,
  type RpcBody,
  RpcError,
  type RpcRequest,
} from "./transport.ts";

/**
 * Implements the Model Context Protocol for a tools-only server. The official SDK would make the
 * Worker much larger, so new revisions must be added here.
 */

type CallApi = (request: ApiRequest) => Promise<Response>;

/** The oracle that serves the tools. */
export interface McpOracle {
  readonly labs: readonly LabIds[];
  readonly instructions: string;
  readonly callApi: CallApi;
}

/** `labs` are the built-in labs' ids. */
export function buildInstructions(origin: string, labs: readonly string[]): string {
  return [
    "Assay is a conformance oracle: it runs a deterministic simulation to work out exactly which bytes a program's dump should contain.",
    describeFirstStep(origin, "call verify with a dump or its hash"),
    'list_labs describes the labs and their scenarios. Each finding states its certainty. Treat it as proven only if it says "proven".',
    ...listSpecifications(origin, labs).map(({ title, url }) => `${title}: ${url}`),
  ].join("\n");
}

const SERVER = { name: "assay", title: "Assay", version: ENGINE_VERSION };
const CAPABILITIES = { tools: { listChanged: false } };
const ANNOTATIONS = { readOnlyHint: true, idempotentHint: true, openWorldHint: false };
/** Disables client caching, because the served labs may change at any time. */
const NO_CACHE = { ttlMs: 0, cacheScope: "private" };

type ToolResult = { content: { type: "text"; text: string }[]; isError?: true };

/** Handles an MCP request whose body has already been read and parsed. */
export function handleMcp(
  { headers }: Request,
  body: RpcBody,
  oracle: McpOracle,
): Promise<Response> {
  return handleRpcBody(headers, body, async (request) => {
    const result = await resultOf(request, oracle);
    if (!request.isModern) return result;
    return { ...result, resultType: "complete", _meta: { [`${META_PREFIX}serverInfo`]: SERVER } };
  });
}

async function resultOf(
  { method, params, isModern }: RpcRequest,
  { labs, instructions, callApi }: McpOracle,
): Promise<object> {
  const serverDescription = { capabilities: CAPABILITIES, instructions };
  const tools = toolsOf(labs.map(({ id }) => id));
  if (method === "tools/list") {
    const listed = tools.map(({ name, title, description, input }) => {
      return { name, title, description, inputSchema: input, annotations: ANNOTATIONS };
    });
    return { tools: listed, ...(isModern && NO_CACHE) };
  }
  if (method === "tools/call") {
    const { name, arguments: args = {} } = params;
    const tool = tools.find((candidate) => candidate.name === name);
    if (tool !== undefined && isObject(args)) return callTool(tool, args, labs, callApi);
    const names = tools.map((candidate) => candidate.name).join(", ");
    throw new RpcError("params", `name must be one of ${names}, and arguments must be an object`);
  }
  if (!isModern && method === "ping") return {};
  if (!isModern && method === "initialize") {
    const protocolVersion =
      LEGACY_REVISIONS.find((revision) => revision === params["protocolVersion"]) ??
      LEGACY_REVISIONS[0];
    return { protocolVersion, serverInfo: SERVER, ...serverDescription };
  }
  if (isModern && method === "server/discover") {
    return { supportedVersions: [MODERN_REVISION], ...serverDescription, ...NO_CACHE };
  }
  // Reject subscriptions: this server has nothing to subscribe to.
  if (isModern && method === "subscriptions/listen") {
    throw new RpcError("limit", "Subscription limit reached");
  }
  throw new RpcError("method", "Method not found");
}

async function callTool(
  tool: Tool,
  args: Arguments,
  labs: readonly LabIds[],
  callApi: CallApi,
): Promise<ToolResult> {
  const lab = tool.input.properties?.["lab"] && args["lab"];
  if (typeof lab === "string" && !labs.some(({ id }) => id === lab))
    return failure(describeUnknownLab(labs, lab));
  try {
    checkArgument(tool.input, args);
    const response = await callApi(tool.toRequest(args));
    const text = await textOf(response);
    if (text === null) {
      const { ifTooLarge = "use a smaller scenario" } = tool;
      return failure(`the response exceeds ${LIMITS.mcp_answer_bytes} bytes; ${ifTooLarge}`);
    }
    return response.ok ? { content: [{ type: "text", text }] } : failure(text);
  } catch (error) {
    if (error instanceof ArgumentError) return failure(error.message);
    throw error;
  }
}

/** Reads the body as text; null if it exceeds LIMITS.mcp_answer_bytes. */
async function textOf(response: Response): Promise<string | null> {
  const decoder = new TextDecoder();
  let text = "";
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    bytes += chunk.length;
    // Leaving the loop cancels the rest of the stream.
    if (bytes > LIMITS.mcp_answer_bytes) return null;
    text += decoder.decode(chunk, { stream: true });
  }
  return text + decoder.decode();
}

function failure(text: string): ToolResult {
  return { content: [{ type: "text", text }], isError: true };
}
