import { errorSummary } from "../../base/text/error_output.ts";
import { allOf } from "../../base/text/plural.ts";
import { OUTPUT_ADVICE } from "../../custom_labs/cases/case_output.ts";
import type { Case, Compared, Exam, RunFailure } from "../exam.ts";
import {
  addRefusal,
  buildSettingsFields,
  type Capabilities,
  type FlagSettings,
  initialCapabilities,
  missingFlags,
  type Refusals,
  updateCapabilities,
} from "../executions/capabilities.ts";
import {
  type CaseOutputs,
  type GivenOutput,
  givenOutput,
  isDeclined,
  OUTPUT_NAMES,
} from "../executions/outputs.ts";
import { type CaseVerdict, decideCase, type ProgramTraits, UNKNOWN_TRAITS } from "./decide_case.ts";
import { countBadCases, decideExamStatus } from "./exam_status.ts";
import { adviseWithout, findUnusableFlags } from "./name_clashes.ts";
import { STOPPED_NOTE } from "./timeouts.ts";

/**
 * Running totals for a program's cases. They stay small, so a long suite can be decided in batches.
 */
export interface SuiteTally extends ProgramTraits {
  readonly compared: Compared;
  readonly firstRejection: RunFailure | null;
  /** How many cases produced a final state, and that state if it was always the same. */
  readonly states: number;
  readonly onlyState: GivenOutput | null;
  /** Whether the program refused an execution with --dump in a custom lab. */
  readonly refusedDumpFlag?: boolean;
  readonly refusals?: Refusals;
  /** Flags that the program may use for another purpose. */
  readonly unusableFlags?: readonly string[];
  /** Whether the suite stopped early because too many cases timed out. */
  readonly isStopped?: boolean;
}

export const EMPTY_TALLY: SuiteTally = {
  ...UNKNOWN_TRAITS,
  compared: { cases: 0, hash: 0, dump: 0, digests: 0, rejections: 0 },
  firstRejection: null,
  states: 0,
  onlyState: null,
};

/** Builds the initial tally from the outputs of the probes, before any case has been counted. */
export function createTally(
  { required, without }: FlagSettings,
  probeOutputs: readonly CaseOutputs[] = [],
): SuiteTally {
  const probeResults = probeOutputs.reduce(updateCapabilities, initialCapabilities({ without }));
  // Keep only the output capabilities. A scenario flag is reported as refused only if a counted
  // case uses it.
  const outputs = Object.entries(probeResults).filter(([name]) =>
    OUTPUT_NAMES.some((outputName) => outputName === name),
  );
  return {
    ...EMPTY_TALLY,
    required,
    without,
    probeResults,
    capabilities: Object.fromEntries(outputs),
  };
}

export function knownCapabilities({ probeResults, capabilities }: SuiteTally): Capabilities {
  return { ...probeResults, ...capabilities };
}

export interface SuiteVerdict {
  /** In the order of the cases. */
  readonly verdicts: readonly CaseVerdict[];
  readonly tally: SuiteTally;
}

/**
 * Decides each case, taking all the others into account. `before` is the tally of earlier batches.
 */
export function decideSuite(cases: readonly CaseOutputs[], before = EMPTY_TALLY): SuiteVerdict {
  const tally = cases.reduce(addCaseToTally, before);
  const verdicts = cases.map((caseOutputs) => decideCase(caseOutputs, tally));
  return {
    verdicts,
    tally: { ...tally, unusableFlags: findUnusableFlags(cases, verdicts, tally) },
  };
}

/**
 * Whether the program has yet to accept a valid input, without which its rejections prove nothing.
 */
export function needsValidInput({ firstRejection, acceptsInput }: SuiteTally): boolean {
  return firstRejection !== null && acceptsInput !== true;
}

function addCaseToTally(tally: SuiteTally, outputs: CaseOutputs): SuiteTally {
  const compared = { ...tally.compared };
  if (outputs.input === "invalid") {
    const failure = outputs.dump?.kind === "failed" ? outputs.dump.failure : null;
    if (failure?.kind !== "rejected") return tally;
    compared.rejections++;
    return { ...tally, compared, firstRejection: tally.firstRejection ?? failure };
  }
  compared.cases++;
  if (outputs.input === "valid") compared.has_inputs = true;
  if (outputs.hasUnusedDigests) compared.has_unused_digests = true;
  for (const name of OUTPUT_NAMES) if (givenOutput(outputs, name)) compared[name]++;
  const state = givenOutput(outputs, "dump") ?? givenOutput(outputs, "hash");
  const isSame = tally.states === 0 || state?.sha256 === tally.onlyState?.sha256;
  return {
    ...tally,
    compared,
    capabilities: updateCapabilities(tally.capabilities, outputs),
    refusals: addRefusal(tally.refusals, outputs),
    ...(outputs.input === "valid" && { acceptsInput: tally.acceptsInput || state !== undefined }),
    ...(outputs.assumesDumpFlag && isDeclined(outputs.dump) && { refusedDumpFlag: true }),
    ...(state && { states: tally.states + 1, onlyState: isSame ? state : null }),
  };
}

/** Builds the exam fields that say what was and wasn't compared, with any caveats. */
export function summarizeTally(
  tally: SuiteTally,
  large_run?: Compared["large_run"],
): Pick<Exam, "compared" | "lacks" | "refused_flags" | "required" | "without" | "notes"> {
  const compared: Compared = { ...(large_run && { large_run }), ...tally.compared };
  const notes = [noteOnSameOutput(tally), noteOnRejections(tally)].filter((note) => note !== null);
  if (tally.refusedDumpFlag && tally.states === 0) notes.push(OUTPUT_ADVICE);
  if (tally.unusableFlags?.length) notes.push(adviseWithout(tally.unusableFlags));
  if (tally.isStopped) notes.push(STOPPED_NOTE);
  return {
    compared,
    ...missingFlags(tally.capabilities, tally.without, tally.refusals),
    ...buildSettingsFields(tally),
    ...(notes.length > 0 && { notes }),
  };
}

/**
 * Warns if every case gave the same output. Programs that only print their usage would otherwise
 * appear to agree with each other.
 */
function noteOnSameOutput({ states, onlyState, compared: { cases } }: SuiteTally): string | null {
  if (states < 2 || onlyState === null) return null;
  const { text, sha256 } = onlyState;
  const which = states === cases ? allOf(cases, "cases") : `${states} of ${cases} cases`;
  const same = `${which} gave the same output`;
  if (text === undefined) return `${same}, with the SHA-256 ${sha256}`;
  return text === "" ? `${same}, which is empty` : `${same}, which begins ${JSON.stringify(text)}`;
}

function noteOnRejections({ firstRejection, acceptsInput }: SuiteTally): string | null {
  if (firstRejection === null || acceptsInput !== null) return null;
  const summary = errorSummary(firstRejection.stderr);
  const first = summary === "" ? "has no message on stderr" : `says: ${summary}`;
  return `no valid input was tested, so the program may reject everything. Its first rejection ${first}`;
}

/** Classifies the result of the large run. A program may refuse it; any other failure counts. */
export function classifyLargeRun(
  result: Pick<Case, "trouble" | "cross"> | null,
): NonNullable<Compared["large_run"]> {
  if (result === null) return "not-run";
  const { trouble, cross } = result;
  const failures = [trouble, ...(cross?.failures ?? []).map((failure) => failure.trouble)];
  const isRefused = failures.every((failure) => failure?.kind === "refused");
  return isRefused && !cross?.differences.length ? "refused" : "compared";
}

export type SuiteOutcome = "passed" | "failed" | "trouble";

/**
 * Decides a whole suite. `trouble` takes precedence over `failed`. An empty or unfinished suite
 * never passes.
 */
export function suiteOutcome(
  totals: Partial<Exam["totals"]> & { readonly stale_entries?: number },
  isUnfinished = false,
): SuiteOutcome {
  const { passed, trouble, known_failing, stale_entries } = totals;
  if (countBadCases({ totals }) > 0 || stale_entries) return trouble ? "trouble" : "failed";
  return (passed || known_failing) && !isUnfinished ? "passed" : "trouble";
}

const BY_SEVERITY: readonly SuiteOutcome[] = ["trouble", "failed"];

/** The combined outcome for all programs in an exam: `passed` if and only if each one passed. */
export function examOutcome(...exams: readonly Exam[]): SuiteOutcome {
  if (exams.some(({ missing_inputs }) => missing_inputs)) return "trouble";
  // A random run in which only one side fails is a mismatch, whatever became of its shrunk case.
  if (exams.some(({ random }) => random?.differed)) return "failed";
  // With --fail-fast, one program's failure leaves the others unfinished. Report that failure, not
  // the unfinished suites.
  const hasFailure = exams.some((exam) => countBadCases(exam) > 0);
  const outcomes = exams.map((exam) =>
    suiteOutcome(
      {
        ...exam.totals,
        // Random runs that agree don't become cases.
        passed: exam.random?.agreed ?? exam.totals.passed,
        stale_entries: exam.stale_entries.length,
      },
      hasFailure ? exam.interrupted !== undefined : decideExamStatus(exam) !== "passed",
    ),
  );
  return BY_SEVERITY.find((outcome) => outcomes.includes(outcome)) ?? "passed";
}
