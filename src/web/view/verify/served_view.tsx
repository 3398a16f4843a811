import { useEffect } from "preact/hooks";
import type { ServedPreview } from "../../../report/exam/lab_previews.ts";
import {
  defaultSubject,
  EMPTY_STATE,
  guessIn,
  namesRun,
  type Subject,
} from "../../../report/page_url.ts";
import { describeGuess } from "../../../report/runs/scenario_messages.ts";
import type { Report } from "../../../report/schema.ts";
import { renderText } from "../../../report/text.ts";
import { runJob } from "../../engine/client.ts";
import { setFilesToCompare } from "../compare/linked_files.ts";
import { fetchRecordedDump } from "../compare/recorded_dumps.tsx";
import { CopyLine } from "../parts/copy.tsx";
import type { DumpFile, ViewProps } from "../parts/props.ts";
import { FileDropPanel } from "./drop_panel.tsx";
import { ExpectedHashView } from "./expected_hash.tsx";
import { describeWithheld, PasteSourceNote, WithheldVerdict } from "./paste_notes.tsx";
import { findPasteSource } from "./paste_source.ts";
import { Announcement, VerdictHeading } from "./report.tsx";
import { DumpSet } from "./several_dumps.tsx";
import type { SubmissionProps } from "./submission.ts";
import { useResettingState } from "./verification.ts";

/** The Verify tab for a custom lab. It shows the same text report as the API. */
export function ServedView({
  lab,
  subject,
  state,
  change,
  submission,
}: Pick<ViewProps, "subject" | "state" | "change"> & SubmissionProps & { lab: ServedPreview }) {
  const { held, runLog } = submission;
  const submitted = held?.dump ?? state.sha256;
  const isNamed = namesRun(subject);
  const [result, setResult] = useServedReport(subject, isNamed ? submitted : null);
  const report = result instanceof Error ? null : result;
  const scenario = report?.scenario ?? subject.scenario ?? "";
  const listed = lab.scenarios.find(({ id }) => id === scenario);
  const guess = guessIn(state);
  const source = findPasteSource(
    held === null ? state.sha256 : (report?.actual.sha256 ?? null),
    held !== null,
  );
  const withheld = describeWithheld(source, report);
  const showBytes = async ({ name, dump }: DumpFile) => {
    const { bytes, ...rules } = await fetchRecordedDump(lab.id, scenario);
    setFilesToCompare({
      files: [
        { name: `${lab.id}/${scenario}`, bytes },
        { name, bytes: dump },
      ],
      ...rules,
    });
    change({ ...EMPTY_STATE, tab: "compare" }, "push");
  };
  return (
    <div class="verify served">
      <h1 class="unseen">Verify a dump</h1>
      <FileDropPanel
        title={`Check a dump of ${lab.name}`}
        error={result instanceof Error ? result.message : (submission.error ?? lab.error)}
        onFiles={submission.takeFiles}
        before={
          <>
            <label>
              Scenario{" "}
              <select
                value={scenario}
                onChange={({ currentTarget: { value } }) =>
                  submission.choose({ ...defaultSubject(lab.id), scenario: value })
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
      <DumpSet
        {...submission}
        isBuiltIn={false}
        shown={submission.set.find(({ dump }) => dump === submitted)}
      />
      <PasteSourceNote {...{ source, subject }} onHash={submission.takeLoggedHash} />
      <Announcement verdict={withheld ?? (report && renderText(report))} cause={null} />
      <div class="result">
        {runLog !== null && (
          <p class="error" role="alert">
            For {lab.id}, the web UI checks only dumps and hashes. To check digests, run assay exam.
          </p>
        )}
        {submitted !== null && !isNamed && (
          <h2 class="verdict asking">Choose the scenario that you ran.</h2>
        )}
        {submitted !== null && isNamed && result === null && <p class="hint working">Comparing…</p>}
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
                <button type="button" onClick={() => showBytes(held).catch(setResult)}>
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

/** Never returns an earlier submission's report, which would be shown as the new one's. */
function useServedReport(subject: Subject, submission: Uint8Array | string | null) {
  const [result, setResult] = useResettingState<Report | Error | null>(null, [subject, submission]);
  useEffect(() => {
    if (submission === null) return;
    let isCurrent = true;
    const settle = (next: Report | Error) => isCurrent && setResult(next);
    runJob("verify_served", { subject, submission }).then(settle, settle);
    return () => {
      isCurrent = false;
    };
  }, [subject, submission]);
  return [result, setResult] as const;
}
