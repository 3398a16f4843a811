import type { HashProbe } from "../../exam/divergence/wrong_length.ts";
import { readHash } from "../../exam/executions/read_outputs.ts";
import { runProgram, type TimedProgram } from "./program.ts";

/** A divergence search starts no new round after this time. */
export const DIVERGENCE_SEARCH_SECONDS = 20;

/** Creates a probe that runs the program for a scenario's hash, and caches it. */
export function hashProbeOf(timed: TimedProgram, shouldContinue: () => boolean): HashProbe {
  const hashes = new Map<string, string | null>();
  return {
    prepare: shouldContinue,
    async hash(scenario) {
      const { flags } = scenario;
      if (!hashes.has(flags)) {
        const output = await readHash(await runProgram(timed, flags), scenario);
        hashes.set(flags, output.kind === "given" ? output.sha256 : null);
      }
      return hashes.get(flags) ?? null;
    },
  };
}
