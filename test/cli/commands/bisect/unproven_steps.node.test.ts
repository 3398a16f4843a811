import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  searchUnproven,
  unprovenSteps,
} from "../../../../src/cli/commands/bisect/unproven_steps.ts";
import { UNTIMED } from "../../efforts.ts";
import { runCli, script, temporaryFolder, write } from "../../support.ts";

/** Tests bisections in which some fields may differ. */

const digests = (words: string, first = 0) => ({ first, words: [...words] });

test.each([
  ["differ", 4, digests("aXcY"), [1, 3]],
  ["are missing", 4, digests("ab"), [2, 3]],
  ["end before the run", 6, digests("aXcd"), [1, 4, 5]],
  ["go beyond the run", 2, digests("aXcY"), [1]],
  ["begin with another step", 4, digests("abcd", 1), [0, 1, 2, 3]],
])("steps stay unproven where the digests %s", (_, steps, actual, expected) => {
  const { count, at } = unprovenSteps({ first: 0, steps }, digests("abcd"), actual);
  expect(Array.from({ length: count }, (_, i) => at(i))).toEqual(expected);
});

test.each([
  [100, [8, 10], { step: 8, skipped: null }],
  [100, [], { step: null, skipped: null }],
  [90, [190], { step: 190, skipped: null }],
  [3, [8, 10], { step: null, skipped: { count: 96, from: 6, to: 196 } }],
  [3, [8, 198], { step: 198, skipped: { count: 89, from: 6, to: 192 } }],
])(
  "with a budget of %i runs and wrong steps %j, the search reports a step or what it skipped",
  async (budget, wrong, expected) => {
    let runs = 0;
    const isWrongAfter = async (step: number) => ++runs > 0 && wrong.includes(step);
    const even = { count: 100, at: (i: number) => 2 * i };
    expect(await searchUnproven({ isWrongAfter }, even, () => runs >= budget)).toEqual(expected);
  },
);

const folder = temporaryFolder();
const lab = join(folder, "tank");
mkdirSync(lab);
write(lab, "cases.tsv", "--steps 40\tlong\n");

/**
 * Writes a program. `change` is shell code that may set `level`, `spare`, `digest` or `form` in
 * step `t`.
 */
const tank = (name: string, change: string) =>
  script(
    folder,
    `${name}.sh`,
    `state() { t=$1 level=$1 spare=0 digest= form='{"id":1,"level":%s,"spare":%s}'; ${change}; }
case $3 in
  --digests) i=0; while [ $i -lt $2 ]; do state $i; echo "$i h\${digest:-$level-$spare}"; i=$((i + 1)); done ;;
  *) state \${4:-$(($2 - 1))}; printf "$form" $level $spare ;;
esac`,
  );
const reference = tank("reference", ":");
const BLIP = "[ $t != 7 ] || level=0";
const call = (name: string, change: string) => [
  ...["bisect", "--lab", lab, "--scenario=long", "--ignore=spare", "--format=json"],
  ...["--program", tank(name, change)],
];
const caseIn = (stdout: string) => JSON.parse(stdout).cases[0];

test.each([
  ["blip", BLIP, 7],
  ["behind-ignored", `[ $t -gt 9 ] || spare=1; ${BLIP}`, 7],
  ["no-equal-digest", `spare=1; ${BLIP}`, 7],
  ["blind-digests", "digest=$t-0; [ $t -lt 7 ] || level=0", 7],
  ["blind-then-seen", "case $t in 7) digest=7-0 level=0 ;; 8) level=0 ;; esac", 7],
  ["reordered", `[ $t != 7 ] || spare=1 form='{"level":%s,"id":1,"spare":%s}'`, 7],
  ["ignored", "[ $t != 7 ] || spare=1", null],
])("bisect checks every step when a field is ignored: %s", async (name, change, step) => {
  const { code, stdout } = await runCli([...call(name, change), "--reference", reference]);
  expect(code).toBe(step === null ? 0 : 1);
  expect(caseIn(stdout).command.endsWith(`--dump-after ${step}`)).toBe(step !== null);
});

test("bisect exits with 2 if its budget runs out before every step is compared", async () => {
  let seconds = 0;
  const effort = { ...UNTIMED, now: () => 1000 * seconds++ };
  const args = [...call("slow", `spare=1; ${BLIP}`), "--reference", reference, "--budget=3"];
  const { code, stdout } = await runCli(args, { effort });
  expect(code).toBe(2);
  expect(caseIn(stdout).trouble.message).toContain("37 steps from 2 to 38");
});

test("with an ignored field and no reference, bisect passes equal digests and can't judge others", async () => {
  await runCli(["record", "--lab", lab, "--program", reference]);
  expect((await runCli(call("same", ":"))).code).toBe(0);
  const { code, stderr } = await runCli(call("other", BLIP));
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("in step 7") });
});
