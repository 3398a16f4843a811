/** Builds the manual's static files: the guide, the reference and the specification. */

import { createHash } from "node:crypto";
import { join } from "node:path";
import { build } from "rolldown";
import { MANUAL, MISSING_PAGE } from "../report/links/manual_address.ts";
import { indexPage } from "./manual_index.ts";
import { type RenderedPage, renderPage } from "./manual_markup.ts";
import {
  attachments,
  manualSections,
  type Page,
  readSource,
  type Section,
} from "./manual_sources.ts";

const SCRIPT_SOURCE = join(import.meta.dirname, "../web/manual.ts");
const STYLE_SOURCES = ["src/web/style/manual.css", "src/web/style/manual_search.css"];

type BuiltPage = Page & RenderedPage;

/**
 * Builds the served files, by path: each page as HTML and Markdown, plus their assets. `webUi` is
 * the web UI's built HTML, whose stylesheets they share. `searchScript` is the URL of the search
 * box's bundle.
 */
export async function manualFiles(
  webUi: string,
  searchScript: string,
): Promise<ReadonlyMap<string, string | Buffer>> {
  const sections = manualSections();
  const attached = attachments();
  const allPages = sections.flatMap(({ pages }) => pages);
  const targetsOf = (addressOf: (page: Page) => string) =>
    new Map([...allPages.map((page) => [page.file, addressOf(page)] as const), ...attached]);
  const addresses = targetsOf(({ address }) => address);
  const textAddresses = targetsOf(({ stem }) => `${stem}.txt`);
  const builtSections = sections.map((section) => ({
    ...section,
    pages: section.pages.map((page) => ({
      ...page,
      ...renderPage(page.file, { addresses, textAddresses }),
    })),
  }));
  const index = JSON.stringify(
    builtSections.flatMap(({ title, pages }) => pages.flatMap((page) => indexPage(page, title))),
  );
  const indexPath = hashedAssetPath("json", index);
  const style = STYLE_SOURCES.map(readSource).join("\n");
  const stylePath = hashedAssetPath("css", style);
  const script = await bundleScript();
  const scriptPath = hashedAssetPath("js", script);
  const files = new Map<string, string | Buffer>([
    [stylePath, style],
    [scriptPath, script],
    [indexPath, index],
    ...[...attached].map(([file, address]) => [address, readSource(file)] as const),
  ]);
  const head = [
    ...(webUi.match(/<link rel="(?:icon|stylesheet)"[^>]*>/g) ?? []),
    `<link rel="stylesheet" href="${stylePath}">`,
    `<script src="${scriptPath}"></script>`,
    `<script type="module" src="${searchScript}"></script>`,
  ].join("\n");
  const searchBox = renderSearchBox(indexPath);
  for (const section of builtSections) {
    const tabs = tabsOf(sections, section);
    for (const page of section.pages) {
      const contents = contentsOf(section.pages, page);
      const document = documentOf(page, { head, tabs, searchBox, contents });
      files.set(`${page.stem}.html`, document);
      // Serve Markdown as `.txt`, because some browsers download `.md` files.
      files.set(`${page.stem}.txt`, page.text);
    }
  }
  const tabs = tabsOf(sections, null);
  const contents = contentsOf(builtSections[0]?.pages ?? [], null);
  return files.set(MISSING_PAGE, documentOf(NOT_FOUND, { head, tabs, searchBox, contents }));
}

const NOT_FOUND = {
  title: "Page not found",
  markup: `<h1>Page not found</h1>
<p>The manual has no such page. Search it, or <a href="${MANUAL}">go to its first page</a>.</p>`,
};

function hashedAssetPath(type: string, text: string): string {
  const hash = createHash("sha256").update(text).digest("hex").slice(0, 8);
  return `/assets/manual-${hash}.${type}`;
}

function tabsOf(sections: readonly Section[], current: Section | null): string {
  const tabs = sections.map(({ address, title }) => {
    const mark = address === current?.address ? ' aria-current="true"' : "";
    return `<a href="${address}"${mark}>${title}</a>`;
  });
  return tabs.join("");
}

/** The input stays disabled until src/web/search/search_box.ts runs. */
function renderSearchBox(indexPath: string): string {
  return `<search data-index="${indexPath}">
<input type="text" role="combobox" aria-label="Search the manual" placeholder="Search the manual"
  aria-controls="search-results" aria-expanded="false" aria-autocomplete="list"
  aria-keyshortcuts="/" autocomplete="off" autocapitalize="off" spellcheck="false"
  enterkeyhint="go" maxlength="200" disabled>
<div class="search-popup">
<p role="status"></p>
<div id="search-results" role="listbox" aria-label="Search results" tabindex="-1" hidden></div>
</div>
</search>`;
}

/** Renders the sidebar: the section's pages, and the current page's headings. */
function contentsOf(pages: readonly BuiltPage[], current: BuiltPage | null): string {
  const headings = (current?.headings ?? [])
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
  { title, markup }: Pick<RenderedPage, "title" | "markup">,
  {
    head,
    tabs,
    searchBox,
    contents,
  }: Readonly<Record<"head" | "tabs" | "searchBox" | "contents", string>>,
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
${searchBox}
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

/** Bundles the manual's script. Minifying drops the comments, which contain paths. */
async function bundleScript(): Promise<string> {
  const { output } = await build({
    input: SCRIPT_SOURCE,
    write: false,
    output: { format: "iife", minify: true },
  });
  return output[0].code;
}
