import { visible } from "./visible.ts";

/**
 * The skeleton of an HTML file without scripts, fonts or images. It is opened from disk, so it
 * carries its own Content-Security-Policy, which blocks all scripts. User text is escaped.
 */

const STYLE = `:root{color-scheme:light dark;font:15px/1.5 system-ui,sans-serif}
body{max-width:1000px;margin:0 auto;padding:16px}
h1{font-size:1.4rem}h2{font-size:1.15rem;margin-top:2rem}h3{font-size:1rem}
a{overflow-wrap:anywhere}
code,pre{font-family:ui-monospace,monospace;font-size:.87em;overflow-wrap:anywhere}
pre{white-space:pre-wrap;margin:4px 0}
.told{margin:1em 0}.told span{display:block;min-height:.8em;padding-left:10ch;text-indent:-10ch}
.hex{white-space:pre;overflow-x:auto;font-size:min(.87em,2.5vw)}
table{border-collapse:collapse;font-size:.9em}
th,td{text-align:left;vertical-align:top;padding:3px 14px 3px 0;border-bottom:1px solid light-dark(#d1d9e0,#30363d);overflow-wrap:anywhere}
th[scope=row]{min-width:7.5em}
.verdict{font-weight:600;padding:10px 14px;border-left:6px solid light-dark(#b3151f,#ff8178);background:light-dark(#fdecec,#3a1618)}
.match{border-color:light-dark(#14682d,#56d364);background:light-dark(#e6f6ea,#10291a)}
.bytes{overflow-x:auto}.bytes td{font-family:ui-monospace,monospace;white-space:nowrap}
@media(max-width:700px){.bytes thead{display:none}.bytes tr{display:block;font-size:11px}.bytes th,.bytes td{display:block;padding:0;border:0}.bytes td::before{content:"- "}.bytes td+td::before{content:"+ "}}
details{margin:8px 0}details p{margin:4px 0 4px 18px}summary{cursor:pointer}
mark{color:light-dark(#ffffff,#1a0504);background:light-dark(#b3151f,#ff8178);font-weight:700}
.faint{color:light-dark(#59636e,#9198a1)}`;

const ENTITIES: Readonly<Record<string, string>> = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

export function escapeHtml(text: string): string {
  return visible(text).replace(/[&<>"']/g, (character) => ENTITIES[character] as string);
}

/** Escapes the content of a `<pre>`. Quotes stay, because their entities would double JSON's size. */
export function escapeHtmlLines(lines: readonly string[]): string {
  const text = lines.map(visible).join("\n");
  return text.replace(/[&<>]/g, (character) => ENTITIES[character] as string);
}

/** Builds a complete HTML file. `style` is appended to the default CSS. */
export function htmlDocument(title: string, parts: readonly string[], style = ""): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}</title>
<style>
${STYLE}${style}
</style>
</head>
<body>
<main>
<h1>${escapeHtml(title)}</h1>
${parts.filter((part) => part !== "").join("\n")}
</main>
</body>
</html>
`;
}

/** `summary` and `body` must already be escaped. */
export function folded(summary: string, body: string): string {
  return `<details><summary>${summary}</summary>${body}</details>`;
}

/** Builds a table row from plain text. The first cell is its heading. */
export function tableRow([name = "", ...cells]: readonly string[]): string {
  return `<tr><th scope="row">${escapeHtml(name)}</th>${cells.map((text) => `<td>${escapeHtml(text)}</td>`).join("")}</tr>`;
}

/** `heads` and `rows` must already be escaped. */
export function table(heads: readonly string[], rows: readonly string[]): string {
  const head = `<thead><tr>${heads.map((text) => `<th scope="col">${text}</th>`).join("")}</tr></thead>`;
  return `<table>${head}<tbody>\n${rows.join("\n")}\n</tbody></table>`;
}
