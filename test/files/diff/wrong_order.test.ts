import { describe, expect, test } from "vitest";
import { compareFiles } from "../../../src/files/diff/compare_files.ts";
import { readLayout } from "../../../src/files/formats/kaitai/layout/read_layout.ts";
import { reportOfFiles } from "../../../src/files/report/files_report.ts";
import { renderText } from "../../../src/report/text.ts";

const LAYOUT = `
meta: {id: fleet, endian: le}
seq:
  - {id: num_ships, type: u1}
  - {id: ships, type: ship, repeat: expr, repeat-expr: num_ships}
  - {id: wind, type: u1, repeat: eos}
types:
  ship:
    seq: [{id: kind, type: u1}, {id: id, type: u2}, {id: rank, type: u1}, {id: hp, type: u4}]
`;
const layout = readLayout("fleet.ksy", LAYOUT, () => null);

type Ship = readonly [id: number, rank: number, hp: number];

const SHIPS: readonly Ship[] = [3, 70, 81, 200, 333, 512, 513].map((id, i) => [id, i, 1000 + id]);
/** The ships in the order of a hash map. */
const HASHED = [4, 1, 6, 0, 3, 2, 5].map((i) => SHIPS[i] as Ship);

function dumpOf(ships: readonly Ship[], wind: readonly number[] = [1, 2, 3]): Uint8Array {
  const numbers = ships.flatMap(([id, rank, hp]) => [
    ...[7, id & 255, id >> 8, rank],
    ...[hp & 255, (hp >> 8) & 255, 0, 0],
  ]);
  return Uint8Array.from([ships.length, ...numbers, ...wind]);
}

/** The report's first line and the lines about other differences. */
async function reported(
  expected: Uint8Array,
  actual: Uint8Array,
  by: typeof layout | null,
): Promise<string[]> {
  const findings = await compareFiles([expected, actual], by, { ignoredPaths: [], spans: [] });
  const names = { expected: "a", actual: "b", layout: null };
  const lines = renderText(reportOfFiles(findings, names, "")).split("\n");
  return lines
    .filter((line) => /^(MISMATCH| {2}(cause|elements|besides|differs) )/.test(line))
    .map((line) => line.replace(/^MISMATCH +b, /, "").trim());
}

const FROM_A_MAP = "if they come from a hash map, sort them in both programs";

describe("a wrong order is recognised with a layout", () => {
  test.each<[string, readonly Ship[], readonly number[], readonly string[]]>([
    [
      "if the elements are the same",
      HASHED,
      [1, 2, 3],
      [
        "byte 2: ships has the same 7 elements in another order; sort them by id before writing them",
        "cause     found: reordering ships reproduces these bytes exactly",
      ],
    ],
    [
      "if one element also differs",
      HASHED.map(([id, rank, hp]) => [id, rank, id === 81 ? 5 : hp]),
      [1, 2, 3],
      [
        "byte 2: the elements of ships are in another order; sort them by id before writing them",
        "elements  ships[id=81].hp is 5, expected 1081",
      ],
    ],
    [
      "but not if only values were swapped within elements",
      SHIPS.map(([id, rank, hp]) => [id, (rank + 3) % 7, hp]),
      [1, 2, 3],
      ["byte 4: ships[0].rank is 3, expected 0", "differs   7 bytes in 7 fields"],
    ],
    [
      "without advice to sort a few plain values",
      SHIPS,
      [2, 1, 3],
      [
        "byte 57: wind has the same 3 elements in another order",
        "cause     found: reordering wind reproduces these bytes exactly",
      ],
    ],
  ])("%s", async (_, ships, wind, lines) => {
    expect(await reported(dumpOf(SHIPS), dumpOf(ships, wind), layout)).toEqual(lines);
  });
});

describe("a wrong order is recognised without a layout", () => {
  const text = (lines: readonly string[]) =>
    new TextEncoder().encode(`tick 9\n${lines.join("\n")}\nend\n`);
  const line = ([id, rank, hp]: Ship) => `ship ${id} rank ${rank} hp ${hp}`;

  test("in lines of text", async () => {
    const expected = text(SHIPS.map(line));
    expect(await reported(expected, text(HASHED.map(line)), null)).toEqual([
      expect.stringMatching(
        `^byte 13: the file has the same 9 lines in another order, from line 2 on; 4 have moved: .* and 1 more; ${FROM_A_MAP}$`,
      ),
    ]);
    const changed = HASHED.map((ship) => line(ship).replace("81 rank 2", "81 rank 5"));
    expect(await reported(expected, text(changed), null)).toEqual([
      expect.stringMatching(
        `^byte 13: the lines are in another order, from line 2 on; .*${FROM_A_MAP}$`,
      ),
      'besides   line[7] is "ship 81 rank 5 hp 1081", expected "ship 81 rank 2 hp 1081"',
    ]);
  });

  test("without advice on hash maps if few lines have moved", async () => {
    expect(await reported(text([..."qwertyui"]), text([..."quiwerty"]), null)).toEqual([
      'byte 9: the file has the same 10 lines in another order, from line 3 on; 2 have moved: line[3] "u", line[4] "i"',
    ]);
  });

  test("but not if a line is missing or additional", async () => {
    const [all, some] = [SHIPS, SHIPS.slice(1)].map((ships) => text(ships.map(line)));
    for (const dumps of [[all, some] as const, [some, all] as const]) {
      const [first] = await reported(dumps[0] as Uint8Array, dumps[1] as Uint8Array, null);
      expect(first).not.toContain("order");
    }
  });

  test("in bytes", async () => {
    expect(await reported(dumpOf(SHIPS), dumpOf(HASHED), null)).toEqual([
      `byte 2: bytes 2 to 53 are all there, in another order; ${FROM_A_MAP}`,
    ]);
  });

  test("but not in numbers with the wrong byte order", async () => {
    const hulls = SHIPS.map(([, , hp]) => 7 * hp);
    const big = hulls.flatMap((hp) => [0, 0, hp >> 8, hp & 255]);
    const little = hulls.flatMap((hp) => [hp & 255, hp >> 8, 0, 0]);
    const [first] = await reported(Uint8Array.from(little), Uint8Array.from(big), null);
    expect(first).not.toContain("order");
  });
});

describe("with keyed elements, the first difference is only in the first line", () => {
  const keyed = readLayout(
    "fleet.ksy",
    LAYOUT.replace("num_ships}", "num_ships, -assay-key: id}"),
    () => null,
  );
  const changed = SHIPS.map(([id, rank, hp]): Ship => [id, rank, id > 500 ? 5 : hp]);

  test.each<[string, readonly Ship[], readonly string[]]>([
    [
      "if a field differs",
      changed,
      [
        "byte 45: ships[id=512].hp is 5, expected 1512",
        "elements  ships[id=513].hp is 5, expected 1513",
        "differs   4 bytes in 2 fields",
      ],
    ],
    [
      "if an element is missing",
      SHIPS.toSpliced(2, 1),
      ["byte 17: ships[id=81] is missing", "besides   num_ships is 6, expected 7"],
    ],
  ])("%s", async (_, ships, lines) => {
    expect(await reported(dumpOf(SHIPS), dumpOf(ships), keyed)).toEqual(lines);
  });
});

async function reportBy(text: string, expected: readonly number[], actual: readonly number[]) {
  const files = [Uint8Array.from(expected), Uint8Array.from(actual)] as const;
  const read = readLayout("t.ksy", text, () => null);
  const findings = await compareFiles(files, read, { ignoredPaths: [], spans: [] });
  return reportOfFiles(findings, { expected: "a", actual: "b", layout: null }, "");
}

test("elements that differ only in an ignored list's length aren't reported as reordered", async () => {
  const text = `
seq: [{id: bags, type: bag, repeat: expr, repeat-expr: 2}, {id: hp, type: u1}]
types:
  bag:
    seq:
      - {id: num_items, type: u1, -assay-ignore: varies}
      - {id: items, type: u1, repeat: expr, repeat-expr: num_items, -assay-ignore: varies}`;
  const { files, first_divergence } = await reportBy(text, [0, 1, 1, 5], [1, 1, 0, 6]);
  expect([files?.order, first_divergence?.field]).toEqual([null, "hp"]);
});

test("an element whose key is wrong is named by its index", async () => {
  const text = "seq: [{id: u, type: e, repeat: eos}]\ntypes: {e: {seq: [{id: id, type: u1}]}}";
  const { files } = await reportBy(text, [0, 255, 128, 1, 7], [254, 1, 3, 7, 2]);
  expect(files?.differences?.[0]).toMatchObject({ what: "changed", path: "u[0].id" });
});
