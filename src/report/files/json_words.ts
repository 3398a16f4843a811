import { plural } from "../../base/text/plural.ts";
import type { JsonDifferences } from "../../diff/files/json_differences.ts";
import { FORMS } from "../../diff/files/json_forms.ts";
import type { JsonDifference } from "../../diff/files/json_places.ts";
import { partsThatDiffer } from "../words/shown_value.ts";
import { shorten } from "../words/visible.ts";
import { numbersApartInWords } from "./numbers_apart.ts";
import { toldApart } from "./told_apart.ts";

const SHOWN_CHARACTERS = 60;

/** `is 0, expected 1`. Of long values the part that differs is shown. */
function pairInWords(actual: string, expected: string): string {
  const [theirs, ours] = toldApart(partsThatDiffer(actual, expected, SHOWN_CHARACTERS));
  return `is ${theirs}, expected ${ours}`;
}

/** A sentence for each difference between JSON values. Only the first one about an order says what to do. */
export function jsonInWords({ differences }: JsonDifferences): string[] {
  const [first, ...rest] = differences;
  if (first !== undefined && isOnlyForm(differences)) {
    const form = isOfOrder(first)
      ? orderInWords({ ...first, isWhole: false })
      : spellingInWords(
          first,
          `the spelling of ${first.what === "name" ? "the name " : ""}${first.path}`,
        );
    return [`the values are the same, but ${form}`, ...rest.map(differenceInWords)];
  }
  const advised = differences.find(isOfOrder);
  return differences.flatMap((one) => [
    differenceInWords(one) + (one === advised ? FROM_A_MAP : ""),
    ...(othersInWords(one) ?? []),
  ]);
}

/** Names the elements after the first that only one file has; null if there are none. */
function othersInWords({ others, places, actual }: JsonDifference): [string] | null {
  if (others.length === 0) return null;
  const more = places - 1 - others.length;
  const paths = `${others.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
  return [`also ${actual === null ? "missing" : "not expected"}: ${paths}`];
}

/** A difference as a row of a table. A value is null if the file lacks it. */
interface JsonRow {
  readonly path: string;
  readonly expected: string | null;
  readonly actual: string | null;
  /** What the two values don't show. */
  readonly remark: string;
}

/** The listed differences, and how many more there are. */
export interface JsonRows {
  readonly rows: readonly JsonRow[];
  readonly more: number;
  /** How many of the report's sentences say the same as the rows. */
  readonly sentences: number;
}

export function jsonRows(json: JsonDifferences): JsonRows {
  const rows = json.differences.map(jsonRow);
  return { rows, more: json.total - rows.length, sentences: jsonInWords(json).length };
}

/** For each difference, the name for --ignore that hides it; null if that would hide more. */
export function ignorableNames({ differences, total }: JsonDifferences): (string | null)[] {
  return differences.map((one) => {
    const { what, kind, expected, actual } = one;
    if (what in FORMS) return FORMS[what] ?? null;
    // No name stands for the order of a list, or for an element that one file lacks.
    if (what !== "value" || (kind.endsWith("[]") && (!expected || !actual))) return null;
    // In a list, a name covers many places, and these may have differences that are only counted.
    if (kind.includes("[]") && total > differences.length) return null;
    const whole = kind.replace(/(\[\])+$/, "");
    const isHidden = (other: JsonDifference) =>
      other.kind.startsWith(whole) && ".[ ".includes(other.kind.charAt(whole.length));
    return differences.some((other) => other !== one && isHidden(other)) ? null : kind;
  });
}

/** Characters of a value that stand in a table. */
const CELL_CHARACTERS = 200;

/** Of parts in another order, a row has the first two that don't belong together. */
function jsonRow(difference: JsonDifference): JsonRow {
  const { what, path, kind, places, parting, isSame } = difference;
  const [expected, actual] = parting ?? [difference.expected, difference.actual];
  const [right, wrong] = toldApart(partsThatDiffer(expected ?? "", actual ?? "", CELL_CHARACTERS));
  const isOrder = isOfOrder(difference);
  const [, among] = whereInWords(isOrder ? { ...difference, kind: `${kind}.` } : difference);
  const first = isOrder ? " comes first" : "";
  const isPair = expected !== null && actual !== null && what === "value";
  const remarks = [
    isOrder
      ? `${what} in another order`
      : what in FORMS
        ? `same ${spelled(what)}, other spelling`
        : "",
    ...(othersInWords(difference) ?? [
      places === 1 ? "" : isPair && !isSame ? `differs in ${among}` : `in ${among}`,
    ]),
  ];
  const remark = remarks.filter((one) => one !== "").join(", ");
  return {
    path: path === "line" ? "the lines" : path || "the file",
    expected: expected && right + first,
    actual: actual && wrong + first,
    remark: `${isPair ? numbersApartInWords(expected, actual) : ""} ${remark}`.trim(),
  };
}

/** What to do if only the form differs. */
export function jsonNotes({ differences }: JsonDifferences): string[] {
  if (!isOnlyForm(differences)) return [];
  const notes = differences.map(({ what }) => {
    const advice =
      what === "members"
        ? "sort the members in both programs, or ignore their order"
        : "write values the same way in both programs, or ignore their spelling";
    return `${advice}: --ignore '${FORMS[what]}'`;
  });
  return [...new Set(notes)];
}

/** Differences of form are listed last, and only if there is room for all else. */
function isOnlyForm([first]: readonly JsonDifference[]): boolean {
  return first !== undefined && first.what in FORMS;
}

function spelled(what: JsonDifference["what"]): string {
  return what === "name" ? "name" : "value";
}

function spellingInWords(difference: JsonDifference, subject: string): string {
  const { expected, actual, places } = difference;
  const more = places === 1 ? "" : `; the spelling differs in ${whereInWords(difference)[1]}`;
  return `${subject} ${pairInWords(actual ?? "", expected ?? "")}${more}`;
}

function isOfOrder({ what }: JsonDifference): boolean {
  return what === "members" || what === "elements";
}

/** What recurs is told once: `hp is missing in all 62 lines`. */
function differenceInWords(difference: JsonDifference): string {
  const { what, path, places, expected, actual } = difference;
  if (isOfOrder(difference)) return orderInWords(difference);
  if (what in FORMS) {
    return spellingInWords(difference, `${path} has the same ${spelled(what)}, but its spelling`);
  }
  const [member, among] = whereInWords(difference);
  const where = `in ${among}`;
  if (expected !== null && actual !== null) {
    const pair = pairInWords(actual, expected) + numbersApartInWords(expected, actual);
    if (places === 1) return `${path} ${pair}`;
    // An element itself.
    if (member === "") return `${path} ${pair}; ${among} differ`;
    return difference.isSame
      ? `${member} ${pair}, ${where}`
      : `${path} ${pair}; ${member} differs ${where}`;
  }
  const isMissing = actual === null;
  if (member !== "") {
    const presence = isMissing ? "is missing" : "is there, but not expected";
    if (places === 1) return `${path} ${presence}`;
    return `${member} ${presence}${isMissing ? " " : ", "}${where}`;
  }
  // A whole element. If a key names it, that says enough.
  const value = /\[\d+\]$/.test(path)
    ? `: ${shorten(expected ?? actual ?? "", SHOWN_CHARACTERS)}`
    : "";
  if (places === 1)
    return `${path} ${isMissing ? "is missing" : "is there, but not expected"}${value}`;
  const elements = elementsOf(difference.kind, places);
  const presence = isMissing ? "are missing" : "are there, but not expected";
  return `${elements} ${presence}; the first is ${path}${value}`;
}

function orderInWords(difference: JsonDifference): string {
  const { what, path, kind, places, count, isWhole } = difference;
  const isMembers = what === "members";
  const parts = isMembers ? "members" : "elements";
  if (places > 1) {
    const [, among] = whereInWords({ ...difference, kind: `${kind}.` });
    return `${parts} are in another order in ${among}`;
  }
  if (path === "line") {
    const lines = isWhole ? `the file has the same ${plural(count, "line")}` : "the lines are";
    return `${lines} in another order`;
  }
  const of = path === "" ? "the file" : path;
  const same = `${of} has the same ${plural(count, isMembers ? "member" : "element")}`;
  return `${isWhole ? same : `the ${parts} of ${of} are`} in another order`;
}

/** The member within its element, and in how many elements it is: `hp`, `all 62 lines`. */
function whereInWords({
  kind,
  places,
  elements,
  hasAdded,
}: JsonDifference): [member: string, among: string] {
  const end = kind.lastIndexOf("[]") + 2;
  const member = end === 1 ? kind : kind.slice(end).replace(/^\./, "");
  if (elements === null || end === 1) return [member && kind, plural(places, "place")];
  const all = elementsOf(kind.slice(0, end), elements) + (hasAdded ? " that both files have" : "");
  return [member, places === elements ? `all ${all}` : `${places} of ${all}`];
}

/** `62 lines`, or `3 elements of units`. */
function elementsOf(kind: string, count: number): string {
  const list = kind.replace(/\[\]$/, "");
  if (list === "line") return plural(count, "line");
  return `${plural(count, "element")}${list === "" ? "" : ` of ${list}`}`;
}

/** What to do if parts come in another order. Either file may be the unsorted one. */
export const FROM_A_MAP = "; if they come from a hash map, sort them in both programs";
