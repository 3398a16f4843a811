import { toBase64Url } from "../../../base/base64.ts";
import { areEqual } from "../../../base/bytes.ts";
import { joinList } from "../../../base/text/lists.ts";
import type { PageState } from "../../../report/links/page_url.ts";
import type { InputLayout } from "../../engine/protocol.ts";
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
  /** Layouts left from earlier files. The URL lacks them if they are set aside. */
  readonly layouts?: readonly InputLayout[];
}

export function saveComparison(inputs: CompareInputs): SavedComparison {
  const { sources, choices } = inputs;
  const layouts = choices.layoutsFor?.length === 0 ? choices.layouts : [];
  const names = suppliedIn(inputs).flatMap((item) =>
    layouts.some((kept) => kept === item) ? [] : item.name,
  );
  return { sources: sources.id, choices: choices.id, names, layouts };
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
  const { layouts = [], names = [] } = saved ?? {};
  const id = `restored ${saved?.choices} ${files}`;
  const restored = withChoices(NO_COMPARE_INPUTS, {
    id,
    layouts,
    layoutsFor: layouts.length > 0 ? [] : null,
  });
  if (files !== null)
    return withChoices(restored, { link: files, incoming: [{ id, link: files }] });
  if (saved !== undefined) {
    const refusal = `This page no longer has ${joinList(names)}. Drop the files again.`;
    return names.length === 0 ? restored : withChoices(restored, { refusal });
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
