import type { CompareAction } from "../../model/compare/compare_inputs.ts";
import { newId } from "../../model/session/store.ts";
import { useSession } from "../parts/session.ts";

/** Compare's inputs, their outcome, and the function that changes them. */
export function useCompare() {
  const { session, comparison, dispatch } = useSession();
  const act = (action: CompareAction) => dispatch({ ...action, id: newId() });
  const layoutError = (comparison.compared ?? comparison.folders?.result)?.layout_error;
  return { ...session.compare, comparison, layoutError, act };
}
