import { toBase64Url } from "../../../base/base64.ts";
import { areEqual } from "../../../base/bytes.ts";
import { joinList } from "../../../base/text/lists.ts";
import type { PageState } from "../../../report/links/page_url.ts";
import {
  type Arrival,
  type CompareInputs,
  NO_COMPARE_INPUTS,
  suppliedIn,
} from "../compare/compare_inputs.ts";
import { recall, type Store } from "./store.ts";

/** A history entry refers to Compare's inputs by their ids in the store. */
export interface SavedComparison {
  readonly sources: string;
  readonly choices: string;
  /** The files to ask for if the store has lost them. */
  readonly names: readonly string[];
}

export function saveComparison(inputs: CompareInputs): SavedComparison {
  const names = suppliedIn(inputs).map(({ name }) => name);
  return { sources: inputs.sources.id, choices: inputs.choices.id, names };
}

/**
 * Rebuilds Compare's inputs from a history entry and the store. The `current` inputs count only for
 * a new entry that brings no comparison of its own, as when the user comes back from another tab.
 */
export function restoreComparison(
  { files, dump, dump_b }: PageState,
  saved: SavedComparison | undefined,
  store: Store,
  current: CompareInputs,
): CompareInputs {
  const sources = recall<CompareInputs["sources"]>(store, saved?.sources);
  const choices = recall<CompareInputs["choices"]>(store, saved?.choices);
  if (sources !== null && choices !== null) return { sources, choices };
  if (files !== null) {
    const id = `link ${files}`;
    return withChoices(NO_COMPARE_INPUTS, { id, link: files, incoming: [{ id, link: files }] });
  }
  if (saved !== undefined) {
    if (saved.names.length === 0) return NO_COMPARE_INPUTS;
    const refusal = `This page no longer has ${joinList(saved.names)}. Drop the files again.`;
    return withChoices(NO_COMPARE_INPUTS, { id: refusal, refusal });
  }
  const expecting = (inputs: CompareInputs, arrival: Arrival) => {
    const id = [inputs.choices.id, ...[dump, dump_b].map((bytes) => bytes && toBase64Url(bytes))];
    const incoming = [...inputs.choices.incoming, { id: id.join(), arrival }];
    return withChoices(inputs, { id: id.join(), link: null, incoming });
  };
  if (dump_b !== null) {
    // Older links contain both dumps, without their names.
    const a = dump && { name: "a.bin", bytes: dump };
    const linked = { files: [a, { name: "b.bin", bytes: dump_b }], layouts: [] } as const;
    return expecting(NO_COMPARE_INPUTS, { linked });
  }
  const open = current.sources.kind === "folders" ? [] : current.sources.files;
  if (dump === null || open.some((file) => file && areEqual(file.bytes, dump))) return current;
  // A single dump is the user's submission from the Verify tab, so it is the file to check.
  return expecting(current, {
    preset: { files: [null, { name: "dump.bin", bytes: dump }], layouts: [] },
  });
}

function withChoices(
  { sources, choices }: CompareInputs,
  changes: Partial<CompareInputs["choices"]>,
): CompareInputs {
  return { sources, choices: { ...choices, ...changes } };
}
