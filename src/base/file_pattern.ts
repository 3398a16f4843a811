/** Any number of folders, or any text within one name. */
const STARS = /\*\*\/|\*/g;

/** A glob within a lab's folder. A `*` that is a whole path segment skips hidden names. */
export class FilePattern {
  readonly text: string;
  /** The pattern's wildcards, in order. Two patterns can be paired if these are equal. */
  readonly stars: string;
  /** The extension shared by all matching files, such as `.toml`; empty if there is none. */
  readonly extension: string;
  private readonly file: RegExp;
  private readonly folder: RegExp;

  constructor(text: string, flags: "" | "i" = "") {
    this.text = text.replace(/(^|\/)\*\*$/, "$1**/*");
    this.stars = this.text.match(STARS)?.join(" ") ?? "";
    this.extension = /(?<=[^/])\.\w+$/.exec(text)?.[0] ?? "";
    const parts = this.text.split(/(?<=\/)/).map(sourceOf);
    this.file = new RegExp(`^${parts.join("")}$`, flags);
    const folders = parts.slice(0, -1).reduceRight((rest, part) => `(?:${part}${rest})?`, "");
    this.folder = new RegExp(`^${folders}$`, flags);
  }

  matches(path: string): boolean {
    return this.file.test(path);
  }

  /** Whether a file in this folder, or below it, could match. */
  reaches(folder: string): boolean {
    return this.folder.test(`${folder}/`);
  }

  /**
   * Widens the pattern to near misses: a different letter case, or a subfolder. A top-level pattern
   * doesn't get subfolders, since the lab's folder may hold a whole project.
   */
  loosened(): FilePattern {
    const text = this.text.includes("**")
      ? this.text
      : this.text.replace(/\/(?=[^/]*\*[^/]*$)/, "/**/");
    return new FilePattern(text, "i");
  }

  /** Fills the wildcards in `other` with the text that this pattern's wildcards match in `path`. */
  pair(path: string, other: FilePattern): string {
    const matched = this.file.exec(path)?.slice(1) ?? [];
    return other.text.replace(STARS, () => matched.shift() ?? "");
  }
}

export function matchesAny(patterns: readonly FilePattern[], path: string): boolean {
  return patterns.some((pattern) => pattern.matches(path));
}

/** Converts one path segment to a regular expression, with a group for each wildcard. */
function sourceOf(part: string): string {
  if (part === "**/") return "((?:[^./][^/]*/)*)";
  const source = part.replace(/[\\^$.+?()[\]{}|]/g, "\\$&").replaceAll("*", "([^/]*)");
  return /^\*\/?$/.test(part) ? `(?!\\.)${source}` : source;
}
