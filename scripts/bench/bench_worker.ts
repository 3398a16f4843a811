import { createApp } from "../../src/api/app.ts";
import { release } from "../../src/base/memory.ts";
import { simulate, toExpected } from "../../src/labs/expected.ts";
import type { Run, Scenario } from "../../src/labs/lab.ts";
import { loadLabs } from "../../src/labs/lab_entry.ts";
import { REGISTRY } from "../../src/labs/registry.ts";

/**
 * The oracle with extra routes for `npm run bench`: a plain handler as a baseline, and separate
 * stages of the core. The caller measures the time, because the clock doesn't advance in workerd.
 *
 * Like the Worker, this file must not import labs/index.ts, or startup would deadlock: that module
 * awaits the labs, which import the chunk that it is bundled into.
 */

const app = createApp();
const LABS = await loadLabs(REGISTRY);
let finished: Run | null = null;

function scenarioOf(parameters: URLSearchParams): Scenario {
  const { lab: id, ...given } = Object.fromEntries(parameters);
  const lab = LABS.find((candidate) => candidate.id === id);
  if (lab === undefined) throw new Error(`no lab ${id}`);
  return lab.scenario(new Map(Object.entries(given)));
}

/**
 * Diagnoses a hash that nothing explains, so that every known bug, pair, scenario and step is
 * tried.
 */
async function diagnoseUnexplained(scenario: Scenario): Promise<Response> {
  const { diagnose } = await import("../../src/diagnose/dump/diagnose.ts");
  const expected = await toExpected(scenario, simulate(scenario));
  const evidence = { sha256: "0".repeat(64), bytes: null, isHash: true, row: null, shape: null };
  return Response.json(await diagnose(expected, evidence, REGISTRY));
}

export default {
  fetch(
    request: Request,
    env: unknown,
    context: Parameters<typeof app.fetch>[2],
  ): Response | Promise<Response> {
    // Dispatch API requests first, so that their times don't include parsing the URL here.
    if (request.url.includes("/v1/")) return app.fetch(request, env as object, context);
    const { pathname, searchParams } = new URL(request.url);
    if (pathname === "/plain") return new Response("ok");
    if (pathname === "/simulate") {
      // Free the last run as soon as it isn't needed, like the oracle.
      if (finished !== null) release(finished.dump());
      finished?.release?.();
      const run = scenarioOf(searchParams).start();
      while (run.step_index < run.steps) run.step();
      finished = run;
      return new Response(String(run.messages));
    }
    if (pathname === "/diagnose") return diagnoseUnexplained(scenarioOf(searchParams));
    if (pathname === "/encode") return new Response(String(finished?.dump().length));
    // The baseline for the encoder: allocates the same number of bytes and writes each once.
    if (pathname === "/fill") {
      const bytes = new Uint8Array(Number(searchParams.get("bytes"))).fill(1);
      const { length } = bytes;
      release(bytes);
      return new Response(String(length));
    }
    return app.fetch(request, env as object, context);
  },
};
