import { hash } from "node:crypto";
import * as fc from "fast-check";
import { SMALL_BUDGET } from "../../../scripts/support/small_budget.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { streamEventLog } from "../../../src/diagnose/events/events_of_run.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verifySimulatedSuite } from "../../../src/exam/curl_job/simulated_suite.ts";
import { NO_SETTINGS } from "../../../src/exam/executions/capabilities.ts";
import { casesOf } from "../../../src/exam/plan/suite_case.ts";
import { requestSuite } from "../../../src/exam/plan/suite_request.ts";
import {
  afterStep,
  basicScenarios,
  instantiateScenario,
  scenarioOfFlags,
} from "../../../src/labs/define.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { runScenarioSync } from "../../../src/labs/expected.ts";
import { variantsOf } from "../../../src/labs/parts/bug.ts";
import { firstSuiteDetecting } from "../../../src/labs/parts/suite.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { playJob } from "../curl_job/played_job.ts";

/**
 * Simulated ZAB ports, described by the rules they follow, their one bug and the outputs they
 * support. The curl job examines them without starting a process.
 */

/** Sets of differences from Assay's specification. Each set still gives the published hashes. */
export const RULES = {
  assay: [],
  "one of the course": ["links-not-fifo"],
  "several of the course": ["delay-by-tick", "links-not-fifo"],
};

const others = basicScenarios(zab)
  .map((listed) => instantiateScenario(zab, listed))
  .filter(({ steps, parameters }) => steps > 3 && steps < 120 && Number(parameters.nodes) > 2)
  .slice(0, 6);
const scenarios = [...zab.scenarios, ...others.map(({ listed }) => listed)];
const SUITE = { ...zab.suites.find(({ id }) => id === "basic"), scenarios };
/** The longest unpublished scenario. A log would never pick it as its example by default. */
const LAST = others.toSorted((a, b) => a.steps - b.steps).at(-1).listed.id;

const [ROLE, CURRENT_EPOCH] = [0x10, 0x11];

/**
 * A mistake is a known protocol `bug`, a known `encoding` bug, or a fault that no known bug
 * explains, which occurs in the scenarios listed in `only`.
 */
export const MISTAKES = {
  none: {},
  "a known bug": { bug: "epoch-plus-two" },
  "a known encoding": { encoding: "role-from-one" },
  "a wrong published dump": { only: ["F"], change: (dump) => dump.fill(77, dump.length - 1) },
  "an impossible state": {
    only: [LAST],
    change: (dump) => dump.fill(99, CURRENT_EPOCH, CURRENT_EPOCH + 1),
  },
  "a hash that isn't its dump's": {
    only: [LAST],
    changesOnlyDump: true,
    change: (dump) => dump.fill(2, ROLE, ROLE + 1),
  },
  "a crash": { only: [LAST], crashes: true },
};

/** Mistakes that only the digests show, in the state after `tick`. */
export const IN_ONE_TICK = {
  "a possible state": { only: [LAST], tick: 2, change: (dump) => dump.fill(1, ROLE, ROLE + 1) },
  "an impossible state": { ...MISTAKES["an impossible state"], tick: 2 },
  "a digest": { ...MISTAKES["an impossible state"], tick: 2, changesOnlyDigest: true },
};

/** Every variant of each known bug that the published suite catches, in the form of MISTAKES. */
export const PUBLISHED_BUGS = zab.bugs
  .filter((bug) => firstSuiteDetecting(zab.suites, bug)?.is_published)
  .flatMap((bug) =>
    variantsOf(bug).map(({ variant }) => ({
      [bug.kind === "encoding" ? "encoding" : "bug"]: bug.id,
      variant,
    })),
  );

export const ports = fc.record({
  rules: fc.constantFrom(...Object.keys(RULES)),
  mistake: fc.constantFrom(...Object.keys(MISTAKES)),
  outputs: fc.subarray(["dump", "digests", "events"]),
});

/** Runs a port on a command line. `mistake` is a key of MISTAKES, or an object like its values. */
export async function runPort({ rules, mistake, outputs }, line: string) {
  const {
    bug,
    encoding: layout,
    variant = 0,
    only,
    change,
    changesOnlyDump,
    changesOnlyDigest,
    tick,
    crashes,
    prints,
    skips,
  } = typeof mistake === "string" ? MISTAKES[mistake] : mistake;
  const read = skips ? line.replaceAll(new RegExp(` ${skips} \\S+`, "g"), "") : line;
  const [, flags, output, after] =
    /^(.*?)(?: --(dump|digests|events|dump-after)(?: (\d+))?)?$/.exec(read);
  if (output === "events" && outputs.includes("own events")) return { stdout: "0 send 0->1\n" };
  if (/--request|--outage|--no-such-flag/.test(flags) || (output && !outputs.includes(output)))
    return { code: 2, stderr: "unknown flag" };
  const scenario = scenarioOfFlags(zab, flags);
  const isHit = only?.includes(scenario.listed?.id);
  if (isHit && crashes) return { code: 139 };
  if (isHit && prints && !output) return { stdout: prints };
  const bugs = [
    ...RULES[rules].map((bug) => ({ bug, variant: 0 })),
    ...(bug ? [{ bug, variant }] : []),
  ];
  const [options, encoding] = [{ bugs }, layout && { bug: layout, variant }];
  const whole = { from: 0, until: scenario.steps, stride: 1 };
  if (output === "events") {
    const chunks = [...streamEventLog(scenario, whole, { options })];
    return { stdout: Buffer.concat(chunks.map((chunk) => Buffer.from(chunk))) };
  }
  const dumpAfter = (step, isChanged) => {
    const dump = Buffer.from(
      runScenarioSync(afterStep(scenario, `${step}`), options).dump(encoding),
    );
    return isChanged ? change(dump) : dump;
  };
  if (output === "dump-after")
    return { stdout: dumpAfter(after, isHit && Number(after) === tick && !changesOnlyDigest) };
  if (output === "digests") {
    const key = `${bugs.map(({ bug }) => bug)} ${layout} ${variant} ${flags}`;
    if (!digests.has(key)) {
      const all = await Array.fromAsync(computeDigests(scenario, whole, { options, encoding }));
      digests.set(key, all.map(({ step, sha256 }) => `${step} ${sha256}\n`).join(""));
    }
    const lines = digests.get(key).split("\n");
    if (isHit && tick) lines[tick] = `${tick} ${hash("sha256", dumpAfter(tick, true))}`;
    return { stdout: lines.join("\n") };
  }
  const dump = Buffer.from(runScenarioSync(scenario, options).dump(encoding));
  if (isHit && !tick && (output === "dump" || !changesOnlyDump)) change(dump);
  return { stdout: output === "dump" ? dump : hash("sha256", dump) };
}

const digests = new Map<string, string>();

export async function examByJob(port, job = {}) {
  return (await jobOf(port, job)).result;
}

/** A budget that is enough to try the known bugs, but not the mutations. */
const QUICK = { diagnosis_work: 50 * SMALL_BUDGET.bindings.DIAGNOSIS_WORK };

export async function jobOf(port, { suite = SUITE, budget = QUICK, required = [] } = {}) {
  const settings = { ...NO_SETTINGS, required };
  const request = await requestSuite(zab, null, casesOf(zab, suite), settings);
  return playJob(
    (line) => runPort(port, line),
    (posted) =>
      verifySimulatedSuite(zab, suite, request, {
        ...settings,
        posted,
        located: 1,
        isBrief: true,
        diagnoses: true,
        origin: "http://127.0.0.1:8787",
        registry: REGISTRY,
        expectedOf: expected,
        runContext: { counter: new YieldCounter(), pause: async () => undefined, ...budget },
      }),
  );
}
