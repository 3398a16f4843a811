import { useEffect, useRef } from "preact/hooks";
import type { InputLayout } from "../../engine/protocol.ts";
import { DownloadButton } from "../parts/copy.tsx";
import { NewTabLink } from "../parts/marked_text.tsx";
import { useCompare } from "./use_compare.ts";
import { useDraft } from "./use_draft.ts";

/** Detects a C, C++ or Rust struct that was pasted instead of a layout. */
const STRUCT = /^[^#\n]*\bstruct\s*(\w+\s*)?\{/m;

interface LayoutEditorProps {
  /** The name of the layout being edited; null if the editor is closed. */
  readonly edited: string | null;
  onEdit(name: string | null): void;
}

/** Buttons that edit a layout, or create the first one. */
export function LayoutButtons({ edited, onEdit }: LayoutEditorProps) {
  const { choices, comparison, act } = useCompare();
  const { layouts } = choices;
  const begin = () => {
    const size = comparison.set?.files.find((file) => file !== null)?.bytes.length ?? 0;
    act({ type: "compare/layouts", layouts: [{ name: STARTER_NAME, text: starterLayout(size) }] });
    onEdit(STARTER_NAME);
  };
  return layouts.length === 0 ? (
    <button type="button" onClick={begin}>
      Write a layout
    </button>
  ) : (
    layouts.map(({ name }) => (
      <button
        key={name}
        type="button"
        aria-expanded={name === edited}
        onClick={() => onEdit(name === edited ? null : name)}
      >
        {name === edited ? "Close" : "Edit"} {name}
      </button>
    ))
  );
}

/** The layout editor beside the bytes. The layout is applied while the user types. */
export function LayoutEditor({ edited }: Pick<LayoutEditorProps, "edited">) {
  const { choices, layoutError: error } = useCompare();
  const { layouts } = choices;
  const layout = layouts.find(({ name }) => name === edited);
  if (layout === undefined && error === undefined) return null;
  return (
    <section class="layouts" aria-label="Layout editor">
      {error !== undefined && (
        <p id="layout-error" class="error" role="alert">
          {error}
          {layouts.some(({ text }) => STRUCT.test(text)) && (
            <>
              <br />
              To generate a layout from a C, C++ or Rust struct, build with -g and run{" "}
              <code>assay layout PROGRAM TYPE</code>.
            </>
          )}
        </p>
      )}
      {layout !== undefined && <Editor key={edited} {...layout} />}
    </section>
  );
}

function Editor({ name, text }: InputLayout) {
  const { choices, layoutError, act } = useCompare();
  const hasError = layoutError !== undefined;
  const replace = (by: readonly InputLayout[]) => {
    const layouts = choices.layouts.flatMap((layout) => (layout.name === name ? by : layout));
    act({ type: "compare/layouts", layouts });
  };
  const field = useDraft(text, (typed) => replace([{ name, text: typed }]));
  const area = useRef<HTMLTextAreaElement>(null);
  // Move the focus here, because the button that opens the editor is above the result.
  useEffect(() => area.current?.focus(), []);
  return (
    <>
      <textarea
        ref={area}
        class="layout-text"
        aria-label={`The layout ${name}`}
        aria-invalid={hasError}
        aria-describedby={hasError ? "layout-error" : undefined}
        {...field}
      />
      <div class="actions">
        <DownloadButton name={name} content={field.value}>
          Save
        </DownloadButton>
        <button type="button" onClick={() => replace([])}>
          Remove<span class="unseen"> {name}</span>
        </button>
        <NewTabLink href="https://doc.kaitai.io/user_guide.html">Kaitai Struct syntax</NewTabLink>
      </div>
    </>
  );
}

const STARTER_NAME = "layout.ksy";

/** Writes a generic layout: one leading integer, then the rest. */
function starterLayout(size: number): string {
  return `meta: { id: layout, endian: le }
seq:
  # List the fields in order.
  # Integers: u1 u2 u4 u8 s4. Floats: f4 f8.
  - { id: first, ${size < 4 ? "type: u1" : "type: u4"} }
  - { id: rest, size-eos: true }
  # For repeated records, replace rest with:
  # - { id: items, type: item, repeat: eos }
types:
  item:
    seq:
      - { id: id, type: u4 }
      - { id: x, type: f4 }
`;
}
