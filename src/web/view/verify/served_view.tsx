import { useState } from "preact/hooks";
import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import { defaultSubject, namesRun, type Subject } from "../../../report/page_url.ts";
import { describeGuess } from "../../../report/runs/scenario_messages.ts";
import { renderText } from "../../../report/text.ts";
import { fetchRecordedDump } from "../../engine/recorded_dump.ts";
import { describeJobError, jobKey } from "../../model/session/jobs.ts";
import { newId } from "../../model/session/store.ts";
import type { SubmittedFile } from "../../model/session/verify_inputs.ts";
import { Alert } from "../parts/alert.tsx";
import { CopyLine } from "../parts/copy.tsx";
import { choseRun, useJob, useSession, useTakeFiles } from "../parts/session.ts";
import { FileDropPanel } from "./drop_panel.tsx";
import { ExpectedHashView } from "./expected_hash.tsx";
import { describeWithheld, PasteSourceNote, WithheldVerdict } from "./paste_notes.tsx";
import { Announcement, VerdictHeading } from "./report.tsx";
import { DumpSet } from "./several_dumps.tsx";

/** The Verify tab for a custom lab. It shows the same text report as the API. */
export function ServedView({ lab, subject }: { lab: ServedPreview; subject: Subject }) {
  const { check, alert, dispatch } = useSession();
  const { runLog, guess, source, ofCustom } = check;
  const takeFiles = useTakeFiles();
  const submitted = check.dump ?? check.sha256;
  const report = ofCustom.result;
  // The engine may have read the file as a hash.
  const held = report?.actual.size_bytes === null ? null : check.dump;
  const scenario = report?.scenario ?? subject.scenario ?? "";
  const listed = lab.scenarios.find(({ id }) => id === scenario);
  const withheld = describeWithheld(source, report);
  return (
    <div class="verify served">
      <h1 class="unseen">Verify a dump</h1>
      <FileDropPanel
        title={`Check a dump of ${lab.name}`}
        error={alert ?? describeJobError(ofCustom.error) ?? lab.error}
        onFiles={takeFiles}
        before={
          <>
            <label>
              Scenario{" "}
              <select
                value={scenario}
                onChange={({ currentTarget: { value } }) =>
                  dispatch(choseRun({ ...defaultSubject(lab.id), scenario: value }))
                }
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
      <DumpSet isBuiltIn={false} />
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
              <ShowBytes
                key={`${held.id} ${scenario}`}
                lab={lab.id}
                scenario={scenario}
                file={held}
              />
            )}
          </>
        )}
      </div>
    </div>
  );
}

/** Opens the dump beside the recorded one in Compare. */
function ShowBytes({
  lab,
  scenario,
  file,
}: {
  lab: string;
  scenario: string;
  file: SubmittedFile;
}) {
  const [id, setId] = useState<string | null>(null);
  const { error } = useJob(
    id === null
      ? null
      : {
          key: jobKey("recorded dump", id),
          run: () => fetchRecordedDump(lab, scenario),
          toEvent: ({ bytes, ...rules }) => ({
            type: "compare/opened",
            id,
            set: {
              files: [
                { name: `${lab}/${scenario}`, bytes },
                { name: file.name, bytes: file.bytes },
              ],
              ...rules,
            },
          }),
        },
  );
  return (
    <>
      <p>
        <button type="button" onClick={() => setId(newId())}>
          Show the bytes
        </button>
      </p>
      <Alert text={describeJobError(error)} />
    </>
  );
}
