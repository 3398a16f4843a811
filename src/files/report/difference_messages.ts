import { plural } from "../../base/text/plural.ts";
import { explainNumberDifference } from "../../report/files/number_hints.ts";
import { partsThatDiffer } from "../../report/text_parts/format_value.ts";
import { IN_ANOTHER_ORDER, NOT_EXPECTED } from "../../report/text_parts/phrases.ts";
import { shorten } from "../../report/text_parts/visible.ts";
import type {
  Diff,
  Difference,
  FloatSummaries,
  FloatSummary,
  OrderDifference,
} from "../../trees/difference.ts";
import { ALL_LINES, type Path, type PathStep, pathText, wildcardPath } from "../../trees/path.ts";
import { MEMBER_ORDER, VALUE_SPELLING } from "../../trees/selection.ts";
import { NO_BYTES } from "../formats/binary/binary_tree.ts";
import { isMaskName } from "../formats/lines/line_mask.ts";
import { LINE_ENDS } from "../formats/lines/text_value.ts";
import { TIMESTAMPS } from "../formats/lines/timestamps.ts";
import { describeAlikeNames, disambiguate } from "./disambiguate.ts";
import { explainLineDifference } from "./value_hints.ts";

const SHOWN_CHARACTERS = 60;
const MOVED_CHARACTERS = 30;
const STYLE_CHARACTERS = 90;

/** Advice for reordered elements. Either file may be the unsorted one. */
export const HASH_MAP_ADVICE = "; if they come from a hash map, sort them in both programs";
export const SORT_RULE_ADVICE =
  "; both look sorted, so check that both programs sort by the same rule and locale";

/**
 * A sentence for each difference. Only the first reordering gets advice. `describe` may add to a
 * sentence.
 */
export function describeDiff(
  { differences }: Pick<Diff, "differences">,
  describe = describeDifference,
): string[] {
  const [first, ...rest] = differences;
  // Formatting differences are listed last, so if one comes first, no value differs.
  // An absent value is excluded: only a schema can tell whether it equals the default.
  if (first?.form != null && partOfLine(first) === null && first.expected && first.actual) {
    const subject = `the spelling of ${first.region === "lead" ? "the name " : ""}${describePlace(first.path)}`;
    const form = first.order ? describeReordering(first, false) : describeSpelling(first, subject);
    return [
      `the values are the same, but ${form}`,
      ...rest.map((difference) => describe(difference)),
    ];
  }
  const advised = differences.find(({ what }) => what === "moved");
  const advice = advised?.order ? adviceOn(advised.order) : "";
  return differences.flatMap((difference) => [
    [
      describe(difference) + (difference === advised ? advice : ""),
      describeLookAlike(difference, differences),
    ]
      .filter(Boolean)
      .join("; "),
    ...(describeOthers(difference) ?? []),
  ]);
}

function adviceOn({ areSorted, moved, count }: OrderDifference): string {
  if (areSorted) return SORT_RULE_ADVICE;
  // Suggest a hash map only if most parts moved. Add 1, because one part never counts as moved.
  return 2 * (moved.count + 1) > count ? HASH_MAP_ADVICE : "";
}

/**
 * If a missing name looks like an unexpected one, shows both with their code points; otherwise
 * null.
 */
export function describeLookAlike(missing: Difference, all: readonly Difference[]): string | null {
  if (missing.what !== "missing") return null;
  const namesIn = ({ path, others }: Difference) => [path, ...others].map(pathText);
  const added = all.filter(({ what }) => what === "added").flatMap(namesIn);
  return describeAlikeNames(namesIn(missing), added);
}

/** Describes a difference in one sentence, even if it recurs: `line[].hp is missing in all 62 lines`. */
export function describeDifference(difference: Difference): string {
  const { path, form, isMetadata } = difference;
  if (isMetadata && form === null && isEntry(path.at(-2))) return describeMetadata(difference);
  const place = describePlace(path);
  switch (difference.what) {
    case "moved":
      return describeReordering(difference, difference.order?.isWhole === true);
    case "respelled": {
      const part = partOfLine(difference);
      if (part !== null) return describePart(difference, `${part} ${place}`);
      const subject = `${place} has the same ${respelledPart(difference)}, but its spelling`;
      return describeSpelling(difference, subject);
    }
    case "changed":
      return describeChange(difference);
    default:
      return describePresence(difference);
  }
}

/** Suggests --ignore options if only the formatting differs. */
export function formNotes({ differences }: Pick<Diff, "differences">): string[] {
  const forms = differences[0]?.form == null ? [] : differences.map(({ form }) => form);
  // Skip line masks such as timestamps, which have their own hint.
  return [...new Set(forms)]
    .filter((form) => !isMaskName(form ?? ""))
    .map((form) => `${ADVICE[form ?? ""] ?? "to ignore this,"} pass --ignore '${form}'`);
}

const ADVICE: Readonly<Record<string, string>> = {
  [MEMBER_ORDER]: "sort the fields the same way in both programs, or",
  [LINE_ENDS]: "use the same line endings in both programs, or",
  [VALUE_SPELLING]: "write values the same way in both programs, or",
};

/**
 * How many floats differ, and by how much at most. A single wrong float gets no note, since it has
 * its own sentence.
 */
export function floatNotes({
  floats,
  nearMisses,
  tolerated,
  hasOtherPadding,
}: FloatSummaries & Pick<Diff, "hasOtherPadding">): string[] {
  const notes: string[] = [];
  if (hasOtherPadding) {
    notes.push(
      "the spacing around a number differs, which a tolerance allows only at the same column width",
    );
  }
  if (floats !== null && floats.count > 1) {
    const beyond = tolerated === null ? "" : " beyond the tolerance";
    notes.push(`${floats.count} floats differ${beyond}, ${describeDistance(floats)}`);
  }
  if (nearMisses !== null) notes.push(describeNearMisses(nearMisses));
  if (tolerated !== null) {
    const differ = tolerated.count === 1 ? "1 float differs" : `${tolerated.count} floats differ`;
    notes.push(`${differ} within the tolerance, ${describeDistance(tolerated)}`);
  }
  return notes;
}

/** Gives the distance in full, because it would equal the bound if it were rounded. */
function describeNearMisses({ count, max, path }: FloatSummary): string {
  const [place, distance] = [describePlace(path), `abs=${max.absolute}, rel=${max.relative}`];
  return count === 1
    ? `a float in ${place} misses the tolerance only by rounding: its distance is ${distance}`
    : `${count} floats miss the tolerance only by rounding, such as in ${place}: their distance is at most ${distance}`;
}

/** Above this many ulp, the relative distance is more informative. */
const MAX_SHOWN_ULP = 1e6;

/** Describes the largest float distance, in the syntax of `--tolerance`. */
function describeDistance({ max, path }: FloatSummary): string {
  const steps = max.ulp > MAX_SHOWN_ULP ? "" : `, ulp=${max.ulp}`;
  return `by at most abs=${roundedUp(max.absolute)}, rel=${roundedUp(max.relative)}${steps}; largest at ${describePlace(path)}`;
}

/** Rounds up to two significant digits, so the result is still an upper bound. */
function roundedUp(value: number): string {
  const [digits, power] = value.toExponential(1).split("e");
  const near = Number(`${digits}e${power}`);
  const bound = near >= value ? near : Number(`${(Number(digits) + 0.1).toFixed(1)}e${power}`);
  return bound < 0.001 ? bound.toExponential() : String(bound);
}

/** Formats a path, with "field " before a leading number so that it doesn't read as a value. */
function describePath(path: Path): string {
  return ("isFieldNumber" in (path[0] ?? {}) ? "field " : "") + pathText(path);
}

/** The path as text, or "the file" for the root. */
export function describePlace(path: Path): string {
  return describePath(path) || "the file";
}

export function isAllLines(path: Path): boolean {
  return path.length === 1 && path[0] === ALL_LINES;
}

export function respelledPart({ region }: Difference): string {
  return region === "lead" ? "name" : "value";
}

/** The texts of both sides; empty for an absent side. Strips the colon after a member's name. */
export function textsOf({
  expected,
  actual,
  region,
}: Difference): [expected: string, actual: string] {
  const textOf = (text = "") =>
    region === "lead" ? text.trimEnd().replace(/:$/, "").trimEnd() : text;
  return [textOf(expected?.text), textOf(actual?.text)];
}

/** `is 0, expected 1`. Long values are cut to the part that differs. */
function describePair(difference: Difference, max = SHOWN_CHARACTERS, verb = "is"): string {
  const [expected, actual] = textsOf(difference);
  const [actualText, expectedText] = disambiguate(partsThatDiffer(actual, expected, max));
  const format = (text: string) => (verb === "is" && text === NO_BYTES ? "empty" : text);
  return `${verb} ${format(actualText)}, expected ${format(expectedText)}`;
}

function describeChange(difference: Difference): string {
  const { path, count, isUniform, region, innerOffsets } = difference;
  if (region === "bytes") {
    const content = pathText(path) || "the content";
    return `at byte ${innerOffsets?.[1]} of ${content}, ${describePair(difference, SHOWN_CHARACTERS, "found")}`;
  }
  const pair = describePair(difference) + explainDifference(difference);
  const first = `${describePlace(path)} ${pair}`;
  if (count === 1) return first;
  const [member, among] = describeLocation(difference);
  if (member === "") return `${first}; ${among} differ`;
  return isUniform ? `${member} ${pair}, in ${among}` : `${first}; ${member} differs in ${among}`;
}

/** `README has mode 0664, expected 0644`. */
function describeMetadata(difference: Difference): string {
  const { path, count } = difference;
  const [, among] = describeLocation(difference);
  const entry = pathText(path.slice(0, -1));
  // Show an entry by its plain name, which `--ignore` and `--only` accept too.
  const name = /^\[name="([\w./@+-]+)"\]$/.exec(entry)?.[1] ?? entry;
  const [expected, actual] = firstPhrases(textsOf(difference));
  const [actualText, expectedText] = disambiguate(
    partsThatDiffer(actual, expected, STYLE_CHARACTERS),
  );
  const what = pathText(path.slice(-1));
  const has = actual === "" ? `no ${what}` : `${what} ${actualText}`;
  const more = count === 1 ? "" : `; ${what} differs in ${among}`;
  return `${name} has ${has}, expected ${expected === "" ? "none" : expectedText}${more}`;
}

/**
 * Shortens comma-separated values, such as three timestamps, to their first item and the first item
 * that differs.
 */
function firstPhrases(texts: readonly [string, string]): [string, string] {
  const [partsA = [], partsB = []] = texts.map((text) =>
    /^["…]/.test(text) ? [text] : text.split(", "),
  );
  const at = [...partsA, ""].findIndex((phrase, i) => phrase !== partsB[i]);
  const format = (all: string[]) => all.filter((_, i) => i === 0 || i === at).join(", ");
  return [format(partsA), format(partsB)];
}

function isEntry(step: PathStep | undefined): boolean {
  return step !== undefined && "isEntry" in step;
}

/** Suggests why two numbers differ. Also handles two lines that differ in one number. */
export function explainDifference(difference: Difference): string {
  if (difference.mayBeSame) return " (may be the same value; check with --proto)";
  const isLine = isAllLines(difference.path.slice(0, -1));
  return (isLine ? explainLineDifference : explainNumberDifference)(...textsOf(difference));
}

/**
 * Names the differing part of a line, such as `the end of`, to go before its path; null for other
 * differences.
 */
export function partOfLine({ form }: Difference): string | null {
  if (form === LINE_ENDS) return "the end of";
  if (form === null || !isMaskName(form)) return null;
  return form === TIMESTAMPS ? "the time in" : `the ${form} value in`;
}

function describePart(difference: Difference, subject: string): string {
  const { count, listSize } = difference;
  // The count leaves out the lines that also differ in other ways.
  const atLeast = count === listSize?.elements ? "" : "at least ";
  const more = count === 1 ? "" : `; it differs in ${atLeast}${describeLocation(difference)[1]}`;
  return `${subject} ${describePair(difference)}${more}`;
}

function describePresence(difference: Difference): string {
  const { what, path, count } = difference;
  const isMissing = what === "missing";
  const presence = isMissing ? "missing" : NOT_EXPECTED;
  const last = path.at(-1);
  if (difference.form !== null) return describeDefault(difference);
  if (last === undefined || "name" in last) {
    if (count === 1) return `${describePlace(path)} is ${presence}`;
    const [member, among] = describeLocation(difference);
    return `${member} is ${presence}${isMissing ? "" : ","} in ${among}`;
  }
  // Omit the value if a key already identifies the element.
  const value = "key" in last ? "" : `: ${shorten(textsOf(difference).join(""), SHOWN_CHARACTERS)}`;
  if (count === 1) return `${describePath(path)} is ${presence}${value}`;
  const elements = elementsOf(path, count);
  return `${elements} are ${presence}; the first is ${describePath(path)}${value}`;
}

/** Describes a member that one file omits because it has its default value. */
function describeDefault(difference: Difference): string {
  const { what, path, count } = difference;
  const presence = what === "missing" ? "expected, but not written" : "written, but not expected";
  const more = count === 1 ? "" : `, in ${describeLocation(difference)[1]}`;
  return `${describePath(path)} = ${textsOf(difference).join("")} (a default value) is ${presence}${more}`;
}

/** Lists the missing or added elements after the first, if any. */
export function describeOthers({ what, others, count }: Difference): [string] | null {
  if (others.length === 0) return null;
  const more = count - 1 - others.length;
  const paths = `${others.map(describePath).join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
  return [`also ${what === "missing" ? "missing" : "not expected"}: ${paths}`];
}

/** Describes a spelling difference. `subject` is unused for a style such as "float64". */
function describeSpelling(difference: Difference, subject: string): string {
  const [, among] = describeLocation(difference);
  const more = difference.count === 1 ? "" : `; the spelling differs in ${among}`;
  if (difference.region !== "style") return `${subject} ${describePair(difference)}${more}`;
  const pair = describePair(difference, STYLE_CHARACTERS, "is written as");
  return `${describePlace(difference.path)} ${pair}${more}`;
}

function describeReordering(difference: Difference, isWhole: boolean): string {
  const { path, order } = difference;
  const { of = "elements", count = 0 } = order ?? {};
  const keys = describeFirstKeys(difference);
  if (difference.count > 1) {
    return `${of} are ${IN_ANOTHER_ORDER} in ${describeLocation(difference)[1]}${keys}`;
  }
  if (isAllLines(path)) {
    const lines = isWhole ? `the file has the same ${plural(count, "line")}` : "the lines are";
    const from = order?.firstLine === undefined ? "" : `, from line ${order.firstLine} on`;
    return `${lines} ${IN_ANOTHER_ORDER}${from}${order ? describeMoved(path, order) : ""}`;
  }
  return describeOrder(describePlace(path), of, isWhole ? count : null) + keys;
}

/** `; 2 have moved: line[3] "d", line[4] "h"` */
function describeMoved(path: Path, { moved: { count, first } }: OrderDifference): string {
  if (count === 0) return "";
  const lines = first.map(
    ({ index, text }) => `${pathText([...path, { index }])} ${shorten(text, MOVED_CHARACTERS)}`,
  );
  const more = count > first.length ? ` and ${count - first.length} more` : "";
  return `; ${count} ${count === 1 ? "has" : "have"} moved: ${lines.join(", ")}${more}`;
}

/**
 * Says that the `parts` of a list, such as "elements", are reordered. `count` is their number if
 * nothing else differs.
 */
export function describeOrder(list: string, parts: string, count: number | null): string {
  if (count === null) return `the ${parts} of ${list} are ${IN_ANOTHER_ORDER}`;
  return `${list} has the same ${plural(count, parts.slice(0, -1), parts)} ${IN_ANOTHER_ORDER}`;
}

/** Names the first two members that are out of order. They often show how each program sorts. */
function describeFirstKeys({ order, path, count }: Difference): string {
  if (order?.of !== "fields") return "";
  const [expected = "", actual = ""] = order.divergence.map(({ text }) =>
    order.hasFieldNumbers ? text.replace(/^"(\d+)"$/, "field $1") : text,
  );
  const [early, late] = disambiguate(partsThatDiffer(actual, expected, SHOWN_CHARACTERS));
  const where = count > 1 ? `in ${describePlace(path)}, ` : "";
  return `: ${where}${late} should come before ${early}`;
}

/**
 * The member's path in any element, and how many are affected: `line[].hp`, `all 62 lines`.
 * The path is empty for the element itself.
 */
export function describeLocation({
  path,
  count,
  listSize,
}: Difference): [member: string, among: string] {
  const list = path.findLastIndex((step) => !("name" in step));
  const member = list === path.length - 1 ? "" : describePath(wildcardPath(path));
  if (listSize === null) return [member, plural(count, "place")];
  const shared = listSize.hasAdded ? " that both files have" : "";
  const all = elementsOf(path.slice(0, list + 1), listSize.elements) + shared;
  return [member, count === listSize.elements ? `all ${all}` : `${count} of ${all}`];
}

/** `62 lines` or `3 elements of units`, given the path of one element. */
function elementsOf(element: Path, count: number): string {
  const list = element.slice(0, -1);
  if (isAllLines(list)) return plural(count, "line");
  const elements = isEntry(element.at(-1))
    ? plural(count, "entry", "entries")
    : plural(count, "element");
  return `${elements}${list.length === 0 ? "" : ` of ${describePath(wildcardPath(list))}`}`;
}
