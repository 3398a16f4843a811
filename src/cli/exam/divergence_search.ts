import { Problem } from "../../base/errors.ts";
import {
  DivergenceFinder,
  type ProgramProbe,
  type WrongRun,
} from "../../front_door/divergence_finder.ts";
import type { Offers } from "../../front_door/verdict/offers.ts";
import { runProgram } from "../program/program.ts";
import { OracleError } from "../usage.ts";
import { inParallel } from "./examine.ts";
import type { Examination } from "./examine_scenario.ts";
import { firstEventIn } from "./first_event.ts";

interface DivergenceSearchOptions {
  /** How many programs run at a time. */
  readonly jobs: number;
  readonly shouldContinue: () => boolean;
  readonly onNew?: (sentence: string) => void;
}

/** Finds first divergences by starting the program again. */
export class DivergenceSearch extends DivergenceFinder {
  constructor(examination: Examination, offers: Offers) {
    super(probeOf(examination), offers);
  }

  /** Searches failing scenarios, the shortest first. */
  async search(
    wrong: readonly WrongRun[],
    { jobs, shouldContinue, onNew }: DivergenceSearchOptions,
  ): Promise<void> {
    const sorted = wrong.toSorted((a, b) => a.scenario.steps - b.scenario.steps);
    await inParallel(sorted, jobs, async (one) => {
      if (shouldContinue()) await this.add(one, onNew);
    });
  }
}

function probeOf(examination: Examination): ProgramProbe {
  return {
    program: examination.program,
    firstEvent: (scenario) => firstEventIn(examination, scenario),
    async dump({ flags }, flag) {
      const printed = await runProgram(examination, `${flags} ${flag}`);
      return printed.kind === "trouble" ? null : printed.stdout;
    },
    check: (scenario, dump, until) =>
      examination.checker.onDump(scenario, dump, until).catch((error) => {
        if (error instanceof OracleError || error instanceof Problem) return null;
        throw error;
      }),
  };
}
