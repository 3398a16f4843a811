import type { Comparison } from "../../dumps/compare/comparator.ts";
import type { Lab, RunbookRow } from "../../labs/lab.ts";
import { CATCH_UP_ROW } from "../../labs/parts/catch_up.ts";
import type { Finding } from "../findings.ts";

interface Place {
  readonly row: RunbookRow | null;
  readonly comparison?: Comparison | null;
}

/**
 * A follower that hasn't caught up has an earlier state of the correct run, or an empty one. Many mutations give such a state by chance.
 * If the follower has committed too little, any known bug that commits less fits too. Then only the bugs of the catch-up keep their weight.
 */
export function weighForLaggingFollower(
  findings: readonly Finding[],
  { catch_up: catchUp }: Lab,
  { row, comparison }: Place,
): readonly Finding[] {
  if (catchUp === undefined || row?.id !== CATCH_UP_ROW) return findings;
  const isBehind = comparison?.first?.leaf?.kind === catchUp.progress;
  const isByChance = ({ certainty, bugs, changes }: Finding): boolean =>
    certainty !== "likely" &&
    changes[0]?.of !== "layout" &&
    bugs.every(({ id, kind }) => isBehind && kind === "protocol" && !catchUp.bugs.includes(id));
  const [weak, strong] = [findings.filter(isByChance), findings.filter((one) => !isByChance(one))];
  return [...strong, ...weak.map((one): Finding => ({ ...one, isWeak: true }))];
}
