import { Problem } from "../../base/errors.ts";
import { describeStepRange, nounWithIds } from "../../base/text/lists.ts";
import { capitalise } from "../../base/text/sentences.ts";
import { linksOf } from "../cluster/cuts.ts";
import type { CutPlan, CutScenario, EditedScenario, PlannedCut } from "../parts/cut_plan.ts";
import type { Values } from "../parts/parameter_types.ts";
import { type declaration, REPLICAS, resolve } from "./parameters.ts";

interface ReplicaCut {
  readonly ids: readonly number[];
  readonly from: number;
  readonly until: number;
}

const CUT_PARAMETERS = ["cut", "cut_from", "cut_until"];
const REPLACED_PARAMETERS = ["workload", ...CUT_PARAMETERS, "stop"];

/** Edits the single cut of the `partition` workload (docs/specification/kv.md, "Workload"). */
export const cuts: CutPlan = {
  of: "nodes",
  parameters: CUT_PARAMETERS,

  cutsIn(scenario) {
    const cut = cutIn(scenario);
    if (cut === null || cut.from >= cut.until || cut.from >= scenario.steps) return [];
    const { ids, from } = cut;
    const words = `${nounWithIds("replica", ids)} ${ids.length === 1 ? "is" : "are"} cut off`;
    const links = ids.flatMap((id) => linksOf(id, REPLICAS));
    const until = Math.min(cut.until, scenario.steps);
    return [{ from, until, nodes: ids, links, unplugged: ids, words }];
  },

  switched(scenario, change) {
    const before = cutIn(scenario);
    const { at } = change;
    const side = "side" in change ? change.side : "place" in change ? [] : [change.node];
    if ("side" in change || ("isCut" in change && change.isCut)) {
      const time = { from: at, until: scenario.steps };
      const [planned] = cuts.cutsIn(scenario);
      const isSameTime = before?.from === time.from && before.until === time.until;
      if (planned !== undefined && !isSameTime) throw secondCutProblem(planned);
      if (side.length === 0) return withCut(scenario, before);
      const ids = new Set([...(isSameTime ? before.ids : []), ...side]);
      return withCut(scenario, { ids: [...ids].sort((a, b) => a - b), ...time });
    }
    return withCut(
      scenario,
      before === null || before.from >= at ? null : { ...before, until: at },
    );
  },
};

function withCut({ query }: CutScenario, cut: ReplicaCut | null): EditedScenario {
  const rest = Object.fromEntries(query.filter(([name]) => !REPLACED_PARAMETERS.includes(name)));
  const cutParameters: Record<string, string> =
    cut === null
      ? { workload: "default" }
      : {
          workload: "partition",
          cut: cut.ids.join(),
          cut_from: String(cut.from),
          cut_until: String(cut.until),
        };
  return { parameters: { ...rest, ...cutParameters }, unplugged: null };
}

function cutIn({ values }: CutScenario): ReplicaCut | null {
  const { cut, cut_from, cut_until } = resolve(values as Values<typeof declaration>);
  if (cut === undefined || cut_from === undefined || cut_until === undefined) return null;
  return { ids: cut.map(({ id }) => id).sort((a, b) => a - b), from: cut_from, until: cut_until };
}

function secondCutProblem({ words, from, until }: PlannedCut): Problem {
  const detail = `${capitalise(words)} in ${describeStepRange("operation", from, until)}. A run can have only one cut, so remove that one first`;
  return new Problem("invalid-parameters", [{ parameter: "cut", detail }]);
}
