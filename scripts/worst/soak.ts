/**
 * `node scripts/worst/soak.ts [COUNT]` sends COUNT wrong submissions (default 1,000) to one isolate
 * in workerd, one at a time. At ten even intervals it collects garbage and prints the isolate's
 * total memory: heap objects and buffers, including the idle Worker's. It fails if the total
 * reaches 48 MB or, with at least 1,000 submissions, hasn't levelled off. The curl jobs need Go.
 */

import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { Inspector } from "./inspector.ts";
import { planSubmissions } from "./soak_submissions.ts";

const FULL_COUNT = 1_000;
const SAMPLES = 10;
const MAX_MB = 48;
/**
 * Memory has levelled off if the peak of the last samples exceeds the earlier peak by at most
 * MAX_GROWTH_MB.
 */
const LAST_SAMPLES = 3;
const MAX_GROWTH_MB = 2;

async function measureSoak(count: number): Promise<number[]> {
  // Keep the static assets, so that the cause index is loaded as in a deployment.
  const oracle = await startOracle({ isInspected: true });
  try {
    const inspector = await Inspector.open(oracle.inspector as URL);
    const samples: number[] = [];
    console.log("submissions  total MB");
    for (const [index, submit] of planSubmissions(count).entries()) {
      await submit(oracle.url);
      const sent = index + 1;
      if (sent * SAMPLES < count * (samples.length + 1)) continue;
      const megabytes = await inspector.retained(oracle.url);
      samples.push(megabytes);
      console.log(`${String(sent).padStart(11)}${megabytes.toFixed(1).padStart(10)}`);
    }
    inspector.close();
    return samples;
  } finally {
    await oracle.stop();
  }
}

const countText = process.argv.slice(2).join(" ") || String(FULL_COUNT);
if (!/^[1-9]\d{0,4}$/.test(countText)) {
  console.error(`the number of submissions is "${countText}"; expected an integer 1 .. 99999`);
  process.exit(2);
}
const count = Number(countText);
const samples = await measureSoak(count);
const peak = Math.max(...samples);
console.log(
  `${count} wrong submissions: at most ${peak.toFixed(1)} MB; the goal is below ${MAX_MB}`,
);
let isMissed = peak >= MAX_MB;
if (count < FULL_COUNT) console.log("too few submissions to check that memory levels off");
else {
  const growth = peak - Math.max(...samples.slice(0, -LAST_SAMPLES));
  console.log(
    `the last ${LAST_SAMPLES} samples added ${growth.toFixed(1)} MB; the goal is at most ${MAX_GROWTH_MB}`,
  );
  isMissed ||= growth > MAX_GROWTH_MB;
}
if (isMissed) console.log("MISSED");
process.exitCode = isMissed ? 1 : 0;
