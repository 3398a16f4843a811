import { spawnSync } from "node:child_process";
import { readFileSync, symlinkSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { beforeAll, expect, inject, test } from "vitest";
import packageJson from "../../../package.json" with { type: "json" };
import { install } from "../../../scripts/package/packed.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { writeOrchard } from "../../support/orchard.ts";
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

/** Tests `assay/miniflare` and the examples of docs/local.md, in a project that has installed the tarball. */

const PAGE = readFileSync(join(ROOT, "docs/local.md"), "utf8");
const exampleWith = (text: string) =>
  [...PAGE.matchAll(/^```\w+\n(.*?)^```$/gms)].find(([, code]) => code.includes(text))[1];

let project = "";

beforeAll(() => {
  project = install(inject("tarball"), temporaryFolder());
  for (const name of ["miniflare", "vitest"])
    symlinkSync(join(ROOT, "node_modules", name), join(project, "node_modules", name));
});

const node = (args: string[], cwd = project) => run(process.execPath, args, { cwd });

/** Starts Node directly, because `run` would end a workerd that is left behind. */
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

test.each([
  ["node:test", ["--test"]],
  ["vitest", [join(ROOT, "node_modules/vitest/vitest.mjs"), "run"]],
])("the example for %s passes a correct dump, and fails a wrong one", async (runner, args) => {
  write(project, "dump.test.mjs", exampleWith(`from "${runner}"`));
  const dump = simulate(published("A"));
  write(project, "dump.bin", dump);
  expect(await node(args)).toMatchObject({ code: 0 });
  write(project, "dump.bin", dump.with(0x1d, 4));
  const { code, stdout, stderr } = await node(args);
  expect(code).toBe(1);
  expect(stdout + stderr).toContain("nodes[0].last_zxid.counter is 4, expected 5");
});

test("the lines of shell learn the oracle's URL, and stop it", async () => {
  const script = `${exampleWith("assay serve --port 0")}echo " $ORACLE $server"`;
  const env = { PATH: [dirname(process.execPath), process.env.PATH].join(delimiter) };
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

test("several oracles run at once, print nothing, and leave signals to the caller", () => {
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

test("wrong options, and a missing Miniflare, are named", () => {
  const { stdout } = runModule(
    `const wrong = [8787, { lab: "x" }, { port: "80" }, { labs: "x" }, { labs: ["zab"] }, {}];
    for (const options of wrong) await serve(options).catch(({ message }) => console.log(message));`,
    install(inject("tarball"), temporaryFolder()),
  );
  expect(stdout.trimEnd().split("\n")).toEqual([
    "serve: expected options, such as { port: 8787 }",
    "serve: unknown option lab; expected port or labs",
    'serve: port is "80"; expected a number from 0 to 65535',
    "serve: labs is no array; expected an array of folders",
    'serve: labs has "zab", which is no folder',
    expect.stringContaining(`npm install miniflare@${packageJson.devDependencies.miniflare}`),
  ]);
});

test("its types need no other package", async () => {
  const lines = [
    'import { serve } from "assay/miniflare";',
    'await using oracle = await serve({ port: 0, labs: ["orchard"] });',
    "export const wrong: number = oracle.url;",
  ];
  const { stdout } = await node([
    join(ROOT, "node_modules/typescript/bin/tsc"),
    ...["--ignoreConfig", "--noEmit", "--strict", "--types", "", "--lib", "es2024"],
    ...["--target", "es2024", "--module", "nodenext"],
    write(project, "types.mts", lines.join("\n")),
  ]);
  expect(stdout.match(/^\S.*error/gm)).toEqual(["types.mts(3,14): error"]);
});
