import { useMemo, useState } from "preact/hooks";
import { hex, hexOffset } from "../../../base/hex.ts";
import { plural } from "../../../base/text/plural.ts";
import { isUnnamed } from "../../../dumps/layout/unnamed_bytes.ts";
import type { Sides } from "../../engine/protocol.ts";
import { cellOf, sliceCells } from "../../model/bytes/columns.ts";
import {
  adjacentDifference,
  cellsOfField,
  listMarkedDifferences,
  type MarkedDifference,
} from "../../model/bytes/differences.ts";
import { fieldAt, hasNames, leafOf, nodeOf, startOf } from "../../model/bytes/dump_fields.ts";
import {
  buildDifferenceRow,
  bytesOf,
  describeActualPath,
  describeFieldValue,
  describePath,
  MAX_VALUE_BYTES,
} from "../../model/bytes/field_values.ts";
import { useSession } from "../parts/session.ts";
import { useWindowEvent } from "../parts/window_event.ts";
import { type BrowserProps, Checkbox, DifferenceButtons } from "./browser_parts.tsx";
import { FieldTree } from "./field_tree.tsx";
import { Find } from "./find.tsx";
import { HexPanes } from "./hex_panes.tsx";

/** Shows one or two dumps: their bytes, a tree of their fields, and the selected field as text. */
export function DumpBrowser({
  sides,
  ...props
}: { sides: Sides | null } & Omit<PanesProps, "sides">) {
  if (sides === null) return <p class="hint">There are too many bytes to show one by one.</p>;
  return <BrowserPanes {...props} sides={sides} />;
}

interface PanesProps extends Pick<BrowserProps, "sides" | "names"> {
  /** The byte to select if the URL has none. By default, the first difference is selected. */
  readonly initial?: number | undefined;
}

function BrowserPanes({ sides, names, initial }: PanesProps) {
  const { page, change } = useSession();
  const at = page.at ?? initial?.toString() ?? null;
  const onSelect = (position: string) => change({ at: position });
  const { actual, fields } = sides;
  const differences = useMemo(() => listMarkedDifferences(sides), [sides]);
  const differing = useMemo(
    () => new Map(differences.map((difference) => [difference.field, difference])),
    [differences],
  );
  const selection = useMemo(() => selectionOf(sides, differences, at), [sides, differences, at]);
  const [hasShortcuts, setShortcuts] = useState(true);
  const [isCollapsed, setCollapsed] = useState(false);

  const selectCell = (cell: number) => onSelect(positionOfCell(sides, cell));
  const selectField = (field: number) => {
    const cell = differing.get(field)?.from;
    onSelect(cell === undefined ? String(startOf(fields, field)) : positionOfCell(sides, cell));
  };
  const browsing = { sides, names, differences, differing, selection, selectCell, selectField };
  const goto = (direction: 1 | -1) => {
    const next =
      differences[adjacentDifference(differences, selection?.from ?? -1, direction) ?? -1];
    if (next !== undefined) selectCell(next.from);
  };

  useWindowEvent("keydown", (event) => {
    const { target, key } = event;
    const isTyping = target instanceof Element && target.closest("input, select, textarea");
    if (!hasShortcuts || isTyping || event.ctrlKey || event.altKey || event.metaKey) return;
    if (key !== "n" && key !== "p") return;
    goto(key === "n" ? 1 : -1);
    event.preventDefault();
  });

  const current = differences.findIndex(({ from }) => from >= (selection?.from ?? Infinity));
  const isOnDifference = (differences[current]?.from ?? Infinity) < (selection?.until ?? 0);
  const count = isOnDifference
    ? `Difference ${current + 1} of ${differences.length}`
    : plural(differences.length, "difference");
  const [isNamed, isPair] = [hasNames(fields), actual !== null];
  return (
    <>
      <div class={`browser${isPair ? "" : " single"}${isNamed ? "" : " plain"}`}>
        <div class="actions toolbar">
          {differences.length > (isOnDifference ? 1 : 0) && <DifferenceButtons go={goto} />}
          {isPair && (
            <span class="count">
              {differences.length === 0 ? "no difference" : count}
              {sides.isExcerpt && " in this part"}
            </span>
          )}
          <details class="more">
            <summary>{isPair ? "Find and filter" : "Find"}</summary>
            <Find {...browsing} />
            {isPair && (
              <>
                <Checkbox isOn={isCollapsed} onChange={setCollapsed}>
                  only around differences
                </Checkbox>
                <Checkbox isOn={hasShortcuts} onChange={setShortcuts}>
                  <kbd>n</kbd> and <kbd>p</kbd> go to the next and previous difference
                </Checkbox>
              </>
            )}
          </details>
        </div>
        <div class="current" aria-live="polite">
          <CurrentField {...browsing} />
        </div>
        {isNamed && <FieldTree {...browsing} />}
        <section class="bytes-of" aria-label="Bytes">
          <HexPanes {...browsing} isCollapsed={isCollapsed} />
        </section>
      </div>
      {sides.isExcerpt && (
        <p class="hint">
          Too large to show in full. This part starts at byte {startOf(fields, 0)}.
        </p>
      )}
    </>
  );
}

/** The selected field as text. Screen readers read it out when it changes. */
function CurrentField({ sides, selection, names, differing }: BrowserProps) {
  if (selection === null) return <span class="path">no field is selected</span>;
  const { field, from, until, added } = selection;
  const { actual, columns } = sides;
  if (field === null) {
    const first = sliceCells(columns, from, from + 1)[0]?.actual ?? 0;
    const bytes = actual?.subarray(first, first + until - from) ?? new Uint8Array();
    const { field: path, actual: text } = buildDifferenceRow(selection, sides);
    return (
      <>
        <span class="path">{added ? path : text}</span>
        <span class="facts">
          {added && "not expected, "}from {hexOffset(first)} (byte {first}) of{" "}
          {names[1].toLowerCase()}
        </span>
        <dl>
          <Value name={names[1]} text={added ? text : ""} bytes={bytes} isWrong />
        </dl>
      </>
    );
  }
  const [leaf, start] = [leafOf(sides.fields, field), startOf(sides.fields, field)];
  const [node, isNamed] = [nodeOf(sides.fields, field), !isUnnamed(leaf.kind)];
  const [expectedBytes, actualBytes] = [
    bytesOf(sides, "expected", field),
    bytesOf(sides, "actual", field),
  ];
  const value = (side: "expected" | "actual", bytes: Uint8Array): string => {
    if (side === "actual" && differing.get(field)?.is_missing) return "missing";
    const shown = isNamed ? describeFieldValue(sides, side, field) : "";
    // Omit a value that only repeats the hex digits shown beside it.
    const isHex = leaf.type === "hex" && shown.startsWith(hex(bytes.subarray(0, MAX_VALUE_BYTES)));
    return isHex && !sides.values?.bits.has(field) ? "" : shown;
  };
  return (
    <>
      <span class="path">
        {isNamed ? describePath(sides, field) : `byte ${start} (${hexOffset(start)})`}
      </span>
      {isNamed && (
        <span class="facts">
          {leaf.label ?? leaf.type}
          {node === null ? "" : `, node ${node}`}, from {hexOffset(start)} (byte {start})
        </span>
      )}
      <dl>
        <Value name={names[0]} text={value("expected", expectedBytes)} bytes={expectedBytes} />
        {actual !== null && (
          <Value
            name={names[1] + describeActualPath(sides, field)}
            text={value("actual", actualBytes)}
            bytes={actualBytes}
            isWrong={hex(actualBytes) !== hex(expectedBytes)}
          />
        )}
      </dl>
    </>
  );
}

/** Shows a field's value and bytes in one dump. `isWrong` is absent for the expected dump. */
function Value(props: { name: string; text: string; bytes: Uint8Array; isWrong?: boolean }) {
  const { name, text, bytes, isWrong } = props;
  const shown = hex(bytes.subarray(0, MAX_VALUE_BYTES)).match(/../g) ?? [];
  return (
    <div class={isWrong ? "wrong" : undefined}>
      <dt>{name}</dt>
      <dd>
        <b>{text}</b>{" "}
        <code>{`${shown.join(" ")}${bytes.length > MAX_VALUE_BYTES ? " …" : ""}`}</code>
        {isWrong === false && <span class="same"> the same</span>}
      </dd>
    </div>
  );
}

function selectionOf(
  sides: Sides,
  differences: readonly MarkedDifference[],
  at: string | null,
): MarkedDifference | null {
  if (at === null) return differences[0] ?? null;
  const offset = Number(at.replace("+", ""));
  if (at.startsWith("+")) {
    const cell = cellOf(sides.columns, "actual", offset) ?? -1;
    return differences.findLast(({ from, until }) => from <= cell && cell < until) ?? null;
  }
  const field = fieldAt(sides.fields, offset);
  return field === null
    ? null
    : { ...cellsOfField(sides, field), field, near: field, is_missing: false };
}

function positionOfCell({ columns }: Sides, cell: number): string {
  const [offsets] = sliceCells(columns, cell, cell + 1);
  return offsets?.expected != null ? String(offsets.expected) : `+${offsets?.actual ?? 0}`;
}
