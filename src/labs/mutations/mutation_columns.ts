/**
 * What is known of each mutant is generated as columns: texts with a line for each mutant, from number 1 on. Similar values stand
 * together there, so they compress to half the size of rows. src/build/write_columns.ts writes them.
 */
export type MutationColumns<Name extends string> = Readonly<Record<Name, string>>;

/** The values of all mutants, each column as a list. */
export function readColumns<Name extends string>(
  columns: MutationColumns<Name>,
): Record<Name, string[]> {
  const lists = Object.entries<string>(columns).map(([name, text]) => [name, text.split("\n")]);
  return Object.fromEntries(lists);
}

/** Numbers that mostly grow, as their differences. */
export function differencesOf(numbers: readonly number[]): number[] {
  return numbers.map((number, i) => number - (numbers[i - 1] ?? 0));
}

/** The reverse of {@link differencesOf}. */
export function sumsOf(differences: readonly number[]): number[] {
  let sum = 0;
  return differences.map((difference) => {
    sum += difference;
    return sum;
  });
}

/** A sentence in two columns: its words, which many sentences share, and the code that it quotes. */
export function splitSentence(sentence: string, where: string): { words: string; code: string } {
  const parts = sentence.split("`");
  const words = parts.filter((_, i) => i % 2 === 0).join("`");
  // The original code comes last in a sentence, and is mostly that of the mutant before.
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
