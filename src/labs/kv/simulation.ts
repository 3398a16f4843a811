import type { SimulationSources } from "../parts/simulation_sources.ts";

export const simulation: SimulationSources = {
  cluster: "labs/kv/cluster.ts",
  apart: [],
  only: {
    "base/u64.ts": ["moduloU32"],
    "labs/kv/parameters.ts": ["REPLICAS", "DEFAULT_CUT", "defaultCutFrom", "defaultCutUntil"],
  },
  // Names as data/published_names.json has them
  except: [
    ...["VIGNA_MULTIPLIER_LOW", "HI", "LO"],
    ...["ABSENT", "keyText"],
    // Sorting reuses the order of earlier dumps, so mutating it would make a dump depend on earlier dumps.
    ...["inOrder", "ordering", "freshSlots", "placeOf", "rankOfNumber", "numberOfRank"],
    // The hash table isn't a rule of the specification, and mutating it could make a lookup endless.
    ...["KeySlots", "SPREAD", "MOST_DIGITS", "DIGITS_BASE", "POWERS_OF_TEN", "FIRST_ROOM"],
    ...["SORTED_AT_ONCE", "SORTED_PARTS", "RANKS", "partOf"],
    ...["grow", "enlarged", "release", "releaseLarge", "LARGE_BYTES", "copy"],
    // Dividing long work into time slices isn't a rule either.
    ...["Pieces", "PIECE", "BYTES_OF_A_UNIT", "UNITS_OF_A_DUMP", "unitsOfDump", "finished"],
    ...["observe", "hasJustHealed", "isCutOff"],
    // Mutations are classified in the fixed suites, which never stop early.
    "stepUntilHealed",
    // A mutation of these would only repeat a known bug.
    "RULES_OF_RUN",
  ],
  beside: ["observer", "healed_at"],
  own: { halves: ["moduloU32", "splitmix64", "multiplyHigh"], memory: [], messages: [] },
  rules: "RIGHT",
};
