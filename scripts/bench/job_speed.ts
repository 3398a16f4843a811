import { execFileSync } from "node:child_process";
import { basename, dirname } from "node:path";
import { suiteCases } from "../../src/cli/examiner/cases.ts";
import { findLab } from "../../src/labs/index.ts";
import type { Lab } from "../../src/labs/lab.ts";
import { runJob } from "../exam/curl_job.ts";
import { PORTS, programOf } from "../exam/ports.ts";
import { asKind, type ProgramKind } from "../exam/program_kinds.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { COSTLIEST_BUG, readPlantedBugs } from "../planted/planted_patches.ts";
import { deployedSettings } from "../support/deployment.ts";
import { fullOrShort } from "./bench_size.ts";
import { buildForBench } from "./built_ports.ts";
import { benchLargeJobs } from "./large_jobs.ts";
import { median } from "./median.ts";
import { startMeteringProxy } from "./metering_proxy.ts";
import { CAN_MEASURE_CPU, startMeteredOracle } from "./workerd_cpu.ts";

const ROUNDS = fullOrShort(7, 1);
const SUITE = fullOrShort("thorough", "published");
const RECOMMENDED = fullOrShort("auto", "published");
const CONNECTION_MILLISECONDS = 50;
/** Not in the cause index, so the oracle must search for the cause and the first wrong step. */
const UNINDEXED_BUG = "zab/go/settled-votes-for-itself";

interface Job {
  readonly name: string;
  readonly lab: Lab;
  readonly program: string;
  readonly suite: string;
  readonly kind: ProgramKind;
  readonly passes: boolean;
}

interface Round {
  /** The job's time, as a multiple of the bash loop's. */
  readonly ratio: number;
  /** The CPU time of each request. */
  readonly cpu: readonly number[];
  /** The size of all posts. */
  readonly bytes: number;
}

/**
 * Measures the curl job in the default deployment. The failing job uses the planted `bug`, which
 * also determines the lab and port.
 */
export async function benchJob(bug = "zab/go/counter-after-use"): Promise<void> {
  const [plant, unindexed] = [findPlanted(bug), findPlanted(UNINDEXED_BUG)];
  const isBuilt = (await buildForBench(plant.port)) && (await buildForBench(unindexed.port));
  if (!CAN_MEASURE_CPU || !isBuilt) {
    console.log("the curl job: left out, because it needs /proc and the ports' compilers");
    return;
  }
  const passing = { name: "no bug", lab: plant.lab, program: plant.correct, passes: true };
  const [failing, searching] = [await failingJob(plant), await failingJob(unindexed)];
  const costliest = await failingJob(findPlanted(COSTLIEST_BUG));
  const jobs: Job[] = [
    { ...passing, suite: SUITE, kind: "everything" },
    { ...failing, suite: SUITE, kind: "everything" },
    { ...passing, suite: RECOMMENDED, kind: "everything" },
    { ...failing, suite: RECOMMENDED, kind: "hash" },
    { ...searching, suite: RECOMMENDED, kind: "hash" },
    { ...costliest, suite: fullOrShort("auto", "basic"), kind: "everything" },
  ];
  console.log(`the curl job, ${CONNECTION_MILLISECONDS} ms a connection; medians of ${ROUNDS}`);
  for (const job of jobs) printRounds(job, await measureRounds(job));
  await benchLargeJobs(plant.lab, plant.correct);
}

function findPlanted(bug: string) {
  const plant = readPlantedBugs().find(({ id }) => id === bug);
  const port = PORTS.find(({ name }) => name === plant?.port);
  if (plant === undefined || port === undefined) throw new Error(`there is no planted bug ${bug}`);
  const lab = findLab(plant.lab);
  return { plant, port, lab, correct: programOf(port, lab.program) };
}

async function failingJob({ plant, lab }: ReturnType<typeof findPlanted>) {
  return { name: plant.id, lab, program: (await buildPlanted(plant, lab)).program, passes: false };
}

/** Runs the job repeatedly against new isolates, so the first round measures a cold start. */
async function measureRounds({ name, lab, program, suite, kind, passes }: Job): Promise<Round[]> {
  const flags = suiteCases(lab, SUITE).map(({ scenario }) => scenario.flags);
  const loop =
    'for flags; do for out in "" --dump --digests; do "$0" $flags $out >/dev/null; done; done';
  const command = asKind(lab, `./${basename(program)}`, kind);
  const oracle = await startMeteredOracle(deployedSettings());
  const proxy = await startMeteringProxy(oracle, CONNECTION_MILLISECONDS);
  const rounds: Round[] = [];
  try {
    for (let i = 0; i < ROUNDS; i++) {
      const bare = await timeOf(() => execFileSync("bash", ["-c", loop, program, ...flags]));
      const job = await timeOf(async () => {
        const { code, log } = await runJob(proxy.url, lab, dirname(program), command, suite);
        if ((code === 0) !== passes)
          throw new Error(`the job (${name}) ended with ${code}:\n${log}`);
      });
      const bytes = proxy.posts.splice(0).reduce((sum, { body }) => sum + body.length, 0);
      rounds.push({ bytes, ratio: job / bare, cpu: proxy.cpu.splice(0) });
    }
  } finally {
    proxy.server.close();
    await oracle.stop();
  }
  return rounds;
}

function printRounds({ name, suite, kind }: Job, rounds: readonly Round[]): void {
  const ratio = median(rounds.map((round) => round.ratio)).toFixed(1);
  console.log(
    `  ${suite} with ${kind}, ${name}: ${rounds[0]?.cpu.length} requests with ${rounds[0]?.bytes} bytes, ${ratio} times a bash loop with the starts of ${SUITE}`,
  );
  const shown = (times: readonly number[]) => times.map((ms) => ms.toFixed(1)).join(", ");
  const cold = rounds[0]?.cpu ?? [];
  const warm = cold.map((_, i) => median(rounds.map(({ cpu }) => cpu[i] ?? 0)));
  console.log(`    ms of CPU: ${shown(warm)}; in a new isolate: ${shown(cold)}`);
}

async function timeOf(work: () => unknown): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
