import { joinList } from "../../base/text/lists.ts";
import { withoutFullStop } from "../../base/text/sentences.ts";
import type { MutationDescription } from "../../diagnose/hypotheses/hypotheses.ts";
import { ALL_FIELDS, VALUE_OF_SIBLING } from "../../dumps/layout/layout.ts";
import type { Lab } from "../../labs/lab.ts";
import type { BrokenRule } from "../../labs/parts/places.ts";
import { ruleOfSection } from "../../labs/parts/rule_id.ts";

/** The description of a mutation that isn't a known bug, in the specification's terms. */
export interface MutationText {
  /** What goes wrong. Mutations that break the same rule share a title. */
  readonly title: string;
  /** What the program does differently, without referring to Assay's source code. */
  readonly sentence: string;
  /** `sentence` as a phrase; null if the title already says it. */
  readonly detail: string | null;
  /** Where to look. */
  readonly fix: string;
  /** Whether `sentence` only names a place that `fix` names too. */
  readonly repeatsFix?: boolean;
}

export function describeMutation(lab: Lab, change: MutationDescription): MutationText {
  const { rule, sentence, where } = change;
  if (rule === null) {
    const title = withoutFullStop(sentence);
    return { title, sentence, detail: title, fix: fixOf(change, where) };
  }
  const place = lab.places?.[rule.place ?? ""];
  const title = describeSymptom(lab, rule) ?? "One rule is wrong";
  if (place === undefined && rule.is_spoken) {
    return { title, sentence, detail: withoutFullStop(sentence), fix: fixOf(change, where) };
  }
  const about = describeAffectedPart(lab, change);
  const [actual, expected] = rule.values ?? [];
  // Give the values only if the phrase names their field: users don't know Assay's other names.
  const isNamed = actual !== undefined && about.endsWith(`initial ${where}`);
  const wrongValue = isNamed ? `: ${where} is ${actual}, but should be ${expected}` : "";
  return {
    title,
    sentence: `The cause is in ${about}${wrongValue}.`,
    detail: actual === undefined ? null : `in ${about}${wrongValue}`,
    fix: fixOf(change, change.word),
    repeatsFix: !isNamed && listCheckedPlaces(change).includes(about),
  };
}

/** The places that {@link fixOf} names for a mutation's word: a procedure, and a rule. */
function listCheckedPlaces({ word, section }: MutationDescription): string[] {
  const rule = ruleOfSection(section ?? "")?.split("#")[1] ?? "";
  return [...(isIdentifier(word) ? [word] : []), rule, describeHandler(rule)];
}

function describeHandler(messageType: string): string {
  return `the handling of ${messageType}`;
}

function isIdentifier(name: string): boolean {
  return /^\w+_\w+$/.test(name);
}

const MAX_OTHER_PLACES = 2;

/**
 * Describes the first of several mutations that no suite can tell apart, and mentions where the
 * others are.
 */
export function describeEquivalentMutations(
  lab: Lab,
  mainMutation: MutationDescription,
  all: readonly MutationDescription[],
) {
  const words = describeMutation(lab, mainMutation);
  const elsewhere = all.filter(
    ({ section }) => section !== null && section !== mainMutation.section,
  );
  const others = [
    ...new Set(elsewhere.map((mutation) => describeAffectedPart(lab, mutation))),
  ].filter((about) => about !== describeAffectedPart(lab, mainMutation));
  if (others.length === 0) return words;
  const named = others.slice(0, MAX_OTHER_PLACES).map((about) => `in ${about}`);
  const places = others.length > MAX_OTHER_PLACES ? [...named, "elsewhere"] : named;
  const sentence = `${words.sentence} The cause may also be ${joinList(places, "or")}; the suites can't tell these apart.`;
  return { ...words, sentence, repeatsFix: false };
}

/** Names the part of a program that a mutation affects. */
export function describeAffectedPart(
  { places, scope }: Lab,
  { rule, where }: MutationDescription,
): string {
  const isMessage = scope.message_types.includes(where);
  return places?.[rule?.place ?? ""]?.about ?? (isMessage ? describeHandler(where) : where);
}

function describeSymptom({ places, broken_rules }: Lab, { breaks }: BrokenRule): string | null {
  return places?.[breaks]?.wrong ?? broken_rules?.[breaks] ?? null;
}

/** Names the rule, field or parameter that these mutations break; null if unknown. */
export function brokenBy(lab: Lab, changes: readonly MutationDescription[]): string | null {
  const broken = changes.map(({ rule, where }) =>
    rule === null ? where : describeSymptom(lab, rule),
  );
  return broken.find((description) => description !== null) ?? null;
}

/** Returns the id of what {@link brokenBy} names. */
export function brokenId(lab: Lab, changes: readonly MutationDescription[]): string | null {
  const named = changes.find(({ rule }) => rule === null || describeSymptom(lab, rule) !== null);
  if (named === undefined) return null;
  // Each wrong value of a constant is a separate cause: merging them would present one value as the
  // only candidate.
  if (lab.timer_constants?.misreading(named.id)) return named.id;
  return named.rule === null ? named.where : ruleBrokenAt(lab, named.rule.breaks);
}

/**
 * Maps a key of a lab's `places` or `broken_rules` to its cause id. Keys in one `same_rules` group
 * share an id.
 */
export function ruleBrokenAt({ same_rules = [] }: Lab, key: string): string {
  return same_rules.find((keys) => keys.includes(key))?.[0] ?? key;
}

/** Says what to check. Mentions `name` only if it can't be mistaken for a plain word. */
function fixOf({ id, of, section }: MutationDescription, name: string): string {
  const reference = section ?? "the specification";
  // A wrong assignment gives the same bytes as writing the wrong field to the dump.
  if (of === "layout" && id.includes(`:${VALUE_OF_SIBLING}`))
    return `Check where your program sets ${name}, and check how it is dumped against ${reference}.`;
  // A bug where a parameter is used gives the same bytes as misreading it.
  if (of === "parameters")
    return `Check how you read ${name} (${reference}), and every place that uses it.`;
  const isNamed = of !== "simulation" || isIdentifier(name);
  const fieldPhrase = name === ALL_FIELDS ? name : `your ${name}`;
  const what = isNamed ? fieldPhrase : "your program";
  return `Check ${what} against ${reference}.`;
}
