import { areEqual } from "../../base/bytes.ts";
import type { FilesFindings } from "../../files/diff/files_findings.ts";
import { orderDocument } from "../../files/report/order_messages.ts";
import type { Bug } from "../../labs/parts/bug.ts";
import { isDamaged } from "../../report/files/custom_lab.ts";
import type { Report } from "../../report/schema.ts";

/** What turned the correct dump into the actual one. */
export type Damage = Pick<Bug, "id" | "title" | "fix">;

/**
 * Adapts a file comparison's report to a custom lab. The lab's runbook row replaces Assay's generic
 * advice, unless the dump was damaged in transit.
 */
export function withRunbookAndDamage(
  report: Report,
  findings: FilesFindings,
  damage: Damage | null,
): Report {
  const { first_divergence: first } = report;
  if (first === null || report.files === undefined) return report;
  const { kind = "", runbookRow = null, culprit: hint = null } = findings.layout?.wrong ?? {};
  const files = {
    ...report.files,
    ...(damage && { damage: damageDocument(damage, findings.folder ?? findings) }),
    order: orderDocument(findings, { givesAdvice: runbookRow === null }),
    // Show Assay's own hint as a note, so that it isn't mistaken for the lab's runbook row.
    notes:
      hint === null || hint === runbookRow ? report.files.notes : [hint, ...report.files.notes],
  };
  const culprit =
    runbookRow === null || isDamaged({ files })
      ? null
      : { id: kind, where: kind, text: runbookRow, source: "published" as const };
  return { ...report, first_divergence: { ...first, culprit }, files };
}

function damageDocument(
  { id, title, fix }: Damage,
  { expected, actual }: Pick<FilesFindings, "expected" | "actual">,
) {
  const withoutNuls = expected.bytes.filter((byte) => byte !== 0);
  const lacksOnlyNuls = areEqual(withoutNuls, actual.bytes);
  return { bug: id, title, fix, ...(lacksOnlyNuls && { lacks_only_nuls: true as const }) };
}
