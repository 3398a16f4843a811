import { isObject } from "../base/text/given_text.ts";
import { SCHEMA_VERSION } from "../labs/version.ts";

/**
 * Converts older answers to today's form, and today's answers to the form of version 0.2.0, whose command line refuses unknown members.
 * Answers of that version have no `schema_version`.
 */

type Members = Readonly<Record<string, unknown>>;

/** Adds today's members to an older answer. Returns anything else unchanged. */
export function upgradeResponse(response: unknown): unknown {
  if (!isObject(response) || !("versions" in response)) return response;
  const today = "schema_version" in response ? response : ofVersion1(response);
  const { diagnosis, actual, first_divergence: first } = today;
  if (!isObject(diagnosis) || !Array.isArray(diagnosis["findings"])) return today;
  const isHash = isObject(actual) && actual["size_bytes"] === null;
  const whole = !("actual" in today) ? "output" : isHash ? "hash" : "dump";
  // In older answers, a finding from the runbook repeats its row, which the first difference has too.
  const row = isObject(first) && isObject(first["culprit"]) ? first["culprit"] : {};
  const findings = findingsOf(diagnosis).map((one) => ({
    gives: givenBy(one, whole),
    runbook: one["explanation"] === row["text"] ? row["id"] : null,
    ...one,
  }));
  return { ...today, diagnosis: { ...diagnosis, findings } };
}

/** Bugs that were recognised without a run. */
const RECOGNISED = ["truncated", "empty", "wrong-scenario", "wrong-step", "wrong-lab"];

function givenBy({ certainty, bug }: Members, whole: string): string | null {
  if (certainty === "likely" || RECOGNISED.includes(String(bug))) return null;
  return certainty === "consistent" ? "part" : whole;
}

/** Adds the later members to an answer of version 0.2.0, as if nothing had been found for them. */
function ofVersion1(response: Members): Members {
  const { part, diagnosis } = response;
  return {
    schema_version: SCHEMA_VERSION,
    violations: [],
    alignment_skipped: null,
    unseen: null,
    ...response,
    ...(isObject(part) && { part: { ...part, stride: part["step"] } }),
    diagnosis: isObject(diagnosis) ? diagnosisOfToday(diagnosis) : null,
  };
}

function diagnosisOfToday({ tried, ...rest }: Members): Members {
  const findings = findingsOf(rest).map(
    (finding): Members => ({
      ...finding,
      // It was run, and gave the same bytes: that is no proof.
      certainty: finding["certainty"] === "proven" ? "reproduces" : finding["certainty"],
      changes: [],
      changes_total: 0,
    }),
  );
  const single = findings.filter(
    (one) => one["certainty"] === "reproduces" && one["with"] === null,
  );
  return {
    ...rest,
    findings,
    shared: { bugs: single.length, changes: 0, classes: 0 },
    next: null,
    tried: { ...(isObject(tried) && tried), changes: 0 },
  };
}

/** The answer with only the members of version 0.2.0. */
export function asVersion02(response: Members): Members {
  const later = ["schema_version", "step_name", "violations", "alignment_skipped", "unseen"];
  const { diagnosis, ...rest } = without(response, ...later);
  const { part, reproduce, first_divergence: first } = rest;
  // A report on digests has always had a `shift`, of steps.
  const laterInFirst = "alignment" in rest ? ["published_row", "shift"] : [];
  return {
    ...rest,
    ...(isObject(part) && { part: without(part, "stride") }),
    ...(isObject(first) && { first_divergence: without(first, ...laterInFirst) }),
    ...(isObject(reproduce) && { reproduce: without(reproduce, "command") }),
    // Only reports on dumps had one.
    ...("alignment" in rest && {
      diagnosis: isObject(diagnosis) ? diagnosisOf02(diagnosis) : null,
    }),
  };
}

const LATER_IN_FINDINGS = [
  "changes",
  "changes_total",
  "detail",
  "gives",
  "runbook",
  "breaks",
  "breaks_id",
  "departure",
  "harm",
];

function diagnosisOf02(diagnosis: Members): Members {
  const later = ["shared", "next", "foretold", "decided_by", "unreadable"];
  const { tried, ...rest } = without(diagnosis, ...later);
  // Mutations without a name were not known.
  const known = findingsOf(diagnosis).filter(
    ({ bug, certainty }) => bug !== null || certainty === "likely",
  );
  return {
    ...rest,
    findings: known.map((finding) => ({
      ...without(finding, ...LATER_IN_FINDINGS),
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
