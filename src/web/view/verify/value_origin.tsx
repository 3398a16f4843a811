import type { OriginDocument } from "../../../report/schema.ts";

/** Says where the dump's values come from, and what to check if they share one origin. */
export function ValueOrigin({ origin: { sentence, example, check } }: { origin: OriginDocument }) {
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
