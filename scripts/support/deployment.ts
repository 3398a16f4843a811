import { join } from "node:path";
import type { V4WorkerOptions } from "miniflare";
import { unstable_getMiniflareWorkerOptions } from "wrangler";
import { PROJECT_ROOT } from "../../src/cli/oracles/local_oracle.ts";
import type { OracleSettings } from "../../src/cli/oracles/miniflare_oracle.ts";

/** The settings that `npm run deploy` uses, with request logging turned off. */
export function deployedSettings(): OracleSettings {
  const { workerOptions } = unstable_getMiniflareWorkerOptions(
    join(PROJECT_ROOT, "wrangler.toml"),
    "",
  );
  const { bindings, durableObjects = {}, ratelimits = {} } = workerOptions as V4WorkerOptions;
  return {
    bindings: { ...bindings, REQUEST_LOG: false },
    platform: { durableObjects, ratelimits },
  };
}
