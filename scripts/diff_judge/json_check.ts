import type { Diff } from "../../src/trees/difference.ts";
import { pathText } from "../../src/trees/path.ts";
import { type FalseStatement, runAssay, StatementChecker } from "./assay_output.ts";
import { readFirstLine, type Statement } from "./first_line.ts";
import { compactJson, type Json, type JsonFile, type Member } from "./json_model.ts";

export interface JsonPair {
  /** Whether the files are JSON Lines: one element of the root list per line. */
  readonly areLines: boolean;
  readonly values: ValuePair;
  readonly files: readonly [expected: JsonFile, actual: JsonFile];
}

/** A difference, converted from Assay's form to the judge's. */
interface JsonDifference {
  readonly what: "value" | "spelling" | "fields" | "elements" | "entries";
  readonly path: string;
  readonly expected: string | null;
  readonly actual: string | null;
  readonly offset: number;
  readonly places: number;
}

interface JsonDifferences {
  readonly differences: readonly JsonDifference[];
  readonly total: number;
}

type ValuePair = readonly [expected: Json, actual: Json];

/** Compares two JSON texts, and checks the findings against their values. */
export async function checkJson({ areLines, values, files }: JsonPair): Promise<FalseStatement[]> {
  const texts = files.map(({ text }) => new TextEncoder().encode(text)) as [Uint8Array, Uint8Array];
  const { findings, report, line } = await runAssay(texts);
  // Changed values are reported first, then members that only the actual file has, then spellings,
  // then the order of members.
  const [normalExpected, normalActual] = [
    normalizeSpelling(values[0]),
    normalizeSpelling(values[1]),
  ];
  const stages: ValuePair[] = [
    [normalExpected, withoutExtra(normalActual, normalExpected)],
    [normalExpected, normalActual],
    values,
  ];
  const [expected, actual] =
    stages.find(
      ([inExpected, inActual]) => firstDifferingPath(inExpected, inActual, "") !== null,
    ) ?? values;
  const firsts = [
    firstDifferingPath(expected, actual, ""),
    firstDifferingPath(actual, expected, ""),
  ];
  const checker = new StatementChecker(
    line,
    `the first value that differs: ${firsts.join(" or ")}`,
  );
  checker.check("verdict", (files[0].text === files[1].text) === (report.verdict === "match"));
  const json = findings.text?.format === "json" ? findings.text.diff : null;
  const reported = json && toModelDifferences(json, areLines);
  if (report.verdict === "match") return checker.wrong;
  checker.check("read as JSON", reported != null);
  if (reported == null) return checker.wrong;
  for (const difference of reported.differences) {
    const { places, what, offset, path } = difference;
    if (places === 1)
      checker.check(`json ${what}`, isDifferenceTrue(difference, values), difference);
    const value = difference.actual === null || what !== "value" ? null : valueAt(values[1], path);
    const [start] = (value && files[1].places.get(value)) ?? [offset];
    checker.check("byte of a value", start === offset, difference);
  }
  if (reported.total === reported.differences.length && reported.differences.every(isSingle)) {
    checker.check(
      "values that nothing is said about",
      isRestSame(reported, values),
      reported.differences,
    );
  }
  const read = readFirstLine(line);
  checker.check("form of the first line", read !== null);
  if (read === null) return checker.wrong;
  const statement =
    "path" in read.said && areLines
      ? { ...read.said, path: toListPath(read.said.path) }
      : read.said;
  const startOf = (path: string) => {
    const value = valueAt(values[1], path);
    return (value && files[1].places.get(value)?.[0]) ?? Infinity;
  };
  const isLonger = statement.what === "long" && files[1].text.startsWith(files[0].text);
  const isShorter = statement.what === "short" && files[0].text.startsWith(files[1].text);
  checker.check(
    `first line: ${statement.what}`,
    isLonger || isShorter || namesFirstDifference(statement, firsts, startOf, reported),
  );
  return checker.wrong;
}

/** Converts a JSON Lines path to a list path: `line[2].hp` becomes `[1].hp`. */
function toListPath(path: string): string {
  return path === "line"
    ? ""
    : path.replace(/^line(?:\[(\d+)\])?/, (_, line) => (line === undefined ? "" : `[${line - 1}]`));
}

function toModelDifferences({ differences, total }: Diff, areLines: boolean): JsonDifferences {
  return {
    total,
    differences: differences.map(({ what, path, expected, actual, offsets, count, order }) => ({
      what: order?.of ?? (what === "respelled" ? "spelling" : "value"),
      path: areLines ? toListPath(pathText(path)) : pathText(path),
      expected: expected?.text ?? null,
      actual: actual?.text ?? null,
      offset: offsets[1],
      places: count,
    })),
  };
}

function isSingle({ places }: JsonDifference): boolean {
  return places === 1;
}

/** Replaces `1.0` with `1` everywhere. No other two values of the model differ only in spelling. */
function normalizeSpelling(value: Json): Json {
  if (value.is === "plain") return value.text === "1.0" ? { ...value, text: "1" } : value;
  if (value.is === "array") return { ...value, items: value.items.map(normalizeSpelling) };
  const members = value.members.map((member) => ({
    ...member,
    value: normalizeSpelling(member.value),
  }));
  return { ...value, members };
}

/** Recursively removes the members that `other` lacks. */
function withoutExtra(value: Json, other: Json | undefined): Json {
  if (value.is === "array" && other?.is === "array") {
    return { ...value, items: value.items.map((item, i) => withoutExtra(item, other.items[i])) };
  }
  if (value.is !== "object" || other?.is !== "object") return value;
  const members = value.members.flatMap((member) => {
    const known = other.members.find(({ name }) => name === member.name);
    return known ? { ...member, value: withoutExtra(member.value, known.value) } : [];
  });
  return { ...value, members };
}

/**
 * Finds the path of the first difference in `root`'s order, with parts that only `other` has last;
 * null if there is none.
 */
function firstDifferingPath(root: Json, other: Json, path: string): string | null {
  if (root.is === "plain" || root.is !== other.is) {
    return compactJson(root) === compactJson(other) ? null : path;
  }
  const [parts, others] = [partsOf(root, path), partsOf(other, path)];
  for (const [at, value] of [...parts, ...others]) {
    const [expected, actual] = [parts.get(at), others.get(at)];
    const differing = expected && actual ? firstDifferingPath(expected, actual, at) : value && at;
    if (differing !== null) return differing;
  }
  return null;
}

function partsOf(value: Json, path: string): Map<string, Json> {
  if (value.is === "plain") return new Map();
  if (value.is === "array") return new Map(value.items.map((item, i) => [`${path}[${i}]`, item]));
  return new Map(value.members.map((member) => [memberPath(path, member.name), member.value]));
}

function memberPath(path: string, name: string): string {
  if (!/^\w+$/.test(name)) return `${path}["${name}"]`;
  return path === "" ? name : `${path}.${name}`;
}

const STEP = /^(?:\.?(\w+)|\["([^"]*)"\]|\[(\d+)\]|\[(\w+|"[^"]*")=([^\]]*)\])/;

/** The value at a path such as `units[id=7].hp`, or null. */
function valueAt(root: Json, path: string): Json | null {
  let value: Json | null = root;
  for (let rest = path; rest !== "" && value !== null;) {
    const step = STEP.exec(rest);
    if (step === null) return null;
    rest = rest.slice(step[0].length);
    const [, plain, quoted, index, key, known] = step;
    const items: readonly Json[] = value.is === "array" ? value.items : [];
    if (index !== undefined) value = items[Number(index)] ?? null;
    else if (key === undefined) value = memberOf(value, plain ?? quoted);
    else
      value =
        items.find((item) => isSpelled(memberOf(item, key.replaceAll('"', "")), known ?? "")) ??
        null;
  }
  return value;
}

function memberOf(value: Json, name: string | undefined): Json | null {
  const members = value.is === "object" ? value.members : [];
  return members.find((member) => member.name === name)?.value ?? null;
}

/**
 * Whether a value is written as `text`, ignoring whitespace. Long text always passes, as it may be
 * truncated.
 */
function isSpelled(value: Json | null, text: string): boolean {
  if (value === null) return false;
  const [own, other] = [compactJson(value), text].map((spelling) => spelling.replaceAll(/\s/g, ""));
  return own === other || (other?.length ?? 0) > 40;
}

/**
 * Whether the files have the reported values. The path refers to the actual file, or to the
 * expected file for a missing element.
 */
function isDifferenceTrue(
  { what, path, expected, actual }: JsonDifference,
  [inExpected, inActual]: ValuePair,
): boolean {
  const value = valueAt(inActual, path);
  if (what === "spelling") {
    return [expected, actual].sort().join() === "1,1.0" && isSpelled(value, actual ?? "");
  }
  if (what !== "value") return value !== null && value.is !== "plain";
  if (actual !== null) return isSpelled(value, actual) && actual !== expected;
  // Inside a moved element, the path may refer to either file.
  const isLost = isLostMember(inActual, path) || valueAt(inActual, path) === null;
  return isLost || isSpelled(valueAt(inExpected, path), expected ?? "");
}

/** Whether the path's parent object exists but lacks this member. */
function isLostMember(actual: Json, path: string): boolean {
  const [, holder] = /^(.*?)\.?(?:\w+|\["[^"]*"\])$/.exec(path) ?? [];
  if (holder === undefined) return false;
  return valueAt(actual, path) === null && valueAt(actual, holder)?.is === "object";
}

/** Whether undoing all reported differences turns the actual value into the expected value. */
function isRestSame({ differences }: JsonDifferences, [inExpected, inActual]: ValuePair): boolean {
  const values = differences.filter(({ what }) => what === "value" || what === "spelling");
  const changes = new Map<Json, string | null>();
  const lost = new Set<Json>();
  let members = "";
  for (const { path, expected, actual } of values) {
    const value = valueAt(actual === null ? inExpected : inActual, path);
    if (actual !== null) changes.set(value as Json, expected);
    else if (isLostMember(inActual, path)) {
      const [, name] = /([^.["]+)(?:"\])?$/.exec(path) ?? [];
      members += `"${name}":${expected}`;
    } else if (value !== null) lost.add(value);
    else return true;
  }
  const isOrdered = members === "" && values.length === differences.length;
  const [expectedText, undoneText] = [
    serializeWithout(inExpected, lost),
    serializeWith(inActual, changes) + members,
  ];
  return isOrdered ? expectedText === undoneText : sorted(expectedText) === sorted(undoneText);
}

/** Serialises a value without the nested values in `lost`. */
function serializeWithout(value: Json, lost: ReadonlySet<Json>): string {
  return serializeWith(value, new Map([...lost].map((lostValue) => [lostValue, null])));
}

/**
 * Serialises a value, substituting the text in `changes` for nested values. A null omits the value.
 */
function serializeWith(value: Json, changes: ReadonlyMap<Json, string | null>): string {
  const other = changes.get(value);
  if (other !== undefined) return (other ?? "").replaceAll(/\s/g, "");
  if (value.is === "plain") return value.text.replaceAll(/\s/g, "");
  const isRetained = (part: Json) => changes.get(part) !== null;
  if (value.is === "array") {
    return `[${value.items.filter(isRetained).map((item) => serializeWith(item, changes))}]`;
  }
  const members = value.members.filter((member: Member) => isRetained(member.value));
  const texts = members.map((member) => `${name(member)}:${serializeWith(member.value, changes)}`);
  return `{${texts}}`;
}

function name(member: Member): string {
  return JSON.stringify(member.name).replaceAll(/\s/g, "");
}

/**
 * Sorts a string's characters, to compare JSON regardless of order. Drops commas, whose number
 * depends on the parts.
 */
function sorted(text: string): string {
  return [...text.replaceAll(/[\s,]/g, "")].sort().join("");
}

/** Whether the first line names the first difference, or the list or object that contains it. */
function namesFirstDifference(
  statement: Statement,
  firsts: readonly (string | null)[],
  startOf: (path: string) => number,
  { differences }: JsonDifferences,
): boolean {
  if (statement.what === "recurring") return true;
  if (statement.what === "space") return firsts.every((path) => path === null);
  if (!("path" in statement)) return false;
  const path = statement.path === "the file" ? "" : statement.path;
  // If a list's elements were moved, a path into the list counts as naming the list.
  const moved = differences.find(
    (difference) => difference.what === "elements" && isInside(path, difference.path),
  );
  const list = moved?.path ?? path.replace(/\[((\w+|"[^"]*")=.*|\d+\])$/s, "");
  return firsts.some((first) => {
    if (statement.what === "order") return first === null || startOf(path) <= startOf(first);
    if (first === null) return false;
    // A recurring difference has a path without indexes.
    const place = path.includes("[]") ? first.replaceAll(/\[\d+\]/g, "[]") : first;
    return place === path || (list !== path && isInside(place, list));
  });
}

function isInside(path: string, outer: string): boolean {
  return (
    outer === "" || path === outer || path.startsWith(`${outer}.`) || path.startsWith(`${outer}[`)
  );
}
