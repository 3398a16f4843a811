/** Builds the manual's static files: the guide, the reference and the specification. */

import { createHash } from "node:crypto";
import { transformSync } from "rolldown/utils";
import { type RenderedPage, renderPage } from "./manual_markup.ts";
import {
  attachments,
  manualSections,
  type Page,
  readSource,
  type Section,
} from "./manual_sources.ts";

const SCRIPT_SOURCE = "src/web/manual.ts";

type BuiltPage = Page & RenderedPage;

/**
 * Builds the served files, by path: each page as HTML and Markdown, plus their assets. `webUi` is
 * the web UI's built HTML, whose stylesheets they share.
 */
export function manualFiles(webUi: string): ReadonlyMap<string, string | Buffer> {
  const sections = manualSections();
  const attached = attachments();
  const addresses = new Map([
    ...sections.flatMap(({ pages }) => pages.map(({ file, address }) => [file, address] as const)),
    ...attached,
  ]);
  const textAddresses = new Map([
    ...sections.flatMap(({ pages }) =>
      pages.map(({ file, stems }) => [file, `${stems[0]}.txt`] as const),
    ),
    ...attached,
  ]);
  const style = String(readSource("src/web/style/manual.css"));
  const stylePath = hashedAssetPath("css", style);
  const script = transformSync(SCRIPT_SOURCE, String(readSource(SCRIPT_SOURCE))).code;
  const scriptPath = hashedAssetPath("js", script);
  const files = new Map<string, string | Buffer>([
    [stylePath, style],
    [scriptPath, script],
    ...[...attached].map(([file, address]) => [address, readSource(file)] as const),
  ]);
  const head = [
    ...(webUi.match(/<link rel="(?:icon|stylesheet)"[^>]*>/g) ?? []),
    `<link rel="stylesheet" href="${stylePath}">`,
    `<script src="${scriptPath}"></script>`,
  ].join("\n");
  for (const section of sections) {
    const tabs = tabsOf(sections, section);
    const pages = section.pages.map((page) => ({
      ...page,
      ...renderPage(page.file, { addresses, textAddresses }),
    }));
    for (const page of pages) {
      const document = documentOf(page, { head, tabs, contents: contentsOf(pages, page) });
      for (const stem of page.stems) {
        files.set(`${stem}.html`, document);
        // Serve Markdown as `.txt`, because some browsers download `.md` files.
        files.set(`${stem}.txt`, page.text);
      }
    }
  }
  return files;
}

function hashedAssetPath(type: string, text: string): string {
  const hash = createHash("sha256").update(text).digest("hex").slice(0, 8);
  return `/assets/manual-${hash}.${type}`;
}

function tabsOf(sections: readonly Section[], current: Section): string {
  const tabs = sections.map(({ address, title }) => {
    const mark = address === current.address ? ' aria-current="true"' : "";
    return `<a href="${address}"${mark}>${title}</a>`;
  });
  return tabs.join("");
}

/** Renders the sidebar: the section's pages, and the current page's headings. */
function contentsOf(pages: readonly BuiltPage[], current: BuiltPage): string {
  const headings = current.headings
    .filter(({ depth }) => depth > 1)
    .map(({ depth, id, text }) => `<li class="depth${depth}"><a href="#${id}">${text}</a></li>`);
  const items = pages.flatMap((page) => {
    const mark = page === current ? ' aria-current="page"' : "";
    const item = `<li class="depth1"><a href="${page.address}"${mark}>${page.title}</a></li>`;
    return page === current ? [item, ...headings] : [item];
  });
  return items.join("\n");
}

function documentOf(
  { title, markup }: RenderedPage,
  { head, tabs, contents }: Readonly<Record<"head" | "tabs" | "contents", string>>,
): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="color-scheme" content="light dark">
<title>${title} - Assay</title>
${head}
</head>
<body class="manual">
<a class="skip" href="#text">Skip to the text</a>
<header class="shell">
<a class="brand" href="/">Assay</a>
<nav aria-label="Manual">${tabs}</nav>
</header>
<div class="sides">
<nav class="contents" aria-label="Contents"><ul>${contents}</ul></nav>
<main id="text">
${markup}</main>
</div>
</body>
</html>
`;
}
