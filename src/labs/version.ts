import packageJson from "../../package.json" with { type: "json" };
import { textSha256 } from "../base/sha256.ts";
import type { Lab } from "./lab.ts";
import type { Suite } from "./parts/suite.ts";

/** The version of the code. */
export const ENGINE_VERSION: string = packageJson.version;

/** The version of all JSON reports and responses. It goes up if a member is removed or changes its meaning, not if one is added. */
export const SCHEMA_VERSION = 1;

/** The versions that a response depends on. */
export interface Versions {
  readonly engine: string;
  /** The version of the lab's specification. */
  readonly specification: string;
  /** SHA-256 of the lab's first suite, see {@link suiteSha256}. It is the published suite if there is one. */
  readonly suite_sha256: string;
}

const hashes = new WeakMap<Suite, string>();

/**
 * SHA-256 of a suite's scenarios and the hashes of their dumps, as canonical JSON. `digests_sha256` is left out, because no lab
 * publishes it.
 */
export async function suiteSha256(suite: Suite): Promise<string> {
  const known = hashes.get(suite);
  if (known !== undefined) return known;
  const canonical = JSON.stringify(
    suite.scenarios.map(({ id, parameters, sha256, size_bytes }) => ({
      id,
      parameters: Object.entries(parameters).toSorted(([a], [b]) => (a < b ? -1 : 1)),
      sha256,
      size_bytes,
    })),
  );
  const hash = await textSha256(canonical);
  hashes.set(suite, hash);
  return hash;
}

/** The versions to report in a response about `lab`. */
export async function computeVersions(lab: Lab): Promise<Versions> {
  return {
    engine: ENGINE_VERSION,
    specification: lab.specification,
    suite_sha256: await suiteSha256(lab.suites[0]),
  };
}
