import type {
  ComparedFiles,
  ComparedFolders,
  FolderFile,
  GroupedFiles,
  InputFile,
  InputFolder,
  WholeResult,
} from "../../engine/protocol.ts";
import { describeJobError, type Job, type JobOutcome, jobKey, type Need } from "../session/jobs.ts";
import type { Site } from "../session/site.ts";
import { newId } from "../session/store.ts";
import type { Arrival, CompareEvent, CompareInputs, Incoming } from "./compare_inputs.ts";
import type { FileSet, LinkedSet, PackedLink } from "./packed_files.ts";

/** What Compare shows for its current inputs. Whatever is pending or doesn't apply is absent. */
export interface CompareOutcome {
  readonly error?: string | null;
  /** Whether the layouts are left from earlier files, and aren't used for these. */
  readonly areLayoutsSetAside?: boolean;
  readonly folders?: JobOutcome<ComparedFolders>;
  readonly peers?: JobOutcome<GroupedFiles>;
  /** The label of the pair that is open among several. */
  readonly open?: string;
  /** Replaces the verdict if the open pair's first file is the one that disagrees with the rest. */
  readonly swappedVerdict?: string | null;
  /** The result of all files, if the pair is only a part of them. */
  readonly whole?: WholeResult | undefined;
  /** The pair to compare, with the options that apply to it. */
  readonly set?: FileSet;
  readonly compared?: ComparedFiles | null;
  /** Set while large files are parsed with the layout. Until then, `compared` lacks the layout. */
  readonly percent?: number;
  /** Absent until the link is ready. */
  readonly link?: PackedLink;
}

type Needs = Need<CompareEvent>;

export function deriveCompare(inputs: CompareInputs, site: Site, need: Needs): CompareOutcome {
  const replacing = site.served.filter(({ replaces }) => replaces !== null).map(({ id }) => id);
  const [incoming] = inputs.choices.incoming;
  if (incoming !== undefined) need(arrivalJob(incoming, inputs.choices.layouts, site));
  if (incoming !== undefined || inputs.choices.refusal !== null)
    return { error: inputs.choices.refusal };
  const applies = doLayoutsApply(inputs, need);
  if (applies === null) return {};
  const used = applies ? inputs : { ...inputs, choices: { ...inputs.choices, layouts: [] } };
  const chosen = { ...choosePair(used, replacing, need), areLayoutsSetAside: !applies };
  const { set, whole } = chosen;
  if (set === undefined) return chosen;
  const { files, ...settings } = set;
  const pairId = [inputs.sources.id, chosen.open ?? null];
  const link =
    inputs.choices.link === null
      ? need(linkJob(jobKey("link", pairId, settings, whole ?? null), { ...set, whole })).result
      : { text: inputs.choices.link, hasFiles: files.some((file) => file !== null) };
  const result = comparePair(
    pairId,
    { ...set, isInFolder: whole?.folders !== undefined },
    replacing,
    need,
  );
  // Wait for the link, so that the address bar always has the result that is on screen.
  return link === null ? chosen : { ...chosen, ...result, link };
}

/** A layout from earlier files could hide differences, so it must fit. Null while that is checked. */
function doLayoutsApply({ sources, choices }: CompareInputs, need: Needs): boolean | null {
  const { layouts, layoutsFor, options } = choices;
  if (layouts.length === 0 || layoutsFor?.length !== 0) return true;
  const files =
    sources.kind === "folders"
      ? sources.folders.flatMap((folder) => [...folder.files.values()])
      : [...sources.files].filter((file) => file !== null);
  const { isPending, result } = need({
    key: jobKey("layout fits", sources.id, layouts, options.as),
    run: (engine) => engine("layout_fits", { layouts, files, as: options.as }),
  });
  return isPending ? null : result === true;
}

/** Compares all files if there are more than two, and picks the pair to show. */
function choosePair(
  { sources, choices: { layouts, options, open } }: CompareInputs,
  replacing: readonly string[],
  need: Needs,
): CompareOutcome {
  const settings = { ...options, layouts };
  if (sources.kind === "pair") {
    const set = { ...settings, files: sources.files };
    return sources.linked ? withLinkedResult(set, sources.linked) : { set };
  }
  const key = jobKey(sources.kind, sources.id, settings);
  const input = { ...settings, replacing };
  if (sources.kind === "peers") {
    const { files } = sources;
    const peers = need({ key, run: (engine) => engine("group", { ...input, files }) });
    if (peers.result === null) return { peers, error: describeJobError(peers.error) };
    const { pairs, whole } = peers.result;
    const pair = pairs.find(({ label }) => label === open) ?? pairs[0];
    const [a, b] = pair?.indexes ?? [0, 1];
    return {
      ...{ peers, whole, open: pair?.label ?? "", swappedVerdict: pair?.swappedVerdict ?? null },
      set: { ...settings, files: [files[a] ?? null, files[b] ?? null] },
    };
  }
  const folders = need({
    key,
    run: (engine, onProgress) =>
      engine("folders", { ...input, folders: sources.folders }, onProgress),
  });
  if (folders.result === null) return { folders, error: describeJobError(folders.error) };
  const { rows, whole } = folders.result;
  const row =
    rows.find(({ path }) => path === open) ?? rows.find(({ isMatch, pair }) => pair && !isMatch);
  if (row?.pair == null) return { folders, whole, set: { ...settings, files: [null, null] } };
  const read = need(readPairJob(sources.id, sources.folders, row.pair.paths));
  return {
    ...{ folders, whole, open: row.path, error: describeJobError(read.error) },
    ...(read.result && { set: { ...settings, ...row.pair.selection, files: read.result } }),
  };
}

/** A link's overall result holds only as long as the reader keeps the link's options. */
function withLinkedResult(set: FileSet, { whole, ...linked }: LinkedSet): CompareOutcome {
  const textOf = ({ files: _, ...settings }: FileSet) =>
    JSON.stringify(
      Object.entries(settings)
        .filter(([, value]) => value === true || (value && value.length > 0))
        .sort(),
    );
  if (textOf(set) !== textOf({ ...linked, ...whole?.folders?.selection })) return { set };
  return { set: { ...linked, files: set.files }, whole };
}

/** Larger files are first compared without the layout, because parsing them can take seconds. */
const LARGE_FILE_BYTES = 2 << 20;

/** Compares two files, or parses a single one. */
function comparePair(
  pairId: unknown,
  { files: sides, ...settings }: FileSet & { readonly isInFolder?: boolean },
  replacing: readonly string[],
  need: Needs,
): CompareOutcome {
  const [first, second = null] = sides.filter((file) => file !== null);
  if (first === undefined) return {};
  const compare = (used: typeof settings) =>
    need({
      key: jobKey("compare", pairId, used),
      run: (engine, onProgress) =>
        engine("compare", { ...used, files: [first, second], replacing }, onProgress),
    });
  const isSlow =
    second !== null && first.bytes.length > LARGE_FILE_BYTES && settings.layouts.length > 0;
  const plain = isSlow ? compare({ layouts: [], as: settings.as }).result : null;
  const { isPending, result, error, percent } = compare(settings);
  if (isPending && plain !== null) return { compared: plain, percent: percent ?? 0 };
  return { compared: result, error: describeJobError(error) };
}

function readPairJob(
  id: string,
  folders: readonly [InputFolder, InputFolder],
  paths: readonly [string, string],
): Job<[InputFile, InputFile]> {
  const read = async (side: 0 | 1) => {
    const { readInputFile } = await import("../../engine/read_file.ts");
    const { file, name } = folders[side].files.get(paths[side]) as FolderFile;
    return readInputFile(file, name);
  };
  return { key: jobKey("read pair", id, paths), run: () => Promise.all([read(0), read(1)]) };
}

function linkJob(key: string, set: LinkedSet): Job<PackedLink> {
  return { key, run: async () => (await import("./packed_files.ts")).packLink(set) };
}

function arrivalJob(
  incoming: Incoming,
  open: FileSet["layouts"],
  site: Site,
): Job<Arrival, CompareEvent> {
  const toEvent = (arrival: Arrival) =>
    ({ type: "compare/arrived", id: newId(), arrival }) as const;
  return {
    key: jobKey("arrival", incoming.id, open),
    run: () => read(incoming, open, site),
    toEvent,
    toFailureEvent: (error) => toEvent({ refusal: describeJobError(error) ?? "" }),
  };
}

async function read(incoming: Incoming, open: FileSet["layouts"], site: Site): Promise<Arrival> {
  if ("arrival" in incoming) return incoming.arrival;
  if ("roots" in incoming) {
    const { roots, slot = null } = incoming;
    const { readComparedDrop } = await import("../session/readers.ts");
    return { drop: await readComparedDrop(roots, slot, open, site), slot };
  }
  const { unpackFiles } = await import("./packed_files.ts");
  return unpackFiles(incoming.link).then(
    (linked) => ({ linked }),
    () => ({ refusal: "The files in this link can't be read. The link may be incomplete." }),
  );
}
