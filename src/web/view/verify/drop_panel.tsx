import type { ComponentChildren } from "preact";
import { Alert } from "../parts/alert.tsx";
import { FilesButton } from "../parts/drop.tsx";

/** A panel that asks for the dump of one run. */
export function FileDropPanel({
  title,
  error,
  onFiles,
  before,
  children = null,
}: {
  title: string;
  /** Why the last file or hash was rejected. */
  error: string | null;
  onFiles(files: readonly File[]): void;
  /** Shown above the drop zone. */
  before: ComponentChildren;
  /** Shown below the drop zone. */
  children?: ComponentChildren;
}) {
  return (
    <section class="door" aria-labelledby="files">
      <h2 id="files">{title}</h2>
      {before}
      <div class="dropzone">
        <FilesButton isPrimary onFiles={onFiles}>
          Drop files here, or choose them
        </FilesButton>
        <p class="hint">Your files stay in your browser.</p>
        <Alert text={error} />
      </div>
      {children}
    </section>
  );
}
