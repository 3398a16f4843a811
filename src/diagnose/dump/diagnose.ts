/**
 * The search for the cause of one wrong dump or hash. It generates the dump that each possible
 * cause would produce, and compares it with the submission. In order, it tries:
 *
 * 1. Another lab's dump, and transport bugs.
 * 2. Known bugs, related scenarios and adjacent steps; all other steps if nothing matched so far.
 * 3. Mutations.
 * 4. If nothing matches exactly: pairs of bugs, partial matches, and finally the pattern of the
 *    differences and the runbook.
 *
 * For a suite scenario, the cause index may already have the results of 2 and 3.
 */

import { firstDifference } from "../../base/bytes.ts";
import { EMPTY_SHA256 } from "../../base/hash_text.ts";
import { LIMITS } from "../../base/limits.ts";
import { lightRunContext, type RunContext, runInSlices } from "../../base/run_context.ts";
import { unitsOfDump, type Work } from "../../base/work.ts";
import type { Comparison } from "../../dumps/compare/comparator.ts";
import { fieldMapOf } from "../../dumps/layout/field_map.ts";
import { malformedDumpError } from "../../dumps/layout/fields.ts";
import type { Expected } from "../../labs/expected.ts";
import { isHealedFollower } from "../../labs/healed.ts";
import type { Lab, RunbookRow } from "../../labs/lab.ts";
import { findLabByMagic, loadLabs, type Registry } from "../../labs/lab_entry.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { distinguishingScenarios, idsPreferringSmallSuites } from "../../labs/parts/suite.ts";
import { lookUpCauses } from "../cause_index/look_up.ts";
import { withEffects } from "../effects/bug_effects.ts";
import {
  type Diagnosis,
  type Finding,
  type FindingEvidence,
  type NextRun,
  plainFinding,
  type Stall,
} from "../findings.ts";
import {
  countCauses,
  describeClass,
  detectingScenarios,
  type EquivalenceClass,
  findingsOfClasses,
  groupIntoClasses,
} from "../hypotheses/equivalence_classes.ts";
import type { Hypothesis } from "../hypotheses/hypotheses.ts";
import { recogniseDump } from "../recognition/recognise.ts";
import {
  LOSSLESS_BUGS,
  POWERSHELL,
  type TransportCorruption,
} from "../transport/corruption_bugs.ts";
import { possibleCorruptions, printedByPowerShell } from "../transport/transport_corruption.ts";
import {
  altersBytes,
  applyTransportBugs,
  EMPTY,
  TRANSPORT_BUGS,
  TRUNCATED,
  WRONG_LAB,
  WRONG_SCENARIO,
  WRONG_STEP,
} from "../transport/transports.ts";
import { Budget, type Matches, type SkippedSearch } from "./budget.ts";
import { findDecidingScenarios } from "./deciding_scenarios.ts";
import { type DifferenceShape, detectImpossibleNumber } from "./difference_shape.ts";
import { DumpScorer, type PartialMatch } from "./dump_scorer.ts";
import { weighForLaggingFollower } from "./lagging_follower.ts";
import { type SingleCauses, searchCauses } from "./single_causes.ts";
import { findStall } from "./stall.ts";
import { DumpMatcher, HashMatcher, type SubmissionMatcher } from "./submission_matcher.ts";
import { type SuspectDump, type SuspectGroup, Suspects } from "./suspects.ts";
import { SuspectsCache } from "./suspects_cache.ts";

const suspectsCache = new SuspectsCache();

/** A submission that differs from the expected dump. */
export interface Mismatch {
  readonly sha256: string;
  /** The submission; null if only a hash was submitted or the dump was too large to buffer. */
  readonly bytes: Uint8Array | null;
  readonly isHash: boolean;
  readonly row: RunbookRow | null;
  readonly shape: DifferenceShape | null;
  readonly comparison?: Comparison | null;
}

export interface DiagnosisOptions {
  readonly runContext?: RunContext | undefined;
  /** Whether to try mutations too, which takes the most work. */
  readonly changes?: boolean;
  /** Whether to combine each bug with each transport bug, which takes the most hashing. */
  readonly transportPairs?: boolean;
  /** Whether to simulate how the first cause affects the run. */
  readonly effects?: boolean;
}

/** Finds the causes of a wrong submission, within the budget in limits.ts. */
export async function diagnose(
  expected: Expected,
  mismatch: Mismatch,
  registry: Registry,
  { runContext, changes = true, transportPairs = true, effects = false }: DiagnosisOptions = {},
): Promise<Diagnosis> {
  const { scenario } = expected;
  const { sha256 } = mismatch;
  const tries = { changes, transportPairs };
  async function run(suspects: Suspects, indexed: SingleCauses | null, context = runContext) {
    const diagnoser = new DumpDiagnoser(expected, mismatch, registry, suspects, context, tries);
    const diagnosis = await diagnoser.run(indexed);
    return effects ? withEffects(diagnosis, scenario, { sha256, runContext: context }) : diagnosis;
  }
  const indexed = await lookUpCauses(scenario, sha256, runContext);
  if (indexed !== null && (changes || indexed.hasKnownBug)) {
    // On an index hit, skip the queue. A known bug needs little memory, so it needn't wait for
    // other requests; a mutation may need a lot.
    const unused = new Suspects(expected, runContext?.diagnosis_work);
    return run(unused, indexed, indexed.hasKnownBug ? lightRunContext(runContext) : runContext);
  }
  await runContext?.queue?.();
  const suspects = suspectsCache.take(expected, runContext?.diagnosis_work);
  const diagnosis = await run(suspects, null);
  // An aborted diagnosis doesn't get here, so its incomplete suspects aren't cached.
  suspectsCache.store(expected, suspects, runContext?.diagnosis_work);
  return diagnosis;
}

/** Comparing a dump field by field costs this many times as much as encoding and hashing it. */
const SCORING_COST_FACTOR = 20;

type SearchedKinds = Required<Pick<DiagnosisOptions, "changes" | "transportPairs">>;

class DumpDiagnoser {
  private readonly expected: Expected;
  private readonly mismatch: Mismatch;
  /** The submitted bytes. A large submission is only checked for transport corruption. */
  private readonly received: Uint8Array | null;
  private readonly registry: Registry;
  private readonly runContext: RunContext | undefined;
  private readonly tries: SearchedKinds;
  /** The budget for hashing and comparing. `suspects` has a separate one. */
  private readonly budget: Budget;
  private readonly leftOut = new Set<SkippedSearch>();
  private readonly suspects: Suspects;
  /** The kinds of transport corruption that could have produced the submission. */
  private corruptions: readonly TransportCorruption[] = [];
  private readonly bugMatches: BugMatch[] = [];
  private readonly changes: Hypothesis[] = [];
  private hasTriedAllSteps = false;
  private stall: Stall | undefined;
  private readonly tried = { bugs: 0, changes: 0, pairs: 0, scenarios: 0, steps: 0 };

  constructor(
    expected: Expected,
    mismatch: Mismatch,
    registry: Registry,
    suspects: Suspects,
    runContext: RunContext | undefined,
    tries: SearchedKinds,
  ) {
    this.runContext = runContext;
    this.tries = tries;
    this.budget = new Budget(runContext?.diagnosis_work);
    this.expected = expected;
    const { comparison } = mismatch;
    this.received = mismatch.bytes;
    const isLarge = (mismatch.bytes?.length ?? 0) > LIMITS.diagnosed_dump_bytes;
    const bytes = isLarge ? null : mismatch.bytes;
    const impossible =
      bytes && comparison && detectImpossibleNumber(this.lab.field_map, comparison, bytes);
    this.mismatch = { ...mismatch, bytes, shape: impossible ?? mismatch.shape };
    this.registry = registry;
    this.suspects = suspects;
  }

  async run(indexed: SingleCauses | null): Promise<Diagnosis> {
    const foreign = await this.detectOtherLab(indexed !== null);
    if (foreign !== null) return this.buildDiagnosis([foreign], []);
    this.corruptions =
      this.received === null ? [] : await possibleCorruptions(this.received, this.registry);
    const matcher = this.createMatcher();
    if (matcher === null) this.detectCorruption();
    else {
      const isSubmitted = (dump: Uint8Array) => this.matchesSubmission(matcher, dump);
      const { suspects, mismatch, runContext } = this;
      await this.tryTransportBugs(matcher);
      const causes = indexed ?? searchCauses(suspects, mismatch.sha256, isSubmitted, runContext);
      await this.trySingleCauses(matcher, causes);
      await this.detectStall(causes);
      if (this.isUnexplained) await this.pairs(matcher);
    }
    const classes = groupIntoClasses(
      this.bugMatches.flatMap(({ bugs }) => (bugs.length === 1 ? bugs : [])),
      this.changes,
    );
    const findings = await this.exactFindings(classes, matcher);
    if (this.isUnexplained) {
      if (matcher !== null && !this.isExplainedByShape)
        findings.push(...(await this.partialFindings()));
      const wrapped = this.corruptionFindings();
      findings.push(...(wrapped.length > 0 ? wrapped : this.likelyFindings()));
    }
    const { bytes } = this.mismatch;
    const weighed = weighForLaggingFollower(findings, this.expected, this.mismatch);
    const diagnosis = await this.buildDiagnosis(weighed, classes);
    const { field_map } = this.lab;
    const unreadable = this.isUnexplained && bytes !== null && malformedDumpError(field_map, bytes);
    return unreadable ? { ...diagnosis, unreadable } : diagnosis;
  }

  private async buildDiagnosis(
    findings: readonly Finding[],
    classes: readonly EquivalenceClass[],
  ): Promise<Diagnosis> {
    const toldApart = this.distinguishingScenarios();
    const { best, published } = await findDecidingScenarios(this.expected.scenario, classes, {
      toldApart,
      hasTriedMutations: this.tried.changes > 0,
      runContext: this.runContext,
    });
    return {
      findings,
      shared: countCauses(classes),
      stall: this.stall,
      told_apart_by: toldApart,
      decided_by: best ?? undefined,
      decided_by_published: published ?? undefined,
      foretold: null,
      next: this.next(best),
      tried: this.tried,
      left_out: [...this.leftOut, ...this.budget.leftOut],
    };
  }

  /** Detects a dump of another lab, which no bug of this lab can explain. */
  private async detectOtherLab(isIndexed: boolean): Promise<Finding | null> {
    if (this.received === null) return null;
    const magicLab = findLabByMagic(this.registry, this.received);
    // Bytes without a magic may still be another lab's dump, encoded or compressed, unless the
    // cause index already explains them.
    if (magicLab === null ? isIndexed : magicLab.id === this.lab.id) return null;
    const recognition = await recogniseDump(this.received, this.registry, this.runContext);
    if (recognition === null || !recognition.is_certain || recognition.lab.id === this.lab.id)
      return null;
    const { lab, scenario, is_right } = recognition;
    this.tried.scenarios++;
    if (is_right && scenario !== null) {
      this.addMatch([WRONG_LAB], { kind: "listed-hash", lab, scenario });
      return plainFinding("reproduces", { kind: "listed-hash", lab, scenario }, [WRONG_LAB]);
    }
    return plainFinding("likely", { kind: "other-magic", lab, scenario }, [WRONG_LAB]);
  }

  /** Whether the dump was damaged in transit, so that the program's logic isn't the cause. */
  private get isTransportCorruption(): boolean {
    return this.bugMatches.some(({ bugs: [bug] }) => bug !== undefined && altersBytes(bug));
  }

  /**
   * Whether a reordering or one impossible number explains every difference. Reporting a partly
   * matching bug would then mislead.
   */
  private get isExplainedByShape(): boolean {
    const { shape } = this.mismatch;
    return shape?.kind === "impossible" || (shape?.kind === "other-order" && shape.isAll);
  }

  private get isUnexplained(): boolean {
    return this.bugMatches.length === 0 && this.changes.length === 0;
  }

  /** Builds findings for the matching known bugs, and then for other mutations. */
  private async exactFindings(
    classes: readonly EquivalenceClass[],
    matcher: SubmissionMatcher | null,
  ): Promise<Finding[]> {
    const findings: Finding[] = [];
    for (const { bugs, support } of this.bugMatches) {
      const [bug, other] = bugs as readonly [Bug, Bug?];
      const bugClass = classes.find(
        (equivalenceClass) => other === undefined && equivalenceClass.bugs.includes(bug),
      );
      const changes = await describeClass(bugClass ?? { bugs, hypotheses: [] });
      const confirm = other === undefined ? this.confirmingScenarios(bug) : [];
      findings.push({ certainty: "reproduces", bugs, ...changes, support, confirm });
    }
    const unnamed = classes.filter(({ bugs }) => bugs.length === 0);
    if (matcher !== null)
      findings.push(...(await findingsOfClasses(this.lab, unnamed, "reproduces", matcher.support)));
    // The state of a distant step may match by chance, so it ranks last. The initial and final
    // states are exempt.
    const isChance = ({ support }: Finding) =>
      this.hasTriedAllSteps &&
      support.kind === "other-steps" &&
      !support.matches.some((step) => step === -1 || step === support.total - 1);
    return [...findings.filter((finding) => !isChance(finding)), ...findings.filter(isChance)];
  }

  /**
   * Creates the matcher for the submission. If either dump is too large, records the skipped search
   * and returns null.
   */
  private createMatcher(): SubmissionMatcher | null {
    const { bytes, isHash, sha256 } = this.mismatch;
    if (this.expected.dump.length > LIMITS.diagnosed_dump_bytes) {
      this.budget.skip("every-bug", "large-dump");
      return null;
    }
    if (isHash) return new HashMatcher(sha256, this.budget);
    if (bytes !== null) return new DumpMatcher(bytes, this.corruptions, this.budget);
    this.budget.skip("every-bug", "unkept-submission");
    return null;
  }

  /** Checks whether the submission is the expected dump, corrupted in transport. */
  private async tryTransportBugs(matcher: SubmissionMatcher): Promise<void> {
    this.detectEmptyOrTruncated();
    const { dump } = this.expected;
    this.tried.bugs += TRANSPORT_BUGS.length;
    for (const bug of await this.transportBugs(matcher, dump))
      this.addTransportMatch(bug, matcher.support);
    const printed = this.mismatch.isHash ? printedByPowerShell(dump) : null;
    if (printed !== null && (await this.matchesSubmission(matcher, printed))) {
      this.addMatch([POWERSHELL], matcher.support);
    }
  }

  private async trySingleCauses(matcher: SubmissionMatcher, causes: SingleCauses): Promise<void> {
    for (const bug of this.recordSearch("bugs", await causes.bugs()))
      this.addMatch([bug], matcher.support);
    await this.recogniseByHash();
    const otherScenarios = this.recordSearch("scenarios", await causes.scenarios());
    if (otherScenarios.length > 0)
      this.addMatch([WRONG_SCENARIO], { kind: "other-scenarios", matches: otherScenarios });
    this.addStepMatches(await causes.nearSteps());
    this.hasTriedAllSteps = this.bugMatches.length === 0;
    if (this.hasTriedAllSteps) this.addStepMatches(await causes.allSteps());
    if (this.isTransportCorruption || !this.tries.changes) return;
    this.changes.push(...this.recordSearch("changes", await causes.mutations()));
  }

  /** Checks for a stall if the dump is another step's or scenario's, and no other bug fits. */
  private async detectStall(causes: SingleCauses): Promise<void> {
    const isOtherRun = ({ bugs: [bug] }: BugMatch) => bug === WRONG_SCENARIO || bug === WRONG_STEP;
    if (this.bugMatches.length === 0 || !this.bugMatches.every(isOtherRun)) return;
    const mutationCount = this.changes.reduce((sum, { changes }) => sum + changes, 0);
    const { scenario } = this.expected;
    this.stall = await findStall(scenario, this.mismatch.sha256, causes, mutationCount);
  }

  /** Records what a search tried and skipped, and returns its matches. */
  private recordSearch<T>(kind: keyof Diagnosis["tried"], matches: Matches<T>): readonly T[] {
    this.tried[kind] += matches.tried;
    for (const skipped of matches.leftOut) this.leftOut.add(skipped);
    return matches.matching;
  }

  private async matchesSubmission(matcher: SubmissionMatcher, bytes: Uint8Array): Promise<boolean> {
    if (this.runContext?.counter.shouldYieldAfter(unitsOfDump(bytes.length)))
      await this.runContext.pause();
    return matcher.matches(bytes);
  }

  private async transportBugs(matcher: SubmissionMatcher, bytes: Uint8Array): Promise<Bug[]> {
    const units = TRANSPORT_BUGS.length * unitsOfDump(bytes.length);
    if (this.runContext?.counter.shouldYieldAfter(units)) await this.runContext.pause();
    return matcher.transportBugs(bytes);
  }

  /** The dumps of each known encoding or protocol bug alone. */
  private async singleBugDumps(): Promise<SuspectDump[]> {
    const encodings = await this.loadSuspects(this.suspects.encodings());
    return [...encodings, ...(await this.loadSuspects(this.suspects.protocols()))];
  }

  /** Generates a group of suspects, and records what was skipped. */
  private async loadSuspects<T>(work: Work<SuspectGroup<T>>): Promise<readonly T[]> {
    const { suspects, leftOut } = await runInSlices(work, this.runContext);
    for (const skipped of leftOut) this.leftOut.add(skipped);
    return suspects;
  }

  private detectEmptyOrTruncated(): void {
    const { bytes, sha256 } = this.mismatch;
    const { dump } = this.expected;
    if (bytes?.length === 0) this.addMatch([EMPTY], { kind: "empty" });
    else if (sha256 === EMPTY_SHA256) this.addMatch([EMPTY], { kind: "empty-hash" });
    else if (bytes !== null && isPrefix(bytes, dump)) {
      const [size_bytes, of_bytes] = [bytes.length, dump.length];
      this.addMatch([TRUNCATED], { kind: "prefix", size_bytes, of_bytes });
    }
  }

  /** Checks only for transport corruption, when a dump is too large for a full diagnosis. */
  private detectCorruption(): void {
    if (this.received === null) return;
    const support = { kind: "same-bytes", size_bytes: this.received.length } as const;
    for (const { bug, matches } of this.corruptions) {
      if (matches(this.expected.dump)) this.addTransportMatch(bug, support);
    }
    this.tried.bugs += this.corruptions.length;
  }

  /** Detects a wrong dump that was also corrupted in transit: undoing that reveals the magic. */
  private corruptionFindings(): Finding[] {
    const { dump } = this.expected;
    const [magic] = this.lab.field_map.leaves;
    const size = magic?.type === "bytes" ? (magic.size ?? 0) : 0;
    const isDump = (bytes: Uint8Array | null): boolean =>
      size > 0 && bytes !== null && firstDifference(bytes, dump) >= size;
    return this.corruptions
      .filter(({ restored }) => isDump(restored))
      .map(({ bug }) => plainFinding("likely", { kind: "undone", bug }));
  }

  /**
   * Looks for a published scenario with the submitted hash. This ranks below the program's own
   * bugs, because many scenarios have the same dump while nothing has happened yet.
   */
  private async recogniseByHash(): Promise<void> {
    const { sha256 } = this.mismatch;
    const { scenario } = this.expected;
    for (const lab of await loadLabs(this.registry)) {
      for (const other of lab.scenarios) {
        // Skip the requested scenario. Its final dump, sent for an earlier step, is reported as a
        // wrong step.
        if (other === scenario.listed) continue;
        this.tried.scenarios++;
        if (other.sha256 !== sha256) continue;
        const bug = lab === scenario.lab ? WRONG_SCENARIO : WRONG_LAB;
        this.addMatch([bug], { kind: "listed-hash", lab, scenario: other });
      }
    }
  }

  private addStepMatches(matches: Matches<number>): void {
    const matchingSteps = this.recordSearch("steps", matches);
    // Don't report a wrong step for a healed follower: an earlier state may mean that it lags.
    if (matchingSteps.length === 0 || isHealedFollower(this.expected.scenario)) return;
    const { steps: total, after } = this.expected.scenario;
    this.addMatch([WRONG_STEP], {
      kind: "other-steps",
      matches: matchingSteps,
      asked: after ?? total - 1,
      total,
    });
  }

  private async pairs(matcher: SubmissionMatcher): Promise<void> {
    if (this.tries.transportPairs) await this.transportPairs(matcher);
    for (const { bugs, bytes } of await this.loadSuspects(this.suspects.pairs())) {
      this.tried.pairs++;
      if (await this.matchesSubmission(matcher, bytes)) this.addMatch(bugs, matcher.support);
    }
  }

  private async transportPairs(matcher: SubmissionMatcher): Promise<void> {
    for (const { bugs, bytes } of await this.singleBugDumps()) {
      this.tried.pairs++;
      for (const transportBug of await this.transportBugs(matcher, bytes)) {
        this.addMatch([...bugs, transportBug], matcher.support);
      }
    }
    // Also try two transport bugs on a correct dump.
    for (const { bug, bytes } of applyTransportBugs(this.expected.dump)) {
      this.tried.pairs++;
      for (const second of await this.transportBugs(matcher, bytes.slice())) {
        if (second !== bug) this.addMatch([bug, second], matcher.support);
      }
    }
  }

  /** Bugs that explain most of the submission, the best first. */
  private async partialFindings(): Promise<Finding[]> {
    const { bytes } = this.mismatch;
    if (bytes === null || bytes.length > LIMITS.weighed_dump_bytes) return [];
    const { field_map } = this.lab;
    const scorer = new DumpScorer(field_map, this.expected.dump, bytes);
    const scored: { suspect: SuspectDump; partialMatch: PartialMatch }[] = [];
    for (const suspect of await this.singleBugDumps()) {
      const { encoding } = suspect;
      const units = SCORING_COST_FACTOR * unitsOfDump(suspect.bytes.length);
      if (this.runContext?.counter.shouldYieldAfter(units)) await this.runContext.pause();
      const map = encoding === null ? field_map : fieldMapOf(this.lab.encodedLayout(encoding));
      const partialMatch = scorer.score(map, suspect.bytes);
      if (partialMatch !== null) scored.push({ suspect, partialMatch });
    }
    scored.sort((a, b) => a.partialMatch.differing - b.partialMatch.differing);
    // Only keep the best variant of each bug.
    const best = new Map(
      scored.toReversed().map((candidate) => [candidate.suspect.bugs[0], candidate]),
    );
    return scored
      .filter((candidate) => best.get(candidate.suspect.bugs[0]) === candidate)
      .slice(0, LIMITS.consistent_findings)
      .map(({ suspect, partialMatch: explanation }) =>
        plainFinding("consistent", { kind: "partial", explanation }, suspect.bugs),
      );
  }

  /** Findings from the pattern of the differences and from the runbook. */
  private likelyFindings(): Finding[] {
    const { row, shape } = this.mismatch;
    return [
      ...(shape === null ? [] : [plainFinding("likely", { kind: "shape", shape })]),
      // Omit the runbook row if a byte is damaged or the pattern explains everything. The first
      // wrong field is then incidental.
      ...(row === null || shape?.kind === "damaged-byte" || this.isExplainedByShape
        ? []
        : [plainFinding("likely", { kind: "runbook", row })]),
    ];
  }

  private get lab(): Lab {
    return this.expected.scenario.lab;
  }

  /** The scenarios that distinguish the matching bugs. */
  private distinguishingScenarios(): string[] {
    const bugs = this.bugMatches.map(({ bugs: [first] }) => (first as Bug).id);
    if (bugs.length < 2) return [];
    return idsPreferringSmallSuites(this.lab.suites, (suite) =>
      distinguishingScenarios(suite, bugs),
    );
  }

  /** The other scenarios that detect this bug. */
  private confirmingScenarios(bug: Bug): string[] {
    const { listed } = this.expected.scenario;
    return detectingScenarios(this.lab, bug).filter((other) => other !== listed?.id);
  }

  /** Records a transport bug that turns the expected dump into the submission. */
  private addTransportMatch(bug: Bug, support: FindingEvidence): void {
    const isIntact = support.kind === "same-bytes" && LOSSLESS_BUGS.includes(bug);
    this.addMatch([bug], isIntact ? { ...support, isIntact } : support);
  }

  private addMatch(bugs: readonly Bug[], support: FindingEvidence): void {
    const isKnown = this.bugMatches.some(
      (known) => known.bugs[0] === bugs[0] && known.bugs[1] === bugs[1],
    );
    // Skip duplicates: two variants of a bug may produce the same bytes.
    if (!isKnown) this.bugMatches.push({ bugs, support });
  }

  /** Chooses what to run next: usually the digests, which cover every state. */
  private next(best: string | null): NextRun | null {
    if (this.isUnexplained || this.isTransportCorruption) return null;
    // Digests don't help if the dump belongs to another lab.
    if (this.bugMatches.some(({ bugs: [bug] }) => bug === WRONG_LAB)) return null;
    const { steps, after } = this.expected.scenario;
    if (steps > 0 && after === null) return { kind: "listing" };
    return best === null ? null : { kind: "scenario", id: best };
  }
}

/** A bug, or a pair of bugs, that reproduces the submission. */
interface BugMatch {
  readonly bugs: readonly Bug[];
  readonly support: FindingEvidence;
}

function isPrefix(bytes: Uint8Array, dump: Uint8Array): boolean {
  return bytes.length < dump.length && firstDifference(bytes, dump) === bytes.length;
}
