import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { createMcpHandler, fromJsonSchema, McpServer } from "@modelcontextprotocol/server";
import { Ajv } from "ajv";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ArgumentError, type Arguments, checkArgument } from "../../../src/api/mcp/arguments.ts";
import { handleMcp } from "../../../src/api/mcp/server.ts";
import { toolsOf } from "../../../src/api/mcp/tools.ts";
import { LEGACY_REVISIONS, META_PREFIX, MODERN_REVISION } from "../../../src/api/mcp/transport.ts";
import { ENGINE_VERSION } from "../../../src/labs/version.ts";
import { testRows } from "../../support/deep.ts";

/** Compares our server with one built on the MCP SDK, and our argument validation with Ajv. */

const LABS = [{ id: "zab" }, { id: "kv" }];
const TOOLS = toolsOf(LABS.map(({ id }) => id));
const byAssay = (request: Request, message: Arguments | Arguments[]) =>
  handleMcp(request, message, {
    labs: LABS,
    instructions: "Test",
    callApi: async ({ path }) => new Response(path),
  });

const sdk = createMcpHandler(
  () => {
    const server = new McpServer(
      { name: "assay", title: "Assay", version: ENGINE_VERSION },
      { capabilities: { tools: { listChanged: false } } },
    );
    for (const { name, title, description, input, toRequest: ask } of TOOLS) {
      const inputSchema = fromJsonSchema<Arguments>(input as never);
      const annotations = { readOnlyHint: true, idempotentHint: true, openWorldHint: false };
      server.registerTool(name, { title, description, inputSchema, annotations }, (given) => ({
        content: [{ type: "text", text: ask(given).path }],
      }));
    }
    return server;
  },
  { keepAliveMs: 0, maxSubscriptions: 0 },
);

/**
 * The parts of a response that a client acts on: everything except the text of errors and
 * instructions.
 */
async function gistOf(response: Response) {
  const text = await response.text();
  const { result, error, id } = JSON.parse(text.replace(/^event: message\ndata: /, "") || "{}");
  const { instructions: _, ...rest } = result ?? {};
  return {
    status: response.status,
    type: response.headers.get("Content-Type"),
    ...(result && { id, result: rest.isError ? { ...rest, content: [] } : rest }),
    ...(error && { code: error.code, supported: error.data?.supported }),
  };
}

type HeaderList = Readonly<Record<string, string | null>>;

async function compare(given: object, more: HeaderList): Promise<void> {
  const message = JSON.parse(JSON.stringify({ jsonrpc: "2.0", id: 1, ...given }));
  const usual = {
    "Content-Type": "application/json",
    Accept: "application/json, text/event-stream",
  };
  const all = Object.entries({ ...usual, ...more });
  const headers = all.filter((header): header is [string, string] => header[1] !== null);
  const request = () => new Request("http://oracle.test/mcp", { method: "POST", headers });
  const expected = await gistOf(await sdk.fetch(request(), { parsedBody: message }));
  expect(await gistOf(await byAssay(request(), message)), JSON.stringify([given, more])).toEqual(
    expected,
  );
}

const hello = (protocolVersion: string) => {
  return { protocolVersion, capabilities: {}, clientInfo: { name: "test", version: "1" } };
};
const metaOf = (revision: unknown) => {
  return { [`${META_PREFIX}protocolVersion`]: revision, [`${META_PREFIX}clientCapabilities`]: {} };
};

const MESSAGES: readonly { method: string; params?: Arguments; id?: unknown }[] = [
  ...[...LEGACY_REVISIONS, "2020-01-01"].map((revision) => ({
    method: "initialize",
    params: hello(revision),
  })),
  ...["ping", "server/discover", "tools/list", "resources/list", "toString"].map((method) => ({
    method,
  })),
  { method: "tools/list", id: "text" },
  { method: "subscriptions/listen", params: { notifications: {} } },
  { method: "notifications/initialized", id: undefined },
  { method: "tools/call", params: { name: "list_labs" } },
  { method: "tools/call", params: { name: "expected", arguments: { lab: "kv", scenario: "A" } } },
  { method: "tools/call", params: { name: "expected", arguments: { lab: "none" } } },
  { method: "tools/call", params: { name: "expected", arguments: 1 } },
  { method: "tools/call", params: { name: "none" } },
  { method: "tools/call", params: {} },
];

test.each(MESSAGES)("%j gets the SDK's response in each revision", async (message) => {
  for (const revision of [null, ...LEGACY_REVISIONS, "2020-01-01"]) {
    await compare(message, { "MCP-Protocol-Version": revision });
  }
  const { method, params } = message;
  const name = (params?.["name"] as string) ?? null;
  await compare(
    { ...message, params: { ...params, _meta: metaOf(MODERN_REVISION) } },
    { "MCP-Protocol-Version": MODERN_REVISION, "Mcp-Method": method, "Mcp-Name": name },
  );
});

test.each<HeaderList>([
  { "MCP-Protocol-Version": null },
  { "MCP-Protocol-Version": "2025-11-25" },
  { "MCP-Protocol-Version": "2030-01-01" },
  { "Mcp-Method": null },
  { "Mcp-Method": "ping" },
  { "Mcp-Name": null },
  { "Mcp-Name": "verify" },
  { "Mcp-Name": `=?base64?${btoa("list_labs")}?=` },
  { "Mcp-Name": "=?base64?*?=" },
  { Accept: "text/html" },
  { "Content-Type": "text/plain" },
  { "Content-Type": "Application/JSON; charset=utf-8" },
])("a request with the headers %j gets the SDK's response", async (changed) => {
  const right = {
    "MCP-Protocol-Version": MODERN_REVISION,
    "Mcp-Method": "tools/call",
    "Mcp-Name": "list_labs",
  };
  const lacking = { [`${META_PREFIX}protocolVersion`]: MODERN_REVISION };
  for (const _meta of [
    metaOf(MODERN_REVISION),
    metaOf("2030-01-01"),
    metaOf(1),
    lacking,
    {},
    undefined,
  ]) {
    const message = { method: "tools/call", params: { name: "list_labs", _meta } };
    await compare(message, { ...right, ...changed });
  }
});

test.each<[object, HeaderList]>([
  [{ jsonrpc: "1.0", method: "ping" }, {}],
  [{}, {}],
  [{ method: 1 }, {}],
  [{ method: "ping", id: null }, {}],
  [{ method: "ping", id: 1.5 }, {}],
  [{ method: "ping", params: [] }, {}],
  [{ result: {} }, {}],
  [{ error: { code: 1, message: "no" } }, {}],
  [{ method: "ping" }, { Accept: "application/json" }],
  [{ method: "ping" }, { Accept: null }],
])("the unusual message %j with headers %j gets the SDK's response", compare);

const PING = { jsonrpc: "2.0", id: 1, method: "ping" };
const NOTIFICATION = { jsonrpc: "2.0", method: "notifications/initialized" };

test.each<[string, Arguments[], string]>([
  ["one request", [PING], "2025-03-26"],
  ["requests and a notification", [PING, NOTIFICATION, { ...PING, id: "b" }], "2025-03-26"],
  ["an unknown method", [{ ...PING, id: 2, method: "none" }, PING], "2025-03-26"],
  ["only notifications", [NOTIFICATION, NOTIFICATION], "2025-03-26"],
  ["no message", [], "2025-03-26"],
  ["an invalid message", [PING, { id: 2 }], "2025-03-26"],
  ["a modern message", [{ ...PING, params: { _meta: metaOf(MODERN_REVISION) } }], MODERN_REVISION],
])("a batch with %s gets the SDK's responses", async (_, batch, revision) => {
  const headers = {
    "Content-Type": "application/json",
    Accept: "application/json, text/event-stream",
    "MCP-Protocol-Version": revision,
  };
  const request = () => new Request("http://oracle.test/mcp", { method: "POST", headers });
  const gistsOf = async (response: Response) => {
    const events = (await response.text()).trim().split("\n\n");
    return Promise.all(events.map((event) => gistOf(new Response(event || null, response))));
  };
  const expected = await gistsOf(await sdk.fetch(request(), { parsedBody: batch }));
  // Ignore the order, because the SDK's responses may come in any order.
  const answers = await gistsOf(await byAssay(request(), batch));
  expect(answers).toHaveLength(expected.length);
  expect(answers).toEqual(expect.arrayContaining(expected));
});

test.each([
  [LEGACY_REVISIONS[0], {}],
  [MODERN_REVISION, { versionNegotiation: { mode: "auto" } }],
] as const)("the SDK's client works in revision %s", async (revision, options) => {
  const client = new Client({ name: "test", version: "1" }, options);
  const transport = new StreamableHTTPClientTransport(new URL("http://oracle.test/mcp"), {
    fetch: async (url, init) =>
      init?.method === "POST"
        ? byAssay(new Request(url, init), JSON.parse(init.body as string))
        : new Response(null, { status: 405 }),
  });
  await client.connect(transport);
  expect(client.getNegotiatedProtocolVersion()).toBe(revision);
  expect((await client.listTools()).tools).toHaveLength(TOOLS.length);
  const { content } = await client.callTool({ name: "list_labs", arguments: { lab: "kv" } });
  expect(content).toEqual([{ type: "text", text: "/v1/labs/kv" }]);
  await client.close();
});

testRows(1, TOOLS)(
  "$name takes exactly the arguments that its schema allows",
  async ({ input }) => {
    const fits = new Ajv({ strict: false }).compile(input);
    const hash = "ab".repeat(32);
    const values = [null, true, -1, 0, 1.5, "", "zab", "json", "0", "00", hash, [], ["a"], [1], {}];
    const nested = values.flatMap((value) => [
      { seed: value },
      [{ sha256: value }],
      [{ digests: [value] }],
    ]);
    const right = { lab: "zab", observations: [], expected_base64: "", actual_base64: "" };
    const minimal = Object.entries(right).filter(([name]) => input.required?.includes(name));
    const names = [...Object.keys(input.properties ?? {}), "other", "toString"];
    const member = fc.tuple(
      fc.constantFrom(...names),
      fc.constantFrom(...values, ...nested, undefined),
    );
    const isTaken = (given: Arguments): boolean => {
      try {
        checkArgument(input, given);
        return true;
      } catch (error) {
        if (error instanceof ArgumentError) return false;
        throw error;
      }
    };
    const property = fc.property(fc.array(member, { maxLength: 2 }), (members) => {
      const given = JSON.parse(JSON.stringify(Object.fromEntries([...minimal, ...members])));
      expect(isTaken(given)).toBe(fits(given));
    });
    await fc.assert(property, { numRuns: 1000 });
  },
);
