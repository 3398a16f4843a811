import type * as z from "zod";
import { plural } from "../../base/text/plural.ts";
import { goldenOf, type RecordedLab } from "../../diagnose/recorded/recorded_lab.ts";
import { readDump } from "../../formats/kaitai/read_dump.ts";
import { recordedVersions } from "../../front_door/judge_recorded.ts";
import type {
  LabDocument,
  labSummarySchema,
  ScenarioDocument,
  SuiteDocument,
} from "./documents.ts";

/** The documents that describe a lab with recorded dumps, in the same form as for simulated labs. */

/** The id of the suite with all cases. The GitHub action uses it. */
const ALL = "published";

export function recordedSummary(lab: RecordedLab): z.infer<typeof labSummarySchema> {
  const { id, cases } = lab;
  const scenarios = recordedScenarios(lab).map((one) => one.id);
  const part = scenarios.length < cases.length ? `${scenarios.length} of ` : "";
  const summary = `Recorded dumps of ${part}${plural(cases.length, "case")}.`;
  return summaryOf(id, summary, scenarios);
}

export function summaryOf(
  id: string,
  summary: string,
  scenarios: string[],
): z.infer<typeof labSummarySchema> {
  return { id, title: id, summary, kind: "recorded", scenarios, href: `/v1/labs/${id}` };
}

/** The cases that have a recorded dump. */
export function recordedScenarios({ id: lab, cases, manifest }: RecordedLab): ScenarioDocument[] {
  return cases.flatMap(({ name, flags }) => {
    const known = manifest?.cases.get(name);
    if (known === undefined || known.flags !== flags) return [];
    const { size_bytes, sha256 } = known;
    return {
      id: name,
      title: name,
      parameters: {},
      command: `PROGRAM ${flags}`.trimEnd(),
      sha256,
      size_bytes,
      digests_sha256: null,
      provenance: "recorded",
      expected: `/v1/labs/${lab}/expected?scenario=${name}`,
    };
  });
}

export function recordedSuite(lab: RecordedLab): SuiteDocument {
  return {
    id: ALL,
    version: "1",
    title: "All recorded cases",
    sha256: lab.sha256,
    scenarios: lab.cases.map(({ name }) => name),
    mutation: null,
    href: `/v1/labs/${lab.id}/suites/${ALL}`,
  };
}

export async function recordedLabDocument(lab: RecordedLab): Promise<LabDocument> {
  const { id, title, summary, kind } = recordedSummary(lab);
  const leaves = await leavesOf(lab);
  const suite = recordedSuite(lab);
  return {
    id,
    title,
    summary,
    kind,
    program: "PROGRAM",
    parameters: [],
    scenarios: recordedScenarios(lab),
    suites: [{ id: suite.id, title: suite.title, href: suite.href }],
    layout: leaves.map(({ kind: field, label, type, size, doc }) => ({
      field,
      type: label ?? type,
      size: String(size ?? ""),
      note: doc ?? "",
    })),
    layout_files: [...new Set([...(lab.layout?.files.values() ?? [])].map(({ file }) => file))],
    scope: { row_name: "", columns: [] },
    runbook: leaves.flatMap(({ kind: where, culprit }) =>
      culprit === null ? [] : { id: where, where, culprit, source: "published" as const },
    ),
    invariants: [],
    not_pinned: [],
    versions: recordedVersions(lab),
  };
}

/** The kinds of fields in the first recorded dump; empty without a layout. */
async function leavesOf(lab: RecordedLab) {
  const [first] = recordedScenarios(lab);
  const one = lab.cases.find(({ name }) => name === first?.id);
  if (lab.layout === null || one === undefined) return [];
  const { dump } = await goldenOf(lab, one);
  return readDump(lab.layout, dump).kinds.leaves.slice(1);
}
