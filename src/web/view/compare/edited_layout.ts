import { useRef } from "preact/hooks";
import type { CompareInputs } from "../../model/compare/compare_inputs.ts";
import type { CompareOutcome } from "../../model/compare/comparison.ts";

/**
 * Returns the comparison to show. While the user edits a layout, the last difference stays on
 * screen with its field names, until the layout is valid again and its result has arrived. It has
 * no link, so that it can't be shared. A match never stays.
 */
export function useFieldNamesWhileEditing(
  { sources, choices }: CompareInputs,
  comparison: CompareOutcome,
  isEditing: boolean,
): CompareOutcome {
  const { options, open, incoming, refusal } = choices;
  const key = JSON.stringify([sources.id, options, open, incoming.length, refusal]);
  const last = useRef({ key, comparison });
  const { link: _, ...earlier } = last.current.comparison;
  const { compared, error } = comparison;
  const isUnfinished =
    compared == null
      ? error == null
      : compared.layout_error !== undefined && earlier.compared?.read_as === "layout";
  const mayStay = earlier.compared != null && earlier.compared.report?.verdict !== "match";
  if (isEditing && last.current.key === key && isUnfinished && mayStay) return earlier;
  last.current = { key, comparison };
  return comparison;
}
