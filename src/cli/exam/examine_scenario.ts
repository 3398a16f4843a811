import { Problem } from "../../base/errors.ts";
import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { LIMITS } from "../../base/limits.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { type Versions, versionsOf } from "../../labs/version.ts";
import type { Case, RunFailure } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import { programLines } from "../../report/words/local_commands.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { type Checker, stateOracleOf } from "../oracles/oracles.ts";
import { COMPARED_RUNS } from "../program/differing_runs.ts";
import { DigestChecker } from "../program/digest_checker.ts";
import { type PrintedHash, readPrintedHash } from "../program/printed_hash.ts";
import { runProgram, type TimedProgram } from "../program/program.ts";
import { badOutput } from "../program/program_feed.ts";
import { OracleError } from "../usage.ts";
import type { SuiteCase } from "./cases.ts";
import {
  type CheckedRun,
  type Examiner,
  examineCase,
  joinedNotes,
  withDiagnosis,
} from "./examine.ts";

/** How a program is run and checked in a simulated lab. */
export interface Examination extends TimedProgram {
  readonly checker: Checker;
  /** Compares the digests of a case; missing if only final states are checked. */
  readonly digestChecker?: DigestChecker;
}

/** Applies --timeout and --endpoint. */
export function examinationOf(line: CommandLine, program: string, checker: Checker): Examination {
  const timed = { program, timeoutMilliseconds: timeoutOf(line) };
  return {
    ...timed,
    checker,
    digestChecker: new DigestChecker(timed, stateOracleOf(line.text("endpoint"))),
  };
}

export function examinerOf(exam: Examination): Examiner<SuiteCase> {
  return {
    async run({ scenario, stated_sha256, is_large }) {
      const command = commandOf(exam.program, scenario);
      const answer = await runAndCheck(is_large ? withLargeRunTimeout(exam) : exam, scenario);
      if ("trouble" in answer) return { command, trouble: answer.trouble };
      return {
        ...answer,
        command,
        report: withProgramCommand(answer.report, command),
        note: joinedNotes(answer.note, noteOnStatedHash(answer.report, stated_sha256)),
        async compareDigests() {
          const compared = is_large ? undefined : await exam.digestChecker?.compare(scenario);
          const shown = compared?.defect === undefined ? command : `${command} --digests`;
          return { check: null, note: null, ...compared, command: shown };
        },
      };
    },
    async diagnose({ scenario }, { command, report, dump }) {
      const checked =
        dump === null
          ? await exam.checker.onHash(scenario, report.actual.sha256, "bugs")
          : await exam.checker.onDump(scenario, dump, "bugs");
      return withProgramCommand(checked, command);
    },
  };
}

/** Shortens the time for the large run, which a slow program may skip. */
function withLargeRunTimeout(exam: Examination): Examination {
  const max = 1000 * LIMITS.large_run_seconds;
  return { ...exam, timeoutMilliseconds: Math.min(exam.timeoutMilliseconds, max) };
}

/** Examines a program on one scenario. */
export async function examine(exam: Examination, one: SuiteCase): Promise<Case> {
  return (await examineCase(examinerOf(exam), one)).result;
}

/** Examines a program on one scenario, and diagnoses a failure. */
export async function examineAndDiagnose(exam: Examination, one: SuiteCase): Promise<Case> {
  const examiner = examinerOf(exam);
  const { result, run } = await examineCase(examiner, one);
  return run === null ? result : withDiagnosis(examiner, one, result, run);
}

/** A note if the hash in the suite file isn't the expected one; else null. */
function noteOnStatedHash({ expected, actual }: Report, stated: string | undefined): string | null {
  if (stated === undefined || stated === expected.sha256) return null;
  const which = stated === actual.sha256 ? "the program's hash" : `another hash, ${stated}`;
  return `the suite's file has ${which}; the expected one is ${expected.sha256}`;
}

/** Replaces the contract's example in a report with the program's own command line. */
export function withProgramCommand(report: Report, command: string): Report {
  return { ...report, reproduce: { ...report.reproduce, ...programLines(command, report.after) } };
}

/** The program's command line for a scenario. */
export function commandOf(program: string, scenario: Scenario): string {
  return `${program} ${scenario.flags}`;
}

type RunOutcome =
  | (Pick<CheckedRun, "report" | "dump"> & Pick<Case, "note" | "dump_fault">)
  | { readonly trouble: RunFailure };

/** Asks for the hash first, as the contract prescribes, and for the dump only if the hash is wrong, to find the first wrong field. */
async function runAndCheck(exam: Examination, scenario: Scenario): Promise<RunOutcome> {
  const { checker } = exam;
  const { flags } = scenario;
  const printed = await runProgram(exam, flags);
  if (printed.kind === "trouble") return printed;
  try {
    const read = await readPrintedHash(scenario, printed.stdout);
    if (read.kind === "bad-output") {
      const message = await describeMalformedHash(checker, scenario, read);
      return { trouble: badOutput(message, printed.stderr) };
    }
    const byHash = await checker.onHash(scenario, read.sha256, "place");
    if (byHash.verdict === "match") return { report: byHash, note: null, dump: null };
    return await fetchAndCheckDump(exam, scenario, byHash);
  } catch (error) {
    if (!(error instanceof OracleError || error instanceof Problem)) throw error;
    const { message } = error;
    return {
      trouble: { kind: "oracle", message: `the oracle gave no report: ${message}`, stderr: "" },
    };
  }
}

/**
 * Fetches and checks the dump after a wrong hash. A wrong dump is reported even if it doesn't match that hash. After a correct dump
 * the program runs again, because a nondeterministic program may be correct by chance.
 */
async function fetchAndCheckDump(
  exam: Examination,
  scenario: Scenario,
  byHash: Report,
  triesLeft = COMPARED_RUNS,
): Promise<RunOutcome> {
  const hash = byHash.actual.sha256;
  const withoutDump = (why: string, dump_fault?: Case["dump_fault"]): RunOutcome => ({
    report: byHash,
    note: `the wrong field is unknown: with --dump, ${why}`,
    dump: null,
    dump_fault,
  });
  const dumped = await runProgram(exam, `${scenario.flags} --dump`);
  if (dumped.kind === "trouble") {
    const { kind, message } = dumped.trouble;
    return withoutDump(message, kind === "refused" ? "unsupported" : undefined);
  }
  const dump = dumped.stdout;
  const report = await exam.checker.onDump(scenario, dump, "place");
  if (report.actual.sha256 === hash) return { report, note: null, dump };
  if ((await readPrintedHash(scenario, dump)).kind === "hash") {
    return withoutDump("the program prints a hash too", "unsupported");
  }
  const why =
    hash === EMPTY_SHA256
      ? "it is the hash of 0 bytes"
      : "a hash of something else, or a program that is not deterministic";
  if (report.verdict !== "match") {
    const note = `the printed hash isn't that of this dump: ${why}`;
    return { report, note, dump, dump_fault: "other-hash" };
  }
  const again = await runProgram(exam, scenario.flags);
  if (again.kind === "trouble") return again;
  if (String(again.stdout) !== hash) {
    return withoutDump("the program was correct, but its hash changes between runs", "other-hash");
  }
  if (triesLeft > 1) return fetchAndCheckDump(exam, scenario, byHash, triesLeft - 1);
  const message = `the program printed the hash ${hash}, but its --dump has ${report.actual.sha256}, which is correct: ${why}`;
  return { trouble: badOutput(message, dumped.stderr) };
}

/** Says what is wrong with output that isn't a plain hash, and whether the hash or dump in it is correct. */
async function describeMalformedHash(
  checker: Checker,
  scenario: Scenario,
  { message, intended }: Exclude<PrintedHash, { kind: "hash" }>,
): Promise<string> {
  if (intended === null) return message;
  const { verdict } = await checker.onHash(scenario, intended.sha256, "place");
  const what = intended.as === "dump" ? "the dump" : "the hash itself";
  return `${message}; ${what} is ${verdict === "match" ? "correct" : "wrong"}`;
}

/** The versions that checked the cases. A remote oracle's may differ from the local ones. */
export async function oracleVersions(
  cases: readonly Pick<Case, "report">[],
  lab: Lab,
): Promise<Versions> {
  const checked = cases.find(({ report }) => report !== null);
  return checked?.report?.versions ?? versionsOf(lab);
}
