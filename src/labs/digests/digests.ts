import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { RunOptions, Scenario } from "../lab.ts";
import type { BugVariant } from "../parts/bug.ts";
import { StateHashes } from "./state_hashes.ts";

/** Every `stride`-th step in `from` .. `until` - 1. */
export interface StepRange {
  readonly from: number;
  readonly until: number;
  readonly stride: number;
}

/** The digest of the state after a step, counted from 0. */
export interface StepDigest {
  readonly step: number;
  readonly sha256: string;
}

/** The defaults give the digests of a correct run. */
interface DigestOptions {
  /** The maximum number of bytes to hash. Default: LIMITS.digest_bytes. */
  readonly byteLimit?: number;
  /** `options` and `encoding` inject a known bug into the run. */
  readonly options?: RunOptions;
  readonly encoding?: BugVariant | undefined;
  readonly runContext?: RunContext | undefined;
}

/**
 * Yields the digest after each step in `range` (docs/specification/kernel.md, "Digests"). Throws a
 * WorkLimitError if the hashing or the simulation exceeds its limit.
 */
export async function* computeDigests(
  scenario: Scenario,
  range: StepRange,
  { byteLimit = LIMITS.digest_bytes, options = {}, encoding, runContext }: DigestOptions = {},
): AsyncGenerator<StepDigest> {
  const { from, until, stride } = range;
  const hashes = new StateHashes(scenario.start(options), {
    runContext,
    bytesOf: (run) => run.digestInput(encoding),
    limit: {
      bytes: byteLimit,
      remedyAt: (step) => ({
        parameter: "until",
        expected: `until <= ${step}, or a larger stride; request the rest separately`,
      }),
    },
  });
  try {
    for (let step = from; step < until; step += stride) {
      yield { step, sha256: await hashes.after(step) };
    }
  } finally {
    hashes.end();
  }
}
