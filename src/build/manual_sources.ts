/** Defines which repository files an oracle serves as its manual, and at which URLs. */

import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { MANUAL, manualPageOf } from "../report/links/manual_address.ts";
import { SPECIFICATION, specificationOf } from "../report/links/specification_address.ts";

const ROOT = join(import.meta.dirname, "../..");
export const SPECIFICATION_FOLDER = "docs/specification";
/** The name of the page that is served at its folder's address. */
const INDEX = "README";

export interface Page {
  /** The path in the repository. */
  readonly file: string;
  readonly address: string;
  /** The path of the served files, without `.html` or `.txt`. */
  readonly stem: string;
}

/** A section of the manual. Its first page is its index. */
export interface Section {
  readonly title: string;
  readonly address: string;
  readonly pages: readonly Page[];
}

const CONTRACT: Page = {
  file: "conformance/README.md",
  address: specificationOf("contract"),
  stem: specificationOf("contract"),
};

export function manualSections(): Section[] {
  return [
    sectionOf("Docs", "docs", MANUAL),
    sectionOf("Reference", "docs/reference", manualPageOf("reference")),
    sectionOf("Specification", SPECIFICATION_FOLDER, SPECIFICATION, CONTRACT),
  ];
}

/** Maps the repository paths of linked images and example files to their URLs. */
export function attachments(): ReadonlyMap<string, string> {
  const text = pageFiles().map(readSource).join();
  const isLinked = (file: string) => text.includes(`/${basename(file)})`);
  const images = filesMatching("docs/images/*").filter(isLinked);
  const examples = filesMatching(
    "action.yml",
    "conformance/examples/{*.*,Dockerfile}",
    "conformance/examples/**/*.{go,rs,cpp}",
  ).filter(isLinked);
  return new Map([
    ...images.map((file) => [file, manualPageOf(`images/${basename(file)}`)] as const),
    // Add `.txt`, so that browsers display these files instead of downloading them.
    ...examples.map((file) => [file, manualPageOf(`examples/${basename(file)}.txt`)] as const),
  ]);
}

/** The paths of all files that the served manual is built from. */
export function manualSources(): string[] {
  return [...pageFiles(), ...attachments().keys()];
}

function pageFiles(): string[] {
  return manualSections().flatMap((section) => section.pages.map(({ file }) => file));
}

export function readSource(file: string): Buffer {
  return readFileSync(join(ROOT, file));
}

/** Lists a folder's pages in the order that its README links to them. */
function sectionOf(title: string, folder: string, address: string, ...more: Page[]): Section {
  const entry = `${folder}/${INDEX}.md`;
  const links = String(readSource(entry));
  const rankOf = (file: string) => {
    const at = links.indexOf(`](${basename(file)}`);
    return at < 0 ? links.length : at;
  };
  const others = filesMatching(`${folder}/*.md`)
    .filter((file) => file !== entry)
    .sort((a, b) => rankOf(a) - rankOf(b));
  const pages = [entry, ...others].map((file) => {
    const stem = `${address}/${basename(file, ".md")}`;
    return { file, address: file === entry ? address : stem, stem };
  });
  return { title, address, pages: [...pages, ...more] };
}

function filesMatching(...patterns: string[]): string[] {
  return globSync(patterns, { cwd: ROOT }).sort();
}
