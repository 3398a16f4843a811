import type { AstNode, Source } from "./ast.ts";
import { snake } from "./wording.ts";

interface Page {
  readonly name: string;
  readonly text: string;
}

/** Finds a function's section in the specification, by name or by a reference in its comments. */
export class Specification {
  private readonly pages: readonly Page[];
  /** All words in the pages' code, headings and first table columns. */
  private readonly names: ReadonlySet<string>;
  private readonly words: ReadonlySet<string>;

  constructor(pages: readonly Page[]) {
    this.pages = pages;
    const all = pages.map(({ text }) => text).join("\n");
    const code = all.match(/`[^`\n]+`|^ {4}.*$|^#+ .*$|^\|[^|]*/gm) ?? [];
    this.names = new Set(code.flatMap((text) => text.match(/\w+/g) ?? []));
    this.words = new Set(all.toUpperCase().match(/[A-Z]+/g));
  }

  /** Whether readers of the specification would recognise a name, such as `vote_epoch`. */
  has(name: string): boolean {
    if (this.names.has(name)) return true;
    const words = name.toUpperCase().split("_");
    return (words.length > 1 || words[0] === name) && words.every((word) => this.words.has(word));
  }

  /**
   * Translates a name to the specification's, if any: `reset_timer` for `resetTimer`, `Commit` for
   * `onCommit`.
   */
  nameOf(name: string): string {
    const message = /^on([A-Z]\w*)$/.exec(name)?.[1];
    if (message !== undefined && this.headingOf(message) !== null) return message;
    const other = snake(name);
    const isNamed = other !== name && this.pages.some(({ text }) => text.includes(`\`${other}`));
    return isNamed ? other : name;
  }

  /** Replaces names in code with those of the specification. */
  withNames(code: string): string {
    return code.replace(/\b[a-z]+([A-Z][a-z0-9]+)+\b/g, (name) => this.nameOf(name));
  }

  /** Finds a function's section, such as `zab.md, "Node state"`; null if there is none. */
  sectionOf(name: string, comments: readonly string[]): string | null {
    return this.ruleOf(snake(name)) ?? this.handlerOf(name) ?? this.cited(comments);
  }

  /**
   * Finds the first reference in the comments, such as `docs/specification/zab.md, "Cluster loop"`.
   * `<lab>.md` stands for the lab's page.
   */
  private cited(comments: readonly string[]): string | null {
    for (const comment of comments) {
      const match = /docs\/specification\/([a-z]+|<lab>)\.md(?:,\s+(?:\*\s+)?"([^"]+)")?/.exec(
        comment,
      );
      if (match === null) continue;
      const [, name = "", section] = match;
      const labPage = this.pages.find((page) => page.name !== "kernel.md")?.name;
      const page = name === "<lab>" ? labPage : `${name}.md`;
      return section === undefined
        ? `${page}`
        : `${page}, "${section.replace(/\s+(\*\s+)?/g, " ")}"`;
    }
    return null;
  }

  /** Finds a rule, which the pages write in bold: **`reset_timer(t)`**. */
  private ruleOf(name: string): string | null {
    for (const page of this.pages) {
      const match = new RegExp(`\\*\\*\`${name}[\`(]`).exec(page.text);
      if (match !== null) return headingBefore(page, match.index);
    }
    return null;
  }

  /** Finds the heading for an event: `## on_tick`, or `### Commit{e, z}` for onCommit. */
  private handlerOf(name: string): string | null {
    const event = name.startsWith("on") ? name.slice(2) : name;
    // Try shorter prefixes too: a function such as onTickLeading handles only part of an event.
    for (let part = snake(name); part.includes("_"); part = part.replace(/_[^_]*$/, "")) {
      const eventHeading = this.headingOf(`${part}|${event}`);
      if (eventHeading !== null) return eventHeading;
    }
    return null;
  }

  private headingOf(event: string): string | null {
    const heading = new RegExp(`^#+ (${event})(\\{.*)?$`, "m");
    for (const page of this.pages) {
      const match = heading.exec(page.text);
      if (match !== null) return headingBefore(page, match.index + match[0].length);
    }
    return null;
  }
}

function headingBefore({ name, text }: Page, offset: number): string {
  const headings = [...text.slice(0, offset).matchAll(/^#+ (.+)$/gm)];
  return `${name}, "${headings.at(-1)?.[1]}"`;
}

/** The comments directly before a node, or before its `export`. */
export function commentsBefore(source: Source, { start }: Pick<AstNode, "start">): string[] {
  const { comments, text } = source;
  const last = comments.findLast(({ end }) => end <= start);
  if (last === undefined || !/^\s*(export\s+)?$/.test(text.slice(last.end, start))) return [];
  return [text.slice(last.start, last.end), ...commentsBefore(source, last)];
}
