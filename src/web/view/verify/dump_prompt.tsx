import { newId } from "../../model/session/store.ts";
import { ExampleLink } from "../parts/example_link.tsx";
import { choseRun, useRun, useSession } from "../parts/session.ts";
import { SubjectForm } from "../parts/subject_form.tsx";
import { FileDropPanel } from "./drop_panel.tsx";
import { HashOfRun } from "./expected_hash.tsx";

/** Shows a form for choosing a run, the run's expected hash, and a drop zone for its dump. */
export function DumpPrompt() {
  const { lab, subject } = useRun();
  const { dispatch } = useSession();
  const onExample = () => dispatch({ type: "example", id: newId(), subject });
  return (
    <FileDropPanel
      lab={lab}
      before={
        <>
          <SubjectForm {...{ lab, subject }} onChange={(next) => dispatch(choseRun(next))} />
          <HashOfRun subject={subject} isAlone />
          <p class="hint">
            Replace <code>{lab.program}</code> with your program.
          </p>
        </>
      }
    >
      <p class="hint">
        Try an example: <ExampleLink onClick={onExample}>a dump of this run with a bug</ExampleLink>
        .
      </p>
    </FileDropPanel>
  );
}
