import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  defaultSuite,
  parseSuite,
  randomCases,
  selectCasesByPattern,
  suiteCases,
} from "../../../src/cli/examiner/cases.ts";
import { globMatcher } from "../../../src/exam/plan/case_names.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { findLab, LABS } from "../../../src/labs/index.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { scenarioOfArguments } from "../../support/scenarios.ts";
import { MISSING_PATH, temporaryFolder, write } from "../support.ts";

const zab = findLab("zab");
const kv = findLab("kv");
const FLAGS = "--seed 42 --nodes 3 --rounds 1000 --proposals 5";

describe("a pattern for case names", () => {
  test.each([
    ["zab/A", "zab/A", true],
    ["zab/A", "zab/AB", false],
    ["zab/A", "xzab/A", false],
    ["*", "", true],
    ["*", "zab/line-12", true],
    ["zab/*", "zab/A", true],
    ["zab/*", "kv/A", false],
    ["*/A", "kv/A", true],
    ["zab/line-?", "zab/line-7", true],
    ["zab/line-?", "zab/line-12", false],
    ["", "", true],
    ["", "A", false],
    ["a.c", "abc", false],
    ["[AB]", "A", false],
    ["nodes[0].id", "nodes[0].id", true],
    ["nodes[*].id", "nodes[12].id", true],
    ["(A|B)+$^\\", "(A|B)+$^\\", true],
  ])("%j matches %j: %j", (glob, name, expected) => {
    expect(globMatcher(glob)(name)).toBe(expected);
  });

  /** A simple recursive matcher to compare with. */
  function matches(glob: string, name: string): boolean {
    if (glob === "") return name === "";
    if (glob[0] === "*")
      return matches(glob.slice(1), name) || (name !== "" && matches(glob, name.slice(1)));
    return (
      name !== "" &&
      (glob[0] === "?" || glob[0] === name[0]) &&
      matches(glob.slice(1), name.slice(1))
    );
  }

  test("matches in quadratic time even with many stars", () => {
    // A backtracking matcher would never finish these.
    expect(globMatcher(`zab/${"*a".repeat(2000)}y`)("zab/".padEnd(20_000, "a"))).toBe(false);
    expect(globMatcher(`*${"*".repeat(10_000)}y`)("a".repeat(10_000))).toBe(false);
  });

  test("matches as a simple recursive matcher does", async () => {
    const text = (alphabet: string) => fc.array(fc.constantFrom(...alphabet), { maxLength: 7 });
    await fc.assert(
      fc.property(text("ab.[*?"), text("ab.["), (glob, name) => {
        expect(globMatcher(glob.join(""))(name.join(""))).toBe(
          matches(glob.join(""), name.join("")),
        );
      }),
      { seed: 1, numRuns: 2000 },
    );
  });
});

describe("scenarioOfFlags", () => {
  test.each([
    ["in the usual order", FLAGS],
    ["in any order and with extra spaces", "  --proposals 5   --rounds 1000 --nodes 3 --seed 42 "],
    ["with leading zeros", FLAGS.replace("42", "0042")],
  ])("reads flags %s", (_, flags) => {
    expect(scenarioOfFlags(zab, flags).command).toBe(`zabctl ${FLAGS}`);
    expect(scenarioOfFlags(zab, flags).published?.id).toBe("A");
  });

  test.each([
    ["an empty line", "", "seed is missing"],
    [
      "an unknown flag",
      `${FLAGS} --round 7`,
      "unknown zabctl flag --round; expected one of --seed --nodes",
    ],
    ["a flag of the contract", `${FLAGS} --dump`, "unknown zabctl flag --dump;"],
    ["a stray word", `${FLAGS} x`, "unknown zabctl flag x;"],
    ["a flag without a value", "--seed", "--seed has no value"],
    ["a flag that is given twice", `${FLAGS} --seed 42`, "--seed is given twice"],
    ["a value that the lab refuses", FLAGS.replace("3", "0"), 'nodes is "0"; expected'],
    ["a flag with =", FLAGS.replace("--seed 42", "--seed=42 1"), "unknown zabctl flag --seed=42;"],
    ["an outage of a node that doesn't exist", `${FLAGS} --outage 1,2,0,3`, "outage[0] has node 3"],
  ])("refuses %s", (_, flags, message) => {
    expect(() => scenarioOfFlags(zab, flags)).toThrow(message);
  });

  test("reads kv's --scenario as its workload", () => {
    const { parameters } = scenarioOfFlags(kv, "--seed 1 --ops 2 --keys 3 --scenario partition");
    expect(parameters["workload"]).toBe("partition");
  });
});

describe("a suite in a file", () => {
  const OTHER = FLAGS.replace("--seed 42", "--seed 43");
  const names = (text: string) => parseSuite(zab, text, "x", () => {}).map(({ name }) => name);

  test("has a case for each scenario, and may have comments, blank lines and other columns", () => {
    const text = `# ${FLAGS}\n\n${OTHER}\n  ${FLAGS}\t366\t${"0".repeat(64)}\r\n\t\n#\n${FLAGS}`;
    const cases = parseSuite(zab, text, "x");
    expect(cases.map(({ scenario }) => scenario.command)).toEqual([
      `zabctl ${OTHER}`,
      `zabctl ${FLAGS}`,
    ]);
  });

  test("may have quotes or non-breaking spaces from a spreadsheet or web page", () => {
    expect(names(`"${FLAGS}"\t"one"\n${OTHER}\ttwo\t\t\n`)).toEqual(["zab/one", "zab/two"]);
    expect(names(OTHER.replaceAll(" ", "\u00a0"))).toEqual(["zab/x-95e03cb7"]);
  });

  test("may come from a spreadsheet", () => {
    expect(names(`Flags;Name\n${FLAGS} --partition 0,1;one\n${OTHER};two;`)).toEqual([
      "zab/one",
      "zab/two",
    ]);
    expect(() => names(`#NAME?\tone\n${FLAGS}`)).toThrow("x, line 1: a spreadsheet has replaced");
  });

  test("may give the expected hash in a column after the flags", () => {
    const hash = "AB".repeat(32);
    const text = `${FLAGS}\t366\t${hash}\tone\n${OTHER}\t${hash}\n${OTHER} --partition 0,1\tx`;
    const stated = parseSuite(zab, text, "x").map((testCase) => testCase.stated_sha256);
    expect(stated).toEqual([hash.toLowerCase(), hash.toLowerCase(), undefined]);
  });

  test("names cases by their parameters, so that other lines don't change a name", () => {
    expect(names(`${FLAGS}\n${OTHER}`)).toEqual(["zab/A", "zab/x-95e03cb7"]);
    expect(names(`# above\n--seed 1 ${FLAGS.slice(10)}\n${OTHER}\n${FLAGS}`).slice(1)).toEqual([
      "zab/x-95e03cb7",
      "zab/A",
    ]);
    const turned = "--proposals 5  --rounds 1000 --nodes 03 --seed 43";
    expect(names(turned)).toEqual(["zab/x-95e03cb7"]);
  });

  test("may give names after a tab, or in the fourth column", () => {
    expect(names(`${FLAGS}\tsmall_1.a\r\n${OTHER}\t366\t${"0".repeat(64)}\tK01`)).toEqual([
      "zab/small_1.a",
      "zab/K01",
    ]);
    expect(names(`${FLAGS}\tone\n${FLAGS}\ttwo\n${FLAGS}\tone`)).toEqual(["zab/one", "zab/two"]);
  });

  test.each(["seven\tchecked", "seven\tchecked\tby_me", "\tseven", `${"0".repeat(64)}\tseven`])(
    "finds the name among the columns %j",
    (cells) => expect(names(`${OTHER}\t${cells}`)).toEqual(["zab/seven"]),
  );

  test("keeps the name that earlier versions gave a line with remarks, as an alias", () => {
    const cases = parseSuite(zab, `${OTHER}\tseven\tchecked`, "x");
    expect(selectCasesByPattern(cases, { scenario: "zab/x-95e03cb7" })).toEqual(cases);
  });

  test("may have quotes around a word", () => {
    expect(names(FLAGS.replace("42", "'42'"))).toEqual(["zab/A"]);
  });

  test("warns of each name that it doesn't use", () => {
    const warnings: string[] = [];
    parseSuite(zab, `${FLAGS}\tfast\n${OTHER}\tfast\n${OTHER}\ta b`, "x", (warning) =>
      warnings.push(warning),
    );
    expect(warnings).toEqual([
      'assay: x, line 2: "fast" already names another scenario; using zab/x-95e03cb7',
      `assay: x, line 3: "a b" isn't a valid name (up to 80 ASCII letters, digits, ".", "_" or "-"); using zab/x-95e03cb7`,
    ]);
  });

  test("ignores text after a tab that can't be a name or is another scenario's name", () => {
    expect(names(`${FLAGS}\tthree nodes, no faults\n${OTHER}\ta*`)).toEqual([
      "zab/A",
      "zab/x-95e03cb7",
    ]);
    expect(names(`${FLAGS}\tfast\n${OTHER}\tfast`)).toEqual(["zab/fast", "zab/x-95e03cb7"]);
    expect(names(`${OTHER}\tA\n${FLAGS}`)).toEqual(["zab/A", "zab/line-2"]);
  });

  test("lets --scenario select cases by line number", () => {
    const cases = parseSuite(zab, `# mine\n${FLAGS}\n${OTHER}\n${FLAGS}\n`, "x");
    const selected = (scenario: string) =>
      selectCasesByPattern(cases, { scenario }).map(({ name }) => name);
    expect(selected("zab/line-2")).toEqual(["zab/A"]);
    expect(selected("line-4")).toEqual(["zab/A"]);
    expect(selected("line-?")).toEqual(["zab/A", "zab/x-95e03cb7"]);
    expect(selected("zab/line-3")).toEqual(["zab/x-95e03cb7"]);
    expect(() => selected("line-1")).toThrow("matches no case");
  });

  test.each([
    ["a wrong flag", `\n${FLAGS} --x 1`, "suite.txt, line 2: unknown zabctl flag --x;"],
    ["a wrong value", "--seed -1", 'suite.txt, line 1: seed is "-1"; expected'],
    ["a comment after flags", `${FLAGS} # why`, "suite.txt, line 1: unknown zabctl flag #;"],
  ])("is refused with the line number of %s", (_, text, message) => {
    expect(() => parseSuite(zab, text, "suite.txt")).toThrow(message);
  });
});

describe("the cases of an exam", () => {
  const names = (glob?: string) =>
    selectCasesByPattern(suiteCases(zab, "published"), { scenario: glob }).map(({ name }) => name);

  test.each([
    [undefined, ["zab/A", "zab/B", "zab/C", "zab/D", "zab/E", "zab/F"]],
    ["A", ["zab/A"]],
    ["zab/A", ["zab/A"]],
    ["*/[A]", null],
    ["z*/?", ["zab/A", "zab/B", "zab/C", "zab/D", "zab/E", "zab/F"]],
    ["kv/A", null],
    ["a", null],
    ["", null],
  ])("--scenario %s selects %j", (glob, expected) => {
    if (expected === null) {
      expect(() => names(glob)).toThrow(`--scenario ${glob} matches no case; `);
    } else {
      expect(names(glob)).toEqual(expected);
    }
  });

  const left = (scenario: string | undefined, ...skip: string[]) =>
    selectCasesByPattern(suiteCases(zab, "published"), { scenario, skip }).map(({ name }) =>
      name.slice(4),
    );

  test("--skip leaves out some of the selected cases", () => {
    expect(left(undefined, "A", "zab/C")).toEqual(["B", "D", "E", "F"]);
    expect(left("A", "B")).toEqual(["A"]);
  });

  test.each([
    [["Z"], "--skip Z matches no case; the cases are zab/A, zab/B"],
    [["A", "*"], "--skip A,* skips every case; keep at least one of zab/A"],
  ])("--skip %s is refused", (skip, message) => {
    expect(() => left(undefined, ...skip)).toThrow(message);
  });

  test("are named by the ids of a built-in suite's scenarios", () => {
    for (const lab of LABS) {
      for (const suite of lab.suites) {
        const cases = suiteCases(lab, suite.id);
        expect(cases.map(({ name }) => name)).toEqual(
          suite.scenarios.map(({ id }) => `${lab.id}/${id}`),
        );
        for (const { name, scenario } of cases) {
          expect(name).toBe(`${lab.id}/${scenario.listed?.id}`);
        }
      }
    }
  });

  test.each([
    [undefined, "published"],
    ["A", "published"],
    ["zab/*", "published"],
    ["K01", "catalogue"],
    ["zab/K01", "catalogue"],
    ["kv/K01", "published"],
    ["B01", "basic"],
    ["R042", "auto"],
    ["zab/P001", "auto"],
    ["large", "thorough"],
  ])("--scenario %s without --suite selects from the suite %s", async (glob, suite) => {
    expect(await defaultSuite(zab, glob)).toBe(suite);
  });

  test.each([
    [
      "a missing file",
      MISSING_PATH,
      'no such file; expected "published", "catalogue", "basic", "thorough", "auto" or a file',
    ],
    ["a folder", "/", "it is a folder"],
    ["a misspelt name", "Published", "did you mean published?"],
  ])("--suite refuses %s", (_, file, message) => {
    expect(() => suiteCases(zab, file)).toThrow(message);
  });

  test("a suite file without scenarios is refused", () => {
    const file = write(temporaryFolder(), "suite", "# nothing yet\n");
    expect(() => suiteCases(zab, file)).toThrow("contains no scenarios");
  });

  test("an error message lists at most a dozen cases", () => {
    const lines = Array.from({ length: 13 }, (_, i) => `${FLAGS}\tn${i}\n`);
    const cases = parseSuite(zab, lines.join(""), "x");
    expect(() => selectCasesByPattern(cases, { scenario: "x" })).toThrow(/zab\/n11, …$/);
    expect(() => selectCasesByPattern(cases.slice(0, 12), { scenario: "x" })).toThrow(/zab\/n11$/);
  });
});

describe.each(LABS)("random scenarios of $id", (lab) => {
  const commands = (seed: number, count: number): string[] =>
    randomCases(lab, new Draws({ hi: 0, lo: seed }), count).map(({ scenario }) => scenario.command);

  test("are valid, and their command lines give the same scenarios", () => {
    for (const command of commands(1, 500)) {
      const flags = command.slice(lab.program.length + 1);
      expect(scenarioOfArguments(lab, flags).command).toBe(command);
      expect(scenarioOfFlags(lab, flags).command).toBe(command);
    }
  });

  test("depend only on the seed", () => {
    expect(commands(7, 40)).toEqual(commands(7, 40));
    expect(commands(7, 40).slice(0, 10)).toEqual(commands(7, 10));
    expect(new Set([...commands(7, 40), ...commands(8, 40)]).size).toBe(80);
  });

  test("give every parameter several values, and sometimes leave out optional ones", () => {
    const cases = randomCases(lab, new Draws({ hi: 0, lo: 3 }), 300);
    for (const [name, { required }] of Object.entries(lab.parameters)) {
      const given = cases.map(({ scenario }) => new Map(scenario.query).get(name));
      expect(new Set(given).size > 1, name).toBe(name !== "request");
      expect(given.includes(undefined), name).toBe(!required);
    }
  });

  test("change for a seed only on purpose", () => {
    const frozen: Record<string, string> = {
      paxos: "4c24d60489988f334412f72ba98ed6cf44fa085977fd0be60e15bd347a672d31",
      zab: "33027a8881f0c5094694e0657660d9996746e24456f9d5833eb9315007a6e9cc",
      kv: "28a61854b569aa389635d8c0c8f207b8ea131ecd09b0f936a70c76de5a3fb92d",
      raft: "75c21b2224d3922bf13f77eac5a2ef6cee14910ac8b398a82bf13d884711e323",
    };
    const digest = createHash("sha256").update(commands(1, 1000).join("\n")).digest("hex");
    expect(digest).toBe(frozen[lab.id]);
  });
});

test.each([
  ["supports", true],
  ["lacks", false],
])("random kv scenarios stop at the default heal only if a program %s --stop", (_, hasStop) => {
  const isWanted = (parameters) => hasStop || !parameters.has("stop");
  const cases = randomCases(findLab("kv"), new Draws({ hi: 0, lo: 1 }), 100, isWanted);
  const stopped = cases
    .map(({ scenario }) => Object.fromEntries(scenario.query))
    .filter(({ stop }) => stop === "heal");
  expect(stopped.length > 0).toBe(hasStop);
  // Only in such a run do ops * 3 / 4 and ops / 4 * 3 give different dumps.
  expect(stopped.some(({ ops, cut_until }) => !cut_until && ops % 4 >= 2)).toBe(hasStop);
});

describe("random numbers", () => {
  const draws = () => new Draws({ hi: 1, lo: 2 });

  test("stay within their bounds and reach both", () => {
    const source = draws();
    const drawn = Array.from({ length: 500 }, () => source.between(3, 7));
    expect([...new Set(drawn)].sort()).toEqual([3, 4, 5, 6, 7]);
    expect(source.below(1)).toBe(0);
    expect(source.pick(["only"])).toBe("only");
  });

  test("of 64 bits are decimal and include the smallest and largest", () => {
    const source = draws();
    const drawn = Array.from({ length: 500 }, () => source.u64());
    for (const text of drawn) expect(BigInt.asUintN(64, BigInt(text))).toBe(BigInt(text));
    expect(drawn).toContain("0");
    expect(drawn).toContain("18446744073709551615");
    expect(drawn.filter((text) => text.length > 17).length).toBeGreaterThan(200);
  });

  test("never change for a seed", () => {
    const source = draws();
    expect([
      source.below(1000),
      source.between(5, 9),
      source.pick("abcdef".split("")),
      source.u64(),
    ]).toEqual([708, 8, "a", "10674600140990996367"]);
  });
});

test("a suite line with an empty flags column is an error", () => {
  const flags = "--seed 1 --nodes 3 --rounds 50 --proposals 1";
  expect(() => parseSuite(findLab("zab"), `${flags}\ta\n\t${flags}\n`, "s.tsv")).toThrow(
    "s.tsv, line 2: the first column is empty",
  );
});
