/**
 * `node scripts/measure/wrong_guesses.ts [pairs] [seed]` measures how often Assay mistakes two
 * binary files of an unknown format for a known format, and how often it suggests a format. The
 * files of a pair differ in one byte.
 */
import { compareBinary } from "../../src/files/diff/binary/compare_binary.ts";
import { detectFormats } from "../../src/files/formats/index.ts";
import { Draws } from "../../src/labs/kernel/draws.ts";

const pairs = Number(process.argv[2] ?? 100_000);
const seed = Number(process.argv[3] ?? 1);
if (!Number.isSafeInteger(pairs) || pairs < 1 || !Number.isSafeInteger(seed)) {
  console.error(
    "usage: node scripts/measure/wrong_guesses.ts [pairs] [seed]; expected whole numbers",
  );
  process.exit(2);
}
const draws = new Draws({ hi: 0, lo: seed });

const many = (count: number, draw: () => number[]) => Array.from({ length: count }, draw).flat();
const randomBytes = (count: number) => many(count, () => [draws.below(256)]);
const letters = (count: number) => many(count, () => [draws.between(97, 122)]);
/** Draws mostly small numbers, as in real programs. */
const someNumber = () => draws.below(draws.pick([2, 10, 100, 256, 1000, 2 ** 16, 2 ** 31]));

function integer(value: number, size: number, isLittleEndian: boolean): number[] {
  const bytes = Array.from({ length: size }, (_, i) => Math.floor(value / 256 ** i) % 256);
  return isLittleEndian ? bytes : bytes.reverse();
}

function varint(value: number): number[] {
  return value < 128 ? [value] : [(value % 128) | 128, ...varint(Math.floor(value / 128))];
}

/**
 * Records that share random field types, sometimes preceded by their count. `writerOfField` picks a
 * field's integer encoding.
 */
function records(writerOfField: () => (value: number) => number[]): number[] {
  const fields = Array.from({ length: draws.between(1, 8) }, () => {
    const write = writerOfField();
    const text = () => {
      const length = draws.between(1, 12);
      return [...write(length), ...letters(length)];
    };
    const float = () => [...new Uint8Array(Float32Array.of(someNumber() / 7).buffer)];
    const number = () => write(someNumber());
    return draws.pick([number, number, number, text, float]);
  });
  const count = draws.pick([1, 1, 2, 5, 20]);
  const head = draws.below(2) === 0 ? writerOfField()(count) : [];
  return [...head, ...many(count, () => fields.flatMap((field) => field()))];
}

function fixedWidths(): number[] {
  const isLittleEndian = draws.below(2) === 0;
  return records(() => {
    const size = draws.pick([1, 1, 2, 4, 8]);
    return (value) => integer(value, size, isLittleEndian);
  });
}

const KINDS: Record<string, () => number[]> = {
  "2 to 32 random bytes": () => randomBytes(draws.between(2, 32)),
  "33 to 300 random bytes": () => randomBytes(draws.between(33, 300)),
  "records with fixed widths": fixedWidths,
  "records with varints": () => records(() => varint),
  "tag, length and value": () =>
    many(draws.between(1, 6), () => {
      const value = draws.pick([letters, randomBytes])(draws.between(1, 12));
      return [draws.between(1, 20), value.length, ...value];
    }),
};

console.log(
  `${pairs} pairs of each kind (seed ${seed})\n| files | misread | suggested |\n| --- | --: | --: |`,
);
for (const [kind, draw] of Object.entries(KINDS)) {
  const misread = new Map<string, number>();
  let suggested = 0;
  for (let i = 0; i < pairs; i++) {
    const original = Uint8Array.from(draw());
    const at = draws.below(original.length);
    const files = [original, original.with(at, (original[at] as number) + 1)] as const;
    const { binary, doubts } = await compareBinary(
      files,
      detectFormats(files, {}).binary,
      { ignoredPaths: [] },
      undefined,
    );
    if (doubts.length > 0) suggested++;
    if (binary === null) continue;
    misread.set(binary.format, (misread.get(binary.format) ?? 0) + 1);
  }
  const formats = [...misread].map(([name, count]) => `${count} as ${name}`).join(", ");
  console.log(`| ${kind} | ${formats || 0} | ${suggested} |`);
}
