import { utf8Bytes } from "../../../base/utf8_bytes.ts";
import type { FileSet } from "./packed_files.ts";

/** The layout for the two-file example: a small ledger, written by two different programs. */

const EXAMPLE_LAYOUT = `meta: { id: ledger, endian: le }
seq:
  - { id: magic, contents: BANK }
  - { id: num_accounts, type: u1 }
  - { id: accounts, type: account, repeat: expr, repeat-expr: num_accounts }
types:
  account:
    seq:
      - { id: owner, type: strz, encoding: UTF-8 }
      - { id: balance, type: s4 }
      - { id: interest, type: s2 }
`;

const BALANCES = { ada: 40_250, grace: -30_210, linus: 9_975, barbara: -8_740 };

/** The dump of a program that pays 1% interest, rounded with `round`. */
function ledger(round: (quotient: number) => number): Uint8Array {
  const accounts = Object.entries(BALANCES);
  const bytes = [...utf8Bytes("BANK"), accounts.length];
  for (const [owner, balance] of accounts) {
    const numbers = new DataView(new ArrayBuffer(6));
    numbers.setInt32(0, balance, true);
    numbers.setInt16(4, round(balance / 100), true);
    bytes.push(...utf8Bytes(`${owner}\0`), ...new Uint8Array(numbers.buffer));
  }
  return Uint8Array.from(bytes);
}

export function exampleFiles(): FileSet {
  return {
    files: [
      { name: "python.bin", bytes: ledger(Math.floor) },
      { name: "go.bin", bytes: ledger(Math.trunc) },
    ],
    layouts: [{ name: "ledger.ksy", text: EXAMPLE_LAYOUT, isExample: true }],
  };
}
