import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { GivenLayout } from "../../engine/protocol.ts";
import { DownloadButton } from "../parts/copy.tsx";

/** How long the user must pause before the layout is read, in milliseconds. */
const PAUSE = 200;

/** Lets the user write the names of the fields beside the bytes. The layout is read while the user types. */
export function LayoutBar({
  layouts,
  fault,
  size,
  choose,
  onChange,
}: {
  layouts: readonly GivenLayout[];
  /** Why the layouts can't be read. */
  fault: string | null;
  /** The size of a file, for the first layout. */
  size: number;
  /** The button that chooses a file. */
  choose: ComponentChildren;
  onChange(layouts: readonly GivenLayout[]): void;
}) {
  const [name, setName] = useState<string | null>(null);
  const edited = layouts.find((one) => one.name === name);
  const begin = () => {
    onChange([{ name: FIRST, text: firstLayout(size) }]);
    setName(FIRST);
  };
  return (
    <section class="layouts" aria-label="Names of the fields">
      <div class="actions">
        {layouts.length === 0 ? (
          <>
            <span>Fields have no names yet.</span>
            <button type="button" onClick={begin}>
              Write a layout
            </button>
          </>
        ) : (
          <b>Layout</b>
        )}
        {layouts.map((one) => (
          <span key={one.name}>
            <button
              type="button"
              aria-expanded={one === edited}
              onClick={() => setName(one === edited ? null : one.name)}
            >
              {one === edited ? "Close" : "Edit"} {one.name}
            </button>{" "}
            {one === edited && (
              <button
                type="button"
                onClick={() => onChange(layouts.filter((other) => other !== one))}
              >
                Remove<span class="unseen"> {one.name}</span>
              </button>
            )}
          </span>
        ))}
        {(layouts.length === 0 || edited !== undefined || fault !== null) && choose}
      </div>
      {fault !== null && (
        <p id="layout-fault" class="fault" role="alert">
          {fault}
        </p>
      )}
      {edited !== undefined && (
        <Editor
          key={edited.name}
          layout={edited}
          isFaulty={fault !== null}
          onChange={(text) =>
            onChange(layouts.map((one) => (one === edited ? { ...one, text } : one)))
          }
        />
      )}
    </section>
  );
}

function Editor({
  layout: { name, text },
  isFaulty,
  onChange,
}: {
  layout: GivenLayout;
  isFaulty: boolean;
  onChange(text: string): void;
}) {
  const [draft, setDraft] = useState(text);
  useEffect(() => {
    if (draft === text) return;
    const timer = setTimeout(() => onChange(draft), PAUSE);
    return () => clearTimeout(timer);
  }, [draft]);
  return (
    <>
      <textarea
        class="layout-text"
        aria-label={`The layout ${name}`}
        aria-invalid={isFaulty}
        aria-describedby={isFaulty ? "layout-fault" : undefined}
        autocomplete="off"
        spellcheck={false}
        value={draft}
        onInput={({ currentTarget }) => setDraft(currentTarget.value)}
      />
      <div class="actions">
        <DownloadButton name={name} content={draft}>
          Save
        </DownloadButton>
        <span class="hint">
          The language is that of{" "}
          <a href="https://doc.kaitai.io/user_guide.html" target="_blank" rel="noreferrer">
            Kaitai Struct
          </a>
          .
        </span>
      </div>
    </>
  );
}

const FIRST = "layout.ksy";

/** A layout that reads any file: its first bytes, and the rest. */
function firstLayout(size: number): string {
  return `meta: { id: layout, endian: le }
seq:
  # List the fields in their order.
  # Integers: u1 u2 u4 u8 s4. Floats: f4 f8.
  # A list: add "repeat: eos" to its field.
  - { id: first, ${size < 4 ? "type: u1" : "type: u4"} }
  - { id: rest, size-eos: true }
`;
}
