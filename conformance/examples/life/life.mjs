// The Game of Life on a board that wraps around. `assay record` stores its dumps in golden/ as the
// expected output.
import { parseArgs } from "node:util";

const [word, flag] = [{ type: "string" }, { type: "boolean" }];
const { values } = parseArgs({
  options: {
    size: word,
    generations: word,
    cells: word,
    dump: flag,
    // These two are optional. With them, Assay finds the first wrong generation.
    "dump-after": word,
    digests: flag,
  },
});
const size = Number(values.size);
const isPartial = values["dump-after"] !== undefined;
const generations = isPartial ? Number(values["dump-after"]) + 1 : Number(values.generations);

// The pattern begins in the middle.
const start = size / 2;
const pattern = values.cells.split(",");
const places = [...Array(size).keys()];
let board = places.map((y) => places.map((x) => pattern[y - start]?.[x - start] === "O"));

function neighbours(x, y) {
  let alive = 0;
  for (const row of [y + size - 1, y, y + 1]) {
    for (const column of [x + size - 1, x, x + 1]) {
      if (board[row % size][column % size]) alive++;
    }
  }
  return board[y][x] ? alive - 1 : alive;
}

// A digest can be any string that changes when the board does.
function digest() {
  return board.flat().reduce((sum, isAlive, i) => (isAlive ? (sum * 31 + i) % 1000003 : sum), 0);
}

for (let i = 0; i < generations; i++) {
  board = board.map((row, y) =>
    row.map((isAlive, x) => {
      const alive = neighbours(x, y);
      return alive === 3 || (isAlive && alive === 2);
    }),
  );
  if (values.digests) console.log(i, digest());
}

if (!values.digests) {
  // layout.ksy describes these bytes.
  const numbers = Buffer.alloc(5);
  numbers.writeUInt32LE(generations, 0);
  numbers.writeUInt8(size, 4);
  const rows = board.flat().map((isAlive) => (isAlive ? "O" : "."));
  const population = Buffer.alloc(2);
  population.writeUInt16LE(rows.filter((cell) => cell === "O").length);
  const parts = [Buffer.from("LIFE"), numbers, Buffer.from(rows.join("")), population];
  process.stdout.write(Buffer.concat(parts));
}
