/**
 * `node scripts/judge.ts [count] [--seed N] [--only SUBJECT] [--sample N]` compares random files, and checks what Assay says about
 * them with a slow, plain comparison. Tells how far it is, and at the end the smallest sample of each kind of false statement.
 * `--sample` begins with that sample, and judges it alone without a count.
 */
import { parseArgs } from "node:util";
import { Judged, judgeSamples, smallestOf } from "../test/support/judge/run_samples.ts";
import { SUBJECTS } from "../test/support/judge/subjects.ts";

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
    `usage: node scripts/judge.ts [count] [--seed N] [--only SUBJECT] [--sample N]; subjects: ${names}`,
  );
  process.exit(2);
}

/** How many samples are judged between two lines that tell how far it is. */
const PIECE = 20_000;

let [changes, falsities, passed, failed] = [0, 0, 0, 0];
for (const subject of subjects) {
  const until = from + (subjects.length === 1 ? count : Math.ceil(count * subject.share));
  const judged = new Judged();
  const commandFor = (sample: number) =>
    `node scripts/judge.ts --only ${subject.name} --seed ${seed} --sample ${sample}`;
  for (let at = from; at < until; at += PIECE) {
    const known = judged.groups.size;
    await judgeSamples(subject, seed, at, Math.min(at + PIECE, until), judged);
    for (const { kind, sample } of [...judged.groups.values()].slice(known)) {
      console.log(`false: ${kind}; ${commandFor(sample)}`);
    }
    const done = Math.min(at + PIECE, until) - from;
    console.log(`${subject.name}: ${done} pairs with ${judged.changes} changes`);
  }
  changes += judged.changes;
  passed += until - from - judged.failed;
  failed += judged.failed;
  for (const group of [...judged.groups.values()].sort((a, b) => b.count - a.count)) {
    falsities += group.count;
    console.log(
      `\n### ${subject.name}, ${group.kind}: ${group.count}; ${commandFor(group.sample)}`,
    );
    console.log(await smallestOf(subject, group));
  }
}
console.log(`judge: ${changes} changes, ${falsities} false statements`);
// `npm run deep` adds these pairs to its totals, and takes their absence for a failure.
console.log(`judge: ${passed} passed, ${failed} failed`);
process.exitCode = falsities === 0 ? 0 : 1;
