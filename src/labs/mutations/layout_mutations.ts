import { areEqual } from "../../base/bytes.ts";
import { LIMITS } from "../../base/limits.ts";
import { byteChangesOf } from "../../dumps/layout/byte_changes.ts";
import type { ByteChange } from "../../dumps/layout/layout.ts";
import { instantiateScenario, listedScenarios } from "../define.ts";
import { runScenarioSync } from "../expected.ts";
import type { Lab, Run } from "../lab.ts";
import { bugsOf, variantsOf, type WrongEncoding } from "../parts/bug.ts";

const changesByLab = new WeakMap<Lab, readonly ByteChange[]>();

/** Maps a layout mutation's id to the equivalent known bug, for the few that have one. */
export type LayoutBugs = Readonly<Record<string, string>>;

/** The generic layout mutations, plus those that the lab declares. */
export function layoutChangesOf(lab: Lab): readonly ByteChange[] {
  const { layout, layout_changes = [] } = lab;
  const changes = changesByLab.get(lab) ?? [...byteChangesOf(layout), ...layout_changes];
  changesByLab.set(lab, changes);
  return changes;
}

/**
 * Matches layout mutations to equivalent known encoding bugs, whose descriptions are more helpful.
 * Both must give the same final dumps in the lab's first short scenarios, at least one of them
 * wrong. Those scenarios should therefore have varied states: uncommitted history, deleted keys,
 * ten items of a kind.
 *
 * The build stores the result, so that the Worker needn't run these scenarios at startup.
 */
export function findLayoutBugs(lab: Lab): LayoutBugs {
  const states = listedScenarios(lab)
    .map((listed) => instantiateScenario(lab, listed))
    .filter(({ steps }) => steps <= LIMITS.naming_steps)
    .slice(0, LIMITS.naming_states)
    .map((scenario) => cachedDumps(runScenarioSync(scenario)));
  const variants = bugsOf(lab.bugs, "encoding").flatMap((bug) => variantsOf(bug));

  const bugs: Record<string, string> = {};
  for (const change of layoutChangesOf(lab)) {
    const equivalent = variants.find((variant) =>
      states.every((dump) => areEqual(dump(change), dump(variant))),
    );
    if (equivalent === undefined) continue;
    if (states.some((dump) => !areEqual(dump(change), dump()))) bugs[change.id] = equivalent.bug;
  }
  return bugs;
}

/** Returns a function that dumps a finished run, cached per encoding. */
function cachedDumps(run: Run): (encoding?: WrongEncoding) => Uint8Array {
  const dumps = new Map<WrongEncoding | undefined, Uint8Array>();
  return (encoding) => {
    const dump = dumps.get(encoding) ?? run.dump(encoding);
    dumps.set(encoding, dump);
    return dump;
  };
}
