import type { CaseEvidence, Evidence } from "../../diagnose/evidence.ts";
import { type Diagnosis, isReproducing } from "../../diagnose/findings.ts";
import { type AskedProgram, foretelling } from "../../explain/foretelling.ts";
import { scoreOf } from "../../judge/judge_suite.ts";
import type { Lab } from "../../labs/lab.ts";
import { LIMITS } from "../../limits.ts";
import { concludedCases, conclusionOf } from "../../report/exam/conclusion.ts";
import type { Case, Exam, Score } from "../../report/exam/exam.ts";
import { examOf } from "../../report/exam/exam_of.ts";
import { scoreDocument, verdictsOf } from "../../report/exam/score.ts";
import { plural } from "../../report/words/plural.ts";
import { suiteSha256 } from "../../version.ts";
import type { Interruption } from "../interruption.ts";
import { LOCAL_BUDGET } from "../oracles/explain_oracle.ts";
import { ProgramObserver } from "../program/program_observer.ts";
import { notice } from "../usage.ts";
import { namedSuite, type SuiteCase } from "./cases.ts";
import { differingRunsIn, type Examination, lackedFlags, versionsBehind } from "./examine.ts";
import { Faults, type WrongRun } from "./faults.ts";

interface Asked {
  readonly lab: Lab;
  /** As given to `--suite`. */
  readonly suite: string;
  readonly selected: readonly SuiteCase[];
  /** Runs last, if the program passes all others; null if the lab has none. */
  readonly large: SuiteCase | null;
  readonly jobs: number;
  readonly interruption: Interruption;
}

/**
 * Builds the exam of one program. Looks for a common cause of its failures, and may run the program on new scenarios for that.
 */
export async function concludedExam(
  { lab, suite, selected: asked, large, jobs, interruption }: Asked,
  examination: Examination,
  cases: readonly Case[],
  { stale, artifact }: { readonly stale: readonly string[]; readonly artifact: string | null },
): Promise<Exam> {
  const { program } = examination;
  const ofLarge = cases.find(({ name }) => name === large?.name);
  const selected = large === null || ofLarge === undefined ? asked : [...asked, large];
  const versions = await versionsBehind(cases, lab);
  const score = await scoreOfExam(lab, suite, cases);
  const isLargeRunWrong = ofLarge !== undefined && ofLarge.outcome !== "passed";
  const seen = evidenceOfExam(lab, isLargeRunWrong ? selected : asked, cases);
  const examined = { lab, examination, selected, cases, seen, jobs, interruption };
  const found = await causeOfFailures(examined);
  const facts = { program, lab: lab.id, suite, versions };
  return examOf(facts, concludedCases(cases, found.conclusion), stale, {
    score,
    ...found,
    artifact,
    not_run: selected.length - cases.length,
  });
}

/** The known bugs that the exam rules out; null for a suite file, as nobody has measured what it catches. */
async function scoreOfExam(lab: Lab, name: string, cases: readonly Case[]): Promise<Score | null> {
  const suite = namedSuite(lab, name);
  if (suite === null) return null;
  const score = scoreOf(suite, lab.bugs, verdictsOf(lab.id, suite, cases));
  return scoreDocument(score, await suiteSha256(suite));
}

/** No new scenario begins after this time, so that slow programs don't delay the exam. */
const SECONDS = 120;
const SECONDS_FOR_FAULTS = 20;
/** Scenarios in which the program took longer aren't run again to see what goes wrong first. */
const LONGEST_SECONDS = 10;

interface Examined {
  readonly lab: Lab;
  readonly examination: Examination;
  readonly selected: readonly SuiteCase[];
  readonly cases: readonly Case[];
  /** What the cases say of the program. */
  readonly seen: Evidence;
  readonly jobs: number;
  readonly interruption: Interruption;
}

/** Looks for a common cause of all failures, and for what goes wrong first. May run the program again, and on new scenarios. */
export async function causeOfFailures({
  lab,
  examination,
  selected,
  cases,
  seen,
  jobs,
  interruption,
}: Examined): Promise<Pick<Exam, "conclusion" | "lacks" | "differing_runs">> {
  const { program, timeoutMilliseconds } = examination;
  const random = await differingRunsIn(examination, selected, cases);
  const lacks = await lackedFlags(examination, selected, cases);
  if (random !== null) return { conclusion: null, lacks, differing_runs: random };
  let end = Number.POSITIVE_INFINITY;
  const giveSeconds = (seconds: number): void => {
    end = performance.now() + 1000 * seconds;
  };
  const isOver = (): boolean => interruption.isOver || performance.now() > end;
  const observer = new ProgramObserver(program, timeoutMilliseconds, lacks.length > 0, isOver);
  const asked: AskedProgram = {
    isOver,
    async observe(scenarios) {
      if (end === Number.POSITIVE_INFINITY) giveSeconds(SECONDS);
      const fresh = scenarios.filter(({ listed }) => listed === null).length;
      if (fresh > 1) notice(`assay exam: tests the cause on ${plural(fresh, "new scenario")}`);
      const known = observer.observations.length;
      await observer.observe(scenarios, jobs);
      return observer.observations.slice(known).filter(({ sha256 }) => sha256 !== null);
    },
  };
  // The cause must explain everything that the exam has seen, give the program's events, and predict new scenarios.
  const options = { ...LOCAL_BUDGET, pace: interruption.pace };
  const diagnosis = await interruption.unlessOver(() => foretelling(seen, asked, options));
  if (diagnosis === null && interruption.isOver) return { conclusion: null, lacks };
  giveSeconds(SECONDS_FOR_FAULTS);
  const faults = new Faults(examination, observer.lacks);
  if (!isKnownBug(diagnosis)) {
    const wrong = wrongRunsIn(examination, selected, cases);
    await faults.look(wrong, { jobs, mayGoOn: () => !isOver(), onNew: () => {} });
  }
  return { conclusion: conclusionOf(lab, cases, diagnosis, faults.known[0]), lacks };
}

/** The failed runs with what the exam has seen of them, so that they needn't run again. */
function wrongRunsIn(
  { listings }: Examination,
  selected: readonly SuiteCase[],
  cases: readonly Case[],
): WrongRun[] {
  const scenarios = new Map(selected.map(({ name, scenario }) => [name, scenario]));
  return cases.flatMap(({ name, outcome, seconds, report, listing }) => {
    const scenario = scenarios.get(name);
    const isFailure = outcome === "failed" || outcome === "known-failing";
    const isShort = (seconds ?? 0) < LONGEST_SECONDS;
    if (scenario === undefined || scenario.steps === 0 || !isFailure || !isShort) return [];
    const firstWrongStep = async () => {
      // The diagnosis has already asked for a listing.
      const isAsked = listing !== undefined || (report !== null && report.diagnosis !== null);
      const check = isAsked ? listing : (await listings?.compare(scenario))?.check;
      return check?.first_step ?? null;
    };
    return [{ scenario, firstWrongStep, report }];
  });
}

/** Whether one known bug, and nothing else, explains everything. Its fix then says more than what goes wrong first. */
function isKnownBug(diagnosis: Diagnosis | null): boolean {
  const [first] = diagnosis?.findings ?? [];
  const isGiven = first !== undefined && isReproducing(first);
  return isGiven && first.bugs.length > 0 && diagnosis?.shared.classes === 1;
}

/**
 * Collects what an exam has seen of a program: all cases with an answer, passed or failed. Of very many, it takes the failed ones
 * first and leaves out the rest.
 */
export function evidenceOfExam(
  lab: Lab,
  selected: readonly SuiteCase[],
  cases: readonly Case[],
): Evidence {
  const scenarios = new Map(selected.map(({ name, scenario }) => [name, scenario]));
  const rank = ({ outcome }: Case): number => (outcome === "passed" ? 1 : 0);
  const first = cases.toSorted((a, b) => rank(a) - rank(b)).slice(0, LIMITS.evidence_cases);
  return {
    lab,
    cases: first.flatMap(({ name, report, listing }): CaseEvidence[] => {
      const scenario = scenarios.get(name);
      if (scenario === undefined || report === null) return [];
      return [
        {
          scenario,
          final: { sha256: report.actual.sha256, agrees: report.verdict === "match" },
          listing: listing
            ? { sha256: listing.actual_sha256, agrees: listing.verdict === "match" }
            : null,
          states: [],
        },
      ];
    }),
  };
}
