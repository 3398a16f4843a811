import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { EXPECTED_TIMING } from "../../src/labs/cluster/timing.ts";
import { LABS } from "../../src/labs/index.ts";

// Each node declares its own constants, so that mutations can change them. Users store the ids of
// those mutations.
test.each(LABS.filter((lab) => lab.timer_constants))(
  "$id/node.ts has the same timers as cluster/timing.ts",
  ({ id }) => {
    const source = readFileSync(`src/labs/${id}/node.ts`, "utf8");
    const constant = (name: string) =>
      Number(new RegExp(`^const ${name} = (\\d+);$`, "m").exec(source)?.[1]);
    expect({
      heartbeat: constant("HEARTBEAT_TICKS"),
      min: constant("ELECTION_TICKS"),
      span: constant("ELECTION_SPREAD"),
    }).toEqual(EXPECTED_TIMING);
  },
);
