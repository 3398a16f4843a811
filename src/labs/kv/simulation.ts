import type { SimulationSources } from "../parts/simulation_sources.ts";

export const simulation: SimulationSources = {
  cluster: "labs/kv/cluster.ts",
  apart: [],
  only: {
    "base/u64.ts": ["moduloU32"],
    "labs/kv/parameters.ts": ["REPLICAS", "DEFAULT_CUT", "defaultCutFrom", "defaultCutUntil"],
  },
  except: [
    ...["VIGNA_MULTIPLIER_LOW", "HI", "LO"],
    ...["ABSENT", "keyText"],
    // Sorting reuses the last order, so mutating it would make a dump depend on earlier ones.
    ...["inOrder", "ordering", "freshSlots", "placeOf", "rankOfNumber", "numberOfRank"],
    // The hash table isn't in the specification, and mutating it could make a lookup endless.
    ...["KeySlots", "SPREAD", "MAX_DIGITS", "DIGITS_BASE", "POWERS_OF_TEN", "FIRST_ROOM"],
    ...["SORTED_AT_ONCE", "SORTED_PARTS", "RANKS", "partOf"],
    ...["grow", "enlarged", "release", "releaseLarge", "LARGE_BYTES", "copy"],
    // Time slicing isn't in the specification.
    ...[
      "YieldCounter",
      "SLICE_UNITS",
      "BYTES_OF_A_UNIT",
      "UNITS_OF_A_DUMP",
      "unitsOfDump",
      "finished",
    ],
    ...["observe", "hasJustHealed", "isCutOff"],
    // Skip `--stop heal`: mutations are classified on the fixed suites, which never use it.
    "stepUntilHealed",
  ],
  beside: ["observer", "healed_at"],
  own: { halves: ["moduloU32", "splitmix64", "multiplyHigh"], memory: [], messages: [] },
  rules: "RIGHT",
};
