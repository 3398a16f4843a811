/**
 * Generated mutation data, stored as columns: strings with one line per mutation, starting at
 * number 1. Columns compress to half the size of rows. src/build/write_columns.ts writes them.
 */
export type MutationColumns<Name extends string> = Readonly<Record<Name, string>>;

/** Splits each column into a list with one value per mutation. */
export function readColumns<Name extends string>(
  columns: MutationColumns<Name>,
): Record<Name, string[]> {
  const lists = Object.entries<string>(columns).map(([name, text]) => [name, text.split("\n")]);
  return Object.fromEntries(lists);
}

/** Delta-encodes a list, which shortens numbers that mostly ascend. */
export function deltaEncode(numbers: readonly number[]): number[] {
  return numbers.map((number, i) => number - (numbers[i - 1] ?? 0));
}

/** The reverse of {@link deltaEncode}. */
export function sumsOf(differences: readonly number[]): number[] {
  let sum = 0;
  return differences.map((difference) => {
    sum += difference;
    return sum;
  });
}

/** Splits a sentence into its prose, which many sentences share, and the code that it quotes. */
export function splitSentence(sentence: string, where: string): { words: string; code: string } {
  const parts = sentence.split("`");
  const words = parts.filter((_, i) => i % 2 === 0).join("`");
  // Reversed to compress better: the original code is quoted last, and usually repeats in the
  // previous mutation.
  const code = parts.filter((_, i) => i % 2 === 1).toReversed();
  const isPlaced = words.startsWith(`${where}: `);
  return { words: isPlaced ? words.slice(where.length) : words, code: code.join("`") };
}

/** The reverse of {@link splitSentence}. */
export function joinSentence(words: string, code: string, where: string): string {
  const quoted = code.split("`");
  const sentence = words.replaceAll("`", () => `\`${quoted.pop()}\``);
  return words.startsWith(": ") ? where + sentence : sentence;
}
