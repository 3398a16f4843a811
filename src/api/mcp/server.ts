import {
  type CallToolResult,
  createMcpHandler,
  ProtocolError,
  ProtocolErrorCode,
  Server,
} from "@modelcontextprotocol/server";
import { Problem } from "../../base/errors.ts";
import { LIMITS } from "../../base/limits.ts";
import { describeUnknownLab } from "../../labs/lab_entry.ts";
import { type LabIds, usualLabId } from "../../labs/usual_names.ts";
import { ENGINE_VERSION } from "../../labs/version.ts";
import { describeFirstStep, listSpecifications } from "../agent_guide.ts";
import { bodyUpTo } from "../http/respond.ts";
import { describeInvalidArguments } from "./check_arguments.ts";
import { type ApiRequest, type Arguments, type Tool, toolsOf } from "./tools.ts";

/** The oracle that serves the tools. */
export interface McpOracle {
  readonly origin: string;
  readonly builtInLabs: readonly LabIds[];
  readonly labs: readonly LabIds[];
  readonly callApi: (request: ApiRequest) => Promise<Response>;
}

function buildInstructions({ origin, builtInLabs }: McpOracle): string {
  const ids = builtInLabs.map(({ id }) => id);
  return [
    "Assay is a conformance oracle: it runs a deterministic simulation to work out exactly which bytes a program's dump should contain.",
    describeFirstStep(origin, "call verify with a dump or its hash"),
    'list_labs describes the labs and their scenarios. Each finding states its certainty. Treat it as proven only if it says "proven".',
    ...listSpecifications(origin, ids).map(({ title, url }) => `${title}: ${url}`),
  ].join("\n");
}

const SERVER = { name: "assay", title: "Assay", version: ENGINE_VERSION };
const ANNOTATIONS = { readOnlyHint: true, idempotentHint: true, openWorldHint: false };

/** Handles a Model Context Protocol request, in any revision, whose body is already parsed. */
export async function handleMcp(request: Request, parsedBody: unknown, oracle: McpOracle) {
  const handler = createMcpHandler(() => serverOf(oracle), { keepAliveMs: 0, maxSubscriptions: 0 });
  const response = await handler.fetch(request, { parsedBody });
  // Buffer the body. Streaming it fails in workerd, as I/O on behalf of a different request.
  return new Response(response.body && (await response.arrayBuffer()), response);
}

/** Uses the low-level server, because McpServer would not list the valid tools and labs. */
function serverOf(oracle: McpOracle): Server {
  const tools = toolsOf(oracle.labs.map(({ id }) => id));
  const capabilities = { tools: { listChanged: false } };
  const server = new Server(SERVER, { capabilities, instructions: buildInstructions(oracle) });
  // A request that its own batch cancels would get no response, so the body would never end.
  server.removeNotificationHandler("notifications/cancelled");
  server.setRequestHandler("tools/list", () => ({
    tools: tools.map(({ name, title, description, input }) => {
      return { name, title, description, inputSchema: input, annotations: ANNOTATIONS };
    }),
  }));
  server.setRequestHandler("tools/call", ({ params }) => {
    const tool = tools.find(({ name }) => name === params.name);
    if (tool !== undefined) return callTool(tool, params.arguments ?? {}, oracle);
    const names = tools.map(({ name }) => name).join(", ");
    throw new ProtocolError(ProtocolErrorCode.InvalidParams, `name must be one of ${names}`);
  });
  return server;
}

async function callTool(tool: Tool, sent: Arguments, { builtInLabs, labs, callApi }: McpOracle) {
  const args = { ...sent };
  if (typeof args["lab"] === "string") args["lab"] = usualLabId(builtInLabs, args["lab"], labs);
  const lab = tool.input.properties?.["lab"] && args["lab"];
  if (typeof lab === "string" && !labs.some(({ id }) => id === lab))
    return failure(describeUnknownLab(labs, lab));
  const invalid = describeInvalidArguments(tool, args);
  if (invalid !== null) return failure(invalid);
  try {
    const response = await callApi(tool.toRequest(args));
    const bytes = await bodyUpTo(response, LIMITS.mcp_answer_bytes);
    if (bytes === null) {
      const { ifTooLarge = "use a smaller scenario" } = tool;
      return failure(`the response exceeds ${LIMITS.mcp_answer_bytes} bytes; ${ifTooLarge}`);
    }
    const text = new TextDecoder().decode(bytes);
    return response.ok ? { content: [{ type: "text" as const, text }] } : failure(text);
  } catch (error) {
    if (error instanceof Problem) return failure(error.message);
    console.error(error);
    throw new ProtocolError(ProtocolErrorCode.InternalError, "the oracle had an internal error");
  }
}

function failure(text: string): CallToolResult {
  return { content: [{ type: "text", text }], isError: true };
}
