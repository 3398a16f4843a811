import { chromium } from "playwright-core";
import type { TestProject } from "vitest/node";
import { launchOptions } from "../../scripts/support/browser.ts";
import { startOracle } from "../../src/cli/oracles/local_oracle.ts";

/** Starts one oracle and one Chromium for all web UI tests. */
export default async function setup({ provide }: TestProject): Promise<() => Promise<void>> {
  const [oracle, browser] = await Promise.all([
    startOracle(),
    chromium.launchServer(launchOptions()),
  ]);
  provide("oracle", oracle.url);
  provide("browser", browser.wsEndpoint());
  return async () => {
    await Promise.all([oracle.stop(), browser.close()]);
  };
}
