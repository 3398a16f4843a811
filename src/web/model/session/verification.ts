import type { Subject } from "../../../report/links/page_url.ts";
import type { ScenarioGuess } from "../../../report/runs/scenario_messages.ts";
import type { Report } from "../../../report/schema.ts";
import type {
  ExplainResult,
  JobError,
  RunLogFile,
  RunLogReport,
  VerifyResult,
} from "../../engine/protocol.ts";
import { jobKey, type Need } from "./jobs.ts";

/** Checks in a built-in lab. Each has two jobs, so that the verdict shows while causes are sought. */

export interface Verification extends Omit<ExplainResult, "report" | "sides"> {
  readonly verified: VerifyResult | null;
  readonly error: JobError | null;
  /** Whether the search for causes is still running. */
  readonly isDiagnosing: boolean;
}

export const NO_VERIFICATION: Verification = {
  verified: null,
  otherMatches: [],
  dumpSetNote: null,
  error: null,
  isDiagnosing: false,
};

interface DumpCheck {
  readonly subject: Subject;
  /** A dump, or a hash. */
  readonly submitted: { readonly id: string; readonly bytes: Uint8Array } | string;
  /** The oracle's URL, for commands and links; null on localhost. */
  readonly origin: string | null;
  /** The same program's results in other scenarios. */
  readonly beside?: string | null;
  readonly diagnoses?: boolean;
  /** Set if the scenario is a guess. The report questions it unless it `isAccepted`. */
  readonly guess?: (ScenarioGuess & { readonly isAccepted: boolean }) | null;
}

export function checkDump(
  need: Need,
  { subject, submitted, origin, beside = null, diagnoses = true, guess = null }: DumpCheck,
): Verification {
  const isHash = typeof submitted === "string";
  const submission = { dump: isHash ? null : submitted.bytes, sha256: isHash ? submitted : null };
  const input = { subject, submission, origin };
  const inputs = [subject, isHash ? submitted : submitted.id, guess];
  const marked = async <R extends { readonly report: Report }>(pending: Promise<R>): Promise<R> => {
    if (guess === null) return pending;
    const [result, { withAcceptedGuess, withGuess }] = await Promise.all([
      pending,
      import("../../../report/dump/guessed_report.ts"),
    ]);
    const mark = guess.isAccepted ? withAcceptedGuess : withGuess;
    return { ...result, report: mark(result.report, guess) };
  };
  const { result: verified, error } = need({
    key: jobKey("verify", ...inputs),
    run: (engine) => marked(engine("verify", input)),
  });
  if (verified === null || !diagnoses || verified.report.verdict === "match") {
    return { ...NO_VERIFICATION, verified, error };
  }
  const explained = need({
    key: jobKey("explain", ...inputs, beside),
    run: (engine) => marked(engine("explain", { ...input, beside })),
  });
  if (explained.error !== null) return { ...NO_VERIFICATION, error: explained.error };
  if (explained.result === null) return { ...NO_VERIFICATION, verified, isDiagnosing: true };
  const { report, sides, ...extras } = explained.result;
  const complete = { ...verified, report, sides: sides ?? verified.sides };
  return { ...NO_VERIFICATION, ...extras, verified: complete };
}

export interface RunLogCheck {
  readonly reported: RunLogReport | null;
  /** Whether the report would confirm a guess of its run; null until there is a report. */
  readonly confirmsGuess: boolean | null;
  readonly isDiagnosing: boolean;
  readonly error: JobError | null;
}

export const NO_LOG_CHECK: RunLogCheck = {
  reported: null,
  confirmsGuess: null,
  isDiagnosing: false,
  error: null,
};

/** Checks digests or an event log. */
export function checkRunLog(
  need: Need,
  subject: Subject,
  { id, of, runLog }: RunLogFile & { readonly id: string },
): RunLogCheck {
  const check = (diagnoses: boolean) =>
    need({
      key: jobKey(of, subject, id, diagnoses),
      async run(engine) {
        const [reported, { confirmsGuess }] = await Promise.all([
          engine(of, { subject, runLog, diagnoses }),
          import("../../../report/dump/confirm_guess.ts"),
        ]);
        const { verdict, answer } = reported;
        return { reported, confirmsGuess: confirmsGuess({ verdict, causes: answer.causes }) };
      },
    });
  const first = check(false);
  if (first.result === null || first.result.reported.tick === null) {
    return { ...NO_LOG_CHECK, ...first.result, error: first.error };
  }
  const { result, isPending, error } = check(true);
  return { ...(result ?? first.result), isDiagnosing: isPending, error };
}
