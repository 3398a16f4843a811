import { describe, expect, test } from "vitest";
import {
  labsIn,
  loadLabOption,
  OPTION_NAMES,
  parseJobs,
  readCommandLine,
  requireText,
  resolveScenarioFlags,
  seedOf,
  timeoutOf,
} from "../../../src/cli/arguments/options.ts";
import { UsageError } from "../../../src/cli/arguments/usage.ts";
import { checkOutputs } from "../../../src/cli/output/output.ts";
import { LABS } from "../../../src/labs/index.ts";

const TAKES = ["lab", "scenario", "jobs", "timeout", "seed", "format", "output", "color"] as const;
const read = (line: string, positionals = 0) =>
  readCommandLine({ assay: "assay", args: line.split(" ").filter((word) => word !== "") }, TAKES, {
    positionals,
  });

const checkFormats = (commandLine) => checkOutputs({ args: [] }, commandLine);

describe("a command line", () => {
  test("has options as `--lab zab` or `--lab=zab`, and positional arguments", () => {
    const line = read("a --lab zab -- --jobs", 2);
    expect(line.text("lab")).toBe("zab");
    expect(line.text("jobs")).toBeUndefined();
    expect(line.positionals).toEqual(["a", "--jobs"]);
    expect(read("--lab=--x").text("lab")).toBe("--x");
    expect(read("--lab -x").text("lab")).toBe("-x");
    expect(() => read("--lab zab -- -x")).toThrow('unexpected argument "-x"');
    expect(read("-", 1).positionals).toEqual(["-"]);
  });

  test.each([
    ["an unknown option", "--labs zab", "Unknown option '--labs'; did you mean --lab?"],
    ["an option of another command", "--port 1", "Unknown option '--port'"],
    ["a short option", "-l zab", "Unknown option '-l'; expected"],
    ["an option without a value", "--lab", "Option '--lab <value>' argument missing; expected"],
    ["an option as a value", "--lab --jobs 1", "Option '--lab' argument is ambiguous; expected"],
    ["an option that is given twice", "--lab zab --lab zab", "--lab can only be passed once"],
    ["a negated option", "--no-color", "Unknown option '--no-color'"],
    ["a stray word", "--lab zab x", 'unexpected argument "x"; expected only options'],
    ["a lab's parameter, if the command takes none", "--nodes 3", "Unknown option '--nodes'"],
  ])("is refused with %s", (_, words, message) => {
    expect(() => read(words)).toThrow(UsageError);
    expect(() => read(words)).toThrow(message);
    expect(() => read(words)).toThrow(/^[^\n]*$/);
  });

  test.each([
    ["--jobs", "0", parseJobs, "expected a decimal integer 1 .. 256"],
    ["--jobs", "257", parseJobs, "expected a decimal integer 1 .. 256"],
    ["--jobs", "2.5", parseJobs, '--jobs is "2.5"; expected'],
    ["--jobs", "1e2", parseJobs, '--jobs is "1e2"'],
    ["--timeout", "0", timeoutOf, "expected a decimal integer 1 .. 86400"],
    ["--timeout", "60s", timeoutOf, '--timeout is "60s"'],
    [
      "--seed",
      "18446744073709551616",
      seedOf,
      "expected a decimal integer 0 .. 18446744073709551615",
    ],
    ["--seed", "0x1", seedOf, '--seed is "0x1"'],
    ["--color", "yes", checkFormats, '--color is "yes"; expected auto, always or never'],
    [
      "--format",
      "xml",
      checkFormats,
      '--format is "xml"; expected one of text, json, markdown, junit',
    ],
    ["--format", "toString", checkFormats, '--format is "toString"'],
  ])("is refused with %s %s", async (name, value, check, message) => {
    await expect(async () => check(read(`${name} ${value}`) as never)).rejects.toThrow(message);
  });

  test("has default values", () => {
    expect(timeoutOf(read(""))).toBe(60_000);
    expect(parseJobs(read(""))).toBeGreaterThanOrEqual(1);
    expect(seedOf(read(""))).toEqual({ hi: 0, lo: 1 });
    expect(timeoutOf(read("--timeout 7"))).toBe(7000);
  });

  test.each([
    ["left out", ""],
    ["empty", "--lab="],
  ])("is refused if a required option is %s", (_, words) => {
    expect(() => requireText(read(words), "lab", "a or b")).toThrow(
      "missing --lab; expected a or b",
    );
  });

  test("is refused with an unknown lab", async () => {
    await expect(loadLabOption(read("--lab zap"))).rejects.toThrow(
      'unknown lab "zap"; expected one of zab, kv, raft, paxos',
    );
  });
});

describe("--format and --output", () => {
  const outputs = (words: string) => read(words).outputs.map(({ format, file }) => [format, file]);

  test.each([
    ["nothing", "", [["text", null]]],
    ["a format", "--format json", [["json", null]]],
    ["a file", "--output f", [["text", "f"]]],
    ["a pair", "--format json --output f", [["json", "f"]]],
    [
      "pairs",
      "--format junit --output j --format sarif --output=s",
      [
        ["junit", "j"],
        ["sarif", "s"],
      ],
    ],
    [
      "a file and stdout",
      "--format junit --output j --format text",
      [
        ["junit", "j"],
        ["text", null],
      ],
    ],
    ["with other options between", "--format junit --lab zab --output j", [["junit", "j"]]],
  ])("are parsed: %s", (_, words, expected) => {
    expect(outputs(words)).toEqual(expected);
  });

  test("a file without a format of its own is refused", () => {
    expect(() => read("--format json --output a --output b")).toThrow(
      "--output b needs its own --format before it",
    );
    expect(() => read("--output a --output b")).toThrow("--output b needs its own --format");
  });

  test("two formats for standard output are refused", async () => {
    await expect(checkFormats(read("--format json --format text"))).rejects.toThrow(
      "only one format can go to stdout; add --output FILE after the others",
    );
  });
});

describe("the scenario of a command line", () => {
  const scenario = async (text: string) => {
    const words = text.split(" ");
    const line = readCommandLine({ assay: "assay", args: words }, ["lab", "scenario"], {
      labs: await labsIn(words),
    });
    return resolveScenarioFlags(line, await loadLabOption(line));
  };

  test.each([
    ["--lab zab --scenario A", "zabctl --seed 42 --nodes 3 --rounds 1000 --proposals 5"],
    [
      "--lab zab --proposals 5 --nodes 3 --rounds 1000 --seed 42",
      "zabctl --seed 42 --nodes 3 --rounds 1000 --proposals 5",
    ],
    ["--lab zab --scenario zab/A", "zabctl --seed 42 --nodes 3 --rounds 1000 --proposals 5"],
    ["--lab kv --scenario B", "kvctl --seed 7 --ops 2000 --keys 128 --scenario partition"],
    [
      "--lab kv --seed 1 --ops 9 --keys 2 --workload partition --cut-from 1",
      "kvctl --seed 1 --ops 9 --keys 2 --scenario partition --cut-from 1",
    ],
  ])("is given by %s", async (words, command) => {
    expect((await scenario(words)).command).toBe(command);
  });

  test.each([
    ["--lab zab --scenario G", 'scenario is "G"; expected one of A, B, C, D, E, F'],
    ["--lab zab --scenario z", 'scenario is "z"'],
    [
      "--lab zab",
      /^missing scenario; pass --scenario ID \(see `assay labs`\), or --seed, --nodes, --rounds and --proposals$/,
    ],
    ["--lab zab --nodes 3", "seed is missing"],
    ["--lab zab --scenario A --seed 1", /^--seed can't be combined with --scenario$/],
    ["--lab kv --scenario A --cut-from 1", "--cut-from can't be combined with --scenario"],
    [
      "--lab zab --seed 1 --nodes 3 --rounds 5 --proposals 0 --ops 3",
      '"ops" is not a parameter of this lab',
    ],
    ["--lab zab --seed 1 --seed 1 --nodes 3", "--seed can only be passed once"],
    ["--lab zab --seed -1", 'seed is "-1"; expected a decimal integer 0 ..'],
    [
      "--lab zab --scenario x-95e03cb7",
      "this scenario isn't in a built-in suite, so pass its parameters",
    ],
  ])("is refused if given by %s", async (words, message) => {
    await expect(scenario(words)).rejects.toThrow(message);
  });
});

test("no lab parameter has the name of an option", () => {
  // Only `random` has a --seed option, and it takes no lab parameters.
  const taken = OPTION_NAMES.filter((name) => name !== "seed");
  const names = taken.map((name) => name.replaceAll("-", "_"));
  const parameters = LABS.flatMap((lab) => Object.keys(lab.parameters));
  expect(parameters.filter((name) => names.includes(name))).toEqual([]);
});
