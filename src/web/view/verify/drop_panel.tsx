import type { ComponentChildren } from "preact";
import { describeJobError } from "../../model/session/jobs.ts";
import { Alert } from "../parts/alert.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { useSession, useTakeFiles } from "../parts/session.ts";

interface PanelProps {
  readonly lab: { readonly name: string; readonly error?: string | null };
  /** Shown above the drop zone. The `children` are below it. */
  readonly before: ComponentChildren;
  readonly children?: ComponentChildren;
}

/** A panel that asks for the dump of one run. */
export function FileDropPanel({ lab, before, children }: PanelProps) {
  const { alert, check } = useSession();
  const error = alert ?? describeJobError(check.ofCustom.error) ?? lab.error ?? null;
  return (
    <section class="door" aria-labelledby="files">
      <h2 id="files">Check a dump of {lab.name}</h2>
      {before}
      <div class="dropzone">
        <FilesButton isPrimary onFiles={useTakeFiles()}>
          Drop files here, or choose them
        </FilesButton>
        <p class="hint">Your files stay in your browser.</p>
        <Alert text={error} />
      </div>
      {children}
    </section>
  );
}
