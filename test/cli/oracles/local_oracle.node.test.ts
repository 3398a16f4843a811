import { join } from "node:path";
import { expect, test } from "vitest";
import { unstable_readConfig } from "wrangler";
import { compatibility, PROJECT_ROOT } from "../../../src/cli/oracles/local_oracle.ts";

test("the local oracle has the compatibility settings that wrangler deploys", () => {
  const config = unstable_readConfig({ config: join(PROJECT_ROOT, "wrangler.toml") });
  expect(compatibility()).toEqual({
    compatibilityDate: config.compatibility_date,
    compatibilityFlags: config.compatibility_flags,
  });
});
