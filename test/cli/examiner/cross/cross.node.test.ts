import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { orchardDump, writeOrchard } from "../../../support/orchard.ts";
import {
  type Damage,
  flip,
  mutantProgram,
  program,
  published,
  runCli,
  script,
  temporaryFolder,
  write,
} from "../../support.ts";
import { crossing, reported } from "./support.ts";

const folder = temporaryFolder();

describe("in a built-in lab", () => {
  const withField =
    (value: number): Damage =>
    (dump) => {
      const size = (dump.length - 12) / 3;
      const bytes = [...dump];
      for (const node of [2, 1, 0]) bytes.splice(0x19 + node * size, 0, value, 0, 0, 0);
      return Uint8Array.from(bytes);
    };
  const zab = (name: string, damage?: Damage) => program(folder, name, [published("A")], damage);
  const [OLD, NEW, OTHER] = [zab("old"), zab("new", withField(7)), zab("other", withField(9))];
  const A = ["--lab=zab", "--scenario=A"];
  const exam = (...commands: readonly string[]) => reported("exam", ...A, ...crossing(...commands));

  test("every format blames the programs that miss the published hash, even a majority", async () => {
    const formats = ["text", "markdown", "html", "junit", "sarif", "github", "tap"];
    const outputs = formats.flatMap((format) => [
      `--format=${format}`,
      `--output=${join(folder, format)}`,
    ]);
    expect((await runCli(["exam", ...A, ...crossing(NEW, NEW, OLD), ...outputs])).code).toBe(1);
    for (const format of formats) {
      const text = readFileSync(join(folder, format), "utf8");
      expect(text).toContain(
        "rust and go agree with each other, but differ from cpp at 0x19: 4 bytes were inserted before nodes[0].last_zxid, in each node",
      );
      expect(text).toMatch(/rust and go don('|&#39;|&apos;)t match the published hash of A/);
      expect(text).not.toMatch(/cpp differs|are missing/);
    }
  });

  test("programs that agree pass only with the published hash", async () => {
    expect((await exam(NEW, NEW, NEW)).code).toBe(1);
    const { code, stdout } = await exam(OLD, OLD);
    expect([code, stdout]).toEqual([0, expect.not.stringContaining("differs")]);
  });

  test("each value is attributed to its program, in either order", async () => {
    const flipped = zab("flipped", flip(0x1d));
    expect((await exam(OLD, flipped)).stdout).toContain("counter is 4 in go, 5 in rust");
    expect((await exam(flipped, OLD)).stdout).toContain("counter is 4 in rust, 5 in go");
  });

  test("dumps are compared even if none fits the layout", async () => {
    const { cross } = await exam(NEW, NEW, OTHER);
    expect(cross?.differences[0]?.report?.first_divergence?.offset).toBe(0x19);
    expect(cross?.baseline?.agreeing).toEqual([]);
  });

  test("programs that crash don't count as agreeing with each other", async () => {
    const { code, cross } = await exam("false", "false", OLD);
    expect(code).toBe(2);
    expect(cross).toMatchObject({
      groups: [["cpp"]],
      failures: [{ name: "rust" }, { name: "go" }],
    });
  });

  test("a crash isn't reported as a mismatch with the published hash", async () => {
    const { stdout } = await exam(OLD, "false");
    expect(stdout).not.toContain("match the published hash");
    const details = await runCli(["exam", ...A, ...crossing(OLD, "false"), "--details"]);
    expect(details.stdout).toContain("rust matches 1 of 1 published hash.\n");
    expect(details.stdout).toContain("go gave no result in 1 case.\n");
  });

  test("programs that ignore a required flag fail, though they agree", async () => {
    const constant = script(folder, "constant.sh", "printf %064d 0");
    const args = ["--lab=zab", "--suite=auto", "--scenario=P*", "--require=outage"];
    const { code, stdout } = await reported("exam", ...args, ...crossing(constant, constant));
    expect(code).toBe(1);
    expect(stdout).toContain("--outage is required, but the program ignores it");
    expect(stdout.split("\n")[1]).toMatch(/^flags +rust ignores --outage/);
  });

  test("a program without --dump differs by its hash", async () => {
    const { code, cross } = await exam(OLD, script(folder, "hash.sh", "printf %064d 0"));
    expect([code, cross?.differences]).toMatchObject([1, [{ name: "go", report: null }]]);
  });

  test.each([
    ["zab/A", NEW, "known-failing"],
    ["cpp:zab/A", NEW, "known-failing"],
    ["go:zab/A", NEW, "failed"],
    ["cpp:zab/A", OLD, "unexpectedly-passed"],
  ])("a failure is known if the unlisted programs agree: %s", async (entry, cpp, outcome) => {
    const list = `--known-failing=${write(folder, "known.txt", entry)}`;
    const result = await reported("exam", ...A, list, ...crossing(OLD, OLD, cpp));
    expect(result.exam.cases[0]?.outcome).toBe(outcome);
  });

  test.each([
    ["at least two programs", crossing(OLD)],
    ["omit --endpoint", [...crossing(OLD, NEW), "--endpoint=http://127.0.0.1:9140"]],
  ])("a wrong command line is refused: %s", async (words, args) => {
    expect(await runCli(["exam", ...A, ...args])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(words),
    });
  });

  test("programs that share a timer change pass, with a note that their digests differ from Assay's", {
    tags: "deep",
  }, async () => {
    const changed = mutantProgram("zab timers-40-150-150");
    const { code, cross, stdout } = await exam(changed, changed);
    expect([code, cross?.baseline?.agreeing]).toEqual([0, []]);
    expect(stdout).toContain("the published hash, but the digests differ");
  });

  test("random scenarios are grouped and shrunk", { tags: "deep" }, async () => {
    const [late, other] = [mutantProgram("kv commit-late"), mutantProgram("kv value-unreduced")];
    const result = await reported(
      "random",
      "--lab=kv",
      "--count=1",
      ...crossing(late, other, late),
    );
    expect([result.code, result.cross?.groups]).toEqual([1, [["rust", "cpp"], ["go"]]]);
    expect(result.exam.cases[0]?.note).toContain("shrunk");
  });
});

describe("in a folder", () => {
  const lab = temporaryFolder();
  write(lab, "cases.tsv", "--n 1\tone\n--n 2\ttwo\n");
  const own = (name: string, dump: string, digests = "exit 2") =>
    script(folder, `${name}.sh`, `case $3 in --digests) ${digests} ;; *) ${dump} ;; esac`);
  const STEPS = "printf '0 a\\n1 b\\n2 c\\n'";
  const PLAIN = own("plain", "echo $2", STEPS);

  test("digests distinguish programs whose final dumps agree", async () => {
    const detour = own("detour", "echo $2", STEPS.replace("b", "x"));
    const { code, stdout } = await reported(
      "exam",
      `--lab=${lab}`,
      ...crossing(PLAIN, PLAIN, detour),
    );
    expect(code).toBe(1);
    expect(stdout).toContain("cpp differs in step 1, though the final dumps agree");
  });

  test("a nondeterministic program is named", async () => {
    const { exam } = await reported(
      "exam",
      `--lab=${lab}`,
      ...crossing(PLAIN, own("pid", "echo $$")),
    );
    expect(exam.cross.differing_runs.map(({ name }) => name)).toEqual(["go"]);
  });

  test("a crash with --digests counts, even in the first case", async () => {
    const crashing = own("crashing", "echo $2", `[ $2 = 2 ] && ${STEPS}`);
    const { exam } = await reported(
      "exam",
      `--lab=${lab}`,
      "--jobs=1",
      ...crossing(PLAIN, crashing),
    );
    expect(exam.cases.map(({ outcome }) => outcome)).toEqual(["trouble", "passed"]);
  });

  test("the lab's layout applies, but its recorded dumps don't affect the verdict", async () => {
    const orchard = temporaryFolder();
    writeOrchard(orchard);
    const programs = [41, 41, 40].map((height, i) =>
      own(`orchard${i}`, `cat ${write(folder, `${i}.bin`, orchardDump(i, height, 12))}`),
    );
    const { cross } = await reported("exam", `--lab=${orchard}`, ...crossing(...programs));
    expect(cross).toMatchObject({
      groups: [["rust", "go"], ["cpp"]],
      differences: [{ report: { first_divergence: { field: "trees[0].height" } } }],
      baseline: { provenance: "recorded", agreeing: ["cpp"] },
    });
  });

  test("random flags are shrunk, and refused flags don't count as a pass", async () => {
    const random = (...commands: readonly string[]) =>
      reported("random", `--lab=${lab}`, ...crossing(...commands), "--", "--n", "1..5");
    const { code, exam } = await random(PLAIN, own("capped", "echo $(($2 > 3 ? 3 : $2))"));
    const failed = exam.cases.filter(({ outcome }) => outcome === "failed");
    expect([code, failed.map(({ cross }) => cross?.flags)]).toEqual([1, ["--n 4", "--n 4"]]);
    const refusing = own("refusing", "exit 2");
    expect((await random(refusing, refusing)).code).toBe(2);
  });
});

describe("diff A B C", () => {
  const files = [1.5, 1.25, 1.75].map((x, i) => write(folder, `${i}.json`, JSON.stringify({ x })));

  test("passes only if every pair is within the tolerance", async () => {
    const { code, cross } = await reported("diff", ...files, "--tolerance=abs=0.3");
    expect([code, cross?.differences]).toMatchObject([1, [{ name: files[2], from: files[1] }]]);
    expect((await reported("diff", ...files, "--tolerance=abs=0.6")).code).toBe(0);
  });

  test("takes pasted bytes, and tells equal names apart", async () => {
    const { cross } = await reported("diff", "0x0a04", "0x0a05", "0x0a04");
    expect(cross?.groups).toEqual([["(1) 0x0a04", "(3) 0x0a04"], ["(2) 0x0a05"]]);
  });

  test.each([
    ["is a folder", [folder]],
    ["--only selects nothing", ["--only=y"]],
    ["at most 16", Array(14).fill(files[0])],
  ])("refuses what it can't compare: %s", async (words, more) => {
    expect(await runCli(["diff", ...files, ...more])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(words),
    });
  });
});
