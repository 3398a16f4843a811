/** One scenario of a suite, with its expected result. */
export interface SuiteRow {
  readonly id: string;
  readonly flags: string;
  readonly sha256: string;
  /** Null if only the hash is known. */
  readonly size_bytes: number | null;
  readonly digests_sha256?: string | null | undefined;
}

/**
 * Formats a suite as tab-separated flags, dump size, hash and id. The hash of the digests is
 * opt-in, because a loop that reads four columns would append it to the id.
 */
export function formatSuiteTable(rows: readonly SuiteRow[], hasDigests = false): string {
  const lines = rows.map(({ id, flags, size_bytes, sha256, digests_sha256 }) => {
    const digestsColumn = hasDigests && digests_sha256 != null ? `\t${digests_sha256}` : "";
    // Write a space for empty flags, because the shell's `read` drops an empty first column.
    return `${flags || " "}\t${size_bytes ?? "-"}\t${sha256}\t${id}${digestsColumn}\n`;
  });
  return lines.join("");
}
