/** Command lines that a program must reject, described as changes to the valid line `good`. */
interface InvalidLines {
  readonly good: string;
  /** Invalid values for the flags of the valid line. */
  readonly values: readonly (readonly [flag: string, ...values: string[]])[];
  readonly more: readonly string[];
}

const INVALID_NUMBERS = ["''", "+5", "-1", "' 5'", "'5 '", "5x", "0x5", "1e3", "1.0", "1_000", "٣"];
const ABOVE_U32 = "4294967296";
const ABOVE_U64 = "18446744073709551616";

/** Invalid arguments to append to a valid command line, whose run has 10 steps. */
const INVALID_SUFFIXES = [
  "stray",
  "''",
  "--no-such-flag 1",
  "--seed 1",
  "--seed=1",
  "-seed 1",
  "--dump 3",
  "--dump --dump",
  "--dump --digests",
  "--digests --dump-after 1",
  "--dump-after",
  "--dump-after 10",
  "--dump-after -1",
  "--dump-after x",
  "--dump-after 1 --dump-after 1",
  "--events 3",
  "--events --dump",
  "--events --digests",
  "--events --dump-after 1",
  "--events-from 1",
  "--digests --events-until 1",
  "--events --events-from",
  "--events --events-until 11",
  "--events --events-from 11",
  "--events --events-from 5 --events-until 4",
];

const CLUSTER: InvalidLines = {
  good: "--seed 1 --nodes 3 --rounds 10 --proposals 1",
  values: [
    ["--seed", ...INVALID_NUMBERS, ABOVE_U64],
    ["--nodes", ...INVALID_NUMBERS, ABOVE_U32, "0"],
    ["--rounds", ...INVALID_NUMBERS, ABOVE_U32],
    ["--proposals", ...INVALID_NUMBERS, ABOVE_U32],
  ],
  more: [
    ...INVALID_SUFFIXES,
    "--keys 3",
    "--partition",
    ...["''", "0", "0,1,2", "0,1,", ",0,1", "0,,1", "'0, 1'", "'0;1'", "0,+1"].map(
      (links) => `--partition ${links}`,
    ),
    ...["0,3", "3,0", "1,1", `0,${ABOVE_U32}`, "0,1 --partition 1,0"].map(
      (links) => `--partition ${links}`,
    ),
    "--outage",
    ...["''", "1", "1,2,0", "1,2,0,1,3", "1,2,0,3", "1,2,3,0", "1,2,0,0", "2,1,0,1"].map(
      (outage) => `--outage ${outage}`,
    ),
    `--outage 0,${ABOVE_U32},0,1`,
    "--outage 1,2,0,1 --outage 1,2,0,1",
    "--request",
    ...["''", "1,", "-1", ABOVE_U32, "1 --request 1"].map((ticks) => `--request ${ticks}`),
  ],
};

const KV: InvalidLines = {
  good: "--seed 1 --ops 10 --keys 3 --scenario partition",
  values: [
    ["--seed", ...INVALID_NUMBERS, ABOVE_U64],
    ["--ops", ...INVALID_NUMBERS, ABOVE_U32],
    ["--keys", ...INVALID_NUMBERS, ABOVE_U32, "0"],
    ["--scenario", "''", "Default", "default --cut 3,4", "default --cut-from 1"],
    ["--scenario", "default --cut-until 9", "default --stop heal"],
  ],
  more: [
    ...INVALID_SUFFIXES,
    "--nodes 3",
    "--cut",
    ...["''", "3,", "'3, 4'", "5", "3,4,3", "3,03", ABOVE_U32].map((ids) => `--cut ${ids}`),
    "--cut-from 8",
    "--cut-until 1",
    "--cut-from 5 --cut-until 4",
    `--cut-from ${ABOVE_U32}`,
    "--cut-until x",
    "--replica",
    "--replica 5",
    "--replica 0,1",
    "--stop",
    ...["''", "Heal", "cut", "7", "heal,heal", "heal --stop heal"].map((stop) => `--stop ${stop}`),
    // These runs heal in operation 7, so they have 8 steps.
    "--stop heal --dump-after 8",
    "--stop heal --events --events-until 9",
    "--stop heal --events --events-from 9",
    // This run never heals, so it has all 10 steps.
    "--stop heal --cut-until 10 --dump-after 10",
  ],
};

const REFUSED: Readonly<Record<string, InvalidLines>> = {
  zabctl: CLUSTER,
  raftctl: CLUSTER,
  paxosctl: CLUSTER,
  kvctl: KV,
};

/** The command lines that a program must reject with exit code 2, quoted for a shell. */
export function refusedLines(program: string): string[] {
  const refused = REFUSED[program];
  if (refused === undefined) return [];
  const { good, values, more } = refused;
  const words = good.split(" ");
  const flags = words.filter((word) => word.startsWith("--"));
  return [
    "",
    ...flags.map((flag) => words.toSpliced(words.indexOf(flag), 2).join(" ")),
    ...flags.map((flag) => words.toSpliced(words.indexOf(flag) + 1, 1).join(" ")),
    ...values.flatMap(([flag, ...wrong]) =>
      wrong.map((value) => words.with(words.indexOf(flag) + 1, value).join(" ")),
    ),
    ...more.map((rest) => `${good} ${rest}`),
  ];
}
