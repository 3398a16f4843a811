import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { RunTurns } from "../../../src/cli/lab_folder/run_turns.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { writeLab } from "./input_lab.ts";

/** `assay record` saves only what a case prints with no other run beside it. */

const INTERFERE = "parallel runs seem to interfere";
const CASES = { "cases.tsv": "-n 1\ta\n-n 2\tb\n" };

const record = (lab: string, program: string, ...options: string[]) =>
  runCli(["record", "--lab", lab, "--program", program, ...options]);

const goldenOf = (lab: string) =>
  existsSync(join(lab, "golden"))
    ? readdirSync(join(lab, "golden")).map((file) =>
        readFileSync(join(lab, "golden", file), "utf8"),
      )
    : [];

/**
 * A program that passes a case's number through a fixed file. In the first `rounds` runs of each
 * case, the two cases wait for each other, so that both print 2.
 */
function racing(body: string, rounds = 1): string {
  const shared = `shared() {
    echo >>"$0.runs$1"; round=$(($(wc -l <"$0.runs$1")))
    meet() { [ $round -gt ${rounds} ] || until [ -e "$0.$1.$round" ]; do sleep 0.01; done; }
    [ $1 = 1 ] || meet 1
    echo $1 >"$0.state"; : >"$0.$1.$round"
    meet 2; cat "$0.state"
  }`;
  return script(temporaryFolder(), "racing.sh", `${shared}\n${body}`);
}

const dumpOf = (height: string) =>
  `case $* in *--dump) echo "{\\"height\\": ${height}}";; *) exit 2;; esac`;
const digestsOf = (word: string) =>
  `case $* in *--digests) echo 0 a${word};; *--dump) echo $2;; *) exit 2;; esac`;

test.each([
  ["dump", "", dumpOf("$(shared $2)"), "height"],
  ["hash", "output: hash", "[ $# = 2 ] || exit 2; printf %064d $(shared $2)", "the hash"],
  ["digests", "", digestsOf("$(shared $2)"), "the digests"],
])("a new case doesn't get another case's %s", async (_, config, body, what) => {
  const lab = writeLab(config, CASES);
  const { code, stdout } = await record(lab, racing(body), "--jobs=2");
  expect(stdout).toContain(`${what} changed only when other cases ran at the same time`);
  expect(stdout).not.toContain("ignore");
  expect(code).toBe(2);
  const { cases } = JSON.parse(readFileSync(join(lab, "golden/manifest.json"), "utf8"));
  expect(Object.keys(cases)).toEqual(["b"]);
});

test.each([
  ["dump", dumpOf, ["--update=*"]],
  ["dump", dumpOf, []],
  ["digests", digestsOf, ["--update=*"]],
  ["digests", digestsOf, []],
])("interference doesn't count as a change of the %s: %#", async (_, bodyOf, options) => {
  const lab = writeLab("", CASES);
  await record(lab, script(temporaryFolder(), "safe.sh", bodyOf("$2")));
  const before = goldenOf(lab);
  const { code, stdout } = await record(
    lab,
    racing(bodyOf("$(shared $2)")),
    "--jobs=2",
    ...options,
  );
  expect([code, stdout]).toEqual([2, expect.stringContaining(INTERFERE)]);
  expect(goldenOf(lab)).toEqual(before);
});

test("with --jobs 1, a program that writes a fixed file is recorded", async () => {
  const lab = writeLab("", CASES);
  expect((await record(lab, racing(dumpOf("$(shared $2)"), 0), "--jobs=1")).code).toBe(0);
  expect(readFileSync(join(lab, "golden/a.bin"), "utf8")).toBe('{"height": 1}\n');
});

const COUNT = '$(echo >>"$0.count"; wc -l <"$0.count" | tr -d " ")';

test.each([
  [dumpOf(COUNT), 2, "height changed between two runs. If it may differ"],
  [digestsOf(COUNT), 0, "no digests: they changed between two runs"],
])("output that also varies alone isn't blamed on interference: %#", async (body, exit, text) => {
  const program = script(temporaryFolder(), "counting.sh", body);
  const { code, stdout } = await record(writeLab("", CASES), program, "--jobs=2");
  expect([code, stdout]).toEqual([exit, expect.stringContaining(text)]);
  expect(stdout).not.toContain(INTERFERE);
});

test("a case runs twice, and if nothing is saved, both runs are parallel", async () => {
  const folder = temporaryFolder();
  // With the file `together`, a run ends only once the other case has started as many.
  const body = `echo >>${folder}/runs$2; count() { cat ${folder}/runs$1 2>/dev/null | wc -l; }
    while [ -e ${folder}/together ] && [ $(count $((3 - $2))) -lt $(count $2) ]; do sleep 0.01; done
    echo $2`;
  const program = script(folder, "paired.sh", `[ $3 = --dump ] || exit 2; ${body}`);
  const lab = writeLab("", CASES);
  for (const options of [[], [], ["--update=*"]]) {
    expect((await record(lab, program, "--jobs=2", ...options)).code).toBe(0);
    for (const file of ["runs1", "runs2"]) {
      expect(readFileSync(join(folder, file), "utf8")).toBe("\n\n");
      rmSync(join(folder, file));
    }
    write(folder, "together", "");
  }
});

test("a turn alone overlaps no other, even after a failure", async () => {
  const turns = new RunTurns(true);
  const log: string[] = [];
  const work = (name: string) => async () => {
    log.push(`+${name}`);
    await new Promise(setImmediate);
    log.push(`-${name}`);
    throw new Error(name);
  };
  await Promise.allSettled(
    [..."abCDef"].map((name) => turns[/[A-Z]/.test(name) ? "alone" : "beside"](work(name))),
  );
  expect(log.join("")).toBe("+a+b-a-b+C-C+D-D+e+f-e-f");
});
