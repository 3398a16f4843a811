import { createHash } from "node:crypto";
import { fileOfAsset, indexText, LAB_INDEX } from "../../src/custom_labs/lab_files.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { runScenarioSync } from "../../src/labs/expected.ts";
import { zab } from "../../src/labs/zab/index.ts";

/** The custom lab myzab has ZAB's `catalogue` scenarios, with one extra byte in each dump. */

export const sha256Of = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

export const CHANGED_CASES = zab.suites
  .flatMap(({ id, scenarios }) => (id === "catalogue" ? scenarios : []))
  .map((listed) => {
    const scenario = instantiateScenario(zab, listed);
    const before = runScenarioSync(scenario).dump().slice();
    return { id: listed.id, scenario, before, after: Uint8Array.from([...before, 7]) };
  });

const cases = Object.fromEntries(
  CHANGED_CASES.map(({ id, scenario: { flags }, after }) => [
    id,
    { flags, size_bytes: after.length, sha256: sha256Of(after) },
  ]),
);

const files = new Map<string, string | Uint8Array>([
  ["cases.tsv", CHANGED_CASES.map(({ id, scenario }) => `${scenario.flags}\t${id}\n`).join("")],
  ["golden/manifest.json", JSON.stringify({ assay: 1, cases })],
  ...CHANGED_CASES.map(({ id, after }) => [`golden/${id}.bin`, after] as const),
]);

/** Reads an asset of an oracle that serves the lab. */
export async function readChangedZab(path: string): Promise<string | Uint8Array | null> {
  if (path === LAB_INDEX) return indexText([{ id: "myzab", version: "1" }]);
  return files.get(fileOfAsset(path)?.path ?? "") ?? null;
}
