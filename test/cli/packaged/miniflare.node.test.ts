import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, dirname, join } from "node:path";
import { beforeAll, expect, inject, onTestFinished, test } from "vitest";
import packageJson from "../../../package.json" with { type: "json" };
import { PATH_WITH_NODE } from "../../../scripts/examples/installation.ts";
import { install } from "../../../scripts/package/packed.ts";
import { openPage, startBrowser } from "../../../scripts/support/browser.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { writeOrchard } from "../../support/orchard.ts";
import { controlWorkerd } from "../running_oracle.ts";
import {
  eventually,
  expectEnded,
  HASH_OF_A,
  isRunning,
  published,
  ROOT,
  run,
  temporaryFolder,
  write,
} from "../support.ts";
import { serveMiniflareRegistry } from "./fake_registry.ts";

/**
 * Tests `assay/miniflare` and the examples of docs/local.md, in a project that has installed the
 * tarball.
 */

const PAGE = readFileSync(join(ROOT, "docs/local.md"), "utf8");
const exampleWith = (text: string) =>
  [...PAGE.matchAll(/^```\w+\n(.*?)^```$/gms)].find(([, code]) => code.includes(text))[1];

let project = "";
let withoutMiniflare = "";

beforeAll(() => {
  project = install(inject("tarball"), temporaryFolder());
  withoutMiniflare = install(inject("tarball"), temporaryFolder());
  for (const name of ["miniflare", "vitest"])
    symlinkSync(join(ROOT, "node_modules", name), join(project, "node_modules", name));
});

const node = (args: string[], cwd = project) => run(process.execPath, args, { cwd });

/** Runs a module with spawnSync, because `run` would hide a leaked workerd by killing it. */
function runModule(body: string, cwd = project) {
  const file = write(cwd, "main.mjs", `import { serve } from "assay/miniflare";\n${body}`);
  const {
    status: code,
    stdout,
    stderr,
  } = spawnSync(process.execPath, [file], { cwd, encoding: "utf8" });
  return { code, stdout, stderr };
}

const expectStopped = (url: string) => eventually(() => expect(fetch(url)).rejects.toThrow());

/**
 * A folder that stands in for a clone. It links to this checkout, so the package is not built
 * again.
 */
function linkedClone(): string {
  const clone = join(temporaryFolder(), "clone");
  mkdirSync(clone);
  for (const name of ["package.json", "package-lock.json", "scripts", "node_modules"])
    symlinkSync(join(ROOT, name), join(clone, name));
  return clone;
}

async function expectWrongDumpToFail(args: string[], cwd: string): Promise<void> {
  write(cwd, "dump.bin", simulate(published("A")).with(0x1d, 4));
  const { code, stdout, stderr } = await node(args, cwd);
  expect(code).toBe(1);
  expect(stdout + stderr).toContain("nodes[0].last_zxid.counter is 4, expected 5");
}

test("the pasted commands lead from a clone to the example for node:test, which fails only a wrong dump", async () => {
  const cwd = linkedClone();
  const env = { ...(await serveMiniflareRegistry()), PATH: PATH_WITH_NODE };
  const script = exampleWith("npm run tarball") + exampleWith("npm init");
  const pasted = await run("sh", ["-ec", script], { cwd, env });
  expect(pasted.code, pasted.stdout + pasted.stderr).toBe(0);
  expect(pasted.stdout).toMatch(/ pass 1$/m);
  const created = join(cwd, "../first-test");
  expect(readFileSync(join(created, "oracle.test.mjs"), "utf8")).toBe(exampleWith("node:test"));
  await expectWrongDumpToFail(["--test"], created);
});

test("the example for vitest fails only a wrong dump", { tags: "deep" }, async () => {
  const args = [join(ROOT, "node_modules/vitest/vitest.mjs"), "run"];
  write(project, "dump.test.mjs", exampleWith('from "vitest"'));
  write(project, "dump.bin", simulate(published("A")));
  expect(await node(args)).toMatchObject({ code: 0 });
  await expectWrongDumpToFail(args, project);
});

test.each(["node:test", "vitest"])(
  "the example for %s says why a request is refused",
  { tags: "deep" },
  async (runner) => {
    const args = runner === "vitest" ? [join(ROOT, "node_modules/vitest/vitest.mjs"), "run"] : [];
    write(project, "dump.test.mjs", exampleWith(`from "${runner}"`).replace("=A", "=Q77"));
    write(project, "dump.bin", "");
    const { stdout, stderr } = await node([...args, "dump.test.mjs"]);
    expect(stdout + stderr).toMatch(/AssertionError.*Q77/);
  },
);

test("the shell example gets the oracle's URL, then stops the oracle", async () => {
  const script = `${exampleWith("assay serve --port 0")}echo " $ORACLE $server"`;
  const bin = join(project, "node_modules/.bin");
  const env = { PATH: [bin, dirname(process.execPath), process.env.PATH].join(delimiter) };
  const { status, stdout } = spawnSync("sh", ["-c", script], {
    cwd: project,
    env,
    encoding: "utf8",
  });
  const [hash, url, pid] = stdout.trim().split(" ");
  expect([status, hash]).toEqual([0, HASH_OF_A]);
  await expectEnded(Number(pid));
  await expectStopped(url);
});

test("several oracles run at once, print nothing, and leave signals to the caller", {
  tags: "deep",
}, () => {
  writeOrchard(join(project, "orchard"));
  const { code, stdout, stderr } = runModule(`
    await using plain = await serve();
    const [own, other] = await Promise.all([serve({ labs: ["orchard"] }), serve()]);
    process.chdir("/");
    const statusIn = async ({ url }) => (await fetch(url + "/v1/labs/orchard")).status;
    const statuses = await Promise.all([plain, own, other].map(statusIn));
    const listeners = ["SIGINT", "SIGTERM", "SIGHUP"].map((name) => process.listenerCount(name));
    const port = Number(new URL(plain.url).port);
    const taken = await serve({ port }).catch(({ message }) => message.includes(":" + port));
    await Promise.all([own.stop(), own.stop(), other.stop()]);
    console.log(JSON.stringify({ statuses, listeners, taken }));`);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(JSON.parse(stdout)).toEqual({
    statuses: [404, 200, 404],
    listeners: [0, 0, 0],
    taken: true,
  });
});

test.each(["process.exit()", "process.kill(process.pid, 'SIGKILL')"])(
  "an oracle ends with its process after %s, but the process's other children don't",
  async (end) => {
    const { stdout } = runModule(`
      import { spawn } from "node:child_process";
      const children = [];
      const start = () => children.push(spawn("sleep", ["60"], { stdio: "ignore" }).pid);
      const timer = setInterval(start, 100);
      const { url } = await serve();
      clearInterval(timer);
      console.log(url, ...children);
      ${end};`);
    const [url, ...children] = stdout.trim().split(" ");
    await expectStopped(url);
    expect(children.filter((pid) => !isRunning(Number(pid)))).toEqual([]);
    for (const pid of children) process.kill(Number(pid));
  },
);

test("a workerd that replaces a crashed one ends with the process too", {
  tags: "deep",
}, async () => {
  const workerd = controlWorkerd();
  const { stdout } = runModule(`
    import { readFileSync } from "node:fs";
    import { setTimeout } from "node:timers/promises";
    Object.assign(process.env, ${JSON.stringify(workerd.env)});
    const { url } = await serve();
    const pid = Number(readFileSync(${JSON.stringify(workerd.pidFile)}));
    process.kill(pid, "SIGKILL");
    while (!(await fetch(url + "/healthz").catch(() => null))) await setTimeout(50);
    console.log(pid);
    process.kill(process.pid, "SIGKILL");`);
  expect(stdout).toMatch(/^\d+\n$/);
  expect(workerd.pid()).not.toBe(Number(stdout));
  await expectEnded(workerd.pid());
});

test("wrong options, and a missing Miniflare, are named", () => {
  const { stdout } = runModule(
    `const wrong = [8787, { lab: "x" }, { port: "80" }, { labs: "x" }, { labs: ["zab"] }, {}];
    for (const options of wrong) await serve(options).catch(({ message }) => console.log(message));`,
    withoutMiniflare,
  );
  expect(stdout.trimEnd().split("\n")).toEqual([
    "serve: expected options, such as { port: 8787 }",
    "serve: unknown option lab; expected port or labs",
    'serve: port is "80"; expected a number from 0 to 65535',
    "serve: labs must be an array of folders",
    `serve: "zab" in labs isn't a folder`,
    expect.stringContaining(`npm install miniflare@${packageJson.devDependencies.miniflare}`),
  ]);
});

test.each([
  ["20.20.2", "the oracle needs Node 22.19 or later; this is Node 20.20.2"],
  ["22.9.0", "the oracle needs Node 22.19 or later; this is Node 22.9.0"],
  ["22.19.0", "the Workers runtime is not installed"],
])("if Miniflare doesn't load on Node %s, serve says: %s", async (version, message) => {
  const pretend = `Object.defineProperty(process.versions, "node", { value: "${version}" });`;
  const body = `${pretend} await serve().catch(({ message }) => console.log(message));`;
  expect(runModule(body, withoutMiniflare).stdout).toContain(message);
  const preload = ["--import", `data:text/javascript,${encodeURIComponent(pretend)}`];
  const args = [...preload, "node_modules/assay/dist/assay.js", "serve", "--port", "0"];
  expect(await node(args, withoutMiniflare)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`assay serve: ${message}`),
  });
});

test("its types need no other package, and fetch takes a dump of the library", async () => {
  const lines = [
    'import { serve } from "assay/miniflare";',
    'await using oracle = await serve({ port: 0, labs: ["orchard"] });',
    "export const wrong: number = oracle.url;",
    'import { expected } from "assay";',
    'const { dump } = await expected({ lab: "zab", scenario: "A" });',
    'await fetch(oracle.url, { method: "POST", body: dump });',
  ];
  const { stdout } = await node([
    join(ROOT, "node_modules/typescript/bin/tsc"),
    ...["--ignoreConfig", "--noEmit", "--strict", "--types", "", "--lib", "es2024,dom"],
    ...["--target", "es2024", "--module", "nodenext"],
    write(project, "types.mts", lines.join("\n")),
  ]);
  expect(stdout.match(/^\S.*error/gm)).toEqual(["types.mts(3,14): error"]);
});

test("the installed oracle's manual can be searched in a browser", async () => {
  const { serve } = createRequire(join(project, "main.js"))("assay/miniflare");
  const oracle = await serve();
  onTestFinished(oracle.stop);
  const browser = await startBrowser();
  onTestFinished(browser.close);
  const { page, complaints, elsewhere } = await openPage(browser, `${oracle.url}/docs`);
  await page.getByRole("combobox").fill("--known-failing");
  await page.getByRole("option", { name: /^Known failures/ }).click();
  await page.waitForURL(`${oracle.url}/docs/ci#known-failures`);
  expect({ complaints, elsewhere }).toEqual({ complaints: [], elsewhere: [] });
});
