import { describe, expect, test } from "vitest";
import { runKeyOf } from "../../src/labs/default_values.ts";
import { LABS } from "../../src/labs/index.ts";
import {
  findScenario,
  listScenarioNames,
  lookUpScenario,
  resolveScenario,
} from "../../src/labs/named_scenarios.ts";
import { parameterTextsOf } from "../../src/labs/parts/parameter_types.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { usualLabId } from "../../src/labs/usual_names.ts";
import { REQUEST_SCHEMAS } from "../../src/report/request_schemas.ts";

test.each([
  ["db-17", "raft"],
  ["db-18", "paxos"],
  ["DB-19", "zab"],
  ["db-20", "db-20"],
  ["DB-20", "kv"],
  ["Kv", "kv"],
  ["ORCHARD", "ORCHARD"],
  ["db-06", "db-06"],
])("beside the custom labs db-20 and orchard, %s means %s", (name, id) => {
  expect(usualLabId(REGISTRY, name, [{ id: "db-20" }, { id: "orchard" }])).toBe(id);
});

describe.each(LABS)("in $id, every scenario of every suite, including auto,", (lab) => {
  test("is found in lower and upper case", async () => {
    for (const id of await listScenarioNames(lab)) {
      expect((await lookUpScenario(lab, id.toLowerCase())).id).toBe(id);
      expect((await lookUpScenario(lab, id.toUpperCase())).id).toBe(id);
    }
  });

  test("is selected by its parameters in JSON", async () => {
    for (const id of await listScenarioNames(lab)) {
      const scenario = await findScenario(lab, id);
      const json = REQUEST_SCHEMAS.ScenarioSubmission.parse(scenario.parameters);
      const posted = await resolveScenario(lab, { parameters: parameterTextsOf(json) });
      expect(runKeyOf(posted)).toBe(runKeyOf(scenario));
    }
  });
});
