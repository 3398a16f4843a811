import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import {
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import { exampleOf, LIBRARY_PAGE } from "../../../scripts/docs/library_example.ts";
import { install } from "../../../scripts/package/packed.ts";
import { LABS } from "../../../src/labs/index.ts";
import { ENGINE_VERSION } from "../../../src/labs/version.ts";
import { testRows } from "../../support/deep.ts";
import { beginUpload, openIdleConnection } from "../running_oracle.ts";
import { type CommandResult, ROOT, run, temporaryFolder, write } from "../support.ts";

/** Tests the tarball as a user installs it, without this repository. */

/** Catches files that were packed by accident. Raise it if the product grows. */
const MAX_TARBALL_BYTES = 6_800_000;

const packageJson = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
let tarball = "";
let folder = "";
/** The commands' working directory, outside the installation. */
let elsewhere = "";

beforeAll(() => {
  tarball = inject("tarball");
  folder = install(tarball, temporaryFolder());
  elsewhere = temporaryFolder();
});

/** Runs the installed command by its path. `assay` is on the PATH for the programs under exam. */
function assay(args: readonly string[], stdin: string | Uint8Array = ""): Promise<CommandResult> {
  const bin = join(folder, "node_modules/.bin");
  const env = { PATH: [bin, dirname(process.execPath), "/usr/bin", "/bin"].join(delimiter) };
  return run(join(bin, "assay"), args, { cwd: elsewhere, env, stdin });
}

describe("the tarball", () => {
  test("is small, and has no sources", () => {
    expect(statSync(tarball).size).toBeLessThan(MAX_TARBALL_BYTES);
    const root = join(folder, "node_modules/assay");
    for (const file of [
      "LICENSE",
      "README.md",
      "docs/reference/library.md",
      "dist/assay.js",
      "dist/library.d.ts",
      "dist/worker/worker.js",
      "dist/web/index.html",
      "dist/web/.assetsignore",
      "dist/web/_redirects",
      "dist/web/causes/zab/A.txt",
    ]) {
      expect(existsSync(join(root, file)), file).toBe(true);
    }
    expect(readdirSync(root)).not.toContain("src");
    const maps = readdirSync(root, { recursive: true }).filter((path) =>
      /\.map$/.test(String(path)),
    );
    expect(maps).toEqual([]);
  });

  test.each([
    ["dist", "js-yaml"],
    ["dist/worker", "hono"],
    ["dist/worker", "@modelcontextprotocol/server"],
    ["dist/worker", "@cfworker/json-schema"],
    ["dist/web", "minisearch"],
    ["dist/web", "preact"],
    ["dist/web", "protobufjs"],
  ])("has in %s the licence of %s", (bundle, library) => {
    const notices = readFileSync(join(folder, "node_modules/assay", bundle, "LICENSES.md"), "utf8");
    expect(notices).toContain(`\n## ${library} - `);
  });

  test("has every file that its pages link to", () => {
    const root = join(folder, "node_modules/assay");
    const pages = globSync("**/*.md", { cwd: root });
    const broken = pages.flatMap((page) => {
      const text = readFileSync(join(root, page), "utf8").replace(/^```[\s\S]*?^```$/gm, "");
      const links = [...text.matchAll(/\]\((?!https?:)([^)#\s]+)/g)].map(([, path = ""]) => path);
      return links
        .filter((path) => !existsSync(join(root, dirname(page), path)))
        .map((path) => `${page}: ${path}`);
    });
    expect(pages).toContain("docs/files.md");
    expect(broken).toEqual([]);
  });

  test("can be loaded with require", async () => {
    const script =
      'require("assay").expected({ lab: "zab", scenario: "A" }).then((result) => console.log(result.provenance))';
    const { code, stdout } = await run(process.execPath, ["-e", script], { cwd: folder });
    expect({ code, stdout }).toEqual({ code: 0, stdout: "published\n" });
  });

  test("has no dependencies", () => {
    expect(
      readdirSync(join(folder, "node_modules")).filter((name) => !name.startsWith(".")),
    ).toEqual(["assay"]);
    expect(packageJson.dependencies).toBeUndefined();
  });

  test("accepts the stable runtimes that know the Worker's compatibility date", () => {
    const [, major, oldest] =
      /^\^(\d+)\.(\d{8})\./.exec(packageJson.peerDependencies.miniflare) ?? [];
    expect(packageJson.devDependencies.miniflare).toMatch(new RegExp(`^${major}\\.\\d+\\.\\d+$`));
    const settings = join(folder, "node_modules/assay/dist/worker/settings.json");
    const { compatibilityDate } = JSON.parse(readFileSync(settings, "utf8"));
    expect(Number(compatibilityDate.replaceAll("-", ""))).toBeLessThanOrEqual(Number(oldest));
  });
});

describe("the installed command line", () => {
  test("runs by npx, with this version", async () => {
    const { code, stdout } = await run("npx", ["--offline", "assay", "--version"], { cwd: folder });
    expect({ code, stdout }).toEqual({ code: 0, stdout: `${ENGINE_VERSION}\n` });
  });

  test("exports a lab with its tests", { tags: "deep" }, async () => {
    expect((await assay(["export", "--lab=kv", "--test=go,rust,cpp", "store"])).code).toBe(0);
    expect(globSync("store/assay_test.*", { cwd: elsewhere })).toHaveLength(3);
  });

  test("has every lab of the registry", async () => {
    const { stdout } = await assay(["labs"]);
    const ids = [...stdout.matchAll(/^(\w+) {2}/gm)].map(([, id]) => id);
    expect(ids).toEqual(LABS.map(({ id }) => id));
  });

  testRows(
    1,
    LABS.map(({ id }) => id),
  )("expected, verify, diff and exam work on %s", async (lab) => {
    const where = `${lab}.bin`;
    const { suites } = LABS.find(({ id }) => id === lab) ?? {};
    const scenario = suites?.[0].scenarios[0]?.id ?? "";
    const named = ["--lab", lab, "--scenario", scenario];
    const outputs = ["--format", "hash", "--format", "dump", "--output", where];
    const sha256 = suites?.[0].scenarios[0]?.sha256;
    expect(await assay(["expected", ...named, ...outputs])).toEqual({
      code: 0,
      stdout: sha256,
      stderr: "",
    });
    const dump = readFileSync(join(elsewhere, where));
    expect(createHash("sha256").update(dump).digest("hex")).toBe(sha256);
    const wrong = `wrong-${lab}.bin`;
    write(elsewhere, wrong, dump.with(dump.length - 1, (dump.at(-1) ?? 0) ^ 1));
    const verified = await assay(["verify", ...named, wrong, "--details"]);
    expect(verified.code).toBe(1);
    expect(verified.stdout).toContain(`assay verify --lab ${lab} --scenario ${scenario} -\n`);
    expect(await assay(["diff", where, wrong, "--lab", lab])).toMatchObject({ code: 1 });

    const exam = ["exam", "--lab", lab, "--scenario", scenario, "--program"];
    const right = await assay([...exam, `assay mutant ${lab} none`]);
    expect(right.stdout).toContain("1 passed, 0 failed, 0 in trouble");
    expect(right.code).toBe(0);
  });

  test("serves the API and the page, or says what is missing", { tags: "deep" }, async () => {
    const without = await assay(["serve", "--port", "0"]);
    expect(without).toMatchObject({ code: 2, stdout: "" });
    const runtime = `miniflare@${packageJson.devDependencies.miniflare}`;
    expect(without.stderr).toBe(
      `starting ...\nassay serve: the Workers runtime is not installed; run npm install ${runtime}, with any --global and --prefix options that you used to install Assay\n`,
    );

    const beside = temporaryFolder();
    mkdirSync(join(beside, "node_modules"));
    execFileSync("cp", ["-R", join(folder, "node_modules/assay"), join(beside, "node_modules")]);
    symlinkSync(join(ROOT, "node_modules/miniflare"), join(beside, "node_modules/miniflare"));
    const serving = spawn(
      process.execPath,
      [join(beside, "node_modules/assay/dist/assay.js"), "serve", "--port", "0"],
      { cwd: elsewhere, stdio: ["ignore", "pipe", "inherit"] },
    );
    onTestFinished(() => void serving.kill("SIGKILL"));
    const ended = once(serving, "close");
    const [chunk] = await once(serving.stdout, "data");
    const [, url] = /^the oracle answers at (http:\S+)\n$/.exec(String(chunk)) ?? [];
    const [{ id: lab, suites }] = LABS;
    const [scenario] = suites[0].scenarios;
    const hash = await fetch(`${url}/v1/labs/${lab}/expected?scenario=${scenario?.id}&format=hash`);
    expect(await hash.text()).toBe(scenario?.sha256);
    const page = await fetch(`${url}/`, { headers: { Accept: "text/html" } });
    const html = await page.text();
    const [, file] = /src="(\/assets\/[^"]+\.js)"/.exec(html) ?? [];
    expect((await fetch(`${url}${file}`)).status).toBe(200);
    const idle = await openIdleConnection(url);
    const finish = await beginUpload(`${url}/v1/labs/${lab}/verify?scenario=${scenario?.id}`);
    serving.kill("SIGTERM");
    await idle.closed;
    expect(await finish()).toMatchObject({ verdict: "mismatch" });
    expect(await ended).toEqual([0, null]);
  });
});

describe("the library", () => {
  const { code: example, printed } = exampleOf(readFileSync(join(ROOT, LIBRARY_PAGE), "utf8"));

  test("prints what docs/reference/library.md shows (npm run docs updates it)", async () => {
    const file = write(folder, "example.mts", example);
    const { code, stdout, stderr } = await run(process.execPath, [file], { cwd: folder });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toBe(printed);
  });

  test.each(["nodenext", "bundler"])(
    "has types that need no other package (%s)",
    { tags: "deep" },
    async (how) => {
      write(folder, "example.mts", example);
      write(folder, "wrong.mts", `import { verify } from "assay";\nverify({ lab: 1 }, "");\n`);
      const { stdout } = await run(process.execPath, [
        join(ROOT, "node_modules/typescript/bin/tsc"),
        ...["--ignoreConfig", "--noEmit", "--strict", "--exactOptionalPropertyTypes"],
        ...["--target", "es2024", "--lib", "es2024,dom", "--types", ""],
        ...["--module", how === "bundler" ? "esnext" : how, "--moduleResolution", how],
        join(folder, "example.mts"),
        join(folder, "wrong.mts"),
      ]);
      expect(stdout.match(/^\S.*error/gm)).toEqual([
        expect.stringMatching(/wrong\.mts\(2,10\): error$/),
      ]);
    },
  );
});
