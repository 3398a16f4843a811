import type { Lab } from "../../src/labs/lab.ts";
import { type Claim, namesPlantedBug } from "./planted_claims.ts";
import { type Detection, type PlantedResult, RANDOM_GROUP } from "./planted_exam.ts";
import type { PlantedBug } from "./planted_patches.ts";

/**
 * Formats one line per planted bug, with the suites that reveal it and its explanations, followed
 * by totals per lab and any false proofs.
 */
export function plantedText(labs: readonly Lab[], all: readonly PlantedResult[]): string {
  const lines = all.map((result) => [result.plant.id, ...cells(groupsOf([result]), result)]);
  const widths = (lines[0] ?? []).map((_, column) =>
    Math.max(...lines.map((line) => line[column]?.length ?? 0)),
  );
  const table = lines.map((line) =>
    line
      .map((cell, column) => cell.padEnd(widths[column] as number))
      .join("  ")
      .trimEnd(),
  );
  const totals = labs.flatMap((lab) => {
    const own = resultsOfLab(lab, all);
    return own.length === 0
      ? []
      : ["", `${lab.id}:`, ...totalsOf(own).map(([what, count]) => `  ${what}: ${count}`)];
  });
  const wrong = all.flatMap(({ plant, wronglyProven }) =>
    wronglyProven.map(
      ({ claim, of: what }) => `wrongly proven: ${plant.id}: ${nameOf(claim)} (${what})`,
    ),
  );
  const legend =
    "dump: the final hash differs; digests: only the digests differ; ·: neither. The diagnoses of the first failure and of all suites follow.";
  return [
    legend,
    "",
    ...table,
    ...totals,
    "",
    ...wrong,
    `wrong claims of proof: ${wrong.length}`,
  ].join("\n");
}

function resultsOfLab({ id }: Lab, all: readonly PlantedResult[]): readonly PlantedResult[] {
  return all.filter(({ plant }) => plant.lab === id);
}

/** The scenario groups common to all of a lab's bugs: the suites and the random group. */
function groupsOf([first]: readonly PlantedResult[]): string[] {
  const names = [...(first?.detections.keys() ?? [])];
  return names.slice(0, names.indexOf(RANDOM_GROUP) + 1);
}

const CELLS: Readonly<Record<Detection, string>> = {
  dump: "dump",
  digests: "digests",
  nothing: "·",
};

function cells(groups: readonly string[], result: PlantedResult): string[] {
  const { plant, isDetected, first, concluded } = result;
  const claims = [first, concluded].map((claim) => describeClaim(plant, claim));
  return [
    ...groups.map((group) => CELLS[result.detections.get(group) ?? "nothing"]),
    ...(isDetected ? claims : ["not seen", ""]),
  ];
}

function describeClaim(plant: PlantedBug, claim: Claim | null): string {
  if (claim === null) return "nothing";
  const isNaming = claim.bugs.length > 0 || claim.places.length > 0;
  return isNaming
    ? `${nameOf(claim)}, ${namesPlantedBug(plant, claim) ? "right" : "not it"}`
    : claim.certainty;
}

function nameOf({ certainty, bugs, places }: Claim): string {
  const named = [...(bugs.length > 0 ? bugs : new Set(places))];
  return named.length === 0 ? certainty : `${certainty}: ${named.join(" and ")}`;
}

function totalsOf(all: readonly PlantedResult[]): (readonly [what: string, count: number])[] {
  const count = (isCounted: (result: PlantedResult) => boolean): number =>
    all.filter(isCounted).length;
  const detected = groupsOf(all).flatMap((group): (readonly [string, number])[] => [
    [
      `detected by ${group}, by final hash`,
      count(({ detections }) => detections.get(group) === "dump"),
    ],
    [
      `detected by ${group}, by hash or digests`,
      count(({ detections }) => detections.get(group) !== "nothing"),
    ],
  ]);
  const claimTotals = (when: string, claimOf: (result: PlantedResult) => Claim | null) => {
    const countClaims = (certainties: readonly string[], isWanted: boolean | null): number =>
      count((result) => {
        const claim = claimOf(result);
        if (claim === null || !certainties.includes(claim.certainty)) return false;
        return isWanted === null || namesPlantedBug(result.plant, claim) === isWanted;
      });
    return [
      [`${when}: proven, rightly`, countClaims(["proven"], true)],
      [`${when}: proven, wrongly`, countClaims(["proven"], false)],
      [`${when}: reproduced by the planted bug`, countClaims(["reproduces"], true)],
      [`${when}: reproduced by something else`, countClaims(["reproduces"], false)],
      [`${when}: consistent, or likely`, countClaims(["consistent", "likely"], null)],
      [`${when}: nothing`, count((result) => result.isDetected && claimOf(result) === null)],
    ] as const;
  };
  return [
    ["all", all.length],
    ["detected by any scenario", count(({ isDetected }) => isDetected)],
    ...detected,
    ...claimTotals("first failure", ({ first }) => first),
    ...claimTotals("all suites", ({ concluded }) => concluded),
    ["wrongly proven in either diagnosis", count((result) => result.wronglyProven.length > 0)],
  ];
}
