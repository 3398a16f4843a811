import { LIMITS } from "../../base/limits.ts";
import { checkProgram, withFirstFailureEffects } from "../../diagnose/check/check_program.ts";
import { scoreOf } from "../../diagnose/check/check_suite.ts";
import {
  diagnoseAndConfirm,
  type RunnableProgram,
} from "../../diagnose/explain/diagnose_and_confirm.ts";
import { isKnownBug, isReproducing } from "../../diagnose/findings.ts";
import {
  type CaseEvidence,
  coversAllSuites,
  type Evidence,
} from "../../diagnose/program/evidence.ts";
import type { WrongRun } from "../../front_door/divergence_finder.ts";
import type { HashedScenario } from "../../front_door/verdict/missing_flags.ts";
import { findIgnoredFlags, findRefusedFlags } from "../../front_door/verdict/missing_flags.ts";
import { mayBeUninitialised } from "../../front_door/verdict/perturbation.ts";
import type { Lab, Scenario } from "../../labs/lab.ts";
import { suiteSha256 } from "../../labs/version.ts";
import { conclusionOf, isFailure } from "../../report/exam/conclusion.ts";
import type { Case, Conclusion, Exam, Score } from "../../report/exam/exam.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import type { Interruption } from "../interruption.ts";
import { jobsOf, labOf, type OptionName, readCommandLine } from "../options.ts";
import { LOCAL_BUDGET } from "../oracles/explain_oracle.ts";
import { checkerOf } from "../oracles/oracles.ts";
import { checkOutputs } from "../output.ts";
import { findDifferingDigests, findDifferingHashes } from "../program/differing_runs.ts";
import { ProgramObserver } from "../program/program_observer.ts";
import { findUninitialisedMemoryIn } from "../program/uninitialised_memory.ts";
import type { Invocation } from "../usage.ts";
import { defaultSuite, largeCaseOf, namedSuite, type SuiteCase, suiteCases } from "./cases.ts";
import { DivergenceSearch } from "./divergence_search.ts";
import type { ExamFindings, ExaminedCase, ExaminedLab } from "./examine.ts";
import {
  commandOf,
  type Examination,
  examinationOf,
  examinerOf,
  oracleVersions,
} from "./examine_scenario.ts";
import { ProofProgress } from "./proof_progress.ts";

/** Parses the command line of an exam in a simulated lab. `optionNames` are the options that the command accepts. */
export async function simulatedExam(
  call: Invocation,
  optionNames: readonly OptionName[],
): Promise<ExaminedLab<SuiteCase>> {
  const line = readCommandLine(call, optionNames, { repeated: ["program"] });
  checkOutputs(line);
  const lab = await labOf(line);
  const suite = line.text("suite") ?? defaultSuite(lab, line.text("scenario"));
  return {
    line,
    id: lab.id,
    suite,
    cases: suiteCases(lab, suite),
    large: lab.large && (suite === "thorough" ? largeCaseOf(lab) : null),
    commandOf: (program, { scenario }) => commandOf(program, scenario),
    crossLab: async () =>
      (await import("../cross/cross_simulated.ts")).simulatedCrossLab(lab, line),
    async examinersOf(programs) {
      const checker = await checkerOf(line);
      return programs.map((program) => {
        const examination = examinationOf(line, program, checker);
        return {
          ...examinerOf(examination),
          conclude: (results, interruption) =>
            concludeExam({ lab, suite, examination, jobs: jobsOf(line), interruption }, results),
        };
      });
    },
  };
}

interface ExamContext {
  readonly lab: Lab;
  /** As given to `--suite`. */
  readonly suite: string;
  readonly examination: Examination;
  readonly jobs: number;
  readonly interruption: Interruption;
}

type Results = readonly ExaminedCase<SuiteCase>[];

/** Summarises one program's results: the bugs that they rule out, and a common cause of the failures. */
export async function concludeExam(context: ExamContext, results: Results): Promise<ExamFindings> {
  const { lab, suite, examination } = context;
  const cases = results.map(({ result }) => result);
  const versions = await oracleVersions(cases, lab);
  const score = await scoreOfExam(lab, suite, cases);
  const nondeterminism = await differingRunsIn(context, results);
  // The suite's tally misses refusals in failed cases, because only their diagnosis runs --digests.
  const hasDigests = cases.some(({ listing }) => listing !== undefined);
  const lacks = !hasDigests && examination.digestChecker?.wasRefused ? ["--digests"] : [];
  const refused = scenariosOf(results, ({ trouble }) => trouble?.kind === "refused");
  const accepted = scenariosOf(results, ({ trouble }) => trouble?.kind !== "refused");
  const found = { versions, score, lacks, ...findRefusedFlags(lab, refused, accepted) };
  if (nondeterminism !== null) return { ...found, differing_runs: nondeterminism };
  const ignored = await findIgnoredFlags(lab, hashesIn(results));
  if (ignored.ignored_flags === undefined)
    return { ...found, conclusion: await findCommonCause(context, results, lacks) };
  // A first wrong event, or a mutation with the same effect, would only lead away from the flag.
  const all = await checkProgram(evidenceOfExam(lab, results));
  const diagnosis = all === null || isKnownBug(all) ? all : { ...all, findings: [], next: null };
  return { ...found, ...ignored, conclusion: conclusionOf(lab, cases, diagnosis) };
}

function hashesIn(results: Results): HashedScenario[] {
  return results.flatMap(({ one: { scenario }, result: { report } }) =>
    report === null
      ? []
      : { scenario, sha256: report.actual.sha256, isExpected: report.verdict === "match" },
  );
}

/** The known bugs that the exam rules out; null for a suite file, as nobody has measured what it catches. */
async function scoreOfExam(lab: Lab, name: string, cases: readonly Case[]): Promise<Score | null> {
  const suite = namedSuite(lab, name);
  if (suite === null) return null;
  const score = scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases));
  return scoreDocument(score, await suiteSha256(suite));
}

/** No new scenario begins after this time, so that slow programs don't delay the exam. */
const DIAGNOSIS_SECONDS = 120;
const DIVERGENCE_SEARCH_SECONDS = 20;
/** Slower scenarios aren't rerun to find their first divergence. */
const MAX_RERUN_SECONDS = 10;

/** Looks for a common cause of all failures, and for the first divergence. May rerun the program, also on new scenarios. */
async function findCommonCause(
  { lab, examination, jobs, interruption }: ExamContext,
  results: Results,
  lacks: readonly string[],
): Promise<Conclusion | null> {
  let end = Number.POSITIVE_INFINITY;
  const resetDeadline = (seconds: number): void => {
    end = examination.effort.now() + 1000 * seconds;
  };
  const isOver = (): boolean => interruption.isOver || examination.effort.now() > end;
  let observer = new ProgramObserver(examination, lacks.length > 0, isOver);
  const progress = new ProofProgress(lab);
  const program: RunnableProgram = {
    isOver,
    async observe(scenarios) {
      // If the printed hashes don't belong to the dumps, more of them would wrongly rule out the real cause.
      if (results.some(({ result }) => result.dump_fault === "other-hash")) return [];
      if (end === Number.POSITIVE_INFINITY) resetDeadline(DIAGNOSIS_SECONDS);
      const known = observer.observations.length;
      await progress.observe(observer, scenarios, jobs);
      return observer.observations.slice(known).filter(({ sha256 }) => sha256 !== null);
    },
  };
  // The cause must explain everything that the exam has seen, give the program's events, and predict new scenarios.
  const options = { ...LOCAL_BUDGET, runContext: interruption.runContext, memory: new WeakMap() };
  const seen = evidenceOfExam(lab, results);
  const diagnose = (evidence: Evidence) =>
    interruption.unlessInterrupted(async () => {
      const found = await diagnoseAndConfirm(evidence, program, options, progress);
      if (interruption.isOver) return found;
      return found && withFirstFailureEffects(evidence, found, interruption.runContext);
    });
  let diagnosis = await diagnose(seen);
  if (diagnosis === null && interruption.isOver) return null;
  resetDeadline(DIVERGENCE_SEARCH_SECONDS);
  const finder = new DivergenceSearch(examination, observer.lacks);
  if (!isKnownBug(diagnosis)) {
    const wrong = wrongRunsIn(examination, results);
    await finder.search(wrong, { jobs, shouldContinue: () => !isOver() });
  }
  // Only event logs show the values of timer constants, so the first diagnosis couldn't try them.
  const { timer_fits } = finder;
  const isSettled = coversAllSuites(seen) && diagnosis?.findings.some(isReproducing);
  if (timer_fits.length > 0 && !isSettled) {
    observer = observer.fork();
    resetDeadline(DIAGNOSIS_SECONDS);
    diagnosis = (await diagnose({ ...seen, timer_fits })) ?? diagnosis;
  }
  const cases = results.map(({ result }) => result);
  return conclusionOf(lab, cases, diagnosis, finder.divergences[0]);
}

/** The failed runs with their known results, so that they needn't run again. */
function wrongRunsIn({ digestChecker }: Examination, results: Results): WrongRun[] {
  return results.flatMap(({ one: { scenario }, result: { outcome, seconds, report, listing } }) => {
    const isShort = (seconds ?? 0) < MAX_RERUN_SECONDS;
    if (scenario.steps === 0 || !isFailure(outcome) || !isShort) return [];
    const firstWrongStep = async () => {
      // For a diagnosed case, --digests has already been tried.
      const isAsked = listing !== undefined || (report !== null && report.diagnosis !== null);
      const check = isAsked ? listing : (await digestChecker?.compare(scenario))?.check;
      return check?.first_step ?? null;
    };
    return [{ scenario, firstWrongStep, report }];
  });
}

/** Collects the hashes of all cases with a report, passed or failed. Takes at most `LIMITS.evidence_cases`, failures first. */
function evidenceOfExam(lab: Lab, results: Results): Evidence {
  const rank = ({ result }: ExaminedCase<SuiteCase>): number =>
    result.outcome === "passed" ? 1 : 0;
  const first = results.toSorted((a, b) => rank(a) - rank(b)).slice(0, LIMITS.evidence_cases);
  const cases = first.flatMap(({ one, result: { outcome, report, listing } }): CaseEvidence[] => {
    if (report === null || (one.is_large && outcome === "passed")) return [];
    const final = { sha256: report.actual.sha256, agrees: report.verdict === "match" };
    const listed = listing && {
      sha256: listing.actual_sha256,
      agrees: listing.verdict === "match",
    };
    return [{ scenario: one.scenario, final, digestsHash: listed ?? null, states: [] }];
  });
  return { lab, cases };
}

/** Checks whether a failed scenario's digests or hash change between runs. If so, no simulated bug explains the failures. */
async function differingRunsIn(
  { examination, interruption }: ExamContext,
  results: Results,
): Promise<Exam["differing_runs"] | null> {
  const [shortest] = scenariosOf(
    results,
    (one) => one.listing !== undefined && isFailure(one.outcome),
  );
  if (interruption.isOver) return null;
  const [suspect] = scenariosOf(results, mayBeUninitialised);
  const uninitialised = suspect && (await findUninitialisedMemoryIn(examination, suspect));
  if (uninitialised) return uninitialised;
  const differing = shortest && (await findDifferingDigests(examination, shortest));
  if (differing) return differing;
  // A dump that matches the printed hash already shows that two runs agree. Of the other scenarios, the longest is the least likely
  // to agree by chance.
  const unconfirmed = scenariosOf(results, ({ dump_fault }) => dump_fault !== undefined).at(-1);
  return unconfirmed === undefined ? null : findDifferingHashes(examination, unconfirmed);
}

/** The scenarios of some results, the shortest first. */
function scenariosOf(results: Results, isWanted: (result: Case) => boolean): Scenario[] {
  const wanted = results.filter(({ result }) => isWanted(result)).map(({ one }) => one.scenario);
  return wanted.toSorted((a, b) => a.steps - b.steps);
}
