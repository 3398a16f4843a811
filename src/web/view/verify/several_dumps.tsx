import { allOf, plural } from "../../../base/text/plural.ts";
import { capitalise } from "../../../base/text/sentences.ts";
import { specificationOf } from "../../../report/diagnosis/specification_address.ts";
import { YOUR_PROGRAM } from "../../../report/dump/unknown_program.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { dumpScript } from "../../model/dump_script.ts";
import { saveFile } from "../parts/copy.tsx";
import { type DumpInSet, hasRun } from "./dropped_set.ts";
import type { SubmissionState } from "./submission.ts";

export function saveScript(lab: LabSummary): void {
  saveFile("dumps.sh", dumpScript(lab));
}

export function EveryScenarioHint({ lab }: { lab: LabSummary }) {
  return (
    <p class="hint">
      To check every scenario,{" "}
      <button type="button" class="link" onClick={() => saveScript(lab)}>
        save dumps.sh
      </button>
      , run <code>sh dumps.sh {YOUR_PROGRAM}</code> and drop the folder.
    </p>
  );
}

/** Says how many of the submitted dumps are correct, with a button to open each of the others. */
export function DumpSet({
  set: all,
  open,
  shown,
  checksEvents = true,
}: Pick<SubmissionState, "set" | "open"> & {
  shown: DumpInSet | undefined;
  checksEvents?: boolean;
}) {
  const set = all.filter(hasRun);
  if (set.length === 0) return null;
  const others = set.filter(({ isCorrect, hasWrongEvents }) => !isCorrect || hasWrongEvents);
  const correctCount = set.filter(({ isCorrect }) => isCorrect).length;
  const eventLogCount = set.filter(({ events }) => events !== null).length;
  const recognised = set
    .filter((setDump) => setDump.isCorrect && !setDump.isNamed)
    .map((setDump) => setDump.scenario);
  const isAllCorrect = correctCount === set.length;
  const label = isAllCorrect
    ? "But these runs have wrong or unreadable event logs:"
    : others.every(({ isSure }) => isSure)
      ? "Wrong:"
      : "The others:";
  return (
    <>
      <p class="actions dump-set">
        <b>
          {correctCount === all.length
            ? capitalise(allOf(correctCount, "dumps"))
            : `${correctCount} of ${all.length} dumps`}{" "}
          {correctCount === 1 ? "is" : "are"} correct
          {recognised.length > 0 && `; recognised scenarios: ${recognised.join(", ")}`}.
        </b>
        {others.length > 0 && label}
        {isAllCorrect && checksEvents && eventLogCount === 0 && "No event logs were included."}
        {isAllCorrect &&
          eventLogCount > 0 &&
          others.length === 0 &&
          `So ${eventLogCount === 1 ? "is" : "are"} ${plural(eventLogCount, "event log")}.`}
        {others.map((setDump) => (
          <button
            key={setDump.name}
            type="button"
            aria-pressed={setDump === shown}
            onClick={() => open(setDump)}
          >
            {setDump.isSure ? setDump.scenario : setDump.name}
            {setDump.dump.length === 0 && " (empty)"}
          </button>
        ))}
      </p>
      <MissingFlags set={all} />
    </>
  );
}

/** Explains empty dumps by listing the flags that the program seems not to support. */
function MissingFlags({ set }: Pick<SubmissionState, "set">) {
  if (set.every(({ dump }) => dump.length === 0)) {
    return (
      <p class="missing-flags">
        Every file is empty. Check that your program runs, and that it supports <code>--dump</code>.
      </p>
    );
  }
  const empty = set.filter((setDump) => !hasRun(setDump));
  const [first] = empty;
  if (first === undefined) return null;
  const flags = [...new Set(empty.flatMap(({ lacks = [] }) => lacks))];
  const it = flags.length === 1 ? "it" : "them";
  return (
    <p class="missing-flags">
      <b>Not checked: {plural(empty.length, "empty file")}.</b> Your program doesn't seem to support{" "}
      <code>{flags.join(", ")}</code>: every run with {it} wrote nothing. The course doesn't define{" "}
      {it}; see <a href={specificationOf(first.lab)}>the specification</a>.
    </p>
  );
}
