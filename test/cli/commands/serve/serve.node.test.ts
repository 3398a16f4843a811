import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { integrationRows } from "../../../support/deep.ts";
import { orchardDump, writeOrchard } from "../../../support/orchard.ts";
import { eventually, ROOT, run, temporaryFolder } from "../../support.ts";

integrationRows(1, ["SIGTERM", "SIGKILL"])(
  "the oracle starts from any folder, and ends on %s",
  async (signal) => {
    const cwd = temporaryFolder();
    writeOrchard(join(cwd, "orchard"));
    const serving = spawn(
      process.execPath,
      [join(ROOT, "src/cli/start.js"), "serve", "--port", "0", "--lab", "./orchard"],
      {
        cwd,
        stdio: ["ignore", "pipe", "pipe"],
      },
    );
    onTestFinished(() => void serving.kill("SIGKILL"));
    let stderr = "";
    serving.stderr.on("data", (chunk: Buffer) => {
      stderr += chunk;
    });
    const ended = once(serving, "close");
    const printed = await Promise.race([
      once(serving.stdout, "data").then(([chunk]) => String(chunk)),
      ended.then(() => stderr),
    ]);
    const [, url] = /^the oracle answers at (http:\/\/127\.0\.0\.1:\d+)\n$/.exec(printed) ?? [
      printed,
    ];
    expect(url, printed).toBeDefined();
    const response = await fetch(`${url}/healthz`);
    expect(response.status).toBe(200);
    // The web UI is served too, although its files are in the checkout.
    const page = await fetch(`${url}/`, { headers: { Accept: "text/html" } });
    expect(await page.text()).toContain("<!doctype html>");
    const right = `${url}/v1/labs/orchard/expected?scenario=spring&format=dump`;
    expect(Buffer.from(await (await fetch(right)).arrayBuffer())).toEqual(orchardDump(7, 40, 12));
    const refused = await run("curl", ["-s", "--noproxy", "*", "-H", "Host: other.test", right]);
    expect(refused.stdout).toContain("--host");
    for (const path of [
      "/openapi.json",
      "/v1/labs/zab/trace/schema",
      "/index.html",
      "/v1/labs/orchard",
      "/nowhere",
    ]) {
      const [get, head] = await Promise.all(
        ["GET", "HEAD"].map((method) => fetch(url + path, { method })),
      );
      await get.bytes();
      expect(head.status, path).toBe(get.status);
    }
    serving.kill(signal);
    await ended;
    // After SIGKILL, a separate process stops the server, so this may take a moment.
    await eventually(() => expect(fetch(`${url}/healthz`)).rejects.toThrow());
  },
);
