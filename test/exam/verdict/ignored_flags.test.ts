import { expect, test, vi } from "vitest";
import { expectedHash } from "../../../src/engine/expected.ts";
import { hashWithout } from "../../../src/exam/plan/hash_without.ts";
import {
  findIgnoredFlags,
  findIgnoredRequirements,
} from "../../../src/exam/verdict/ignored_flags.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { zab } from "../../../src/labs/zab/index.ts";

const scenarioWith = (flags: string, seed = 1) =>
  scenarioOfFlags(zab, `--seed ${seed} --nodes 3 --rounds 400 --proposals 2 ${flags}`.trim());
const hashWith = (flags: string) => expectedHash(scenarioWith(flags));

const PARTITION = "--partition 0,1,0,2";
const OUTAGE = "--outage 0,400,1,0,0,400,1,2";
const BOTH = `${PARTITION} ${OUTAGE}`;
/** This outage starts too late to change anything. */
const HARMLESS = "--outage 399,400,0,1";

/** Each run is a scenario's flags, and the flags whose correct hash the program prints for it. */
test.each([
  ["no runs", [], undefined],
  [
    "only correct runs",
    [
      [OUTAGE, OUTAGE],
      [HARMLESS, HARMLESS],
    ],
    undefined,
  ],
  ["an ignored flag", [[OUTAGE, ""]], ["--outage"]],
  ["one of two flags", [[BOTH, OUTAGE]], ["--partition"]],
  ["one flag beside a harmless one", [[`${PARTITION} ${HARMLESS}`, ""]], ["--partition"]],
  ["both flags", [[BOTH, ""]], ["--partition", "--outage"]],
  [
    "each flag in its own run",
    [
      [PARTITION, ""],
      [OUTAGE, ""],
    ],
    ["--partition", "--outage"],
  ],
  [
    "a flag that is ignored only sometimes",
    [
      [BOTH, OUTAGE],
      [OUTAGE, ""],
    ],
    undefined,
  ],
  [
    "a correct run without the flag",
    [
      [OUTAGE, ""],
      [PARTITION, PARTITION],
    ],
    ["--outage"],
  ],
  [
    "a correct run that doesn't need the flag",
    [
      [OUTAGE, ""],
      [HARMLESS, ""],
    ],
    ["--outage"],
  ],
  [
    "a correct run that needs the flag",
    [
      [OUTAGE, ""],
      [BOTH, BOTH],
    ],
    undefined,
  ],
  [
    "a wrong run without the flag",
    [
      [OUTAGE, ""],
      ["", BOTH],
    ],
    undefined,
  ],
  [
    "a run without a hash",
    [
      [OUTAGE, ""],
      [BOTH, null],
    ],
    ["--outage"],
  ],
  ["another bug", [[OUTAGE, PARTITION]], undefined],
])(
  "flags are ignored only if removing them gives every hash: %s",
  async (_, runs, ignored_flags) => {
    const hashed = runs.map(async ([flags, actsAs]) => {
      const sha256 = actsAs === null ? null : await hashWith(actsAs);
      const final = sha256 && { sha256, agrees: sha256 === (await hashWith(flags)) };
      return { scenario: scenarioWith(flags), final };
    });
    const program = async () => ({ hash: async () => null, prepare: () => true });
    const found = await findIgnoredFlags(zab, await Promise.all(hashed), program);
    expect(found).toEqual({ ignored_flags });
  },
);

test.each([
  ["changes the probe's hash", OUTAGE, { hash: ({ flags }) => flags }, undefined],
  ["doesn't change it", OUTAGE, { hash: () => "same" }, ["--outage"]],
  ["can't be probed", OUTAGE, { prepare: () => false }, ["--outage"]],
  ["has no probe", PARTITION, { hash: () => expect.unreachable() }, ["--partition"]],
])("a flag without effect in an exam is ignored unless it works: it %s", async (...row) => {
  const [, flags, behaviour, ignored_flags] = row;
  const final = { sha256: await hashWith(""), agrees: false };
  const runs = [{ scenario: scenarioWith(flags), final }];
  const program = async () => ({ prepare: () => true, ...behaviour });
  expect(await findIgnoredFlags(zab, runs, program)).toEqual({ ignored_flags });
});

test("a scenario has no hash without a required parameter", async () => {
  expect(await hashWithout(["seed"], scenarioWith(""))).toBeNull();
});

/** These programs follow other rules, so none of their hashes is Assay's. */
const withoutOutage = ({ flags }) => flags.replace(/ --outage \S+/, "");
const worksOnlyWithSeed = (seed: number) => (scenario) =>
  scenario.flags.startsWith(`--seed ${seed} `) ? scenario.flags : withoutOutage(scenario);
const PROBES = Array.from({ length: 9 }, (_, i) => scenarioWith(OUTAGE, i + 1));
const [FIRST, SECOND] = PROBES;
const CORRECT_HASH = await expectedHash(FIRST);

test.each([
  ["no effect", { hash: withoutOutage }, ["outage"]],
  ["an effect", { hash: ({ flags }) => flags }, []],
  ["an effect in the first scenario", { hash: worksOnlyWithSeed(1) }, []],
  ["an effect in the last scenario tried", { hash: worksOnlyWithSeed(8) }, []],
  ["an effect after that", { hash: worksOnlyWithSeed(9) }, ["outage"]],
  [
    "an effect only in a probe, after eight cases without one",
    {
      known: PROBES.slice(0, 8).map((scenario) => [scenario, withoutOutage(scenario)]),
      probes: PROBES.slice(8),
      hash: worksOnlyWithSeed(9),
    },
    [],
  ],
  ["no hash", { hash: () => null }, []],
  ["another required flag", { required: ["partition", "dump"] }, []],
  ["no scenario with the flag", { probes: [scenarioWith("")] }, []],
  ["a flag that changes none of Assay's hashes", { probes: [scenarioWith(HARMLESS)] }, []],
  [
    "a known hash without effect",
    { known: [[FIRST, withoutOutage(FIRST)]], probes: [] },
    ["outage"],
  ],
  ["a known hash with an effect", { known: [[FIRST, "other"]] }, []],
  [
    "Assay's hash in one case",
    {
      known: [
        [SECOND, withoutOutage(SECOND)],
        [FIRST, CORRECT_HASH],
      ],
      hash: () => expect.unreachable(),
    },
    [],
  ],
  ["runs that a job has yet to post", { isReady: false }, []],
])(
  "a required flag is ignored if it changes none of the program's hashes: %s",
  async (_, setup, ignored) => {
    const {
      required = ["outage"],
      known = [],
      probes = PROBES,
      hash = withoutOutage,
      isReady = true,
    } = setup;
    const program = { hash: async (scenario) => hash(scenario), prepare: () => isReady };
    expect(await findIgnoredRequirements(zab, required, new Map(known), probes, program)).toEqual(
      ignored,
    );
  },
);

test("a job is asked at once for each scenario with and without the flag", async () => {
  const prepare = vi.fn(() => false);
  await findIgnoredRequirements(zab, ["outage"], new Map(), [FIRST], { prepare });
  const requested = prepare.mock.calls.map(([scenarios]) => scenarios.map(({ flags }) => flags));
  expect(requested).toEqual([[FIRST.flags, withoutOutage(FIRST)]]);
});
