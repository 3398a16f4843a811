import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { writeWhole } from "../../src/build/write_whole.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import type { Lab } from "../../src/labs/lab.ts";
import type { SuiteScenario } from "../../src/labs/parts/suite.ts";

/**
 * Updates the hashes of a lab's published scenarios after its specification has changed. They are
 * in the lab's source, not in data/.
 */

/** A scenario with the size and hash of the dump that the simulation gives now. */
export function withCurrentHash(lab: Lab, listed: SuiteScenario): SuiteScenario {
  const dump = simulate(instantiateScenario(lab, listed));
  return { ...listed, sha256: hash("sha256", dump), size_bytes: dump.length };
}

/**
 * Writes the current hashes of the published scenarios into the lab's source `file`, and returns
 * those scenarios.
 */
export function renewPublished(lab: Lab, file: string): SuiteScenario[] {
  let source = readFileSync(file, "utf8");
  const renewed = lab.scenarios.map((before) => {
    const now = withCurrentHash(lab, before);
    if (now.sha256 === before.sha256) return before;
    source = withNewHash(source, before, now);
    console.log(`${lab.id}: the published scenario ${now.id} has a new hash in ${file}`);
    return now;
  });
  writeWhole(file, source);
  return renewed;
}

type Hashed = Pick<SuiteScenario, "id" | "sha256" | "size_bytes">;

/**
 * Replaces the first `[SIZE, "HASH"]`, or `"HASH", size_bytes: SIZE`. Throws an Error if the source
 * has neither.
 */
export function withNewHash(source: string, before: Hashed, now: Hashed): string {
  const [size, sha256] = [String(before.size_bytes), before.sha256];
  const declaration = new RegExp(
    `\\[${size},\\s*"${sha256}"|"${sha256}",\\s*size_bytes: ${size}\\b`,
  );
  if (!declaration.test(source)) {
    throw new Error(
      `the hash of scenario ${before.id} isn't in the lab's index.ts; change it to ${now.sha256}, and its size to ${now.size_bytes}`,
    );
  }
  return source.replace(declaration, (text) =>
    text.replace(sha256, now.sha256).replace(new RegExp(`\\b${size}\\b`), String(now.size_bytes)),
  );
}
