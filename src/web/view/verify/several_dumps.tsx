import { plural } from "../../../base/text/plural.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { dumpScript } from "../../model/dump_script.ts";
import { saveFile } from "../parts/copy.tsx";
import type { DumpInSet } from "./dropped_set.ts";
import type { SubmissionState } from "./submission.ts";

export function saveScript(lab: LabSummary): void {
  saveFile("dumps.sh", dumpScript(lab));
}

/** Says how many of the submitted dumps are correct, with a button to open each of the others. */
export function DumpSet({
  set,
  open,
  shown,
  checksEvents = true,
}: Pick<SubmissionState, "set" | "open"> & {
  shown: DumpInSet | undefined;
  checksEvents?: boolean;
}) {
  if (set.length === 0) return null;
  const others = set.filter(({ isCorrect, hasWrongEvents }) => !isCorrect || hasWrongEvents);
  const correctCount = set.filter(({ isCorrect }) => isCorrect).length;
  const eventLogCount = set.filter(({ events }) => events !== null).length;
  const recognised = set.filter((one) => one.isCorrect && !one.isNamed).map((one) => one.scenario);
  const isAllCorrect = correctCount === set.length;
  const label = isAllCorrect
    ? "But the events of these runs are wrong or unreadable:"
    : others.every(({ isSure }) => isSure)
      ? "Wrong:"
      : "The others:";
  return (
    <p class="actions dump-set">
      <b>
        {isAllCorrect ? `All ${correctCount}` : `${correctCount} of ${set.length}`} dumps{" "}
        {correctCount === 1 ? "is" : "are"} correct
        {recognised.length > 0 && `; recognised scenarios: ${recognised.join(", ")}`}.
      </b>
      {others.length > 0 && label}
      {isAllCorrect && checksEvents && eventLogCount === 0 && "No events came with them."}
      {isAllCorrect &&
        eventLogCount > 0 &&
        others.length === 0 &&
        `So are the events of ${plural(eventLogCount, "run")}.`}
      {others.map((one) => (
        <button key={one.name} type="button" aria-pressed={one === shown} onClick={() => open(one)}>
          {one.isSure ? one.scenario : one.name}
          {one.dump.length === 0 && " (empty)"}
        </button>
      ))}
    </p>
  );
}
