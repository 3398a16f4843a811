import { defaultSubject, isSameRun, type Subject } from "../../../report/links/page_url.ts";
import { jobKey, type Need } from "./jobs.ts";
import type { Site } from "./site.ts";
import {
  type DumpInSet,
  followsRun,
  isStatedRun,
  type UserSubmission,
  type VerifyInputs,
} from "./verify_inputs.ts";

/** The results of the dumps that were dropped together. */
export interface SetResults {
  readonly dumps: readonly DumpInSet[];
  /** The run that all were checked against; null if each has its own scenario. */
  readonly checkedAs: Subject | null;
}

interface DerivedSet {
  /** The submission, with the set's open file as its content. */
  readonly submission: UserSubmission | null;
  /** Null if there is no set, or until it has been checked. */
  readonly results: SetResults | null;
  /** Whether it takes the results to know which file is open. */
  readonly isPending?: boolean;
  /** Why the set, or the event log that should be open, isn't shown. */
  readonly notice?: string | null;
}

const LOST_SET =
  "This page no longer has the other files that came with this one. Drop them again.";
const ONE_OF_SET =
  "Your run applies only to this file. To see the others, choose the scenario in its name again.";

/** Derives a set's results. `subject` is the session's run; null while that is unfinished. */
export function deriveSet(
  { run, submission }: VerifyInputs,
  subject: Subject | null,
  site: Site,
  need: Need,
): DerivedSet {
  const set = submission?.set;
  if (!set) return { submission, results: null, notice: submission?.setId ? LOST_SET : null };
  const inOneRun = { ...submission, beside: null };
  if (!followsRun(set, run)) {
    const dumps = set.recognised ?? [];
    const name = submission.content.kind === "file" && submission.content.file.name;
    const open = dumps.find((dump) => dump.name === name || dump.events?.name === name);
    const isOwnRun = open && isSameRun(subject, defaultSubject(open.lab, open.scenario));
    // The results for each dump's own scenario could contradict the open file's verdict.
    if (isStatedRun(run) && !isOwnRun)
      return { submission: inOneRun, results: null, notice: ONE_OF_SET };
    return { submission, results: { dumps, checkedAs: null } };
  }
  if (subject === null) return { submission: inOneRun, results: null };
  const { result: results, isPending } = need({
    key: jobKey("set", set.id, subject),
    run: async (engine) => (await import("./readers.ts")).checkSet(set, subject, site, engine),
  });
  if (!submission.opensFirstWrong) return { submission: inOneRun, results };
  if (results === null) return { submission: inOneRun, results, isPending };
  const { file, notice } = results.first;
  return { submission: { ...inOneRun, content: { kind: "file", file } }, results, notice };
}
