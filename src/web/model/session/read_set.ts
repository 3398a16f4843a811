import { LIMITS } from "../../../base/limits.ts";
import { defaultSubject, formatOtherDumps } from "../../../report/page_url.ts";
import type { InputFile } from "../../engine/protocol.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { DUMP, startsWithMagic } from "../classify.ts";
import type { Root } from "../roots.ts";
import type { CallEngine } from "./jobs.ts";
import { appearanceOf, EVENTS_FILE, holdFile } from "./read_file.ts";
import { isBuiltIn, type Site } from "./site.ts";
import { newId } from "./store.ts";
import { type DumpInSet, type HeldSet, hasRun, type Submitted } from "./verify_inputs.ts";

/** No built-in lab lists more scenarios than this. */
const MAX_DUMPS = 100;

/** Opens dropped files as the dumps of several scenarios. Returns null if they aren't such a set. */
export async function readSet(
  roots: readonly Root[],
  site: Site,
  engine: CallEngine,
): Promise<Submitted | null> {
  const all = roots.flatMap(({ name, isFolder, files }) =>
    files.map(({ path, file }) => ({
      file,
      folder: `${isFolder ? name : ""}/${path.slice(0, -file.name.length)}`,
    })),
  );
  const read = (files: typeof all) =>
    new Set(files.map(({ folder }) => folder)).size > 1
      ? []
      : readDumps(
          files.map(({ file }) => file),
          site,
          engine,
        );
  let dumps = await read(all);
  let skipped: string[] = [];
  if (dumps.length === 0) {
    const [named = []] = site.labs
      .map(({ id }) => new RegExp(`^${id}-[A-Z]\\d*\\.(bin|events)$`))
      .map((pattern) => all.filter(({ file }) => pattern.test(file.name)))
      .sort((a, b) => b.length - a.length);
    skipped = all.filter((other) => !named.includes(other)).map(({ file }) => file.name);
    // Skip files only if at least three are named as in dumps.sh. Fewer may be meant for Compare.
    const isMajority = named.length >= 3 && skipped.length > 0 && skipped.length < named.length;
    if (isMajority) dumps = await read(named);
  }
  const first = dumpToOpenFirst(dumps);
  if (first === undefined) return null;
  const size = dumps.reduce((sum, { dump }) => sum + dump.length, 0);
  const opened = await openSetDump({ id: newId(), size, dumps }, first, false, site);
  const note =
    skipped.length > 0 && `Skipped (not named like this lab's dumps): ${skipped.join(", ")}.`;
  return { ...opened, notice: [opened.notice, note].filter(Boolean).join(" ") || null };
}

/**
 * Submits one dump of a set, or its event log if that is wrong or `opensEvents` is set. Uses the
 * dump if the log is unreadable.
 */
export async function openSetDump(
  set: HeldSet,
  setDump: DumpInSet,
  opensEvents: boolean,
  site: Site,
): Promise<Submitted> {
  const { name, dump, lab, scenario, isSure, isNamed, events, hasWrongEvents } = setDump;
  const subject = { ...defaultSubject(lab), scenario };
  const guess = isNamed || scenario === null ? null : { id: scenario, others: [] };
  const run = isSure ? ({ subject, chooser: "guess", guess } as const) : null;
  const submit = async (input: InputFile, beside: string | null): Promise<Submitted> => {
    const file = await holdFile(input, input.bytes === dump ? DUMP : undefined);
    const content = { kind: "file", file } as const;
    return { type: "submitted", run, submission: { content, set, beside, likely: subject } };
  };
  let notice: string | null = null;
  try {
    if (events !== null && (opensEvents || hasWrongEvents)) {
      return await submit(await readInputFile(events), null);
    }
  } catch (error) {
    notice = (error as Error).message;
  }
  // Only a built-in lab can diagnose several dumps together.
  const others = (isBuiltIn(site, subject) ? set.dumps : []).filter(
    (other) => other !== setDump && other.isSure && other.dump.length > 0,
  );
  return { ...(await submit({ name, bytes: dump }, formatOtherDumps(others))), notice };
}

/** Reads a folder's files as dumps of different scenarios in one lab. Returns [] if they aren't. */
async function readDumps(
  all: readonly File[],
  site: Site,
  engine: CallEngine,
): Promise<DumpInSet[]> {
  // A file manager may leave hidden files in the folder.
  const candidates = all.filter(({ name }) => !EVENTS_FILE.test(name) && !name.startsWith("."));
  const isLarge = candidates.some(({ size }) => size > LIMITS.diagnosed_dump_bytes);
  if (candidates.length > MAX_DUMPS || isLarge) return [];
  const sorted = candidates.toSorted((a, b) => a.name.localeCompare(b.name));
  const files = await Promise.all(sorted.map((file) => readInputFile(file)));
  const labs = site.served.map(({ id }) => id);
  const customSet = labs.length > 0 && (await engine("served_set", { labs, files }));
  if (customSet) {
    return files.flatMap(({ bytes }, i) => {
      const setDump = customSet.dumps?.[i];
      return setDump ? { ...setDump, lab: customSet.lab, dump: bytes, events: null } : [];
    });
  }
  const lab = site.labs.find((preview) =>
    files.some(
      ({ name, bytes }) => startsWithMagic(bytes, preview) || name.startsWith(`${preview.id}-`),
    ),
  )?.id;
  if (lab === undefined || files.some((file) => appearanceOf(file).kind !== "dump")) return [];
  const setDumps = (await engine("dump_set", { lab, files }).catch(() => null)) ?? [];
  const set = await Promise.all(
    setDumps.map(async (setDump, i): Promise<DumpInSet> => {
      const events = setDump.isSure ? await eventsOf(setDump.name, all) : null;
      return { ...setDump, lab, dump: (files[i] as InputFile).bytes, events };
    }),
  );
  if (!set.filter(hasRun).every(({ isCorrect }) => isCorrect)) return set;
  // Check the event logs too: a run can go wrong and then recover, leaving a correct dump.
  const checked: DumpInSet[] = [];
  for (const setDump of set) {
    const isCorrect =
      !hasRun(setDump) || (await areEventsCorrect(setDump, engine).catch(() => false));
    checked.push({ ...setDump, hasWrongEvents: !isCorrect });
  }
  return checked;
}

async function areEventsCorrect({ lab, scenario, events }: DumpInSet, engine: CallEngine) {
  if (events === null) return true;
  const runLog = new Uint8Array(await events.arrayBuffer());
  return engine("are_events_right", { subject: { ...defaultSubject(lab), scenario }, runLog });
}

/**
 * Finds a dump's event log. Checks the file's content too, because a program that ignores
 * `--events` may have written its hash there.
 */
async function eventsOf(dumpName: string, all: readonly File[]): Promise<File | null> {
  const file = all.find(({ name }) => name === dumpName.replace(/(\.bin)?$/, ".events"));
  if (file === undefined) return null;
  const beginning = new File([file.slice(0, LIMITS.event_line_bytes)], file.name);
  const isHash = await readInputFile(beginning).then(
    (input) => appearanceOf(input).kind === "hash",
    // Keep an unreadable log, so that it is reported.
    () => false,
  );
  return isHash ? null : file;
}

/**
 * Picks the dump to open first: the smallest wrong one, whose run is usually easiest to follow.
 * Prefers one whose run is known.
 */
function dumpToOpenFirst(all: readonly DumpInSet[]): DumpInSet | undefined {
  const set = all.filter(hasRun);
  const wrong = set.filter(({ isCorrect, hasWrongEvents }) => !isCorrect || hasWrongEvents);
  const known = wrong.filter(({ scenario, dump }) => scenario !== null && dump.length > 0);
  known.sort((a, b) => a.dump.length - b.dump.length);
  return known.find(({ isSure }) => isSure) ?? known[0] ?? wrong[0] ?? set[0];
}
