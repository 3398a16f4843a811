/**
 * `node scripts/ci/deep_exam.ts [PART...]` runs and times the checks that are too slow for
 * cross_test.ts, by default all of them. `.ci/run --all` runs every part except `mistakes`.
 * `npm run nightly` runs `mistakes`, and `sanitizers` on all recorded runs.
 */
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { examineBrokenPorts } from "../exam/broken_ports.ts";
import {
  examineCheckedBuilds,
  examineCheckedPorts,
  examineUnitTests,
} from "../exam/checked_ports.ts";
import { examineCurlJob } from "../exam/curl_job.ts";
import type { DeepRun } from "../exam/deep_part.ts";
import { examineHashes } from "../exam/hash_table.ts";
import { examineKnownBugs } from "../exam/known_bugs.ts";
import { examineMistakes } from "../exam/mistakes.ts";
import { build, missingTool, PORTS, type Port } from "../exam/ports.ts";
import { examineRandomRuns } from "../exam/random_runs.ts";
import { recordedGroups } from "../exam/recorded.ts";
import { examineSharedRule } from "../exam/shared_rule.ts";
import { printRow, secondsSince } from "../exam/table.ts";
import { Tally } from "../exam/tally.ts";
import { examineChanges } from "../examples/changed_specification.ts";
import { examineClients } from "../examples/clients.ts";
import { examineExampleLab } from "../examples/example_lab.ts";
import { examineExamples } from "../examples/examples.ts";
import { findByRandomFlags } from "../examples/random_flags.ts";
import { examineUploads } from "../fuzz/broken_uploads.ts";
import { sendFuzzRequests } from "../fuzz/fuzz_requests.ts";
import { deployedSettings } from "../support/deployment.ts";

const FUZZ_REQUESTS = 2000;
const SEED = { hi: 0, lo: 20 };

interface Part {
  readonly title: string;
  readonly examine: (run: DeepRun) => Promise<void> | void;
}

const PARTS: Readonly<Record<string, Part>> = {
  unit: { title: "the ports' own tests", examine: examineUnitTests },
  vectors: {
    title: "the oracle and the ports match all recorded hashes",
    examine: onDeployedOracle((tally, origin, ports) =>
      examineHashes(tally, origin, ports, recordedGroups),
    ),
  },
  jobs: {
    title: "the curl job passes every port, and finds planted bugs",
    examine: onDeployedOracle(examineCurlJob),
  },
  cross: {
    title: "three ports with a heartbeat every 40 ticks, compared with each other",
    examine: ({ tally }) => examineSharedRule(tally),
  },
  examples: { title: "the documents' examples print what they show", examine: examineManual },
  life: { title: "a custom lab: conformance/examples/life", examine: examineExampleLab },
  depot: { title: "random flags: conformance/examples/depot", examine: findByRandomFlags },
  clients: { title: "the example tests in Go, Rust and C++", examine: examineClients },
  bugs: { title: "each known bug is diagnosed over HTTP", examine: examineKnownBugs },
  bodies: { title: "random, damaged and broken bodies", examine: examineBodies },
  ports: { title: "the ports: linters, bad flags", examine: examineCheckedPorts },
  sanitizers: { title: "the ports: debug and sanitizer builds", examine: examineCheckedBuilds },
  random: { title: "the ports: random runs, digests, events", examine: examineRandomRuns },
  mistakes: { title: "common mistakes are explained", examine: examineMistakes },
  bisect: { title: "broken Go ports are bisected", examine: examineBrokenPorts },
  change: { title: "a changed specification, and a forgotten port", examine: examineChanges },
};

/**
 * Gives a part an oracle with the Durable Object and the limits that `npm run deploy` configures.
 */
function onDeployedOracle(
  examine: (tally: Tally, origin: string, ports: readonly Port[]) => Promise<void>,
): Part["examine"] {
  return async ({ tally, ports }) => {
    const deployed = await startOracle(deployedSettings());
    try {
      await examine(tally, deployed.url, await ports());
    } finally {
      await deployed.stop();
    }
  };
}

async function examineManual(run: DeepRun): Promise<void> {
  await examineExamples(run);
  // docs/api.md recommends the Go client, so test that too.
  await examineClients(run, ["go"]);
}

async function examineBodies(run: DeepRun): Promise<void> {
  await examineUploads(run);
  const wrong = await sendFuzzRequests(run.origin, new Draws(SEED), FUZZ_REQUESTS, 3);
  run.tally.count(FUZZ_REQUESTS - wrong.length, FUZZ_REQUESTS);
  run.tally.failures.push(...wrong);
  printRow(`${FUZZ_REQUESTS - wrong.length}/${FUZZ_REQUESTS}`, [
    "requests got the correct response",
  ]);
}

const requestedParts = process.argv.slice(2);
const unknown = requestedParts.find((name) => !(name in PARTS));
if (unknown !== undefined) {
  console.error(`unknown part ${unknown}; choose from ${Object.keys(PARTS).join(", ")}`);
  process.exit(2);
}

const tally = new Tally();

async function buildPorts(): Promise<Port[]> {
  const built: Port[] = [];
  for (const port of PORTS) {
    const problem = missingTool(port) ?? (await build(port));
    if (tally.check(problem === null, `${port.name} did not run: ${problem}`)) built.push(port);
  }
  return built;
}

let building: Promise<Port[]> | undefined;
const ports = () => {
  building ??= buildPorts();
  return building;
};

const oracle = await startOracle();
try {
  for (const name of requestedParts.length > 0 ? requestedParts : Object.keys(PARTS)) {
    const { title, examine } = PARTS[name] as Part;
    console.log(`--- ${name}: ${title}`);
    const start = performance.now();
    await examine({ tally, origin: oracle.url, ports });
    console.log(`    ${secondsSince(start)} s`);
  }
} finally {
  await oracle.stop();
}
for (const failure of tally.failures.slice(0, 20)) console.log(`FAILED: ${failure}`);
console.log(`deep_exam: ${tally.passed} passed, ${tally.failed} failed`);
process.exitCode = tally.failed > 0 ? 1 : 0;
