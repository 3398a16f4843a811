/** Renders the manual's code blocks, and marks the parts that a copy button copies. */

import { escapeMarkup } from "./markup.ts";

/** Blocks in these languages have no output mixed in, so they are copied whole. */
const INPUT_LANGUAGES = new Set(["sh", "bash", "yaml", "toml", "js", "ts", "go", "python"]);

/** Shell syntax that can continue a command past a newline, and the quotes and comments to skip. */
const SHELL_TOKEN =
  /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=\s)#[^\n]*|<<<|<<-? *['"\\]?(?<delimiter>[A-Za-z_]\w*)['"]?|(?<operator>\||&&)? *(?<newline>\n)/gs;

export function renderCodeBlock(text: string, language = ""): string {
  if (language === "console") {
    // Make output focusable, because it scrolls on a narrow screen.
    return `<div class="snippet"><pre class="output" tabindex="0"><code>${renderTranscript(text)}</code></pre></div>\n`;
  }
  return INPUT_LANGUAGES.has(language)
    ? `<div class="snippet"><pre><code>${markInput(text)}</code></pre></div>\n`
    : `<pre><code>${escapeMarkup(text)}</code></pre>\n`;
}

function markInput(text: string): string {
  return `<span data-copy>${escapeMarkup(text)}</span>`;
}

function renderTranscript(text: string): string {
  const prompt = text.search(/^\$ /m);
  if (prompt < 0) return escapeMarkup(text);
  const start = prompt + "$ ".length;
  const end = start + measureCommand(text.slice(start));
  return (
    escapeMarkup(text.slice(0, start)) +
    markInput(text.slice(start, end)) +
    renderTranscript(text.slice(end))
  );
}

/**
 * Returns the length of the command that starts `text`, including continuation lines and a heredoc.
 */
function measureCommand(text: string): number {
  let delimiter: string | undefined;
  for (const { 0: token, index, groups = {} } of text.matchAll(SHELL_TOKEN)) {
    delimiter = groups["delimiter"] ?? delimiter;
    if (groups["newline"] === undefined) continue;
    const lineEnd = index + token.length - 1;
    if (delimiter !== undefined) {
      const closing = new RegExp(`^\t*${delimiter}$`, "m").exec(text.slice(lineEnd));
      return closing === null ? text.length : lineEnd + closing.index + closing[0].length;
    }
    if (groups["operator"] === undefined) return lineEnd;
  }
  return text.length;
}
