import { visible } from "../../report/text_parts/visible.ts";

/** Cyrillic and Greek letters, and the Latin letters that look the same. */
const HOMOGLYPHS = "аеіорсухАВЕКМНОРСТХοΑΒΕΖΗΙΚΜΝΟΡΤΥΧ";
const LATIN = "aeiopcyxABEKMHOPCTXoABEZHIKMNOPTYX";

/** Normalises a string so that strings that look alike become equal. */
function appearanceOf(text: string): string {
  return visible(text)
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/\p{Zs}/gu, " ")
    .normalize("NFKC")
    .replace(/[^ -~]/g, (letter) => LATIN[HOMOGLYPHS.indexOf(letter)] ?? letter);
}

/**
 * Finds an expected name that looks like a different actual name, and shows both with code points.
 * Returns null if there is none.
 */
export function describeAlikeNames(
  expected: readonly string[],
  actual: readonly string[],
): string | null {
  // Strip the `["…"]` that paths put around non-ASCII names, so that `a["é"]` compares as `a.é`.
  const keyOf = (name: string) =>
    appearanceOf(name.replace(/\p{Cf}/gu, ""))
      .replace(/\["(.*?)"\]/g, ".$1")
      .replace(/^\./, "");
  const byLook = new Map(actual.map((name) => [keyOf(name), name]));
  for (const name of expected) {
    const twin = byLook.get(keyOf(name)) ?? name;
    if (twin !== name && /[^ -~]/.test(twin + name))
      return `look-alike names differ: found ${withCodePoints(twin, name).join(", expected ")}`;
  }
  return null;
}

/**
 * Prepares two strings for printing side by side. If they look alike, differing non-ASCII
 * characters are shown as code points.
 */
export function disambiguate([a = "", b = ""]: readonly string[]): [string, string] {
  return appearanceOf(a) === appearanceOf(b) ? withCodePoints(a, b) : [a, b];
}

function withCodePoints(a: string, b: string): [string, string] {
  const [before, after] = commonAffixLengths([...a], [...b]);
  const spelled = (text: string) =>
    [...text]
      .map((character, i, { length }) => {
        if (i < before || i >= length - after || /[ -~]/.test(character)) return character;
        const digits = (character.codePointAt(0) as number).toString(16).toUpperCase();
        return `‹U+${digits.padStart(4, "0")}›`;
      })
      .join("");
  return [spelled(a), spelled(b)];
}

/** The lengths of two lists' common prefix and common suffix, which don't overlap. */
export function commonAffixLengths(
  oneWords: readonly string[],
  otherWords: readonly string[],
): [number, number] {
  const max = Math.min(oneWords.length, otherWords.length);
  let [before, after] = [0, 0];
  while (before < max && oneWords[before] === otherWords[before]) before++;
  while (before + after < max && oneWords.at(-1 - after) === otherWords.at(-1 - after)) after++;
  return [before, after];
}
