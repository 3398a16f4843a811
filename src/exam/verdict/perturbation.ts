import type { Exam } from "../exam.ts";
import { isKnownFailure, type RuledCase } from "./known_failing/ruling.ts";

/**
 * With this variable, glibc fills allocated and freed memory, which is otherwise often zero by
 * chance.
 */
export const PERTURBATION = { name: "MALLOC_PERTURB_", value: "165" };

/**
 * Whether each confirming execution has perturbed memory. The pattern is irregular, so that a
 * program that counts its executions won't match it by accident.
 */
export const SWITCHES = [false, true, true, true, false, true, false, false];

export function uninitialisedMemory(command: string): NonNullable<Exam["differing_runs"]> {
  const { name, value } = PERTURBATION;
  return {
    message: `the program likely reads uninitialised or freed memory: its output changes with ${name}, which fills that memory`,
    command: `${command}; (export ${name}=${value}; ${command})`,
    is_uninitialised: true,
  };
}

/**
 * Whether a result justifies extra executions to look for uninitialised memory. Repeating a timeout
 * would take too long, and logs don't explain known failures.
 */
export function mayBeUninitialised(ruled: RuledCase): boolean {
  const { outcome, trouble } = ruled.result;
  if (isKnownFailure(ruled) || trouble?.kind === "timed-out") return false;
  return outcome === "failed" || trouble?.kind === "crashed";
}

/**
 * Picks the case to rerun in search of uninitialised memory. Only a case's first execution is
 * perturbed, so a hash that contradicts its dump is the strongest sign.
 */
export function pickMemorySuspect<T extends RuledCase>(results: readonly T[]): T | undefined {
  return (
    results.find(({ result }) => result.dump_fault === "other-hash") ??
    results.find(mayBeUninitialised)
  );
}
