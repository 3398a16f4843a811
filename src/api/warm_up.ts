import type { Hono } from "hono";
import { YieldCounter } from "../base/work.ts";
import { verify } from "../front_door/verify.ts";
import { scenarioOfSuite } from "../labs/define.ts";
import { simulate, toExpected } from "../labs/expected.ts";
import type { Lab } from "../labs/lab.ts";
import type { Registry } from "../labs/lab_entry.ts";
import { renderText } from "../report/text.ts";
import type { AppEnv } from "./http/app_env.ts";

/** Enough for each stage of the diagnosis. The free plan has the same limit. */
const DIAGNOSIS_WORK = 8_000;

/**
 * Runs the common request path once, so that modules are loaded and compiled during startup. Startup may take a second, but a
 * request has only 10 ms on the free plan (https://developers.cloudflare.com/workers/platform/limits/#worker-startup-time). Timers,
 * random numbers and responses with a body are unavailable outside a request, so don't use them here.
 */
export async function warmUp(
  app: Hono<AppEnv>,
  registry: Registry,
  hasSmallBudget = false,
): Promise<void> {
  // Hono builds its router at the first match.
  app.router.match("GET", "/");
  for (const entry of registry) {
    // If a lab fails, requests for it report the error. The other labs still work.
    await entry
      .load()
      .then(async (lab) => {
        await verifySampleDumps(lab, registry);
        // With a full budget the first lookup has time for this, and `npm start` shouldn't wait for it.
        if (!hasSmallBudget) return;
        const { prepareLookUps } = await import("../diagnose/cause_index/look_up.ts");
        await prepareLookUps(lab);
      })
      .catch(() => undefined);
  }
}

/** Verifies a correct and a wrong dump, and renders both reports. */
async function verifySampleDumps(lab: Lab, registry: Registry): Promise<void> {
  const listed = lab.suites[0].scenarios.at(-1);
  if (listed === undefined) return;
  const scenario = scenarioOfSuite(lab, listed);
  const expected = await toExpected(scenario, simulate(scenario));
  const wrong = expected.dump.slice();
  wrong.fill(0x55, wrong.length >> 1, (wrong.length >> 1) + 1);
  const runContext = {
    diagnosis_work: DIAGNOSIS_WORK,
    counter: new YieldCounter(),
    pause: async () => undefined,
  };
  for (const dump of [expected.dump, wrong]) {
    const report = await verify(expected, dump, {
      registry,
      runContext,
      origin: "https://assay.invalid",
    });
    JSON.stringify(report);
    renderText(report);
  }
}
