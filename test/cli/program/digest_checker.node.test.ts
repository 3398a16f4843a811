import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import { OracleError } from "../../../src/cli/arguments/usage.ts";
import { type ExamConfig, examine } from "../../../src/cli/examiner/simulated/examine_scenario.ts";
import {
  type Fingerprint,
  fingerprintFailure,
  isAlike,
} from "../../../src/cli/examiner/simulated/shrink.ts";
import { stateOracleOf } from "../../../src/cli/oracles/oracles.ts";
import { DigestChecker } from "../../../src/cli/program/digest_checker.ts";
import { checkDigests } from "../../../src/diagnose/check/check_digests.ts";
import { wholeRun } from "../../../src/diagnose/digests/digests_comparator.ts";
import { LocalChecker } from "../../../src/engine/local_checker.ts";
import { caseSummary } from "../../../src/exam/answer/case_summary.ts";
import { computeDigests } from "../../../src/labs/digests/digests.ts";
import { simulate, toExpected } from "../../../src/labs/expected.ts";
import type { Scenario } from "../../../src/labs/lab.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { digestsReport } from "../../../src/report/runs/digests_report.ts";
import { HASH_OF_A, published, script, temporaryFolder, write } from "../support.ts";

const A = published("A");
const folder = temporaryFolder();
const ZERO = "0".repeat(64);

/** A scenario's expected digests, corrupted at the steps in `wrong`. */
async function digestLines(scenario: Scenario, wrong: readonly number[] = []): Promise<string> {
  let text = "";
  for await (const { step, sha256 } of computeDigests(scenario, wholeRun(scenario))) {
    text += `${step} ${wrong.includes(step) ? ZERO : sha256}\n`;
  }
  return text;
}

/** A program that prints the correct hash of A. With --digests it runs the shell code `answer`. */
function programOf(name: string, answer: string): ExamConfig {
  const body = `case "$*" in *--digests) ${answer} ;; *) printf ${HASH_OF_A} ;; esac`;
  const program = script(folder, name, body);
  const digestChecker = new DigestChecker(
    { program, timeoutMilliseconds: 30_000, without: [] },
    stateOracleOf(undefined),
  );
  return {
    program,
    checker: new LocalChecker(),
    timeoutMilliseconds: 30_000,
    without: [],
    digestChecker,
  };
}

const printing = async (name: string, wrong: readonly number[]): Promise<string> =>
  `cat ${write(folder, `${name}.txt`, await digestLines(A, wrong))}`;

describe("a program with the correct hash", () => {
  test("and correct digests passes", async () => {
    const result = await examine(programOf("right.sh", await printing("right", [])), {
      name: "x",
      scenario: A,
    });
    expect(result).toMatchObject({ outcome: "passed", note: null, listing: { verdict: "match" } });
  });

  test.each([
    [
      "with the line ends of Windows, and an empty line",
      (text: string) => `${text}\n`.replaceAll("\n", "\r\n"),
      "passed",
    ],
    ["whose lines end with CR", (text: string) => text.replaceAll("\n", "\r"), "trouble"],
    ["with a heading", (text: string) => `step hash\n${text}`, "trouble"],
    [
      "of which no line can be read",
      (text: string) => text.replace(/^(?=.)/gm, "tick "),
      "trouble",
    ],
    [
      "that counts from 1",
      (text: string) => text.replace(/^\d+/gm, (step) => `${+step + 1}`),
      "trouble",
    ],
  ])("and --digests output %s: %s", async (name, change, outcome) => {
    const file = write(folder, `${name.length}.txt`, change(await digestLines(A)));
    const exam = programOf(`${name.length}.sh`, `cat ${file}`);
    const result = await examine(exam, { name: "x", scenario: A });
    expect(result.outcome).toBe(outcome);
    if (outcome === "trouble") {
      expect(result.trouble?.message).toMatch(
        /^invalid --digests output: line 1 is ".*; expected "0 </,
      );
      expect(result.command).toMatch(/ --digests$/);
    }
  });

  test("fails if some states during the run are wrong", async () => {
    const exam = programOf("heals.sh", await printing("heals", [7, 8]));
    const result = await examine(exam, { name: "x", scenario: A });
    expect(result).toMatchObject({
      outcome: "failed",
      listing: { verdict: "mismatch", first_step: 7, agrees_again: 9 },
    });
  });

  test("and wrong digests fails even if the oracle refuses to compare them", async () => {
    const exam = programOf("refused.sh", await printing("refused", [7]));
    const oracle = { onDigests: () => Promise.reject(new OracleError("HTTP 400")) };
    const digestChecker = new DigestChecker(exam, oracle);
    const result = await examine({ ...exam, digestChecker }, { name: "x", scenario: A });
    expect(result).toMatchObject({ outcome: "failed", listing: { verdict: "mismatch" } });
  });

  test("and wrong digests gets their expected hash, even if no suite lists it", async () => {
    const exam = programOf("unlisted.sh", await printing("unlisted", [7]));
    const unlisted = { ...A, listed: null };
    const { listing } = await examine(exam, { name: "x", scenario: unlisted });
    expect(listing?.expected_sha256).toBe(A.listed?.digests_sha256);
  });

  test.each([
    ["a line after the end", 1, "the output has 1 line after the last tick"],
    ["a line missing at the end", -1, "the output stops 1 tick early"],
  ])("fails with %s of its digests", async (name, extra_lines, words) => {
    const right = await digestLines(A);
    const lines = extra_lines > 0 ? `${right}${A.steps} ${ZERO}\n` : right.replace(/[^\n]*\n$/, "");
    const file = write(folder, `${extra_lines}.txt`, lines);
    const exam = programOf(`${extra_lines}.sh`, `cat ${file}`);
    const result = await examine(exam, { name, scenario: A });
    expect(result).toMatchObject({
      outcome: "failed",
      listing: { verdict: "mismatch", first_step: null, extra_lines },
    });
    expect(caseSummary(result)).toContain(words);
  });

  test.each([
    ["refuses --digests", "echo no >&2; exit 2", "passed"],
    ["says that it lacks --digests", "echo not supported >&2; exit 3", "passed"],
    ["ends --digests with another error", "exit 3", "trouble"],
    ["prints something else only for --digests", "echo x", "trouble"],
  ])("has no digests compared if it %s", async (name, answer, outcome) => {
    const exam = programOf(`${name}.sh`.replaceAll(" ", "-"), answer);
    const result = await examine(exam, { name: "x", scenario: A });
    expect([result.outcome, result.listing]).toEqual([outcome, undefined]);
  });
});

describe("a run with more steps than fit into one response", () => {
  const LONG = zab.scenario(
    new Map([
      ["seed", "1"],
      ["nodes", "1"],
      ["rounds", "20002"],
      ["proposals", "0"],
    ]),
  );
  const examined = async (endpoint?: string) => {
    const file = write(folder, "long.txt", await digestLines(LONG, [20_000]));
    const hash = (await toExpected(LONG, simulate(LONG))).sha256;
    const answer = `case "$*" in *--digests) cat ${file} ;; *) printf ${hash} ;; esac`;
    const program = script(folder, "long.sh", answer);
    const digestChecker = new DigestChecker(
      { program, timeoutMilliseconds: 30_000, without: [] },
      stateOracleOf(endpoint),
    );
    const exam = {
      program,
      checker: new LocalChecker(),
      timeoutMilliseconds: 30_000,
      without: [],
      digestChecker,
    };
    return examine(exam, { name: "x", scenario: LONG });
  };
  const failed = {
    outcome: "failed",
    listing: { verdict: "mismatch", first_step: 20_000, agrees_again: 20_001, extra_lines: 0 },
  };

  test("is compared to its end", async () => {
    expect(await examined()).toMatchObject(failed);
  });

  test("is sent to an oracle over HTTP in parts", async () => {
    const asked: (string | null)[][] = [];
    const server = createServer(async (request, response) => {
      const body = Buffer.concat(await Array.fromAsync(request));
      const { searchParams } = new URL(request.url ?? "", "http://x");
      const [from, until] = ["from", "until"].map((name) => searchParams.get(name));
      asked.push([from as string | null, until as string | null]);
      const part = { from: Number(from ?? 0), until: Number(until ?? LONG.steps), stride: 1 };
      const findings = await checkDigests(LONG, part, (push) => push(body), { diagnoses: false });
      response.end(JSON.stringify(digestsReport(findings, await computeVersions(zab), "http://x")));
    });
    onTestFinished(() => void server.close());
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const { port } = server.address() as AddressInfo;
    expect(await examined(`http://127.0.0.1:${port}`)).toMatchObject(failed);
    expect(asked).toEqual([
      [null, "20000"],
      ["20000", null],
    ]);
  });
});

test("a fingerprint names events and fields of the first wrong step without indices", async () => {
  const exam = programOf("timer.sh", await printing("timer", [160, 161, 162, 163, 164, 165]));
  const scenario = A;
  const result = await examine(exam, { name: "x", scenario });
  const { events, fields } = fingerprintFailure(exam, result);
  for (const text of [...events, ...fields]) expect(text).not.toMatch(/\[\d/);
});

const of = (events: readonly string[], fields: readonly string[]): Fingerprint => ({
  events: new Set(events),
  fields: new Set(fields),
});

test.each([
  [
    of(["timer election"], ["nodes[].role"]),
    of(["timer election", "lost"], ["nodes[].role"]),
    true,
  ],
  [of(["timer election"], ["nodes[].role"]), of(["delivered Ack"], ["nodes[].role"]), false],
  [of(["timer election"], ["nodes[].role"]), of(["timer election"], ["nodes[].vote"]), false],
  [of([], ["nodes[].role"]), of([], ["nodes[].role"]), true],
  [of([], []), of([], []), true],
  [of(["lost"], []), of([], []), false],
])(
  "failures are alike if they share an event and a field of the first wrong step (%#)",
  (a, b, expected) => {
    expect(isAlike(a, b)).toBe(expected);
  },
);
