import { chooseFilesFinding } from "../../report/dump/verdict_text.ts";
import type { Report } from "../../report/schema.ts";
import { unmaskedOf } from "../../report/unmasked.ts";
import { isDigestsFailure } from "../case_facts.ts";
import type { Case, Cross, RunFailure } from "../exam.ts";
import { contradictsKnownResult } from "./known_results.ts";

/**
 * Says how each program did in a case, which is what a known-failing list is checked against. A
 * cross exam has no expected output, so some of its programs stand in for it.
 */

/** Takes the place of a field if only the digests differ. No path is spelled like this. */
export const DIGESTS_FIELD = "(digests)";

export interface Standing {
  /**
   * `unknown`: the case didn't run or has no verdict. `stand-in`: the program supplies the expected
   * output for the others in a failed case, so it can't be said to pass or fail.
   */
  readonly kind: "passed" | "failed" | "unknown" | "stand-in";
  /** The names of the first differing field, the preferred one first. Empty if it is unknown. */
  readonly fields: readonly string[];
  /** Further names: the path that the report shows, such as `line[3].hp`, or `(rejected)`. */
  readonly shownFields: readonly string[];
  /** Those of these names that reports mask, and that a list therefore mustn't get. */
  readonly maskedFields?: readonly string[];
  /** Whether a final state differs, but there was no dump to compare. */
  readonly lacksDump?: boolean;
  /** How the program crashed, such as `(SIGSEGV)`. Only an entry with this very field covers it. */
  readonly crash?: string;
  /** Whether the failure depends on earlier cases in a stream. */
  readonly isStreamOnly?: boolean;
}

/** Describes a known-failing list's entries for one case. */
export interface Claims {
  /** Whether an entry has no program prefix, and so lists every program. */
  readonly hasPlainEntry: boolean;
  isListed(program: string): boolean;
  /** Whether one of the program's entries allows this failure. */
  allows(program: string, standing: Standing): boolean;
  /** Whether unlisted programs may be added, so that only one group of them has to stand in. */
  readonly mayGrow: boolean;
}

const PASSED: Standing = { kind: "passed", fields: [], shownFields: [] };
const UNKNOWN: Standing = { kind: "unknown", fields: [], shownFields: [] };
const STREAM_ONLY: Standing = { ...UNKNOWN, isStreamOnly: true };

/**
 * The names of a report's first wrong field. In a binary format such as CBOR, these are the path
 * that the verdict shows, and the offset. A rebuilt dump doesn't count, because an exam rebuilds
 * only one case.
 */
export function firstFieldNames(report: Report | null): string[] {
  const { recognised_by, differences, faults } = report?.files ?? {};
  const isPathShown = recognised_by !== undefined && !faults?.some(({ is_limit }) => !is_limit);
  const names = [isPathShown ? differences?.[0]?.path : "", report?.first_divergence?.field];
  return names.flatMap((name) => name || []);
}

/** The whole path in a report's verdict, unless {@link firstFieldNames} already has it. */
export function shownFieldNames(report: Report | null): string[] {
  const first = report?.files && report.first_divergence;
  const path = first && chooseFilesFinding(report, first)?.field;
  return path && !firstFieldNames(report).includes(path) ? [path] : [];
}

/** A program's standing against the expected output. */
export function standingOf(result: Case | null): Standing {
  if (result === null) return UNKNOWN;
  if (result.is_stream_only) return STREAM_ONLY;
  const { outcome, report, trouble } = result;
  if (outcome === "passed" || outcome === "unexpectedly-passed") return PASSED;
  if (trouble !== null) return standingOfFailure(trouble);
  const standing = standingOfReport(report);
  return isDigestsFailure(result) ? { ...standing, shownFields: [DIGESTS_FIELD] } : standing;
}

/** The standing of a program that failed with this report. */
export function standingOfReport(report: Report | null): Standing {
  const lacksDump =
    report !== null && report.verdict !== "match" && report.actual.size_bytes === null;
  const fields = firstFieldNames(unmaskedOf(report));
  const shownFields = shownFieldNames(unmaskedOf(report));
  const printed = [...firstFieldNames(report), ...shownFieldNames(report)];
  const maskedFields = [...fields, ...shownFields].filter((name) => !printed.includes(name));
  return { kind: "failed", fields, shownFields, maskedFields, lacksDump };
}

/** Whether an entry's FIELD is a {@link Standing.crash}. */
export function isCrashField(field: string): boolean {
  return /^\(.+\)$/.test(field) && ![DIGESTS_FIELD, "(accepted)", "(rejected)"].includes(field);
}

/** A run failure that no entry can pin has no verdict, so it is never listed or excused. */
function standingOfFailure({ kind, crash }: RunFailure): Standing {
  if (kind === "rejected" || kind === "accepted")
    return { kind: "failed", fields: [], shownFields: [`(${kind})`] };
  const name = kind === "timed-out" ? "timeout" : kind === "crashed" && crash;
  return name ? { kind: "failed", fields: [], shownFields: [], crash: `(${name})` } : UNKNOWN;
}

/**
 * The standings in a cross exam's case, in the order of `programs`. Unless the case has an answer,
 * the unlisted programs stand in for the expected output. If there are none, the group of agreeing
 * programs that best fits the list does. Only a program that doesn't fail on its own can stand in.
 */
export function findCrossStandings(
  result: Case & { readonly cross: Cross },
  programs: readonly string[],
  claims: Claims,
): Standing[] {
  if (result.outcome === "passed") return programs.map(() => PASSED);
  if (result.is_stream_only) return programs.map(() => STREAM_ONLY);
  const { failures = [], differences, baseline } = result.cross;
  if (failures.some(({ trouble }) => standingOfFailure(trouble) === UNKNOWN))
    return programs.map(() => UNKNOWN);
  const peers = new Peers(result.cross, programs);
  if (baseline?.is_answer) {
    return programs.map((name) => {
      const wrong = differences.find((difference) => difference.name === name);
      return wrong ? standingOfReport(wrong.report) : peers.standingAgainst(name, []);
    });
  }
  const eligible = programs.filter((name) => !peers.failsAlone(name));

  const allUnlisted = eligible.filter((name) => !claims.isListed(name));
  const unlisted = claims.mayGrow ? peers.findLikeliestGroup(allUnlisted) : allUnlisted;
  if (unlisted.length > 0) {
    // Within a tolerance, two programs may agree with the unlisted ones but not with each other.
    // Both then fail, because the case can't pass until one of them changes.
    const near = eligible.filter((name) => unlisted.every((other) => peers.agree(name, other)));
    return programs.map((name) =>
      peers.standingAgainst(name, near.includes(name) ? near : unlisted),
    );
  }

  const countContradicted = (group: readonly string[]): number =>
    programs.filter((name) => {
      const standing = peers.standingAgainst(name, group);
      return standing.kind === "failed" && !claims.allows(name, standing);
    }).length;
  const groups = peers.findGroups(eligible);
  // An entry without a program must not be satisfied by blaming the majority.
  const [group = programs] = groups
    .filter(({ length }) => !claims.hasPlainEntry || length === groups[0]?.length)
    .toSorted((a, b) => countContradicted(a) - countContradicted(b));
  return programs.map((name) =>
    eligible.includes(name) && group.includes(name)
      ? { ...peers.standingAgainst(name, programs), kind: "stand-in" }
      : peers.standingAgainst(name, group),
  );
}

/** Answers questions about pairs of programs in one case of a cross exam. */
class Peers {
  private readonly cross: Cross;
  /** The programs that produced an output to compare. */
  private readonly compared: readonly string[];

  constructor(cross: Cross, programs: readonly string[]) {
    this.cross = cross;
    this.compared = programs.filter((name) => cross.groups.some((group) => group.includes(name)));
  }

  /** Whether a program fails whatever the others print. A broken invariant counts against all. */
  failsAlone(name: string): boolean {
    const { own_failures = [], invariants = {} } = this.cross;
    return (
      !this.compared.includes(name) ||
      own_failures.some((failure) => failure.name === name) ||
      contradictsKnownResult(this.cross, name) ||
      "fails_case" in invariants
    );
  }

  agree(a: string, b: string): boolean {
    const { groups, also_agree } = this.cross;
    return [...groups, ...also_agree].some((group) => group.includes(a) && group.includes(b));
  }

  /**
   * Lists the groups of agreeing programs that no other program can join, largest first. Unlike
   * `cross.groups`, they may overlap, and don't depend on the order of the programs.
   */
  findGroups(names: readonly string[]): string[][] {
    const isWithin = (part: readonly string[], whole: readonly string[]) =>
      part.every((name) => whole.includes(name));
    let groups: string[][] = [];
    for (const name of names) {
      const joined = groups.map((group) => group.filter((other) => this.agree(name, other)));
      groups = [...groups, ...[...joined, []].map((group) => [...group, name])]
        .sort((a, b) => b.length - a.length)
        .filter((group, i, all) => !all.slice(0, i).some((larger) => isWithin(group, larger)));
    }
    return groups;
  }

  /** The group that matches the lab's own output, or else the largest. */
  findLikeliestGroup(names: readonly string[]): string[] {
    const groups = this.findGroups(names);
    const isExpected = (name: string) => this.cross.baseline?.agreeing.includes(name);
    return groups.find((group) => group.some(isExpected)) ?? groups[0] ?? [];
  }

  standingAgainst(name: string, others: readonly string[]): Standing {
    const failure = this.cross.failures?.find((candidate) => candidate.name === name);
    if (failure !== undefined) return standingOfFailure(failure.trouble);
    const differing = others.filter(
      (other) => this.compared.includes(other) && !this.agree(name, other),
    );
    if (differing.length === 0 && !this.failsAlone(name)) return PASSED;
    // Either dump can supply the field's name, because a report may show the pair either way round.
    const listPairs = (pairs: Cross["first_fields"]) => [
      ...differing.map((other) => pairBetween(pairs, other, name)),
      ...differing.map((other) => pairBetween(pairs, name, other)),
    ];
    const [firstPairs, shownPairs] = [
      listPairs(this.cross.first_fields),
      listPairs(this.cross.shown_fields),
    ];
    const fields = firstPairs.flatMap((pair) => unmaskedOf(pair).fields);
    const shown = shownPairs.map((pair) => unmaskedOf(pair).fields);
    if (!this.failsAlone(name) && shown.every((names) => names.includes(DIGESTS_FIELD)))
      return { kind: "failed", fields, shownFields: [DIGESTS_FIELD] };
    const shownFields = shown.flat().filter((field) => field !== DIGESTS_FIELD);
    const hasOtherState = differing.some((other) => this.hashOf(other) !== this.hashOf(name));
    const printed = [...firstPairs, ...shownPairs].flatMap((pair) => pair.fields);
    const maskedFields = [...fields, ...shownFields].filter((field) => !printed.includes(field));
    const lacksDump = hasOtherState && fields.length === 0;
    return { kind: "failed", fields, shownFields, maskedFields, lacksDump };
  }

  private hashOf(name: string): string | undefined {
    return this.cross.outputs?.find((output) => output.name === name)?.sha256;
  }
}

function pairBetween(pairs: Cross["first_fields"], from: string, name: string) {
  return (
    pairs?.find((pair) => pair.from === from && pair.name === name) ?? { fields: [] as string[] }
  );
}
