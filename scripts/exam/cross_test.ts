/**
 * The main CI job. It starts the oracle under Miniflare as `npm run deploy` configures it, builds the ports, runs their own tests, and examines them on all published
 * scenarios, the suites `catalogue` and `basic`, and the vectors in fixtures/. The oracle checks the hashes over HTTP. It must find one damaged
 * byte in a dump of each port, and the manual's curl job must pass the ports and fail a broken port. deep_exam.ts has the slower
 * checks.
 */

import { selectCases } from "../../src/cli/exam/cases.ts";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { deployedSettings } from "../support/deployment.ts";
import { examineCurlJob } from "./curl_job.ts";
import { build, missingTool, PORTS, type Port, programOf, runOwnTests } from "./ports.ts";
import { type RecordedRun, recordedGroups } from "./recorded.ts";
import { examineDamage, oracleMismatches, programMismatches, reportOn } from "./run_checks.ts";
import { examineSharedRule } from "./shared_rule.ts";
import { formatScore, printRow, secondsSince } from "./table.ts";
import { Tally } from "./tally.ts";

const SEED = { hi: 0, lo: 20 };

const tally = new Tally();
/** Ports that can't be built here, with the reasons. */
const skipped: string[] = [];
/** The first wrong run of each program and of the oracle. */
const firstWrong = new Map<string, RecordedRun>();

/** Awaits `work`, then prints how long it took. */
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

const start = performance.now();
const ports = PORTS.filter((port) => {
  const missing = missingTool(port);
  if (missing !== null) skipped.push(`${port.name} (${missing})`);
  return missing === null;
});
console.log(`building ${["the oracle", ...ports.map(({ name }) => name)].join(", ")} ...`);
const [oracle, built] = await Promise.all([
  timed("oracle", startOracle(deployedSettings())),
  buildPorts(ports),
]);
try {
  console.log();
  printRow("scenario", ["oracle", ...built.map(({ name }) => name)]);
  for (const lab of LABS) {
    const programs = built.map((port) => programOf(port, lab.program));
    for (const { name, runs } of recordedGroups(lab)) {
      const wrong = await Promise.all([
        oracleMismatches(oracle.url, runs),
        ...programs.map((program) => programMismatches(program, runs)),
      ]);
      printRow(
        name,
        wrong.map(({ length }) => formatScore(runs.length - length, runs.length)),
      );
      for (const [i, missed] of wrong.entries()) {
        tally.count(runs.length - missed.length, runs.length);
        const [first] = missed;
        const who = programs[i - 1] ?? "the oracle";
        if (first !== undefined && !firstWrong.has(who)) firstWrong.set(who, first);
      }
    }
  }
  const failures = await Promise.all(built.map(runOwnTests));
  const marks = failures.map((failure) =>
    formatScore(Number(tally.check(failure === null, failure ?? "")), 1),
  );
  printRow("their own tests", ["", ...marks]);
  console.log();
  const draws = new Draws(SEED);
  for (const [i, port] of built.entries()) {
    const lab = LABS[i % LABS.length] ?? LABS[0];
    const { scenario } = draws.pick(selectCases(lab, "published"));
    const program = programOf(port, lab.program);
    const summary = await examineDamage(tally, draws, oracle.url, program, scenario);
    console.log(`damaged dump of ${port.name} ${lab.program}: ${summary}`);
  }
  console.log("\nthe curl job of docs/ci.md, through the Durable Object of the default deployment");
  await examineCurlJob(tally, oracle.url, built);
} finally {
  await oracle.stop();
}

if (built.length === PORTS.length) {
  console.log("\nthree ports with a heartbeat every 40 ticks, compared with each other");
  await examineSharedRule(tally);
} else skipped.push("the ports with another rule (all three must be built)");

for (const [who, { scenario, sha256 }] of firstWrong) {
  const what = who === "the oracle" ? `expected ${sha256}` : await reportOn(who, scenario);
  console.log(`\nFAILED: ${who} ${scenario.flags}\n${what}`);
}
for (const failure of tally.failures) console.log(`\nFAILED: ${failure}`);
console.log(`\n${secondsSince(start)} s`);
console.log(`cross_test: ${tally.passed} passed, ${tally.failed} failed`);
if (skipped.length > 0) console.log(`=== INCOMPLETE, not run here: ${skipped.join("; ")} ===`);
else if (tally.failed === 0) console.log("=== ALL OK ===");
process.exitCode = tally.failed + skipped.length > 0 ? 1 : 0;
