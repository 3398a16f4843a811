import { isObject } from "../base/text/input_text.ts";
import { SCHEMA_VERSION } from "../labs/version.ts";
import { upgradeCommands } from "./upgrade_commands.ts";

/**
 * Upgrades older responses to the current schema, and downgrades current ones for version 0.2.0,
 * whose CLI rejects unknown fields. Responses from 0.2.0 have no `schema_version`.
 */

type Members = Readonly<Record<string, unknown>>;

/** Adds the fields that an older response lacks. Returns any other value unchanged. */
export function upgradeResponse(response: unknown): unknown {
  if (!isObject(response) || !("versions" in response)) return response;
  const upgraded = upgradeCommands(
    "schema_version" in response ? response : upgradeFrom02(response),
  );
  const { diagnosis, actual, first_divergence: first } = upgraded;
  if (!isObject(diagnosis) || !Array.isArray(diagnosis["findings"])) return upgraded;
  const isHash = isObject(actual) && actual["size_bytes"] === null;
  const whole = !("actual" in upgraded) ? "output" : isHash ? "hash" : "dump";
  // Older findings lack `runbook`, so infer it by comparing their text with the culprit row's.
  const row = isObject(first) && isObject(first["culprit"]) ? first["culprit"] : {};
  const findings = findingsOf(diagnosis).map((finding) => ({
    gives: reproducedExtent(finding, whole),
    runbook: finding["explanation"] === row["text"] ? row["id"] : null,
    ...finding,
  }));
  return { ...upgraded, diagnosis: { ...diagnosis, findings } };
}

/** Bugs that are detected without simulating them. */
const RECOGNISED = ["truncated", "empty", "wrong-scenario", "wrong-step", "wrong-lab"];

function reproducedExtent({ certainty, bug }: Members, whole: string): string | null {
  if (certainty === "likely" || RECOGNISED.includes(String(bug))) return null;
  return certainty === "consistent" ? "part" : whole;
}

/** Adds the newer fields to a 0.2.0 response, with empty values. */
function upgradeFrom02(response: Members): Members {
  const { part, diagnosis } = response;
  return {
    schema_version: SCHEMA_VERSION,
    violations: [],
    alignment_skipped: null,
    unseen: null,
    ...response,
    ...(isObject(part) && { part: { ...part, stride: part["step"] } }),
    diagnosis: isObject(diagnosis) ? upgradeDiagnosis(diagnosis) : null,
  };
}

function upgradeDiagnosis({ tried, ...rest }: Members): Members {
  const findings = findingsOf(rest).map(
    (finding): Members => ({
      ...finding,
      // In 0.2.0, "proven" only meant that the bug produced the same bytes.
      certainty: finding["certainty"] === "proven" ? "reproduces" : finding["certainty"],
      changes: [],
      changes_total: 0,
    }),
  );
  const single = findings.filter(
    (finding) => finding["certainty"] === "reproduces" && finding["with"] === null,
  );
  return {
    ...rest,
    findings,
    shared: { bugs: single.length, changes: 0, classes: 0 },
    next: null,
    tried: { ...(isObject(tried) && tried), changes: 0 },
  };
}

/** Strips the fields that version 0.2.0 doesn't know. */
export function asVersion02(response: Members): Members {
  const later = [
    "schema_version",
    "answer",
    "cause",
    "step_name",
    "nodes",
    "leaders",
    "origin",
    "rebuilt",
    "progress",
    "violations",
    "alignment_skipped",
    "unseen",
    "beyond_course",
    "has_course_errata",
  ];
  const { diagnosis, ...rest } = without(response, ...later);
  const { part, reproduce, first_divergence: first } = rest;
  return {
    ...rest,
    ...(isObject(part) && { part: without(part, "stride") }),
    ...(isObject(first) && { first_divergence: downgradeDivergence(first, "alignment" in rest) }),
    ...(isObject(reproduce) && { reproduce: without(reproduce, "command", "origin", "arguments") }),
    // In 0.2.0, only reports on dumps have a diagnosis.
    ...("alignment" in rest && {
      diagnosis: isObject(diagnosis) ? downgradeDiagnosis(diagnosis) : null,
    }),
  };
}

/** 0.2.0 knows `shift` in reports on digests, so this strips it only from reports on dumps. */
function downgradeDivergence(first: Members, isOfDump: boolean): Members {
  if (!isOfDump) return without(first, "last_differing_step");
  const later = [
    "published_row",
    "underlying_row",
    "corrected_advice",
    "other_leader",
    "shift",
    "string",
    "unreadable",
  ];
  const { culprit } = first;
  return {
    ...without(first, ...later),
    ...(isObject(culprit) && { culprit: without(culprit, "published_text", "encoding_text") }),
  };
}

const NEWER_FINDING_MEMBERS = [
  "changes",
  "changes_total",
  "detail",
  "gives",
  "runbook",
  "runbook_row",
  "is_weak",
  "detail_fields",
  "breaks",
  "breaks_id",
  "difference",
  "departure",
  "harm",
];

function downgradeDiagnosis(diagnosis: Members): Members {
  const later = [
    "shared",
    "stall",
    "is_state_common",
    "next",
    "foretold",
    "decided_by",
    "decided_by_published",
    "needs_flags",
    "unreadable",
  ];
  const { tried, ...rest } = without(diagnosis, ...later);
  // 0.2.0 doesn't support mutations that aren't known bugs.
  const known = findingsOf(diagnosis).filter(
    ({ bug, certainty }) => bug !== null || certainty === "likely",
  );
  return {
    ...rest,
    findings: known.map((finding) => ({
      ...without(finding, ...NEWER_FINDING_MEMBERS),
      certainty: finding["certainty"] === "reproduces" ? "proven" : finding["certainty"],
    })),
    tried: isObject(tried) ? without(tried, "changes") : tried,
  };
}

function findingsOf({ findings }: Members): Members[] {
  return Array.isArray(findings) ? findings : [];
}

function without(of: Members, ...names: readonly string[]): Members {
  return Object.fromEntries(Object.entries(of).filter(([name]) => !names.includes(name)));
}
