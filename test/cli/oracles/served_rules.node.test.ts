import { expect, onTestFinished, test } from "vitest";
import { startOracle } from "../../../src/cli/oracles/local_oracle.ts";

/** The built Worker reads the specification's rules from its assets. */

/** Posts a wrong hash with an event log that lacks a line, which no known bug explains. */
async function postUnknownBug(hasPage: boolean): Promise<Response> {
  const { url, stop } = await startOracle({ hasPage, bindings: { DIAGNOSIS_WORK: 8_000 } });
  onTestFinished(stop);
  const events = await (await fetch(`${url}/v1/labs/zab/events?scenario=A`)).text();
  const body = new FormData();
  body.append("A", "0".repeat(64));
  body.append("A:events", new Blob([events.split("\n").toSpliced(20, 1).join("\n")]));
  return fetch(`${url}/v1/labs/zab/suites/published/verify`, { method: "POST", body });
}

test("a suite's report quotes the rule of the first wrong event", { tags: "deep" }, async () => {
  expect(await (await postUnknownBug(true)).json()).toMatchObject({
    conclusion: { first_fault: { rule: { section: expect.stringContaining(".md") } } },
  });
});

test("rules that can't be read are an error", { tags: "deep" }, async () => {
  expect(await (await postUnknownBug(false)).json()).toMatchObject({ code: "unavailable" });
});
