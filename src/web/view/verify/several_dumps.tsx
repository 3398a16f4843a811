import type { LabSummary } from "../../engine/protocol.ts";
import { dumpScript } from "../../model/dump_script.ts";
import { saveFile } from "../parts/copy.tsx";
import type { HeldInSet } from "./dropped_set.ts";
import type { HandedOver } from "./submission.ts";

export function saveScript(lab: LabSummary): void {
  saveFile("dumps.sh", dumpScript(lab));
}

/** Offers to check all scenarios in one go. */
export function AllScenarios({ lab }: { lab: LabSummary }) {
  return (
    <p class="all-scenarios">
      <b>Or all {lab.scenarios.length} scenarios at once:</b>{" "}
      <button type="button" onClick={() => saveScript(lab)}>
        Save dumps.sh
      </button>
      , run <code>sh dumps.sh ./{lab.program}</code>, and drop the folder <code>dumps/</code> here.
    </p>
  );
}

/** Says how many of the dumps that came together are right, and opens each of the others. */
export function DumpSet({
  set,
  open,
  shown,
}: Pick<HandedOver, "set" | "open"> & { shown: HeldInSet | undefined }) {
  if (set.length === 0) return null;
  const others = set.filter(({ isRight }) => !isRight);
  const right = set.length - others.length;
  return (
    <p class="actions dump-set">
      <b>
        {others.length === 0 ? `All ${right}` : `${right} of ${set.length}`} dumps{" "}
        {right === 1 ? "is" : "are"} right.
      </b>
      {others.length > 0 && (others.every(({ isSure }) => isSure) ? "Wrong:" : "The others:")}
      {others.map((one) => (
        <button key={one.name} type="button" aria-pressed={one === shown} onClick={() => open(one)}>
          {one.isSure ? one.scenario : one.name}
          {one.dump.length === 0 && " (empty)"}
        </button>
      ))}
    </p>
  );
}
