import packageJson from "../../package.json" with { type: "json" };
import { textSha256 } from "../base/sha256.ts";
import type { Lab } from "./lab.ts";
import type { Suite } from "./parts/suite.ts";

export const ENGINE_VERSION: string = packageJson.version;

/**
 * The version of all JSON reports and responses. Increment it when a field is removed or changes
 * meaning, but not when one is added.
 */
export const SCHEMA_VERSION = 1;

/** The `specification` of a custom lab or a comparison of files. */
export const NO_SPECIFICATION = "layout";

/** The versions that a response depends on. */
export interface Versions {
  readonly engine: string;
  readonly specification: string;
  /** The {@link suiteSha256} of the lab's first suite: the published one, if there is one. */
  readonly suite_sha256: string;
}

const hashes = new WeakMap<Suite, string>();

/**
 * Hashes a suite's scenarios and their dump hashes as canonical JSON. Omits `digests_sha256`, which
 * the course doesn't publish.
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

export async function computeVersions(lab: Lab): Promise<Versions> {
  return {
    engine: ENGINE_VERSION,
    specification: lab.specification,
    suite_sha256: await suiteSha256(lab.suites[0]),
  };
}
