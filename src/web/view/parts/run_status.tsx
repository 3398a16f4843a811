import type { JobError } from "../../engine/protocol.ts";
import { withoutFlagBreaks } from "./marked_text.tsx";

export const RUN_STATUS_ID = "run-status";

/** Says what a run lacks, or what is wrong with it. It stays mounted, as a live region must. */
export function RunStatusNote(props: { errors: JobError["items"]; missing?: string | null }) {
  return (
    <div id={RUN_STATUS_ID} class="run-status" role="status">
      {props.missing && <p>{withoutFlagBreaks(props.missing)}</p>}
      {props.errors.map(({ detail }) => (
        <p key={detail} class="error">
          {withoutFlagBreaks(detail)}
        </p>
      ))}
    </div>
  );
}
