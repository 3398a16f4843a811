import { isEncodingOrTransport, isSure } from "../../report/cause.ts";
import type { RunDivergence } from "../../report/divergence_schema.ts";
import { isExplained, isWrongFromStart, type ReportSummary } from "../../report/report_summary.ts";
import { FOUNDATIONS } from "../../report/runs/event_cause_messages.ts";
import type { InvariantFinding } from "./broken_invariant.ts";
import type { Pattern, Patterns } from "./pattern.ts";

/**
 * Chooses the lead: the main finding of a log. `LEADS` lists the candidates in order of preference.
 * Exams, cross exams and `explain` all use this table.
 */

export type LeadKind =
  | "nondeterminism"
  | "ignored-flag"
  | "odd-program"
  | "dump"
  | "foundation"
  | "sure-cause"
  | "hash"
  | "catch-up"
  | "replication"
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
  readonly hasOneCause?: boolean;
  /** Whether the case that the log shows has stopped changing at a heal. */
  readonly isStuckAtHeal?: boolean;
  /** Whether the causes come from the dump of the case that the log shows. */
  readonly hasCaseCause?: boolean;
  /**
   * Whether the first divergence is in the random numbers, in the delivery order, or before the run
   * begins.
   */
  readonly isBelowProtocol?: boolean | undefined;
  readonly broken?: InvariantFinding | null;
  /** The name of the case that the log shows, if it is published or a random example. */
  readonly publishedOrExample?: string | undefined;
  /** Whether that case is a random example. */
  readonly hasExample?: boolean | undefined;
  readonly cross?: Readonly<Record<"hasOddLead" | "hasDifferingLogs" | "hasSplit", boolean>>;
}

/**
 * A section of the log. `observation` reports nondeterminism or an ignored flag. For a finding from
 * a second run, `also` introduces it and `runs` gives its commands.
 */
export type LeadPart =
  "observation" | "causes" | "pattern" | "divergence" | "broken" | "also" | "runs";

/**
 * The parts of the short log, in order. A case with a wrong published hash is printed between
 * `first` and `later`. Other findings are shown only with --details.
 */
export type LeadLayout = Readonly<Record<"first" | "later", readonly LeadPart[]>>;

/**
 * The kind of next step to suggest. Each command supplies its own wording.
 * - `fix`: the lead already says what to check.
 * - `fix-first`: fix the lead before anything else, since all other output depends on it.
 * - `find-variation`: look for what changes between runs.
 * - `investigate`: give Assay more output, or search longer.
 */
export type LeadStep = "fix" | "fix-first" | "find-variation" | "investigate";

interface LeadRow {
  readonly kind: LeadKind;
  applies(facts: LeadFacts): boolean;
  /** Whether to skip this row even though it applies, because a later row is more useful. */
  yields?(facts: LeadFacts): boolean;
  arrange(facts: LeadFacts): LeadLayout;
  next(facts: LeadFacts): LeadStep;
  /**
   * False if the finding is a bug under both Assay's rules and the course's. Otherwise
   * `mayFollowCourse` decides from the dumps and the cause.
   */
  readonly isExcusable: boolean;
}

const EMPTY_LAYOUT: LeadLayout = { first: [], later: [] };
const DIVERGENCE_PARTS: readonly LeadPart[] = ["also", "divergence", "runs"];

const LEADS: readonly LeadRow[] = [
  {
    kind: "nondeterminism",
    applies: ({ isNondeterministic }) => isNondeterministic,
    // The only causes kept are those visible in a dump, such as unsorted keys. They explain why the
    // output varies.
    arrange: () => ({ first: ["observation", "causes"], later: ["broken"] }),
    next: () => "find-variation",
    isExcusable: false,
  },
  {
    kind: "ignored-flag",
    applies: ({ ignoresFlags }) => ignoresFlags,
    yields: ({ hasOneCause }) => hasOneCause === true,
    arrange: () => ({ first: ["observation"], later: ["broken"] }),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "odd-program",
    applies: ({ cross }) => cross?.hasOddLead === true,
    // The odd program's own answer supplies the layout and the next step.
    arrange: () => EMPTY_LAYOUT,
    next: () => "investigate",
    isExcusable: false,
  },
  {
    kind: "dump",
    applies: ({ patterns }) => patterns.dump !== undefined,
    arrange: ({ summary: { causes } }) => ({
      first: causes.some(({ kind }) => kind === "protocol") ? ["pattern"] : ["pattern", "causes"],
      later: ["broken"],
    }),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "foundation",
    // Exclude a wrong delivery order, because the course's order differs too. It ranks as `event`.
    applies: ({ summary: { divergence } }) =>
      divergence?.is_foundation === true && divergence.section !== FOUNDATIONS.order,
    arrange: () => ({ first: ["divergence"], later: ["pattern", "broken"] }),
    next: chooseDefaultStep,
    isExcusable: true,
  },
  {
    kind: "sure-cause",
    applies: ({ summary: { causes } }) => causes[0] !== undefined && isSure(causes[0]),
    arrange: () => ({ first: ["causes", "pattern"], later: ["broken"] }),
    next: chooseDefaultStep,
    isExcusable: true,
  },
  {
    kind: "hash",
    applies: ({ patterns }) => patterns.hash !== undefined,
    arrange: (facts) => layOutPattern(facts, isEncodingOrTransport(facts.summary)),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "catch-up",
    applies: ({ patterns, isStuckAtHeal = false }) =>
      isStuckAtHeal || patterns["catch-up"] !== undefined,
    // Show the cause too: a bug elsewhere, such as a wrong quorum, may fail only these cases.
    arrange: (facts) => layOutPattern(facts, true),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "replication",
    applies: ({ patterns }) => patterns.replication !== undefined,
    arrange: (facts) => layOutPattern(facts, true),
    next: () => "fix",
    // The course specifies a follower's snapshot only after a heal.
    isExcusable: true,
  },
  {
    kind: "property",
    applies: ({ patterns }) => patterns.property !== undefined,
    // Show mutations too, since one may reveal how a large number is misread.
    arrange: (facts) => layOutPattern(facts, true),
    next: () => "fix",
    isExcusable: false,
  },
  {
    kind: "likely-cause",
    applies: ({ summary }) => summary.causes.length > 0,
    yields: (facts) => facts.summary.isAmbiguous === true && hasWrongEvent(facts),
    arrange: layOutLikelyCause,
    next: chooseDefaultStep,
    isExcusable: true,
  },
  {
    kind: "event",
    applies: hasWrongEvent,
    arrange: () => ({ first: [], later: [...DIVERGENCE_PARTS, "broken"] }),
    next: chooseDefaultStep,
    isExcusable: true,
  },
  {
    kind: "invariant",
    applies: ({ broken }) => broken != null,
    arrange: (facts) => ({
      first: [],
      later:
        isStateOfBrokenRun(facts) ||
        needsWrongStep(facts) ||
        isWrongFromStart(findWrongState(facts))
          ? ["broken", ...DIVERGENCE_PARTS]
          : ["broken"],
    }),
    next: chooseDefaultStep,
    isExcusable: false,
  },
  {
    kind: "state",
    applies: (facts) => facts.cross?.hasSplit ?? findWrongState(facts) !== null,
    arrange: () => ({ first: [], later: DIVERGENCE_PARTS }),
    next: chooseDefaultStep,
    isExcusable: true,
  },
];

export interface Lead {
  /** null if Assay has only the first wrong byte or the hash of a case. */
  readonly kind: LeadKind | null;
  readonly layout: LeadLayout;
  readonly pattern: Pattern | null;
  readonly next: LeadStep;
}

export function chooseLead(facts: LeadFacts): Lead {
  const row = LEADS.find(({ applies, yields }) => applies(facts) && !yields?.(facts));
  if (row === undefined)
    return { kind: null, layout: EMPTY_LAYOUT, pattern: null, next: chooseDefaultStep(facts) };
  const layout = row.arrange(facts);
  const pattern = hasPart(layout, "pattern") ? findBestPattern(facts) : null;
  return { kind: row.kind, layout, pattern, next: row.next(facts) };
}

/** Whether any finding, lead or not, is a bug under the course's rules too. */
export function hasInexcusableFinding(facts: LeadFacts): boolean {
  return LEADS.some(({ applies, isExcusable }) => !isExcusable && applies(facts));
}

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

/**
 * Chooses the next step for a lead that may be inconclusive. If there is a pattern, it already says
 * what to fix, and more runs or events wouldn't help.
 */
function chooseDefaultStep(facts: LeadFacts): LeadStep {
  if (findBestPattern(facts) !== null) return "fix";
  return facts.isBelowProtocol ? "fix-first" : "investigate";
}

/** Puts the pattern first, then an uncertain cause if it is relevant and reproduces all output. */
function layOutPattern(facts: LeadFacts, isCauseRelevant: boolean): LeadLayout {
  const hasCauses = isCauseRelevant && isExplained(facts.summary);
  const hasState = findBestPattern(facts)?.needsDivergence && findWrongState(facts) !== null;
  return {
    first: hasCauses ? ["pattern", "causes"] : ["pattern"],
    later: hasState ? ["divergence", "broken"] : ["broken"],
  };
}

function layOutLikelyCause(facts: LeadFacts): LeadLayout {
  const { summary, publishedOrExample, hasCaseCause } = facts;
  const state = findWrongState(facts);
  // A cause that reproduces all output explains the wrong state too, so don't show a second run.
  const isOtherRun =
    publishedOrExample !== undefined && isExplained(summary) && state?.case !== publishedOrExample;
  const hasState =
    state !== null && !isEncodingOrTransport(summary) && (!isOtherRun || needsWrongStep(facts));
  const rest: LeadPart[] = hasState ? ["divergence", "runs", "broken"] : ["broken"];
  // A partial cause that doesn't reproduce the published hashes is supported only by shorter runs,
  // so print it after the failed case.
  const finding = summary.causes[0]?.findings[0];
  return finding?.gives === "part" && !finding.gives_published && !hasCaseCause
    ? { first: [], later: ["also", "causes", ...rest] }
    : { first: ["causes"], later: ["also", ...rest] };
}

/** A random example that has only a hash shows no step, so the log keeps that of another run. */
function needsWrongStep(facts: LeadFacts): boolean {
  return facts.hasExample === true && findWrongState(facts)?.shorter_runs !== undefined;
}

function hasWrongEvent({ summary: { divergence }, cross }: LeadFacts): boolean {
  return cross?.hasDifferingLogs ?? (divergence !== null && hasRule(divergence));
}

/**
 * Whether the divergence points to a specific rule. A wrong event always does. A wrong state does
 * if the correct events or the bytes eliminate every other rule.
 */
function hasRule({ section, rule, state_only }: RunDivergence): boolean {
  return section !== null || (rule !== null && state_only === undefined);
}

/** Returns the first wrong state, unless it is a final dump, which the case already reports. */
function findWrongState({ summary: { divergence } }: LeadFacts): RunDivergence | null {
  return divergence === null || divergence.section !== null || divergence.is_final
    ? null
    : divergence;
}

function isStateOfBrokenRun(facts: LeadFacts): boolean {
  const state = findWrongState(facts);
  if (state === null) return false;
  const { broken } = facts;
  return state.shorter_runs ? state.command === broken?.command : state.case === broken?.case;
}
