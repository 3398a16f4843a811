import { areEqual } from "../../base/bytes.ts";
import type { Scenario } from "../../labs/lab.ts";
import { isFailure } from "../../report/exam/conclusion.ts";
import type { Case } from "../../report/exam/exam.ts";
import type { DifferingRuns } from "./differing_runs.ts";
import { PERTURBATION, type ProgramResult, runProgram, type TimedProgram } from "./program.ts";

/** The settings of the confirming starts. They are irregular, so that a program that counts its starts doesn't follow them. */
const SWITCHES = [false, true, true, true, false, true, false, false];

/** Reports uninitialised memory if, and only if, switching the perturbation switches the output of `command`. */
export async function findUninitialisedMemory(
  command: string,
  start: (isPerturbed: boolean) => Promise<ProgramResult>,
  areSame: (a: Uint8Array, b: Uint8Array) => boolean | Promise<boolean> = areEqual,
): Promise<DifferingRuns | null> {
  const { name, value } = PERTURBATION;
  if (process.env[name] !== undefined) return null;
  const agree = (a: ProgramResult, b: ProgramResult) =>
    a.kind === "output" && b.kind === "output" ? areSame(a.stdout, b.stdout) : a.kind === b.kind;
  const [perturbed, plain] = [await start(true), await start(false)];
  if (await agree(perturbed, plain)) return null;
  for (const isPerturbed of SWITCHES) {
    if (!(await agree(await start(isPerturbed), isPerturbed ? perturbed : plain))) return null;
  }
  return {
    message: `the program likely reads uninitialised or freed memory: its output changes with ${name}, which fills that memory`,
    command: `${command}; (export ${name}=${value}; ${command})`,
    is_uninitialised: true,
  };
}

export function findUninitialisedMemoryIn(
  timed: TimedProgram,
  { flags }: Scenario,
): Promise<DifferingRuns | null> {
  return findUninitialisedMemory(`${timed.program} ${flags}`, (isPerturbed) =>
    runProgram({ ...timed, isPerturbed }, flags),
  );
}

/** Whether a result is worth the starts that look for uninitialised memory. Timeouts would take too long. */
export function mayBeUninitialised({
  outcome,
  trouble,
}: Pick<Case, "outcome" | "trouble">): boolean {
  return isFailure(outcome) || trouble?.kind === "crashed";
}
