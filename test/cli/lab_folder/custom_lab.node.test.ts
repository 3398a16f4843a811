import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { examSchema } from "../../../src/exam/exam.ts";
import { runCli, script, temporaryFolder, write } from "../support.ts";
import { orchardFolder, orchardProgram } from "./orchard_program.ts";

/** Tests commands with a custom lab. */

const folder = temporaryFolder();
const reference = orchardProgram(folder, "reference");
const lab = orchardFolder(folder);
const wrong = write(
  folder,
  "wrong.bin",
  Buffer.from("4f524331630110000107 00".replace(" ", ""), "hex"),
);

beforeAll(async () => {
  await runCli(["record", "--lab", lab, "--program", reference]);
});

const FIRST = "MISMATCH  orchard spring, byte 6: trees[0].height is 16, expected 15\n";

describe("verify", () => {
  test("compares a dump with the recorded one", async () => {
    const args = ["verify", "--lab", lab, "--scenario", "spring", wrong];
    const { code, stdout } = await runCli([...args, "--details"]);
    expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining(FIRST) });
    expect(stdout).toContain(`assay verify --lab ${lab} --scenario spring dump.bin\n`);
    const golden = join(lab, "golden/spring.bin");
    const right = await runCli(["verify", "--lab", lab, "--scenario", "orchard/spring", golden]);
    expect(right).toEqual({
      code: 0,
      stdout: "MATCH  orchard spring: all 11 bytes agree\n",
      stderr: "",
    });
  });

  test("asks a reference program for any flags, and any step", async () => {
    const options = ["verify", "--lab", lab, "--reference", reference];
    const given = await runCli([...options, "--details", wrong, "--", "--days", "30"]);
    expect(given.stdout).toContain(FIRST.replace("spring", "--days 30"));
    expect(given.stdout).toContain("dump.bin -- --days 30\n");
    const after = await runCli([...options, "--scenario", "spring", "--after", "3", wrong]);
    expect(after.stdout).toMatch(
      /^MISMATCH {2}orchard spring, after step 3, byte 6: .* expected 2\n/,
    );
  });

  test("asks for the dump if the hash differs and a field is ignored", async () => {
    const hash = ["--sha256", "0".repeat(64)];
    const ended = await runCli(["verify", "--lab", lab, "--scenario", "spring", ...hash]);
    expect(ended.code).toBe(2);
    expect(ended.stderr).toContain("saved_at may differ; send the dump instead");
  });
});

test("expected prints the hash, the bytes and the fields", async () => {
  const expected = (...options: string[]) =>
    runCli(["expected", "--lab", lab, "--scenario", "spring", ...options]);
  const { code, stdout, stderr } = await expected();
  const { cases } = JSON.parse(readFileSync(join(lab, "golden/manifest.json"), "utf8"));
  expect({ code, stdout }).toEqual({ code: 0, stdout: cases.spring.sha256 });
  expect(stderr).toContain("saved_at may differ, so compare dumps with assay verify, not hashes");
  expect((await expected("--format", "annotated")).stdout).toContain("trees[0].height = 15\n");
});

test("diff and annotate take the layout of the lab", async () => {
  const golden = join(lab, "golden/spring.bin");
  const { stdout } = await runCli(["diff", golden, wrong, `--lab=${lab}`]);
  expect(stdout).toContain("byte 6: trees[0].height is 16, expected 15\n");
  const listed = await runCli(["annotate", "--lab", lab, golden]);
  expect(listed.stdout).toBe(readFileSync(join(lab, "golden/spring.txt"), "utf8"));
});

test.each([
  [["explain", "--program", "x"], "this command needs a built-in one; use exam, verify"],
  [["trace", "--scenario", "A"], "is a custom lab, but this command needs a built-in one"],
  [["expected"], "missing --scenario; pass one of the lab's cases, such as spring"],
  [["expected", "--scenario", "x"], 'scenario is "x"; expected one of spring, summer'],
  [["expected", "--scenario", "spring", "--after", "1"], "--after needs --reference CMD"],
  [["expected", "--", "--days", "1"], "flags after -- need --reference CMD"],
  [["expected", "--reference", "false", "--scenario", "spring"], "--reference: the program exited"],
  [["verify", "--scenario", "spring"], "missing dump; pass FILE"],
  [
    ["exam", "--program", "x", "--endpoint", "http://127.0.0.1:1"],
    "is a folder; with --endpoint, pass the name of a lab that it serves, such as orchard",
  ],
])("%j is refused", async ([command = "", ...words], message) => {
  const { code, stderr } = await runCli([command, "--lab", lab, ...words]);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
});

/** A program whose height is 1 too large from day 20 on. */
const late = orchardProgram(folder, "late", '[ "$day" -gt 19 ] && height=$((height + 1))');

/** Wrong after step 11, but its final state is correct. */
const detour = orchardProgram(folder, "detour", '[ "$day" = 12 ] && height=0');

describe("exam", () => {
  const exam = (...options: string[]) => runCli(["exam", "--lab", lab, ...options]);

  test("compares the dumps of a program with the recorded ones", async () => {
    const { code, stdout } = await exam("--program", late, "--suite", "published");
    expect(code).toBe(1);
    expect(stdout).toContain(FIRST);
    expect(stdout).toContain("note      the first wrong digest is at step 19\n");
    expect(stdout).toContain(
      `assay bisect --lab ${lab} --scenario spring --reference '${reference}' --program '${late}'\n`,
    );
    expect(stdout).toMatch(/\n0 passed, 2 failed, 0 in trouble\n$/);
    const right = await exam("--program", reference);
    expect(right).toMatchObject({ code: 0, stderr: "" });
  });

  test("compares intermediate states with --digests", async () => {
    const { code, stdout } = await exam("--program", detour);
    expect(code).toBe(1);
    expect(stdout).toContain("orchard/spring  failed           (step 11)\n");
    expect(stdout).toContain(
      "the final dump is correct, but the digests aren't: the first wrong step is 11, and step 12 is correct again\n" +
        `  rerun     ${detour} --days 30 --digests\n`,
    );
    expect(stdout).toContain(`assay bisect --lab ${lab} --scenario spring`);
  });

  test("gives no verdict on digests whose steps are numbered differently", async () => {
    const count = "while read -r step word; do echo $((step + 1)) $word; done";
    const from1 = script(
      folder,
      "from1.sh",
      `case $* in *--digests) ${detour} "$@" | ${count} ;; *) ${detour} "$@" ;; esac`,
    );
    const { code, stdout } = await exam("--program", from1);
    expect(code).toBe(2);
    expect(stdout).toContain("bad-output: --digests starts with step 1; expected 0\n");
  });

  test.each([
    ["with another separator", "s/ /=/"],
    ["without numbers", "s/^[0-9]* //"],
  ])("gives no verdict on digests with no readable line: %s", async (name, change) => {
    const body = `case $* in *--digests) ${detour} "$@" | sed '${change}' ;; *) ${detour} "$@" ;; esac`;
    const { code, stdout } = await exam("--program", script(folder, `${name.length}.sh`, body));
    expect(code).toBe(2);
    expect(stdout).toContain("invalid --digests output: line 1 is ");
  });

  test("gives no verdict on digests with one unreadable line", async () => {
    const with1 = (name: string, first: string, last: string) =>
      script(
        folder,
        `${name}.sh`,
        `case $* in *--digests) ${first}; ${detour} "$@"; ${last} ;; *) ${detour} "$@" ;; esac`,
      );
    const headed = await exam("--program", with1("headed", "echo step hash", ":"));
    expect(headed.code).toBe(2);
    expect(headed.stdout).toContain(
      `invalid --digests output: line 1 is "step hash"; expected a number and a word for each step\n`,
    );
    const ended = await exam("--program", with1("ended", ":", "echo; echo"));
    expect(ended.stdout).toContain("the first wrong step is 11, and step 12 is correct again\n");
  });

  test("compares digests whose lines end with CR alone", async () => {
    const body = `case $* in *--digests) ${detour} "$@" | tr '\\n' '\\r' ;; *) ${detour} "$@" ;; esac`;
    const { stdout } = await exam("--program", script(folder, "mac.sh", body));
    expect(stdout).toContain("the first wrong step is 11, and step 12 is correct again\n");
  });

  test("reads digests in any usual form", async () => {
    const cells = script(folder, "cells.sh", `${detour} "$@" | sed 's/ h\\(.*\\)/;"h\\1"/'`);
    expect((await exam("--program", cells)).stdout).toContain("the first wrong step is 11, and");
  });

  test("notices digests that leave something out", async () => {
    const constant = (program: string) =>
      script(folder, "constant.sh", `${program} "$@" | sed 's/ h.*/ h/'`);
    const other = orchardFolder(folder, "constant");
    const recorded = await runCli(["record", "--lab", other, "--program", constant(reference)]);
    expect(recorded.stdout).toContain("11 bytes, digests of 30 steps, all the same\n");
    const { stdout } = await runCli(["exam", "--lab", other, "--program", constant(late)]);
    expect(stdout).toContain(
      "note      every digest is correct, so the digests omit what differs in the dump\n",
    );
  });

  test.each([
    ["refuses", 90, "exit 2", "the program rejected its flags"],
    ["crashes", 30, "exit 3", "the program exited with code 3"],
    ["is silent", 30, "exit 0", "the output is empty"],
  ])("doesn't pass a program that %s with --digests in one case", async (_, days, end, why) => {
    const body = `case $* in *" ${days} --digests") ${end} ;; esac; ${reference} "$@"`;
    const { code, stdout } = await exam("--program", script(folder, "once.sh", body), "--jobs=1");
    expect(code).toBe(2);
    expect(stdout).toMatch(new RegExp(`--digests.* ${why}`));
    expect(stdout).toContain("1 passed, 0 failed, 1 in trouble");
  });

  test("says that the reference crashes with --digests", async () => {
    const body = `case $* in *--digests) echo no memory >&2; exit 3 ;; esac; ${reference} "$@"`;
    const crashing = ["--reference", script(folder, "crashing.sh", body), "--scenario", "spring"];
    const why = "--reference: with --digests, the program exited with code 3 (no memory)";
    const { code, stdout } = await exam("--program", detour, ...crashing);
    expect(code).toBe(0);
    expect(stdout).toContain(`only the final dump was compared: ${why}`);
    const bisected = await runCli(["bisect", "--lab", lab, "--program", late, ...crashing]);
    expect(bisected.stderr).toContain(why);
    const listed = await runCli(["expected", "--lab", lab, "--format", "digests", ...crashing]);
    expect(listed).toMatchObject({ code: 2, stderr: `assay expected: ${why}\n` });
  });

  test("says which programs it compared by their final dumps alone", async () => {
    const plain = script(folder, "plain.sh", `exec ${reference} --days "$2" --dump`);
    const alone = await exam("--program", plain);
    expect(alone.code).toBe(0);
    expect(alone.stdout).toContain(
      "optional  Your program doesn't support --digests, so only its final dumps were compared.\n",
    );
    const hashes = script(folder, "hashes.sh", `${reference} "$@" | sed 's/ h/ other/'`);
    const both = await exam("--program", plain, "--program", hashes, "--names", "plain,hashes");
    expect(both.code).toBe(0);
    expect(both.stdout).toContain(
      "plain doesn't support --digests, so only its final dumps were compared.",
    );
    expect(both.stdout).toContain(
      "hashes:orchard/spring: only the final dump was compared: no digest matches the reference's",
    );
  });

  test("suggests no bisection if no program has shown any steps", async () => {
    const plain = script(folder, "late_plain.sh", `exec ${late} --days "$2" --dump`);
    const other = script(folder, "right_plain.sh", `exec ${reference} --days "$2" --dump`);
    const wrong = await exam("--program", plain, "--reference", other, "--", "--days", "70");
    expect([wrong.code, wrong.stdout]).toEqual([1, expect.not.stringContaining("bisect")]);
  });

  test("runs several programs, and any cases if there is a reference", async () => {
    const both = ["--program", late, "--program", reference, "--reference", reference];
    const shared = await exam(...both, "--names", "late,right", "--", "--days", "7");
    expect(shared).toMatchObject({ code: 0, stderr: "" });
    expect(shared.stdout).toMatch(/^case +late +right\norchard\/--days 7 +passed +passed\n/);
    const file = write(folder, "more.tsv", "--days 19\ta\r\n--days 20\tb\r\n");
    const more = await exam(...both, "--names", "late,right", "--suite", file);
    expect(more.stdout).toMatch(/\norchard\/b +failed, byte 6 +passed\n/);
  });

  test("takes a list of known failures, and writes every format", async () => {
    const known = write(folder, "known.txt", "spring trees[].height\nsummer\n");
    const options = ["--program", late, "--known-failing", known, "--format"];
    const { code, stdout } = await exam(...options, "json");
    const value = examSchema.parse(JSON.parse(stdout));
    expect({ code, totals: value.totals }).toMatchObject({ code: 0, totals: { known_failing: 2 } });
    const formats = ["markdown", "junit", "sarif", "github", "tap", "html"];
    const files = formats.map((format) => join(folder, `report.${format}`));
    const outputs = formats.flatMap((format, i) => [
      "--format",
      format,
      "--output",
      files[i] ?? "",
    ]);
    await exam("--program", late, "--scenario", "spring", ...outputs);
    for (const file of files) expect(readFileSync(file, "utf8")).toContain("orchard/spring");
  });

  test("reports a mistake that explains several cases only once, and stops searching", async () => {
    const little = readFileSync(reference.replace("sh ", ""), "utf8");
    const big = little.replace(
      /byte "\$height"; byte 0; byte 1; byte 7; byte 0/,
      'byte 0; byte "$height"; byte 1; byte 0; byte 7',
    );
    const { stdout } = await exam("--program", script(folder, "big.sh", big));
    expect(stdout).toContain(
      "found: swapping the byte order of trees[].height reproduces these bytes",
    );
    expect(stdout).toMatch(
      /\n {2}the same in 1 more case\n\ncase (.+\n)+\nmachine .*\n\n0 passed, 2 failed/,
    );
  });

  test("says that a nondeterministic program has no first wrong field", async () => {
    const random = orchardProgram(folder, "random", "height=$((100 + $$ % 99))");
    const { stdout } = await exam("--program", random, "--scenario", "spring");
    expect(stdout).toContain(
      "the program is nondeterministic: trees[0].height changed between two runs",
    );
  });

  test("gives no verdict on what isn't recorded", async () => {
    const fresh = orchardFolder(folder, "fresh");
    const none = await runCli(["exam", "--lab", fresh, "--program", reference]);
    expect(none).toMatchObject({ code: 2, stdout: "" });
    expect(none.stderr).toContain("/fresh has no recorded dumps; run assay record, or pass --ref");
    await runCli(["record", "--lab", fresh, "--program", reference, "--scenario", "spring"]);
    const partial = await runCli(["exam", "--lab", fresh, "--program", reference]);
    expect(partial.code).toBe(2);
    expect(partial.stdout).toContain("/golden/summer.bin: not recorded yet; run assay record");
    const live = ["--reference", reference, "--program", late, "--scenario", "summer"];
    expect((await runCli(["exam", "--lab", fresh, ...live])).stdout).toContain("expected 45\n");
  });
});

describe("bisect", () => {
  const bisect = (program: string, right: string, ...options: string[]) =>
    runCli(["bisect", "--lab", lab, "--program", program, "--reference", right, ...options]);
  const silent = (program: string) =>
    `${program.replace("sh ", 'sh -c \'case "$*" in *--digests*) exit 2;; esac; exec sh ')} "$@"' -`;
  const spring = ["--scenario", "spring"];

  test.each([
    ["by digests", late, reference, [], ", by --digests"],
    ["step by step", silent(late), reference, [], ""],
    ["with the number of steps", silent(late), silent(reference), ["--steps", "30"], ""],
  ])("finds the first wrong step %s", async (_, program, right, options, how) => {
    const { code, stdout } = await bisect(program, right, ...spring, ...options);
    expect(code).toBe(1);
    expect(stdout).toContain(`the first wrong step is 19${how}\n\nMISMATCH  `);
    expect(stdout).toMatch(/^MISMATCH .*, after step 19, byte 6: /m);
  });

  /** Wrong after step 2, and again from step 50 on. */
  const twice = orchardProgram(
    folder,
    "twice",
    "case $day in 3 | 5[1-9] | [6-9]?) height=$((height + 1)) ;; esac",
  );

  test("says when earlier steps weren't compared", async () => {
    const short = await bisect(silent(twice), reference, "--", "--days", "31");
    expect(short.stdout).toMatch(/^the first wrong step is 2\n/);
    const long = await bisect(silent(twice), reference, "--scenario", "summer");
    expect(long.stdout).toMatch(
      /^step 50 is wrong and step 49 correct; earlier steps may be wrong too. To be sure, add --digests to both/,
    );
    const early = orchardProgram(folder, "early", '[ "$day" -gt 1 ] && height=$((height + 1))');
    const second = await bisect(silent(early), reference, "--scenario", "summer");
    expect(second.stdout).toMatch(/^the first wrong step is 1\n/);
    const right = await bisect(silent(twice), reference, "--", "--days", "50");
    expect(right).toMatchObject({
      code: 0,
      stdout:
        "MATCH  the state after the last step is correct; earlier ones weren't compared (no --digests)\n",
    });
  });

  test("notices a program that ignores --dump-after", async () => {
    const deaf = (program: string) =>
      `${silent(program).replace("exec sh ", "days=$2; exec sh ").replace(' "$@"', ' --days "$days" --dump')}`;
    const right = await bisect(silent(late), deaf(reference), ...spring, "--steps", "30");
    expect(right.code).toBe(2);
    expect(right.stdout).toContain(
      "the reference writes the same dump after step 0 as after step 29: it ignores --dump-after, or its state never changes",
    );
    const same = await bisect(deaf(reference), reference, ...spring);
    expect(same.code).toBe(2);
    expect(same.stdout).toContain("the program writes the same dump after step 0 as after");
    const wrong = await bisect(deaf(late), reference, ...spring);
    expect(wrong.code).toBe(1);
    expect(wrong.stdout).toMatch(/^the first wrong step is 0\. But the program writes the same /);
  });

  test("takes the digests that are recorded if there is no reference", async () => {
    const options = ["bisect", "--lab", lab, ...spring, "--program"];
    const { code, stdout } = await runCli([...options, late]);
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^the first wrong step is 19, by --digests\n\nMISMATCH {2}orchard spring, byte 6/,
    );
    expect(stdout).toContain(
      `assay bisect --lab ${lab} --scenario spring --reference '${reference}'`,
    );
    expect((await runCli([...options, detour])).stdout).toMatch(
      /^the first wrong step is 11, by --digests; step 12 is correct again; the final dump is correct\n/,
    );
    expect(await runCli([...options, reference])).toMatchObject({
      code: 0,
      stdout: "MATCH  all 30 steps are correct, by --digests\n",
    });
    const alone = await runCli([...options, silent(late)]);
    expect(alone.code).toBe(2);
    expect(alone.stderr).toContain("missing --reference; expected the reference program, such");
    const always = orchardProgram(folder, "always", "height=$((height + 1))");
    const { stderr } = await runCli([...options, always]);
    expect(stderr).toContain("None of your program's digests match the recorded ones");
    const body = `case $* in *--digests) exit 3 ;; esac; ${reference} "$@"`;
    const crashed = await runCli([...options, script(folder, "crashing.sh", body)]);
    expect(crashed).toMatchObject({
      code: 2,
      stdout: expect.stringContaining("with --digests, the program exited with code 3"),
    });
  });

  test("says that all steps are correct, or what is missing", async () => {
    const right = await bisect(reference, reference, "--", "--days", "5");
    expect(right).toMatchObject({
      code: 0,
      stdout: "MATCH  the states after all 5 steps are correct\n",
    });
    const unknown = await bisect(silent(late), silent(reference), ...spring);
    expect(unknown.stderr).toContain("pass the number of steps with --steps");
  });
});

describe("bisect without a layout", () => {
  const texts = join(folder, "texts");
  mkdirSync(texts);
  write(texts, "cases.tsv", "--days 9\tnine\n");
  /** A program that writes `body`, in which `$t` is the step. */
  const writing = (name: string, body: string) =>
    script(
      folder,
      `${name}.sh`,
      `case $* in *--digests*) exit 2 ;; esac; shift 2; t=$(($2 + 0)); ${body}`,
    );
  const bisect = (program: string, right: string, ...options: string[]) =>
    runCli(
      ["bisect", "--lab", texts, "--program", program, "--reference", right, "--steps", "9"].concat(
        options,
      ),
    );
  const right = writing("json", `printf '{"id":%s,"pos":{"x":%s,"y":2}}' "$$" "$t"`);
  const value = "$((t > 4 ? t + 1 : t))";

  test("skips reordered and ignored fields", async () => {
    const other = writing("turned", `printf '{"pos":{"y":2,"x":%s},"id":%s}' "${value}" "$$"`);
    const { code, stdout } = await bisect(other, right, "--ignore", "id");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^the first wrong step is 5\n\nMISMATCH .* pos\.x is 6, expected 5\n/);
    const same = writing("same", `printf '{"pos":{"y":2,"x":%s},"id":%s}' "$t" "$$"`);
    const written = await bisect(same, right, "--ignore", "id");
    expect(written.code).toBe(1);
    expect(written.stdout).toMatch(
      /^all values are correct, but from step 0 on they are formatted differently\n\nMISMATCH /,
    );
    expect((await bisect(right, right, "--ignore", "id")).code).toBe(0);
  });

  test.each([
    ["has brackets", '"hp (1)":', '["hp (1)"] is 2, expected 1'],
    ["is repeated", '"hp":0,"hp":', "hp (2nd) is 2, expected 1"],
  ])("names a wrong field that %s, among reordered fields", async (name, hp, words) => {
    const correct = writing(`a${name.length}`, `echo '{"u":{"x":0,"t":'$t'},${hp}1}'`);
    const incorrect = writing(`b${name.length}`, `echo '{"u":{"t":'$t',"x":0},${hp}2}'`);
    const { stdout } = await bisect(incorrect, correct);
    expect(stdout).toContain(words);
    expect(stdout.includes("the rest differs")).toBe(true);
  });

  test("names a missing element among reordered fields", async () => {
    const units = '{"id":2,"hp":1},{"id":3,"hp":\'$t\'}';
    const all = writing("all", `echo '{"u":[{"id":1,"hp":1},${units}],"t":0}'`);
    const fewer = writing("fewer", `echo '{"t":0,"u":[${units}]}'`);
    const { code, stdout } = await bisect(fewer, all);
    expect({ code, stdout }).toEqual({ code: 1, stdout: expect.stringContaining("u[id=1] is") });
  });

  test("doesn't take a change in an ignored field as proof that --dump-after works", async () => {
    const still = writing("still", `printf '{"id":%s,"x":1}' "$$"`);
    const { code, stdout } = await bisect(still, still, "--ignore", "id");
    expect(code).toBe(2);
    expect(stdout).toContain("it ignores --dump-after, or its state never changes");
  });

  test("verify doesn't call a hash wrong if a field is ignored", async () => {
    const options = ["--lab", texts, "--reference", right, "--ignore", "id"];
    const { code, stderr } = await runCli(["verify", ...options, "--sha256", "0".repeat(64)]);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining("id may differ") });
  });

  test("exam skips ignored fields too", async () => {
    const exam = (program: string, ...options: string[]) =>
      runCli(["exam", "--lab", texts, "--reference", right, "--program", program, ...options]);
    expect((await exam(right)).stdout).toContain("the program is nondeterministic: id changed");
    expect((await exam(right, "--ignore", "id")).code).toBe(0);
    const wrong = writing(
      "wrong",
      `printf '{"id":%s,"pos":{"x":%s,"y":2}}' "$$" $(($# > 1 ? 0 : 7))`,
    );
    const { code, stdout } = await exam(wrong, "--ignore", "id");
    expect(code).toBe(1);
    expect(stdout).toContain("pos.x is 7, expected 0");
    expect(stdout).toMatch(
      /first wrong step out of N.*\n +assay bisect .* --steps N --ignore id\n/,
    );
  });

  test("shows the lines before the first wrong one, and their heading", async () => {
    const lines = (last: string) => `printf '[%s]\\n' units; seq 6; echo "hp ${last}"`;
    const { stdout } = await bisect(writing("late", lines(value)), writing("text", lines("$t")));
    expect(stdout).toContain('line[8] is "hp 6", expected "hp 5"\n');
    expect(stdout).toMatch(
      /\n {2}before {4}1 {2}\[units\]\n {12}5 {2}4\n {12}6 {2}5\n {12}7 {2}6\n$/,
    );
  });
});
