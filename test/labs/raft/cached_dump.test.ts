import { expect, test } from "vitest";
import { compareBytes } from "../../../src/base/bytes.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { scenarioOfArguments } from "../../support/scenarios.ts";

/** The first leader is cut off in ticks 400 to 699. */
const scenario = () =>
  scenarioOfArguments(
    raft,
    "--seed 11 --nodes 3 --rounds 1000 --proposals 20 --outage 400,700,2,0,400,700,2,1,400,700,0,2,400,700,1,2",
  );

test("asking for dumps earlier doesn't change later ones", () => {
  const run = scenario().start();
  const dumps = Array.from({ length: run.steps }, () => {
    run.step();
    return run.dump().slice();
  });
  for (let until = 1; until <= run.steps; until += 13) {
    const other = scenario().start();
    while (other.step_index < until) other.step();
    expect(other.dump()).toEqual(dumps[until - 1]);
  }
  const changes = dumps.filter(
    (dump, i) => i > 0 && compareBytes(dump, dumps[i - 1] as Uint8Array) !== 0,
  );
  expect(changes.length).toBeGreaterThan(20);
});
