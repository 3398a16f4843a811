import { chmodSync, existsSync, mkdirSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT, readFolder, run, temporaryFolder, write } from "../support.ts";
import { copyOfCheckout } from "./checkout_copy.ts";

/** Tests a clone that is part of a larger project, whose configuration files our tools could find. */

const OUTER_FILES = {
  "package.json": '{"name":"shop","private":true,"workspaces":["tools/**"]}',
  ".npmrc": "engine-strict=true\n",
  "node_modules/kept/package.json": '{"name":"kept","version":"1.0.0"}',
  "pnpm-workspace.yaml": "packages: [tools/*]\n",
  "postcss.config.cjs": 'require("fs").writeFileSync(__dirname + "/loaded", ""); throw "loaded";',
  "wrangler.jsonc": '{"name":"shop","main":"shop.js","compatibility_date":"2025-01-01"}',
  "shop.js": "export default { fetch: () => new Response() };",
  "Cargo.toml": "[workspace]\nmembers = []\n",
};

test("a clone builds its own Worker and port, and changes nothing around it", {
  tags: "deep",
}, async () => {
  const outer = temporaryFolder();
  for (const folder of ["tools", "node_modules/kept", ".cargo"])
    mkdirSync(join(outer, folder), { recursive: true });
  for (const [name, text] of Object.entries(OUTER_FILES)) write(outer, name, text);
  const host = /^host: (.*)/m.exec((await run("rustc", ["-vV"])).stdout)[1];
  write(outer, ".cargo/config.toml", `[build]\ntarget = "${host}"\n`);
  const before = readFolder(outer);
  const cwd = copyOfCheckout(join(outer, "tools/assay"));

  const succeed = async (command: string, ...args: string[]) => {
    const { code, stdout, stderr } = await run(command, args, { cwd });
    expect(code, stdout + stderr).toBe(0);
  };
  await succeed("npm", "run", "deploy", "--", "--dry-run", "--outdir", "build/deployed");
  expect(existsSync(join(cwd, "build/deployed/worker.js"))).toBe(true);
  await succeed("npm", "test", "--", "--project", "core", "test/base/hash_text.test.ts");
  const buildRust = `const { PORTS: [rust], build } = await import("./scripts/exam/ports.ts");
    const failure = await build(rust, rust.quick);
    if (failure !== null) throw new Error(failure);`;
  await succeed("node_modules/.bin/node", "--input-type=module", "-e", buildRust);

  rmSync(cwd, { recursive: true });
  expect(readFolder(outer)).toEqual(before);
});

test.each([
  [[], "", "--config wrangler.toml deploy"],
  [[], "wrangler.jsonc", "--config wrangler.jsonc deploy"],
  [["-c", "mine.toml"], "", "deploy -c mine.toml"],
  [["--config=mine.toml"], "wrangler.json", "deploy --config=mine.toml"],
])("with the options %j and the file %j, wrangler gets %s", async (options, file, expected) => {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, "scripts/support"), { recursive: true });
  write(cwd, "scripts/support/setup.sh", "PATH=$PWD:$PATH");
  chmodSync(write(cwd, "wrangler", '#!/bin/sh\necho "$@"'), 0o755);
  symlinkSync(join(ROOT, "wrangler.toml"), join(cwd, "wrangler.toml"));
  if (file !== "") write(cwd, file, "{}");
  const script = join(ROOT, "scripts/support/wrangler.sh");
  const { stdout } = await run("bash", [script, "deploy", ...options], { cwd });
  expect(stdout).toBe(`${expected}\n`);
});

test.each([
  [{ no_proxy: "", NO_PROXY: "" }, "127.0.0.1,localhost,::1"],
  [{ no_proxy: "", NO_PROXY: "example.test" }, "127.0.0.1,localhost,::1,example.test"],
  [{ no_proxy: "*" }, "*"],
])(
  "scripts bypass a proxy for loopback, and drop the job's settings, given %j",
  async (env, list) => {
    const words = [
      "scripts/support/run.sh",
      "sh",
      "-c",
      'echo "$no_proxy $NO_PROXY $SUITE$CDPATH"',
    ];
    const { stdout } = await run("bash", words, {
      cwd: ROOT,
      env: { ...env, SUITE: "auto", CDPATH: "/" },
    });
    expect(stdout).toBe(`${list} ${list} \n`);
  },
);
