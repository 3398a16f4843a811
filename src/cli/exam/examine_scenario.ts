import { Problem } from "../../base/errors.ts";
import { HASH_OF_NOTHING } from "../../base/hash_text.ts";
import { LIMITS } from "../../base/limits.ts";
import { plural } from "../../base/text/plural.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { type Versions, versionsOf } from "../../labs/version.ts";
import type { Case, Trouble } from "../../report/exam/exam.ts";
import type { Report } from "../../report/schema.ts";
import { programLines } from "../../report/words/local_commands.ts";
import { type CommandLine, timeoutOf } from "../options.ts";
import { type Judge, stateOracleOf } from "../oracles/oracles.ts";
import { Listings } from "../program/listings.ts";
import { type PrintedHash, readPrintedHash } from "../program/printed_hash.ts";
import { runProgram, type TimedProgram } from "../program/program.ts";
import { badOutput } from "../program/program_feed.ts";
import { OracleError } from "../usage.ts";
import type { SuiteCase } from "./cases.ts";
import { type Examiner, examineCase, joinedNotes, withDiagnosis } from "./examine.ts";

/** How a program is run and judged in a simulated lab. */
export interface Examination extends TimedProgram {
  readonly judge: Judge;
  /** Compares listings of cases whose dump is right; missing if they aren't to be compared. */
  readonly listings?: Listings;
}

/** How a command line says to run and judge a program. */
export function examinationOf(line: CommandLine, program: string, judge: Judge): Examination {
  const timed = { program, timeoutMilliseconds: timeoutOf(line) };
  return { ...timed, judge, listings: new Listings(timed, stateOracleOf(line.text("endpoint"))) };
}

export function examinerOf(exam: Examination): Examiner<SuiteCase> {
  return {
    async run({ scenario, stated_sha256, is_large }) {
      const command = commandOf(exam.program, scenario);
      const answer = await ask(is_large ? hurried(exam) : exam, scenario);
      if ("trouble" in answer) return { command, trouble: answer.trouble };
      return {
        command,
        report: ofProgram(answer.report, command),
        note: joinedNotes(answer.note, noteOnStatedHash(answer.report, stated_sha256)),
        dump: answer.dump,
        async compareDigests() {
          const compared = is_large ? undefined : await exam.listings?.compare(scenario);
          const shown = compared?.fault === undefined ? command : `${command} --digests`;
          return { check: null, note: null, ...compared, command: shown };
        },
      };
    },
    async diagnose({ scenario }, { command, report, dump }) {
      const judged =
        dump === null
          ? await exam.judge.onHash(scenario, report.actual.sha256, "bugs")
          : await exam.judge.onDump(scenario, dump, "bugs");
      return ofProgram(judged, command);
    },
  };
}

/** Shortens the time for the large run, which a slow program may skip. */
function hurried(exam: Examination): Examination {
  const most = 1000 * LIMITS.large_run_seconds;
  return { ...exam, timeoutMilliseconds: Math.min(exam.timeoutMilliseconds, most) };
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

/** A note if the suite file gives a hash other than the right one; else null. */
function noteOnStatedHash({ expected, actual }: Report, stated: string | undefined): string | null {
  if (stated === undefined || stated === expected.sha256) return null;
  const which = stated === actual.sha256 ? "the program's hash" : `another hash, ${stated}`;
  return `the suite's file has ${which}; the right one is ${expected.sha256}`;
}

/** Replaces the contract's example in a report with the program's own command line. */
export function ofProgram(report: Report, command: string): Report {
  return { ...report, reproduce: { ...report.reproduce, ...programLines(command, report.after) } };
}

/** The program's command line for a scenario. */
export function commandOf(program: string, scenario: Scenario): string {
  return `${program} ${scenario.flags}`;
}

type Answer =
  | { readonly report: Report; readonly note: string | null; readonly dump: Uint8Array | null }
  | { readonly trouble: Trouble };

/** Asks for the hash first, as the contract prescribes, and for the dump only if the hash is wrong, to find the first wrong field. */
async function ask(exam: Examination, scenario: Scenario): Promise<Answer> {
  const { judge } = exam;
  const { flags } = scenario;
  const printed = await runProgram(exam, flags);
  if (printed.kind === "trouble") return printed;
  try {
    const read = await readPrintedHash(scenario, printed.stdout);
    if (read.kind === "bad-output") {
      const message = await misprinted(judge, scenario, read);
      return { trouble: badOutput(message, printed.stderr) };
    }
    const hash = read.sha256;
    const byHash = await judge.onHash(scenario, hash, "place");
    if (byHash.verdict === "match") return { report: byHash, note: null, dump: null };

    const dumped = await runProgram(exam, `${flags} --dump`);
    if (dumped.kind === "trouble") {
      const note = `the wrong field is unknown: with --dump, ${dumped.trouble.message}`;
      return { report: byHash, note, dump: null };
    }
    const report = await judge.onDump(scenario, dumped.stdout, "place");
    if (report.actual.sha256 === hash) return { report, note: null, dump: dumped.stdout };
    const message =
      hash === HASH_OF_NOTHING
        ? `the program printed the hash of 0 bytes, but its --dump has ${plural(dumped.stdout.length, "byte")}`
        : `the program printed the hash ${hash}, but its --dump has ${report.actual.sha256}: a hash of something else, or a program that is not deterministic`;
    return { trouble: badOutput(message, dumped.stderr) };
  } catch (error) {
    if (!(error instanceof OracleError || error instanceof Problem)) throw error;
    const { message } = error;
    return {
      trouble: { kind: "oracle", message: `the oracle gave no report: ${message}`, stderr: "" },
    };
  }
}

/** Says what is wrong with output that isn't a plain hash, and whether the hash in it is right all the same. */
async function misprinted(
  judge: Judge,
  scenario: Scenario,
  { message, meant }: Exclude<PrintedHash, { kind: "hash" }>,
): Promise<string> {
  if (meant === null) return message;
  const { verdict } = await judge.onHash(scenario, meant.sha256, "place");
  const what = meant.as === "dump" ? "the dump" : "the hash itself";
  return `${message}; ${what} is ${verdict === "match" ? "right" : "wrong"}`;
}

/** The versions with which the cases were judged. An oracle over HTTP may have other versions than this one. */
export async function versionsBehind(
  cases: readonly Pick<Case, "report">[],
  lab: Lab,
): Promise<Versions> {
  const judged = cases.find(({ report }) => report !== null);
  return judged?.report?.versions ?? versionsOf(lab);
}
