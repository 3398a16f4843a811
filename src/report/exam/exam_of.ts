import type { Report } from "../schema.ts";
import type { Case, Exam, Outcome } from "./exam.ts";

/** The exam that `cases` make: the same facts, with their totals. */
export function examOf(
  facts: Pick<Exam, "program" | "lab" | "suite" | "versions" | "assay">,
  cases: readonly Case[],
  staleEntries: readonly string[] = [],
  {
    score = null,
    conclusion = null,
    artifact = null,
    not_run = 0,
    lacks = [],
    differing_runs,
    folder,
  }: Partial<
    Pick<
      Exam,
      "score" | "conclusion" | "artifact" | "not_run" | "lacks" | "differing_runs" | "folder"
    >
  > = {},
): Exam {
  const count = (outcome: Outcome): number => cases.filter((one) => one.outcome === outcome).length;
  const { program, lab, suite, versions, assay } = facts;
  return {
    program,
    lab,
    suite,
    cases: [...cases],
    totals: {
      passed: count("passed"),
      failed: count("failed"),
      trouble: count("trouble"),
      known_failing: count("known-failing"),
      unexpectedly_passed: count("unexpectedly-passed"),
    },
    not_run,
    stale_entries: [...staleEntries],
    score,
    conclusion,
    ...(differing_runs && { differing_runs }),
    ...(folder && { folder }),
    lacks,
    ...(assay && { assay }),
    artifact,
    versions,
  };
}

/** A single report as an exam of one case, so that every format can render it. */
export function examOfReport(
  report: Report,
  name: string,
  command: string,
  artifact: string | null = null,
): Exam {
  const outcome = report.verdict === "match" ? "passed" : "failed";
  const one = { name, outcome, command, report, trouble: null, note: null, seconds: null } as const;
  const { lab, versions } = report;
  return examOf({ program: "", lab, suite: "one submission", versions }, [one], [], { artifact });
}
