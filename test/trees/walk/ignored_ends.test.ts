import { expect, test } from "vitest";
import { utf8Bytes } from "../../../src/base/utf8_bytes.ts";
import { finished, YieldCounter } from "../../../src/base/work.ts";
import { selectionOf } from "../../../src/files/diff/format_diff.ts";
import { CSV } from "../../../src/files/formats/csv.ts";
import { LINES } from "../../../src/files/formats/lines/lines.ts";
import { Draws } from "../../../src/labs/kernel/draws.ts";
import { diffTrees } from "../../../src/trees/differ.ts";

const ROWS = 16;

test.each([
  ["a log", LINES, (noise: number) => `10:00:0${noise % 3},pid=${noise % 2}`],
  ["a table", CSV, (noise: number) => `${noise % 3},${1 + noise / 1e9} at 10:00:00`],
])("skipping the ignored ends of %s changes no finding", (_, format, cells) => {
  const draws = new Draws({ hi: 1, lo: 1 });
  const rowOf = (i: number) => `k${i},${cells(draws.below(1e6))}\n`;
  const rows = () => Array.from({ length: ROWS }, (_, i) => rowOf(i));
  const verdicts = new Set<boolean>();
  for (let round = 0; round < 60; round++) {
    const at = draws.below(ROWS);
    const row = rowOf(at);
    const edits = [
      ["\n", "\r\n"],
      [",1.", ",2."],
      [",1.", ", 1."],
      ["10:", "11:"],
      [",", ""],
    ];
    const other = draws.pick([
      row,
      "",
      row + rowOf(ROWS),
      ...edits.map(([from, to]) => row.replace(from, to)),
    ]);
    const files = [rows(), rows().with(at, other)].map((all) =>
      utf8Bytes(`id,n,x\n${all.join("")}`),
    );
    const names = ["n", "timestamps", "pid=", "line ends", "value spelling"];
    const ignoredPaths = names.filter(() => draws.below(4) > 0);
    const options = {
      selection: selectionOf({ ignoredPaths, tolerance: { absolute: 0.01 } }),
      masks: ["timestamps", "pid="],
      counter: new YieldCounter(),
    };
    const { trees, selection } = finished(format.open(files, options));
    const { hasSkippedEvents, ...quick } = finished(
      diffTrees(...trees, selection, { maxIgnoredEvents: 2 }),
    );
    expect(quick).toEqual(finished(diffTrees(...trees, selection)));
    if (hasSkippedEvents) verdicts.add(quick.isSame);
  }
  expect(verdicts.size).toBe(2);
});
