import { plural } from "../../../base/text/plural.ts";
import { isSameRun, type Subject } from "../../../report/page_url.ts";
import type { Report } from "../../../report/schema.ts";
import { QuotedLines } from "./hash_choices.tsx";
import type { LogOrigin, PasteOrigin } from "./paste_origin.ts";

const RUN_SOURCES = {
  flags: "The scenario comes from the flags in your text.",
  published: "The scenario comes from a published hash in your text.",
};

/** Says what Assay extracted from the pasted text. */
export function OriginNote({ origin, subject }: { origin: PasteOrigin | null; subject: Subject }) {
  if (origin === null) return null;
  if (origin.kind === "listing") {
    return <p class="origin hint">Assay decoded your hex listing, and checked its bytes.</p>;
  }
  const { run, isPicked } = origin;
  return (
    <div class="origin">
      <p class="hint">
        {isPicked ? "Assay picked the only unpublished hash in your text." : "You chose this hash."}{" "}
        {run !== null && isSameRun(run.subject, subject) && RUN_SOURCES[run.source]}
      </p>
      <QuotedLines {...origin} />
    </div>
  );
}

/**
 * Returns the sentence that replaces a verdict which the pasted text can't support; else null. A
 * picked hash may be the test's own constant, and a short listing may have been copied in part.
 */
export function describeWithheld(origin: PasteOrigin | null, report: Report | null): string | null {
  if (origin === null || report === null) return null;
  if (origin.kind === "log") {
    return origin.isPicked && report.verdict === "match"
      ? "This is the expected hash, so it may be your test's expected value rather than your program's output."
      : null;
  }
  if (report.verdict !== "truncated") return null;
  const { actual, expected } = report;
  return `The listing ends early: it has only the first ${actual.size_bytes} of the ${plural(expected.size_bytes ?? 0, "byte")} expected.`;
}

export function WithheldVerdict({
  origin,
  sentence,
  onHash,
}: {
  origin: PasteOrigin;
  sentence: string;
  /** Submits the hash as the user's own choice. */
  onHash(origin: LogOrigin): void;
}) {
  return (
    <>
      <h2 class="verdict asking">{sentence}</h2>
      {origin.kind === "listing" ? (
        <p class="note">Paste the whole listing, or drop the dump itself.</p>
      ) : (
        <p class="actions">
          <button type="button" onClick={() => onHash({ ...origin, isPicked: false })}>
            My program printed this hash
          </button>
        </p>
      )}
    </>
  );
}
