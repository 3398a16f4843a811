import { createExecutionContext, env } from "cloudflare:test";
import { expect, test } from "vitest";
import { createApp } from "../../src/api/app.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { simulate } from "../../src/labs/expected.ts";
import { registryOf } from "../../src/labs/lab_entry.ts";
import { ring } from "../support/ring/index.ts";

/** Tests every per-lab endpoint with a lab that isn't built in. */

const app = createApp(registryOf([ring]));
const [scenario] = ring.suites[0].scenarios;
if (scenario === undefined) throw new Error("no scenario");
const dump = simulate(instantiateScenario(ring, scenario));

async function call(path: string, init: RequestInit = {}, status = 200): Promise<string> {
  const response = await app.request(path, init, env, createExecutionContext());
  expect([path, response.status]).toEqual([path, status]);
  return response.text();
}

test.each([
  ["/v1/labs", '"ring"'],
  ["/v1/labs/ring", '"stations[].visits[].lap"'],
  ["/v1/labs/ring/scenarios", '"scenarios": []'],
  ["/v1/labs/ring/suites", '"examples"'],
  ["/v1/labs/ring/bugs", '"value-kept"'],
  ["/v1/labs/ring/expected?scenario=R1&format=text", scenario.sha256],
  ["/v1/labs/ring/expected?seed=1&stations=2&ticks=3", '"provenance": "computed"'],
  ["/v1/labs/ring/expected/annotated?scenario=R1", "stations[0].name = "],
  ["/v1/labs/ring/digests?scenario=R1&until=2", "1 "],
  ["/v1/labs/ring/trace?scenario=R1&until=9&events=1", "passes the token on with"],
  ["/v1/labs/ring/trace.svg?scenario=R1", "</svg>"],
  ["/v1/labs/ring/events?scenario=R1", '"kind":"passed"'],
  ["/healthz", '"ring"'],
  ["/", "ringctl"],
])("GET %s", async (path, shown) => {
  if (path !== "/") expect(await call(path)).toContain(shown);
  else expect(await call(path)).toContain("A token in a ring");
});

test.each([
  ["/v1/labs/ring/verify?scenario=R1&format=text", dump, "MATCH  ring scenario R1"],
  ["/v1/labs/ring/verify?scenario=R1&format=text", dump.with(30, 99), "stations[0].visits"],
  ["/v1/labs/ring/bisect?scenario=R1&format=text", "", "ASK  ring scenario R1"],
  ["/v1/labs/ring/digests/verify?scenario=R1&format=text", "", "TRUNCATED  ring scenario R1"],
  ["/v1/labs/ring/events/verify?scenario=R1&format=text", "", "TRUNCATED  ring scenario R1"],
  [
    "/v1/labs/ring/suites/examples/score?format=text",
    `R1 ${scenario.sha256}\n`,
    "FAILED  ring\nR1  passed\nR2  missing\n",
  ],
])("POST %s", async (path, body, shown) => {
  const status = /^(MATCH|ASK) /.test(shown) ? 200 : 422;
  expect(await call(path, { method: "POST", body }, status)).toContain(shown);
});
