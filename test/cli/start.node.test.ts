import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { isRunning, ROOT, run, script, temporaryFolder, write } from "./support.ts";

/** A free port of 127.0.0.1. Throws if `port` is given and in use. */
async function freePort(port = 0): Promise<number> {
  const server = createServer();
  const listening = once(server, "listening");
  server.listen(port, "127.0.0.1");
  await listening;
  const address = server.address();
  server.close();
  await once(server, "close");
  return typeof address === "object" && address !== null ? address.port : 0;
}

function descendants(pid: number): number[] {
  const rows = execFileSync("ps", ["-eo", "pid=,ppid="], { encoding: "utf8" })
    .trim()
    .split("\n")
    .map((row) => row.trim().split(/\s+/).map(Number));
  const family = [pid];
  for (const parent of family) {
    for (const [child = 0, of] of rows) if (of === parent) family.push(child);
  }
  return family.slice(1);
}

async function until(holds: () => Promise<boolean> | boolean, seconds: number): Promise<boolean> {
  for (const end = Date.now() + seconds * 1000; Date.now() < end; await wait(100)) {
    if (await holds()) return true;
  }
  return false;
}

// serve.node.test.ts covers killing the oracle directly.
test("npm start leaves no process behind when it is killed", {
  tags: "deep",
}, async () => {
  const port = await freePort();
  const npm = spawn("npm", ["start", "--", "--port", String(port)], {
    cwd: ROOT,
    stdio: "ignore",
    detached: true,
  });
  onTestFinished(() => {
    try {
      process.kill(-(npm.pid as number), "SIGKILL");
    } catch {
      // The process group has already exited.
    }
  });
  const answers = async () =>
    (await fetch(`http://127.0.0.1:${port}/healthz`).catch(() => null))?.status === 200;
  expect(await until(answers, 60)).toBe(true);
  const started = descendants(npm.pid as number);
  expect(started.length).toBeGreaterThan(1);
  npm.kill("SIGTERM");
  expect(await until(() => !started.some(isRunning), 10)).toBe(true);
  expect(await freePort(port)).toBe(port);
});

test.each(["18.20.2", "20.11.1", "21.6.2"])(
  "assay says that Node %s is too old",
  async (version) => {
    const older = `Object.defineProperty(process, "versions", { value: { node: "${version}" } })`;
    const preload = `data:text/javascript,${encodeURIComponent(older)}`;
    const args = ["--import", preload, `${ROOT}/src/cli/start.js`, "--version"];
    const stderr = `assay needs Node 22 or later; this is Node ${version}\n`;
    expect(await run(process.execPath, args)).toEqual({ code: 2, stdout: "", stderr });
  },
);

test("a program under exam gets the caller's PATH", { tags: "deep" }, async () => {
  const folder = temporaryFolder();
  write(folder, "cases.tsv", "\tone\n");
  const words = [
    "record",
    "--lab",
    folder,
    "--program",
    script(folder, "path.sh", 'printf %s "$PATH"'),
  ];
  // Put a dummy `node` on the PATH, or Assay would add the real one.
  chmodSync(write(folder, "node", ""), 0o755);
  const PATH = `${folder}:/usr/bin:/bin`;
  expect(await run(join(ROOT, "bin/assay"), words, { env: { PATH } })).toMatchObject({ code: 0 });
  expect(readFileSync(join(folder, "golden/one.bin"), "utf8")).toBe(PATH);
});
