import { gzipSync } from "node:zlib";
import { test } from "vitest";
import { temporaryFolder, write } from "../support.ts";
import { collectLog } from "./command_logs.ts";
import { expectPinned } from "./pinned.ts";

/** Pins the logs of `assay diff`. */

const FLEET_LAYOUT = `meta: {id: fleet, endian: le}
seq:
  - {id: magic, contents: FLT1}
  - {id: saved_at, type: u4, -assay-ignore: the host's clock}
  - {id: num_ships, type: u2}
  - {id: ships, type: ship, repeat: expr, repeat-expr: num_ships, -assay-key: id}
types:
  ship:
    seq:
      - {id: id, type: u2}
      - {id: fuel, type: u2, -assay-culprit: Ships burn fuel before they move.}
      - {id: x, type: s2}
`;

const SHIPS = [
  { id: 3, fuel: 90, x: 12 },
  { id: 7, fuel: 41, x: -30 },
  { id: 8, fuel: 0, x: 55 },
  { id: 12, fuel: 64, x: 7 },
];

function encodeFleet(ships: typeof SHIPS, savedAt = 1_790_000_000): Buffer {
  const numbers = [ships.length, ...ships.flatMap(({ id, fuel, x }) => [id, fuel, x])];
  const bytes = Buffer.alloc(8 + 2 * numbers.length);
  bytes.write("FLT1");
  bytes.writeUInt32LE(savedAt, 4);
  for (const [i, number] of numbers.entries()) bytes.writeInt16LE(number, 8 + 2 * i);
  return bytes;
}

const FLEET = encodeFleet(SHIPS);
const UNBURNT = SHIPS.map((ship) => ({ ...ship, fuel: ship.fuel && ship.fuel + 1 }));
const ORDER = { id: 17, items: [{ sku: "tea", price: 4.5 }], total: 4.5, note: null };
const NAMES = ["Aurora", "Borealis", "Calypso", "Discovery"];

const toJson = (value: object) => `${JSON.stringify(value, null, 2)}\n`;

const formatServerLog = (second: number, leader: number) =>
  ["listening on port 7000", "election started", `node ${leader} is the leader`, "shutting down"]
    .map((message, i) => `2026-03-01T10:00:${second + i}Z ${message}\n`)
    .join("");

const encodeNames = (terminator: string) =>
  Buffer.concat(
    NAMES.map((name, i) =>
      Buffer.from(`\xf0${String.fromCharCode(i, name.length)}${name}${terminator}`, "latin1"),
    ),
  );

/** Each row has the mistake, the files' extension, both files' contents, and any options. */
const COMPARISONS: [string, string, string | Uint8Array, string | Uint8Array, string?][] = [
  ["Moving ships don't burn fuel.", "bin", FLEET, encodeFleet(UNBURNT)],
  [
    "Moving ships don't burn fuel, and the file was saved a minute later.",
    "bin",
    FLEET,
    encodeFleet(UNBURNT, 1_790_000_060),
    "--layout fleet.ksy",
  ],
  [
    "Ships without fuel aren't saved.",
    "bin",
    FLEET,
    encodeFleet(SHIPS.filter(({ fuel }) => fuel > 0)),
    "--layout fleet.ksy",
  ],
  ["Names are written with a NUL terminator.", "bin", encodeNames(""), encodeNames("\0")],
  [
    "Moving ships don't burn fuel. Both dumps were copied from a log, as hex.",
    "txt",
    FLEET.toString("hex"),
    encodeFleet(UNBURNT).toString("hex"),
    "--as hex",
  ],
  [
    "The serialiser omits null fields, and the total includes tax.",
    "json",
    toJson(ORDER),
    toJson({ ...ORDER, total: 5.4, note: undefined }),
  ],
  [
    "The serialiser sorts the keys, and the total includes tax.",
    "json",
    toJson(ORDER),
    toJson(Object.fromEntries(Object.entries({ ...ORDER, total: 5.4 }).sort())),
    "--details",
  ],
  [
    "A compressed order's total includes tax.",
    "json.gz",
    gzipSync(toJson(ORDER), { level: 0 }),
    gzipSync(toJson({ ...ORDER, total: 5.4 }), { level: 0 }),
  ],
  [
    "Prices are summed as 32-bit floats.",
    "csv",
    "customer,total\nada,0.3\nbo,12.5\n",
    `customer,total\nada,${Math.fround(0.3)}\nbo,12.5\n`,
  ],
  ["A later run elects another leader.", "log", formatServerLog(10, 2), formatServerLog(40, 0)],
];

test("the logs of assay diff match diff.txt", async () => {
  const cwd = temporaryFolder();
  write(cwd, "fleet.ksy", FLEET_LAYOUT);
  const logs = [];
  for (const [mistake, extension, expected, actual, options = ""] of COMPARISONS) {
    write(cwd, `rust.${extension}`, expected);
    write(cwd, `go.${extension}`, actual);
    const command = `diff rust.${extension} go.${extension} ${options}`.trim();
    logs.push(await collectLog(mistake, command, cwd));
  }
  await expectPinned("diff", logs);
});
