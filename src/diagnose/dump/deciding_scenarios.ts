import type { RunContext } from "../../base/run_context.ts";
import { listedScenarios } from "../../labs/define.ts";
import type { Scenario } from "../../labs/lab.ts";
import { bestDistinguishingScenario } from "../hypotheses/distinguish_causes.ts";
import type { EquivalenceClass } from "../hypotheses/equivalence_classes.ts";
import { hypothesesOf } from "../hypotheses/hypotheses.ts";

/** The ids of scenarios that distinguish the causes of one dump; null where none does. */
export interface DecidingScenarios {
  readonly best: string | null;
  /** The best of the published scenarios, which any port can run. */
  readonly published: string | null;
}

interface Options {
  /** The scenarios that distinguish all known bugs among the causes. */
  readonly toldApart: readonly string[];
  readonly hasTriedMutations: boolean;
  readonly runContext: RunContext | undefined;
}

export async function findDecidingScenarios(
  { lab, listed }: Scenario,
  classes: readonly EquivalenceClass[],
  { toldApart, hasTriedMutations, runContext }: Options,
): Promise<DecidingScenarios> {
  const isPublished = (id: string) => lab.scenarios.some((published) => published.id === id);
  const [known = null] = toldApart;
  const knownPublished = toldApart.find(isPublished) ?? null;
  if (classes.length < 2 || (!hasTriedMutations && known !== null))
    return { best: known, published: knownPublished };

  const { bugs: variants } = await hypothesesOf(lab);
  const rivals = classes.map(({ bugs, hypotheses }) =>
    hypotheses.length > 0
      ? hypotheses
      : variants.filter((hypothesis) => hypothesis.bugs[0] === bugs[0]),
  );
  const bestOf = (isWanted: (id: string) => boolean) => {
    const skipped = listedScenarios(lab).filter(
      (candidate) => candidate === listed || !isWanted(candidate.id),
    );
    const ids = new Set(skipped.map(({ id }) => id));
    return bestDistinguishingScenario(lab, rivals, ids, runContext);
  };
  const best = await bestOf(() => true);
  if (knownPublished !== null || best === null) return { best, published: knownPublished };
  return { best, published: isPublished(best) ? best : await bestOf(isPublished) };
}
