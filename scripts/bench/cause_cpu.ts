import { instantiateScenario } from "../../src/labs/define.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { SMALL_BUDGET } from "../support/small_budget.ts";
import { fullOrShort } from "./bench_size.ts";
import { median } from "./median.ts";
import { CAN_MEASURE_CPU, type MeteredWorker, startMeteredOracle } from "./workerd_cpu.ts";
import { wrongDumps } from "./wrong_dumps.ts";

/** Measures the CPU time of a cause lookup on a small budget, across ZAB's `thorough` suite. */

const FREE_PLAN_MILLISECONDS = 10;
/**
 * How many known bugs to run in each scenario. No request is repeated, so none is answered from a
 * cache.
 */
const BUGS = fullOrShort(24, 4);
const VERDICT = "format=text&diagnosis=0";
const CAUSES = ["format=text", "format=json"];

interface WrongDump {
  readonly id: string;
  readonly dump: Uint8Array;
}

export async function benchCauses(): Promise<void> {
  if (!CAN_MEASURE_CPU) {
    console.log("CPU of a cause: left out, there is no /proc here");
    return;
  }
  const times = new Map([VERDICT, ...CAUSES].map((query) => [query, [] as number[]]));
  const oracle = await startMeteredOracle(SMALL_BUDGET);
  try {
    // Compute the dumps only now, because starting the oracle builds the mutations.
    const { warmUps, measured } = await dumpsOfThorough();
    for (const wrongDump of warmUps)
      for (const query of times.keys()) await cpuOf(oracle, wrongDump, query);
    // Interleave the queries, so that changes in machine load affect them equally.
    for (const wrongDump of measured) {
      for (const [query, own] of times) own.push(await cpuOf(oracle, wrongDump, query));
    }
  } finally {
    await oracle.stop();
  }
  console.log(
    `CPU for ${times.get(VERDICT)?.length} dumps of known bugs in zab thorough, with a small budget`,
  );
  const verdict = median(times.get(VERDICT) ?? []);
  for (const [query, own] of times) {
    const slow = own.filter((time) => time > FREE_PLAN_MILLISECONDS).length;
    console.log(
      `  ${query.padEnd(26)}median ${median(own).toFixed(2)} ms, ${(median(own) / verdict).toFixed(2)} times the verdict; ` +
        `${slow} above ${FREE_PLAN_MILLISECONDS} ms, slowest ${Math.max(...own).toFixed(1)}`,
    );
  }
}

/**
 * Wrong dumps for each scenario. The first of each is a warm-up, which fills the oracle's caches.
 */
async function dumpsOfThorough() {
  const scenarios = zab.suites.find(({ id }) => id === "thorough")?.scenarios ?? [];
  const warmUps: WrongDump[] = [];
  const measured: WrongDump[] = [];
  for (const listed of fullOrShort(scenarios, scenarios.slice(0, 3))) {
    const dumps = await wrongDumps(instantiateScenario(zab, listed), "known bug", BUGS);
    for (const [i, dump] of dumps.entries())
      (i === 0 ? warmUps : measured).push({ id: listed.id, dump });
  }
  return { warmUps, measured };
}

async function cpuOf(
  { url, cpu }: MeteredWorker,
  { id, dump }: WrongDump,
  query: string,
): Promise<number> {
  const before = cpu().own;
  const request = { method: "POST", body: dump as Uint8Array<ArrayBuffer> };
  const response = await fetch(`${url}/v1/labs/zab/verify?scenario=${id}&fail=0&${query}`, request);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${response.url} answered ${response.status}`);
  return cpu().own - before;
}
