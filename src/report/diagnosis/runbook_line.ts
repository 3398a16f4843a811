import { isReproducing } from "../../diagnose/findings.ts";
import { CATCH_UP_ROW } from "../../labs/parts/catch_up.ts";
import { sharedRows } from "../../labs/parts/runbook.ts";
import { type Cause, isSure } from "../cause.ts";
import { chooseOrigin } from "../dump/origin_text.ts";
import { withRebuiltDump } from "../dump/rebuilt_dump.ts";
import { hasCustomLayout } from "../files/custom_lab.ts";
import { manualPageOf } from "../manual_address.ts";
import type { Report } from "../schema.ts";
import { type Block, block } from "../text_parts/block.ts";
import { unwrapped, visible } from "../text_parts/visible.ts";
import { hasMoved } from "./shift_messages.ts";

type Culprit = NonNullable<Report["first_divergence"]>["culprit"];

/**
 * Whether a runbook row is only a hint, chosen by which field is wrong. The rows that all labs
 * share inspect the bytes (to detect a file that isn't a dump, say), so they count as causes.
 */
export function isOnlyHint(culprit: Culprit): boolean {
  return culprit !== null && !sharedRows.some(({ id }) => id === culprit.id);
}

type HintSource = Pick<
  Report,
  | "first_divergence"
  | "files"
  | "versions"
  | "alignment"
  | "provenance"
  | "lab"
  | "reproduce"
  | "progress"
  | "violations"
  | "origin"
  | "guess"
>;

/**
 * Whether the report compares a user's own files. `files` alone doesn't tell: built-in labs set it
 * too if bytes were ignored.
 */
export function comparesUserFiles({ files, versions }: HintSource): boolean {
  return files !== undefined && versions.specification === "layout";
}

type Row = NonNullable<Culprit>;

interface RunbookOptions {
  /** The cause that the report names, if any. */
  readonly cause?: Cause | undefined;
  /** Whether the log leads with a finding. If so, only the cause's own row gives advice. */
  readonly isBesideLead?: boolean | undefined;
  /** Whether to give the advice even beside a finding or a cause. */
  readonly needsAdvice?: boolean | undefined;
  /** Whether to name the row without advice. */
  readonly isBrief?: boolean;
  /** Whether --details would show advice that this line withholds. */
  readonly isInDetails?: boolean;
}

/**
 * Formats the `runbook` line; null if no row covers the first wrong byte. The line names the
 * published row (or else Assay's), and gives the advice of the most specific matching row. If
 * the advice is withheld, it says where to find it.
 */
export function describeRunbook(report: HintSource, options: RunbookOptions = {}): string | null {
  if (hasCustomLayout(report)) return describeCustomRow(report);
  const rows = rowsOf(report);
  const [named, specific] = [rows[0], rows.at(-1)];
  if (named === undefined || specific === undefined) return null;
  if (hasOnlyMoved(report))
    return visible(`${nameOf(named)} covers this offset, but the fields have shifted`);
  if (!mayAdvise(report, specific, options))
    return visible(describeWithheld(named, report, options));
  const { advice, published } = adviceOf(specific, report);
  if (specific === named && published === undefined) return visible(`${nameOf(named)}: ${advice}`);
  const isOfCourse = specific.source === "published" && published === undefined;
  const source = isOfCourse ? `From row "${specific.where}"` : ASSAYS_ADVICE;
  return visible(`${nameOf(named)}. ${source}: ${advice}`);
}

const ASSAYS_ADVICE = "Assay's advice";

/** Names a row, and where to read its advice. Without an oracle, the reader has no manual URL. */
function describeWithheld(row: Row, report: HintSource, { isInDetails }: RunbookOptions): string {
  const { origin } = report.reproduce;
  if (origin) return `${nameOf(row)} in ${linkToRunbook(report, origin)}`;
  return isInDetails
    ? `${nameOf(row)}; --details shows its advice`
    : `${nameOf(row)} on the manual's "Runbooks" page`;
}

/** Links to the table with the row that the `runbook` line names, on the oracle at `origin`. */
export function linkToRunbook(report: HintSource, origin: string): string {
  const table = isOnlyHint(rowsOf(report)[0] ?? null) ? report.lab : "all-labs";
  return `${origin}${manualPageOf("reference/runbooks")}#${table}`;
}

/** A row's advice for this dump, and the course's text if Assay's advice replaces it. */
function adviceOf(row: Row, report: HintSource) {
  const advice = correctedAdviceOf(row, report) ?? row.text;
  const published = row.source === "published" ? (row.published_text ?? row.text) : advice;
  return { advice, published: published === advice ? undefined : published };
}

/** Formats a row for --details, which keeps the course's text beside Assay's advice. */
function describeWholeRow(row: Row, report: HintSource): string[] {
  const { advice, published } = adviceOf(row, report);
  return published === undefined
    ? [`${nameOf(row)}: ${advice}`]
    : [`${nameOf(row)}: ${published}`, `${ASSAYS_ADVICE}: ${advice}`];
}

/** Formats a custom lab's row. The advice always appears, since no simulation can rule it out. */
function describeCustomRow({ first_divergence: first }: HintSource): string | null {
  const row = first?.culprit;
  return row ? visible(`${nameOf(row)}: ${unwrapped(row.text)}`) : null;
}

/** Lists the rows for the first wrong byte, from the published one to the most specific. */
function rowsOf(report: HintSource): Row[] {
  const first = report.first_divergence;
  if (first === null || comparesUserFiles(report)) return [];
  const rows = [first.published_row, first.culprit, first.underlying_row].filter(
    (row) => row != null,
  );
  return rows.filter(({ id }, i) => id !== rows[i - 1]?.id);
}

function hasOnlyMoved(report: HintSource): boolean {
  const { culprit, last_agreeing_field } = report.first_divergence ?? {};
  // A shift inside the magic doesn't count, because the magic's row also covers a wrong length.
  const isOfMagic = culprit?.id === "magic" && (last_agreeing_field ?? "magic") === "magic";
  return hasMoved(report) && !isOfMagic;
}

/**
 * Whether to show a row's advice. The advice depends only on the bytes, so it is withheld beside
 * the log's leading finding, or a confirmed bug from another row. Assay's own advice also yields to
 * an unconfirmed cause, and to a broken invariant that the cause doesn't explain. The `check`
 * of an `origin` line replaces any row's advice.
 */
function mayAdvise(
  report: HintSource,
  row: Row,
  { cause, isBesideLead, needsAdvice, isBrief }: RunbookOptions,
): boolean {
  if (isBrief || isOneSided(report) || !isOnlyHint(row)) return false;
  if (report.progress?.withheld_rows.includes(row.id)) return false;
  if (chooseOrigin(report, cause)?.check.length) return false;
  if (needsAdvice) return true;
  const ofBug = cause?.findings[0]?.runbook_row;
  const isBroken = report.violations.length > 0 && !(cause && isReproducing(cause));
  const isDoubted = isBroken || (cause !== undefined && row.id !== ofBug);
  if (!isBesideLead && isDoubted && isOwnGuess(row, report)) return false;
  const isDecided = isBesideLead || (cause !== undefined && isSure(cause) && ofBug !== undefined);
  return !isDecided || row.id === ofBug;
}

/** Whether the advice assumes that the expected dump is correct, although that isn't known. */
function isOneSided({ first_divergence: first }: HintSource): boolean {
  return first?.is_advice_one_sided === true;
}

/** The catch-up row is no guess: the diagnosis replaces it if another cause explains the dump. */
function isOwnGuess(row: Row, report: HintSource): boolean {
  const isOwn = row.source !== "published" || correctedAdviceOf(row, report) !== undefined;
  return isOwn && row.id !== CATCH_UP_ROW;
}

function correctedAdviceOf(row: Row, { first_divergence: first }: HintSource): string | undefined {
  return row.id === first?.culprit?.id ? first.corrected_advice : undefined;
}

/** Builds the `runbook` blocks: one line, or every matching row with --details. */
export function runbookBlocks(report: HintSource, options: RunbookOptions = {}): Block[] {
  const isSeen = !isOnlyHint(report.first_divergence?.culprit ?? null) || hasOnlyMoved(report);
  if (isSeen || options.isBrief || isOneSided(report) || hasCustomLayout(report))
    return [block("runbook", describeRunbook(report, options))];
  const line = describeRunbook(report, { ...options, isInDetails: true });
  const all = rowsOf(report).flatMap((row) => describeWholeRow(row, report));
  return [
    { ...block("runbook", line), isSummary: true },
    { ...block("runbook", ...all), isDetail: true },
  ];
}

/** Labels {@link describeRunbook}, and any `check` that replaces its advice, for condensed formats. */
export function runbookNote(submitted: Report, options: RunbookOptions = {}): string[] {
  const report = withRebuiltDump(submitted);
  const line = describeRunbook(report, options);
  const isOnlyNamed = options.isBrief || options.isBesideLead;
  const check = isOnlyNamed ? [] : (chooseOrigin(report, options.cause)?.check ?? []);
  return [
    ...(line === null ? [] : [`runbook: ${line}`]),
    ...(check.length === 0 ? [] : [`check: ${check.join(" ")}`]),
  ];
}

function nameOf({ source, where }: Row): string {
  return `${source === "published" ? "Row" : "Assay's row"} "${where}"`;
}

/**
 * Formats the layout's or runbook's hint for the first wrong field. If `isBrief`, rows are only
 * named.
 */
export function describeHints(report: Report, isBrief: boolean): string[] {
  const culprit = report.first_divergence?.culprit ?? null;
  if (culprit === null || !comparesUserFiles(report) || isBrief || hasCustomLayout(report))
    return runbookNote(report, { isBrief });
  return [`hint: ${visible(unwrapped(culprit.text))}`];
}
