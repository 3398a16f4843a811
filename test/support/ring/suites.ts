import type { Suite } from "../../../src/labs/parts/suite.ts";
import { suitesOf } from "../../../src/labs/parts/suite_data.ts";
import suiteData from "./suites.json" with { type: "json" };

/**
 * Give `suitesOf` the published scenarios, or [], and the generated suites. In src/labs, import
 * those from "../../../data/<id>/suites.json", which this command writes:
 *
 *   npm run suites -- catalogue src/labs/<id>
 *
 * It searches for a few small scenarios that together catch every known bug. If one can't be
 * caught, the bug, its `is_observable` or random.ts is wrong.
 *
 * Two more suites are optional, and the template has neither:
 * - `thorough` needs mutations. Add simulation.ts, run.ts, places.ts and rule_steps.ts as in
 *   src/labs/raft, and then run
 *     node scripts/mutants/main.ts classify <id> 100
 *     npm run suites -- thorough src/labs/<id> --seconds 1200
 * - `auto` needs an entry in the registry's AUTO_SUITES, and a RunDrawer in scripts/suites/auto for
 *   `npm run suites -- auto`.
 *
 * The hashes are only as correct as the simulation, so an independent program confirms them in
 * fixtures/<id>/. A line of
 * - vectors.tsv has flags, and the size and SHA-256 of the final dump;
 * - listings.tsv has flags, and the SHA-256 of the whole output of --digests;
 * - bugs.tsv has a bug, its variant, flags, size and SHA-256. It covers every observable variant.
 */

/** These hashes come from the simulation, since none are published. */
const examples: Suite = {
  id: "examples",
  version: "1",
  title: "Two small rings",
  is_published: false,
  scenarios: [
    {
      id: "R1",
      title: "Three stations",
      parameters: { seed: "1", stations: "3", ticks: "40" },
      sha256: "40e542ebb7b5add81aec51907b413ad527b1c059fc1c646df4dcf410a1c5733e",
      size_bytes: 139,
      digests_sha256: "f36c6753bcc989926d7097d71115350481406b8f796349429d565cf103686abe",
    },
    {
      id: "R2",
      title: "Five stations, from the last one on",
      parameters: { seed: "18446744073709551615", stations: "5", ticks: "86", begins: "last" },
      sha256: "9c411f3c324166691dafd559349929b9a27b19d7457fbc74634e1aa6147e626d",
      size_bytes: 236,
      digests_sha256: "211bb84e64cd86ca1eb7c2db690dad7f2a5d3d10da5db7871f900b1eaf2bc9b7",
    },
  ],
  kills: {},
  mutation: null,
};

export const suites = [examples, ...suitesOf([], suiteData)] as const;
