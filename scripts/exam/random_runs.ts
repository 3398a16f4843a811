import { sha256Hex, textSha256 } from "../../src/base/sha256.ts";
import { failoverCases, randomCases } from "../../src/cli/examiner/cases.ts";
import { eventFlags } from "../../src/cli/program/event_range.ts";
import { streamEventLog } from "../../src/diagnose/events/events_of_run.ts";
import { instantiateScenario, offeredScenarios } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import type { DeepRun } from "./deep_part.ts";
import { programOf } from "./ports.ts";
import { runBatch } from "./run_batch.ts";
import { formatScore, printRow } from "./table.ts";

const SEED = { hi: 0, lo: 20 };
/** How many runs each port gets in each lab. Every port gets different ones. */
const RANDOM_RUNS = 100;
const FAILOVER_RUNS = 50;
/**
 * How many of the random runs also compare the digests of all ticks and the events of the middle
 * third.
 */
const LOGGED_RUNS = 10;

interface ExpectedOutput {
  readonly flags: string;
  readonly sha256: string;
}

async function hashOf(scenario: Scenario): Promise<ExpectedOutput> {
  return { flags: scenario.flags, sha256: await sha256Hex(simulate(scenario)) };
}

/**
 * Computes the digests directly, because a random run may exceed the oracle's limit on hashed
 * bytes.
 */
async function digestsOf(scenario: Scenario): Promise<ExpectedOutput> {
  const run = scenario.start();
  let text = "";
  for (let step = 0; step < run.steps; step++) {
    run.step();
    text += `${step} ${await sha256Hex(run.digestInput())}\n`;
  }
  return { flags: `${scenario.flags} --digests`, sha256: await textSha256(text) };
}

async function eventsOf(scenario: Scenario): Promise<ExpectedOutput> {
  const third = Math.floor(scenario.steps / 3);
  const range = { from: third, until: 2 * third };
  const text = [...streamEventLog(scenario, range)].join("");
  return {
    flags: `${scenario.flags} ${eventFlags(scenario, range)}`,
    sha256: await textSha256(text),
  };
}

/** The recorded hash of the --digests output for each scenario in the suites. */
function recordedDigests(lab: Lab): ExpectedOutput[] {
  return offeredScenarios(lab).map((listed) => ({
    flags: `${instantiateScenario(lab, listed).flags} --digests`,
    sha256: listed.digests_sha256,
  }));
}

/** Compares the ports with the engine on random runs: final dumps, digests and events. */
export async function examineRandomRuns({ tally, ports }: DeepRun): Promise<void> {
  const draws = new Draws(SEED);
  const failoverDraws = new Draws(SEED);
  const built = await ports();
  printRow(
    "",
    built.map(({ name }) => name),
  );
  for (const lab of LABS) {
    const rows = new Map<string, string[]>();
    for (const port of built) {
      const program = programOf(port, lab.program);
      const random = randomCases(lab, draws, RANDOM_RUNS).map(({ scenario }) => scenario);
      const logged = random.slice(0, LOGGED_RUNS);
      const failovers =
        lab.failovers && failoverCases(lab, lab.failovers, failoverDraws, FAILOVER_RUNS);
      const groups = {
        "random runs": await Promise.all(random.map(hashOf)),
        ...(failovers && {
          failovers: await Promise.all(failovers.map(({ scenario }) => hashOf(scenario))),
        }),
        digests: [...recordedDigests(lab), ...(await Promise.all(logged.map(digestsOf)))],
        events: await Promise.all(logged.map(eventsOf)),
      };
      for (const [name, expected] of Object.entries(groups)) {
        const answers = await runBatch(
          program,
          expected.map(({ flags }) => flags),
        );
        let passed = 0;
        for (const [i, { flags, sha256 }] of expected.entries()) {
          const printed = answers[i]?.printed ?? "";
          const isLog = name === "digests" || name === "events";
          const actual = isLog ? await textSha256(printed) : printed;
          if (tally.check(actual === sha256, `${program} ${flags}`)) passed++;
        }
        rows.set(name, [...(rows.get(name) ?? []), formatScore(passed, expected.length)]);
      }
    }
    for (const [name, marks] of rows) printRow(`${lab.id} ${name}`, marks);
  }
}
