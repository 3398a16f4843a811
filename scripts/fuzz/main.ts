/**
 * `npm run fuzz -- [count] [seed] [formats]` sends random and damaged bodies to a Worker. It fails
 * on any 5xx response, or if a report misses a damaged dump's first mismatch. With `formats`, it
 * sends only files in binary formats.
 */
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";
import { sendFuzzRequests } from "./fuzz_requests.ts";

const count = Number(process.argv[2] ?? 100_000);
const seed = Number(process.argv[3] ?? 1);
if (!Number.isSafeInteger(count) || count < 1 || !Number.isSafeInteger(seed)) {
  console.error(
    "usage: npm run fuzz -- [count] [seed] [formats]; expected whole numbers, count from 1",
  );
  process.exit(2);
}

const oracle = await startOracle();
const wrong = await sendFuzzRequests(
  oracle.url,
  new Draws({ hi: 0, lo: seed }),
  count,
  16,
  process.argv[4] === "formats",
);
await oracle.stop();
for (const line of wrong.slice(0, 20)) console.error(line);
console.log(`${count} bodies (seed ${seed}): ${wrong.length} wrong`);
process.exitCode = wrong.length === 0 ? 0 : 1;
