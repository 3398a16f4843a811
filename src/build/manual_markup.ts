/** Renders one Markdown page of the manual as HTML, for an oracle to serve. */

import { dirname, join } from "node:path";
import { Marked, type Token, type Tokens } from "marked";
import { type RuleId, ruleOfSection } from "../labs/parts/rule_id.ts";
import { anchorOfHeading } from "../report/links/specification_address.ts";
import { withRedirectCheck } from "../report/text_parts/curl_command.ts";
import { withoutBugMarkers } from "./bug_markers.ts";
import { renderCodeBlock } from "./manual_code.ts";
import { readSource, SPECIFICATION_FOLDER } from "./manual_sources.ts";
import { escapeMarkup } from "./markup.ts";
import { writtenRules } from "./specification_steps.ts";

/** The oracle's URL in the Markdown sources. */
const LOCAL_ORACLE = "http://127.0.0.1:8787";
/** Replaces LOCAL_ORACLE in served pages, until a script fills in the real host. */
const SOME_ORACLE = "https://YOUR_ORACLE";
const CODE_BLOCK = /^```[\s\S]*?^```$/gm;
/** A curl command's first options, and the rest of it, including continuation lines. */
const CURL_COMMAND = /\b(curl(?: -f?sS)?(?: --fail-with-body)?)( (?:\\\n|.)*)/g;
/** A relative link. Code is matched too, so that it can be skipped. */
const CODE_OR_LINK =
  /^```[\s\S]*?^```$|`[^`\n]*`|\[((?:[^[\]]|\[[^[\]]*\])*)\]\((?!https?:)([^)#\s]+)(#[^)]*)?\)/gm;
/** A paragraph that contains only an anchor, and the opening tag of the heading below it. */
const ANCHOR_ABOVE_HEADING = /<p>(<a id="[^"]+"><\/a>)<\/p>\s*(<h\d[^>]*>)/g;
/** The start of a table with at least five columns. */
const WIDE_TABLE = /<table(?=>\s*<thead>\s*<tr>(?:\s*<t[hd].*){5})/g;

/** Longer words in code may be broken anywhere, so that every table fits a phone. */
const MAX_UNBROKEN_LENGTH = 16;

export interface Heading {
  readonly depth: number;
  readonly id: string;
  /** HTML-escaped, with the tags removed. */
  readonly text: string;
}

export interface RenderedPage {
  /** The Markdown, as it is served. */
  readonly text: string;
  /** HTML-escaped, with the tags removed. */
  readonly title: string;
  readonly headings: readonly Heading[];
  readonly markup: string;
}

/** The served files that a link may point to. */
export interface LinkTargets {
  /** Each served file's URL, by repository path. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Like `addresses`, but pages map to their Markdown version. */
  readonly textAddresses: ReadonlyMap<string, string>;
}

export function renderPage(file: string, targets: LinkTargets): RenderedPage {
  const folder = dirname(file);
  const text = withoutBugMarkers(String(readSource(file))).replace(CODE_BLOCK, forAnyOracle);
  const headings: Heading[] = [];
  const ids = new Set<string>();
  const idOf = (title: string): string => {
    const anchor = anchorOfHeading(title);
    let id = anchor;
    for (let i = 1; ids.has(id); i++) id = `${anchor}-${i}`;
    ids.add(id);
    return id;
  };
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        const markup = this.parser.parseInline(tokens);
        // GitHub makes the anchor from a link's text, not from its target.
        const id = idOf(text.replace(/\]\([^)]*\)/g, ""));
        headings.push({ depth, id, text: markup.replace(/<[^>]*>/g, "") });
        const link = markup.includes("<a ") ? markup : `<a href="#${id}">${markup}</a>`;
        return `<h${depth} id="${id}">${link}</h${depth}>\n`;
      },
      code: ({ text, lang }) => renderCodeBlock(text, lang),
      codespan({ text }) {
        const isLong = text.split(" ").some((word) => word.length > MAX_UNBROKEN_LENGTH);
        // Wrap flags in a span, so that CSS can stop browsers from breaking them at a hyphen.
        const markup = escapeMarkup(text).replace(/--[a-z]+/g, "<span>$&</span>");
        return `<code${isLong ? ' class="long"' : ""}>${markup}</code>`;
      },
      link({ href, title: stepAnchor, tokens }) {
        // GitHub has no anchors for steps, so a link to a step targets its section, and carries the
        // step's anchor as its title.
        const target = stepAnchor?.startsWith("#") ? href.replace(/#.*/, stepAnchor) : href;
        return linkOf(target, this.parser.parseInline(tokens), folder, targets);
      },
      image({ href, text }) {
        const address = targets.addresses.get(join(folder, href));
        if (address === undefined) throw new Error(`${file}: the image ${href} isn't served`);
        return `<img src="${address}" alt="${escapeMarkup(text)}">`;
      },
      html: ({ text }) => (text.startsWith("<!--") ? "" : text),
    },
  });
  const tokens = marked.lexer(text);
  if (folder === SPECIFICATION_FOLDER) addAnchors(tokens);
  const markup = marked
    .parser(tokens.filter((token) => !isTableOfContents(token)))
    // Turn empty header cells into plain cells, since they confuse screen readers.
    .replaceAll("<th></th>", "<td></td>")
    // Make wide tables focusable, because they scroll on a narrow screen.
    .replaceAll(WIDE_TABLE, '<table class="wide" tabindex="0"')
    // Move anchors into the heading, where they take no space and scroll to the same place.
    .replaceAll(ANCHOR_ABOVE_HEADING, "$2$1")
    .replaceAll(SOME_ORACLE, '<span class="oracle">$&</span>');
  return {
    text: resolveTextLinks(text, folder, targets),
    title: headings[0]?.text ?? "",
    headings,
    markup,
  };
}

/** Rewrites a code block's commands for the oracle that serves it, which may be behind a proxy. */
function forAnyOracle(code: string): string {
  return code
    .replaceAll(LOCAL_ORACLE, SOME_ORACLE)
    .replace(CURL_COMMAND, (command, curl: string, rest: string) => {
      const decidesJob = /--fail-with-body|\/post_dumps\.sh/.test(command);
      const isChecked = rest.includes("--max-redirs");
      return decidesJob && !isChecked ? withRedirectCheck(curl, SOME_ORACLE) + rest : command;
    });
}

/** Points Markdown links at the served files, whose paths differ from those in the repository. */
function resolveTextLinks(text: string, folder: string, { textAddresses }: LinkTargets): string {
  return text.replace(CODE_OR_LINK, (match, label: string, path?: string, anchor = "") => {
    if (path === undefined) return match;
    const file = join(folder, path);
    const address = textAddresses.get(file);
    return address === undefined ? `${label} (\`${file}\`)` : `[${label}](${address}${anchor})`;
  });
}

/**
 * Adds an anchor to each step, and one for each rule at its first step, unless the rule's heading
 * already has that anchor. Reports cite sections without rules in the same way, so those get an
 * anchor at their heading.
 */
function addAnchors(tokens: Token[]): void {
  const rules = [...writtenRules("page", tokens)];
  for (const [i, { id, heading, steps }] of rules.entries()) {
    const anchorOf = (rule: RuleId) => `<span id="${rule.split("#")[1]}"></span>`;
    for (const step of steps) step.prepend(anchorOf(step.id));
    // If a section has only procedures, use the first procedure's first step.
    const first = steps[0] ?? rules[i + 1]?.steps[0];
    if (id !== `page#${anchorOfHeading(heading)}`) first?.prepend(anchorOf(id));
  }
  for (const token of [...tokens]) {
    if (token.type !== "heading" || token.depth !== 2) continue;
    const id = ruleOfSection(`page.md, "${token.text}"`) as RuleId;
    const anchor = id.split("#")[1];
    if (anchor === anchorOfHeading(token.text) || rules.some((rule) => rule.id === id)) continue;
    const text = `<p><a id="${anchor}"></a></p>`;
    tokens.splice(tokens.indexOf(token), 0, { type: "html", raw: "", text });
  }
}

/** Whether the token is a table of contents, which the sidebar makes redundant. */
function isTableOfContents(token: Token): boolean {
  if (token.type !== "list") return false;
  return (token as Tokens.List).items.every(({ text }) => /^\[[^\]]*\]\(#[^)]*\)$/.test(text));
}

/** Renders a link. `folder` contains the linking document, and is the base for relative paths. */
function linkOf(href: string, markup: string, folder: string, targets: LinkTargets): string {
  const [path = "", anchor] = href.split("#");
  if (/^https?:/.test(path)) return `<a href="${escapeMarkup(href)}">${markup}</a>`;
  const file = join(folder, path);
  const address = path === "" ? "" : targets.addresses.get(file);
  // Show the path instead of a link if the target isn't served, such as a program's folder.
  if (address === undefined) {
    const name = `<code class="long">${file}</code>`;
    return file.endsWith(markup.replace(/\/$/, "")) ? name : `${markup} (${name})`;
  }
  return `<a href="${address}${anchor === undefined ? "" : `#${anchor}`}">${markup}</a>`;
}
