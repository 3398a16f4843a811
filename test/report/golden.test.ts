import { describe, expect, test } from "vitest";
import * as z from "zod";
import { goldenReport } from "../../scripts/golden/golden_report.ts";
import { simulate, toExpected } from "../../src/labs/expected.ts";
import { findLab, LABS } from "../../src/labs/index.ts";
import { computeVersions } from "../../src/labs/version.ts";
import { buildReport } from "../../src/report/build.ts";
import { reportSchema } from "../../src/report/schema.ts";
import { renderText } from "../../src/report/text.ts";
import { testRows } from "../support/deep.ts";
import { checkedDump } from "../support/diagnoses.ts";
import { FIXTURES } from "../support/files.ts";

const CASES = Object.keys(FIXTURES)
  .filter((path) => path.endsWith("/dump.hex"))
  .map((path) => {
    const [, lab, name] = path.match(/fixtures\/(\w+)\/([\w-]+)\//) as [string, string, string];
    return { lab, name, folder: path.replace("dump.hex", "") };
  });
const fileOf = (folder: string, name: string): string => FIXTURES[`${folder}${name}`] ?? "";
const jsonOf = (folder: string): unknown => JSON.parse(fileOf(folder, "report.json") || "null");

test("every lab has golden reports", () => {
  expect(new Set(CASES.map(({ lab }) => lab))).toEqual(new Set(LABS.map(({ id }) => id)));
});

testRows(5, CASES)("the report on $lab $name is the golden one", async ({ lab, folder }) => {
  const [scenario, dump] = [fileOf(folder, "scenario.txt"), fileOf(folder, "dump.hex")];
  const report = reportSchema.parse(await goldenReport(findLab(lab), scenario, dump));
  expect(renderText(report)).toBe(fileOf(folder, "report.txt"));
  const golden = jsonOf(folder);
  if (golden !== null) expect(report).toEqual(golden);
});

/**
 * Fields that the golden reports lack. Some need an exam, an exhausted budget, no oracle, two files
 * (as `notes` does) or the web UI. Other tests cover the rest: `shift` in shift.test.ts, `entry` in
 * entry.test.ts, `answer` and `cause` in with_answer.test.ts, `underlying_row` and
 * `is_advice_one_sided` in runbook_row.test.ts, the rarer `arguments` in
 * commands_and_links.test.ts, and `other_leader` in one_dump.node.test.ts. dump_facts.node.test.ts
 * covers `progress` and `rebuilt`, value_sources.node.test.ts `origin`,
 * single_dump_causes.node.test.ts `is_state_common`, and leader_step.node.test.ts `leaders`.
 * encoding_evidence.node.test.ts covers the published row's `encoding_text`.
 */
const ELSEWHERE =
  /^diagnosis\.(foretold|is_state_common|left_out|findings\.(gives_published|is_weak))\b|^first_divergence\.(shift|entry|underlying_row|is_advice_one_sided|other_leader|published_row\.encoding_text)\b|^reproduce\.(assay|arguments\.(assay|course_command))$|^(answer|cause|files|guess|leaders|notes|origin|progress|published_dumps|rebuilt)\b/;

test("the golden reports cover every field of the schema", () => {
  const shown = new Set(CASES.flatMap(({ folder }) => valuesIn(jsonOf(folder))));
  const missing = membersOf(z.toJSONSchema(reportSchema)).filter((path) => !shown.has(path));
  expect(missing.filter((path) => !ELSEWHERE.test(path))).toEqual([]);
});

type JsonSchema = z.core.JSONSchema.BaseSchema;

/** Lists a schema's field paths, such as `alignment.edits.kind`. Array indices are omitted. */
function membersOf(root: JsonSchema): string[] {
  const under = (schema: JsonSchema, path: string): string[] => {
    const named = schema.$ref?.replace("#/$defs/", "");
    const { properties = {}, items, anyOf = [] } = named ? (root.$defs?.[named] ?? {}) : schema;
    return [
      ...[...anyOf, ...(items ? [items] : [])].flatMap((child) => under(child as JsonSchema, path)),
      ...Object.entries(properties).flatMap(([name, child]) => [
        `${path}${name}`,
        ...under(child as JsonSchema, `${path}${name}.`),
      ]),
    ];
  };
  return under(root, "");
}

/** Lists the paths of a value's fields, except those that are null or empty arrays. */
function valuesIn(value: unknown, path = ""): string[] {
  if (value === null || typeof value !== "object") return [];
  if (Array.isArray(value)) return value.flatMap((element) => valuesIn(element, path));
  return Object.entries(value).flatMap(([name, child]) => [
    ...(child === null || (Array.isArray(child) && child.length === 0) ? [] : [`${path}${name}`]),
    ...valuesIn(child, `${path}${name}.`),
  ]);
}

describe("the text of a report", () => {
  test("is plain ASCII and has no line that could be a command, whatever was submitted", async () => {
    const [lab] = LABS;
    const scenario = lab.scenario(new Map(Object.entries(lab.scenarios[0]?.parameters ?? {})));
    const expected = await toExpected(scenario, simulate(scenario));
    for (const hostile of [
      "##[error]x##vso[task.setvariable]",
      "::error::boo\n##[error]x\x1b[31m\r\n%0A",
      "é日本",
      "\x00\x07\x7f\\",
    ]) {
      const body = new TextEncoder().encode(hostile.repeat(9));
      const findings = await checkedDump(expected, body);
      const text = renderText(buildReport(findings, await computeVersions(lab), "http://x"));
      expect(text).toMatch(/^[\x20-\x7e\n]*$/);
      expect(text).not.toMatch(/^\s*::|##\w*\[/m);
      expect(text.endsWith("\n")).toBe(true);
    }
  });
});
