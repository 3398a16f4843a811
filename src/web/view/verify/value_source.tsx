import type { ValueSourceDocument } from "../../../report/schema.ts";

/** Says where the dump's values come from, and what to check if they share one source. */
export function ValueSourceNote({
  source: { sentence, example, check },
}: {
  source: ValueSourceDocument;
}) {
  return (
    <div class="note value-origin">
      <p>
        <b>Origin:</b> {sentence} {example}
      </p>
      {check.length > 0 && (
        <p>
          <b>{check[0]}</b> {check.slice(1).join(" ")}
        </p>
      )}
    </div>
  );
}
