import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import {
  areDigestsComparable,
  compareDigests,
  describeStepMismatch,
} from "../../custom_labs/golden/digest_list.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import type { Report } from "../../report/schema.ts";
import { unmaskedOf, withUnmasked } from "../../report/unmasked.ts";
import type { Case, Cross } from "../exam.ts";
import { type CaseOutputs, givenOutput, type Output } from "../executions/outputs.ts";
import { type CaseVerdict, decideCase, type ProgramTraits } from "../verdict/decide_case.ts";
import { DIGESTS_FIELD, firstFieldNames, shownFieldNames } from "../verdict/standing.ts";
import { crossCase } from "./cross_case.ts";
import { groupByAnswer, groupOutputs, type PairDifference } from "./group_outputs.ts";

/** Decides a case in which programs are compared with each other. */

export interface PeerOutputs {
  readonly name: string;
  readonly outputs: CaseOutputs;
  readonly digests: DigestList | null;
  readonly emptyDigests?: Output | undefined;
  readonly traits: ProgramTraits;
}

export type DecidedPeer<P extends PeerOutputs> = P & {
  readonly verdict: CaseVerdict;
  /** The printed hash, or else the dump's hash. */
  readonly sha256: string;
};

export type Baseline = NonNullable<Cross["baseline"]> & {
  /** With `is_answer`, the report on each wrong program. */
  readonly mismatches?: ReadonlyMap<string, Report>;
};

/** A lab supplies these facts and comparisons for one case. */
export interface CrossRules<P extends PeerOutputs> extends Pick<Cross, "flags" | "must_reject"> {
  readonly name: string;
  readonly stepName: string;
  /** Whether a contract says how to compute digests. If not, two programs may do it differently. */
  readonly hasSpecifiedDigests: boolean;
  /** Whether to find `first_fields`, which compares every pair again if any programs differ. */
  readonly needsFields?: boolean;
  /** Compares the final states; null if no difference counts. */
  compare(a: DecidedPeer<P>, b: DecidedPeer<P>): Promise<PairDifference | null>;
  /** Finds the programs that match the lab's dump and digests, for known_results.ts. */
  baselineOf(peers: readonly DecidedPeer<P>[]): Promise<Baseline | undefined>;
  commandOf(peer: DecidedPeer<P>): string;
  digestsCommandOf(peer: DecidedPeer<P>): string;
}

export interface CrossVerdict {
  readonly result: Case;
  /** Whether two programs compute digests differently, so that they couldn't be compared. */
  readonly hasOtherDigests: boolean;
}

/**
 * A case passes if no program fails individually, and each gives its answer. If it has no answer,
 * every pair of programs must agree instead.
 */
export async function decideCross<P extends PeerOutputs>(
  peers: readonly P[],
  rules: CrossRules<P>,
): Promise<CrossVerdict> {
  const hasSteps = peers.some(({ digests }) => digests !== null);
  const decided = peers.map((peer) => decidePeer(hasSteps ? withEmptyDigests(peer) : peer));
  const answered = decided.filter(({ verdict }) => verdict.trouble === null);
  const incomparable = new Set<string>();
  const { mismatches, ...baseline } = (await rules.baselineOf(answered)) ?? {};
  const grouping = mismatches
    ? groupByAnswer(answered, mismatches)
    : await groupOutputs(answered, (a, b) => comparePair(a, b, rules, incomparable));
  const hasFields = rules.needsFields && !mismatches && grouping.groups.length > 1;
  const fields = hasFields && (await findFirstFields(answered, rules));
  const outputs = answered.map((peer) => ({
    name: peer.name,
    command: rules.commandOf(peer),
    sha256: peer.sha256,
    digests_command: peer.digests && rules.digestsCommandOf(peer),
  }));
  const failures = decided.flatMap((peer) => {
    const { trouble } = peer.verdict;
    return trouble === null ? [] : { name: peer.name, command: rules.commandOf(peer), trouble };
  });
  // A program that contradicts itself or ignores a required flag fails even if all agree.
  const own_failures = answered
    .filter(({ verdict }) => verdict.outcome === "failed")
    .map((peer) => ({
      name: peer.name,
      kind: classifyIndividualFailure(peer.verdict),
      ...findSameDump(peer, answered),
    }));
  const { flags, must_reject } = rules;
  const cross = {
    ...grouping,
    ...fields,
    flags,
    must_reject,
    outputs,
    failures,
    ...(own_failures.length > 0 && { own_failures }),
    ...("agreeing" in baseline && { baseline }),
  };
  const shown = outputs.find(({ name }) => name === grouping.differences[0]?.name) ?? outputs[0];
  // Drop a program's note, which guesses why its hash doesn't match its dump, if another program's
  // identical dump settles the question.
  const notes = decided
    .filter(
      (peer) => !own_failures.some(({ name, same_dump_as }) => name === peer.name && same_dump_as),
    )
    .flatMap(({ name, verdict: { note } }) => (note ? `${name}: ${note}` : []));
  const result = {
    ...crossCase(rules.name, shown?.command ?? "", cross),
    note: [...notes, ...incomparable].join("; ") || null,
  };
  return { result, hasOtherDigests: incomparable.size > 0 };
}

/** Compares every pair in both directions, because any program may stand in as the expected one. */
async function findFirstFields<P extends PeerOutputs>(
  peers: readonly DecidedPeer<P>[],
  rules: CrossRules<P>,
): Promise<Pick<Cross, "first_fields" | "shown_fields">> {
  const first_fields: Cross["first_fields"] = [];
  const shown_fields: Cross["shown_fields"] = [];
  for (const from of peers) {
    for (const peer of peers.filter((other) => other !== from)) {
      const { report = null, digests } = (await comparePair(from, peer, rules, new Set())) ?? {};
      const addPair = (pairs: typeof first_fields, namesOf: typeof firstFieldNames) => {
        const pairOf = (source: typeof report) => ({
          from: from.name,
          name: peer.name,
          fields: namesOf(source),
        });
        const pair = pairOf(report);
        if (pair.fields.length > 0) pairs.push(withUnmasked(pair, pairOf(unmaskedOf(report))));
      };
      addPair(first_fields, firstFieldNames);
      addPair(shown_fields, digests?.has_equal_end ? () => [DIGESTS_FIELD] : shownFieldNames);
    }
  }
  return {
    ...(first_fields.length > 0 && { first_fields }),
    ...(shown_fields.length > 0 && { shown_fields }),
  };
}

/**
 * Without an expected output, a program that gives a result can fail individually in only these two
 * ways.
 */
function classifyIndividualFailure({ dump_fault }: CaseVerdict): "other-hash" | "ignored-flag" {
  return dump_fault === "other-hash" ? "other-hash" : "ignored-flag";
}

/**
 * For a program whose hash doesn't match its dump, finds a passing program with the same dump. Both
 * then reach the same state, so only the hashing is wrong.
 */
function findSameDump<P extends PeerOutputs>(
  { verdict, outputs }: DecidedPeer<P>,
  peers: readonly DecidedPeer<P>[],
): { same_dump_as?: string } {
  if (verdict.dump_fault !== "other-hash" || givenOutput(outputs, "hash")?.varies) return {};
  const dumpHash = givenOutput(outputs, "dump")?.sha256;
  const same = peers.find((peer) => peer.sha256 === dumpHash && peer.verdict.outcome === "passed");
  return same === undefined ? {} : { same_dump_as: same.name };
}

function decidePeer<P extends PeerOutputs>(peer: P): DecidedPeer<P> {
  const { outputs, traits } = peer;
  // Programs that correctly reject an input agree, whatever they print.
  const { sha256 = EMPTY_SHA256 } =
    givenOutput(outputs, "hash") ?? givenOutput(outputs, "dump") ?? {};
  return { ...peer, verdict: decideCase(outputs, traits), sha256 };
}

/**
 * Counts empty --digests output as a result. Called once another program has shown that the case
 * has steps.
 */
function withEmptyDigests<P extends PeerOutputs>(peer: P): P {
  const { digests = peer.emptyDigests } = peer.outputs;
  return { ...peer, outputs: { ...peer.outputs, digests } };
}

/**
 * Compares the final states and the digests. Adds a note to `incomparable` if the digests couldn't
 * be compared.
 */
async function comparePair<P extends PeerOutputs>(
  a: DecidedPeer<P>,
  b: DecidedPeer<P>,
  rules: CrossRules<P>,
  incomparable: Set<string>,
): Promise<PairDifference | null> {
  const atEnd = await rules.compare(a, b);
  if (a.digests === null || b.digests === null) return atEnd;
  const step = await firstDifferentStep(a.digests, b.digests, rules.hasSpecifiedDigests);
  if (step === "incomparable") {
    const pair = `${a.name} and ${b.name}`;
    incomparable.add(`${pair} share no digest, so only their final dumps were compared`);
  }
  if (typeof step !== "number") return atEnd;
  const digests = { step_name: rules.stepName, first_step: step, has_equal_end: atEnd === null };
  return { report: null, is_swapped: false, ...atEnd, digests };
}

/**
 * Finds the first step whose digests differ or that only one list has; null if the lists are equal.
 */
export async function firstDifferentStep(a: DigestList, b: DigestList, isSpecified: boolean) {
  const check = await compareDigests(a, b);
  if (check.verdict === "match") return null;
  if (!isSpecified && !areDigestsComparable(a, b, check) && describeStepMismatch(a, b) === null) {
    return "incomparable";
  }
  return check.first_step ?? a.first + Math.min(a.words.length, b.words.length);
}

/**
 * Chooses between a failed case and its rerun with dumps. Keeps the first result if programs that
 * differed now agree, as nondeterministic ones may.
 */
export function afterSecondRun(first: Case, second: Case | null): Case {
  if (second?.outcome !== "failed") return first;
  const agreedBefore = (names: readonly string[]) =>
    first.cross?.groups.some((group) => names.every((name) => group.includes(name)));
  return second.cross?.groups.every(agreedBefore) ? second : first;
}
