import { utf8Bytes } from "../../dump/utf8_bytes.ts";
import type { FileSet } from "./packed_files.ts";

/** An example: two dumps of a small race, written by two programs, and their layout. */

const EXAMPLE_LAYOUT = `meta: { id: race, endian: le }
seq:
  - { id: magic, contents: RACE }
  - { id: lap, type: u2 }
  - { id: num_cars, type: u1 }
  - { id: cars, type: car, repeat: expr, repeat-expr: num_cars }
types:
  car:
    seq:
      - { id: driver, type: strz, encoding: UTF-8 }
      - { id: speed, type: f4 }
      - id: fuel
        type: u2
        # A hint, shown if this field is the first that differs
        -assay-culprit: Fuel is rounded in another place.
`;

const CARS = [
  ["ada", 61.5, 402],
  ["grace", 63.25, 387],
  ["linus", 59, 415],
] as const;

/** The dump of a program that subtracts `error` too much fuel from the second car. */
function race(error: number): Uint8Array {
  const bytes = [...utf8Bytes("RACE"), 12, 0, CARS.length];
  for (const [i, [driver, speed, fuel]] of CARS.entries()) {
    const numbers = new DataView(new ArrayBuffer(6));
    numbers.setFloat32(0, speed, true);
    numbers.setUint16(4, fuel - (i === 1 ? error : 0), true);
    bytes.push(...utf8Bytes(`${driver}\0`), ...new Uint8Array(numbers.buffer));
  }
  return Uint8Array.from(bytes);
}

export function exampleFiles(): FileSet {
  return {
    files: [
      { name: "rust.bin", bytes: race(0) },
      { name: "go.bin", bytes: race(1) },
    ],
    layouts: [{ name: "race.ksy", text: EXAMPLE_LAYOUT }],
  };
}
