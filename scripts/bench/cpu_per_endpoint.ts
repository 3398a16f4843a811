import { instantiateScenario } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Scenario } from "../../src/labs/lab.ts";
import { SMALL_BUDGET } from "../support/small_budget.ts";
import { fullOrShort, sample } from "./bench_size.ts";
import {
  CAN_MEASURE_CPU,
  type Cpu,
  type MeteredWorker,
  startMeteredOracle,
} from "./workerd_cpu.ts";
import { wrongDumps } from "./wrong_dumps.ts";

/**
 * Measures the CPU time of each endpoint. Most requests give a published scenario a new seed, which
 * forces a simulation. Requests that measure cached responses keep the seed.
 */

/** Requests per scenario and endpoint. The first third is an unmeasured warm-up. */
const REQUESTS = fullOrShort(39, 3);
/** How many requests to send for a diagnosis with the full budget, which takes a second or two. */
const LONG_REQUESTS = 3;
/** Isolates to start per lab when measuring the first request. The lowest time is reported. */
const STARTS = fullOrShort(3, 1);

interface BenchRequest {
  readonly path: string;
  readonly body?: Uint8Array;
}

type Endpoint = readonly [name: string, ask: (scenario: Scenario, seed: number) => BenchRequest];

function reseeded({ lab, query }: Scenario, seed: number): Scenario {
  return lab.scenario(new Map([...query, ["seed", String(seed)]]));
}

function queryOf({ query }: Scenario): string {
  return new URLSearchParams(query.map(([name, value]) => [name, value])).toString();
}

function damagedDump(scenario: Scenario, mask = 0x55): Uint8Array {
  const dump = Uint8Array.from(simulate(scenario));
  const at = dump.length >> 1;
  dump[at] = (dump[at] as number) ^ mask;
  return dump;
}

const at = ({ lab }: Scenario, path: string): string => `/v1/labs/${lab.id}/${path}`;

const CORRECT = "verify, match, simulated";

const ENDPOINTS: readonly Endpoint[] = [
  ["GET /v1/labs", () => ({ path: "/v1/labs" })],
  ["GET /healthz", () => ({ path: "/healthz" })],
  ["expected, cached", (scenario) => ({ path: at(scenario, `expected?${queryOf(scenario)}`) })],
  [
    "expected, simulated",
    (scenario, seed) => ({ path: at(scenario, `expected?${queryOf(reseeded(scenario, seed))}`) }),
  ],
  [
    "verify, match, cached",
    (scenario) => ({ path: at(scenario, `verify?${queryOf(scenario)}`), body: simulate(scenario) }),
  ],
  [CORRECT, (scenario, seed) => verifyRequest(reseeded(scenario, seed), "", simulate)],
  [
    "verify, where only, simulated",
    (scenario, seed) => verifyRequest(reseeded(scenario, seed), "&diagnosis=0", damagedDump),
  ],
  [
    "verify, where and why, simulated",
    (scenario, seed) => verifyRequest(reseeded(scenario, seed), "", damagedDump),
  ],
  [
    "verify, where and why, another wrong dump",
    (scenario, serial) =>
      verifyRequest(scenario, "", () => damagedDump(scenario, 1 + (serial % 255))),
  ],
  [
    "digests, 100 lines",
    (scenario, seed) => ({
      path: at(
        scenario,
        `digests?${queryOf(reseeded(scenario, seed))}&until=${Math.min(100, scenario.steps)}`,
      ),
    }),
  ],
  [
    "trace, 100 steps",
    (scenario, seed) => ({
      path: at(
        scenario,
        `trace?${queryOf(reseeded(scenario, seed))}&until=${Math.min(100, scenario.steps)}`,
      ),
    }),
  ],
  [
    "bisect, the first question",
    (scenario, seed) => ({
      path: at(scenario, `bisect?${queryOf(reseeded(scenario, seed))}`),
      body: new TextEncoder().encode('{"digests": []}'),
    }),
  ],
];

function verifyRequest(
  scenario: Scenario,
  more: string,
  bodyOf: (scenario: Scenario) => Uint8Array,
): BenchRequest {
  return {
    path: at(scenario, `verify?${queryOf(scenario)}&fail=0${more}`),
    body: bodyOf(scenario),
  };
}

async function send(origin: string, { path, body }: BenchRequest): Promise<void> {
  const init = body === undefined ? {} : { method: "POST", body: body as Uint8Array<ArrayBuffer> };
  const response = await fetch(origin + path, init);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${path} answered ${response.status}`);
}

const SCENARIOS = sample(LABS).flatMap((lab) =>
  sample(lab.scenarios).map((listed) => ({
    name: `${lab.id}/${listed.id}`,
    scenario: instantiateScenario(lab, listed),
  })),
);

/** Requests that verify wrong dumps found in the cause index. */
async function lookUpEndpoints(): Promise<Endpoint[]> {
  const endpoints: Endpoint[] = [];
  for (const kind of ["known bug", "mutation"] as const) {
    const dumps = new Map<Scenario, Uint8Array[]>();
    for (const { scenario } of SCENARIOS)
      dumps.set(scenario, await wrongDumps(scenario, kind, 3 * REQUESTS));
    const makeRequest = (scenario: Scenario, serial: number): BenchRequest => {
      const all = dumps.get(scenario) ?? [];
      // Empty parameters make each URL unique, so that no response comes from the cache.
      return verifyRequest(
        scenario,
        "&".repeat(serial % REQUESTS),
        () => all[serial % all.length] as Uint8Array,
      );
    };
    endpoints.push([`verify, ${kind}, looked up`, makeRequest]);
  }
  return endpoints;
}

export async function benchEndpoints(): Promise<void> {
  if (!CAN_MEASURE_CPU) {
    console.log("CPU per endpoint: left out, there is no /proc here");
    return;
  }
  const small = SMALL_BUDGET.bindings;
  const lookUps = await lookUpEndpoints();
  const deployments = [
    [`a small budget (${small.DIAGNOSIS_WORK} units)`, small, [...ENDPOINTS, ...lookUps], REQUESTS],
    ["the full budget", {}, ENDPOINTS.filter(([name]) => name.includes("why")), LONG_REQUESTS],
  ] as const;
  for (const [what, bindings, endpoints, requests] of deployments) {
    console.log(`CPU of a request with ${what}, in ms`);
    console.log(`${"".padEnd(62)}${"all".padStart(8)}${"own".padStart(8)}  slowest`);
    const oracle = await startMeteredOracle({ bindings });
    try {
      const means = new Map<string, number>();
      for (const endpoint of endpoints)
        means.set(endpoint[0], await benchEndpoint(oracle, endpoint, requests));
      for (const [name] of lookUps.filter(([name]) => means.has(name))) {
        const ratio = Number(means.get(name)) / Number(means.get(CORRECT));
        console.log(`  ${name}: ${ratio.toFixed(1)} times "${CORRECT}"`);
      }
    } finally {
      await oracle.stop();
    }
    for (const endpoint of sample(endpoints.filter(([name]) => /simulated|looked up/.test(name)))) {
      await benchColdStart(bindings, endpoint);
    }
  }
}

async function benchEndpoint(
  { url, cpu }: MeteredWorker,
  [name, makeRequest]: Endpoint,
  requests: number,
): Promise<number> {
  const warmUps = requests / 3;
  const means: ScenarioCpu[] = [];
  for (const { name: scenarioName, scenario } of SCENARIOS) {
    const batch = Array.from({ length: requests }, (_, i) => makeRequest(scenario, 1_000 + i));
    for (const warmUp of batch.slice(0, warmUps)) await send(url, warmUp);
    const before = cpu();
    for (const counted of batch.slice(warmUps)) await send(url, counted);
    means.push({ name: scenarioName, ...cpuPerRequest(before, cpu(), requests - warmUps) });
  }
  print(`  ${name}`, means);
  return meanOf(means, "own");
}

/** Measures the first request to a new isolate, with the last published scenario of each lab. */
async function benchColdStart(
  bindings: Readonly<Record<string, number>>,
  [name, makeRequest]: Endpoint,
): Promise<void> {
  const all: ScenarioCpu[] = [];
  for (const lab of LABS) {
    const last = SCENARIOS.findLast(({ scenario }) => scenario.lab === lab);
    if (last === undefined) continue;
    const times: Cpu[] = [];
    for (let i = 0; i < STARTS; i++) {
      const { url, cpu, stop } = await startMeteredOracle({ bindings });
      try {
        // Warm up the static asset server. Locally it shares the Worker's thread, but in production
        // the Worker doesn't pay for its start.
        await send(url, { path: "/openapi.json" });
        const before = cpu();
        await send(url, makeRequest(last.scenario, 1));
        times.push(cpuPerRequest(before, cpu(), 1));
      } finally {
        await stop();
      }
    }
    const [fastest] = times.toSorted((a, b) => a.own - b.own);
    if (fastest !== undefined) all.push({ name: last.name, ...fastest });
  }
  print(`  the first of an isolate: ${name}`, all);
}

interface ScenarioCpu extends Cpu {
  readonly name: string;
}

function cpuPerRequest(before: Cpu, now: Cpu, requests: number): Cpu {
  return { own: (now.own - before.own) / requests, all: (now.all - before.all) / requests };
}

function meanOf(figures: readonly ScenarioCpu[], of: keyof Cpu): number {
  return figures.reduce((sum, figure) => sum + figure[of], 0) / figures.length;
}

/** Prints the mean CPU time with and without background threads, then the slowest scenario. */
function print(what: string, figures: readonly ScenarioCpu[]): void {
  const [slowest] = figures.toSorted((a, b) => b.own - a.own);
  const shown = [meanOf(figures, "all"), meanOf(figures, "own"), slowest?.own ?? 0];
  const columns = shown.map((cpu) => cpu.toFixed(2).padStart(8)).join("");
  console.log(`${what.padEnd(62)}${columns}  ${slowest?.name ?? ""}`);
}
