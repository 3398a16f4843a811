import { useEffect, useMemo, useState } from "preact/hooks";
import type { Subject } from "../../../report/page_url.ts";
import { cancelJobs, type EngineError, runJob } from "../../engine/client.ts";
import type {
  ExplainResult,
  JobError,
  RunLogFile,
  RunLogReport,
  VerifyResult,
} from "../../engine/protocol.ts";
import { IS_LOCAL } from "../parts/copy.tsx";
import type { DumpFile } from "../parts/props.ts";

interface Verification extends Omit<ExplainResult, "report" | "sides"> {
  readonly verified: VerifyResult | null;
  readonly error: JobError | null;
  /** Whether the search for causes is still running. */
  readonly isDiagnosing: boolean;
}

const NO_VERIFICATION: Verification = {
  verified: null,
  otherMatches: [],
  dumpSetNote: null,
  error: null,
  isDiagnosing: false,
};

/** Like useState, but resets as soon as a dependency changes, so no render shows a stale result. */
export function useResettingState<T>(
  initial: T,
  dependencies: readonly unknown[],
): [T, (answer: T) => void] {
  const asked = useMemo(() => ({}), dependencies);
  const [stored, setStored] = useState({ asked, answer: initial });
  return [
    stored.asked === asked ? stored.answer : initial,
    (answer) => setStored({ asked, answer }),
  ];
}

/**
 * Verifies the submission whenever it or the subject changes, then diagnoses a mismatch if
 * `diagnoses` is set. `beside` lists the same program's results in other scenarios.
 */
export function useVerification(
  subject: Subject,
  held: DumpFile | null,
  sha256: string | null,
  beside: string | null = null,
  diagnoses = true,
): Verification {
  const dump = held?.dump ?? null;
  const [progress, setProgress] = useResettingState(NO_VERIFICATION, [
    subject,
    dump,
    sha256,
    beside,
    diagnoses,
  ]);
  useEffect(() => {
    if (dump === null && sha256 === null) return;
    let isCurrent = true;
    const show = (next: Partial<Verification>) => {
      if (isCurrent) setProgress({ ...NO_VERIFICATION, ...next });
    };
    const verify = async () => {
      const input = {
        subject,
        submission: { dump, sha256 },
        origin: IS_LOCAL ? null : location.origin,
      };
      const verified = await runJob("verify", input);
      const isDiagnosing = diagnoses && verified.report.verdict !== "match";
      show({ verified, isDiagnosing });
      if (!isCurrent || !isDiagnosing) return;
      const { report, sides, ...extras } = await runJob("explain", { ...input, beside });
      show({ verified: { ...verified, report, sides: sides ?? verified.sides }, ...extras });
    };
    verify().catch((error: EngineError) => show({ error: error.error }));
    return () => {
      isCurrent = false;
      cancelJobs();
    };
  }, [subject, dump, sha256, beside, diagnoses]);
  return progress;
}

interface RunLogState {
  readonly reported: RunLogReport | null;
  readonly isDiagnosing: boolean;
  readonly error: JobError | null;
}

/** Checks digests or an event log when the file or subject changes, and diagnoses a mismatch. */
export function useRunLogCheck(subject: Subject, held: RunLogFile | null): RunLogState {
  const dependencies = [subject, held];
  const [reported, setReported] = useResettingState<RunLogReport | null>(null, dependencies);
  const [isDiagnosing, setDiagnosing] = useResettingState(false, dependencies);
  const [error, setError] = useResettingState<JobError | null>(null, dependencies);
  useEffect(() => {
    let isCurrent = true;
    const compare = async ({ of, runLog }: RunLogFile) => {
      const input = { subject, runLog };
      const first = await runJob(of, { ...input, diagnoses: false });
      if (isCurrent) setReported(first);
      if (isCurrent) setDiagnosing(true);
      if (!isCurrent || first.tick === null) return;
      const diagnosed = await runJob(of, { ...input, diagnoses: true });
      if (isCurrent) setReported(diagnosed);
    };
    if (held !== null) {
      compare(held)
        .catch((error: EngineError) => isCurrent && setError(error.error))
        .finally(() => isCurrent && setDiagnosing(false));
    }
    return () => {
      isCurrent = false;
      if (held !== null) cancelJobs();
    };
  }, [subject, held]);
  return { reported, isDiagnosing, error };
}
