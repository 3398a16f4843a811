/** Any number of folders, or any text within one name. */
const STARS = /\*\*\/|\*/g;

/** A glob pattern within a lab's folder. A star that is a whole name skips hidden names, such as `.git` and `.gitkeep`. */
export class FilePattern {
  readonly text: string;
  /** Two patterns can be paired if their stars are equal. */
  readonly stars: string;
  /** The extension that all its files have, such as `.toml`; empty if there is none. */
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

  /** Also matches files that were likely meant: in another case, or in a subfolder. The lab's own folder may hold a whole project. */
  loosened(): FilePattern {
    const text = this.text.includes("**")
      ? this.text
      : this.text.replace(/\/(?=[^/]*\*[^/]*$)/, "/**/");
    return new FilePattern(text, "i");
  }

  /** Fills the stars of `other` with the text that this pattern's stars match in `path`. */
  pair(path: string, other: FilePattern): string {
    const matched = this.file.exec(path)?.slice(1) ?? [];
    return other.text.replace(STARS, () => matched.shift() ?? "");
  }
}

export function matchesAny(patterns: readonly FilePattern[], path: string): boolean {
  return patterns.some((pattern) => pattern.matches(path));
}

/** The regular expression for one name with its slash. It has a group for each star. */
function sourceOf(part: string): string {
  if (part === "**/") return "((?:[^./][^/]*/)*)";
  const source = part.replace(/[\\^$.+?()[\]{}|]/g, "\\$&").replaceAll("*", "([^/]*)");
  return /^\*\/?$/.test(part) ? `(?!\\.)${source}` : source;
}
