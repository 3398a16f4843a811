import type { ServedPreview } from "../../../report/links/lab_previews.ts";
import { defaultSubject, namesRun, type Subject } from "../../../report/links/page_url.ts";
import { describeGuess } from "../../../report/runs/scenario_messages.ts";
import { renderText } from "../../../report/text.ts";
import type { InputFile } from "../../engine/protocol.ts";
import { newId } from "../../model/session/store.ts";
import { Alert } from "../parts/alert.tsx";
import { CopyLine } from "../parts/copy.tsx";
import { choseRun, useSession } from "../parts/session.ts";
import { FileDropPanel } from "./drop_panel.tsx";
import { ExpectedHashView } from "./expected_hash.tsx";
import { describeWithheld, PasteSourceNote, WithheldVerdict } from "./paste_notes.tsx";
import { Announcement, VerdictHeading } from "./report.tsx";
import { DumpSet } from "./several_dumps.tsx";

/** The Verify tab for a custom lab. It shows the same text report as the API. */
export function ServedView({ lab, subject }: { lab: ServedPreview; subject: Subject }) {
  const { check, dispatch } = useSession();
  const { runLog, guess, source, ofCustom } = check;
  const submitted = check.dump ?? check.sha256;
  const report = ofCustom.result;
  // The engine may have read the file as a hash.
  const held = report?.actual.size_bytes === null ? null : check.dump;
  const suggested = check.run === "asked" ? subject.scenario : null;
  const scenario = suggested === null ? (report?.scenario ?? subject.scenario ?? "") : "";
  const choose = (id: string) => dispatch(choseRun({ ...defaultSubject(lab.id), scenario: id }));
  const showBytes = (file: InputFile) =>
    dispatch({ type: "compare/fetched", id: newId(), lab: lab.id, scenario, file });
  const listed = lab.scenarios.find(({ id }) => id === scenario);
  const withheld = describeWithheld(source, report);
  return (
    <div class="verify served">
      <h1 class="unseen">Verify a dump</h1>
      <FileDropPanel
        lab={lab}
        before={
          <>
            <label>
              Scenario{" "}
              <select
                value={scenario}
                onChange={({ currentTarget }) => choose(currentTarget.value)}
              >
                {!listed && <option value={scenario}>{scenario || "Choose…"}</option>}
                {lab.scenarios.map(({ id }) => (
                  <option key={id}>{id}</option>
                ))}
              </select>
              {lab.total > lab.scenarios.length &&
                ` Showing ${lab.scenarios.length} of ${lab.total}. The Compare tab lists them all.`}
            </label>
            {listed && submitted === null && (
              <ExpectedHashView sha256={listed.sha256} run={`${lab.id}, case ${listed.id}`} />
            )}
            {listed?.flags && <CopyLine text={listed.command} label="the command" />}
          </>
        }
      />
      <DumpSet />
      <PasteSourceNote subject={subject} />
      <Announcement verdict={withheld ?? (report && renderText(report))} cause={null} />
      <div class="result">
        {runLog !== null && (
          <Alert
            text={`For ${lab.id}, the web UI checks only dumps and hashes. To check digests, run assay exam.`}
          />
        )}
        {submitted !== null && !namesRun(subject) && (
          <h2 class="verdict asking">Choose the scenario that you ran.</h2>
        )}
        {suggested !== null && (
          <>
            <h2 class="verdict asking">Which scenario did you run?</h2>
            <p>
              {held?.name ?? "The hash"} matches the recording of {suggested}, but a wrong output of
              another scenario could too.
            </p>
            <p>
              <button type="button" onClick={() => choose(suggested)}>
                Check as {suggested}
              </button>
            </p>
          </>
        )}
        {ofCustom.isPending && <p class="hint working">Comparing…</p>}
        {source !== null && withheld !== null && (
          <WithheldVerdict source={source} sentence={withheld} />
        )}
        {report !== null && withheld === null && (
          <>
            <VerdictHeading
              verdict={report.verdict}
            >{`${held?.name ?? "The hash"}, checked as ${lab.id} ${scenario}`}</VerdictHeading>
            {guess !== null && <p>{describeGuess(guess)}</p>}
            <pre>{renderText(report)}</pre>
            {held !== null && report.expected.size_bytes !== null && (
              <p>
                <button type="button" onClick={() => showBytes(held)}>
                  Show the bytes
                </button>
              </p>
            )}
          </>
        )}
      </div>
    </div>
  );
}
