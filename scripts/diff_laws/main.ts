// Checks the laws of --ignore, --only and --tolerance on seeded pairs of files:
// node scripts/diff_laws/main.ts [PAIRS] [--seed N]
import { parseArgs } from "node:util";
import { checkLaws } from "./check.ts";
import { LAW_FORMATS } from "./formats.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seed: { type: "string", default: "1" } },
});
const [pairs, seed] = [Number(positionals[0] ?? 100_000), Number(values.seed)];
if (!Number.isInteger(pairs) || pairs < 1 || !Number.isInteger(seed)) {
  console.error("usage: node scripts/diff_laws/main.ts [PAIRS] [--seed N]");
  process.exit(2);
}

const formats = Object.keys(LAW_FORMATS);
const counts = { match: 0, mismatch: 0, refused: 0, failed: 0 };
for (let pair = 1; pair <= pairs; pair++) {
  const { outcome, violations } = await checkLaws(
    formats[pair % formats.length] as string,
    seed,
    pair,
  );
  counts[outcome]++;
  if (violations.length > 0) counts.failed++;
  for (const violation of violations) console.log(violation);
  if (pair % 10_000 === 0 || pair === pairs) console.log(`seed ${seed}, ${pair} pairs:`, counts);
}
// nightly.sh adds this line to its totals.
console.log(`laws: ${pairs - counts.failed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed === 0 ? 0 : 1;
