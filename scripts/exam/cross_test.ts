/**
 * The main CI job. It starts the oracle under Miniflare as `npm run deploy` configures it, builds
 * the ports, and checks both on all published scenarios and the `basic` suite. Each port must also
 * pass the manual's curl job, and the oracle must find a damaged byte in one of its dumps, and a
 * wrong byte from a hash. This is a new user's first run, so slower checks belong in deep_exam.ts.
 */

import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { deployedSettings } from "../support/deployment.ts";
import { checkJob } from "./curl_job.ts";
import { type DamagedDump, examineDamage, showReport } from "./damaged_dump.ts";
import { examineHashes } from "./hash_table.ts";
import { build, missingTool, PORTS, type Port } from "./ports.ts";
import { mainGroups } from "./recorded.ts";
import { formatScore, printRow, secondsSince } from "./table.ts";
import { Tally } from "./tally.ts";
import { showHashReport } from "./wrong_hash.ts";

const SEED = { hi: 0, lo: 20 };
/** The ports with their quick builds. integration.sh checks the optimised builds. */
const QUICK_PORTS = PORTS.map((port) => ({ ...port, release: port.quick ?? port.release }));

const tally = new Tally();
/** Ports that can't be built here, with the reasons. */
const skipped: string[] = [];

async function timed<T>(name: string, work: Promise<T>): Promise<T> {
  const start = performance.now();
  const result = await work;
  console.log(`  ${name.padEnd(8)}${secondsSince(start).padStart(5)} s`);
  return result;
}

/** Builds the ports and returns those that succeeded. */
async function buildPorts(ports: readonly Port[]): Promise<Port[]> {
  const problems = await Promise.all(ports.map((port) => timed(port.name, build(port))));
  return ports.filter(({ name }, i) => {
    const problem = problems[i] ?? null;
    return tally.check(problem === null, `${name} was not built: ${problem}`);
  });
}

/** Runs the curl job and posts a damaged dump for each port, each in a different lab. */
async function examineSubmissions(origin: string, ports: readonly Port[]): Promise<void> {
  const pairs = ports.map((port, i) => ({ port, lab: LABS[i % LABS.length] ?? LABS[0] }));
  console.log("\nThe curl job of docs/ci.md, through the default deployment's Durable Object:");
  for (const { port, lab } of pairs) {
    const hasPassed = await checkJob(tally, origin, lab, port, "published");
    printRow(`${port.name} ${lab.program}`, [formatScore(Number(hasPassed), 1)]);
  }

  console.log("\nDumps with one bit flipped on purpose:");
  const draws = new Draws(SEED);
  let example: DamagedDump | null = null;
  for (const { port, lab } of pairs) {
    const damaged = await examineDamage(tally, draws, origin, lab, port);
    example ??= damaged;
  }
  if (example !== null) await showReport(tally, origin, example);
  await showHashReport(tally, origin);
}

const start = performance.now();
const ports = QUICK_PORTS.filter((port) => {
  const missing = missingTool(port);
  if (missing === null) return true;
  console.log(`skipping ${port.name}: ${missing}`);
  skipped.push(`${port.name} (${missing})`);
  return false;
});
console.log(`building ${["the oracle", ...ports.map(({ name }) => name)].join(", ")} ...`);
const [oracle, built] = await Promise.all([
  timed("oracle", startOracle(deployedSettings())),
  buildPorts(ports),
]);
try {
  console.log();
  await examineHashes(tally, oracle.url, built, mainGroups);
  if (built.length > 0) await examineSubmissions(oracle.url, built);
} finally {
  await oracle.stop();
}

for (const failure of tally.failures) console.log(`\nFAILED: ${failure}`);
console.log(`\n${secondsSince(start)} s`);
console.log(`cross_test: ${tally.passed} passed, ${tally.failed} failed`);
const { INSTALL_ADVICE } = process.env;
if (INSTALL_ADVICE) console.log(INSTALL_ADVICE);
if (skipped.length > 0) console.log(`=== INCOMPLETE, not run here: ${skipped.join("; ")} ===`);
else if (tally.failed === 0) console.log("=== ALL OK ===");
process.exitCode = tally.failed + skipped.length > 0 ? 1 : 0;
