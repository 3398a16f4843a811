import { EMPTY_STATE, type Subject } from "../../../report/page_url.ts";
import { type EngineError, runJob } from "../../engine/client.ts";
import type { ChangeState } from "../parts/props.ts";
import type { SubmissionState } from "./submission.ts";

/** Returns a function that submits an example dump, written by a program with a known bug. */
export function useExample(
  { submitDump }: Pick<SubmissionState, "submitDump">,
  onError: (detail: string) => void,
): (subject: Subject) => void {
  return (subject) => {
    runJob("example", { subject }).then(
      (dump) => submitDump("example.bin", dump, subject),
      ({ message }: EngineError) => onError(message),
    );
  };
}

/** Opens the two-file example in Compare. */
export async function compareExample(change: ChangeState): Promise<void> {
  const [{ setFilesToCompare }, { exampleFiles }] = await Promise.all([
    import("../compare/linked_files.ts"),
    import("../../model/example_files.ts"),
  ]);
  setFilesToCompare(exampleFiles());
  change({ ...EMPTY_STATE, tab: "compare" }, "push");
}
