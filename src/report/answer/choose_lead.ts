import { isEncodingOrTransport, isSure } from "../cause.ts";
import type { Case } from "../exam/exam.ts";
import type { RunDivergence } from "../explain/explain_schema.ts";
import { isExplained, type ReportSummary } from "../report_summary.ts";
import { FOUNDATIONS } from "../runs/event_cause_words.ts";
import type { BrokenInvariant } from "./broken_invariant.ts";
import type { Pattern } from "./pattern.ts";

/** Chooses the one finding that the short log leads with. */

/**
 * In order of preference. `certain`: a wrong generator, an ignored flag, or a nondeterministic program. `pattern`: what the failing
 * cases share, such as a large seed. It yields to a cause that is found or proven.
 */
export type LeadKind = "certain" | "pattern" | "cause" | "event" | "invariant" | "state";

export interface Candidates {
  readonly hasObservation: boolean;
  readonly pattern: Pattern | null;
  readonly summary: ReportSummary;
  readonly broken: BrokenInvariant | null;
  /** The case with a wrong published hash that the log shows. */
  readonly published: Case | undefined;
}

export interface Lead {
  /** null if Assay has only the first divergence of a case. */
  readonly kind: LeadKind | null;
  /** Which parts of the summary the short log has. The others need --details. */
  readonly hasCauses: boolean;
  readonly hasDivergence: boolean;
}

export function chooseLead(candidates: Candidates): Lead {
  const { hasObservation, pattern, summary, broken, published } = candidates;
  const { causes, wrong } = summary;
  // Beside nondeterminism there is only a cause that the dump shows, such as unsorted keys. That is its source.
  if (hasObservation) return { kind: "certain", hasCauses: true, hasDivergence: false };
  if (wrong !== null && isCertain(wrong))
    return { kind: "certain", hasCauses: false, hasDivergence: true };
  const state = wrong !== null && wrong.section === null && !isOnlyFinalDump(wrong) ? wrong : null;
  const [cause] = causes;
  if (pattern !== null && !(cause && isSure(cause))) {
    const hasDivergence = pattern.needsDivergence === true && state !== null;
    return { kind: "pattern", hasCauses: mayFollowPattern(summary, pattern), hasDivergence };
  }
  if (cause !== undefined) {
    // A cause of all output reproduces that state too, so it isn't worth a second run.
    const isOtherRun =
      published !== undefined && isExplained(summary) && state?.case !== published.name;
    const isSettled = isSure(cause) || isEncodingOrTransport(summary);
    return {
      kind: "cause",
      hasCauses: true,
      hasDivergence: state !== null && !isSettled && !isOtherRun,
    };
  }
  const only = (kind: LeadKind | null, hasDivergence: boolean) => ({
    kind,
    hasCauses: false,
    hasDivergence,
  });
  if (wrong !== null && hasRule(wrong)) return only("event", true);
  // The state stays if it is where that very run turns wrong.
  if (broken !== null) return only("invariant", state !== null && isOfRun(state, broken));
  return state === null ? only(null, false) : only("state", true);
}

/** Whether an uncertain cause is worth its lines below a pattern. It must reproduce all output. */
function mayFollowPattern(summary: ReportSummary, { kind }: Pattern): boolean {
  if (!isExplained(summary)) return false;
  if (kind === "hash") return isEncodingOrTransport(summary);
  // A mutation would only lead away from the catch-up. Beside a large number, it may say how that is misread.
  return kind === "property" || summary.causes[0]?.bug !== null;
}

/** Whether it holds by any rules: the random numbers are wrong, or no run has begun. The course has other orders of delivery. */
function isCertain({ is_foundation, section }: RunDivergence): boolean {
  return is_foundation && section !== FOUNDATIONS.order;
}

/** A wrong event, or a wrong state whose rule is quoted because correct events or the bytes leave no other suspect. */
function hasRule({ section, rule, state_only }: RunDivergence): boolean {
  return section !== null || (rule !== null && state_only === undefined);
}

/** Such a divergence only repeats the first line of a case. */
function isOnlyFinalDump({ command, rule, shorter_runs }: RunDivergence): boolean {
  return rule === null && shorter_runs === undefined && command.endsWith(" --dump");
}

function isOfRun(state: RunDivergence, broken: BrokenInvariant): boolean {
  return state.shorter_runs ? state.command === broken.command : state.case === broken.case;
}
