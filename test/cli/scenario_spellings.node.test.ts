import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { afterStep } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { expected } from "../../src/library.ts";
import { labPreviews } from "../../src/report/links/lab_previews.ts";
import type { Subject } from "../../src/report/links/page_url.ts";
import { hashOfFlags, hashOfRun } from "../../src/web/engine/run_hash.ts";
import { labSummary } from "../../src/web/engine/summaries.ts";
import { expandLinkedRun } from "../../src/web/model/named_scenario.ts";
import { parsePage } from "../../src/web/model/session/site.ts";
import { runCli, temporaryFolder, write } from "./support.ts";

/** Each way of specifying a scenario means the same run in every front end, or all reject it. */

const mcp = new Client({ name: "test", version: "1" });
let oracle: MiniflareOracle;
beforeAll(async () => {
  oracle = await startOracle();
  await mcp.connect(new StreamableHTTPClientTransport(new URL("/mcp", oracle.url)));
});
afterAll(async () => {
  await mcp.close();
  await oracle.stop();
});

const SITE = { labs: labPreviews(LABS), served: [], origin: null };
const idOf = (lab: string) => ({ ZAB: "zab", "db-19": "zab", "DB-20": "kv" })[lab] ?? lab;

const KV_B = "seed=7&ops=2000&keys=128&workload=partition";
const KV_SMALL = "seed=1&ops=40&keys=4";
const ZAB_D = "seed=1&nodes=1&rounds=200&proposals=5";

/** A lab, a spelling, and the plain parameters that it stands for. */
const VALID = [
  ["zab", "scenario=D", ZAB_D],
  ["zab", "scenario=zab/D", ZAB_D],
  ["ZAB", "scenario=d", ZAB_D],
  ["db-19", "scenario=Db-19/d", ZAB_D],
  ["DB-20", "scenario=b&replica=3", `${KV_B}&replica=3`],
  ["zab", ZAB_D, ZAB_D],
  ["zab", "scenario=D&after=50", `${ZAB_D}&after=50`],
  ["kv", "scenario=B", KV_B],
  ["kv", "scenario=B&stop=heal", `${KV_B}&stop=heal`],
  ["kv", "scenario=B&replica=3&stop=heal", `${KV_B}&replica=3&stop=heal`],
  ["kv", "replica=3&scenario=kv/B&after=900", `${KV_B}&replica=3&after=900`],
  ["kv", `${KV_SMALL}&scenario=partition&stop=heal`, `${KV_SMALL}&workload=partition&stop=heal`],
] as const;

/** A lab, a spelling, and what its error must say. */
const INVALID = [
  ["zab", "scenario=Z9", /scenario is "Z9"; expected one of A, B/],
  ["zab", "scenario=D&seed=2", /seed can't be combined with (--)?scenario/],
  ["zab", "scenario=D&after=200", /after is "200"/],
  ["zab", "seed=1&nodes=1&rounds=200", /proposals/],
  ["kv", "scenario=B&cut_from=3", /cut.from can't be combined with (--)?scenario/],
  ["kv", "scenario=B&replica=5", /replica is "5"/],
  ["kv", "scenario=B&stop=never", /stop is "never"/],
  ["kv", "scenario=A&stop=heal", /stop is given with workload "default"/],
  ["kv", "scenario=z&replica=3", /scenario is "z"; expected one of A, B/],
  ["zab", "scenario=RAFT/d", /scenario is "RAFT\/d"/],
  ["kv", `${KV_SMALL}&scenario=PARTITION`, /workload is "PARTITION"/],
  ["kv", `${KV_SMALL}&scenario=partitoin`, /workload is "partitoin"/],
  ["kv", "scenario=partition", /seed/],
  ["kv", "replica=3&stop=heal", /seed/],
] as const;

function splitQuery(query: string) {
  const { scenario, after, ...parameters } = Object.fromEntries(new URLSearchParams(query));
  return { ...(scenario && { scenario }), ...(after && { after: Number(after) }), parameters };
}

function toFlags(query: string): string[] {
  return [...new URLSearchParams(query)].flatMap(([name, text]) => [
    `--${name.replaceAll("_", "-")}`,
    text,
  ]);
}

function toProgramFlags(query: string): string[] {
  return toFlags(query.replace("after=", "dump_after="));
}

/** Each returns a string that contains the expected hash, or throws the front end's error. */
const FRONT_ENDS: Record<string, (lab: string, query: string) => Promise<string>> = {
  async "the API"(lab, query) {
    const response = await fetch(`${oracle.url}/v1/labs/${lab}/expected?${query}`);
    const body = (await response.json()) as { sha256: string; detail: string };
    if (response.status === 400) throw new Error(body.detail);
    return body.sha256;
  },
  async MCP(lab, query) {
    const { content, isError } = await mcp.callTool({
      name: "expected",
      arguments: { lab, ...splitQuery(query) },
    });
    const [{ text }] = content as [{ type: "text"; text: string }];
    if (isError) throw new Error(JSON.parse(text).detail);
    return text;
  },
  async "the CLI"(lab, query) {
    const { code, stdout, stderr } = await runCli(["expected", "--lab", lab, ...toFlags(query)]);
    if (code === 2) throw new Error(stderr);
    return stdout;
  },
  async "the library"(lab, query) {
    return (await expected({ lab, ...splitQuery(query) })).sha256;
  },
  async "the library, with top-level replica and stop"(lab, query) {
    const { parameters, ...request } = splitQuery(query);
    const { replica, stop, ...others } = parameters ?? {};
    const spelling = idOf(lab) === "kv" ? { replica, stop, parameters: others } : { parameters };
    return (await expected({ lab, ...request, ...spelling })).sha256;
  },
  async "a link to the web UI"(lab, query) {
    const subject = parsePage(SITE, `#verify?lab=${lab}&${query}`).subject as Subject;
    const { errors, ...run } = expandLinkedRun(await labSummary(findLab(subject.lab)), subject);
    if (errors.length > 0) throw new Error(errors.join());
    return (await hashOfRun({ subject: { ...subject, ...run } })).sha256;
  },
  async "flags pasted into the web UI"(lab, query) {
    return (await hashOfFlags({ lab: idOf(lab), text: toProgramFlags(query).join(" ") })).sha256;
  },
};

/** Hashes a run from plain parameters, bypassing the scenario resolution under test. */
function simulateHash(lab: string, query: string): Promise<string> {
  const { parameters, after } = splitQuery(query);
  const scenario = findLab(idOf(lab)).scenario(new Map(Object.entries(parameters)));
  return sha256Hex(simulate(after === undefined ? scenario : afterStep(scenario, String(after))));
}

describe.each(Object.entries(FRONT_ENDS))("%s", (_, findHash) => {
  test.each(VALID)("accepts %s %s", async (lab, query, meaning) => {
    expect(await findHash(lab, query)).toContain(await simulateHash(lab, meaning));
  });

  test.each(INVALID)("rejects %s %s", async (lab, query, message) => {
    await expect(findHash(lab, query)).rejects.toThrow(message);
  });
});

describe("a link that repeats a part of a query", () => {
  const findHash = FRONT_ENDS["a link to the web UI"];

  test.each([
    ["zab", `scenario=D&${ZAB_D}`, ZAB_D],
    ["zab", `${ZAB_D}&format=text&fail=1&details=1&diagnosis=0`, ZAB_D],
    ["kv", "scenario=kv/B&seed=7&cut=3,4&replica=3&format=text", `${KV_B}&replica=3`],
  ])("is accepted: %s %s", async (lab, query, meaning) => {
    expect(await findHash(lab, query)).toBe(await simulateHash(lab, meaning));
  });

  test.each([
    ["scenario=D&seed=1&nodes=3", /^nodes can't be combined/],
    ["scenario=D&sede=1", /"sede" is not a parameter/],
  ])("is rejected if it conflicts or is misspelt: %s", async (query, message) => {
    await expect(findHash("zab", query)).rejects.toThrow(message);
  });

  test("is still rejected by the API", async () => {
    const response = await fetch(`${oracle.url}/v1/labs/zab/expected?scenario=D&${ZAB_D}`);
    expect(await response.json()).toMatchObject({ code: "invalid-parameters" });
  });
});

describe.each(VALID.filter(([, query]) => !query.includes("after")))(
  "the final state of %s %s",
  (lab, query, meaning) => {
    test("is printed by assay mutant", async () => {
      const { stdout } = await runCli(["mutant", lab, "none", ...toProgramFlags(query)]);
      expect(stdout).toBe(await simulateHash(lab, meaning));
    });

    test("matches in a batch of verdicts", async () => {
      const cases = [{ ...splitQuery(query), hash: await simulateHash(lab, meaning) }];
      const response = await fetch(`${oracle.url}/v1/labs/${lab}/verdicts`, {
        method: "POST",
        body: JSON.stringify({ cases }),
      });
      expect(await response.json()).toMatchObject({
        verdicts: [{ hash: "match" }],
      });
    });
  },
);

test.each(INVALID)("assay mutant rejects %s %s", async (lab, query, message) => {
  const result = await runCli(["mutant", lab, "none", ...toProgramFlags(query)]);
  expect(result).toMatchObject({ code: 2, stderr: expect.stringMatching(message) });
});

describe("a correct follower's snapshot after heal()", () => {
  const follower = { lab: "kv", scenario: "B", replica: 3, stop: "heal" };
  const verify = (dump: Uint8Array, ...flags: string[]) =>
    runCli(["verify", write(temporaryFolder(), "follower.bin", dump), ...flags]);

  test("gets flags that match instead of a bug, if no scenario is named", async () => {
    const { dump } = await expected(follower);
    const { code, stdout } = await verify(dump);
    expect(code).toBe(1);
    expect(stdout).toContain("scenario B when heal() returns");
    expect(stdout).not.toMatch(/acknowledge|replicate|quorum/i);
    const [, flags = ""] = /Use (.*) to verify/.exec(stdout) ?? [];
    expect(await verify(dump, ...flags.split(" "))).toMatchObject({ code: 0 });
    const response = await fetch(`${oracle.url}/v1/verify?format=text`, {
      method: "POST",
      body: dump,
    });
    expect(await response.text()).toContain("/v1/labs/kv/verify?scenario=B&stop=heal");
  });

  test("points to heal() if it is submitted as the final state", async () => {
    const { stdout } = await verify((await expected(follower)).dump, "--lab=kv", "--scenario=B");
    expect(stdout).toMatch(/^ *progress .* correct state at heal\(\)/m);
  });

  test("isn't recognised if a byte is wrong", async () => {
    const dump = (await expected(follower)).dump.with(-1, 1);
    const { stdout } = await verify(dump);
    expect(stdout).toContain("Assuming scenario B");
    expect(stdout).not.toContain("--stop heal");
  });
});
