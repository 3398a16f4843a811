import { LIMITS } from "../../base/limits.ts";
import { utf8Bytes } from "../../base/utf8_bytes.ts";
import type { Work } from "../../base/work.ts";
import type { Diff } from "../../trees/difference.ts";
import { keyValuePairsIn, LineMask } from "../formats/lines/line_mask.ts";
import { TIMESTAMPS } from "../formats/lines/timestamps.ts";
import type { DiffPass } from "./format_diff.ts";

/**
 * A key such as `pid=` counts as varying if its value differs in this share of the lines, and in at
 * least MIN_LINES.
 */
const MIN_VARYING_SHARE = 0.8;
const MIN_LINES = 5;
const MAX_WORDS = 4;

/**
 * Diffs the lines, and detects parts that vary between runs: timestamps, or a key whose value
 * differs in nearly every line. If it finds any, it diffs again with those parts grouped, and uses
 * that result unless it has more differences.
 */
export function* groupVaryingParts(
  compare: (grouped: readonly string[]) => Work<DiffPass>,
  ignored: readonly string[],
  lineCount: () => number,
): Work<DiffPass> {
  const plain = yield* compare([]);
  // Consider a key only if most lines differ, because each round is another full diff.
  const mayVary = (name: string) =>
    name === TIMESTAMPS ||
    (plain.diff.wrong >= MIN_LINES && plain.diff.wrong >= MIN_VARYING_SHARE * lineCount());
  let names = guessVaryingParts(plain.diff).filter(
    (name) => !ignored.includes(name) && mayVary(name),
  );
  // A second round drops the candidates that the first didn't confirm.
  for (let round = 0; round < 2 && names.length > 0; round++) {
    const grouped = yield* compare(names);
    const { varying = 0, counts } = grouped.places ?? {};
    const min = Math.max(MIN_LINES, MIN_VARYING_SHARE * (lineCount() - grouped.diff.wrong));
    const confirmed = names.filter(
      (name) => (counts?.get(name) ?? 0) >= (name === TIMESTAMPS ? 1 : min),
    );
    if (confirmed.length === names.length) {
      // Reject the grouping if it adds differences. Among similar lines, one lost line would look
      // like changed timestamps in all later ones.
      const isFewer = varying + grouped.diff.wrong <= plain.diff.wrong;
      if (!isFewer) return plain;
      // If only the varying parts differ, keep their values, so that a hint can describe them.
      return grouped.values.list.length > 0 ? grouped : { ...grouped, values: plain.values };
    }
    names = confirmed;
  }
  return plain;
}

/** The mask names of the parts that may vary, guessed from the first changed lines. */
function guessVaryingParts({ differences }: Diff): string[] {
  const times = LineMask.of([TIMESTAMPS]) as LineMask;
  const pairs = differences
    .slice(0, LIMITS.listed_elements)
    .flatMap(({ what, expected, actual }) =>
      what === "changed" && expected && actual ? [[expected.text, actual.text] as const] : [],
    );
  const hasTimes = pairs.some(([a, b]) => times.differing(utf8Bytes(a), utf8Bytes(b)).size > 0);
  // Mask timestamps first, so that `time=10:00:00` doesn't also count as a varying word.
  const read = (line: string) =>
    keyValuePairsIn(new TextDecoder().decode(times.apply(utf8Bytes(line))));
  // Count only values that the expected lines lack, because a lost line only shifts a counter's
  // values to other lines.
  const known = new Set(pairs.flatMap(([line]) => [...read(line).values()]));
  const newValueCounts = new Map<string, number>();
  for (const [, line] of pairs) {
    for (const [name, word] of read(line)) {
      if (!known.has(word)) newValueCounts.set(name, (newValueCounts.get(name) ?? 0) + 1);
    }
  }
  const words = [...newValueCounts].flatMap(([name, count]) =>
    2 * count > pairs.length ? [name] : [],
  );
  return [...(hasTimes ? [TIMESTAMPS] : []), ...(words.length > MAX_WORDS ? [] : words)];
}
