import { useEffect, useRef, useState } from "preact/hooks";
import type { PageState } from "../../../report/page_url.ts";
import type { InputFile } from "../../engine/protocol.ts";
import type { ChangeState } from "../parts/props.ts";

/**
 * Packs digests, an event log or a large dump into the URL. If the URL already contains a file,
 * unpacks it and passes it to `onFile` (null if it is unreadable). `isUnpacking` is true until
 * then.
 */
export function useLinkedFile(
  { tab, files }: PageState,
  file: InputFile | null,
  change: ChangeState,
  onFile: (file: File | null) => void,
): { readonly isUnpacking: boolean; readonly isTooLarge: boolean } {
  /** The bytes that were last packed or unpacked, and their text in the URL. */
  const lastPacked = useRef<{ bytes: Uint8Array | null; text: string | null }>(NO_FILE);
  const [tooLarge, setTooLarge] = useState<Uint8Array | null>(null);
  const isUnpacking = tab === "verify" && files !== null && files !== lastPacked.current.text;
  useEffect(() => {
    if (!isUnpacking) return;
    let isCurrent = true;
    const take = (inputFile: InputFile | null) => {
      if (!isCurrent) return;
      lastPacked.current = { bytes: null, text: files };
      onFile(inputFile && new File([inputFile.bytes as BlobPart], inputFile.name));
    };
    import("../../model/packed_files.ts")
      .then(({ unpackFiles }) => unpackFiles(files))
      .then(({ files: [first, second] }) => take(first ?? second))
      .catch(() => take(null));
    return () => {
      isCurrent = false;
    };
  }, [isUnpacking, files]);

  const bytes = file?.bytes ?? null;
  useEffect(() => {
    if (tab !== "verify" || file === null) return;
    if (bytes === lastPacked.current.bytes) return change({ files: lastPacked.current.text });
    let isCurrent = true;
    import("../../model/packed_files.ts")
      .then(({ packFiles }) => packFiles({ files: [null, file], layouts: [] }))
      .then((text) => {
        if (!isCurrent) return;
        lastPacked.current = { bytes, text };
        if (text === null) setTooLarge(bytes);
        change({ files: text });
      });
    return () => {
      isCurrent = false;
    };
  }, [bytes, tab]);
  return { isUnpacking, isTooLarge: bytes !== null && bytes === tooLarge };
}

const NO_FILE = { bytes: null, text: null };
