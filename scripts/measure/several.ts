/**
 * `node scripts/measure/several.ts [COUNT [LAB…]]` measures how well Assay explains programs with
 * several bugs. For each lab it generates COUNT programs (default 10) of each kind in KINDS. It
 * prints a line per program and a table, and fails if a wrong explanation was reported as proven.
 */

import { WorkLimitError } from "../../src/base/errors.ts";
import { buildMutants } from "../../src/build/build_mutants.ts";
import type { Hypothesis } from "../../src/diagnose/hypotheses/hypotheses.ts";
import { combinableHypotheses } from "../../src/diagnose/hypotheses/hypotheses.ts";
import { MutationRuns } from "../../src/diagnose/hypotheses/mutation_runs.ts";
import type { Evidence } from "../../src/diagnose/program/evidence.ts";
import { type SetSearchResult, searchChangeSets } from "../../src/diagnose/program/set_search.ts";
import { instantiateScenario, listedScenarios } from "../../src/labs/define.ts";
import { stateSha256 } from "../../src/labs/digests/state_hashes.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import type { Lab, Run } from "../../src/labs/lab.ts";
import { MutantAborted } from "../../src/labs/mutations/run.ts";

const WORK_BUDGET = 60_000_000;

/** How many changes a program gets, and which. */
interface Kind {
  readonly name: string;
  readonly size: number;
  readonly accepts: (hypothesis: Hypothesis) => boolean;
}

const KINDS: readonly Kind[] = [
  { name: "two known bugs", size: 2, accepts: ({ bugs }) => bugs.length > 0 },
  {
    name: "two mutations",
    size: 2,
    accepts: ({ bugs, part }) => bugs.length === 0 && part.of === "simulation",
  },
  { name: "three known bugs", size: 3, accepts: ({ bugs }) => bugs.length > 0 },
];

/**
 * `part`: a subset of the changes explains all output, because the rest are invisible or mask each
 * other.
 */
type Outcome = "all" | "part" | "other" | "nothing";

const [countText = "10", ...labIds] = process.argv.slice(2);
const count = Number(countText);
await buildMutants();
const rows: string[] = [];
let wronglyProven = 0;
for (const lab of labIds.length === 0 ? LABS : labIds.map(findLab)) {
  for (const kind of KINDS) rows.push(await measure(lab, kind));
}
console.log(
  "\n| lab | of | programs | all named | a subset explains it | something else | nothing | proven |",
);
console.log("| --- | --- | --- | --- | --- | --- | --- | --- |");
console.log(rows.join("\n"));
console.log(`\nwrongly proven: ${wronglyProven}`);
process.exitCode = wronglyProven > 0 ? 1 : 0;

async function measure(lab: Lab, kind: Kind): Promise<string> {
  const runs = await MutationRuns.of(lab);
  const pool = (await combinableHypotheses(lab)).filter(kind.accepts);
  const expectedHashes = new Map<string, RunHashes>();
  for (const listed of listedScenarios(lab)) {
    expectedHashes.set(listed.id, await hashRun(instantiateScenario(lab, listed).start()));
  }
  const counts: Record<Outcome, number> = { all: 0, part: 0, other: 0, nothing: 0 };
  let proven = 0;
  const draws = new Draws({ hi: 0, lo: 1 });
  for (let made = 0; made < count; ) {
    const members = drawHypotheses(pool, kind.size, draws);
    if (!runs.canCombine(members.map(({ part }) => part))) continue;
    const evidence = await evidenceOf(lab, runs, members, expectedHashes);
    if (evidence === null) continue;
    made++;
    const result = await searchChangeSets(evidence, { work: WORK_BUDGET });
    const outcome = outcomeOf(members, result);
    counts[outcome]++;
    const isProven = result.sets[0]?.certainty === "proven";
    if (isProven) proven++;
    if (isProven && outcome === "other") wronglyProven++;
    const names = result.sets.map((set) => namesOf(set.members).join(" + ")).join(" | ");
    const truth = namesOf(members).join(" + ");
    console.log(
      `${lab.id} ${outcome.padEnd(7)} ${isProven ? "proven" : "      "} ${truth}: ${names}`,
    );
  }
  const { all, part, other, nothing } = counts;
  return `| ${lab.id} | ${kind.name} | ${count} | ${all} | ${part} | ${other} | ${nothing} | ${proven} |`;
}

function drawHypotheses(pool: readonly Hypothesis[], size: number, draws: Draws): Hypothesis[] {
  const members: Hypothesis[] = [];
  while (members.length < size) {
    const drawn = pool[draws.below(pool.length)] as Hypothesis;
    if (!members.some((member) => nameOf(member) === nameOf(drawn))) members.push(drawn);
  }
  return members;
}

interface RunHashes {
  readonly digests: readonly string[];
  readonly final: string;
}

async function hashRun(run: Run): Promise<RunHashes> {
  const digests: string[] = [];
  while (run.step_index < run.steps) {
    run.step();
    digests.push(await stateSha256(run.digestInput()));
  }
  return { digests, final: await stateSha256(run.dump()) };
}

/**
 * All output of a program with these changes; null if it doesn't end, or if the changes can't be
 * seen.
 */
async function evidenceOf(
  lab: Lab,
  runs: MutationRuns,
  members: readonly Hypothesis[],
  expectedHashes: ReadonlyMap<string, RunHashes>,
): Promise<Evidence | null> {
  const parts = members.map(({ part }) => part);
  const cases: Evidence["cases"][number][] = [];
  try {
    for (const listed of listedScenarios(lab)) {
      const scenario = instantiateScenario(lab, listed);
      const expected = expectedHashes.get(listed.id) as RunHashes;
      const seen = await hashRun(runs.start(parts, scenario));
      const states = seen.digests.map((sha256, step) => {
        const agrees = sha256 === expected.digests[step];
        return { step, sha256, of: "digest" as const, agrees };
      });
      const final = { sha256: seen.final, agrees: seen.final === expected.final };
      cases.push({ scenario, final, digestsHash: null, states });
    }
  } catch (error) {
    if (error instanceof MutantAborted || error instanceof WorkLimitError) return null;
    throw error;
  }
  const isSeen = cases.some(({ states }) => states.some(({ agrees }) => !agrees));
  return isSeen ? { lab, cases } : null;
}

function outcomeOf(members: readonly Hypothesis[], { sets }: SetSearchResult): Outcome {
  if (sets.length === 0) return "nothing";
  const truth = namesOf(members);
  const all = sets.map((set) => namesOf(set.members));
  if (all.some((names) => names.join() === truth.join())) return "all";
  return all.some((names) => names.every((name) => truth.includes(name))) ? "part" : "other";
}

function namesOf(members: readonly Hypothesis[]): string[] {
  return members.map(nameOf).toSorted();
}

function nameOf({ id, bugs: [bug] }: Hypothesis): string {
  return bug?.id ?? id;
}
