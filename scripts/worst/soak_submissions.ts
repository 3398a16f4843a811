import { basename, dirname } from "node:path";
import { sha256Hex } from "../../src/base/sha256.ts";
import { runScenarioSync, simulate, workOf } from "../../src/labs/expected.ts";
import { LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Scenario } from "../../src/labs/lab.ts";
import { runJob } from "../exam/curl_job.ts";
import { buildPlanted } from "../planted/planted_builds.ts";
import { readPlantedBugs } from "../planted/planted_patches.ts";

/**
 * The wrong submissions of the soak run. Each uses a new scenario, except for curl jobs, which run
 * a suite with a different planted bug.
 */

/** Sends a submission to an oracle. Rejects unless the oracle reports a mismatch. */
type Submission = (origin: string) => Promise<void>;

/**
 * A round has one submission for each lab. Jobs are rarer than the other kinds, because each posts
 * dozens of scenarios.
 */
const ROUNDS_PER_JOB = 84;
const POSTS = [postDump, postHash, postDigests, postEvents] as const;
/**
 * The range of work (messages plus steps) for most runs. A shorter run may have no events, and a
 * longer one is slow, because a diagnosis repeats it a thousand times.
 */
const SMALL_WORK = { min: 310, max: 450 };
/** Large dumps fill the caches early, so that later growth is a leak. */
const ROUNDS_PER_LARGE_DUMP = 32;

/** Plans `count` submissions. The first five rounds cover every kind. */
export function planSubmissions(count: number): Submission[] {
  const draws = new Draws({ hi: 0, lo: 1 });
  return Array.from({ length: count }, (_, index): Submission => {
    const lab = cycle(LABS, index);
    const round = Math.floor(index / LABS.length);
    if (round % ROUNDS_PER_JOB === POSTS.length)
      return (origin) => runFailingJob(origin, lab, Math.floor(round / ROUNDS_PER_JOB));
    const draw = round % ROUNDS_PER_LARGE_DUMP === 0 ? drawLargeScenario : drawSmallScenario;
    const scenario = draw(lab, draws, index);
    return (origin) => cycle(POSTS, round)(origin, scenario);
  });
}

function cycle<T>(items: readonly T[], index: number): T {
  return items[index % items.length] as T;
}

function drawSmallScenario(lab: Lab, draws: Draws, seed: number): Scenario {
  for (;;) {
    const scenario = lab.scenario(new Map(lab.random(draws)).set("seed", String(seed)));
    if (scenario.steps > SMALL_WORK.max) continue;
    const work = workOf(runScenarioSync(scenario));
    if (work >= SMALL_WORK.min && work <= SMALL_WORK.max) return scenario;
  }
}

/** Draws a scenario whose dump is up to about 2 MB. */
function drawLargeScenario(lab: Lab, draws: Draws, seed: number): Scenario {
  const size = draws.between(500, 8_000);
  const query =
    "ops" in lab.parameters
      ? `ops=${20 * size}&keys=${5 * size}&workload=partition`
      : `nodes=5&rounds=100000&proposals=${size}`;
  return lab.scenario(new Map(new URLSearchParams(`seed=${seed}&${query}`)));
}

/** Hardly any bug explains this dump, so its diagnosis tries every suspect. */
function damagedDump(scenario: Scenario): Uint8Array<ArrayBuffer> {
  return simulate(scenario).map((byte, i, { length }) => (i === length >> 1 ? byte ^ 0x55 : byte));
}

function postDump(origin: string, scenario: Scenario): Promise<void> {
  return postMismatch(buildUrl(origin, scenario, "verify"), damagedDump(scenario));
}

async function postHash(origin: string, scenario: Scenario): Promise<void> {
  await postMismatch(buildUrl(origin, scenario, "verify"), await sha256Hex(damagedDump(scenario)));
}

async function postDigests(origin: string, scenario: Scenario): Promise<void> {
  const lines = await fetchLines(buildUrl(origin, scenario, "digests"));
  const wrongHash = await sha256Hex(damagedDump(scenario));
  const wrong = lines.map((line, step) =>
    step < lines.length / 2 ? line : `${step} ${wrongHash}\n`,
  );
  await postMismatch(buildUrl(origin, scenario, "digests/verify"), wrong.join(""));
}

async function postEvents(origin: string, scenario: Scenario): Promise<void> {
  const lines = await fetchLines(buildUrl(origin, scenario, "events"));
  const middle = lines.length >> 1;
  const delayed = (lines[middle] ?? "").replace(/\d+/, (step) => String(Number(step) + 1));
  await postMismatch(
    buildUrl(origin, scenario, "events/verify"),
    lines.with(middle, delayed).join(""),
  );
}

function buildUrl(origin: string, { lab, query }: Scenario, route: string): string {
  return `${origin}/v1/labs/${lab.id}/${route}?${new URLSearchParams(Object.fromEntries(query))}`;
}

/** The lines keep their line endings. */
async function fetchLines(url: string): Promise<string[]> {
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new Error(`${url} responded with ${response.status}: ${text}`);
  return text.split(/(?<=\n)/);
}

async function postMismatch(url: string, body: BodyInit): Promise<void> {
  const response = await fetch(url, { method: "POST", body });
  const text = await response.text();
  if (response.headers.get("Assay-Verdict") !== "mismatch")
    throw new Error(`${url} responded with ${response.status}; expected a mismatch: ${text}`);
}

async function runFailingJob(origin: string, lab: Lab, jobIndex: number): Promise<void> {
  const bugs = readPlantedBugs().filter(
    (bug) => bug.lab === lab.id && bug.port === "go" && bug.shown_by === null,
  );
  const bug = cycle(bugs, jobIndex);
  const { program } = await buildPlanted(bug, lab);
  const { code, log } = await runJob(
    origin,
    lab,
    dirname(program),
    `./${basename(program)}`,
    "auto",
  );
  if (code !== 1) throw new Error(`the job for ${bug.id} exited with ${code}; expected 1:\n${log}`);
}
