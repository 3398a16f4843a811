import { type ClosestBug, closestInWords } from "../../../report/diagnosis/dump_causes.ts";
import { plural } from "../../../report/words/plural.ts";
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
  openEvents,
  shown,
  closest,
  areEventsRight,
}: Pick<HandedOver, "set" | "open" | "openEvents"> & {
  shown: HeldInSet | undefined;
  closest: ClosestBug | null;
  areEventsRight: boolean;
}) {
  const others = set.filter(({ isRight, hasWrongEvents }) => !isRight || hasWrongEvents);
  const right = set.filter(({ isRight }) => isRight).length;
  const listings = set.filter(({ events }) => events !== null).length;
  const isAll = right === set.length;
  const label = isAll
    ? "But the events of these runs are wrong or unreadable:"
    : others.every(({ isSure }) => isSure)
      ? "Wrong:"
      : "The others:";
  return (
    <>
      {set.length > 0 && (
        <p class="actions dump-set">
          <b>
            {isAll ? `All ${right}` : `${right} of ${set.length}`} dumps{" "}
            {right === 1 ? "is" : "are"} right.
          </b>
          {others.length > 0 && label}
          {isAll && listings === 0 && "No events came with them."}
          {isAll && areEventsRight && `So are the events of ${plural(listings, "run")}.`}
          {others.map((one) => (
            <button
              key={one.name}
              type="button"
              aria-pressed={one === shown}
              onClick={() => (one.isRight ? openEvents(one) : open(one))}
            >
              {one.isSure ? one.scenario : one.name}
              {one.dump.length === 0 && " (empty)"}
            </button>
          ))}
        </p>
      )}
      {closest !== null && <p class="dump-set">{closestInWords(closest)}</p>}
    </>
  );
}
