import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { type BitField, leafOf } from "../../model/bytes/dump_fields.ts";
import {
  buildDifferenceRow,
  describeActualPath,
  describeFieldValue,
} from "../../model/bytes/field_values.ts";
import {
  type FieldGroup,
  groupsAround,
  groupsOf,
  listVisibleRows,
  nameInGroup,
  type TreeRow,
} from "../../model/bytes/tree.ts";
import { rowsInView, toRem, useRowInView, useViewport } from "../parts/virtual_scroll.ts";
import { type BrowserProps, Checkbox } from "./browser_parts.tsx";
import { TINTS } from "./hex_lines.tsx";

/** In pixels at the default font size, like all row heights. */
const ROW_HEIGHT = 24;
/** Top-level groups start collapsed if there are more than this many. */
const MAX_OPEN_GROUPS = 8;

/** The fields of the expected dump as a tree. Selecting one selects its bytes. */
export function FieldTree(browsing: BrowserProps) {
  const { sides, differences, differing, selection: selected } = browsing;
  const { fields } = sides;
  const extras = useMemo(() => differences.filter(({ field }) => field === null), [differences]);
  const { field: selectedField = null, near = -1, added } = selected ?? {};
  const ref = useRef<HTMLDivElement>(null);
  const root = useMemo(() => groupsOf(fields, differences), [fields, differences]);
  const [open, setOpen] = useState<ReadonlySet<FieldGroup>>(new Set());
  const [isFiltered, setFiltered] = useState(false);
  const [active, setActive] = useState(0);

  const { children } = root;
  useEffect(() => setOpen(new Set(children.length <= MAX_OPEN_GROUPS ? children : [])), [root]);
  // Expand the groups that contain the selection.
  useEffect(() => {
    const around = groupsAround(root, near).slice(0, added?.depth);
    setOpen((before) =>
      around.every((group) => before.has(group)) ? before : new Set([...before, ...around]),
    );
  }, [root, near, added?.depth]);

  const rows = useMemo(() => {
    const isShown = (field: number) => !isFiltered || differing.has(field);
    return listVisibleRows(root, open, isShown, isFiltered, extras).flatMap(
      (row): TreeRow | TreeRow[] => {
        const bits = sides.values?.bits.get(row.field ?? -1);
        const shown = bits?.filter((bit) => !isFiltered || isWrong(bit));
        return shown?.length ? shown.map((bit) => ({ ...row, bit })) : row;
      },
    );
  }, [sides, root, open, isFiltered, differing, extras]);
  /** Bit fields that share bytes have one selection, so track which of them was clicked. */
  const [chosenBit, setChosenBit] = useState<BitField | undefined>();
  const selectedRow = useMemo(() => {
    const bits = sides.values?.bits.get(selectedField ?? -1);
    const wanted = bits?.find((bit) => bit === chosenBit) ?? bits?.find(isWrong) ?? bits?.[0];
    const index = rows.findIndex(({ field, extra, bit = wanted }) =>
      extra ? extra === selected : field !== null && field === selectedField && bit === wanted,
    );
    return index < 0 ? null : index;
  }, [rows, selected, chosenBit]);
  useEffect(() => {
    if (selectedRow !== null) setActive(selectedRow);
  }, [selectedRow]);
  const view = useViewport(ref);
  useRowInView(ref, selectedRow, ROW_HEIGHT, selectedField ?? selected);

  const toggle = (group: FieldGroup) =>
    setOpen((before) => {
      const next = new Set(before);
      if (!next.delete(group)) next.add(group);
      return next;
    });
  const choose = (row: TreeRow) => {
    setChosenBit(row.bit);
    if (row.group !== null) toggle(row.group);
    else if (row.extra !== null) browsing.selectCell(row.extra.from);
    else browsing.selectField(row.field);
  };
  const move = (to: number) => {
    const row = Math.max(0, Math.min(rows.length - 1, to));
    setActive(row);
    const element = ref.current;
    if (element === null) return;
    const height = ROW_HEIGHT * view.scale;
    const top = row * height;
    if (top < element.scrollTop) element.scrollTop = top;
    const hidden = top + height - element.scrollTop - element.clientHeight;
    if (hidden > 0) element.scrollTop += hidden;
  };
  const onKey = (event: KeyboardEvent) => {
    const row = rows[active];
    if (row === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
    const isOpen = row.group !== null && open.has(row.group);
    const moves: Readonly<Record<string, number>> = {
      ArrowDown: active + 1,
      ArrowUp: active - 1,
      Home: 0,
      End: rows.length - 1,
      PageDown: active + 10,
      PageUp: active - 10,
    };
    const to = moves[event.key];
    if (to !== undefined) move(to);
    else if (event.key === "Enter" || event.key === " ") choose(row);
    else if (event.key === "ArrowRight") {
      if (row.group === null || isOpen) move(active + 1);
      else toggle(row.group);
    } else if (event.key === "ArrowLeft") {
      if (row.group !== null && isOpen) toggle(row.group);
      else move(rows.findLastIndex(({ level }, i) => i < active && level < row.level));
    } else return;
    event.preventDefault();
  };
  const numbers = rowsInView(view, ROW_HEIGHT, rows.length);
  const itemOf = (number: number) => {
    const row = rows[number] as TreeRow;
    const isOpen = row.group !== null && open.has(row.group);
    const isSelected = number === selectedRow;
    return (
      // biome-ignore lint/a11y/useKeyWithClickEvents lint/a11y/useFocusableInteractive: the tree keeps the focus and handles the keys
      <div
        key={number}
        id={`row-${number}`}
        role="treeitem"
        aria-level={row.level}
        aria-selected={isSelected}
        aria-expanded={row.group === null ? undefined : isOpen}
        class={`item${number === active ? " active" : ""}${isSelected ? " selected" : ""}`}
        style={{ top: toRem(number * ROW_HEIGHT), "--level": Math.min(row.level, 4) }}
        onClick={() => {
          setActive(number);
          choose(row);
        }}
      >
        {contentOf(row, isOpen, browsing)}
      </div>
    );
  };
  return (
    <section class="tree" aria-label="Fields">
      <div class="bar">
        <h2>Fields</h2>
        {sides.actual !== null && (
          <Checkbox isOn={isFiltered} onChange={setFiltered}>
            only differing
          </Checkbox>
        )}
      </div>
      <div
        class="rows"
        ref={ref}
        role="tree"
        aria-label="Fields of the dump"
        tabIndex={0}
        aria-activedescendant={numbers.includes(active) ? `row-${active}` : undefined}
        onKeyDown={onKey}
      >
        <div class="spacer" role="presentation" style={{ height: toRem(rows.length * ROW_HEIGHT) }}>
          {numbers.map(itemOf)}
        </div>
      </div>
    </section>
  );
}

function isWrong({ expected, actual }: BitField): boolean {
  return expected !== actual;
}

function contentOf(
  { group, field, extra, bit }: TreeRow,
  isOpen: boolean,
  { sides, differing }: BrowserProps,
) {
  if (group !== null) {
    return (
      <>
        <span class="twist" aria-hidden="true">
          {isOpen ? "▾" : "▸"}
        </span>
        {group.name}
        {group.differences > 0 && (
          <span class="badge">
            {group.differences} <span class="unseen">differing</span>
          </span>
        )}
      </>
    );
  }
  if (extra !== null) {
    const { field: path, actual } = buildDifferenceRow(extra, sides);
    if (extra.added) return line("twist", `added: ${path}`, actual, ["+", "not expected"]);
    return line("twist", actual, "", [`+${extra.until - extra.from}`, ""]);
  }
  const difference = differing.get(field);
  const value = (side: "expected" | "actual") =>
    bit?.[side] ?? describeFieldValue(sides, side, field);
  const name = bit?.name ?? nameInGroup(sides.fields, field);
  const named = [`swatch tint${leafOf(sides.fields, field).index % TINTS}`, name] as const;
  if (difference?.is_missing) return line(...named, value("expected"), ["−", "missing"]);
  if (difference === undefined || (bit && !isWrong(bit))) return line(...named, value("expected"));
  const text = `${value("actual") || "nothing"}${describeActualPath(sides, field)}, expected ${value("expected") || "nothing"}`;
  return line(...named, text, ["≠", "differs"]);
}

function line(mark: string, name: string, value: string, badge?: [sign: string, words: string]) {
  return (
    <>
      <span class={mark} aria-hidden="true" />
      <span class="name">{name}</span>
      <span class="value" title={value}>
        {value}
      </span>
      {badge && (
        <span class="badge" aria-hidden={badge[1] === "" || undefined}>
          {badge[0]}
          <span class="unseen"> {badge[1]}</span>
        </span>
      )}
    </>
  );
}
