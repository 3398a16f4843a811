import {
  Client,
  type ClientOptions,
  StreamableHTTPClientTransport,
} from "@modelcontextprotocol/client";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hex } from "../../src/base/hex.ts";
import { LIMITS } from "../../src/base/limits.ts";
import { listedScenarios } from "../../src/labs/define.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { describeUnknownLab } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { call, dumpOf, type ProblemBody, post } from "./client.ts";

const MCP = "https://oracle.test/mcp";

async function connected(options: ClientOptions = {}): Promise<Client> {
  const client = new Client({ name: "test", version: "1" }, options);
  const transport = new StreamableHTTPClientTransport(new URL(MCP), {
    fetch: (url, init) => call(new URL(url).pathname, init as RequestInit),
  });
  await client.connect(transport);
  return client;
}

interface ToolResult {
  readonly isError: boolean;
  readonly text: string;
}

const manyFields = (value: unknown) =>
  Object.fromEntries(Array.from({ length: 5_000 }, (_, i) => [`k${i}`, value]));

describe("an MCP client", () => {
  let client: Client;
  beforeAll(async () => {
    client = await connected();
  });
  afterAll(() => client.close());

  const use = async (name: string, given: Record<string, unknown>): Promise<ToolResult> => {
    const { content, isError = false } = await client.callTool({ name, arguments: given });
    const [first] = content as { text: string }[];
    return { isError: isError as boolean, text: first?.text ?? "" };
  };

  test("gets the server's name, and the tools with their schemas", async () => {
    expect(client.getServerVersion()).toMatchObject({ name: "assay" });
    const { tools } = await client.listTools();
    expect(tools.map(({ name }) => name)).toEqual([
      "list_labs",
      "expected",
      "verify",
      "diff",
      "explain",
      "trace",
    ]);
    for (const { inputSchema, annotations } of tools) {
      expect(inputSchema).toMatchObject({ type: "object", additionalProperties: false });
      expect(annotations?.readOnlyHint).toBe(true);
    }
  });

  test("gets a type with every enum, which some model providers require", async () => {
    const enums: unknown[] = [];
    JSON.stringify(await client.listTools(), (_, value) => {
      if (value?.enum !== undefined) enums.push(value.type);
      return value;
    });
    expect(new Set(enums)).toEqual(new Set(["string"]));
  });

  test("can list the labs, and describe one", async () => {
    const { labs } = JSON.parse((await use("list_labs", {})).text);
    expect(labs.map(({ id }: { id: string }) => id)).toEqual(LABS.map(({ id }) => id));
    const lab = JSON.parse((await use("list_labs", { lab: "kv" })).text);
    expect(lab.parameters.map(({ name }: { name: string }) => name)).toContain("ops");
  });

  test("can compare protobuf by a schema", async () => {
    const dumps = { expected_base64: btoa("\x08\x02"), actual_base64: btoa("\x08\x03") };
    const proto = 'syntax = "proto3"; message A {} message B { sint32 n = 1; }';
    const { text } = await use("diff", { ...dumps, proto, message: "B", format: "json" });
    expect(JSON.parse(text).files.differences).toMatchObject([{ path: "n", actual: "-2" }]);
  });

  test("can compare two dumps from any program", async () => {
    const dumps = { expected_base64: btoa("\x01\x02"), actual_base64: btoa("\x01\x03") };
    const layout = "meta: {id: x}\nseq: [{id: a, type: u1}, {id: b, type: u1}]";
    expect(await use("diff", { ...dumps, layout })).toEqual({
      isError: false,
      text: expect.stringMatching(/^MISMATCH {2}actual, byte 1: b is 3, expected 2\n/),
    });
    const settings = { ...dumps, layout, ignore: ["b"], format: "json" };
    expect(JSON.parse((await use("diff", settings)).text).verdict).toBe("match");
    const { isError, text } = await use("diff", { ...dumps, actual_base64: "?" });
    expect([isError, text]).toEqual([true, expect.stringMatching(/^actual_base64 is not base64/)]);
  });

  test("gets the API's responses: a hash, an annotated dump, a trace", async () => {
    const api = await (await call("/v1/labs/zab/expected?scenario=A")).text();
    expect(await use("expected", { lab: "zab", scenario: "A" })).toEqual({
      isError: false,
      text: api,
    });
    const parameters = { seed: "42", nodes: 3, rounds: 1000, proposals: 5 };
    const { sha256 } = JSON.parse((await use("expected", { lab: "zab", parameters })).text);
    expect(api).toContain(sha256);
    const annotated = await use("expected", { lab: "zab", scenario: "D", as: "annotated" });
    expect(annotated.text).toContain("nodes[0].role = Leading (2)");
    const trace = await use("trace", { lab: "zab", scenario: "A", until: 60, events: true });
    const query = "scenario=A&until=60&changes=1&events=1";
    expect(trace.text).toBe(await (await call(`/v1/labs/zab/trace?${query}`)).text());
  });

  test("can verify a dump as hex or base64, a hash, and digests", async () => {
    const dump = await dumpOf("zab", "scenario=D");
    const wrong = dump.with(33, 0);
    const base64 = btoa(String.fromCharCode(...wrong));
    const named = { lab: "zab", scenario: "D" };
    const right = await use("verify", { ...named, dump_hex: hex(dump) });
    expect(right.text).toMatch(/^MATCH /);
    const of = await post("/v1/labs/zab/verify?scenario=D&format=text", wrong, {
      "Content-Type": "application/octet-stream",
    });
    const mismatch = await use("verify", { ...named, dump_base64: base64 });
    expect(mismatch).toEqual({ isError: false, text: await of.text() });
    const hash = await use("verify", { ...named, sha256: `${"0".repeat(64)}\n`, format: "json" });
    expect(JSON.parse(hash.text)).toMatchObject({ verdict: "mismatch" });
    const digestLines = await (await call("/v1/labs/zab/digests?scenario=D")).text();
    const digests = digestLines.replace(/^7 \w{8}/m, "7 deadbeef");
    const wrongTick = await use("verify", { ...named, digests });
    expect(wrongTick).toEqual({ isError: false, text: expect.stringContaining("tick 7") });
    const events = (await (await call("/v1/labs/zab/events?scenario=D")).text()).replace(
      /.*\n/,
      "",
    );
    expect((await use("verify", { ...named, events })).text).toContain("line 1, tick 33");
  });

  test("can ask explain what to run next, and send it observations", async () => {
    const first = await use("explain", { lab: "kv", observations: [], format: "json" });
    expect(JSON.parse(first.text).next).not.toBeNull();
    const seen = { scenario: "A", sha256: "0".repeat(64) };
    const then = await use("explain", { lab: "kv", observations: [seen] });
    expect(then.isError).toBe(false);
  });

  test.each(["zab", "kv"])("can send back what explain asks for in %s", async (lab) => {
    const explain = async (observations, format = "json") =>
      (await use("explain", { lab, observations, format })).text;
    const { scenarios } = JSON.parse(await explain([])).next;
    const text = await explain([], "text");
    for (const { scenario, command, parameters } of scenarios.slice(0, 8)) {
      expect(text).toContain(` ${scenario}  ${command}\n`);
      const expected = JSON.parse((await use("expected", { lab, parameters })).text);
      expect(expected.scenario).toBe(scenario);
    }
    expect(text).toContain("If your program doesn't support a scenario, send null as its sha256.");

    // Only the first is answered, so no search starts.
    const { scenario, parameters, command } = scenarios[2];
    const sha256 = "0".repeat(64);
    for (const sent of [{ scenario }, { parameters }, { scenario, parameters }]) {
      const { first_wrong } = JSON.parse(
        await explain([{ ...sent, sha256, events_sha256: sha256 }]),
      );
      expect(first_wrong).toMatchObject({ scenario, command });
    }
    const other = { scenario: scenarios[1].scenario, parameters, sha256 };
    expect(await explain([other])).toContain("can't be combined with scenario");
  });

  test("isn't told that a program is right if it supports no scenario", async () => {
    const [first, ...others] = listedScenarios(findLab("kv"));
    const statusWith = async (sha256) => {
      const unsupported = others.map(({ id }) => ({ scenario: id, sha256: null }));
      const observations = [{ scenario: first.id, sha256 }, ...unsupported];
      const { text } = await use("explain", { lab: "kv", observations, format: "json" });
      return JSON.parse(text).status;
    };
    expect([await statusWith(null), await statusWith(first.sha256)]).toEqual(["ask", "right"]);
  });

  test("can send the lines of xxd -p", async () => {
    const dump_hex = hex(await dumpOf("zab", "scenario=A")).replace(/.{1,60}/g, "$&\r\n");
    expect((await use("verify", { lab: "zab", scenario: "A", dump_hex })).text).toMatch(/^MATCH/);
  });

  test("gets the first step and the specifications that /llms.txt has", async () => {
    const instructions = client.getInstructions();
    const overview = await (await call("/llms.txt")).text();
    const [firstStep] = /If you have a shell, start by running `assay exam .*Without a shell/.exec(
      instructions,
    );
    expect(overview).toContain(firstStep);
    for (const page of ["contract", "kernel", ...LABS.map(({ id }) => id)]) {
      const url = `https://oracle.test/specification/${page}.txt`;
      expect([instructions.includes(url), overview.includes(url)]).toEqual([true, true]);
    }
  });

  test.each(["zap", "db-06"])("gets the API's error for the unknown lab %s", async (lab) => {
    const text = describeUnknownLab(REGISTRY, lab);
    expect(await use("expected", { lab, scenario: "A" })).toEqual({ isError: true, text });
    expect(await (await call(`/v1/labs/${lab}`)).json()).toMatchObject({
      status: 404,
      detail: text,
    });
  });

  test.each<[string, string, Record<string, unknown>, RegExp]>([
    ["an unknown scenario", "expected", { lab: "zab", scenario: "Z9" }, /Z9.*expected one of/s],
    ["no scenario", "expected", { lab: "zab" }, /missing scenario/],
    [
      "a scenario by id and by parameters",
      "expected",
      { lab: "zab", scenario: "A", parameters: { seed: "1" } },
      /seed can't be combined/,
    ],
    ["a parameter out of bounds", "trace", { lab: "zab", parameters: { nodes: 99 } }, /nodes is/],
    ["an unknown argument", "expected", { lab: "zab", format: "svg" }, /format.*"after","as"/],
    ["a wrong choice", "expected", { lab: "zab", as: "svg" }, /"as".*"hash","annotated"/],
    ["a wrong type", "trace", { lab: "zab", until: "9" }, /until.*"integer"/],
    ["a missing argument", "explain", { lab: "zab" }, /required.*observations/],
    [
      "an unknown field of an observation",
      "explain",
      { lab: "zab", observations: [{ hash: "" }] },
      /observations\/0\/hash.*"sha256"/,
    ],
    [
      "only the first of many wrong entries",
      "explain",
      { lab: "zab", observations: [{ digests: Array(1000).fill("0") }] },
      /^.{0,400}digests\/0: .*64 hex digits.{0,100}$/,
    ],
    [
      "only the first of many unknown arguments",
      "expected",
      { lab: "zab", ...manyFields(0) },
      /^(?=.*"k0".*"k1".*"after","as").{0,1500}$/,
    ],
    [
      "only the first of many wrong parameters",
      "explain",
      { lab: "zab", observations: [{ parameters: manyFields(true) }] },
      /^(?=.*parameters\/k0).{0,1500}$/,
    ],
    [
      "a wrong parameter after many others",
      "expected",
      { lab: "zab", parameters: { ...manyFields(0), seed: true } },
      /^(?=.*parameters: .*32 properties).{0,1500}$/,
    ],
    ["a very long name", "expected", { lab: "zab", ["k".repeat(300_000)]: 0 }, /^.{0,1500}$/],
    ["no submission", "verify", { lab: "zab", scenario: "A" }, /missing output; pass exactly/],
    [
      "two submissions",
      "verify",
      { lab: "zab", scenario: "A", dump_hex: "00", sha256: "0".repeat(64) },
      /can't combine sha256 and dump_hex/,
    ],
    ["no scenario", "verify", { lab: "zab", sha256: "0".repeat(64) }, /missing scenario/],
    ["half a byte", "verify", { lab: "zab", scenario: "A", dump_hex: "0" }, /dump_hex.*pairs/],
    ["invalid base64", "verify", { lab: "zab", scenario: "A", dump_base64: "*" }, /not base64/],
    [
      "a listing after a step",
      "verify",
      { lab: "zab", scenario: "A", digests: "", after: 3 },
      /after can't be combined with digests/,
    ],
    [
      "an answer that is too large",
      "trace",
      { lab: "zab", scenario: "B", all: true },
      new RegExp(`exceeds ${LIMITS.mcp_answer_bytes} bytes; use a smaller range`),
    ],
  ])("gets an error that explains %s", async (_, tool, given, why) => {
    const { isError, text } = await use(tool, given);
    expect(isError).toBe(true);
    expect(text).toMatch(why);
  });
});

const JSON_RPC = {
  "Content-Type": "application/json",
  Accept: "application/json, text/event-stream",
};
const rpc = (method: string, params: object = {}, id: unknown = 1) =>
  JSON.stringify({ jsonrpc: "2.0", id, method, params });

test.each(["18446744073709551615", "9007199254740993", "9007199254740992"])(
  "the number %s stays exact, though JSON.parse would round it",
  async (seed) => {
    const given = `{"lab": "zab", "parameters": {"seed": ${seed}, "nodes": 3, "rounds": 90, "proposals": 5}}`;
    const body = rpc("tools/call", { name: "expected", arguments: 0 }).replace("0}", `${given}}`);
    const answer = await post("/mcp", body, JSON_RPC);
    const query = `seed=${seed}&nodes=3&rounds=90&proposals=5`;
    const { sha256 } = await (await call(`/v1/labs/zab/expected?${query}`)).json<{
      sha256: string;
    }>();
    expect(await answer.text()).toContain(sha256);
  },
);

test("each request in a batch is answered, and its numbers stay exact", async () => {
  const seeds = ["9007199254740993", "7"];
  const calls = seeds.map((seed, id) => {
    const given = `{"lab": "zab", "parameters": {"seed": ${seed}, "nodes": 3, "rounds": 90, "proposals": 5}}`;
    return rpc("tools/call", { name: "expected", arguments: 0 }, id).replace("0}", `${given}}`);
  });
  const events = await (await post("/mcp", `[${calls}]`, JSON_RPC)).text();
  const answers = [...events.matchAll(/^data: (.*)$/gm)].map(([, data = ""]) => JSON.parse(data));
  answers.sort((a, b) => a.id - b.id);
  expect(answers.map(({ id }) => id)).toEqual([0, 1]);
  for (const [id, seed] of seeds.entries()) {
    const single = await call(`/v1/labs/zab/expected?seed=${seed}&nodes=3&rounds=90&proposals=5`);
    expect(answers[id].result.content[0].text).toBe(await single.text());
  }
});

test("a batch that cancels its own request still gets a response", async () => {
  const request = rpc("tools/call", { name: "list_labs" });
  const cancel = { jsonrpc: "2.0", method: "notifications/cancelled", params: { requestId: 1 } };
  const response = await post("/mcp", `[${request},${JSON.stringify(cancel)}]`, JSON_RPC);
  expect(await response.text()).toContain('"result"');
});

test.each(["2024-10-07", "2024-11-05", "2025-03-26", "2025-06-18", "2025-11-25", "2026-07-28"])(
  "a client of revision %s can call a tool",
  async (revision) => {
    const client = await connected({
      supportedProtocolVersions: [revision],
      versionNegotiation: { mode: revision < "2026" ? "legacy" : "auto" },
    });
    expect(client.getNegotiatedProtocolVersion()).toBe(revision);
    const { content } = await client.callTool({ name: "list_labs", arguments: { lab: "kv" } });
    expect(content).toEqual([{ type: "text", text: await (await call("/v1/labs/kv")).text() }]);
    await client.close();
  },
);

describe("an invalid MCP request", () => {
  const refusal = async (body: string, headers: Record<string, string> = JSON_RPC) => {
    const response = await post("/mcp", body, headers);
    return { status: response.status, text: await response.text() };
  };

  test.each([
    ["text that isn't JSON", "{", 400, "invalid-body"],
    [
      "a batch over the limit",
      `[${Array(LIMITS.mcp_batch_messages + 1).fill(rpc("ping"))}]`,
      400,
      "invalid-body",
    ],
    ["a batch in a batch", `[[${rpc("ping")}]]`, 400, "invalid-body"],
    ["a duplicate member", '{"jsonrpc":"2.0","method":"ping","id":1,"id":2}', 400, "invalid-body"],
    ["endless levels", "[".repeat(100_000), 400, "invalid-body"],
    ["a body over the limit", `"${"x".repeat(LIMITS.mcp_body_bytes)}"`, 413, "body-too-large"],
  ])("with %s is rejected", async (_, body, status, code) => {
    const answer = await refusal(body);
    expect(answer.status).toBe(status);
    expect((JSON.parse(answer.text) as ProblemBody).code).toBe(code);
  });

  test.each([
    ["of the type text/plain", { "Content-Type": "text/plain" }, 415],
    ["from another website", { ...JSON_RPC, Origin: "https://evil.example" }, 403],
    ["from an opaque origin", { ...JSON_RPC, Origin: "null" }, 403],
    [
      "with the wrong Accept header",
      { "Content-Type": "application/json", Accept: "text/html" },
      406,
    ],
  ])("%s is rejected", async (_, headers, status) => {
    const { status: answered } = await refusal(rpc("tools/list"), headers);
    expect(answered).toBe(status);
  });

  test.each([
    ["https://oracle.test", true],
    ["http://localhost:6274", true],
    ["http://127.0.0.1:3000", true],
    ["http://[::1]:3000", true],
    ["http://localhost.evil.example", false],
    ["null", false],
  ])("from origin %s passes the CORS check: %s", async (origin, isAllowed) => {
    const expected = isAllowed ? origin : null;
    const preflight = await call("/mcp", {
      method: "OPTIONS",
      headers: {
        Origin: origin,
        "Access-Control-Request-Method": "POST",
        "Access-Control-Request-Headers": "content-type,mcp-protocol-version",
      },
    });
    expect(preflight.status).toBe(204);
    expect(preflight.headers.get("Access-Control-Allow-Origin")).toBe(expected);
    expect(preflight.headers.get("Access-Control-Allow-Methods")).toBe("POST");
    const allowed = preflight.headers.get("Access-Control-Allow-Headers")?.toLowerCase();
    expect(allowed?.split(",")).toEqual(
      expect.arrayContaining(["accept", "content-type", "mcp-protocol-version", "mcp-method"]),
    );
    // Error responses need CORS headers too, so that the client can read them.
    for (const [body, status] of [
      [rpc("tools/list"), 200],
      ["{", 400],
    ] as const) {
      const response = await post("/mcp", body, { ...JSON_RPC, Origin: origin });
      expect(response.status).toBe(isAllowed ? status : 403);
      expect(response.headers.get("Access-Control-Allow-Origin")).toBe(expected);
      if (isAllowed) expect(response.headers.get("Vary")).toContain("Origin");
      await response.body?.cancel();
    }
  });

  test.each([
    ["an unknown method", rpc("nosuch/method")],
    ["an unknown tool", rpc("tools/call", { name: "rm", arguments: {} })],
    ["no arguments", rpc("tools/call", { name: "verify" })],
    ["a wrong version", '{"jsonrpc":"1.0","id":1,"method":"tools/list"}'],
    ["no method", '{"jsonrpc":"2.0","id":1}'],
  ])("with %s gets a JSON-RPC or tool error, never 5xx", async (_, body) => {
    const { status, text } = await refusal(body);
    expect(status).toBeLessThan(500);
    expect(text).toMatch(/"error"|"isError":true/);
  });

  test("with a method other than POST gets 405 and Allow: POST", async () => {
    for (const method of ["GET", "DELETE", "PUT"]) {
      const response = await call("/mcp", { method });
      expect(response.status).toBe(405);
      expect(response.headers.get("Allow")).toBe("POST");
      await response.body?.cancel();
    }
  });

  test("for a subscription is rejected, since nothing ever changes", async () => {
    const meta = {
      "io.modelcontextprotocol/protocolVersion": "2026-07-28",
      "io.modelcontextprotocol/clientInfo": { name: "test", version: "1" },
      "io.modelcontextprotocol/clientCapabilities": {},
    };
    const { text } = await refusal(
      rpc("subscriptions/listen", { notifications: {}, _meta: meta }),
      {
        ...JSON_RPC,
        "MCP-Protocol-Version": "2026-07-28",
        "Mcp-Method": "subscriptions/listen",
      },
    );
    expect(text).toMatch(/Subscription limit reached/);
  });
});

describe("/llms.txt", () => {
  test("has only curl commands that fail on a mismatch and on a redirect", async () => {
    const commands = (await (await call("/llms.txt")).text()).match(/^curl .*/gm);
    expect(commands).toEqual(
      Array(6).fill(expect.stringContaining(" --fail-with-body -L --max-redirs 0 ")),
    );
    // This option needs a newer curl than the README asks for.
    expect(commands.join()).not.toContain("--json");
  });

  test("has the form of llmstxt.org, and all its links work", async () => {
    const response = await call("/llms.txt");
    expect(response.headers.get("Content-Type")).toBe("text/markdown; charset=utf-8");
    const text = await response.text();
    expect(text).toMatch(/^# Assay\n\n> .+\n/);
    // Each section must be a list of links with optional notes.
    for (const section of text.split(/^## .+\n/m).slice(1)) {
      for (const line of section.trim().split("\n")) {
        expect(line).toMatch(/^- \[[^\]]+\]\(https:\/\/[^)\s]+\)(: .+)?$/);
      }
    }
    const links = [...text.matchAll(/\]\((https:\/\/oracle\.test[^)]*)\)/g)];
    expect(links.length).toBeGreaterThan(10);
    for (const [, link] of links) {
      const url = new URL(link as string);
      const answer = await call(url.pathname + url.search);
      expect({ link, status: answer.status }).toEqual({ link, status: 200 });
      await answer.body?.cancel();
    }
    for (const { id } of LABS) expect(text).toContain(`/v1/labs/${id})`);
  });
});
