import { type BrowserContext, chromium, type Page } from "playwright-core";
import { findExecutable } from "./find_executable.ts";

/** In order of preference: the headless shell needs a third of the CPU. */
const NAMES = [
  "chromium-headless-shell",
  "chromium",
  "chromium-browser",
  "google-chrome",
  "chrome",
];
const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // Use one renderer and no optimizing compiler. For pages that run for a second, both save time.
  "--renderer-process-limit=1",
  "--js-flags=--no-opt",
];

/**
 * Finds Chromium on this machine. Throws if there is none, because a skipped test must not count as
 * passed.
 */
function executable(): string {
  const path = findExecutable(NAMES);
  if (path !== null) return path;
  throw new Error(
    "Chromium is missing: apt-get install chromium-headless-shell, or any Chrome on the PATH",
  );
}

export const VIEWPORT = { width: 1280, height: 900 };

export const launchOptions = () => ({ executablePath: executable(), headless: true, args: FLAGS });

export interface Browser {
  readonly context: BrowserContext;
  close(): Promise<void>;
}

/** A browser with an empty profile. */
export async function startBrowser(): Promise<Browser> {
  const browser = await chromium.launch(launchOptions());
  const context = await browser.newContext({ viewport: VIEWPORT });
  return { context, close: () => browser.close() };
}

/**
 * A page with its errors and warnings, and its requests to other servers. Both lists must stay
 * empty.
 */
export interface WatchedPage {
  readonly page: Page;
  readonly complaints: string[];
  readonly elsewhere: string[];
}

export async function openPage(
  { context }: Pick<Browser, "context">,
  url: string,
): Promise<WatchedPage> {
  const page = await context.newPage();
  const complaints: string[] = [];
  const elsewhere: string[] = [];
  page.on("console", (message) => {
    if (message.type() === "error" || message.type() === "warning") complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("request", (request) => {
    const { protocol, origin } = new URL(request.url());
    if (protocol !== "data:" && protocol !== "blob:" && origin !== new URL(url).origin) {
      elsewhere.push(request.url());
    }
  });
  await page.goto(url);
  return { page, complaints, elsewhere };
}

export function dropFile(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  return dropFiles(page, { [name]: bytes });
}

/**
 * Drops several files on the page at once. `files` has their contents by name. A name such as
 * `new/1.bin` drops the folder `new` with that file.
 */
export async function dropFiles(
  page: Page,
  files: Readonly<Record<string, Uint8Array>>,
): Promise<void> {
  const transfer = await page.evaluateHandle(
    buildTransfer,
    Object.entries(files).map(
      ([name, bytes]) => [name, Buffer.from(bytes).toString("base64")] as const,
    ),
  );
  for (const type of ["dragover", "drop"]) {
    await page.dispatchEvent("main", type, { dataTransfer: transfer });
  }
}

/** Builds a drop's data from paths and base64 contents. It runs in the page, so it uses no import. */
export function buildTransfer(encodedFiles: readonly (readonly [string, string])[]): DataTransfer {
  const data = new DataTransfer();
  const folders = new Map<string, object[]>();
  for (const [path, content] of encodedFiles) {
    const bytes = Uint8Array.from(atob(content), (character) => character.charCodeAt(0));
    const [, folder, name = path] = /^(\w+)\/(.*)/.exec(path) ?? [];
    const file = new File([bytes], name);
    if (folder === undefined) data.items.add(file);
    else {
      const entry = { isFile: true, fullPath: `/${path}`, file: (use: Use) => use(file) };
      folders.set(folder, [...(folders.get(folder) ?? []), entry]);
    }
  }
  // A script can't add a folder to a DataTransfer, so imitate the browser's entries.
  const folderItems = [...folders].map(([name, entries]) => ({
    getAsFile: () => null,
    webkitGetAsEntry: () => ({
      name,
      fullPath: `/${name}`,
      isDirectory: true,
      createReader: () => ({ readEntries: (use: Use) => use(entries.splice(0)) }),
    }),
  }));
  return Object.defineProperties(data, {
    items: { value: [...data.items, ...folderItems] },
    types: { value: ["Files"] },
  });
}

type Use = (value: unknown) => void;
