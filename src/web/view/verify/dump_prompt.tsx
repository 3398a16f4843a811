import type { LabPreview } from "../../../report/exam/lab_previews.ts";
import type { Subject } from "../../../report/page_url.ts";
import type { LabSummary } from "../../engine/protocol.ts";
import { ExampleLink } from "../parts/example_link.tsx";
import { SubjectForm } from "../parts/subject_form.tsx";
import { FileDropPanel } from "./drop_panel.tsx";
import { HashOfRun } from "./expected_hash.tsx";

/** Shows a form for choosing a run, the run's expected hash, and a drop zone for its dump. */
export function DumpPrompt({
  labs,
  lab,
  subject,
  error,
  onSubject,
  onFiles,
  onExample,
}: {
  labs: readonly LabPreview[];
  lab: LabSummary;
  subject: Subject;
  error: string | null;
  onSubject(subject: Subject): void;
  onFiles(files: readonly File[]): void;
  onExample(): void;
}) {
  return (
    <FileDropPanel
      title={`Check a dump of ${lab.name}`}
      error={error}
      before={
        <>
          <SubjectForm
            {...{ labs, lab, subject }}
            error={null}
            hasCommand={false}
            onChange={onSubject}
          />
          <HashOfRun subject={subject} />
          <p class="hint">
            Replace <code>{lab.program}</code> with your program.
          </p>
        </>
      }
      onFiles={onFiles}
    >
      <p class="hint">
        Try an example: <ExampleLink onClick={onExample}>a dump of this run with a bug</ExampleLink>
        .
      </p>
    </FileDropPanel>
  );
}
