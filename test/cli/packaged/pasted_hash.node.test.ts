import { spawn } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, inject, onTestFinished, test } from "vitest";
import { install } from "../../../scripts/package/packed.ts";
import { openPage, startBrowser } from "../../../scripts/support/browser.ts";
import { dumpWith } from "../../support/bugs.ts";
import { xxd } from "../../support/xxd.ts";
import { published, ROOT, temporaryFolder } from "../support.ts";

test("the installed web UI reports the wrong byte behind a pasted hash, log or listing", {
  tags: "deep",
}, async () => {
  const cwd = install(inject("tarball"), temporaryFolder());
  symlinkSync(join(ROOT, "node_modules/miniflare"), join(cwd, "node_modules/miniflare"));
  const args = ["node_modules/assay/dist/assay.js", "serve", "--port", "0"];
  const server = spawn(process.execPath, args, { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const closed = once(server, "close");
  onTestFinished(async () => {
    server.kill();
    await closed;
  });
  const [output] = await Promise.race([once(server.stdout, "data"), closed]);
  const [url] = /http:\S+/.exec(String(output));
  const browser = await startBrowser();
  onTestFinished(browser.close);
  await browser.context.grantPermissions(["clipboard-read", "clipboard-write"]);

  const scenario = published("A");
  const dump = dumpWith(scenario, { bug: "counter-from-zero", variant: 0 });
  const sha256 = hash("sha256", dump);
  const log = `zab_test.go:41: got ${sha256}, want ${scenario.listed?.sha256}`;
  const failures = `${log}\ngot ${"0".repeat(64)}, want ${published("D").listed?.sha256}`;
  const plain = Buffer.from(dump).toString("hex");
  for (const text of [sha256, `$ ${scenario.command}\n${sha256}$ `, failures, xxd(dump), plain]) {
    const { page, complaints, elsewhere } = await openPage(
      browser,
      new URL("/?utm_source=x", url).href,
    );
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await page.getByLabel("a hash to check").press("ControlOrMeta+V");
    await page.locator(".verdict", { hasText: "byte 29" }).waitFor({ timeout: 60_000 });
    await page.goBack();
    await page.getByRole("button", { name: "Check this text" }).waitFor();
    expect(await page.getByLabel("a hash to check").inputValue()).toBe(text);
    expect([...complaints, ...elsewhere]).toEqual([]);
    await page.close();
  }
});
