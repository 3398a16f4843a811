import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";

/** Runs the curl command that the manual recommends for an oracle behind a login. */

const PAGE = join(import.meta.dirname, "../docs/reference/deployment.md");
const DOCUMENTED_ORIGIN = "https://assay.SUBDOMAIN.workers.dev";

/**
 * Starts a mock oracle that responds with `status`. Like a real one, its login page returns 200.
 */
async function startMock(status: number): Promise<{ origin: string; requests: unknown[] }> {
  const requests: unknown[] = [];
  const server = createServer(async (request, response) => {
    const { url, headers } = request;
    requests.push({ url, clientId: headers["cf-access-client-id"], body: await text(request) });
    if (status === 302) response.setHeader("location", "/login");
    response.writeHead(url === "/login" ? 200 : status).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return { origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests };
}

/** Runs the documented command against `origin`, and returns its exit code. */
async function runDocumentedCommand(origin: string): Promise<number> {
  const [, command = ""] = /^```sh\n(curl [^`]*)^```$/m.exec(readFileSync(PAGE, "utf8")) ?? [];
  // Fail on any other URL: it wouldn't be replaced below, so curl would use the real network.
  expect(command.match(/https?:\/\/[^/]+/g)).toEqual([DOCUMENTED_ORIGIN]);

  const folder = mkdtempSync(join(tmpdir(), "assay-login-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "headers.txt"), "CF-Access-Client-Id: example\n");
  writeFileSync(join(folder, "dump.bin"), "dump");
  const shell = spawn("sh", ["-c", command.replace(DOCUMENTED_ORIGIN, origin)], {
    cwd: folder,
    env: { ...process.env, no_proxy: "127.0.0.1" },
    stdio: "ignore",
  });
  const [exitCode] = await once(shell, "exit");
  return exitCode;
}

test.each([
  { outcome: "a login redirect", status: 302, exitCode: 47 },
  { outcome: "a mismatch", status: 422, exitCode: 22 },
  { outcome: "a match", status: 200, exitCode: 0 },
])("the documented curl command exits with $exitCode on $outcome", async ({ status, exitCode }) => {
  const { origin, requests } = await startMock(status);
  expect(await runDocumentedCommand(origin)).toBe(exitCode);
  expect(requests).toEqual([
    { url: "/v1/labs/zab/verify?scenario=A&format=text", clientId: "example", body: "dump" },
  ]);
});
