import type { ComponentChildren } from "preact";
import { FilesButton } from "../parts/drop.tsx";
import { useTakeFiles } from "../parts/session.ts";

/** Asks for the dump of one run. */
export function DropZone({ children }: { children?: ComponentChildren }) {
  return (
    <div class="dropzone">
      <FilesButton isPrimary onFiles={useTakeFiles()}>
        Drop files here, or choose them
      </FilesButton>
      {children}
      <p class="hint">Your files stay in your browser.</p>
    </div>
  );
}
