import { areEqual } from "../base/bytes.ts";
import { LIMITS } from "../base/limits.ts";
import type { ByteChange } from "../formats/dump/layout.ts";
import { listedScenarios, scenarioOfSuite } from "../labs/define.ts";
import { runOf } from "../labs/expected.ts";
import type { Lab, Run, Scenario } from "../labs/lab.ts";
import { type Bug, type BugVariant, bugsOf, variantsOf } from "../labs/parts/bug.ts";

/** The final state of the correct run, with its dumps by encoding bug. */
interface FinalState {
  readonly run: Run;
  readonly expected: Uint8Array;
  readonly dumps: Map<BugVariant, Uint8Array>;
}

interface EncodingVariant {
  readonly bug: Bug;
  readonly encoding: BugVariant;
}

/**
 * Finds the known encoding bug that is equivalent to a layout mutation, because a bug's text explains more. Both must give the same
 * final dumps in the lab's first short scenarios, and at least one dump must be wrong. So these scenarios should have varied states:
 * uncommitted history, deleted keys, ten items of a kind.
 */
export class EncodingBugMatcher {
  private readonly variants: readonly EncodingVariant[];
  private readonly scenarios: readonly Scenario[];
  private readonly states: FinalState[] = [];
  private readonly bugsByChange = new Map<ByteChange, Bug | null>();

  constructor(lab: Lab) {
    this.variants = bugsOf(lab.bugs, "encoding").flatMap((bug) =>
      variantsOf(bug).map((encoding) => ({ bug, encoding })),
    );
    this.scenarios = listedScenarios(lab)
      .map((listed) => scenarioOfSuite(lab, listed))
      .filter(({ steps }) => steps <= LIMITS.naming_steps)
      .slice(0, LIMITS.naming_states);
  }

  /** The known bug that is equivalent to a layout mutation; null if there is none. */
  bugOf(change: ByteChange): Bug | null {
    const known = this.bugsByChange.get(change);
    if (known !== undefined) return known;
    const bug = this.find(change);
    this.bugsByChange.set(change, bug);
    return bug;
  }

  /** Most changes match no bug in the first state, so later scenarios are seldom run. */
  private find(change: ByteChange): Bug | null {
    let { variants } = this;
    let changesDump = false;
    for (const [i, scenario] of this.scenarios.entries()) {
      const state = this.states[i] ?? finalState(scenario);
      this.states[i] = state;
      const dump = state.run.dump(change);
      changesDump ||= !areEqual(dump, state.expected);
      variants = variants.filter(({ encoding }) => areEqual(dumpOf(state, encoding), dump));
      if (variants.length === 0) return null;
    }
    return changesDump ? (variants[0]?.bug ?? null) : null;
  }
}

function finalState(scenario: Scenario): FinalState {
  const run = runOf(scenario);
  return { run, expected: run.dump(), dumps: new Map() };
}

function dumpOf({ run, dumps }: FinalState, encoding: BugVariant): Uint8Array {
  const dump = dumps.get(encoding) ?? run.dump(encoding);
  dumps.set(encoding, dump);
  return dump;
}
