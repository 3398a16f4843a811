import type { ComponentChildren } from "preact";
import { useCallback, useEffect, useMemo, useRef, useState } from "preact/hooks";
import { isUnnamed } from "../../../dump/unnamed_bytes.ts";
import { hex, hexOffset } from "../../../dump/value.ts";
import { plural } from "../../../report/words/plural.ts";
import type { Sides } from "../../engine/protocol.ts";
import {
  besides,
  cellOfActual,
  cellOfExpected,
  cellsOf,
  runAt,
  sizeOf,
} from "../../model/columns.ts";
import { differencesOf, type MarkedDifference, neighbour } from "../../model/differences.ts";
import {
  endOf,
  fieldAt,
  fieldCount,
  hasNames,
  leafOf,
  nodeOf,
  startOf,
} from "../../model/dump_fields.ts";
import { pathInWords, valueInWords } from "../../model/field_values.ts";
import { FieldTree } from "./field_tree.tsx";
import { Find } from "./find.tsx";
import { HexPanes } from "./hex_panes.tsx";
import { Inspector } from "./inspector.tsx";

/** The selected cells: a field of the expected dump, or bytes that only the actual one has. */
interface Selection {
  readonly from: number;
  readonly until: number;
  readonly field: number | null;
  /** The selected byte, as in {@link PageState}. */
  readonly at: string;
}

const SHOWN_BYTES = 32;

/** Shows one or two dumps: their bytes, a tree of their fields, and the selected field as text. */
export function DumpBrowser({
  sides,
  names,
  at,
  onSelect,
}: {
  sides: Sides;
  names: readonly [expected: string, actual: string];
  /** The selected byte, as in {@link PageState}; null selects the first difference. */
  at: string | null;
  onSelect(at: string): void;
}) {
  const { expected, actual, fields, columns } = sides;
  const differences = useMemo(
    () => (actual === null ? [] : differencesOf(columns, fields, expected, actual)),
    [sides],
  );
  const selection = useMemo(() => selectionOf(sides, differences, at), [sides, differences, at]);
  const [hasKeys, setKeys] = useState(true);
  const [isCollapsed, setCollapsed] = useState(false);

  const selectCell = useCallback(
    (cell: number) => onSelect(atOfCell(sides, cell)),
    [sides, onSelect],
  );
  const selectField = useCallback(
    (field: number) => onSelect(atOfField(sides, field)),
    [sides, onSelect],
  );
  const goto = useCallback(
    (direction: 1 | -1) => {
      const next = neighbour(differences, selection?.from ?? -1, direction);
      if (next === null) return;
      const { field, from } = differences[next] as MarkedDifference;
      if (field === null) selectCell(from);
      else selectField(field);
    },
    [differences, selection, selectCell, selectField],
  );
  const step = useCallback(
    (direction: 1 | -1) => {
      const field = (selection?.field ?? -1) + direction;
      if (field >= 0 && field < fieldCount(fields)) selectField(field);
    },
    [selection, fields, selectField],
  );

  // Keys may be pressed faster than effects run, so the listener reads the latest `goto` from here.
  const latest = useRef(goto);
  latest.current = goto;
  useEffect(() => {
    if (!hasKeys) return;
    const onKey = (event: KeyboardEvent) => {
      const { target, key } = event;
      const isTyping = target instanceof Element && target.closest("input, select, textarea");
      if (isTyping || event.ctrlKey || event.altKey || event.metaKey) return;
      if (key === "n") latest.current(1);
      else if (key === "p") latest.current(-1);
      else return;
      event.preventDefault();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  }, [hasKeys]);
  const onArrow = (event: KeyboardEvent) => {
    const isInPanes = event.target instanceof Element && event.target.closest(".panes") !== null;
    if (!isInPanes || (event.key !== "ArrowLeft" && event.key !== "ArrowRight")) return;
    step(event.key === "ArrowLeft" ? -1 : 1);
    event.preventDefault();
  };

  const current =
    selection === null ? -1 : differences.findIndex(({ from }) => from >= selection.from);
  const isNamed = hasNames(fields);
  const isOnDifference =
    selection !== null &&
    (differences[current]?.from ?? Number.POSITIVE_INFINITY) < selection.until;
  const isPair = actual !== null;
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: handles keys of the panes inside, which are focusable */}
      <div
        class={`browser${isPair ? "" : " single"}${isNamed ? "" : " plain"}`}
        onKeyDown={onArrow}
      >
        <div class="bar toolbar">
          {isPair && (
            <>
              {differences.length > (isOnDifference ? 1 : 0) && (
                <>
                  <button type="button" onClick={() => goto(-1)}>
                    ◂ Previous difference
                  </button>
                  <button type="button" onClick={() => goto(1)}>
                    Next difference ▸
                  </button>
                </>
              )}
              <span class="count">
                {differences.length === 0
                  ? "no difference"
                  : isOnDifference
                    ? `Difference ${current + 1} of ${differences.length}`
                    : plural(differences.length, "difference")}
              </span>
            </>
          )}
          <details class="more">
            <summary>{isPair ? "Find and filter" : "Find"}</summary>
            <Find
              {...{ sides, names, differences }}
              from={selection?.from ?? -1}
              until={selection?.until ?? -1}
              onHit={selectCell}
            />
            {isPair && (
              <>
                <Check isOn={isCollapsed} onChange={setCollapsed}>
                  only around differences
                </Check>
                <Check isOn={hasKeys} onChange={setKeys}>
                  <kbd>n</kbd> and <kbd>p</kbd> go to the next and previous difference
                </Check>
              </>
            )}
          </details>
        </div>
        <CurrentField {...{ sides, selection, names }} />
        {isNamed && (
          <FieldTree
            sides={sides}
            differences={differences}
            selected={selection}
            onSelect={selectField}
            onExtra={selectCell}
          />
        )}
        <section class="bytes-of" aria-label="Bytes">
          <HexPanes
            {...{ sides, names, differences, isCollapsed }}
            selected={selection}
            onSelect={selectCell}
          />
        </section>
      </div>
      {selection !== null && (
        <details class="inspect" open={!isNamed}>
          <summary>The selected bytes as numbers</summary>
          <Inspector {...{ sides, names }} from={selection.from} />
        </details>
      )}
    </>
  );
}

function Check({
  isOn,
  onChange,
  children,
}: {
  isOn: boolean;
  onChange(isOn: boolean): void;
  children: ComponentChildren;
}) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={isOn}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
      />
      <span>{children}</span>
    </label>
  );
}

/** The selected field as text. Screen readers read it out when it changes. */
function CurrentField({
  sides,
  selection,
  names,
}: {
  sides: Sides;
  selection: Selection | null;
  names: readonly [string, string];
}) {
  return (
    <div class="current" aria-live="polite">
      {selection === null ? (
        <span class="path">no field is selected</span>
      ) : selection.field === null ? (
        <Surplus {...{ sides, selection, names }} />
      ) : (
        <Known {...{ sides, field: selection.field, names }} />
      )}
    </div>
  );
}

function Known({
  sides,
  field,
  names,
}: {
  sides: Sides;
  field: number;
  names: readonly [string, string];
}) {
  const { fields, expected, actual, columns } = sides;
  const leaf = leafOf(fields, field);
  const [start, end] = [startOf(fields, field), endOf(fields, field)];
  const node = nodeOf(fields, field);
  const own = expected.subarray(start, end);
  const others = actual === null ? null : besides(columns, actual, start, end);
  const value = (side: "expected" | "actual", bytes: Uint8Array): string | null => {
    const shown = isUnnamed(leaf.kind) ? null : valueInWords(sides, side, field, bytes);
    // The hex digits are shown beside the value anyway.
    if (sides.values?.bits.has(field)) return shown;
    return shown?.startsWith(hex(bytes.subarray(0, SHOWN_BYTES))) ? null : shown;
  };
  const isSame = others !== null && hex(others) === hex(own);
  return (
    <>
      {isUnnamed(leaf.kind) ? (
        <span class="path">
          byte {start} ({hexOffset(start)})
        </span>
      ) : (
        <>
          <span class="path">{pathInWords(sides, field)}</span>
          <span class="facts">
            {leaf.label ?? leaf.type}
            {node === null ? "" : `, node ${node}`}, from {hexOffset(start)} (byte {start})
          </span>
        </>
      )}
      <dl>
        <div>
          <dt>{names[0]}</dt>
          <dd>
            <b>{value("expected", own)}</b> <code>{spaced(own)}</code>
          </dd>
        </div>
        {others !== null && (
          <div class={isSame ? "" : "wrong"}>
            <dt>{names[1]}</dt>
            <dd>
              {others.length === 0 && own.length > 0 ? (
                <b>missing</b>
              ) : (
                <>
                  <b>{value("actual", others)}</b> <code>{spaced(others)}</code>
                </>
              )}
              {isSame && <span class="same"> the same</span>}
            </dd>
          </div>
        )}
      </dl>
    </>
  );
}

function Surplus({
  sides,
  selection,
  names,
}: {
  sides: Sides;
  selection: Selection;
  names: readonly [string, string];
}) {
  const { actual, columns } = sides;
  const first = cellsOf(columns, selection.from, selection.from + 1)[0]?.actual ?? 0;
  const size = selection.until - selection.from;
  const bytes = actual?.subarray(first, first + size) ?? new Uint8Array();
  return (
    <>
      <span class="path">
        {size} {size === 1 ? "byte" : "bytes"} too many
      </span>
      <span class="facts">
        from {hexOffset(first)} (byte {first}) of {names[1].toLowerCase()}
      </span>
      <dl>
        <div class="wrong">
          <dt>{names[1]}</dt>
          <dd>
            <code>{spaced(bytes)}</code>
          </dd>
        </div>
      </dl>
    </>
  );
}

function spaced(bytes: Uint8Array): string {
  const shown = hex(bytes.subarray(0, SHOWN_BYTES)).match(/../g) ?? [];
  return `${shown.join(" ")}${bytes.length > SHOWN_BYTES ? " …" : ""}`;
}

function selectionOf(
  sides: Sides,
  differences: readonly MarkedDifference[],
  at: string | null,
): Selection | null {
  if (at === null) {
    const [first] = differences;
    if (first === undefined) return null;
    return selectionOf(
      sides,
      differences,
      first.field === null ? atOfCell(sides, first.from) : atOfField(sides, first.field),
    );
  }
  const { columns, fields } = sides;
  const offset = Number(at.replace("+", ""));
  if (at.startsWith("+")) {
    const cell = cellOfActual(columns, offset);
    const run = cell === null ? undefined : columns.runs[runAt(columns, cell)];
    if (run === undefined || run.expected_size > 0) return null;
    return { from: run.cell, until: run.cell + sizeOf(run), field: null, at };
  }
  const field = fieldAt(fields, offset);
  if (field === null) return null;
  const from = cellOfExpected(columns, startOf(fields, field));
  const until = cellOfExpected(columns, Math.max(startOf(fields, field), endOf(fields, field) - 1));
  return { from, until: until + 1, field, at };
}

function atOfField({ fields }: Sides, field: number): string {
  return String(startOf(fields, field));
}

function atOfCell({ columns }: Sides, cell: number): string {
  const [found] = cellsOf(columns, cell, cell + 1);
  return found?.expected != null ? String(found.expected) : `+${found?.actual ?? 0}`;
}
