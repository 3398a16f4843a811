import type { Finding, FindingEvidence } from "../../diagnose/findings.ts";
import type { Lab } from "../../labs/lab.ts";
import type { FindingDocument } from "../schema.ts";
import { describeEquivalentMutations } from "./mutation_messages.ts";

type DetailFields = NonNullable<FindingDocument["detail_fields"]>;

/** Lists the texts of a finding that would only repeat another line of the short report. */
export function listDetailFields(lab: Lab, finding: Finding): DetailFields {
  const { certainty, support, bugs, members, changes } = finding;
  const fields: DetailFields = [];
  if (certainty === "reproduces" && isPlainMatch(support)) fields.push("evidence");
  const mutation = bugs.length === 0 && members === undefined ? changes[0] : undefined;
  if (mutation && describeEquivalentMutations(lab, mutation, changes).repeatsFix)
    fields.push("explanation");
  return fields;
}

/** Whether the evidence says only that the cause reproduces all output. */
function isPlainMatch(support: FindingEvidence): boolean {
  switch (support.kind) {
    case "same-hash":
      return true;
    case "same-bytes":
      return !support.isIntact;
    case "evidence":
      return support.extent.scenarios >= support.observedCount;
    case "listing":
      return support.until === null;
    default:
      return false;
  }
}
