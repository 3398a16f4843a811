import { isObject } from "../base/text/input_text.ts";

/**
 * Converts responses for version 0.2.0 of the CLI, which rejects unknown fields. The lists below
 * come from that version's schemas, so they never change.
 */

type JsonObject = Readonly<Record<string, unknown>>;

/** The fields to keep in an object, or in each object of an array. `true` keeps a whole value. */
interface FieldList {
  readonly [name: string]: FieldList | true;
}

/** Lists fields whose whole values are kept. */
function fields(...names: readonly string[]): FieldList {
  return Object.fromEntries(names.map((name) => [name, true]));
}

const COMMON = {
  ...fields("lab", "scenario", "parameters"),
  versions: fields("engine", "specification", "suite_sha256"),
};

const DUMP_REPORT = {
  ...COMMON,
  ...fields("verdict", "after", "provenance"),
  expected: fields("sha256", "size_bytes"),
  actual: fields("sha256", "size_bytes"),
  first_divergence: {
    ...fields("offset", "offset_hex", "field", "field_offset", "node", "type"),
    ...fields("expected_bytes", "actual_bytes", "expected_value", "actual_value"),
    ...fields("last_agreeing_field"),
    culprit: fields("id", "where", "text", "source"),
    context: fields("offset", "expected", "actual"),
  },
  differences: {
    ...fields("fields", "bytes", "missing_bytes", "extra_bytes"),
    ...fields("groups_total", "groups_cap", "listed_fields", "listed_fields_cap"),
    groups: {
      ...fields("node", "kind", "count", "first_offset"),
      fields: fields("offset", "field", "expected_value", "actual_value"),
    },
  },
  alignment: {
    ...fields("edits_total", "edits_cap", "patterns_total", "root_fields", "knock_on_fields"),
    ...fields("equal_bytes", "unaligned_expected_bytes", "unaligned_actual_bytes"),
    edits: {
      ...fields("kind", "offset", "actual_offset", "size_expected", "size_actual"),
      ...fields("field", "node", "expected_bytes", "actual_bytes", "description"),
    },
    patterns: fields("kind", "edit", "description", "count", "total"),
    reordered: fields("repeat", "count", "places", "description"),
    swapped: fields("fields", "count", "total", "description"),
  },
  diagnosis: {
    ...fields("told_apart_by"),
    findings: {
      ...fields("certainty", "bug", "with", "kind"),
      ...fields("title", "explanation", "evidence", "fix", "confirm"),
    },
    tried: fields("bugs", "pairs", "scenarios", "steps"),
    left_out: fields("what", "why"),
  },
  reproduce: fields("curl", "expected_dump", "program", "page"),
};

const ACCOUNT = {
  ...fields("step", "events_total", "changes_total"),
  events: {
    ...fields("kind", "tick", "sent", "from", "to", "seq", "type", "contents"),
    ...fields("node", "timer", "payload", "operation", "key", "value", "committed"),
  },
  changes: fields("field", "before", "after"),
};

const DIGESTS_REPORT = {
  ...COMMON,
  ...fields("verdict", "steps"),
  part: fields("from", "until", "step"),
  listing: {
    ...fields("lines", "first_step", "last_step", "stride"),
    ...fields("missing_from", "missing_lines", "extra_lines"),
  },
  first_divergence: {
    ...fields("step", "line", "is_exact", "expected_sha256", "actual_sha256"),
    ...fields("last_agreeing_step", "differing_lines", "agrees_again"),
    shift: fields("steps", "from", "lines", "cause"),
  },
  account: ACCOUNT,
  reproduce: fields("program", "curl"),
};

const BISECTION = {
  ...COMMON,
  ...fields("status", "message", "steps", "of"),
  known: fields("step", "agrees"),
  next: fields("step", "at_most", "command"),
  first_divergence: fields("step", "expected_sha256", "actual_sha256", "agrees_again", "is_first"),
  account: ACCOUNT,
  reproduce: fields("program", "curl"),
};

/** The conversion for each of a lab's routes that version 0.2.0 calls. */
export const DOWNGRADES = {
  verify: (report: JsonObject) => keepFields(withOlderFindings(report), DUMP_REPORT),
  "digests/verify": (report: JsonObject) => keepFields(report, DIGESTS_REPORT),
  bisect: (response: JsonObject) => keepFields(response, BISECTION),
};

function keepFields(value: unknown, list: FieldList | true): unknown {
  if (list === true) return value;
  if (Array.isArray(value)) return value.map((item) => keepFields(item, list));
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([name]) => Object.hasOwn(list, name));
  return Object.fromEntries(
    kept.map(([name, field]) => [name, keepFields(field, list[name] as FieldList | true)]),
  );
}

/** Version 0.2.0 knows no mutations apart from known bugs, and calls any reproduction "proven". */
function withOlderFindings(report: JsonObject): JsonObject {
  const { diagnosis } = report;
  if (!isObject(diagnosis)) return report;
  const findings = (diagnosis["findings"] as readonly JsonObject[])
    .filter(({ bug, certainty }) => bug !== null || certainty === "likely")
    .map((finding) =>
      finding["certainty"] === "reproduces" ? { ...finding, certainty: "proven" } : finding,
    );
  return { ...report, diagnosis: { ...diagnosis, findings } };
}
