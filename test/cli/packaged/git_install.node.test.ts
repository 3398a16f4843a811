import { existsSync, mkdirSync, rmSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { expect, inject, test } from "vitest";
import packageJson from "../../../package.json" with { type: "json" };
import { installNode } from "../../../scripts/package/packed.ts";
import { EXHAUSTIVE, sampleOf } from "../../support/deep.ts";
import { HASH_OF_A, run, temporaryFolder, write } from "../support.ts";
import { copyOfCheckout } from "./checkout_copy.ts";

/** Tests `npm install` from a git repository, and bin/assay in a fresh clone. */

const AUTHOR = ["-c", "user.name=test", "-c", "user.email=test@localhost"];

async function commitAll(repository: string): Promise<void> {
  for (const args of [
    ["init", "--quiet"],
    ["add", "--all"],
    [...AUTHOR, "commit", "--quiet", "--no-gpg-sign", "--message=all"],
  ]) {
    expect(await run("git", args, { cwd: repository })).toMatchObject({ code: 0 });
  }
}

/**
 * Installs a repository in a new folder, as docs/reference/commands.md says. Returns the path of
 * its `assay`.
 */
async function installed(repository: string, PATH = process.env["PATH"] ?? ""): Promise<string> {
  const folder = temporaryFolder();
  const args = ["install", "--allow-git=root", `git+file://${repository}`];
  const { code, stderr } = await run("npm", args, { cwd: folder, env: { PATH } });
  expect(code, stderr).toBe(0);
  expect(stderr).not.toContain("install-scripts");
  return join(folder, "node_modules/.bin/assay");
}

/** Writes a repository with our npm scripts and a trivial build, whose `assay` prints "built". */
function smallRepository(): string {
  const repository = temporaryFolder();
  const { name, version, type, bin, files, scripts } = packageJson;
  write(repository, "package.json", JSON.stringify({ name, version, type, bin, files, scripts }));
  write(repository, ".gitignore", "dist/\n");
  mkdirSync(join(repository, "scripts/package"), { recursive: true });
  write(
    repository,
    "scripts/package/main.ts",
    `import { mkdirSync, writeFileSync } from "node:fs";
console.log("building");
mkdirSync("dist");
writeFileSync("dist/assay.js", "#!/usr/bin/env node\\nconsole.log('built');\\n");
`,
  );
  return repository;
}

test("npm builds the package when it installs it from git, but not at npm install in a checkout", async () => {
  const repository = smallRepository();
  await commitAll(repository);
  expect(await run(await installed(repository), [])).toMatchObject({ code: 0, stdout: "built\n" });

  const options = ["--no-audit", "--no-fund", "--foreground-scripts", "--offline"];
  const here = await run("npm", ["install", ...options], { cwd: repository });
  expect(here.code, here.stderr).toBe(0);
  expect(here.stdout).not.toContain("building");
  // postprepare must succeed without the sources, which a container image may copy only later.
  const { postprepare } = packageJson.scripts;
  expect(await run("sh", ["-c", postprepare], { cwd: temporaryFolder() })).toMatchObject({
    code: 0,
  });
});

const NPM_VERSIONS = [10, 11, 12];
/**
 * Only one npm version runs the full build, which is the same for all. The others just start it.
 */
const BUILDING_VERSIONS = sampleOf(NPM_VERSIONS, 1);

/** A fake build that imports the bundler, then unpacks dist/ from the tarball. */
const UNPACKING_BUILD = `import { execFileSync } from "node:child_process";
import "vite";
execFileSync("tar", ["-xzf", ${JSON.stringify(inject("tarball"))}, "--strip-components=1", "package/dist"]);
`;

test.each(NPM_VERSIONS)(
  "npm %i installs a working assay from git and from the tarball",
  { ...EXHAUSTIVE, timeout: 15 * 60_000 },
  async (version) => {
    const base = temporaryFolder();
    const args = ["install", "--no-audit", "--no-fund", "--prefix", base, `npm@${version}`];
    expect(await run("npm", args)).toMatchObject({ code: 0 });
    const bin = join(base, "node_modules/.bin");
    const PATH = [bin, dirname(process.execPath), process.env["PATH"]].join(delimiter);

    const folder = temporaryFolder();
    const ofTarball = ["install", "--offline", "--no-audit", "--no-fund", inject("tarball")];
    const { code, stderr } = await run("npm", ofTarball, { cwd: folder, env: { PATH } });
    expect(code, stderr).toBe(0);
    // npm warns about scripts that it didn't run.
    expect(stderr).not.toContain("install-scripts");
    const repository = copyOfCheckout();
    if (!BUILDING_VERSIONS.includes(version))
      write(repository, "scripts/package/main.ts", UNPACKING_BUILD);
    await commitAll(repository);
    for (const assay of [
      join(folder, "node_modules/.bin/assay"),
      await installed(repository, PATH),
    ]) {
      const asked = ["expected", "--lab", "zab", "--scenario", "A"];
      const answered = await run(assay, asked, { cwd: temporaryFolder(), env: { PATH } });
      expect(answered).toEqual({ code: 0, stdout: HASH_OF_A, stderr: "" });
    }

    // Check that this npm can install Node 22, as scripts/package/pack_try.ts does.
    const node = installNode(22, base, { ...process.env, PATH });
    expect((await run(node, ["--version"])).stdout).toMatch(/^v22\./);
    // Remove this large folder here, because the cleanup hook would time out.
    rmSync(base, { recursive: true });
  },
);

test("a fresh clone finds a bug on Node 20, with few packages", {
  tags: "deep",
  timeout: 15 * 60_000,
}, async () => {
  const checkout = copyOfCheckout();
  const PATH = [dirname(installNode(20, temporaryFolder())), process.env["PATH"]].join(delimiter);
  const assay = join(checkout, "bin/assay");
  const line = ["exam", "--lab", "zab", "--program", `'${assay}' mutant zab no-vote-reply`];
  const { code, stdout } = await run(assay, line, { env: { PATH } });
  expect([code, stdout]).toEqual([1, expect.stringContaining("(no-vote-reply)\n")]);
  expect(existsSync(join(checkout, "node_modules/vite"))).toBe(false);
  rmSync(checkout, { recursive: true });
});
