import { compareFiles } from "../../src/files/diff/compare_files.ts";
import { NothingCompared } from "../../src/files/diff/format_diff.ts";
import { type FalseStatement, StatementChecker } from "./assay_output.ts";
import type { Choices } from "./choices.ts";
import type { JsonPair } from "./json_check.ts";
import type { Json } from "./json_model.ts";

/** The name of a member, the index of an element, or null for every element. */
type Steps = readonly (string | number | null)[];

export interface PairWithOptions extends JsonPair {
  readonly ignored: readonly Steps[];
  readonly only: readonly Steps[];
  readonly forms: readonly string[];
  /** An absolute tolerance. */
  readonly tolerance: number | null;
}

export function chooseOptions(choices: Choices, pair: JsonPair): PairWithOptions {
  const paths = pair.values.flatMap((value) => memberPaths(value, []));
  const some = (max: number) =>
    paths.length === 0
      ? []
      : choices.list(max, () =>
          choices
            .pick(paths)
            .map((step) => (typeof step === "number" && !choices.rarely(4) ? null : step)),
        );
  return {
    ...pair,
    ignored: some(3),
    only: choices.rarely(3) ? some(3) : [],
    forms: ["member order", "value spelling"].filter(() => choices.rarely(3)),
    tolerance: choices.rarely(4) ? 1 : null,
  };
}

function memberPaths(value: Json, at: Steps): Steps[] {
  if (value.is === "plain") return [];
  if (value.is === "array") return value.items.flatMap((item, i) => memberPaths(item, [...at, i]));
  return value.members.flatMap(({ name, value: part }) => [
    [...at, name],
    ...memberPaths(part, [...at, name]),
  ]);
}

/** Converts the sample's options to those of `compareFiles`. */
export function optionsOf({ areLines, ignored, only, forms, tolerance }: PairWithOptions) {
  const textOf = (steps: Steps) =>
    (areLines ? "line" : "") +
    steps
      .map((step, i) => (typeof step === "number" && areLines && i === 0 ? step + 1 : step))
      .map((step) => `[${step === null ? "" : JSON.stringify(step)}]`)
      .join("");
  return {
    ignoredPaths: [...ignored.map(textOf), ...forms],
    only: only.map(textOf),
    ...(tolerance !== null && { tolerance: { absolute: tolerance } }),
  };
}

/** Checks the verdict against a naive comparison of the values, index by index. */
export async function checkOptions(pair: PairWithOptions): Promise<FalseStatement[]> {
  const options = optionsOf(pair);
  const [expectedBytes, actualBytes] = pair.files.map(({ text }) => new TextEncoder().encode(text));
  const verdict = await compareFiles([expectedBytes, actualBytes] as never, null, {
    ...options,
    spans: [],
  }).then(
    ({ comparison }) => (comparison.verdict === "match" ? "match" : "mismatch"),
    (error) => (error instanceof NothingCompared ? "nothing" : Promise.reject(error)),
  );
  const expected = expectedVerdict(pair);
  const checker = new StatementChecker(verdict, expected);
  checker.check(`${verdict} with options`, verdict === expected);
  return checker.wrong;
}

function expectedVerdict(pair: PairWithOptions): string {
  const { files, values, ignored, only, forms, tolerance } = pair;
  if (files[0].text === files[1].text) return "match";
  if (ignored.length + only.length + forms.length === 0 && tolerance === null) return "mismatch";
  const isChosen = (at: Steps) =>
    only.some((path) => covers(path, at) && path.length === at.length);
  const compared = values
    .flatMap((value) => memberPaths(value, []))
    .filter((at) => isChosen(at) && !ignored.some((path) => covers(path, at)));
  if (only.length > 0 && compared.length === 0) return "nothing";
  return agree(pair, ...values, []) ? "match" : "mismatch";
}

/** Whether `at` matches the path or lies below it. */
function covers(path: Steps, at: Steps): boolean {
  return path.every((step, i) => (step === null ? typeof at[i] === "number" : step === at[i]));
}

function agree(
  pair: PairWithOptions,
  expectedValue: Json | undefined,
  actualValue: Json | undefined,
  at: Steps,
): boolean {
  const { ignored, only, forms } = pair;
  const isLeftOut = (place: Steps) =>
    ignored.some((path) => covers(path, place)) ||
    (only.length > 0 && !only.some((path) => covers(path.slice(0, place.length), place)));
  if (isLeftOut(at)) return true;
  if (expectedValue?.is === "plain" && actualValue?.is === "plain")
    return areAlike(pair, expectedValue.text, actualValue.text);
  if (expectedValue?.is === "array" && actualValue?.is === "array") {
    const length = Math.max(expectedValue.items.length, actualValue.items.length);
    return [...Array(length).keys()].every((i) =>
      agree(pair, expectedValue.items[i], actualValue.items[i], [...at, i]),
    );
  }
  if (expectedValue?.is !== "object" || actualValue?.is !== "object") return false;
  const [expected = [], actual = []] = [expectedValue, actualValue].map(({ members }) =>
    members.map(({ name }) => name).filter((name) => !isLeftOut([...at, name])),
  );
  const isWhole = only.length === 0 || only.some((path) => covers(path, at));
  if (isWhole && !forms.includes("member order") && `${expected}` !== `${actual}`) return false;
  // An object may have duplicate names. Pair them in order.
  return [...expected, ...actual].every((name) => {
    const [inExpected = [], inActual = []] = [expectedValue, actualValue].map(({ members }) =>
      members.filter((member) => member.name === name),
    );
    return (
      inExpected.length === inActual.length &&
      inExpected.every(({ value }, i) => agree(pair, value, inActual[i]?.value, [...at, name]))
    );
  });
}

/** Whether two scalars match under the options. Only `1.0` and `1` differ just in spelling. */
function areAlike({ forms, tolerance }: PairWithOptions, ...texts: [string, string]): boolean {
  if (texts[0] === texts[1]) return true;
  if (forms.includes("value spelling") && `${texts.toSorted()}` === "1,1.0") return true;
  const hasFloat = texts.some((text) => text === "1.0" || text === "1e3");
  return hasFloat && Math.abs(Number(texts[0]) - Number(texts[1])) <= (tolerance ?? -1);
}
