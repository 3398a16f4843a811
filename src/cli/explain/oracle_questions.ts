import type { RunOutput } from "../../diagnose/explain/run_outputs.ts";
import type { ExplainResponse } from "../../report/explain/explain_schema.ts";
import type { DivergenceSearch } from "../exam/divergence_search.ts";
import { differsFromSuite } from "../exam/early_divergence.ts";
import {
  type ExplainOracle,
  type ExplainQueryOptions,
  explainOracleOf,
} from "../oracles/explain_oracle.ts";
import type { ProgramObserver } from "../program/program_observer.ts";
import { logProgress, suggestInterrupt } from "../progress.ts";
import { NoResponseError } from "../usage.ts";
import type { ExplainBudget } from "./explain_budget.ts";
import type { ExplainInput } from "./explain_input.ts";

/** Puts the questions of one search to the oracle, within the budget. */
export class OracleQuestions {
  private readonly input: ExplainInput;
  private readonly budget: ExplainBudget;
  private readonly observer: ProgramObserver;
  private readonly finder: DivergenceSearch;
  /** The built-in engine, once the remote oracle has failed. */
  private fallback: ExplainOracle | null = null;

  constructor(
    input: ExplainInput,
    budget: ExplainBudget,
    observer: ProgramObserver,
    finder: DivergenceSearch,
  ) {
    this.input = input;
    this.budget = budget;
    this.observer = observer;
    this.finder = finder;
  }

  /** Asks the oracle. If it fails after the program was found wrong, the built-in engine goes on, so that the verdict isn't lost. */
  async ask(runOutputs: readonly RunOutput[]): Promise<ExplainResponse | null> {
    const { lab, oracle } = this.input;
    try {
      return await (this.fallback ?? oracle).ask(lab, runOutputs, this.queryOptions());
    } catch (error) {
      if (!(error instanceof NoResponseError && this.observer.runOutputs.some(differsFromSuite)))
        throw error;
      logProgress("explain", `goes on with the built-in engine: ${error.message}`);
      this.fallback = explainOracleOf(undefined);
      return this.fallback.ask(lab, runOutputs, this.queryOptions());
    }
  }

  private queryOptions(): ExplainQueryOptions {
    const { effort } = this.input.examConfig;
    return {
      timer_fits: this.finder.timer_fits,
      several_work: effort.combinationWork,
      fresh_work: effort.proofWork,
      isOver: () => this.budget.isOver,
      isEnded: () => this.input.interruption.isOver,
      onSeveral: () => {
        const seconds = this.budget.secondsLeft;
        const limitText = Number.isFinite(seconds) ? ` for up to ${seconds} s` : "";
        logProgress(
          "explain",
          `no single mistake fits: tries two and three at once${limitText}${suggestInterrupt("see what is known")}`,
        );
      },
    };
  }
}
