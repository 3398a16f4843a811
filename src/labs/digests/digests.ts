import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { RunOptions, Scenario } from "../lab.ts";
import type { BugVariant } from "../parts/bug.ts";
import { StateHashes } from "./state_hashes.ts";

/** The steps `from` .. `until` - 1 of a run, every `stride`-th of them. */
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
  /** The options and the encoding of a run with a known bug. */
  readonly options?: RunOptions;
  readonly encoding?: BugVariant | undefined;
  readonly runContext?: RunContext | undefined;
}

/**
 * The digests of a run after each step of `range` (docs/specification/kernel.md, "Digests"). Throws a WorkLimitError if
 * there are too many bytes to hash or the simulation exceeds its limits.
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
    // Also after an error, and if the caller stops early.
    hashes.end();
  }
}
