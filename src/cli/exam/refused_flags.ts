import type { Lab, Scenario } from "../../labs/lab.ts";

/**
 * The optional flags of a lab that a program seems to lack: it refused every scenario that has one of them. The result is a part of a
 * report, and empty if there are no such flags.
 */
export function findRefusedFlags(
  lab: Lab,
  refused: readonly Scenario[],
  accepted: readonly Scenario[],
): { refused_flags?: string[] } {
  const uses = (scenarios: readonly Scenario[], flag: string): boolean =>
    scenarios.some(({ flags }) => flags.split(" ").includes(flag));
  const refused_flags = Object.values(lab.parameters)
    .filter(({ required, flag }) => !required && uses(refused, flag) && !uses(accepted, flag))
    .map(({ flag }) => flag);
  // A program that refuses everything, even without these flags, has another problem.
  const refusesAll =
    accepted.length === 0 &&
    refused.some((scenario) => !refused_flags.some((flag) => uses([scenario], flag)));
  return refusesAll || refused_flags.length === 0 ? {} : { refused_flags };
}
