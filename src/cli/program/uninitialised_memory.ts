import { areEqual } from "../../base/bytes.ts";
import { PERTURBATION, SWITCHES, uninitialisedMemory } from "../../exam/verdict/perturbation.ts";
import type { Scenario } from "../../labs/lab.ts";
import { type ProgramResult, runProgram, type TimedProgram } from "./program.ts";

type MemoryFinding = ReturnType<typeof uninitialisedMemory>;

/**
 * Reports uninitialised memory if the output consistently follows MALLOC_PERTURB_ being on or off.
 */
export async function findUninitialisedMemory(
  command: string,
  execute: (isPerturbed: boolean) => Promise<ProgramResult>,
  areSame: (a: Uint8Array, b: Uint8Array) => boolean | Promise<boolean> = areEqual,
): Promise<MemoryFinding | null> {
  if (process.env[PERTURBATION.name] !== undefined) return null;
  const agree = (a: ProgramResult, b: ProgramResult) =>
    a.kind === "output" && b.kind === "output" ? areSame(a.stdout, b.stdout) : a.kind === b.kind;
  const [perturbed, plain] = [await execute(true), await execute(false)];
  if (await agree(perturbed, plain)) return null;
  for (const isPerturbed of SWITCHES) {
    if (!(await agree(await execute(isPerturbed), isPerturbed ? perturbed : plain))) return null;
  }
  return uninitialisedMemory(command);
}

export function findUninitialisedMemoryIn(
  timed: TimedProgram,
  { flags }: Scenario,
): Promise<MemoryFinding | null> {
  return findUninitialisedMemory(`${timed.program} ${flags}`, (isPerturbed) =>
    runProgram({ ...timed, isPerturbed }, flags),
  );
}
