import { isEncodingOrTransport, isSure } from "../cause.ts";
import type { RunDivergence } from "../explain/explain_schema.ts";
import { isExplained, type ReportSummary } from "../report_summary.ts";
import { FOUNDATIONS } from "../runs/event_cause_words.ts";
import type { BrokenInvariant } from "./broken_invariant.ts";
import type { Pattern, Patterns } from "./pattern.ts";

/** The findings that a log can lead with, in order of preference. An exam, a cross exam and `explain` share this table. */

export type LeadKind =
  | "nondeterminism"
  | "ignored-flag"
  | "odd-program"
  | "foundation"
  | "sure-cause"
  | "hash"
  | "catch-up"
  | "property"
  | "likely-cause"
  | "event"
  | "invariant"
  | "state";

/** The evidence for choosing a lead. A command omits the optional fields that it doesn't check. */
export interface LeadFacts {
  readonly isNondeterministic: boolean;
  readonly ignoresFlags: boolean;
  /** The causes, and the first wrong event or state. */
  readonly summary: ReportSummary;
  readonly patterns: Patterns;
  /** Whether one cause reproduces all output. */
  readonly hasOneCause?: boolean;
  /** Whether the causes come from the dump of the case that the log shows. */
  readonly hasOwnCause?: boolean;
  /** Whether the first divergence is in the random numbers or the order of delivery, or no run has begun. */
  readonly isBelowProtocol?: boolean | undefined;
  readonly broken?: BrokenInvariant | null;
  /** The name of the case with a wrong published hash that the log shows. */
  readonly publishedCase?: string | undefined;
  readonly cross?: Readonly<Record<"hasOddLead" | "hasDifferingLogs" | "hasSplit", boolean>>;
}

/** `observation` is the nondeterminism or the ignored flag. `also` and `runs` frame a finding from a second run. */
export type LeadPart =
  "observation" | "causes" | "pattern" | "divergence" | "broken" | "also" | "runs";

/** The parts of the short log. A case with a wrong published hash goes between the two lists. Other findings need --details. */
export type LeadLayout = Readonly<Record<"first" | "later", readonly LeadPart[]>>;

/**
 * Each command words the step itself. `fix`: the lead says what to check. `fix-first`: everything else depends on it.
 * `find-variation`: look for what changes between runs. `investigate`: give Assay more output, or search longer.
 */
export type LeadStep = "fix" | "fix-first" | "find-variation" | "investigate";

interface LeadRow {
  readonly kind: LeadKind;
  applies(facts: LeadFacts): boolean;
  /** Whether a later row says more, although this one applies. */
  yields?(facts: LeadFacts): boolean;
  prints(facts: LeadFacts): LeadLayout;
  next(facts: LeadFacts): LeadStep;
  /** False if the finding is a bug by any rules. Otherwise course/whose_rule.ts looks at the dumps and the cause. */
  readonly isExcusable: boolean;
}

const NOTHING: LeadLayout = { first: [], later: [] };
const DIVERGENCE: readonly LeadPart[] = ["also", "divergence", "runs"];

const LEADS: readonly LeadRow[] = [
  {
    kind: "nondeterminism",
    applies: ({ isNondeterministic }) => isNondeterministic,
    // Its only causes are those visible in a dump, such as unsorted keys, which explain the variation.
    prints: () => ({ first: ["observation", "causes"], later: ["broken"] }),
    next: () => "find-variation",
    isExcusable: false,
  },
  {
    kind: "ignored-flag",
    applies: ({ ignoresFlags }) => ignoresFlags,
    yields: ({ hasOneCause }) => hasOneCause === true,
    prints: () => ({ first: ["observation"], later: ["broken"] }),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "odd-program",
    applies: ({ cross }) => cross?.hasOddLead === true,
    // That program's plain exam has chosen a row too, which supplies the log and the step.
    prints: () => NOTHING,
    next: () => "investigate",
    isExcusable: false,
  },
  {
    kind: "foundation",
    // The course has other orders of delivery, so a wrong order only counts as an event.
    applies: ({ summary: { wrong } }) =>
      wrong?.is_foundation === true && wrong.section !== FOUNDATIONS.order,
    prints: () => ({ first: ["divergence"], later: ["pattern", "broken"] }),
    next: chooseOpenStep,
    isExcusable: true,
  },
  {
    kind: "sure-cause",
    applies: ({ summary: { causes } }) => causes[0] !== undefined && isSure(causes[0]),
    prints: () => ({ first: ["causes", "pattern"], later: ["broken"] }),
    next: chooseOpenStep,
    isExcusable: true,
  },
  {
    kind: "hash",
    applies: ({ patterns }) => patterns.hash !== undefined,
    prints: (facts) => layOutPattern(facts, isEncodingOrTransport(facts.summary)),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "catch-up",
    applies: ({ patterns }) => patterns["catch-up"] !== undefined,
    // A mutation would only lead away from the catch-up.
    prints: (facts) => layOutPattern(facts, facts.summary.causes[0]?.bug !== null),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "property",
    applies: ({ patterns }) => patterns.property !== undefined,
    // Even a mutation may say how a large number is misread.
    prints: (facts) => layOutPattern(facts, true),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "likely-cause",
    applies: ({ summary }) => summary.causes.length > 0,
    prints: layOutLikelyCause,
    next: chooseOpenStep,
    isExcusable: true,
  },
  {
    kind: "event",
    applies: ({ summary: { wrong }, cross }) =>
      cross?.hasDifferingLogs ?? (wrong !== null && hasRule(wrong)),
    prints: () => ({ first: [], later: [...DIVERGENCE, "broken"] }),
    next: chooseOpenStep,
    isExcusable: true,
  },
  {
    kind: "invariant",
    applies: ({ broken }) => broken != null,
    prints: (facts) => ({
      first: [],
      later: isStateOfBrokenRun(facts) ? ["broken", ...DIVERGENCE] : ["broken"],
    }),
    next: chooseOpenStep,
    isExcusable: false,
  },
  {
    kind: "state",
    applies: (facts) => facts.cross?.hasSplit ?? findWrongState(facts) !== null,
    prints: () => ({ first: [], later: DIVERGENCE }),
    next: chooseOpenStep,
    isExcusable: true,
  },
];

export interface Lead {
  /** null if Assay has only the first wrong byte or the hash of a case. */
  readonly kind: LeadKind | null;
  readonly layout: LeadLayout;
  /** The pattern that the layout prints, if any. */
  readonly pattern: Pattern | null;
  readonly next: LeadStep;
}

export function chooseLead(facts: LeadFacts): Lead {
  const row = LEADS.find(({ applies, yields }) => applies(facts) && !yields?.(facts));
  if (row === undefined)
    return { kind: null, layout: NOTHING, pattern: null, next: chooseOpenStep(facts) };
  const layout = row.prints(facts);
  const pattern = hasPart(layout, "pattern") ? findBestPattern(facts) : null;
  return { kind: row.kind, layout, pattern, next: row.next(facts) };
}

/** Whether any finding rules out the course as an excuse, even one that doesn't lead. */
export function hasInexcusableFinding(facts: LeadFacts): boolean {
  return LEADS.some(({ applies, isExcusable }) => !isExcusable && applies(facts));
}

/** Whether a lead is in the row `lowest`, or above it. */
export function ranksAtLeast(lead: LeadKind | null, lowest: LeadKind): boolean {
  const kinds = LEADS.map(({ kind }) => kind);
  return lead !== null && kinds.indexOf(lead) <= kinds.indexOf(lowest);
}

export function hasPart({ first, later }: LeadLayout, part: LeadPart): boolean {
  return first.includes(part) || later.includes(part);
}

function findBestPattern(facts: LeadFacts): Pattern | null {
  const patterns: { readonly [Kind in LeadKind]?: Pattern | undefined } = facts.patterns;
  return LEADS.flatMap(({ kind }) => patterns[kind] ?? [])[0] ?? null;
}

/** The step after a lead that may leave questions open. More runs or events wouldn't say more than a pattern does. */
function chooseOpenStep(facts: LeadFacts): LeadStep {
  if (findBestPattern(facts) !== null) return "fix";
  return facts.isBelowProtocol ? "fix-first" : "investigate";
}

/** An uncertain cause follows a pattern only if it is relevant, and reproduces all output. */
function layOutPattern(facts: LeadFacts, isCauseRelevant: boolean): LeadLayout {
  const hasCauses = isCauseRelevant && isExplained(facts.summary);
  const hasState = findBestPattern(facts)?.needsDivergence && findWrongState(facts) !== null;
  return {
    first: hasCauses ? ["pattern", "causes"] : ["pattern"],
    later: hasState ? ["divergence", "broken"] : ["broken"],
  };
}

function layOutLikelyCause(facts: LeadFacts): LeadLayout {
  const { summary, publishedCase, hasOwnCause } = facts;
  const state = findWrongState(facts);
  // A cause of all output reproduces that state too, so it isn't worth a second run.
  const isOtherRun =
    publishedCase !== undefined && isExplained(summary) && state?.case !== publishedCase;
  const hasState = state !== null && !isEncodingOrTransport(summary) && !isOtherRun;
  const rest: LeadPart[] = hasState ? ["divergence", "runs", "broken"] : ["broken"];
  // Without the published hashes, only shorter runs speak for a partial cause.
  const finding = summary.causes[0]?.findings[0];
  return finding?.gives === "part" && !finding.gives_published && !hasOwnCause
    ? { first: [], later: ["also", "causes", ...rest] }
    : { first: ["causes"], later: ["also", ...rest] };
}

/** A wrong event, or a wrong state whose rule is quoted because correct events or the bytes leave no other suspect. */
function hasRule({ section, rule, state_only }: RunDivergence): boolean {
  return section !== null || (rule !== null && state_only === undefined);
}

/** The first wrong state, unless it is a final dump, which would only repeat the first line of a case. */
function findWrongState({ summary: { wrong } }: LeadFacts): RunDivergence | null {
  return wrong === null || wrong.section !== null || wrong.is_final ? null : wrong;
}

/** Whether the first wrong state is in the run that breaks the invariant. */
function isStateOfBrokenRun(facts: LeadFacts): boolean {
  const state = findWrongState(facts);
  if (state === null) return false;
  const { broken } = facts;
  return state.shorter_runs ? state.command === broken?.command : state.case === broken?.case;
}
