import { Alert } from "../parts/alert.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { useTakeFiles } from "../parts/session.ts";

/** Asks for the dump of one run. */
export function DropZone({ error = null }: { error?: string | null }) {
  return (
    <div class="dropzone">
      <FilesButton isPrimary onFiles={useTakeFiles()}>
        Drop files here, or choose them
      </FilesButton>
      <p class="hint">Your files stay in your browser.</p>
      <Alert text={error} />
    </div>
  );
}
