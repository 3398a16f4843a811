import { createHash } from "node:crypto";
import { expect, test, vi } from "vitest";
import { concatenated } from "../../src/base/bytes.ts";
import { expected } from "../../src/engine/expected.ts";
import { verify } from "../../src/engine/verify.ts";
import { instantiateScenario } from "../../src/labs/define.ts";
import { REGISTRY } from "../../src/labs/registry.ts";
import { zab } from "../../src/labs/zab/index.ts";

const EXPECTED = await expected(instantiateScenario(zab, zab.scenarios[0]));
const CONTEXT = { registry: REGISTRY, until: "place" } as const;
const { dump } = EXPECTED;

function streamOf(chunks: readonly Uint8Array[]) {
  const hash = createHash("sha256");
  return {
    async feed(push: (chunk: Uint8Array) => Promise<void>) {
      for (const chunk of chunks) await push(chunk);
    },
    sha256: {
      write: vi.fn(async (chunk: Uint8Array) => void hash.update(chunk)),
      finish: async () => hash.digest(),
    },
  };
}

test.each([
  ["nothing", []],
  ["the dump", [dump]],
  ["the dump in two chunks", [dump.subarray(0, 9), dump.subarray(9)]],
  ["the dump between empty chunks", [Uint8Array.of(), dump, Uint8Array.of()]],
  ["the dump twice", [dump, dump]],
  ["a byte before the dump", [Uint8Array.of(10), dump]],
])("a stream of %s gets the same report as its bytes", async (_, chunks) => {
  const whole = await verify(EXPECTED, concatenated(chunks), CONTEXT);
  expect(await verify(EXPECTED, streamOf(chunks), CONTEXT)).toEqual(whole);
});

test("a correct dump in one chunk isn't hashed", async () => {
  const stream = streamOf([dump.slice()]);
  expect((await verify(EXPECTED, stream, CONTEXT)).verdict).toBe("match");
  expect(stream.sha256.write).not.toHaveBeenCalled();
});
