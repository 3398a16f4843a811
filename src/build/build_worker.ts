import { basename, join, resolve } from "node:path";
import type { Plugin } from "vite";
import { ROLLDOWN_CHECKS, stampOf } from "./build_page.ts";
import { licensePlugins } from "./licenses.ts";
import { PROTO_PARSER_ONLY } from "./proto_parser_only.ts";
import { publishFolder } from "./publish_folder.js";
import { VERSION_ONLY } from "./version_only.ts";
import { WITHOUT_CONFIG_FILES } from "./vite_settings.ts";
import { PURE_SCHEMAS, WITHOUT_SCHEMAS } from "./without_schemas.ts";

const ROOT = join(import.meta.dirname, "../..");

/** The endpoint properties, at any depth, that only the OpenAPI document needs. */
const DOC_PROPERTIES = new Set(["summary", "description", "responses", "schema", "example"]);

/** Strips DOC_PROPERTIES from endpoint declarations, which also drops most schemas. */
const WITHOUT_DOCUMENTATION: Plugin = {
  name: "without-documentation",
  enforce: "post",
  transform(code) {
    if (!code.includes("defineEndpoint({")) return null;
    let text = code;
    for (const { start, end } of findDocProperties(this.parse(code), false).toReversed()) {
      text = text.slice(0, start) + text.slice(end).replace(/^\s*,/, "");
    }
    return { code: withoutUnusedImports(text), map: null };
  },
};

/** Removes unused imports, which would still be loaded at startup. */
function withoutUnusedImports(code: string): string {
  return code.replace(/^import \{ (\w+) \} from "[^"]+";$/gm, (line, name: string) =>
    code.replace(line, "").includes(name) ? line : "",
  );
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** Finds the source ranges of DOC_PROPERTIES in defineEndpoint calls, skipping handlers. */
function findDocProperties(node: unknown, isInEndpoint: boolean): Span[] {
  if (Array.isArray(node)) return node.flatMap((child) => findDocProperties(child, isInEndpoint));
  if (typeof node !== "object" || node === null) return [];
  const { type, callee, key, start, end } = node as {
    type?: string;
    callee?: { name?: string };
    key?: { name?: string };
    start: number;
    end: number;
  };
  if (isInEndpoint && type === "Property") {
    if (DOC_PROPERTIES.has(key?.name ?? "")) return [{ start, end }];
    if (key?.name === "handle") return [];
  }
  const isCall = type === "CallExpression" && callee?.name === "defineEndpoint";
  return Object.values(node).flatMap((child) => findDocProperties(child, isInEndpoint || isCall));
}

/**
 * Builds a Worker unless it is up to date, and returns the path of its main module, `<name>.js`.
 * Shared and lazily loaded code goes into `modules` next to it.
 */
export async function buildWorker(main = "src/api/worker.ts"): Promise<string> {
  const name = basename(main, ".ts");
  const folder = join(ROOT, "build", name);
  const built = join(folder, `${name}.js`);
  const stamp = stampOf(built, main);
  if (stamp.isCurrent) return built;
  const { build } = await import("vite");
  // Another oracle may be starting, so build in a separate folder.
  const fresh = `${folder}.${process.pid}`;
  await build({
    root: ROOT,
    ...WITHOUT_CONFIG_FILES,
    logLevel: "warn",
    publicDir: false,
    plugins: [
      WITHOUT_SCHEMAS,
      WITHOUT_DOCUMENTATION,
      VERSION_ONLY,
      PROTO_PARSER_ONLY,
      licensePlugins(),
    ],
    // A Worker has no node_modules, so all packages are bundled.
    ssr: { noExternal: true, resolve: { conditions: ["workerd", "worker", "browser"] } },
    build: {
      ssr: main,
      outDir: fresh,
      emptyOutDir: true,
      target: "es2024",
      minify: true,
      sourcemap: true,
      rolldownOptions: {
        treeshake: PURE_SCHEMAS,
        checks: ROLLDOWN_CHECKS,
        // Add no exports to the main module, because the runtime treats each one as a handler.
        preserveEntrySignatures: "strict",
        // Provided by the runtime.
        external: [/^cloudflare:/],
        output: {
          entryFileNames: "[name].js",
          chunkFileNames: "modules/[name].js",
          // Put all startup code in one chunk, which is smaller than dozens. Exclude the main
          // module, because it may await the labs, which import that chunk.
          codeSplitting: {
            groups: [
              { name: "start", tags: ["$initial"], test: (id) => id !== resolve(ROOT, main) },
            ],
          },
        },
      },
    },
  });
  publishFolder(fresh, folder, basename(built));
  stamp.write();
  return built;
}
