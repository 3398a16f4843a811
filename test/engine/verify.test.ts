import { expect, test } from "vitest";
import { sha256Hex } from "../../src/base/sha256.ts";
import { expected } from "../../src/engine/expected.ts";
import { verifyWithFindings } from "../../src/engine/verify.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { zab } from "../../src/labs/zab/index.ts";
import { published } from "../support/scenarios.ts";

const [A, B] = await Promise.all(["A", "B"].map((id) => expected(published(zab, id))));
const WRONG = A.dump.with(20, A.dump[20] ^ 1);
const WRONG_HASH = await sha256Hex(WRONG);
const CONTEXT = { registry: REGISTRY, until: "place" } as const;

test.each([
  ["the same dump", A, WRONG, WRONG, "mismatch", 20],
  ["its hash", A, WRONG_HASH, WRONG, "mismatch", 20],
  ["its dump", A, WRONG, WRONG_HASH, "mismatch", undefined],
  ["a correct dump", A, A.dump, WRONG, "mismatch", 20],
  ["a wrong dump", A, WRONG, A.dump, "match", undefined],
  ["another scenario", B, A.dump, A.dump, "match", undefined],
])(
  "earlier findings don't change a report: it follows %s",
  async (_, earlierExpected, first, second, verdict, offset) => {
    const { findings: earlier } = await verifyWithFindings(earlierExpected, first, CONTEXT);
    const { report } = await verifyWithFindings(A, second, { ...CONTEXT, earlier });
    expect([report.verdict, report.first_divergence?.offset]).toEqual([verdict, offset]);
  },
);
