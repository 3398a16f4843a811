import { dumpParseError } from "../../dumps/layout/fields.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import type { SuiteScenario } from "../../labs/parts/suite.ts";

/** A parameter of a run, inferred from its dump. */
export interface InferredParameter {
  readonly name: string;
  readonly value: number;
  /** Whether `value` is only a lower bound. */
  readonly is_lower_bound: boolean;
  /** Whether `value` was derived from numbered strings, such as commands or keys. */
  readonly is_counted: boolean;
}

/** Reads parameters of the run from its dump, even if the dump is cut off or malformed. */
export function inferParameters(
  { shown_parameters = [], parameters, field_map }: Lab,
  dump: Uint8Array,
): InferredParameter[] {
  const isReadable = dumpParseError(field_map, dump) === null;
  const view = new DataView(dump.buffer, dump.byteOffset, dump.byteLength);
  return shown_parameters.flatMap((parameter) => {
    const { name, is_lower_bound } = parameter;
    const value =
      "prefix" in parameter
        ? countNumberedStrings(view, parameter.prefix)
        : isReadable
          ? view.getUint32(parameter.offset, true)
          : null;
    const isLegal = value !== null && parameters[name]?.type.parse(String(value)) !== null;
    return isLegal ? [{ name, value, is_lower_bound, is_counted: "prefix" in parameter }] : [];
  });
}

/**
 * One more than the highest number after `prefix` in any length-prefixed string; null if there is
 * none.
 */
function countNumberedStrings(view: DataView, prefix: string): number | null {
  const isDigit = (at: number): boolean => {
    const digit = view.getUint8(at);
    return digit >= 0x30 && digit <= 0x39;
  };
  const max = prefix.length + 10;
  let count: number | null = null;
  for (let at = 4; at + prefix.length < view.byteLength; at++) {
    if (view.getUint8(at) !== prefix.charCodeAt(0)) continue;
    const length = view.getUint32(at - 4, true);
    if (length <= prefix.length || length > max || at + length > view.byteLength) continue;
    let number = 0;
    let i = 1;
    while (i < prefix.length && view.getUint8(at + i) === prefix.charCodeAt(i)) i++;
    if (i < prefix.length) continue;
    while (i < length && isDigit(at + i)) number = number * 10 + view.getUint8(at + i++) - 0x30;
    if (i === length) count = Math.max(count ?? 0, number + 1);
  }
  return count;
}

/**
 * Whether a scenario fits the inferred parameters. A lower bound may be one too high, because a
 * program may count from 1.
 */
export function fitsParameters(
  { parameters }: SuiteScenario,
  shown: readonly InferredParameter[],
): boolean {
  return shown.every(({ name, value, is_lower_bound }) => {
    const scenarioValue = Number(parameters[name]);
    return is_lower_bound ? value <= scenarioValue + 1 : value === scenarioValue;
  });
}

/**
 * Whether a dump has less than half of the expected commands or keys. Programs seldom lose that
 * many.
 */
export function lacksOverHalf(
  shown: readonly InferredParameter[],
  expected: readonly InferredParameter[],
): boolean {
  return expected.some(({ name, value, is_counted }) => {
    const inferred = shown.find((parameter) => parameter.name === name);
    return is_counted && inferred !== undefined && 2 * inferred.value < value;
  });
}

/** Infers parameters from digests that cover `steps` steps and begin like those of `scenario`. */
export function inferParametersFromDigests(
  lab: Lab,
  scenario: SuiteScenario,
  steps: number,
): InferredParameter[] {
  const isStepCount = (name: string): boolean =>
    lab.scenarios.every(
      (listed) => Number(listed.parameters[name]) === instantiateScenario(lab, listed).steps,
    );
  const same = (lab.shown_parameters ?? []).filter(({ is_lower_bound }) => !is_lower_bound);
  return [
    ...same.map(({ name }) => ({ name, value: Number(scenario.parameters[name]) })),
    ...Object.keys(lab.parameters)
      .filter(isStepCount)
      .map((name) => ({ name, value: steps })),
  ].map((parameter) => ({ ...parameter, is_lower_bound: false, is_counted: false }));
}
