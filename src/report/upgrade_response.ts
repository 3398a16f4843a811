import { isObject } from "../base/text/input_text.ts";
import { SCHEMA_VERSION } from "../labs/version.ts";
import { upgradeCommands } from "./upgrade_commands.ts";

/** Upgrades older responses to the current schema. Those from 0.2.0 have no `schema_version`. */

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

function findingsOf({ findings }: Members): Members[] {
  return Array.isArray(findings) ? findings : [];
}
