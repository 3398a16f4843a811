import { plural } from "../../../base/text/plural.ts";
import { isSameRun, type Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { QuotedLines } from "./hash_choices.tsx";
import type { LogSource, PasteSource } from "./paste_source.ts";

const RUN_SOURCES = {
  flags: "The scenario comes from the flags in your text.",
  published: "The scenario comes from a published hash in your text.",
};

/** Says what Assay extracted from the pasted text. */
export function PasteSourceNote({
  source,
  subject,
}: {
  source: PasteSource | null;
  subject: Subject;
}) {
  if (source === null) return null;
  if (source.kind === "listing") {
    return <p class="paste-source hint">Assay decoded your hex listing, and checked its bytes.</p>;
  }
  const { run, isPicked } = source;
  return (
    <div class="paste-source">
      <p class="hint">
        {isPicked ? "Assay picked the only unpublished hash in your text." : "You chose this hash."}{" "}
        {run !== null && isSameRun(run.subject, subject) && RUN_SOURCES[run.source]}
      </p>
      <QuotedLines {...source} />
    </div>
  );
}

/**
 * Returns the sentence that replaces a verdict which the pasted text can't support; else null. A
 * picked hash may be the test's own constant, and a short listing may have been copied in part.
 */
export function describeWithheld(source: PasteSource | null, report: Report | null): string | null {
  if (source === null || report === null) return null;
  if (source.kind === "log") {
    return source.isPicked && report.verdict === "match"
      ? "This is the expected hash, so it may be your test's expected value rather than your program's output."
      : null;
  }
  if (report.verdict !== "truncated") return null;
  const { actual, expected } = report;
  return `The listing ends early: it has only the first ${actual.size_bytes} of the ${plural(expected.size_bytes ?? 0, "byte")} expected.`;
}

export function WithheldVerdict({
  source,
  sentence,
  onHash,
}: {
  source: PasteSource;
  sentence: string;
  /** Submits the hash as the user's own choice. */
  onHash(source: LogSource): void;
}) {
  return (
    <>
      <h2 class="verdict asking">{sentence}</h2>
      {source.kind === "listing" ? (
        <p class="note">Paste the whole listing, or drop the dump itself.</p>
      ) : (
        <p class="actions">
          <button type="button" onClick={() => onHash({ ...source, isPicked: false })}>
            My program printed this hash
          </button>
        </p>
      )}
    </>
  );
}
