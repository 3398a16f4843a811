import { areEqual } from "../../base/bytes.ts";
import { sha256Hex } from "../../base/sha256.ts";
import { sha256 } from "../../base/sha256_digest.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import type { FindingEvidence } from "../findings.ts";
import type { TransportCorruption } from "../transport/corruption_bugs.ts";
import { applyHashingBugs, applyTransportBugs } from "../transport/transports.ts";
import type { Budget } from "./budget.ts";

/** Compares candidate dumps with a submitted dump or hash. */
export interface SubmissionMatcher {
  /** Whether these bytes or their hash were submitted. */
  matches(dump: Uint8Array): Promise<boolean>;
  /** The transport bugs that turn this dump into the submission. */
  transportBugs(dump: Uint8Array): Promise<Bug[]>;
  /** The evidence to report for a match. */
  readonly support: FindingEvidence;
}

export class DumpMatcher implements SubmissionMatcher {
  readonly support: FindingEvidence;
  private readonly submitted: Uint8Array;
  private readonly budget: Budget;
  private readonly corruptions: readonly TransportCorruption[];

  constructor(submitted: Uint8Array, corruptions: readonly TransportCorruption[], budget: Budget) {
    this.corruptions = corruptions;
    this.submitted = submitted;
    this.budget = budget;
    this.support = { kind: "same-bytes", size_bytes: submitted.length };
  }

  async matches(dump: Uint8Array): Promise<boolean> {
    return areEqual(dump, this.submitted);
  }

  async transportBugs(dump: Uint8Array): Promise<Bug[]> {
    const matchingBugs = this.corruptions
      .filter((corruption) => corruption.matches(dump))
      .map(({ bug }) => bug);
    // The remaining transport bugs never shrink a dump, so skip them for a shorter submission.
    if (
      this.submitted.length < dump.length ||
      !this.budget.spendBytes(4 * dump.length, "more-carriers")
    ) {
      return matchingBugs;
    }
    for (const { bug, bytes } of applyTransportBugs(dump)) {
      if (areEqual(bytes, this.submitted)) matchingBugs.push(bug);
    }
    return [...new Set(matchingBugs)];
  }
}

export class HashMatcher implements SubmissionMatcher {
  readonly support: FindingEvidence = { kind: "same-hash" };
  private readonly submitted: string;
  private readonly budget: Budget;

  constructor(submitted: string, budget: Budget) {
    this.submitted = submitted;
    this.budget = budget;
  }

  async matches(dump: Uint8Array): Promise<boolean> {
    const isAffordable = this.budget.spendBytes(dump.length, "more-hashes");
    return isAffordable && (await sha256Hex(dump)) === this.submitted;
  }

  async transportBugs(dump: Uint8Array): Promise<Bug[]> {
    const matchingBugs: Bug[] = [];
    for (const { bug, bytes } of applyHashingBugs(dump, await sha256(dump))) {
      if (await this.matches(bytes)) matchingBugs.push(bug);
    }
    for (const { bug, bytes } of applyTransportBugs(dump)) {
      if (await this.matches(bytes)) matchingBugs.push(bug);
    }
    return [...new Set(matchingBugs)];
  }
}
