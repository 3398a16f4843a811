/**
 * `npm run generate -- [LAB]` updates the generated files: the data of one lab or all labs, the
 * golden reports, the manual and the pinned logs. It skips what is current, and writes nothing if a
 * released hash would change.
 *   --accept-new-hashes: writes the new hashes after a change to the specification.
 *   --force: skips nothing. Use it after editing the code of a known bug or a misreading, which
 *     the fingerprints may miss.
 */

import "../suites/without_kills.ts";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { buildMutants } from "../../src/build/build_mutants.ts";
import { BuildStamp } from "../../src/build/build_stamp.ts";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import { type LabEntry, loadLabs } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { ACCEPT, describeRefusal, describeRemainingWork } from "./fork_messages.ts";
import { describeStaleness, findChangedHashes } from "./lab_state.ts";
import { DOCS_STEP, dataSteps, goldenStep, LOGS_STEP, type StaleLab, type Step } from "./steps.ts";
import { describeUndetectedBug, findNewBugs, findUndetectedBugs } from "./undetected_bugs.ts";
import { markFinished, markUnfinished, readUnfinished } from "./unfinished.ts";

const USAGE = `usage: npm run generate -- [${REGISTRY.map(({ id }) => id).join("|")}] [--${ACCEPT}] [--force]`;
/** The golden reports, the manual and the pinned logs all depend on these paths. */
const SOURCES = ["package.json", "package-lock.json", "src", "scripts", "data"];

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { [ACCEPT]: { type: "boolean" }, force: { type: "boolean" } },
    });
    const unknown = positionals.find((name) => !REGISTRY.some(({ id }) => id === name));
    if (unknown !== undefined) throw new Error(`there is no lab ${unknown}`);
    const labs = REGISTRY.filter(({ id }) => positionals.length === 0 || positionals.includes(id));
    return { labs, accepts: values[ACCEPT] === true, isForced: values.force === true };
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`);
    return process.exit(2);
  }
}

function progress(text: string): void {
  console.log(`[${(performance.now() / 1000).toFixed(0).padStart(4)} s] ${text}`);
}

/**
 * Maps each lab to the scenarios whose hashes changed. Checks every lab, because the golden reports
 * and the manual use them all.
 */
async function findChangedLabs(): Promise<Map<string, string[]>> {
  const changed = new Map<string, string[]>();
  for (const { id, load } of REGISTRY) {
    const ids = (await findChangedHashes(await load())).map((scenario) => scenario.id);
    if (ids.length > 0) changed.set(id, ids);
  }
  return changed;
}

/** Exits if a known bug has no marker. The manual's step would fail too, but minutes later. */
async function requireBugMarkers(): Promise<void> {
  try {
    // Import this late, because it reads each lab's specification, which may be missing.
    const { linkToBrokenSteps } = await import("../docs/bug_links.ts");
    for (const lab of await loadLabs(REGISTRY))
      for (const bug of lab.bugs) linkToBrokenSteps(lab, bug);
  } catch (error) {
    console.error(`${(error as Error).message}\nNothing was written.`);
    process.exit(1);
  }
}

async function warnOfUndetectedBugs(): Promise<void> {
  for (const { load } of labs) {
    const lab = await load();
    for (const bug of await findUndetectedBugs(lab, findNewBugs(lab)))
      console.warn(describeUndetectedBug(lab.id, bug));
  }
}

/** Returns the lab if its data must be regenerated, otherwise null. */
async function examine({ id, load }: LabEntry, hasNewHashes: boolean): Promise<StaleLab | null> {
  if (hasNewHashes) return { id, hasNewHashes };
  const unfinished = readUnfinished(id);
  if (unfinished !== null) {
    progress(`${id}: the last run didn't finish`);
    return unfinished;
  }
  const reason = isForced ? "--force" : await describeStaleness(await load());
  progress(`${id}: ${reason ?? "its data is current"}`);
  return reason === null ? null : { id, hasNewHashes };
}

/**
 * Runs a generator in a new process, so that it loads the previous one's output. Exits if it fails.
 */
async function run({ title, command }: Step): Promise<void> {
  progress(`${title} ...`);
  const child = spawn(process.execPath, command, { cwd: PROJECT_ROOT, stdio: "inherit" });
  const stop = () => child.kill();
  process.on("SIGTERM", stop);
  const [code, signal] = await once(child, "exit");
  process.off("SIGTERM", stop);
  if (code === 0) return;
  console.error(
    `node ${command.join(" ")} exited with ${code ?? signal}; the next run will retry this step`,
  );
  process.exit(1);
}

/**
 * Runs a step unless its sources are unchanged since its last run. `product` is a file that the
 * step's stamp is tied to.
 */
async function runIfStale(step: Step, product: string, sources: readonly string[]): Promise<void> {
  const stamp = new BuildStamp(join(PROJECT_ROOT, product), [...SOURCES, ...sources]);
  if (stamp.isCurrent && !isForced) return progress(`${step.title}: current`);
  await run(step);
  stamp.write();
}

const { labs, accepts, isForced } = readArguments();
progress("comparing the released hashes ...");
await buildMutants();
await requireBugMarkers();
await warnOfUndetectedBugs();
const changed = await findChangedLabs();
const isAccepted = (lab: string) => accepts && labs.some(({ id }) => id === lab);
if (![...changed.keys()].every(isAccepted)) {
  console.error(describeRefusal(changed));
  process.exit(1);
}

const stale: StaleLab[] = [];
for (const entry of labs) {
  const lab = await examine(entry, changed.has(entry.id));
  if (lab !== null) stale.push(lab);
}
for (const lab of stale) markUnfinished(lab);
for (const step of dataSteps(stale)) await run(step);

const forked = stale.filter(({ hasNewHashes }) => hasNewHashes).map(({ id }) => id);
// Keep the golden reports of labs with new hashes, because their dumps still follow the old rules.
if (forked.length > 0) await run(goldenStep(forked));
else await runIfStale(goldenStep([]), "fixtures/README.md", ["fixtures", "docs/specification"]);
await runIfStale(DOCS_STEP, "docs/README.md", [
  "docs",
  "README.md",
  "conformance/README.md",
  "conformance/examples",
]);
// A fork's logs wait for the next run too, because their programs may name ids that it has lost.
if (forked.length === 0)
  await runIfStale(LOGS_STEP, "fixtures/logs", ["fixtures/logs", "test", "docs/specification"]);

for (const lab of stale) markFinished(lab);
progress("done");
for (const id of forked) console.log(`\n${describeRemainingWork(id)}`);
