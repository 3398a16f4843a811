import { copyFileSync, globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, onTestFinished, test, vi } from "vitest";
import { withExamples } from "../../../scripts/examples/examples.ts";
import { PATH_WITH_NODE, readInstallScript } from "../../../scripts/examples/installation.ts";
import { withServer } from "../../../scripts/examples/with_server.ts";
import { shellWord } from "../../../src/base/text/shell_word.ts";
import { ROOT, run, temporaryFolder } from "../support.ts";
import { serveMiniflareRegistry } from "./fake_registry.ts";

// scripts/examples/examples.ts runs the same examples from a clone.
test("the guide's examples work as printed after installing the package", {
  tags: "deep",
  timeout: 1_200_000,
}, async () => {
  // Under `npm run deep`, Assay would otherwise print its commands with npx.
  vi.stubEnv("npm_command", undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const home = temporaryFolder();
  copyFileSync(inject("tarball"), join(home, "assay.tgz"));
  const env = { ...(await serveMiniflareRegistry()), HOME: home, PATH: PATH_WITH_NODE };
  const installation = await run("sh", ["-c", readInstallScript("the package")], {
    cwd: home,
    env,
  });
  expect(installation.code, installation.stderr).toBe(0);
  const installedPath = installation.stdout;
  const lookup = await run("sh", ["-c", "command -v assay"], { env: { PATH: installedPath } });
  expect(lookup.stdout).toBe(`${home}/.local/bin/assay\n`);

  const serve = `export PATH=${shellWord(installedPath)}; exec assay serve --port 0`;
  await withServer(serve, home, async (origin) => {
    for (const path of globSync("docs/*.md", { cwd: ROOT })) {
      const page = readFileSync(join(ROOT, path), "utf8");
      expect.soft(await withExamples(page, origin, installedPath), path).toBe(page);
    }
  });
});
