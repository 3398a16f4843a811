import { LIMITS } from "../../../base/limits.ts";
import type { LabPreview } from "../../../report/exam/lab_previews.ts";
import { defaultSubject } from "../../../report/page_url.ts";
import { runJob } from "../../engine/client.ts";
import type { InputFile, SetDump } from "../../engine/protocol.ts";
import { droppedFilePath, EVENTS_FILE, readSubmittedFile } from "../parts/drop.tsx";

/** One of several dumps, from different scenarios, that were submitted together. */
export interface DumpInSet extends SetDump {
  readonly lab: string;
  readonly dump: Uint8Array;
  /** The same run's event log; null if none was submitted, or if the scenario is a guess. */
  readonly events: File | null;
  /** Whether the event log is wrong or unreadable. Checked only if all the dumps are correct. */
  readonly hasWrongEvents?: boolean;
}

/** No built-in lab lists more scenarios than this. */
const MAX_DUMPS = 100;

/**
 * Finds a set of dumps among the files, and lists the files that it skipped. Skips files only if at
 * least three others are named as in dumps.sh, because fewer may be meant for Compare.
 */
export async function findDumpSet(
  all: readonly File[],
  labs: readonly LabPreview[],
  served: readonly string[],
) {
  const whole = await readDumpSet(all, labs, served);
  if (whole.length > 0) return { set: whole, others: [] };
  const [named = []] = labs
    .map(({ id }) =>
      all.filter(({ name }) => new RegExp(`^${id}-[A-Z]\\d*\\.(bin|events)$`).test(name)),
    )
    .sort((a, b) => b.length - a.length);
  const others = all.filter((file) => !named.includes(file)).map(({ name }) => name);
  const isMajority = named.length >= 3 && others.length > 0 && others.length < named.length;
  return { set: isMajority ? await readDumpSet(named, labs, served) : [], others };
}

/**
 * Reads the files as dumps of different scenarios in one lab, sorted by name. Returns [] if they
 * aren't such a set.
 */
async function readDumpSet(
  all: readonly File[],
  labs: readonly LabPreview[],
  served: readonly string[],
): Promise<DumpInSet[]> {
  const folders = new Set(all.map((file) => droppedFilePath(file).slice(0, -file.name.length)));
  // A file manager may leave hidden files in the folder.
  const files = all.filter(({ name }) => !EVENTS_FILE.test(name) && !name.startsWith("."));
  const isLarge =
    files.length > MAX_DUMPS || files.some(({ size }) => size > LIMITS.diagnosed_dump_bytes);
  if (folders.size > 1 || isLarge) return [];
  const inputFiles: (InputFile & Pick<DumpInSet, "events">)[] = [];
  for (const file of files.toSorted((a, b) => a.name.localeCompare(b.name))) {
    const content = await readSubmittedFile(file);
    if (!("dump" in content)) return [];
    inputFiles.push({ name: content.name, bytes: content.dump, events: await eventsOf(file, all) });
  }
  const customSet =
    served.length > 0 && (await runJob("served_set", { labs: served, files: inputFiles }));
  if (customSet) {
    return inputFiles.flatMap(({ bytes }, i) => {
      const setDump = customSet.dumps?.[i];
      return setDump ? { ...setDump, lab: customSet.lab, dump: bytes, events: null } : [];
    });
  }
  const lab = labs.find(({ id, magic }) =>
    inputFiles.some((file) => startsWithMagic(file.bytes, magic) || file.name.startsWith(`${id}-`)),
  )?.id;
  if (lab === undefined) return [];
  const setDumps = await runJob("dump_set", { lab, files: inputFiles }).catch(() => null);
  const set = inputFiles.flatMap(({ bytes, events }, i) => {
    const setDump = setDumps?.[i];
    return setDump ? { ...setDump, lab, dump: bytes, events: setDump.isSure ? events : null } : [];
  });
  if (!set.filter(hasRun).every(({ isCorrect }) => isCorrect)) return set;
  // Check the event logs too: a run can go wrong and then recover, leaving a correct dump.
  const checked: DumpInSet[] = [];
  for (const setDump of set) {
    checked.push({
      ...setDump,
      hasWrongEvents: hasRun(setDump) && !(await areEventsCorrect(setDump).catch(() => false)),
    });
  }
  return checked;
}

async function areEventsCorrect({ lab, scenario, events }: DumpInSet): Promise<boolean> {
  if (events === null) return true;
  const runLog = new Uint8Array(await events.arrayBuffer());
  return runJob("are_events_right", { subject: { ...defaultSubject(lab), scenario }, runLog });
}

/**
 * Finds a dump's event log. Checks the file's content too, because a program that ignores
 * `--events` may have written its hash there.
 */
async function eventsOf(dump: File, all: readonly File[]): Promise<File | null> {
  const file = all.find(({ name }) => name === dump.name.replace(/(\.bin)?$/, ".events"));
  if (file === undefined) return null;
  const beginning = new File([file.slice(0, LIMITS.event_line_bytes)], file.name);
  return "runLog" in (await readSubmittedFile(beginning)) ? file : null;
}

/** False if the dump is empty because the program seems to have rejected a scenario's flag. */
export function hasRun({ lacks = [] }: SetDump): boolean {
  return lacks.length === 0;
}

/**
 * Picks the dump to open first: the smallest wrong one, whose run is usually easiest to follow.
 * Prefers one whose run is known.
 */
export function dumpToOpenFirst(all: readonly DumpInSet[]): DumpInSet | undefined {
  const set = all.filter(hasRun);
  const wrong = set.filter(({ isCorrect, hasWrongEvents }) => !isCorrect || hasWrongEvents);
  const known = wrong.filter(({ scenario, dump }) => scenario !== null && dump.length > 0);
  known.sort((a, b) => a.dump.length - b.dump.length);
  return known.find(({ isSure }) => isSure) ?? known[0] ?? wrong[0] ?? set[0];
}

export function startsWithMagic(dump: Uint8Array, magic: string | null): boolean {
  return magic !== null && [...magic].every((letter, i) => letter.charCodeAt(0) === dump[i]);
}
