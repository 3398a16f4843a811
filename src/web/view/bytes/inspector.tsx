import { type Cell, cellsOf } from "../../model/columns.ts";
import { hasNames } from "../../model/dump_fields.ts";
import { alignedAround, inspect } from "../../model/inspect.ts";
import type { Browsing } from "./browsing.tsx";

/** Enough bytes for the largest number and a short text. */
const BYTES = 16;
/** If a dump has a gap at the selection, its next byte is searched in this many cells. */
const AHEAD = 64;

/** Reads the bytes at the start of the selection as every kind of number. Without names, the first wrong byte may be inside one. Shows values of the second dump if they differ. */
export function Inspector({ sides, names, selection, differing }: Browsing) {
  const from = selection?.from ?? 0;
  const cells = cellsOf(sides.columns, from, from + AHEAD);
  const read = (bytes: Uint8Array, side: keyof Cell) => {
    const first = cells.find((cell) => cell[side] !== null)?.[side] ?? bytes.length;
    const isAligned = !hasNames(sides.fields) && cells[0]?.expected === cells[0]?.actual;
    return [
      ...(isAligned ? alignedAround(bytes, first) : []),
      ...inspect(bytes.subarray(first, first + BYTES)),
    ];
  };
  const own = read(sides.expected, "expected");
  // The bytes after a missing field aren't its value.
  const isMissing = differing.get(selection?.field ?? -1)?.is_missing;
  const others = sides.actual && !isMissing ? read(sides.actual, "actual") : null;
  const theirs = (name: string) => others?.find((one) => one.name === name)?.value;
  return (
    <dl class="inspector">
      {own.map(({ name, value }) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            {value}
            {(theirs(name) ?? value) !== value && (
              <b>
                {" "}
                <span class="unseen">{names[1]}: </span>
                {theirs(name)}
              </b>
            )}
          </dd>
        </div>
      ))}
    </dl>
  );
}
