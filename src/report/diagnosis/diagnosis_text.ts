import { plural } from "../../base/text/plural.ts";
import { isReproducing } from "../../diagnose/findings.ts";
import { listed, withoutStop } from "../../labs/parts/narration.ts";
import { readReference } from "../../labs/parts/rule_id.ts";
import type { DiagnosisDocument, FindingDocument, ForetoldDocument, Report } from "../schema.ts";
import { labelled } from "../words/labelled.ts";
import { runToTellApart } from "./diagnosis_words.ts";

/** The cause in the fewest words that its evidence allows. */

const LISTED_BUGS = 3;
const LISTED_RULES = 3;

/** The right state after another step. The steps next to the right one are tried first, and others only if none of these fits. */
const WRONG_STEP = "wrong-step";
const NEIGHBOURS = 3;

/** Whether a known bug or a single change explains everything that was seen. */
export function isReproduced({ findings }: DiagnosisDocument): boolean {
  return findings[0] !== undefined && isReproducing(findings[0]);
}

/**
 * Whether only one cause explains everything that was seen. Otherwise the program may break another rule. For transport and
 * encoding bugs this needs no test of single changes, because the bytes themselves show them.
 */
export function isOnlyCause({ findings, shared, tried }: DiagnosisDocument): boolean {
  // A state of a distant step may match by chance. Only an off-by-one error is likely.
  if (findings[0]?.bug === WRONG_STEP && tried.steps > NEIGHBOURS) return false;
  return shared.classes <= 1 && (tried.changes > 0 || findings[0]?.kind !== "protocol");
}

/** How sure a cause is, in one word. `isOnly` is the result of {@link isOnlyCause}. Only known bugs can be `found`. */
export function sureness(
  { certainty, bug }: Pick<FindingDocument, "certainty" | "bug">,
  isOnly: boolean,
): string {
  if (!isSure({ certainty, bug }, isOnly)) return "likely";
  return certainty === "proven" ? "proven" : "found";
}

/** Whether a cause is more than likely. */
export function isSure(
  { certainty, bug }: Pick<FindingDocument, "certainty" | "bug">,
  isOnly: boolean,
): boolean {
  return certainty === "proven" || (certainty === "reproduces" && isOnly && bug !== null);
}

/**
 * The likely cause if no known bug fits: what the differences look like, and the runbook's entry for the first one. The runbook
 * is left out if bytes are only shifted, or if the diagnosis found that it does not apply.
 */
export function likelyIn({
  first_divergence,
  alignment,
  diagnosis,
}: Pick<Report, "first_divergence" | "alignment" | "diagnosis">): {
  readonly shapes: readonly FindingDocument[];
  readonly culprit: NonNullable<Report["first_divergence"]>["culprit"];
} {
  const culprit = first_divergence?.culprit ?? null;
  const likely = (diagnosis?.findings ?? []).filter(({ certainty }) => certainty === "likely");
  const shapes = likely.filter(({ runbook }) => runbook === null);
  const isBorneOut = diagnosis === null || likely.length > shapes.length;
  // A diagnosis leaves the runbook out if bytes are only shifted.
  const isInPlace = alignment === null || diagnosis !== null;
  return { shapes, culprit: isInPlace && isBorneOut ? culprit : null };
}

/** The cause and what to do next. */
export function diagnosisLines(diagnosis: DiagnosisDocument): string[] {
  const next = nextStep(diagnosis);
  return [...causeLines(diagnosis), ...(next === null ? [] : labelled("next", next.why))];
}

/** The known bugs that explain everything, or one that explains a part, or else the rule that is likely broken. */
export function causeLines(diagnosis: DiagnosisDocument): string[] {
  const { findings } = diagnosis;
  const known = knownIn(findings);
  const [first] = known;
  if (first !== undefined && known.length === 1 && isOnItsWay(first)) {
    return labelled("cause", `found: ${first.title}. ${first.fix}`);
  }
  if (first !== undefined) {
    const isOnly = isOnlyCause(diagnosis);
    const cause = `${sureness(first, isOnly)}: ${whatGives(known)}${othersOf(diagnosis, known)}`;
    return labelled(
      "cause",
      cause,
      ...bugLines(known, isOnly),
      ...otherRules(findings, known).map(orLine),
    );
  }
  const change = foremostChange(findings);
  if (change !== undefined && isReproducing(change)) {
    const isProven = change.certainty === "proven";
    const cause = `${isProven ? "proven" : "likely"}: ${wrongRule(change)}`;
    const [first] = change.changes;
    const evidence = `${change.evidence}${othersOf(diagnosis, [change])}`;
    if (first?.of === "simulation") {
      const others = otherRules(findings, [change]).map(orLine);
      return labelled("cause", cause, `one change to this rule ${evidence}`, ...others);
    }
    const rule = first?.section ? [`rule: ${first.section}`] : [];
    return labelled("cause", cause, `this ${evidence}`, ...rule);
  }
  const partial = findings.filter(({ certainty }) => certainty === "consistent").slice(0, 1);
  if (partial[0] !== undefined) {
    return labelled(
      "cause",
      `likely: a known bug ${partial[0].evidence}`,
      ...bugLines(partial, false),
    );
  }
  return labelled("cause", "not found: no known bug fits");
}

/** The known bugs that explain everything, unless a single change is likelier. */
function knownIn(findings: readonly FindingDocument[]): FindingDocument[] {
  if (findings[0]?.bug === null) return [];
  return findings.filter((one) => isReproducing(one) && one.bug !== null);
}

/** Whether the program is right, and its dump was changed before it arrived. */
function isOnItsWay({ kind, with: other, gives }: FindingDocument): boolean {
  return kind === "transport" && other === null && gives !== null;
}

/** `a known bug gives exactly your dump`; evidence that is a sentence of its own stays as it is. */
function whatGives(known: readonly FindingDocument[]): string {
  const [{ evidence, gives }] = known as [FindingDocument];
  if (gives === null) return evidence;
  return known.length === 1
    ? `a known bug ${evidence}`
    : `each of ${known.length} known bugs ${evidence}`;
}

/** `, and so do 3 other changes`, which have the same effect as the known bugs. */
function othersOf({ shared }: DiagnosisDocument, known: readonly FindingDocument[]): string {
  const others = shared.classes - known.length;
  if (others <= 0) return "";
  return others === 1 ? ", and so does another change" : `, and so do ${others} other changes`;
}

/** A finding for each other rule whose violation would explain everything too. Those that the told findings break are left out. */
function otherRules(
  findings: readonly FindingDocument[],
  told: readonly FindingDocument[],
): FindingDocument[] {
  const isTold = (one: FindingDocument): boolean =>
    told.some((other) => other === one || (one.breaks !== null && one.breaks === other.breaks));
  const others = findings.filter((one) => isReproducing(one) && !isTold(one));
  const rules = [...Map.groupBy(others, orLine).values()];
  return rules.slice(0, LISTED_RULES).map(([first]) => first as FindingDocument);
}

function orLine(finding: FindingDocument): string {
  return `or: ${withoutStop(wrongRule(finding))}`;
}

/** The change to tell if no known bug fits: one that names a section, if there is any. */
function foremostChange(findings: readonly FindingDocument[]): FindingDocument | undefined {
  return findings.find((one) => isReproducing(one) && hasSection(one)) ?? findings[0];
}

/** The sections of the specification that the changes in {@link causeLines} break. */
export function sectionsOfCause(diagnosis: DiagnosisDocument | null): (string | null)[] {
  if (diagnosis === null || !isReproduced(diagnosis)) return [];
  const { findings } = diagnosis;
  const known = knownIn(findings);
  if (known.length === 1 && isOnItsWay(known[0] as FindingDocument)) return [];
  const own = known.length > 0 ? [] : [foremostChange(findings) as FindingDocument];
  const isAlone = own.some(({ changes: [first] }) => first?.of !== "simulation");
  const others = isAlone ? [] : otherRules(findings, [...known, ...own]);
  const named = others.filter(({ changes: [first] }) => first?.of === "simulation");
  return [...own, ...named].map(({ changes: [first] }) => first?.section ?? null);
}

/** Names bugs, each with its fix, or with what to check if it may be another bug. */
function bugLines(bugs: readonly FindingDocument[], isOnly: boolean): string[] {
  const rest = bugs.length - LISTED_BUGS;
  return [
    ...bugs.slice(0, LISTED_BUGS).flatMap((one) => {
      const [scenario] = one.confirm;
      const name = `${bugOf(one)}: ${one.title}`;
      if (isOnly) return [name, `  fix: ${one.fix}`];
      const check = `  check: ${one.fix}`;
      const excluded = `  If your program passes scenario ${scenario}, it has another bug.`;
      return scenario === undefined ? [name, check] : [name, check, excluded];
    }),
    ...(rest > 0 ? [`and ${rest} more: the JSON report has them`] : []),
  ];
}

function hasSection({ changes: [first] }: FindingDocument): boolean {
  return readReference(first?.section ?? "") !== null;
}

/** Describes a single change, or only its effect if the change itself means nothing outside our sources. */
export function wrongRule({ title, changes: [first] }: FindingDocument): string {
  if (first === undefined) return title;
  const { of, section, sentence } = first;
  if (of !== "simulation") return sentence;
  return section === null ? title : `${title} (${section})`;
}

/** What to do next; null if only one bug fits, because then it just has to be fixed. */
export function nextStep({
  findings,
  told_apart_by,
  decided_by,
  shared,
  next,
}: DiagnosisDocument): DiagnosisDocument["next"] {
  const known = knownIn(findings);
  const isDone = known.length === 1 && shared.classes === 1 && next?.ask !== "events";
  if (isDone) return null;
  // A saved report may have `told_apart_by` without `decided_by`.
  const id = decided_by ?? told_apart_by[0];
  return id === undefined ? next : { ask: "scenario", id, why: runToTellApart(id) };
}

/** The id of a finding's bug, or both ids of a pair; null if it isn't a known bug. */
export function bugOf({ bug, with: other }: Pick<FindingDocument, "bug" | "with">): string | null {
  return other === null ? bug : `${bug} with ${other}`;
}

/** The id of a finding's bug or change. */
export function nameOf(finding: FindingDocument): string {
  return bugOf(finding) ?? finding.changes[0]?.id ?? finding.title;
}

/** `58 known bugs: 2 fit; 1755 single changes: 0 fit`. `isCounted` is whether to say how many fit. */
export function triedInWords(diagnosis: DiagnosisDocument, isCounted = true): string {
  const { findings, tried, shared, foretold, left_out } = diagnosis;
  const pairs = findings.filter((one) => isReproducing(one) && one.with !== null).length;
  const all = [
    { fit: shared.bugs, of: tried.bugs, words: ["known bug"] },
    { fit: shared.changes, of: tried.changes, words: ["single change"] },
    { fit: pairs, of: tried.pairs, words: ["pair of bugs", "pairs of bugs"] },
    { fit: 0, of: tried.scenarios, words: ["other scenario"] },
    { fit: 0, of: tried.steps, words: ["other state"] },
  ] as const;
  const isFound = isReproduced(diagnosis);
  const counts = all
    .filter(({ fit, of }, i) => of > 0 && (!isFound || i < 2 || fit > 0))
    .map(({ fit, of, words: [one, many] }) => {
      const fits = isFound && isCounted ? `: ${fit} ${fit === 1 ? "fits" : "fit"}` : "";
      return `${plural(of, one, many)}${fits}`;
    });
  return [
    ...(isFound ? counts : [`${listed(counts) || "nothing"}: none fits`]),
    ...(foretold === undefined ? [] : [foretoldInWords(foretold)]),
    ...(left_out.length === 0 ? [] : [`not tried: ${leftOutInWords(diagnosis)}`]),
  ].join("; ");
}

/** `it predicted your program's output in 200 new scenarios, 141 of them failing`. A wrong prediction would exclude the cause. */
export function foretoldInWords({ runs, wrong }: ForetoldDocument): string {
  return `it predicted your program's output in ${plural(runs, "new scenario")}, ${wrong} of them failing`;
}

function leftOutInWords({ left_out }: DiagnosisDocument): string {
  const [first] = left_out;
  if (first === undefined) return "nothing";
  return `${first.what} (${first.why})${left_out.length > 1 ? ` and ${left_out.length - 1} more` : ""}`;
}
