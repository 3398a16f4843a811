import { joinList } from "../../base/text/lists.ts";
import type { Errata } from "../../labs/parts/errata.ts";
import type { Cause } from "../cause.ts";
import { pointsToEncoding, type ShownEvidence } from "../dump/encoding_evidence.ts";
import { withRebuiltDump } from "../dump/rebuilt_dump.ts";
import { linkToManual } from "../links/manual_address.ts";
import type { Report } from "../schema.ts";
import { type Block, block, prose } from "../text_parts/block.ts";

/**
 * Words a lab's errata: the rules on which the course's pages disagree with its published hashes.
 * Assay doesn't test a program for them, so no line may claim that the program has one.
 */

const LABEL = "errata";

export const CHECK_ERRATA = "If you followed the course, check its errata first";

export function describeErrata({ items, caveat }: Errata): string[] {
  return [...items.map(({ course, instead }) => `${instead}. In the course, ${course}.`), caveat];
}

/** Builds an exam's list. `programs` names those that it is for, if several were examined. */
export function errataListBlock(errata: readonly string[], programs: readonly string[]): Block {
  const where = programs.length === 0 ? "" : ` in ${joinList(programs)}`;
  return block(LABEL, prose(`If you followed the course, check these first${where}:`, ...errata));
}

/** Links to the manual's table. An empty `origin` gives a path on the current oracle. */
export function linkToErrata(origin: string | undefined): string {
  return linkToManual("course", "Errata", origin);
}

interface ErrataLink {
  readonly errataLink?: string;
}

/**
 * Returns the link for one submitted dump or hash, unless it has a better cause than a mutation. A
 * guessed scenario gets none, because the run may not be a published one.
 */
export function chooseErrataLink(report: Report, causes: readonly Cause[]): ErrataLink {
  const { has_course_errata, guess, reproduce } = report;
  if (!has_course_errata || guess !== undefined || rulesOutErrata(report)) return {};
  return causes.every(isMutation) ? { errataLink: linkToErrata(reproduce.origin) } : {};
}

/** Whether the dump holds every expected byte, so that no erratum can have changed its run. */
export function rulesOutErrata(report: Report): boolean {
  return withRebuiltDump(report).verdict === "trailing-bytes";
}

function isMutation({ bug, findings }: Cause): boolean {
  return bug === null && findings.some(({ changes }) => changes.length > 0);
}

export function errataLinkBlock(summary: ErrataLink & ShownEvidence): Block {
  const { errataLink } = summary;
  const line = errataLink && `${CHECK_ERRATA}: ${errataLink}`;
  return { ...block(LABEL, prose(line)), isDetail: pointsToEncoding(summary) };
}
