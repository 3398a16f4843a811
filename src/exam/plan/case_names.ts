export interface NamedCase {
  readonly name: string;
  /** Other names that select the case, such as `LAB/line-4` for its line in a suite file. */
  readonly aliases?: readonly string[];
}

/** A case's name without its lab. */
export function shortName({ name }: NamedCase): string {
  return name.slice(name.indexOf("/") + 1);
}

/**
 * Compiles a glob: `*` matches any string, `?` any character. It backtracks only to the last star,
 * so the work is at most pattern length times text length.
 */
export function globMatcher(glob: string): (text: string) => boolean {
  return (text) => {
    let [at, position] = [0, 0];
    // The last star's index in the glob, and where its match ends in the text.
    let [star, reach] = [-1, 0];
    while (at < text.length) {
      const wanted = glob[position];
      if (wanted === "*") {
        star = position++;
        reach = at;
      } else if (wanted === "?" || (wanted !== undefined && wanted === text[at])) {
        position++;
        at++;
      } else if (star >= 0) {
        position = star + 1;
        at = ++reach;
      } else return false;
    }
    while (glob[position] === "*") position++;
    return position === glob.length;
  };
}

/** Matches the name of a case, with or without the lab's id before it. */
export function nameMatcher(glob: string): (name: string) => boolean {
  const matches = globMatcher(glob);
  return (name) => spellingsOfName(name).some(matches);
}

/** A case's name with and without its lab. */
export function spellingsOfName(name: string): string[] {
  return [name, shortName({ name })];
}
