import { LIMITS } from "../../../base/limits.ts";
import {
  defaultSubject,
  formatOtherDumps,
  namesRun,
  type Subject,
} from "../../../report/links/page_url.ts";
import type { InputFile, SetDump } from "../../engine/protocol.ts";
import { readInputFile } from "../../engine/read_file.ts";
import { DUMP, readAs, startsWithMagic } from "../classify.ts";
import type { Root } from "../roots.ts";
import type { CallEngine } from "./jobs.ts";
import { appearanceOf, EVENTS_FILE, holdFile, submitFile } from "./read_file.ts";
import { customLabsFor, isBuiltIn, type Site } from "./site.ts";
import { newId } from "./store.ts";
import {
  type DumpInSet,
  type HeldSet,
  hasRun,
  type IntakeContext,
  type Submitted,
} from "./verify_inputs.ts";

/** No built-in lab lists more scenarios than this. */
const MAX_DUMPS = 100;

/** Opens dropped files as several dumps of one lab. Returns null if they aren't such a set. */
export async function readSet(
  roots: readonly Root[],
  context: IntakeContext,
  site: Site,
  engine: CallEngine,
): Promise<Submitted | null> {
  const all = roots.flatMap(({ name, isFolder, files }) =>
    files.map(({ path, file }) => ({
      file,
      folder: `${isFolder ? name : ""}/${path.slice(0, -file.name.length)}`,
    })),
  );
  const read = async (files: typeof all) => {
    if (new Set(files.map(({ folder }) => folder)).size > 1) return null;
    const dropped = files.map(({ file }) => file);
    return readDumps(dropped, context, site, engine);
  };
  const [named = []] = site.labs
    .map(({ id }) => new RegExp(`^${id}-[A-Z]\\d*\\.(bin|events)$`))
    .map((pattern) => all.filter(({ file }) => pattern.test(file.name)))
    .sort((a, b) => b.length - a.length);
  const strays = all.filter((other) => !named.includes(other)).map(({ file }) => file.name);
  // Skip files only if at least three are named as in dumps.sh. Fewer may be meant for Compare.
  const isMajority = named.length >= 3 && strays.length > 0 && strays.length < named.length;
  const whole = await read(all);
  // A stray file must not get the other scenarios' dumps checked against the stated run.
  const skipped = isMajority && whole?.run !== null ? strays : [];
  const set = skipped.length > 0 ? await read(named) : whole;
  const first = dumpToOpenFirst(set?.dumps ?? []);
  if (set === null || first === undefined) return null;
  const opened = await openSetDump(set, first, false, site);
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
  const subject = defaultSubject(lab, scenario);
  const guess = isNamed || scenario === null ? null : { id: scenario, others: [] };
  const run = set.run ?? (isSure ? ({ subject, chooser: "guess", guess } as const) : null);
  const submit = async (input: InputFile, beside: string | null) => {
    const file = await holdFile(input, input.bytes === dump ? DUMP : undefined);
    return submitFile(file, run, { set, beside, likely: subject });
  };
  let notice: string | null = null;
  try {
    if (events !== null && (opensEvents || hasWrongEvents)) {
      return await submit(await readInputFile(events), null);
    }
  } catch (error) {
    notice = (error as Error).message;
  }
  // Only a built-in lab can diagnose the dumps of several scenarios together.
  const others = (isBuiltIn(site, subject) && set.run === null ? set.dumps : []).filter(
    (other) => other !== setDump && other.isSure && other.dump.length > 0,
  );
  return { ...(await submit({ name, bytes: dump }, formatOtherDumps(others))), notice };
}

/**
 * Reads a folder's files as dumps in one lab; null if they aren't. The stated run applies to all of
 * them, unless each is named after a different scenario of its lab.
 */
async function readDumps(
  all: readonly File[],
  context: IntakeContext,
  site: Site,
  engine: CallEngine,
): Promise<HeldSet | null> {
  // A file manager may leave hidden files in the folder.
  const candidates = all.filter(({ name }) => !EVENTS_FILE.test(name) && !name.startsWith("."));
  const isLarge = candidates.some(({ size }) => size > LIMITS.diagnosed_dump_bytes);
  if (candidates.length > MAX_DUMPS || isLarge) return null;
  const sorted = candidates.toSorted((a, b) => a.name.localeCompare(b.name));
  const files = await Promise.all(sorted.map((file) => readInputFile(file)));
  const { chosen, likely } = context;
  // A preselected scenario doesn't count as stated.
  const stated = chosen !== null && namesRun(chosen.subject) ? chosen : null;
  const recognised = await recogniseSet(files, { chosen: stated, likely }, site, engine);
  const statedLab = stated?.subject.lab ?? (likely?.isLabStated && likely.lab);
  const isOtherLab = recognised !== null && statedLab && recognised.lab !== statedLab;
  if (isOtherLab && stated === null) {
    const advice = "To check them in their own lab, drop them on the home page.";
    throw new Error(`These are dumps of ${recognised.lab}, but you chose ${statedLab}. ${advice}`);
  }
  const areNamed = !isOtherLab && recognised?.dumps.every(({ isNamed }) => isNamed);
  const isDump = (file: InputFile) =>
    readAs(appearanceOf(file), stated?.subject ?? null, site).kind === "dump";
  const run = !areNamed && files.length > 1 && files.every(isDump) ? stated : null;
  const found = run === null ? recognised : await checkEach(files, run.subject, site, engine);
  if (found === null) return null;
  const { lab } = found;
  const hasEvents = isBuiltIn(site, defaultSubject(lab));
  const dumps = await Promise.all(
    found.dumps.map(async (setDump, i): Promise<DumpInSet> => {
      const events = hasEvents && setDump.isSure ? await eventsOf(setDump.name, all) : null;
      return { ...setDump, lab, dump: (files[i] as InputFile).bytes, events };
    }),
  );
  // Check the event logs too: a run can go wrong and then recover, leaving a correct dump.
  const areCorrect = dumps.filter(hasRun).every(({ isCorrect }) => isCorrect);
  for (const [i, setDump] of dumps.entries()) {
    if (!areCorrect || !hasRun(setDump) || setDump.events === null) continue;
    const subject = run?.subject ?? defaultSubject(lab, setDump.scenario);
    const isCorrect = await areEventsCorrect(setDump.events, subject, engine).catch(() => false);
    dumps[i] = { ...setDump, hasWrongEvents: !isCorrect };
  }
  return { id: newId(), size: dumps.reduce((sum, { dump }) => sum + dump.length, 0), dumps, run };
}

/** Finds each file's scenario by its name or content. Returns null unless they all differ. */
async function recogniseSet(
  files: readonly InputFile[],
  { chosen, likely }: IntakeContext,
  site: Site,
  engine: CallEngine,
): Promise<{ lab: string; dumps: SetDump[] } | null> {
  const labs = customLabsFor(site, likely);
  const custom =
    labs.length > 0 && (await engine("served_set", { labs, selected: likely?.lab, files }));
  if (custom) return custom.dumps && { lab: custom.lab, dumps: custom.dumps };
  const lab = site.labs.find((preview) =>
    files.some(
      ({ name, bytes }) => startsWithMagic(bytes, preview) || name.startsWith(`${preview.id}-`),
    ),
  )?.id;
  if (lab === undefined || files.some((file) => appearanceOf(file).kind !== "dump")) return null;
  const input = { lab, files, allowsBareNames: chosen !== null };
  const dumps = await engine("dump_set", input).catch(() => null);
  return dumps && { lab, dumps };
}

async function checkEach(
  files: readonly InputFile[],
  subject: Subject,
  site: Site,
  engine: CallEngine,
) {
  const dumps: SetDump[] = [];
  for (const { name, bytes } of files) {
    const input = { subject, submission: { dump: bytes, sha256: null }, origin: null };
    const { verdict, actual } = isBuiltIn(site, subject)
      ? (await engine("verify", input)).report
      : await engine("verify_served", { subject, submission: bytes });
    const [{ scenario }, isCorrect] = [subject, verdict === "match"];
    dumps.push({ name, scenario, sha256: actual.sha256, isCorrect, isSure: true, isNamed: false });
  }
  return { lab: subject.lab, dumps };
}

async function areEventsCorrect(events: File, subject: Subject, engine: CallEngine) {
  const runLog = new Uint8Array(await events.arrayBuffer());
  return engine("are_events_right", { subject, runLog });
}

/**
 * Finds a dump's event log. Checks the file's content too, because a program that ignores
 * `--events` may have written its hash there.
 */
async function eventsOf(dumpName: string, all: readonly File[]): Promise<File | null> {
  const file = all.find(({ name }) => name === dumpName.replace(/(\.\w+)?$/, ".events"));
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
