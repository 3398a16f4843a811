import * as z from "zod";
import { Problem } from "../../base/errors.ts";
import { mutationScoreSchema } from "../../exam/exam.ts";
import { describeAutoRefusal } from "../../exam/plan/auto_suite.ts";
import { instantiateScenario } from "../../labs/define.ts";
import type { Lab } from "../../labs/lab.ts";
import { AUTO } from "../../labs/parts/auto_data.ts";
import { courseMarkOfInvariant } from "../../labs/parts/course.ts";
import type { Suite, SuiteScenario } from "../../labs/parts/suite.ts";
import { suiteSha256, type Versions } from "../../labs/version.ts";
import {
  courseMayBreakSchema,
  parametersSchema,
  sha256Schema,
  subjectFields,
  versionsSchema,
} from "../../report/schema.ts";
import { findOrThrow } from "../http/path_parameter.ts";

/** The JSON documents that describe labs, suites and scenarios, with their schemas. */

const servedProvenanceSchema = z
  .enum(["published", "computed", "recorded"])
  .describe(
    "Where the hash comes from. `published`: the lab's own table. `computed`: a simulation that follows the specification. `recorded`: a reference program's output",
  );

export const scenarioSchema = z
  .strictObject({
    id: z.string(),
    title: z.string(),
    parameters: parametersSchema,
    command: z.string().describe("The command line of the program under test"),
    input: z
      .string()
      .optional()
      .describe("The path that returns the input file, if the scenario has one"),
    sha256: sha256Schema.describe("The expected hash, from the suite"),
    size_bytes: z
      .int()
      .nullable()
      .describe("The size of the expected dump; null if the lab only stores hashes"),
    digests_sha256: sha256Schema
      .nullable()
      .describe(
        "The SHA-256 of a correct program's complete --digests output. Always computed. null for custom labs, for the large run, and for cases that are only in the `auto` suite",
      ),
    provenance: servedProvenanceSchema,
    expected: z.string().describe("The path that returns the expected hash"),
  })
  .meta({ id: "Scenario" });

const parameterSchema = z.strictObject({
  name: z.string(),
  flag: z.string().describe("The corresponding flag in the program under test"),
  type: z.string(),
  required: z.boolean(),
  default: z.string().nullable(),
  minimum: z.string().nullable(),
  maximum: z.string().nullable(),
  values: z.array(z.string()).nullable(),
  expected: z.string(),
  description: z.string(),
  extension: z.boolean().describe("true if Assay added it to the published lab"),
  example: z.string(),
});

const scopeSchema = z.strictObject({
  row_name: z.string().describe("What each row describes: a node or a replica"),
  columns: z.array(
    z.strictObject({
      name: z.string(),
      type: z.enum(["integer", "text"]),
      values: z
        .array(z.string())
        .nullable()
        .describe("All possible values, if there are only a few"),
      description: z.string(),
    }),
  ),
});

const layoutRowSchema = z.strictObject({
  field: z.string().describe("The field's path, with [] for an index"),
  type: z.string(),
  size: z.string().describe("The size in bytes, or the field that holds it"),
  note: z.string(),
});

const labKindSchema = z
  .enum(["simulated", "recorded"])
  .describe(
    "`recorded` means a custom lab stored in a folder, which doesn't support requests that need a simulation",
  );

export const labSchema = z
  .strictObject({
    id: z.string(),
    title: z.string(),
    summary: z.string(),
    kind: labKindSchema,
    program: z.string(),
    parameters: z.array(parameterSchema),
    scenarios: z.array(scenarioSchema).describe("The published scenarios"),
    suites: z.array(z.strictObject({ id: z.string(), title: z.string(), href: z.string() })),
    layout: z.array(layoutRowSchema),
    layout_files: z
      .array(z.string())
      .optional()
      .describe("A custom lab's layout file and its imports, available from GET /v1/lab-files"),
    options: z
      .array(z.strictObject({ name: z.string(), value: z.string() }))
      .optional()
      .describe("The comparison options in lab.yaml, if any. Files are identified by path"),
    scope: scopeSchema.describe("The node state that a trace shows after each step"),
    runbook: z.array(
      z.strictObject({
        id: z.string(),
        where: z.string(),
        culprit: z.string(),
        published_text: z
          .string()
          .optional()
          .describe("A paraphrase of the course's advice, present if `culprit` is Assay's own"),
        source: z.enum(["published", "assay"]),
      }),
    ),
    invariants: z.array(
      z.strictObject({
        id: z.string(),
        statement: z.string(),
        course_may_break: courseMayBreakSchema,
      }),
    ),
    not_pinned: z.array(z.string()).describe("Behaviour that the published hashes don't check"),
    versions: versionsSchema,
  })
  .meta({ id: "Lab" });

export const labSummarySchema = z
  .strictObject({
    id: z.string(),
    title: z.string(),
    summary: z.string(),
    kind: labKindSchema,
    scenarios: z.array(z.string()),
    href: z.string(),
  })
  .meta({ id: "LabSummary" });

export const suiteSummarySchema = z
  .strictObject({
    id: z.string(),
    alias_of: z
      .string()
      .optional()
      .describe(
        "Present if this is a second id for another suite. An exported lab also accepts the id of the suite it came from",
      ),
    version: z.string(),
    title: z.string(),
    sha256: z.string().describe("SHA-256 of the suite: its scenarios and hashes"),
    scenarios: z.array(z.string()).describe("Ids"),
    rejected: z
      .array(z.strictObject({ id: z.string(), input: z.string() }))
      .optional()
      .describe("Any additional cases in which the program must reject the file at `input`"),
    left_out: z.int().optional().describe("Any cases that lab.yaml excludes"),
    unused_entries: z.int().optional().describe("Any entries of a suite that lab.yaml doesn't use"),
    comment_rows: z.int().optional().describe("Any rows of a suite that start with #"),
    missing_inputs: z
      .array(z.string())
      .optional()
      .describe("Why a custom lab lacks inputs, with the remedy. If present, no exam passes"),
    mutation: mutationScoreSchema
      .nullable()
      .describe("How many mutations of the simulation the suite detects; null if none were tried"),
    href: z.string(),
  })
  .meta({ id: "SuiteSummary" });

export const expectedSchema = z
  .strictObject({
    ...subjectFields,
    after: z
      .int()
      .nullable()
      .describe(
        "The step after which the state was taken, counting from 0; null for the final state",
      ),
    sha256: sha256Schema,
    size_bytes: z
      .int()
      .nullable()
      .describe("The size of the expected dump; null if the lab only stores hashes"),
    ignored: z
      .array(z.string())
      .optional()
      .describe(
        "Fields that are allowed to differ (custom labs only). If there are any, compare dumps instead of hashes",
      ),
    provenance: servedProvenanceSchema,
    command: z.string().describe("The command line of the program under test"),
    versions: versionsSchema,
  })
  .meta({ id: "Expected" });

export type LabDocument = z.infer<typeof labSchema>;
export type ScenarioDocument = z.infer<typeof scenarioSchema>;
export type SuiteDocument = z.infer<typeof suiteSummarySchema>;
/** The fields of an `expected` response that describe the case rather than its dump. */
export type CaseMetadata = Omit<
  z.infer<typeof expectedSchema>,
  "sha256" | "size_bytes" | "provenance"
>;

export function labSummaryDocument(lab: Lab): z.infer<typeof labSummarySchema> {
  const { id, title, summary } = lab;
  const scenarios = lab.scenarios.map((scenario) => scenario.id);
  return { id, title, summary, kind: "simulated", scenarios, href: `/v1/labs/${id}` };
}

export function scenarioDocument(
  lab: Lab,
  scenario: Omit<SuiteScenario, "digests_sha256"> & Pick<ScenarioDocument, "digests_sha256">,
): ScenarioDocument {
  const { parameters, command, published } = instantiateScenario(lab, scenario);
  return {
    id: scenario.id,
    title: scenario.title,
    parameters: { ...parameters },
    command,
    sha256: scenario.sha256,
    size_bytes: scenario.size_bytes,
    digests_sha256: scenario.digests_sha256,
    provenance: published === null ? "computed" : "published",
    expected: `/v1/labs/${lab.id}/expected?scenario=${scenario.id}`,
  };
}

export async function suiteSummaryDocument(lab: Lab, suite: Suite): Promise<SuiteDocument> {
  const { id, version, title, scenarios, mutation } = suite;
  return {
    id,
    version,
    title,
    sha256: await suiteSha256(suite),
    scenarios: scenarios.map((scenario) => scenario.id),
    mutation: mutation && { ...mutation },
    href: `/v1/labs/${lab.id}/suites/${id}`,
  };
}

/** Finds a suite by its id. Throws a Problem that lists the valid ids. */
export function findSuite(lab: Lab, id: string): Suite {
  if (id === AUTO)
    throw new Problem("not-found", [{ parameter: "suite", detail: describeAutoRefusal(lab) }]);
  return findOrThrow(lab.suites, id, "suite", `${lab.id} has no suite`);
}

function layoutTable(lab: Lab): z.infer<typeof layoutRowSchema>[] {
  return lab.field_map.leaves.map(({ kind, type, size, sizeFrom, note }) => ({
    field: kind,
    type,
    size: String(size ?? sizeFrom),
    note,
  }));
}

export function labDocument(lab: Lab, versions: Versions): LabDocument {
  return {
    id: lab.id,
    title: lab.title,
    summary: lab.summary,
    kind: "simulated",
    program: lab.program,
    parameters: Object.entries(lab.parameters).map(([name, parameter]) => ({
      name,
      flag: parameter.flag,
      type: parameter.type.name,
      required: parameter.required,
      default: parameter.default,
      minimum: parameter.type.minimum ?? null,
      maximum: parameter.type.maximum ?? null,
      values: parameter.type.values ? [...parameter.type.values] : null,
      expected: parameter.type.expected,
      description: parameter.description,
      extension: parameter.extension,
      example: parameter.example,
    })),
    scenarios: lab.scenarios.map((scenario) => scenarioDocument(lab, scenario)),
    suites: lab.suites.map(({ id, title }) => ({
      id,
      title,
      href: `/v1/labs/${lab.id}/suites/${id}`,
    })),
    layout: layoutTable(lab),
    scope: {
      row_name: lab.scope.row_name,
      columns: lab.scope.columns.map(({ name, type, values, description }) => ({
        name,
        type,
        values: values ? [...values] : null,
        description,
      })),
    },
    runbook: lab.runbook.map(({ id, where, culprit, published_text, source }) => ({
      id,
      where,
      culprit,
      ...(published_text && { published_text }),
      source,
    })),
    invariants: lab.invariants.map(({ id, statement }) => ({
      id,
      statement,
      ...courseMarkOfInvariant(lab, id),
    })),
    not_pinned: [...lab.not_pinned],
    versions,
  };
}
