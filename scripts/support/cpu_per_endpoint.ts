import { unstable_readConfig } from "wrangler";
import { scenarioOfSuite } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { sample, sized } from "./bench_size.ts";
import { type Counted, type Cpu, IS_COUNTED, startCounted } from "./workerd_cpu.ts";

/**
 * The CPU time of a request to each endpoint. Most requests use the parameters of published scenarios with new seeds, so that each is
 * simulated. To measure kept answers, they use the published scenarios themselves.
 */

/** How many requests to send for a scenario and endpoint. The first third is a warm-up and doesn't count. */
const REQUESTS = sized(39, 3);
/** The same for a diagnosis without a limit, which takes a second or two. */
const LONG_REQUESTS = 3;
/** How many isolates to start for each lab to measure the first request. The lowest value counts. */
const STARTS = sized(3, 1);

interface Ask {
  readonly path: string;
  readonly body?: Uint8Array;
}

type Endpoint = readonly [name: string, ask: (scenario: Scenario, seed: number) => Ask];

/** The same scenario with another seed. */
function reseeded({ lab, query }: Scenario, seed: number): Scenario {
  return lab.scenario(new Map([...query, ["seed", String(seed)]]));
}

function queryOf({ query }: Scenario): string {
  return new URLSearchParams(query.map(([name, value]) => [name, value])).toString();
}

function wrong(scenario: Scenario): Uint8Array {
  const dump = Uint8Array.from(simulate(scenario));
  const at = dump.length >> 1;
  dump[at] = (dump[at] as number) ^ 0x55;
  return dump;
}

const at = ({ lab }: Scenario, path: string): string => `/v1/labs/${lab.id}/${path}`;

const ENDPOINTS: readonly Endpoint[] = [
  ["GET /v1/labs", () => ({ path: "/v1/labs" })],
  ["GET /healthz", () => ({ path: "/healthz" })],
  ["expected, kept by the isolate", (one) => ({ path: at(one, `expected?${queryOf(one)}`) })],
  [
    "expected, simulated",
    (one, seed) => ({ path: at(one, `expected?${queryOf(reseeded(one, seed))}`) }),
  ],
  [
    "verify, match, kept by the isolate",
    (one) => ({ path: at(one, `verify?${queryOf(one)}`), body: simulate(one) }),
  ],
  ["verify, match, simulated", (one, seed) => posted(reseeded(one, seed), "", simulate)],
  [
    "verify, where only, simulated",
    (one, seed) => posted(reseeded(one, seed), "&diagnosis=0", wrong),
  ],
  ["verify, where and why, simulated", (one, seed) => posted(reseeded(one, seed), "", wrong)],
  [
    "digests, 100 lines",
    (one, seed) => ({
      path: at(one, `digests?${queryOf(reseeded(one, seed))}&until=${Math.min(100, one.steps)}`),
    }),
  ],
  [
    "trace, 100 steps",
    (one, seed) => ({
      path: at(one, `trace?${queryOf(reseeded(one, seed))}&until=${Math.min(100, one.steps)}`),
    }),
  ],
  [
    "bisect, the first question",
    (one, seed) => ({
      path: at(one, `bisect?${queryOf(reseeded(one, seed))}`),
      body: new TextEncoder().encode('{"digests": []}'),
    }),
  ],
];

function posted(scenario: Scenario, more: string, bodyOf: (scenario: Scenario) => Uint8Array): Ask {
  return { path: at(scenario, `verify?${queryOf(scenario)}${more}`), body: bodyOf(scenario) };
}

async function send(origin: string, { path, body }: Ask): Promise<void> {
  const init = body === undefined ? {} : { method: "POST", body: body as Uint8Array<ArrayBuffer> };
  const response = await fetch(origin + path, init);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
}

const SCENARIOS = sample(LABS).flatMap((lab) =>
  sample(lab.scenarios).map((one) => ({
    name: `${lab.id}/${one.id}`,
    scenario: scenarioOfSuite(lab, one),
  })),
);

/** Prints a row for each endpoint. */
export async function cpuRows(): Promise<void> {
  if (!IS_COUNTED) {
    console.log("CPU per endpoint: left out, there is no /proc here");
    return;
  }
  const { vars } = unstable_readConfig({ config: "wrangler.toml", env: "" });
  const free = { DIAGNOSIS_WORK: Number(vars["DIAGNOSIS_WORK"]) };
  const deployments = [
    [`the free plan's budget (${free.DIAGNOSIS_WORK} units)`, free, ENDPOINTS, REQUESTS],
    ["the full budget", {}, ENDPOINTS.filter(([name]) => name.includes("why")), LONG_REQUESTS],
  ] as const;
  for (const [what, bindings, endpoints, requests] of deployments) {
    console.log(`CPU of a request with ${what}, in ms`);
    console.log(`${"".padEnd(62)}${"all".padStart(8)}${"own".padStart(8)}  the dearest`);
    const oracle = await startCounted(bindings);
    try {
      for (const endpoint of endpoints) await row(oracle, endpoint, requests);
    } finally {
      await oracle.stop();
    }
    for (const endpoint of sample(endpoints.filter(([name]) => name.includes("simulated")))) {
      await firstRow(bindings, endpoint);
    }
  }
}

async function row({ url, cpu }: Counted, [name, ask]: Endpoint, requests: number): Promise<void> {
  const warmUps = requests / 3;
  const means: Figure[] = [];
  for (const { name: scenario, scenario: one } of SCENARIOS) {
    const asks = Array.from({ length: requests }, (_, i) => ask(one, 1_000 + i));
    for (const warmUp of asks.slice(0, warmUps)) await send(url, warmUp);
    const before = cpu();
    for (const counted of asks.slice(warmUps)) await send(url, counted);
    means.push({ name: scenario, ...since(before, cpu(), requests - warmUps) });
  }
  print(`  ${name}`, means);
}

/** Measures the first request to a new isolate, with the last published scenario of each lab. */
async function firstRow(
  bindings: Readonly<Record<string, number>>,
  [name, ask]: Endpoint,
): Promise<void> {
  const all: Figure[] = [];
  for (const lab of LABS) {
    const one = SCENARIOS.findLast(({ scenario }) => scenario.lab === lab);
    if (one === undefined) continue;
    const times: Cpu[] = [];
    for (let i = 0; i < STARTS; i++) {
      const { url, cpu, stop } = await startCounted(bindings);
      try {
        const before = cpu();
        await send(url, ask(one.scenario, 1));
        times.push(since(before, cpu(), 1));
      } finally {
        await stop();
      }
    }
    const [least] = times.toSorted((a, b) => a.own - b.own);
    if (least !== undefined) all.push({ name: one.name, ...least });
  }
  print(`  the first of an isolate: ${name}`, all);
}

interface Figure extends Cpu {
  readonly name: string;
}

function since(before: Cpu, now: Cpu, requests: number): Cpu {
  return { own: (now.own - before.own) / requests, all: (now.all - before.all) / requests };
}

/** Prints the mean values, with and without the other threads, and the highest one. */
function print(what: string, figures: readonly Figure[]): void {
  const mean = (of: "own" | "all"): number =>
    figures.reduce((sum, figure) => sum + figure[of], 0) / figures.length;
  const [dearest] = figures.toSorted((a, b) => b.own - a.own);
  const shown = [mean("all"), mean("own"), dearest?.own ?? 0];
  const columns = shown.map((cpu) => cpu.toFixed(2).padStart(8)).join("");
  console.log(`${what.padEnd(62)}${columns}  ${dearest?.name ?? ""}`);
}
