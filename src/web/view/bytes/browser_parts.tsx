import type { ComponentChildren } from "preact";
import type { Sides } from "../../engine/protocol.ts";
import type { MarkedDifference } from "../../model/bytes/differences.ts";

export interface BrowserProps {
  readonly sides: Sides;
  readonly names: readonly [expected: string, actual: string];
  readonly differences: readonly MarkedDifference[];
  /** Maps each differing field to its difference. */
  readonly differing: ReadonlyMap<number | null, MarkedDifference>;
  /** The selected field, which may be the same in both dumps, or extra bytes. */
  readonly selection: MarkedDifference | null;
  selectCell(cell: number): void;
  selectField(field: number): void;
}

export function Checkbox(props: {
  isOn: boolean;
  onChange(isOn: boolean): void;
  children: ComponentChildren;
}) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={props.isOn}
        onChange={({ currentTarget }) => props.onChange(currentTarget.checked)}
      />
      <span>{props.children}</span>
    </label>
  );
}

export function DifferenceButtons({ go }: { go(direction: 1 | -1): void }) {
  return (
    <>
      <button type="button" onClick={() => go(-1)}>
        ◂ Previous difference
      </button>
      <button type="button" onClick={() => go(1)}>
        Next difference ▸
      </button>
    </>
  );
}
