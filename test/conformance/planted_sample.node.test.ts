import { expect, test } from "vitest";
import { PROGRAM_KINDS } from "../../scripts/exam/program_kinds.ts";
import { readPlantedBugs } from "../../scripts/planted/planted_patches.ts";
import {
  isBelowMinimum,
  isInSample,
  PLANTED_SAMPLE,
  scoreSample,
} from "../../scripts/planted/planted_sample.ts";

const PLANTS = readPlantedBugs();
const SAMPLE = PLANTS.filter(isInSample);

/** Lists the minimums that are missed if every bug gets this job result and this claim. */
function findShortfalls(plants, result, claim = {}) {
  const results = plants.map((plant) => ({
    plant,
    concluded: { certainty: "proven", bugs: [], places: plant.rules, ...claim },
  }));
  const jobs = plants.flatMap((plant) => PROGRAM_KINDS.map((kind) => ({ plant, kind, result })));
  return scoreSample(results, jobs)
    .filter(isBelowMinimum)
    .map(({ name }) => name);
}

const forEachKind = (...measures: string[]) =>
  PROGRAM_KINDS.flatMap((kind) => measures.map((measure) => `${measure} with ${kind}`));

test("every bug in the sample exists", () => {
  expect(SAMPLE.map(({ id }) => id)).toEqual(PLANTED_SAMPLE);
});

test.each([
  ["named", {}, []],
  ["among leads", {}, []],
  ["no lead", {}, forEachKind("located")],
  ["names another", {}, forEachKind("located")],
  ["passes", {}, forEachKind("detected", "located")],
  ["named", { certainty: "likely" }, ["proven"]],
  ["named", { places: ["another rule"] }, ["proven"]],
])("with the job result %j and the claim %j, the sample misses %j", (result, claim, missed) => {
  expect(findShortfalls(SAMPLE, result, claim)).toEqual(missed);
});

test("bugs outside the sample don't count towards its minimums", () => {
  const others = PLANTS.filter((plant) => !isInSample(plant));
  expect(findShortfalls(others, "named")).toEqual([
    ...forEachKind("detected", "located"),
    "proven",
  ]);
});
