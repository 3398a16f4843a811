import { LIMITS } from "../../base/limits.ts";
import type { RunContext } from "../../base/run_context.ts";
import type { DigestList } from "../../labs/any_lab.ts";
import { parseDigestLine, parseHashLine } from "../../labs/digests/digest_line.ts";
import { StateHashes } from "../../labs/digests/state_hashes.ts";
import type { Scenario } from "../../labs/lab.ts";

/** The correct digests of one run, simulated or recorded, and how a submitted line is read. */
export interface ExpectedDigests {
  readonly stepName: string;
  /** The first step, and the one after the last. */
  readonly first: number;
  readonly steps: number;
  /** Describes a valid line, for error messages. */
  readonly lineFormat: string;
  readonly maxLineBytes: number;
  parse(text: string): { readonly step: number; readonly sha256: string } | null;
  /** The digest after `step`; empty if there is none. Only the last few steps can be revisited. */
  of(step: number): Promise<string>;
  end(): void;
}

export const DIGEST_LINE_FORMAT = '"<step> <64 hex digits>"';
/** A line is compared with the steps before and after it as well as its own. */
const WINDOW_SIZE = 3;

/** Step -1 is the initial state. The default limit allows for hashing each line's previous step. */
export function simulatedDigests(
  scenario: Scenario,
  hashedBytes = 2 * LIMITS.digest_bytes,
  runContext?: RunContext,
): ExpectedDigests {
  const hashes = new StateHashes(scenario.start(), {
    runContext,
    bytesOf: (state) => state.digestInput(),
    limit: {
      bytes: hashedBytes,
      remedyAt: () => ({ expected: "fewer steps, or every n-th line" }),
    },
  });
  const buffered = new Map<number, string>();
  return {
    stepName: scenario.lab.step_name,
    first: 0,
    steps: scenario.steps,
    lineFormat: DIGEST_LINE_FORMAT,
    maxLineBytes: LIMITS.digest_line_bytes,
    parse: parseHashLine,
    async of(step) {
      const digest = buffered.get(step) ?? (await hashes.after(step));
      buffered.set(step, digest);
      if (buffered.size > WINDOW_SIZE) buffered.delete(buffered.keys().next().value as number);
      return digest;
    },
    end: () => hashes.end(),
  };
}

/** A custom lab's digest may be any word, and is compared exactly. */
export function recordedDigests({ first, words }: DigestList): ExpectedDigests {
  const longest = words.reduce((max, { length }) => Math.max(max, length), 0);
  return {
    stepName: "step",
    first,
    steps: first + words.length,
    lineFormat: "a number and a word for each step",
    // A character takes up to three bytes, and a wrong word may be longer than a correct one.
    maxLineBytes: 3 * longest + 64 * LIMITS.digest_line_bytes,
    parse(text) {
      const line = parseDigestLine(text);
      return line && { step: line.step, sha256: line.word };
    },
    of: async (step) => words[step - first] ?? "",
    end() {},
  };
}
