import { execFileSync } from "node:child_process";
import { chmodSync, mkdirSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll } from "vitest";
import { BIN_COMMAND, temporaryFolder, write } from "../support.ts";

/**
 * Makes every npm reject URL installs by default, as version 12 does. Also disables git, so that a
 * path mistaken for a repository name fails immediately.
 */
export const STRICT_NPM = { npm_config_allow_remote: "none", npm_config_git: "false" };

/** Writes a tarball like that of `npm pack`. Its `assay` runs the command line of this checkout. */
export function writePackage(file: string): void {
  const folder = temporaryFolder();
  const root = join(folder, "package");
  mkdirSync(root);
  const bin = { assay: "assay.sh" };
  write(root, "package.json", JSON.stringify({ name: "assay", version: "0.0.0", bin }));
  chmodSync(write(root, "assay.sh", `#!/bin/sh\nexec ${BIN_COMMAND} "$@"\n`), 0o755);
  execFileSync("tar", ["-czf", file, "-C", folder, "package"]);
}

const servers: Server[] = [];
afterAll(() => {
  for (const server of servers) server.close();
});

/** Serves a file until the tests of this test file have ended. Returns its URL. */
export async function serveFile(content: Uint8Array): Promise<string> {
  const server = createServer((_, response) => response.end(content));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  servers.push(server);
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/assay.tgz`;
}
