import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { manifestText } from "../../src/custom_labs/golden/manifest.ts";

/** The layout of a small custom lab: trees with their heights. */
export const ORCHARD_LAYOUT = `
meta: {id: orchard, endian: le}
seq:
  - {id: magic, contents: ORC1}
  - {id: saved_at, type: u1, -assay-ignore: the host's clock}
  - {id: trees, type: tree, repeat: eos}
types:
  tree:
    seq:
      - {id: kind, type: u1}
      - {id: height, type: s2, -assay-culprit: The tree grows before the frost.}
`;

export const orchardDump = (saved_at: number, ...heights: readonly number[]): Buffer =>
  Buffer.from([...Buffer.from("ORC1"), saved_at, ...heights.flatMap((height) => [1, height, 0])]);

const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

/** The files of the lab, with one recorded case, `spring`. */
export function orchardFiles(): Map<string, string | Uint8Array> {
  const dump = orchardDump(7, 40, 12);
  const spring = { flags: "--days 90", size_bytes: dump.length, sha256: sha256(dump) };
  const facts = { program: "./orchard", layout_sha256: null };
  return new Map<string, string | Uint8Array>([
    ["cases.tsv", "# flags, name\n--days 90\tspring\n\tbare\n"],
    ["layout.ksy", ORCHARD_LAYOUT],
    ["golden/manifest.json", manifestText({ ...facts, cases: new Map([["spring", spring]]) })],
    ["golden/spring.bin", dump],
  ]);
}

export function writeOrchard(folder: string, files = orchardFiles()): void {
  for (const [path, content] of files) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  }
}
