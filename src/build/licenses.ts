import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

/** Each bundle ships this file with the notices that its libraries' licences require. */
export const LICENSES_FILE = "LICENSES.md";

/** Notices for code that a package has inlined without them, in a file named after the package. */
const INLINED = join(import.meta.dirname, "../../data/licenses");

const PACKAGE_FOLDER = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

/**
 * Creates plugins that collect and write licence notices. Add both to the main build, and `collect`
 * to web worker builds, which Vite's own `build.license` misses.
 */
export function licensePlugins(): [collect: Plugin, write: Plugin] {
  const folders = new Set<string>();
  const collect: Plugin = {
    name: "collect-licenses",
    generateBundle(_, bundle) {
      const ids = Object.values(bundle).flatMap((file) =>
        file.type === "chunk" ? file.moduleIds : [],
      );
      for (const id of ids) {
        const folder = PACKAGE_FOLDER.exec(id)?.[0];
        if (folder !== undefined) folders.add(folder);
      }
    },
  };
  const write: Plugin = {
    name: "write-licenses",
    generateBundle() {
      const notices = [...folders].map(noticeOf).sort();
      const source = ["# Licenses\n\nThis bundle contains these libraries.\n", ...notices].join(
        "\n",
      );
      this.emitFile({ type: "asset", fileName: LICENSES_FILE, source });
    },
  };
  return [collect, write];
}

function noticeOf(folder: string): string {
  const read = (file: string) => readFileSync(join(folder, file), "utf8");
  const { name, version, license } = JSON.parse(read("package.json"));
  const file = readdirSync(folder).find((fileName) => /^(licen[cs]e|copying)/i.test(fileName));
  if (file === undefined) throw new Error(`${name} is bundled, but has no licence file`);
  const inlined = join(INLINED, `${name}.txt`);
  const more = existsSync(inlined) ? `\n${readFileSync(inlined, "utf8")}` : "";
  return `## ${name} - ${version} (${license})\n\n${read(file).trim()}\n${more}`;
}
