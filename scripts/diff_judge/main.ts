/**
 * `node scripts/diff_judge/main.ts [count] [--seed N] [--only SUBJECT] [--sample N]` compares
 * random files, and checks Assay's reports against a slow, naive comparison. It prints its
 * progress, then the smallest sample for each kind of false statement. `--sample` starts at that
 * sample; without a count, only that sample is checked.
 */
import { parseArgs } from "node:util";
import { checkSamples, describeSmallestSample, SampleResults } from "./run_samples.ts";
import { SUBJECTS } from "./subjects.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: "string" }, only: { type: "string" }, sample: { type: "string" } },
});
const count = Number(positionals[0] ?? (values.sample === undefined ? 100_000 : 1));
const seed = Number(values.seed ?? 1);
const from = Number(values.sample ?? 0);
const subjects = SUBJECTS.filter(({ name }) => values.only === undefined || name === values.only);
if (![count, seed, from].every(Number.isSafeInteger) || count < 1 || subjects.length === 0) {
  const names = SUBJECTS.map(({ name }) => name).join(", ");
  console.error(
    `usage: node scripts/diff_judge/main.ts [count] [--seed N] [--only SUBJECT] [--sample N]; subjects: ${names}`,
  );
  process.exit(2);
}

/** Subjects take turns in rounds of this many samples, so that a bug in any of them shows early. */
const SAMPLES_PER_ROUND = 1000;
const PROGRESS_INTERVAL = 20_000;

const runs = subjects.map((subject) => ({ subject, results: new SampleResults(), done: 0 }));
const sum = (part: (run: (typeof runs)[number]) => number) =>
  runs.reduce((total, run) => total + part(run), 0);
const commandFor = ({ name }: { readonly name: string }, sample: number) =>
  `node scripts/diff_judge/main.ts --only ${name} --seed ${seed} --sample ${sample}`;

for (let at = 0; at < count;) {
  at = Math.min(at + SAMPLES_PER_ROUND, count);
  for (const run of runs) {
    const { subject, results, done } = run;
    const known = results.groups.size;
    run.done = runs.length === 1 ? at : Math.ceil(at * subject.share);
    await checkSamples(subject, seed, from + done, from + run.done, results);
    for (const { kind, sample } of [...results.groups.values()].slice(known)) {
      console.log(`false: ${kind}; ${commandFor(subject, sample)}`);
    }
  }
  if (at % PROGRESS_INTERVAL === 0)
    console.log(`${at} pairs with ${sum((run) => run.results.changes)} changes`);
}

let falseStatements = 0;
for (const { subject, results } of runs) {
  for (const group of [...results.groups.values()].sort((a, b) => b.count - a.count)) {
    falseStatements += group.count;
    const command = commandFor(subject, group.sample);
    console.log(`\n### ${subject.name}, ${group.kind}: ${group.count}; ${command}`);
    console.log(await describeSmallestSample(subject, group));
  }
}
const changes = sum((run) => run.results.changes);
const failed = sum((run) => run.results.failed);
const passed = sum((run) => run.done) - failed;
console.log(`judge: ${changes} changes, ${falseStatements} false statements`);
// deep.sh and nightly.sh add these counts to their totals, and fail if the line is missing.
console.log(`judge: ${passed} passed, ${failed} failed`);
process.exitCode = falseStatements === 0 ? 0 : 1;
