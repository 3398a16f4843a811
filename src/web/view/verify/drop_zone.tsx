import { useEffect, useRef } from "preact/hooks";
import { Alert } from "../parts/alert.tsx";
import { FilesButton } from "../parts/drop.tsx";
import { useTakeFiles } from "../parts/session.ts";

/** Asks for the dump of one run. */
export function DropZone({ error }: { error: string | null }) {
  const zone = useRef<HTMLDivElement>(null);
  // A long form may have pushed the zone below the screen.
  useEffect(() => {
    if (error !== null) zone.current?.scrollIntoView({ block: "nearest" });
  }, [error]);
  return (
    <div class="dropzone" ref={zone}>
      <FilesButton isPrimary onFiles={useTakeFiles()}>
        Drop files here, or choose them
      </FilesButton>
      <p class="hint">Your files stay in your browser.</p>
      <Alert text={error} />
    </div>
  );
}
