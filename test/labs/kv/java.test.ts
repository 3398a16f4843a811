import { expect, test } from "vitest";
import { sha256Hex } from "../../../src/base/sha256.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import type { Run } from "../../../src/labs/lab.ts";
import { published } from "../../support/scenarios.ts";

/** The dump hashes of Java programs with one bug each. */
const PRINTED = [
  [
    "a HashMap instead of a TreeMap",
    {
      A: "cf53c4f998bdad3e3008f98b181fa362474c31e865ad3499ed819153d900ca60",
      B: "22ed0aca2ee990561ed81bc78d0444715b87f36cdd67af5564f49a89803420b6",
    },
    undefined,
    (run: Run) => run.dump(kv.layout_changes?.find(({ id }) => id.endsWith("java-hash-map"))),
  ],
  [
    "r2 % keys with a signed long",
    {
      A: "eb4f29ed7f5b7dd18ee5c8ae39e9f36a606a9abfd05a59d3d109972e309aec57",
      B: "7eec51bd07ba5a14dd2c285675a2f35b14bc7d4faa83b1dcda0f8ccb96abca75",
    },
    "key-of-signed",
    (run: Run) => run.dump(),
  ],
] as const;

test.each(PRINTED)(
  "predicts the dumps of a Java program with %s",
  async (_, hashes, misreading, dump) => {
    for (const [id, sha256] of Object.entries(hashes)) {
      const run = published(kv, id).start(misreading === undefined ? {} : { misreading });
      while (run.step_index < run.steps) run.step();
      expect(await sha256Hex(dump(run)), id).toBe(sha256);
    }
  },
);
