import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";

/** The licences of bundled libraries ask for their notices. Each bundle has a file with those of its own. */
export const LICENSES_FILE = "LICENSES.md";

const PACKAGE_FOLDER = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

/**
 * Plugins that derive the notices from the modules of a build. Give both to the build, and `collect` to those of its web workers
 * too. Vite's own `build.license` doesn't see web workers.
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
  const file = readdirSync(folder).find((one) => /^(licen[cs]e|copying)/i.test(one));
  if (file === undefined) throw new Error(`${name} is bundled, but has no licence file`);
  return `## ${name} - ${version} (${license})\n\n${read(file).trim()}\n`;
}
