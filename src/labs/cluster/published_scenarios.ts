import type { PublishedScenario } from "../parts/suite.ts";

type PublishedDump = readonly [size_bytes: number, sha256: string];

const E = { seed: "42", nodes: "3", rounds: "1000", proposals: "3", partition: "0,1,0,2,1,0,2,0" };

/**
 * The published scenarios that all cluster labs share. Their published hashes only verify the
 * simulation; expected dumps are always computed.
 */
const SCENARIOS = {
  A: ["Three nodes, five proposals", { seed: "42", nodes: "3", rounds: "1000", proposals: "5" }],
  B: ["Five nodes, twenty proposals", { seed: "7", nodes: "5", rounds: "2000", proposals: "20" }],
  C: ["A quiet cluster", { seed: "99", nodes: "3", rounds: "500", proposals: "0" }],
  D: ["A single node", { seed: "1", nodes: "1", rounds: "200", proposals: "5" }],
  E: ["Node 0 cut off in both directions", E],
  F: [
    "One link lost, five nodes",
    { seed: "3", nodes: "5", rounds: "1500", proposals: "10", partition: "0,1" },
  ],
} as const;

type ScenarioId = keyof typeof SCENARIOS;

/** Pairs the shared scenarios with a lab's hashes. `remarks` are appended to their titles. */
export function publishedScenarios(
  published: Readonly<Record<ScenarioId, PublishedDump>>,
  remarks: Partial<Record<ScenarioId, string>> = {},
): readonly PublishedScenario[] {
  return (Object.keys(SCENARIOS) as ScenarioId[]).map((id) => {
    const [title, parameters] = SCENARIOS[id];
    const [size_bytes, sha256] = published[id];
    return { id, title: title + (remarks[id] ?? ""), parameters, sha256, size_bytes };
  });
}
