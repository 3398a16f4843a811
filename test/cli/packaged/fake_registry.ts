import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import packageJson from "../../../package.json" with { type: "json" };
import { temporaryFolder, write } from "../support.ts";

/**
 * Serves an npm registry until the test ends, and returns the environment that makes npm use it.
 * Its only package re-exports this checkout's Miniflare, which saves a download of 200 MB.
 */
export async function serveMiniflareRegistry(): Promise<Record<string, string>> {
  const version = packageJson.devDependencies.miniflare;
  const manifest = { name: "miniflare", version, type: "module", main: "index.js" };
  const folder = temporaryFolder();
  const root = join(folder, "package");
  mkdirSync(root);
  write(root, "package.json", JSON.stringify(manifest));
  write(root, "index.js", `export * from ${JSON.stringify(import.meta.resolve("miniflare"))};`);
  execFileSync("tar", ["-czf", "miniflare.tgz", "package"], { cwd: folder });

  const server = createServer(({ url, headers }, response) => {
    const dist = { tarball: `http://${headers.host}/miniflare.tgz` };
    const listing = { name: manifest.name, versions: { [version]: { ...manifest, dist } } };
    if (url === "/miniflare") response.end(JSON.stringify(listing));
    else if (url === "/miniflare.tgz") response.end(readFileSync(join(folder, url)));
    else response.writeHead(404).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return {
    npm_config_registry: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    npm_config_noproxy: "127.0.0.1",
    npm_config_cache: join(folder, "cache"),
    npm_config_audit: "false",
    npm_config_update_notifier: "false",
  };
}
