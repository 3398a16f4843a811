import { useEffect, useState } from "preact/hooks";
import { joinList } from "../../../base/text/lists.ts";
import type { InputFile } from "../../engine/protocol.ts";
import type { Sources } from "../../model/compare/compare_inputs.ts";
import { exampleFiles } from "../../model/compare/example_files.ts";
import { NO_FILES } from "../../model/compare/packed_files.ts";
import "../../style/compare.css";
import { Alert } from "../parts/alert.tsx";
import { TwoFilesExample } from "../parts/example_link.tsx";
import { ComparisonResult } from "./compare_result.tsx";
import { useFieldNamesWhileEditing } from "./edited_layout.ts";
import { FileSlot, FoldersButton, SlotButton } from "./file_slot.tsx";
import { LayoutButtons, LayoutEditor } from "./layout_editor.tsx";
import { OptionControls } from "./option_controls.tsx";
import { OverallResult } from "./overall_result.tsx";
import { PairProgress } from "./progress.tsx";
import { useCompare } from "./use_compare.ts";

/** Compares two or more files of any program, or all files of two folders. */
export function CompareView() {
  const { sources, choices, comparison: derived, layoutError, act } = useCompare();
  const [edited, onEdit] = useState<string | null>(null);
  useEffect(() => {
    if (derived.areLayoutsSetAside) onEdit(null);
  }, [derived.areLayoutsSetAside]);
  const comparison = useFieldNamesWhileEditing({ sources, choices }, derived, edited !== null);
  const { layouts, options, replaced } = choices;
  const { compared, error = null, percent = null } = comparison;
  const isPair = sources.kind === "pair";
  const files = isPair ? sources.files : NO_FILES.files;
  const isLinked = isPair && sources.linked !== undefined;
  const hasNoFiles = isPair && files.every((file) => file === null);
  const isEmpty = hasNoFiles && layouts.length === 0 && !isLinked;
  const isComplete = !isPair || !files.includes(null);
  // The paste fields stay visible, so that the user can go on typing.
  const hasPasted = files.some((file) => file?.isPasted);
  // Above a refusal, the earlier files' names would seem to be those of the refused ones.
  const isNamed = !hasPasted && choices.refusal === null;
  const [a, b] = (comparison.set ?? NO_FILES).files;
  const layoutNames = layouts.map(({ name }) => name).join(", ");
  return (
    <div class="compare">
      <h1 class={isComplete && !hasPasted ? "unseen" : undefined}>Compare two files</h1>
      {(isEmpty || hasPasted) && (
        <p class="about">
          Find the first difference between two dumps, save files or logs from any program. You can
          also drop two folders, or more than two files. Your files stay in your browser.
        </p>
      )}
      <OverallResult />
      <div class="intake">
        {(!isComplete || hasPasted) && (
          <div class="slots">
            {([0, 1] as const).map((side) => (
              <FileSlot
                key={side}
                side={side}
                file={files[side]}
                isPrimary={files.indexOf(null) === side}
                // If only B is set, the engine receives it as the first file.
                error={(files[side] && compared?.paste_errors?.[a === null ? 0 : side]) ?? null}
              />
            ))}
          </div>
        )}
        {hasNoFiles && (
          <div class="actions">
            <SlotButton slot={null}>Choose several files…</SlotButton>
            <FoldersButton />
          </div>
        )}
        {isComplete && (
          <details class="pair asked">
            <summary>
              {isNamed && <SourceNames {...{ sources }} />}{" "}
              <span class="link">{isNamed && isPair ? "change" : "Options"}</span>
            </summary>
            <span class="actions">
              {isPair && !hasPasted && (
                <>
                  <SlotButton slot={0}>Replace A…</SlotButton>
                  <SlotButton slot={1}>Replace B…</SlotButton>
                </>
              )}
              {sources.kind !== "peers" && (
                <button type="button" onClick={() => act({ type: "compare/swapped" })}>
                  Swap A and B
                </button>
              )}
              <button type="button" onClick={() => act({ type: "compare/cleared" })}>
                Clear all
              </button>
            </span>
            <OptionControls />
          </details>
        )}
        {(layouts.length > 0 || (compared?.read_as === "bytes" && !compared.paste_errors)) && (
          <div class="actions">
            {(layouts.length === 0 || edited !== null || layoutError !== undefined) && (
              <SlotButton slot="layout">Choose a layout…</SlotButton>
            )}
            <LayoutButtons {...{ edited, onEdit }} />
          </div>
        )}
      </div>
      {replaced.length > 0 && (
        <p class="hint" role="status">
          Replaced {joinList(replaced)}. Go back to undo that.
        </p>
      )}
      {derived.areLayoutsSetAside && (
        <p class="note" role="status">
          Set aside <b>{layoutNames}</b>, which you gave for other files.{" "}
          <button type="button" onClick={() => act({ type: "compare/layouts", layouts })}>
            Apply it
          </button>
        </p>
      )}
      {hasNoFiles && layouts.length > 0 && !isLinked && (
        <p class="about">
          <b>{layoutNames}</b> loaded. Drop a dump to see its fields, or two dumps to compare them.
        </p>
      )}
      <Alert text={error} />
      {isEmpty && (
        <p class="examples hint">
          Try an example:{" "}
          <TwoFilesExample onClick={() => act({ type: "compare/opened", set: exampleFiles() })} />.
        </p>
      )}
      {a !== null && b !== null && (compared == null || percent !== null) && error === null && (
        <PairProgress {...{ a, b, percent }} isDecoded={hasPasted || options.as !== undefined} />
      )}
      <ComparisonResult comparison={comparison}>
        <LayoutEditor edited={edited} />
      </ComparisonResult>
    </div>
  );
}

function SourceNames({ sources }: { sources: Sources }) {
  if (sources.kind === "peers") return <>{sources.files.length} files</>;
  const [a, b] = sources.kind === "pair" ? sources.files : sources.folders;
  return (
    <>
      A <b>{a?.name}</b> and B <b>{b?.name}</b>
      {sources.kind === "pair" && `, ${describeSizes(sources.files)}`}
    </>
  );
}

function describeSizes(files: readonly (InputFile | null)[]): string {
  return `${[...new Set(files.map((file) => file?.bytes.length))].join(" and ")} bytes`;
}
