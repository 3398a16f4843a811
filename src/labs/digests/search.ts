import type { RunContext } from "../../base/run_context.ts";
import type { Scenario } from "../lab.ts";
import { StateHashes } from "./state_hashes.ts";

/** Which bytes of a state are hashed: the scenario's dump, or the digest's input. */
export type StateKind = "dump" | "digest";

/** The hash of a program's state after a step, counted from 0. */
export interface KnownState {
  readonly step: number;
  readonly sha256: string;
}

/** A program's state hash, compared with the expected hash. */
export interface CheckedState extends KnownState {
  readonly expected: string;
  readonly agrees: boolean;
}

/** The next step to check, or the result of the bisection. */
export type BisectionFinding =
  | {
      readonly kind: "ask";
      readonly step: number;
      /** The maximum number of checks left, including this one. */
      readonly at_most: number;
    }
  | {
      readonly kind: "agreement";
      /** Whether every step was checked, not just some of them. */
      readonly is_complete: boolean;
    }
  | {
      readonly kind: "divergence";
      /** The first wrong step found. The step before it, if any, is correct. */
      readonly step: number;
      /** The next step that is known to be correct; null if there is none. */
      readonly agrees_again: number | null;
      /** Whether all earlier steps are known to be correct. */
      readonly is_first: boolean;
    };

/**
 * Advances a stateless bisection for the first wrong step. It checks the last step first, since a
 * run that ends correctly counts as correct. It then halves the range between the earliest wrong
 * step and the last correct one before it. If a later step is correct again, the result says so,
 * since an earlier wrong step may then have been skipped too. `steps` must be at least 1, and
 * `known` must not repeat a step.
 */
export function nextFinding(
  steps: number,
  known: readonly Pick<CheckedState, "step" | "agrees">[],
): BisectionFinding {
  const correct = known.filter(({ agrees }) => agrees).map(({ step }) => step);
  const wrong = known.filter(({ agrees }) => !agrees).map(({ step }) => step);
  if (wrong.length === 0) {
    const isEndKnown = correct.includes(steps - 1);
    if (isEndKnown) return { kind: "agreement", is_complete: correct.length === steps };
    return { kind: "ask", step: steps - 1, at_most: 1 + halvings(steps - 1 - highest(correct)) };
  }
  const differing = wrong.reduce((min, step) => Math.min(min, step));
  const agreeing = highest(correct.filter((step) => step < differing));
  if (differing - agreeing > 1) {
    const step = Math.floor((agreeing + differing) / 2);
    return { kind: "ask", step, at_most: halvings(differing - agreeing) };
  }
  const later = correct.filter((step) => step > differing);
  return {
    kind: "divergence",
    step: differing,
    agrees_again: later.length === 0 ? null : later.reduce((min, step) => Math.min(min, step)),
    is_first: correct.length - later.length === differing,
  };
}

function highest(steps: readonly number[]): number {
  return steps.reduce((max, step) => Math.max(max, step), -1);
}

/** Counts how often `distance` must be halved to reach 1. */
function halvings(distance: number): number {
  let count = 0;
  for (let rest = distance; rest > 1; rest -= Math.floor(rest / 2)) count++;
  return count;
}

/**
 * Compares a program's state hashes with a correct run's. Throws a WorkLimitError if that means
 * hashing more than `byteLimit` bytes.
 */
export async function checkStates(
  scenario: Scenario,
  known: readonly KnownState[],
  stateKind: StateKind,
  byteLimit: number,
  runContext?: RunContext,
): Promise<CheckedState[]> {
  const hashes = new StateHashes(scenario.start(), {
    runContext,
    bytesOf: (run) => (stateKind === "digest" ? run.digestInput() : run.dump()),
    limit: {
      bytes: byteLimit,
      remedyAt: () => ({ expected: "only the requested hashes" }),
    },
  });
  const checked: CheckedState[] = [];
  try {
    for (const { step, sha256 } of known.toSorted((a, b) => a.step - b.step)) {
      const expected = await hashes.after(step);
      checked.push({ step, sha256, expected, agrees: sha256 === expected });
    }
    return checked;
  } finally {
    hashes.end();
  }
}
