import { existsSync, readFileSync, rmSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { install, installNode } from "../../../scripts/package/packed.ts";
import { HASH_OF_A, run, temporaryFolder, write } from "../support.ts";
import { copyOfCheckout } from "./checkout_copy.ts";

/** Runs a clone and the package on real old versions of Node, which come from the npm registry. */

const pathWith = (...folders: string[]) => [...folders, process.env["PATH"]].join(delimiter);

let project = "";
beforeAll(() => {
  project = install(inject("tarball"), temporaryFolder());
});

describe("Debian 12's Node 18 and npm 9", () => {
  let env = {};
  let checkout = "";

  beforeAll(async () => {
    const tools = temporaryFolder();
    const node = installNode("18.20.4", tools);
    const args = ["install", "--no-audit", "--no-fund", "--prefix", tools, "npm@9.2.0"];
    expect(await run("npm", args)).toMatchObject({ code: 0 });
    env = { PATH: pathWith(dirname(node), join(tools, "node_modules/.bin")) };
    checkout = copyOfCheckout(join(temporaryFolder(), "a clone"));
  });

  // Remove this large folder here, because the usual cleanup would time out.
  afterAll(() => rmSync(checkout, { recursive: true, force: true }));

  test("a fresh clone installs and builds itself", { tags: "deep" }, async () => {
    const args = ["expected", "--lab=zab", "--scenario=A"];
    const { code, stdout, stderr } = await run(join(checkout, "bin/assay"), args, { env });
    expect([code, stdout], stderr).toEqual([0, HASH_OF_A]);
    expect(existsSync(join(checkout, "build/node"))).toBe(true);
  });

  test("the action runs the package, and the program keeps the machine's Node", {
    tags: "deep",
  }, async () => {
    const cwd = temporaryFolder();
    const inputs = {
      RUNNER_TEMP: cwd,
      GITHUB_OUTPUT: join(cwd, "output"),
      GITHUB_STEP_SUMMARY: join(cwd, "summary"),
      ASSAY_PACKAGE: inject("tarball"),
      ASSAY_LAB: "zab",
      ASSAY_SCENARIO: "D",
      ASSAY_PROGRAM: "node --version >version; assay mutant zab none",
    };
    const options = { cwd, env: { ...env, ...inputs } };
    const { code, stdout, stderr } = await run("bash", [`${checkout}/scripts/action.sh`], options);
    expect(code, stdout + stderr).toBe(0);
    expect(readFileSync(join(cwd, "version"), "utf8")).toBe("v18.20.4\n");
  });

  test.each([
    'import("./node_modules/assay/dist/assay.js")',
    'import("assay")',
    'import("assay/miniflare").then(({ serve }) => serve())',
  ])("%s says which Node it needs", async (expression) => {
    const script = `${expression}.catch(({ message }) => console.error(message))`;
    const { stderr } = await run("node", ["-e", script], { cwd: project, env });
    expect(stderr).toMatch(/^assay needs Node .* 18\.20\.4\n$/);
  });
});

test.each(["22.0.0", "20.12.0"])(
  "the package works on Node %s",
  { tags: "deep" },
  async (version) => {
    const node = installNode(version, temporaryFolder());
    const env = { PATH: pathWith(dirname(node), join(project, "node_modules/.bin")) };
    const exam = ["exam", "--lab=zab", "--scenario=D", "--program"];
    const cwd = temporaryFolder();
    write(cwd, "go.mod", "module port\n");
    for (const [expectedCode, args] of [
      [0, [...exam, "assay mutant zab none"]],
      [1, [...exam, "assay mutant zab counter-from-zero"]],
      [0, ["bugs", "--lab=zab"]],
      [0, ["export", "--lab=zab", "--test=go", "tests"]],
    ] as const) {
      const { code, stdout, stderr } = await run("assay", args, { cwd, env });
      expect(code, stdout + stderr).toBe(expectedCode);
    }
    const script = `const { verify } = await import("assay");
    console.log((await verify({ lab: "zab", scenario: "D" }, "0".repeat(64))).verdict);`;
    const result = await run(node, ["--input-type=module", "-e", script], { cwd: project });
    expect(result).toMatchObject({ code: 0, stdout: "mismatch\n" });
  },
);
