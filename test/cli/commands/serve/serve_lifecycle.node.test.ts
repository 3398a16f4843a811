import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { writeOrchard } from "../../../support/orchard.ts";
import { beginUpload, controlWorkerd, openIdleConnection } from "../../running_oracle.ts";
import { eventually, expectEnded, ROOT, temporaryFolder } from "../../support.ts";

/** Tests how `assay serve` stops, and what it does when workerd crashes. */

async function startServer() {
  const cwd = temporaryFolder();
  writeOrchard(join(cwd, "orchard"));
  const workerd = controlWorkerd();
  const args = ["serve", "--host", "127.0.0.1", "--port", "0", "--lab", "./orchard"];
  const server = spawn(process.execPath, [join(ROOT, "src/cli/start.js"), ...args], {
    cwd,
    env: { ...process.env, ...workerd.env },
    // Give it its own process group, for signals that also reach workerd.
    detached: true,
  });
  onTestFinished(() => void server.kill("SIGKILL"));
  const lines: string[] = [];
  server.stdout.on("data", (chunk) => lines.push(...String(chunk).trimEnd().split("\n")));
  const ended = Promise.all([once(server, "close"), text(server.stderr)]).then(
    ([[code], stderr]) => ({ code, messages: stderr.trimEnd().split("\n").slice(1) }),
  );
  const failure = await Promise.race([once(server.stdout, "data").then(() => null), ended]);
  expect(failure).toBeNull();
  const [url] = /http:.*/.exec(lines[0]);
  return { server, workerd, url, lines, ended };
}

test.each([
  ["the server", 1],
  ["its process group", -1],
])("after SIGTERM to %s, a running request finishes and is logged", async (_, sign) => {
  const { server, url, lines, ended } = await startServer();
  const idle = await openIdleConnection(url);
  const finish = await beginUpload(`${url}/v1/labs/orchard/verify?scenario=spring`);
  process.kill(sign * server.pid, "SIGTERM");
  await idle.closed;
  server.kill("SIGTERM");
  expect(await finish()).toMatchObject({ verdict: "mismatch", lab: "orchard" });
  expect(await ended).toEqual({ code: 0, messages: [] });
  expect(JSON.parse(lines.at(-1))).toMatchObject({
    lab: "orchard",
    verdict: "mismatch",
    milliseconds: expect.any(Number),
  });
});

test("a stalled request doesn't keep the server running", { tags: "deep" }, async () => {
  const { server, workerd, url, ended } = await startServer();
  const finish = await beginUpload(`${url}/v1/labs/zab/verify?scenario=A`);
  server.kill("SIGTERM");
  expect(await ended).toEqual({
    code: 0,
    messages: ["warning: closing the connections that are still open after 8 s"],
  });
  await expect(finish()).rejects.toThrow();
  await expectEnded(workerd.pid());
});

test("Ctrl-C doesn't wait for a running request", async () => {
  const { server, url, ended } = await startServer();
  const finish = await beginUpload(`${url}/v1/labs/zab/verify?scenario=A`);
  process.kill(-server.pid, "SIGINT");
  expect(await ended).toEqual({ code: 130, messages: [] });
  await expect(finish()).rejects.toThrow();
});

test.each([
  ["SIGTERM", 0],
  ["SIGKILL", null],
])("each crash is logged, and the new workerd ends after %s", async (signal, code) => {
  const { server, workerd, url, ended } = await startServer();
  for (const crash of ["SIGKILL", "SIGTERM"]) {
    const pid = workerd.pid();
    process.kill(pid, crash);
    await expectEnded(pid);
    await eventually(async () => expect((await fetch(`${url}/healthz`)).status).toBe(200));
  }
  server.kill(signal);
  expect(await ended).toEqual({
    code,
    messages: [
      expect.stringMatching(
        /^warning: workerd was killed by SIGKILL at \d{4}-\S+Z; restarting it$/,
      ),
      expect.stringContaining("workerd exited with code 0 at "),
    ],
  });
  await expectEnded(workerd.pid());
});

test("the server exits with 2 if workerd can't be restarted", async () => {
  const { workerd, ended } = await startServer();
  workerd.failNextStart("out of memory");
  process.kill(workerd.pid(), "SIGKILL");
  const { code, messages } = await ended;
  expect([code, messages.join("\n")]).toEqual([
    2,
    expect.stringMatching(/^assay serve: workerd could not be restarted: .*out of memory$/ms),
  ]);
});
