import { visible } from "../words/visible.ts";

/** Reduces a text to what a reader can see. */
function lookOf(text: string): string {
  return visible(text)
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/\p{Zs}/gu, " ")
    .normalize();
}

/** Two texts to print side by side. If they look alike, the characters that differ are given by number, unless they are plain ASCII. */
export function toldApart([one = "", other = ""]: readonly string[]): [string, string] {
  if (lookOf(one) !== lookOf(other)) return [one, other];
  const [before, after] = equalWords([...one], [...other]);
  const spelled = (text: string) =>
    [...text]
      .map((character, i, { length }) => {
        if (i < before || i >= length - after || /[ -~]/.test(character)) return character;
        const digits = (character.codePointAt(0) as number).toString(16).toUpperCase();
        return `‹U+${digits.padStart(4, "0")}›`;
      })
      .join("");
  return [spelled(one), spelled(other)];
}

/** How many words two lists share at their start, and how many others at their end. */
export function equalWords(ours: readonly string[], theirs: readonly string[]): [number, number] {
  const most = Math.min(ours.length, theirs.length);
  let [before, after] = [0, 0];
  while (before < most && ours[before] === theirs[before]) before++;
  while (before + after < most && ours.at(-1 - after) === theirs.at(-1 - after)) after++;
  return [before, after];
}
