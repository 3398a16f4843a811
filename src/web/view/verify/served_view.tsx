import type { ServedPreview } from "../../../report/links/lab_previews.ts";
import { namesRun, type Subject } from "../../../report/links/page_url.ts";
import { describeGuess } from "../../../report/runs/scenario_messages.ts";
import type { Report } from "../../../report/schema.ts";
import { renderText } from "../../../report/text.ts";
import { otherLabOf } from "../../model/classify.ts";
import { folderRoot } from "../../model/roots.ts";
import { describeJobError, jobKey } from "../../model/session/jobs.ts";
import type { SubmittedFile } from "../../model/session/verify_inputs.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { Alert } from "../parts/alert.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { dropped, useJob, useSession, useStateOf } from "../parts/session.ts";
import { AnswerButton } from "./answer_button.tsx";
import { CaseSearch, CaseView } from "./case_choice.tsx";
import { DropZone } from "./drop_zone.tsx";
import { describeWithheld, PasteSourceNote, WithheldVerdict } from "./paste_notes.tsx";
import { Announcement, VerdictHeading } from "./report.tsx";
import { DumpSet } from "./several_dumps.tsx";

/** The Verify tab for a custom lab. It shows the same text report as the API. */
export function ServedView({ lab, subject }: { lab: ServedPreview; subject: Subject }) {
  const { session, check, alert, dispatch } = useSession();
  const { runLog, guess, named, source, ofCustom } = check;
  const submitted = check.dump ?? check.sha256;
  const report = ofCustom.result;
  // The engine may have read the file as a hash.
  const held = report?.actual.size_bytes === null ? null : check.dump;
  const isAsking = check.run === "asked";
  const scenario = isAsking ? null : (report?.scenario ?? subject.scenario);
  const otherLab =
    report?.verdict !== "match" && held && otherLabOf(held.bytes, subject, session.site);
  const recognise = (file: SubmittedFile) =>
    dispatch({ type: "submitted", run: null, submission: { content: { kind: "file", file } } });
  const withheld = describeWithheld(source, report);
  return (
    <div class="verify served">
      <h1 class="unseen">Verify a dump</h1>
      <section class="door" aria-labelledby="files">
        <h2 id="files">Check a dump of {lab.name}</h2>
        <CaseSearch key={lab.id} lab={lab.id} chosen={scenario} />
        {scenario !== null && <CaseView lab={lab.id} name={scenario} />}
        <DropZone>
          <FilesButton isFolder onFiles={(files) => dispatch(dropped([folderRoot(files)]))}>
            Choose a folder…
          </FilesButton>
        </DropZone>
        <Alert
          text={alert ?? describeJobError(ofCustom.error ?? check.error) ?? lab.error ?? null}
        />
      </section>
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
        {isAsking && (
          <>
            <h2 class="verdict asking">Which scenario did you run?</h2>
            <p>
              {held?.name ?? "The hash"} {named && `is named after ${named.scenario}. It `}matches
              the recording of {subject.scenario}, but a wrong output of another scenario could too.
            </p>
            {[named ?? [], subject].flat().map((run) => (
              <AnswerButton key={run.scenario} label={`Check as ${run.scenario}`} subject={run} />
            ))}
          </>
        )}
        {otherLab && (
          <p class="actions">
            {held.name} starts like a dump of {otherLab.name}.
            <button type="button" onClick={() => recognise(held)}>
              Check it as {otherLab.name}
            </button>
          </p>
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
              <ServedBytes {...{ report }} file={held} />
            )}
          </>
        )}
      </div>
    </div>
  );
}

/** Shows a dump beside the answer that its report used, once the user asks for that. */
function ServedBytes({ report, file: { id, bytes } }: { report: Report; file: SubmittedFile }) {
  const [isShown, setShown] = useStateOf<boolean>(report);
  const key = jobKey("served bytes", report.lab, report.scenario, id);
  const { result, error, isPending } = useJob(
    isShown ? { key, run: (engine) => engine("served_bytes", { report, bytes }) } : null,
  );
  const { dump, files } = useSession().page;
  const hides = useJob({
    key: jobKey("hides bytes", report.lab, report.scenario),
    run: (engine) => engine("hides_bytes", { report }),
  });
  if (hides.result === null) return <Alert text={describeJobError(hides.error)} />;
  if (hides.result) {
    return (
      <p class="hint">
        The bytes aren't shown, because a value that the lab doesn't compare may be a secret.
        {(dump ?? files) !== null && " This page's URL contains your dump with those values."}
      </p>
    );
  }
  const isInexact = report.verdict === "match" && report.expected.sha256 !== report.actual.sha256;
  return (
    <div aria-busy={isPending}>
      <button type="button" onClick={() => setShown(!isShown)}>
        {isShown ? "Hide" : "Show"} the bytes
      </button>
      <Alert text={describeJobError(error)} />
      {result && isInexact && <p class="hint">The lab allows these differences.</p>}
      {result && <DumpBrowser sides={result} names={["Expected", "Yours"]} />}
    </div>
  );
}
