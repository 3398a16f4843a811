import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { request } from "node:http";
import { createRequire } from "node:module";
import { connect } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { temporaryFolder, write } from "./support.ts";

/** Helps to stop or crash a real oracle at a known moment. */

/** Returns an environment in which Miniflare starts workerd through a script that tests control. */
export function controlWorkerd() {
  const folder = temporaryFolder();
  const { default: binary } = createRequire(import.meta.url)("workerd");
  const body = `#!/bin/sh
if [ -e '${folder}/failure' ]; then cat >/dev/null; cat '${folder}/failure' >&2; exit 1; fi
echo $$ >'${folder}/pid'
exec '${binary}' "$@"
`;
  const file = write(folder, "runtime", body);
  chmodSync(file, 0o755);
  return {
    env: { MINIFLARE_WORKERD_PATH: file },
    pidFile: join(folder, "pid"),
    pid: () => Number(readFileSync(join(folder, "pid"), "utf8")),
    failNextStart: (message: string) => write(folder, "failure", message),
  };
}

/** Opens a keep-alive connection, which workerd closes as soon as it begins to shut down. */
export async function openIdleConnection(url: string): Promise<{ closed: Promise<unknown> }> {
  const { hostname, port } = new URL(url);
  const socket = connect(Number(port), hostname);
  socket.write("HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n");
  await once(socket, "data");
  return { closed: once(socket, "close") };
}

/** Posts half of a wrong dump. Returns a function that sends the rest, and reads the report. */
export async function beginUpload(url: string): Promise<() => Promise<unknown>> {
  const upload = request(url, { method: "POST", headers: { "Content-Length": 2 }, agent: false });
  const report = once(upload, "response").then(([response]) => json(response));
  // The caller sees any failure when it finishes the upload.
  report.catch(() => undefined);
  await new Promise((resolve) => upload.write("x", resolve));
  // Once the oracle has responded on a later connection, it has accepted this one.
  await (await fetch(new URL("/healthz", url))).text();
  return () => {
    upload.end("y");
    return report;
  };
}
