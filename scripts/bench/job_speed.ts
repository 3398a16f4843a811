import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { selectCases } from "../../src/cli/exam/cases.ts";
import { findLab } from "../../src/labs/index.ts";
import { runJob } from "../exam/curl_job.ts";
import { PORTS, programOf } from "../exam/ports.ts";
import { asKind } from "../exam/program_kinds.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { readPlantedBugs } from "../planted/planted_patches.ts";
import { fullOrShort } from "./bench_size.ts";
import { freePlanBindings } from "./free_plan.ts";
import { benchLargeJobs } from "./large_jobs.ts";
import { median } from "./median.ts";
import { startMeteringProxy } from "./metering_proxy.ts";
import { CAN_MEASURE_CPU, startMeteredOracle } from "./workerd_cpu.ts";

const ROUNDS = fullOrShort(7, 1);
const SUITE = fullOrShort("thorough", "published");
const RECOMMENDED = fullOrShort("auto", "published");
const CONNECTION_MILLISECONDS = 50;

/** Measures the curl job with the free plan's settings. `bug` is the planted bug of the failing job, and so chooses the lab and the port. */
export async function benchJob(bug = "zab/go/counter-after-use"): Promise<void> {
  const plant = readPlantedBugs().find(({ id }) => id === bug);
  const port = PORTS.find(({ name }) => name === plant?.port);
  if (plant === undefined || port === undefined) throw new Error(`there is no planted bug ${bug}`);
  const lab = findLab(plant.lab);
  const correct = programOf(port, lab.program);
  if (!CAN_MEASURE_CPU || !existsSync(correct)) {
    console.log(`the curl job: left out, because it needs /proc and the built ${port.name} port`);
    return;
  }
  const wrong = (await buildPlanted(plant, lab)).program;
  const jobs = [
    { program: correct, suite: SUITE, kind: "everything" },
    { program: wrong, suite: SUITE, kind: "everything" },
    { program: correct, suite: RECOMMENDED, kind: "everything" },
    { program: wrong, suite: RECOMMENDED, kind: "hash" },
  ] as const;
  const flags = selectCases(lab, SUITE).map(({ scenario }) => scenario.flags);
  const loop =
    'for flags; do for out in "" --dump --digests; do "$0" $flags $out >/dev/null; done; done';
  const oracle = await startMeteredOracle(freePlanBindings());
  const { server, url, cpu } = await startMeteringProxy(oracle, CONNECTION_MILLISECONDS);
  console.log(`the curl job, ${CONNECTION_MILLISECONDS} ms a connection; medians of ${ROUNDS}`);
  try {
    for (const { program, suite, kind } of jobs) {
      const name = `${program === correct ? "passing" : "failing"} ${suite} with ${kind}`;
      const rounds: { ratio: number; cpu: number[] }[] = [];
      for (let i = 0; i < ROUNDS; i++) {
        const bare = await timeOf(() => execFileSync("bash", ["-c", loop, program, ...flags]));
        const job = await timeOf(async () => {
          const { code, log } = await runJob(
            url,
            lab,
            dirname(program),
            asKind(lab, `./${basename(program)}`, kind),
            suite,
          );
          if ((code === 0) !== (program === correct))
            throw new Error(`the job (${name}) ended with ${code}:\n${log}`);
        });
        rounds.push({ ratio: job / bare, cpu: cpu.splice(0) });
      }
      const cold = rounds[0]?.cpu ?? [];
      const warm = cold.map((_, i) => median(rounds.map((one) => one.cpu[i] ?? 0)));
      const ratio = median(rounds.map((one) => one.ratio)).toFixed(1);
      const shown = (times: number[]) => times.map((ms) => ms.toFixed(1)).join(", ");
      console.log(
        `  ${name}: ${cold.length} requests, ${ratio} times a bash loop with the starts of ${SUITE}`,
      );
      console.log(
        `    ms of CPU in each request: ${shown(warm)}; in the first job: ${shown(cold)}`,
      );
    }
  } finally {
    server.close();
    await oracle.stop();
  }
  await benchLargeJobs(lab, correct);
}

async function timeOf(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
