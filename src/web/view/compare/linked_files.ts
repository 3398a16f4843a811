import { useEffect, useRef, useState } from "preact/hooks";
import { InputText } from "../../../base/text/input_text.ts";
import { fragmentOf } from "../../../report/page_url.ts";
import type { InputLayout } from "../../engine/protocol.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { type FileSet, NO_FILES, packFiles, unpackFiles } from "../../model/packed_files.ts";
import type { ViewProps } from "../parts/props.ts";

/** The last comparison, for users who come back from another tab. */
let last = NO_FILES;

/** Sets the files that Compare shows when it is opened next. */
export function setFilesToCompare(set: FileSet): void {
  last = set;
}

export type FilesState = ReturnType<typeof useFiles>;

/** Keeps the compared files in sync with the URL. */
export function useFiles({ state, change }: Pick<ViewProps, "state" | "change">) {
  const [set, setSet] = useState<FileSet>(() => {
    const { dump, dump_b } = state;
    if (dump === null && dump_b === null) return state.files === null ? last : NO_FILES;
    // A single dump is the user's submission from the Verify tab, so it is the file to check.
    if (dump !== null && dump_b === null) {
      return { files: [null, { name: "dump.bin", bytes: dump }], layouts: [] };
    }
    // Older links contain both dumps, without their names.
    const named = (name: string, bytes: Uint8Array | null) => bytes && { name, bytes };
    return { files: [named("a.bin", dump), named("b.bin", dump_b)], layouts: [] };
  });
  const [packed, setPacked] = useState<{ of: FileSet; text: string | null } | null>(null);
  const [error, setError] = useState<string | null>(null);
  /** The packed files that were last read from the URL or written to it. */
  const lastPacked = useRef<string | null>(null);

  useEffect(() => {
    const { files } = state;
    if (files === null || files === lastPacked.current) return;
    lastPacked.current = files;
    unpackFiles(files).then(
      (unpacked) => {
        // Ignore the result if the link has changed in the meantime.
        if (lastPacked.current !== files) return;
        setError(null);
        setSet(unpacked);
      },
      () => setError("The files in this link can't be read. The link may be incomplete."),
    );
  }, [state.files]);
  useEffect(() => {
    last = set;
    if (isEmpty(set)) return;
    let isCurrent = true;
    packFiles(set).then((text) => {
      if (!isCurrent) return;
      setPacked({ of: set, text });
      lastPacked.current = text;
      change({ files: text, dump: null, dump_b: null, sha256: null, finding: null });
    });
    return () => {
      isCurrent = false;
    };
  }, [set]);

  const put = (to: (before: FileSet) => FileSet) => {
    setError(null);
    setSet((before) => {
      const next = to(before);
      if (isEmpty(next)) {
        lastPacked.current = null;
        change({ files: null, dump: null, dump_b: null, at: null });
      } else if (next.files !== before.files) change({ at: null });
      return next;
    });
  };
  const text = packed?.of === set ? packed.text : null;
  const address = { ...state, subject: null, tab: "compare" as const, files: text };
  return {
    set,
    put,
    /** Null while the files are being packed, or if they are too large for a link. */
    link: text === null ? null : `${location.origin}/${fragmentOf(address)}`,
    isTooLarge: packed?.of === set && text === null,
    /** Why the last files were rejected. `put` clears it. */
    error,
    setError,
  };
}

function isEmpty({ files, layouts }: FileSet): boolean {
  return files.every((file) => file === null) && layouts.length === 0;
}

/** Reads a text file, such as a layout. Throws if it is too large or unreadable. */
export async function readNamedText(file: File): Promise<InputLayout> {
  const { name, bytes } = await readInputFile(file);
  return { name, text: new InputText(bytes).text };
}
