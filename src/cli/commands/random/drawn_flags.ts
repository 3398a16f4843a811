import { shellWord } from "../../../base/text/shell_word.ts";
import type { Draws } from "../../../labs/kernel/draws.ts";
import type { FlagGroup, FlagPattern, PatternSegment, PatternWord } from "./flag_pattern.ts";

type DrawnSegment =
  | { readonly kind: "fixed"; readonly text: string }
  | { readonly kind: "number"; readonly segment: SegmentOf<"number">; readonly value: bigint }
  | {
      readonly kind: "text";
      readonly segment: SegmentOf<"text">;
      readonly characters: readonly string[];
    }
  | {
      readonly kind: "choice";
      readonly segment: SegmentOf<"choice">;
      readonly option: number;
      readonly word: DrawnWord;
    };
type SegmentOf<Kind extends PatternSegment["kind"]> = Extract<
  PatternSegment,
  { readonly kind: Kind }
>;
type DrawnWord = readonly DrawnSegment[];

/** The flags of one run, without the optional groups that weren't drawn. */
export type DrawnFlags = readonly DrawnGroup[];

interface DrawnGroup extends Pick<FlagGroup, "isOptional"> {
  readonly words: readonly DrawnWord[];
}

/** Draws the flags of a run. Favours small and boundary values, because programs break there. */
export function drawFlags(pattern: FlagPattern, draws: Draws): DrawnFlags {
  return pattern
    .filter(({ isOptional }) => !isOptional || draws.below(2) === 0)
    .map((group) => ({ ...group, words: group.words.map((word) => drawWord(word, draws)) }));
}

function drawWord(word: PatternWord, draws: Draws): DrawnWord {
  return word.map((segment): DrawnSegment => {
    if (segment.kind === "fixed") return segment;
    if (segment.kind === "number")
      return { kind: "number", segment, value: drawNumber(segment, draws) };
    if (segment.kind === "text") {
      const length = Number(
        drawNumber({ from: BigInt(segment.from), to: BigInt(segment.to) }, draws),
      );
      // Keep half of the strings plain, and mix special characters into the rest.
      const characters =
        draws.below(2) === 0 ? PLAIN_CHARACTERS : [...PLAIN_CHARACTERS, ...SPECIAL_CHARACTERS];
      return {
        kind: "text",
        segment,
        characters: Array.from({ length }, () => draws.pick(characters)),
      };
    }
    const option = draws.below(segment.options.length);
    return {
      kind: "choice",
      segment,
      option,
      word: drawWord(segment.options[option] as PatternWord, draws),
    };
  });
}

const PLAIN_CHARACTERS = [..."abcxyzABC019_ "];
/**
 * Characters of two to four UTF-8 bytes (😀 and 𝄞 are surrogate pairs), and some that need quoting.
 * U+E000 to U+FFFF sort after 😀 in UTF-16, but before it in UTF-8.
 */
const SPECIAL_CHARACTERS = [..."éßж日한€\ufb01\uff21😀𝄞'\"\\$%"];

const POWERS = Array.from({ length: 65 }, (_, bit) => 1n << BigInt(bit));

/** Draws a number in range. Half of the draws try a small value, a bound, or a power of two ± 1. */
function drawNumber(
  { from, to }: { readonly from: bigint; readonly to: bigint },
  draws: Draws,
): bigint {
  const kind = draws.below(4);
  if (kind < 2) return from + drawBigIntBelow(to - from + 1n, draws);
  const power = draws.pick(POWERS) + BigInt(draws.between(-1, 1));
  const boundary =
    kind === 2
      ? draws.pick([0n, 1n, -1n, from, from + 1n, to, to - 1n])
      : draws.pick([power, -power]);
  return boundary >= from && boundary <= to
    ? boundary
    : from + drawBigIntBelow(to - from + 1n, draws);
}

function drawBigIntBelow(bound: bigint, draws: Draws): bigint {
  let drawn = 0n;
  // Draw 16 extra bits to make the modulo bias negligible.
  for (let size = bound << 16n; size > 0n; size >>= 16n) {
    drawn = (drawn << 16n) | BigInt(draws.below(0x10000));
  }
  return drawn % bound;
}

/** The flags, quoted for a shell. */
export function flagText(flags: DrawnFlags): string {
  return flags.flatMap(({ words }) => words.map((word) => shellWord(wordText(word)))).join(" ");
}

function wordText(word: DrawnWord): string {
  return word
    .map((drawn) => {
      if (drawn.kind === "fixed") return drawn.text;
      if (drawn.kind === "number") return String(drawn.value);
      return drawn.kind === "text" ? drawn.characters.join("") : wordText(drawn.word);
    })
    .join("");
}

/**
 * Yields every one-step simplification within the pattern, the largest first: dropping an optional
 * flag, then simplifying a value.
 */
export function* simplifyFlags(flags: DrawnFlags): Generator<DrawnFlags> {
  for (let i = flags.length - 1; i >= 0; i--) if (flags[i]?.isOptional) yield flags.toSpliced(i, 1);
  for (const [i, group] of flags.entries()) {
    for (const [j, word] of group.words.entries()) {
      for (const simpler of simplifyWord(word))
        yield flags.with(i, { ...group, words: group.words.with(j, simpler) });
    }
  }
}

function* simplifyWord(word: DrawnWord): Generator<DrawnWord> {
  for (const [i, drawn] of word.entries()) {
    for (const simpler of simplifySegment(drawn)) yield word.with(i, simpler);
  }
}

function* simplifySegment(drawn: DrawnSegment): Generator<DrawnSegment> {
  if (drawn.kind === "number") {
    for (const value of simplifyNumber(drawn)) yield { ...drawn, value };
  } else if (drawn.kind === "text") {
    for (const characters of simplifyText(drawn)) yield { ...drawn, characters };
  } else if (drawn.kind === "choice") {
    for (const [option, word] of drawn.segment.options.slice(0, drawn.option).entries()) {
      yield { ...drawn, option, word: simplestWord(word) };
    }
    for (const word of simplifyWord(drawn.word)) yield { ...drawn, word };
  }
}

/**
 * Yields the number in range that is nearest to 0, then numbers that halve the remaining distance
 * to `value`.
 */
function* simplifyNumber({
  segment: { from, to },
  value,
}: Extract<DrawnSegment, { kind: "number" }>) {
  const nearest = nearestToZero(from, to);
  for (let step = value - nearest; step !== 0n; step /= 2n) yield value - step;
}

function nearestToZero(from: bigint, to: bigint): bigint {
  if (from > 0n) return from;
  return to < 0n ? to : 0n;
}

function* simplifyText({ segment, characters }: Extract<DrawnSegment, { kind: "text" }>) {
  for (let size = characters.length - segment.from; size > 0; size = Math.floor(size / 2)) {
    for (let i = 0; i + size <= characters.length; i += size) yield characters.toSpliced(i, size);
  }
  for (const [i, character] of characters.entries()) {
    if (character !== "a") yield characters.with(i, "a");
  }
}

function simplestWord(word: PatternWord): DrawnWord {
  return word.map((segment): DrawnSegment => {
    if (segment.kind === "fixed") return segment;
    if (segment.kind === "number") {
      return { kind: "number", segment, value: nearestToZero(segment.from, segment.to) };
    }
    if (segment.kind === "text") {
      return { kind: "text", segment, characters: Array.from({ length: segment.from }, () => "a") };
    }
    return {
      kind: "choice",
      segment,
      option: 0,
      word: simplestWord(segment.options[0] as PatternWord),
    };
  });
}

/** The limit on runs for shrinking one failure. */
const MAX_RUNS = 1_000;

/**
 * Greedily simplifies flags while they still fail. Tries `jobs` candidates in parallel but picks
 * the first in order, so the result doesn't depend on timing.
 */
export async function shrinkFlags(
  flags: DrawnFlags,
  jobs: number,
  fails: (candidate: DrawnFlags) => Promise<boolean>,
): Promise<DrawnFlags> {
  let [simplest, runs] = [flags, 0];
  for (;;) {
    let better: DrawnFlags | undefined;
    const candidates = simplifyFlags(simplest);
    while (better === undefined && runs < MAX_RUNS) {
      const batch = takeBatch(candidates, jobs);
      if (batch.length === 0) return simplest;
      const failing = await Promise.all(batch.map(fails));
      runs += batch.length;
      better = batch.find((_, i) => failing[i]);
    }
    if (better === undefined) return simplest;
    simplest = better;
  }
}

/** Takes up to `count` items. Unlike `Iterator.take`, leaves the generator open. */
function takeBatch<T>(items: Generator<T>, count: number): T[] {
  const taken: T[] = [];
  while (taken.length < count) {
    const { done, value } = items.next();
    if (done) break;
    taken.push(value);
  }
  return taken;
}
