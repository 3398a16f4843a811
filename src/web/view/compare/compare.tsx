import { useCallback, useEffect, useMemo, useState } from "preact/hooks";
import { firstDifference } from "../../../base/bytes.ts";
import { hexOffset } from "../../../base/hex.ts";
import { LIMITS } from "../../../base/limits.ts";
import { cancelJobs, runJob } from "../../engine/client.ts";
import type { ComparedFiles, InputFile, InputLayout } from "../../engine/protocol.ts";
import { sidesAround } from "../../engine/sides.ts";
import { exampleFiles } from "../../model/example_files.ts";
import { type FileSet, NO_FILES } from "../../model/packed_files.ts";
import { filesOfRoots, type Root } from "../../model/roots.ts";
import "../../style/compare.css";
import { readInputFile } from "../../engine/read_file.ts";
import { DumpBrowser } from "../bytes/browser.tsx";
import { DropOverlay, droppedFilePath, FileButton, FilesButton, useDrop } from "../parts/drop.tsx";
import { TwoFilesExample } from "../parts/example_link.tsx";
import type { ViewProps } from "../parts/props.ts";
import { ComparisonResult } from "./compare_result.tsx";
import { FileGroups } from "./file_groups.tsx";
import { FileSlot } from "./file_slot.tsx";
import { FolderList, type Folders, pairDropped } from "./folders.tsx";
import { LayoutButtons, LayoutEditor } from "./layout_editor.tsx";
import { readNamedText, useFiles } from "./linked_files.ts";
import { OptionControls } from "./option_controls.tsx";
import { RecordedDumps } from "./recorded_dumps.tsx";

const LAYOUT_FILE = /\.ksy$/i;
const PROTO_FILE = /\.proto$/i;

/** Compares two or more files of any program, or all files of two folders. */
export function CompareView(view: ViewProps) {
  const held = useFiles(view);
  const { set, put, setError } = held;
  const [folders, setFolders] = useState<Folders | null>(null);
  const [swappedVerdict, onSwapped] = useState<string | null>(null);
  const [peers, setPeers] = useState<readonly InputFile[] | null>(null);
  const [edited, onEdit] = useState<string | null>(null);
  const replacing = view.served.filter(({ replaces }) => replaces !== null).map(({ id }) => id);
  const { compared, percent, error: jobError } = useComparison(set, replacing);
  const [a, b] = set.files;
  const take = useCallback(async (dropped: readonly File[], side: 0 | 1 | null = null) => {
    try {
      const isLayout = ({ name }: File) => side === null && LAYOUT_FILE.test(name);
      const others = dropped.filter((file) => !isLayout(file));
      const folderPair = pairDropped(others);
      // Treat a .proto file as a schema only if there are three or more files.
      const protos =
        folderPair === null && others.length > 2
          ? others.filter(({ name }) => PROTO_FILE.test(name))
          : [];
      const files = others.filter((file) => !protos.includes(file));
      if (folderPair === null) checkPeers(files);
      const [inputFiles, layouts, proto] = await Promise.all([
        Promise.all((folderPair === null ? files : []).map((file) => readInputFile(file))),
        Promise.all(dropped.filter(isLayout).map(readNamedText)),
        Promise.all(protos.map(readNamedText)),
      ]);
      if (files.length > 0) {
        setFolders(folderPair);
        setPeers(
          inputFiles.length > 2
            ? inputFiles.map((file, i) => ({ ...file, name: droppedFilePath(files[i] as File) }))
            : null,
        );
      }
      put((before) => ({
        ...withLayouts(
          folderPair === null ? withAddedFiles(before, inputFiles, side) : NO_FILES,
          layouts,
        ),
        ...(proto.length > 0 && { proto }),
      }));
    } catch (error) {
      setError((error as Error).message);
    }
  }, []);
  const isOver = useDrop(useCallback((roots: readonly Root[]) => take(filesOfRoots(roots)), []));
  const hasMany = folders !== null || peers !== null;
  const isEmpty = a === null && b === null && set.layouts.length === 0 && !hasMany;
  // The paste fields stay visible, so that the user can go on typing.
  const hasPasted = set.files.some((file) => file?.isPasted);
  const hasSlots = !hasMany && (a === null || b === null || hasPasted);
  const clear = () => {
    setFolders(null);
    setPeers(null);
    put(() => NO_FILES);
  };
  const { layouts } = set;
  const editing = {
    layouts,
    edited,
    onEdit,
    error: compared?.layout_error,
    onChange: (next: readonly InputLayout[]) => put((before) => ({ ...before, layouts: next })),
  };
  const error = held.error ?? jobError;
  return (
    <div class="compare">
      <h1 class={a !== null && b !== null && !hasPasted ? "unseen" : undefined}>
        Compare two files
      </h1>
      {(isEmpty || hasPasted) && (
        <p class="about">
          Find the first difference between two dumps, save files or logs from any program. Your
          files stay in your browser.
        </p>
      )}
      {folders !== null && <FolderList {...{ folders, layouts, put }} />}
      {peers !== null && <FileGroups {...{ peers, set, put, replacing, onSwapped }} />}
      <div class="intake">
        {hasSlots && (
          <div class="slots">
            {([0, 1] as const).map((side) => (
              <FileSlot
                key={side}
                side={side}
                file={set.files[side]}
                isPrimary={set.files.indexOf(null) === side}
                // If only B is set, the engine receives it as the first file.
                error={(set.files[side] && compared?.paste_errors?.[a === null ? 0 : side]) ?? null}
                onFile={(file) => take([file], side)}
                onPaste={(file) =>
                  put((before) =>
                    withFiles(
                      before,
                      side === 0 ? file : before.files[0],
                      side === 1 ? file : before.files[1],
                    ),
                  )
                }
              />
            ))}
          </div>
        )}
        {a !== null && b !== null && (
          <details class="pair asked">
            <summary>
              {!hasPasted && (
                <>
                  A <b>{a.name}</b> and B <b>{b.name}</b>, {describeSizes(a, b)}{" "}
                </>
              )}
              <span class="link">{hasPasted ? "Options" : "change"}</span>
            </summary>
            <span class="actions">
              {!hasPasted && (
                <>
                  <FileButton onFile={(file) => take([file], 0)}>Replace A…</FileButton>
                  <FileButton onFile={(file) => take([file], 1)}>Replace B…</FileButton>
                </>
              )}
              <button type="button" onClick={() => put((before) => withFiles(before, b, a))}>
                Swap A and B
              </button>
              <button type="button" onClick={clear}>
                Clear all
              </button>
            </span>
            <OptionControls {...held} />
          </details>
        )}
        {(layouts.length > 0 || (compared?.read_as === "bytes" && !compared.paste_errors)) && (
          <div class="actions">
            {(layouts.length === 0 || edited !== null || editing.error !== undefined) && (
              <FilesButton onFiles={(files) => take(files)}>
                {layouts.length === 0 ? "Choose a layout…" : "Add a layout…"}
              </FilesButton>
            )}
            <LayoutButtons {...editing} size={(a ?? b)?.bytes.length ?? 0} />
          </div>
        )}
      </div>
      {a === null && b === null && layouts.length > 0 && !hasMany && (
        <p class="about">
          <b>{layouts.map(({ name }) => name).join(", ")}</b> loaded. Drop a dump to see its fields,
          or two dumps to compare them.
        </p>
      )}
      <RecordedDumps {...held} />
      {error != null && (
        <p class="error" role="alert">
          {error}
        </p>
      )}
      {isOver && <DropOverlay>Drop two files or folders, and a layout if you have one</DropOverlay>}
      {isEmpty && (
        <p class="examples hint">
          Try an example: <TwoFilesExample onClick={() => put(exampleFiles)} />.
        </p>
      )}
      {a !== null && b !== null && (compared === null || percent !== null) && jobError === null && (
        <Progress {...view} {...{ a, b, percent }} isDecoded={hasPasted || set.as !== undefined} />
      )}
      <ComparisonResult {...{ view, held, compared, swappedVerdict }} arePeers={peers !== null}>
        <LayoutEditor {...editing} />
      </ComparisonResult>
    </div>
  );
}

/** Throws if there are too many files or folders to compare. Folders are compared only in pairs. */
function checkPeers(files: readonly File[]): void {
  const { size: folders } = new Set(
    files.map((file) => droppedFilePath(file).slice(0, -file.name.length)),
  );
  if (folders > 2 && files.length > folders)
    throw new Error(`Can't compare ${folders} folders at once. Drop two.`);
  if (files.length > LIMITS.grouped_files) {
    throw new Error(
      `Can't compare ${files.length} files at once. The limit is ${LIMITS.grouped_files}.`,
    );
  }
}

/** Shows a comparison's progress, and the first differing byte, which is quick to find. */
function Progress({
  a,
  b,
  percent,
  isDecoded,
  state,
  change,
}: ViewProps & { a: InputFile; b: InputFile; percent: number | null; isDecoded: boolean }) {
  const at = useMemo(() => firstDifference(a.bytes, b.bytes) ?? -1, [a, b]);
  const isShown = percent === null && at >= 0 && !isDecoded;
  const isLarge = Math.max(a.bytes.length, b.bytes.length) > LIMITS.shown_dump_bytes;
  const sides = useMemo(
    () => isLarge && isShown && sidesAround(at, a.bytes, b.bytes, null),
    [a, b, isShown],
  );
  const isParsing = percent !== null && percent < 100;
  const share = isParsing && percent > 0 ? percent : null;
  return (
    <>
      <p class="comparing">
        <progress
          aria-label="Comparing"
          max={100}
          key={share === null}
          {...(share === null ? {} : { value: share })}
        />{" "}
        <span role="status">
          {isParsing ? "Parsing both files with the layout…" : "Comparing…"}
          {isShown && ` The first difference is at byte ${at} (${hexOffset(at)}).`}
        </span>
        {share !== null && ` about ${share} %`}
      </p>
      {sides && (
        <DumpBrowser
          {...{ sides }}
          names={[a.name, b.name]}
          at={state.at}
          onSelect={(at) => change({ at })}
        />
      )}
    </>
  );
}

interface ComparisonState {
  /** Null until the engine has answered. */
  readonly compared: ComparedFiles | null;
  /**
   * The percentage of large files parsed with the layout, or null when done. Until then, `compared`
   * has no field names.
   */
  readonly percent: number | null;
  readonly error: string | null;
}

/** Larger files are first compared without the layout, because parsing them can take seconds. */
const LARGE_FILE_BYTES = 2 << 20;

/** Compares the files in the engine, or parses a single file. */
function useComparison(set: FileSet, replacing: readonly string[]): ComparisonState {
  const [comparison, setComparison] = useState({ ...NO_COMPARISON, of: NO_FILES });
  useEffect(() => {
    const [first = null, second = null] = set.files.filter((file) => file !== null);
    if (first === null) return;
    const files = [first, second] as const;
    const isLarge =
      second !== null && first.bytes.length > LARGE_FILE_BYTES && set.layouts.length > 0;
    let [isCurrent, isDone] = [true, false];
    const compare = async () => {
      const plain = isLarge
        ? await runJob("compare", { files, layouts: [], as: set.as, replacing })
        : null;
      if (!isCurrent) return;
      const onProgress = (percent: number) => {
        if (isCurrent && isLarge) setComparison({ of: set, compared: plain, percent, error: null });
      };
      onProgress(0);
      const next = await runJob("compare", { ...set, files, replacing }, onProgress);
      if (!isCurrent) return;
      setComparison(({ of, compared: before }) => {
        // Keep the previous field names while the layout being edited has an error.
        const { layout_error } = next;
        const isNamed = of.files === set.files && before?.read_as === "layout";
        const compared = isNamed && layout_error ? { ...before, layout_error } : next;
        return { ...NO_COMPARISON, of: set, compared };
      });
    };
    compare()
      .catch(
        ({ message: error }: Error) =>
          isCurrent && setComparison({ of: set, ...NO_COMPARISON, error }),
      )
      .finally(() => {
        isDone = true;
      });
    return () => {
      isCurrent = false;
      // Cancel a slow comparison, which would otherwise delay the next one.
      if (isLarge && !isDone) cancelJobs();
    };
  }, [set]);
  // While the user edits a layout, the old field names stay until the new result arrives.
  return comparison.of.files === set.files ? comparison : NO_COMPARISON;
}

const NO_COMPARISON: ComparisonState = { compared: null, percent: null, error: null };

/** Adds layouts to the set, replacing any with the same name. */
function withLayouts(before: FileSet, added: readonly InputLayout[]): FileSet {
  const all = new Map([...before.layouts, ...added].map((layout) => [layout.name, layout]));
  return { ...before, layouts: [...all.values()] };
}

/**
 * Adds files to the set. Two files replace A and B, and clear the options. A single file goes to
 * `side`, or else to A if it is empty, or else to B.
 */
function withAddedFiles(before: FileSet, added: readonly InputFile[], side: 0 | 1 | null): FileSet {
  const [first, second] = added;
  const [a, b] = before.files;
  if (first === undefined) return before;
  // With more than two files, FileGroups picks the pair to show.
  if (added.length > 2) return { ...NO_FILES, layouts: before.layouts };
  if (second !== undefined) return { files: [first, second], layouts: before.layouts };
  const isFirst = (side ?? (a === null ? 0 : 1)) === 0;
  return { ...before, files: isFirst ? [first, b] : [a, first] };
}

/** Sets both files. Pasted text is named A or B, after its slot. */
function withFiles(before: FileSet, a: InputFile | null, b: InputFile | null): FileSet {
  const named = (file: InputFile | null, name: string) =>
    file?.isPasted ? { ...file, name } : file;
  return { ...before, files: [named(a, "A"), named(b, "B")] };
}

function describeSizes(a: InputFile, b: InputFile): string {
  const [sizeA, sizeB] = [a.bytes.length, b.bytes.length];
  return sizeA === sizeB ? `${sizeA} bytes` : `${sizeA} and ${sizeB} bytes`;
}
