import type * as z from "zod";
import { plural } from "../../base/text/plural.ts";
import { customLabVersions } from "../../custom_labs/check/check_custom.ts";
import { formatServedCommand } from "../../custom_labs/check/check_served.ts";
import { type CustomLab, expectationOf } from "../../custom_labs/custom_lab.ts";
import { inputHref, queryValue } from "../../custom_labs/inputs/input_cases.ts";
import type { LabWithSource } from "../../custom_labs/served/lab_source.ts";
import { leftOutOf } from "../../exam/verdict/exam_of.ts";
import { givenValues } from "../../files/diff/compare_options.ts";
import { listDeclaredFields } from "../../files/formats/kaitai/layout/declared_fields.ts";
import type {
  LabDocument,
  labSummarySchema,
  ScenarioDocument,
  SuiteDocument,
} from "./documents.ts";

/** The JSON documents that describe a custom lab, in the same format as for built-in labs. */

/** The id of the suite with all cases. The GitHub action uses it. */
export const SUITE_ID = "published";

export function customLabSummary(lab: CustomLab): z.infer<typeof labSummarySchema> {
  const { id } = lab;
  const cases = lab.cases.filter(({ isRejected }) => !isRejected);
  const scenarios = customScenarios(lab).map((scenario) => scenario.id);
  const part = scenarios.length < cases.length ? `${scenarios.length} of ` : "";
  const hasHashes =
    lab.printsHash || cases.some((testCase) => expectationOf(lab, testCase)?.size_bytes === null);
  const summary = `Recorded ${hasHashes ? "hashes" : "dumps"} of ${part}${plural(cases.length, "case")}.`;
  return summarizeCustomLab(id, summary, scenarios);
}

export function summarizeCustomLab(
  id: string,
  summary: string,
  scenarios: string[],
): z.infer<typeof labSummarySchema> {
  return { id, title: id, summary, kind: "recorded", scenarios, href: `/v1/labs/${id}` };
}

/** Lists the cases that have an expected dump or hash. */
export function customScenarios(customLab: CustomLab): ScenarioDocument[] {
  const { id: lab, cases, namedFiles: named } = customLab;
  return cases.flatMap((testCase) => {
    const { name, input } = testCase;
    const known = expectationOf(customLab, testCase);
    if (known === undefined) return [];
    const { size_bytes, sha256 } = known;
    return {
      id: name,
      title: name,
      parameters: {},
      command: formatServedCommand(testCase, named),
      ...(input && { input: inputHref(lab, input) }),
      sha256,
      size_bytes,
      digests_sha256: null,
      provenance: "recorded",
      expected: `/v1/labs/${lab}/expected?scenario=${queryValue(name)}`,
    };
  });
}

function customSuite(lab: CustomLab): SuiteDocument {
  const rejected = lab.cases.flatMap(({ name, input, isRejected }) =>
    input && isRejected ? { id: name, input: inputHref(lab.id, input) } : [],
  );
  return {
    id: SUITE_ID,
    version: "1",
    title: "All recorded cases",
    sha256: lab.sha256,
    scenarios: lab.cases.filter(({ isRejected }) => !isRejected).map(({ name }) => name),
    ...(rejected.length > 0 && { rejected }),
    ...leftOutOf(lab),
    mutation: null,
    href: `/v1/labs/${lab.id}/suites/${SUITE_ID}`,
  };
}

/**
 * Lists a custom lab's suites. An exported lab also accepts the name of the suite that it came
 * from, so that CI jobs can keep their settings.
 */
export function customSuites(lab: LabWithSource): SuiteDocument[] {
  const all = customSuite(lab);
  const id = lab.source?.suite?.id ?? SUITE_ID;
  const alias = { ...all, id, alias_of: SUITE_ID, href: `/v1/labs/${lab.id}/suites/${id}` };
  return id === SUITE_ID ? [all] : [all, alias];
}

export function customLabDocument(lab: CustomLab): LabDocument {
  const { id, title, summary, kind } = customLabSummary(lab);
  const fields = lab.layout === null ? [] : listDeclaredFields(lab.layout);
  const layout = fields.map(({ path, type, doc }) => ({
    field: path,
    type,
    size: "",
    note: doc ?? "",
  }));
  const runbook = fields.flatMap(({ path, culprit }) =>
    culprit === null ? [] : { id: path, where: path, culprit, source: "published" as const },
  );
  const suite = customSuite(lab);
  const options = givenValues(lab.options).map(([{ name }, value]) => ({ name, value }));
  return {
    id,
    title,
    summary,
    kind,
    program: "PROGRAM",
    parameters: [],
    scenarios: customScenarios(lab),
    suites: [{ id: suite.id, title: suite.title, href: suite.href }],
    layout: withoutDuplicates(layout),
    layout_files: [...new Set([...(lab.layout?.files.values() ?? [])].map(({ file }) => file))],
    ...(options.length > 0 && { options }),
    scope: { row_name: "", columns: [] },
    runbook: withoutDuplicates(runbook),
    invariants: [],
    not_pinned: [],
    versions: customLabVersions(lab),
  };
}

/** Removes duplicate rows, which the cases of a layout's switch can produce. */
function withoutDuplicates<Row>(rows: readonly Row[]): Row[] {
  return [...new Map(rows.map((row) => [JSON.stringify(row), row])).values()];
}
