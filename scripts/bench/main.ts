/**
 * `npm run bench` runs the benchmarks below, except `startup` and `verify` unless they are named.
 * It builds the ports that it needs, and skips any whose compiler is missing. Only compare figures
 * from the same run.
 *   -- --short: every benchmark with little work, to check that it runs.
 *   -- startup: the Worker's startup CPU time. Fails if it is over budget.
 *   -- speed: the simulation, the encoder, small requests and a diagnosis in workerd, compared with
 *     the ports and a plain fetch handler.
 *   -- cpu: the CPU time of each endpoint.
 *   -- causes: the CPU time of a cause lookup in ZAB's `thorough` suite, and of a verdict alone.
 *   -- load: requests per second for a mixed load from 1, 8 and 128 concurrent clients.
 *   -- verify: the CPU time of `assay verify` for wrong dumps, until its first line and in total.
 *   -- random: the duration of `assay random`, compared with a shell loop.
 *   -- exam [LAB/PORT/NAME]: the CPU time of `assay exam` for 1000 small input files and for
 *     `thorough`, compared with bash loops and with an exam of that planted bug. Also
 *     `assay record` for 1000 and 10,000 cases.
 *   -- job [LAB/PORT/NAME]: the curl job's requests, their size and CPU time, and its duration
 *     compared with a bash loop.
 *   -- diff [WORD]: the CPU time and memory of `assay diff` for 5 and 50 MB, compared with
 *     `JSON.parse`, cmp, diff and git. WORD selects rows: `JSON`, or `options` for a log, CSV and
 *     MessagePack, compared with sed, Python and a decoder.
 *   -- web [paths]: the web UI's rounds of requests and bytes, from an empty cache to a verdict.
 */

import { spawnSync } from "node:child_process";
import { parseArgs } from "node:util";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import type { Diagnosis } from "../../src/diagnose/findings.ts";
import { LABS } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { PORTS, type Port, programOf } from "../exam/ports.ts";
import { fullOrShort, sample } from "./bench_size.ts";
import { buildForBench } from "./built_ports.ts";
import { benchCauses } from "./cause_cpu.ts";
import { benchEndpoints } from "./cpu_per_endpoint.ts";
import { benchDiff } from "./diff_cpu.ts";
import { benchExam } from "./exam_cpu.ts";
import { benchJob } from "./job_speed.ts";
import { benchLoad } from "./mixed_load.ts";
import { benchRandom } from "./random_speed.ts";
import { benchStartup } from "./startup_cpu.ts";
import { benchVerify } from "./verify_cpu.ts";
import { benchWeb } from "./web_requests.ts";

const LARGE_QUERY = `seed=7&nodes=5&${fullOrShort("rounds=1000000&proposals=100000", "rounds=1000&proposals=100")}`;
const SMALL_QUERY = "scenario=A";
const RUNS = fullOrShort(7, 1);
const REQUESTS = fullOrShort(400, 3);

interface Timing {
  readonly median: number;
  readonly minimum: number;
}

/** Measures `runs` calls in milliseconds, after one warm-up call. */
async function measure(runs: number, call: () => Promise<unknown>): Promise<Timing> {
  const [figure] = await measureInTurn(runs, [call]);
  return figure as Timing;
}

/** Interleaves the calls, so that changes in machine load affect them equally. */
async function measureInTurn(
  runs: number,
  calls: readonly (() => Promise<unknown>)[],
): Promise<Timing[]> {
  const times = calls.map((): number[] => []);
  for (let i = 0; i <= runs; i++) {
    for (const [index, call] of calls.entries()) {
      const start = performance.now();
      await call();
      if (i > 0) times[index]?.push(performance.now() - start);
    }
  }
  return times.map((durations) => {
    durations.sort((a, b) => a - b);
    return { median: durations[runs >> 1] as number, minimum: durations[0] as number };
  });
}

function printRow(what: string, { median, minimum }: Timing, rate: string): void {
  const figures = [median, minimum].map((ms) => `${ms.toFixed(ms < 10 ? 2 : 0)} ms`.padStart(10));
  console.log(`${what.padEnd(44)}${figures.join("")}  ${rate}`);
}

async function benchSpeed(): Promise<void> {
  const ports: Port[] = [];
  for (const port of PORTS) if (await buildForBench(port)) ports.push(port);
  console.log(`${"".padEnd(44)}${"median".padStart(10)}${"minimum".padStart(10)}`);
  await withOracle((client) => benchSimulation(client, ports));
  // Use a new isolate, or small requests would wait while the large dumps are garbage-collected.
  await withOracle(benchRequests);
  await withOracle(benchDiagnosis);
}

async function withOracle(rows: (client: Client) => Promise<void>): Promise<void> {
  const oracle = await startOracle({ main: "scripts/bench/bench_worker.ts", hasPage: false });
  try {
    await rows(new Client(oracle.url));
  } finally {
    await oracle.stop();
  }
}

class Client {
  readonly url: string;

  constructor(url: string) {
    this.url = url;
  }

  async get(path: string): Promise<string> {
    const response = await fetch(this.url + path);
    const text = await response.text();
    if (!response.ok) throw new Error(`${path} answered ${response.status}: ${text}`);
    return text;
  }

  async dumpOf(query: string): Promise<Uint8Array<ArrayBuffer>> {
    const response = await fetch(`${this.url}/v1/labs/zab/expected?${query}&format=dump`);
    return new Uint8Array(await response.arrayBuffer());
  }

  /** Verifies a dump of zab, which must match. */
  async verify(query: string, body: Uint8Array<ArrayBuffer>): Promise<void> {
    const response = await fetch(`${this.url}/v1/labs/zab/verify?${query}`, {
      method: "POST",
      body,
    });
    const text = await response.text();
    if (response.headers.get("Assay-Verdict") !== "match") throw new Error(text);
  }
}

/** Measures a large run of each lab that has one, and the same run with the ports. */
async function benchSimulation(client: Client, builtPorts: readonly Port[]): Promise<void> {
  const fits = ({ parameters }: Lab): boolean =>
    [...new URLSearchParams(LARGE_QUERY).keys()].every((name) => name in parameters);
  for (const lab of LABS.filter(fits)) {
    const simulate = () => client.get(`/simulate?lab=${lab.id}&${LARGE_QUERY}`);
    const messages = Number(await simulate());
    const bytes = Number(await client.get("/encode"));
    const { command } = lab.scenario(new Map(new URLSearchParams(LARGE_QUERY)));
    const ports = builtPorts.map((port) => {
      const path = programOf(port, lab.program);
      const run = async (): Promise<void> => {
        const { status } = spawnSync(path, command.split(" ").slice(1));
        if (status !== 0) throw new Error(`${path} ended with ${status}`);
      };
      return { name: port.name, run };
    });
    // A run caches its latest dump, so each round simulates again before it encodes.
    const [simulation, encoding, filling, ...portTimings] = (await measureInTurn(RUNS, [
      simulate,
      () => client.get("/encode"),
      () => client.get(`/fill?bytes=${bytes}`),
      ...ports.map(({ run }) => run),
    ])) as [Timing, Timing, Timing, ...Timing[]];

    const speed = (messages / simulation.median / 1000).toFixed(1);
    printRow(`simulate ${lab.id} ${messages} messages`, simulation, `${speed} million messages/s`);
    const rate = (bytes / encoding.median / 1000).toFixed(0);
    printRow(`encode its dump of ${bytes} bytes`, encoding, `${rate} MB/s`);
    const times = (encoding.median / filling.median).toFixed(1);
    printRow(
      "fill a buffer of that size (baseline)",
      filling,
      `the encoder takes ${times} times as long`,
    );
    for (const [index, { name }] of ports.entries()) {
      const figure = portTimings[index] as Timing;
      const ratio = ((simulation.median + encoding.median) / figure.median).toFixed(2);
      printRow(
        `${name}: all of it, with start and hash`,
        figure,
        `ours takes ${ratio} times as long`,
      );
    }
  }

  const large = await client.dumpOf(LARGE_QUERY);
  const verify = await measure(RUNS, () => client.verify(LARGE_QUERY, large));
  printRow(
    "verify that dump (too large to stay cached)",
    verify,
    `${(large.length / verify.median / 1000).toFixed(0)} MB/s`,
  );
}

async function benchRequests(client: Client): Promise<void> {
  const plain = await measure(REQUESTS, () => client.get("/plain"));
  printRow("a plain fetch handler (the ceiling)", plain, "1.0");
  const small = await client.dumpOf(SMALL_QUERY);
  const ratio = (figure: Timing): string =>
    `${(figure.median / plain.median).toFixed(1)} times the ceiling`;
  const verify = await measure(REQUESTS, () => client.verify(SMALL_QUERY, small));
  printRow(`verify ${small.length} bytes (scenario A)`, verify, ratio(verify));
  const expected = `/v1/labs/zab/expected?${SMALL_QUERY}&format=text`;
  const hash = await measure(REQUESTS, () => client.get(expected));
  printRow("expected hash (scenario A)", hash, ratio(hash));
}

async function benchDiagnosis(client: Client): Promise<void> {
  for (const { id, scenarios } of sample(LABS)) {
    for (const scenario of sample(scenarios)) {
      const path = `/diagnose?${new URLSearchParams({ lab: id, ...scenario.parameters })}`;
      const { tried } = JSON.parse(await client.get(path)) as Diagnosis;
      const compared = Object.values(tried).reduce((sum, number) => sum + number);
      const figure = await measure(RUNS, () => client.get(path));
      const rate = Math.round((compared / figure.median) * 1000);
      const what = `${compared} suspects, ${rate} a second`;
      printRow(`diagnose ${id} ${scenario.id}, cold cache`, figure, what);
    }
  }
}

interface Part {
  readonly run: (word?: string) => void | Promise<void>;
  /** Set for slow benchmarks, which run only when named or with --short. */
  readonly isOptional?: true;
}

const PARTS: Readonly<Record<string, Part>> = {
  startup: { run: benchStartup, isOptional: true },
  speed: { run: benchSpeed },
  verify: { run: benchVerify, isOptional: true },
  diff: { run: benchDiff },
  random: { run: benchRandom },
  exam: { run: benchExam },
  job: { run: benchJob },
  load: { run: benchLoad },
  cpu: { run: benchEndpoints },
  causes: { run: benchCauses },
  web: { run: benchWeb },
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { short: { type: "boolean", default: false } },
});
const [only, word] = positionals;
if (only !== undefined && !Object.hasOwn(PARTS, only)) {
  console.error(`there is no part ${only}; expected one of ${Object.keys(PARTS).join(", ")}`);
  process.exit(2);
}
if (values.short) console.log("a short run: its figures mean nothing");
for (const [name, { run, isOptional }] of Object.entries(PARTS)) {
  if (only === undefined ? values.short || !isOptional : only === name) await run(word);
}
