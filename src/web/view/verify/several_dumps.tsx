import type { LabSummary } from "../../engine/protocol.ts";
import { dumpScript } from "../../model/dump_script.ts";
import { saveFile } from "../parts/copy.tsx";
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
      , run <code>sh dumps.sh ./{lab.program}</code>, and drop the files in <code>dumps/</code>{" "}
      here.
    </p>
  );
}

/** Says how many of the dumps that came together are right, and opens each of the others. */
export function DumpSet({ set, held, open }: Pick<HandedOver, "set" | "held" | "open">) {
  if (set.length === 0) return null;
  const others = set.filter(({ isRight }) => !isRight);
  const right = set.length - others.length;
  if (others.length === 0)
    return (
      <p class="dump-set">
        <b>All {right} dumps are right.</b>
      </p>
    );
  return (
    <p class="actions dump-set">
      <b>
        {right} of {set.length} dumps {right === 1 ? "is" : "are"} right.
      </b>
      <label>
        Of the others, show{" "}
        <select
          value={others.findIndex(({ dump }) => dump === held?.dump)}
          onChange={({ currentTarget }) =>
            open(others[Number(currentTarget.value)] as (typeof set)[number])
          }
        >
          {others.map(({ name, dump }, i) => (
            <option key={name} value={i}>
              {dump.length === 0 ? `${name} (empty)` : name}
            </option>
          ))}
        </select>
      </label>
    </p>
  );
}
