import { offeredScenarios } from "../../labs/define.ts";
import { loadLabs } from "../../labs/lab_entry.ts";
import { loadUnlistedScenarios } from "../../labs/named_scenarios.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { LabPreview, ServedPreview } from "../../report/links/lab_previews.ts";
import { defaultSubject, isSameRun, type Subject } from "../../report/links/page_url.ts";
import type { Log, LoggedCommand, LoggedHash } from "../model/paste/log.ts";
import { chooseLabForText } from "../model/run_command.ts";
import {
  chooseLabByHash,
  hashOfRun,
  type NamedRun,
  nullIfInvalid,
  runOfFlags,
} from "./run_hash.ts";

/** Finds the runs that a pasted log mentions, and which of its hashes are expected ones. */

type Preview = LabPreview | ServedPreview;

/** A run that a log identifies. */
export interface LoggedRun extends NamedRun {
  readonly source: "flags" | "published";
}

/** A run, and its expected hash; null if that can't be computed. */
export type RunWithHash = LoggedRun & { readonly expected: string | null };

export interface LogContext {
  readonly lab: Preview;
  readonly labs: readonly Preview[];
  /** The run to use if the log identifies none. */
  readonly chosen: Subject | null;
}

export interface LogRuns {
  /** The hashes that were examined. Unpublished ones come first. */
  readonly hashes: readonly LoggedHash[];
  /** The distinct runs of the log's flags and published hashes. */
  readonly all: readonly RunWithHash[];
  readonly hasSeveral: boolean;
  /** Returns the run of a hash's command, or of any command if the log has only one scenario. */
  ofFlags(hash: Pick<LoggedHash, "command">): RunWithHash | null;
  ofPublished(sha256: string): RunWithHash | null;
  /** Returns the title of a run that expects this hash; null if no known run does. */
  ownerOf(sha256: string): string | null;
}

/** The most hashes to examine, and the most commands to parse besides theirs. */
const MAX_LOGGED_HASHES = 40;

export async function findLogRuns(log: Log, { lab, labs, chosen }: LogContext): Promise<LogRuns> {
  const published = indexPublished([lab, ...labs], labs);
  const known = log.hashes.filter(({ sha256 }) => published.has(sha256));
  const unknown = log.hashes.filter(({ sha256 }) => !published.has(sha256));
  const hashes = [...unknown, ...known].slice(0, MAX_LOGGED_HASHES);
  const parsed = await parseCommands(log, hashes, known, lab, labs);
  const ofFlags = distinctRuns([...parsed.values()]);
  const ofHashes = distinctRuns(known.map(({ sha256 }) => published.get(sha256) ?? null));
  const validFlags = new Set([...parsed].flatMap(([{ flags }, run]) => (run ? flags : [])));
  const unparsed = new Set(log.commands.map(({ flags }) => flags)).size - validFlags.size;
  const hasSeveral = log.namesSeveral || ofFlags.length + unparsed > 1 || ofHashes.length > 1;

  const owners = new Map([...published].map(([sha256, { title }]) => [sha256, title]));
  for (const { expected, title } of ofFlags) {
    if (expected !== null && !owners.has(expected)) owners.set(expected, title);
  }
  const open = chosen && (await findExpected(chosen, labs));
  for (const { sha256 } of hashes) {
    if (owners.has(sha256)) continue;
    const title = sha256 === open ? "the run on this page" : await findInSuites(sha256);
    if (title !== null) owners.set(sha256, title);
  }
  return {
    hashes,
    all: distinctRuns([...ofFlags, ...ofHashes]),
    hasSeveral,
    ofFlags: ({ command }) => (hasSeveral ? command && parsed.get(command) : ofFlags[0]) ?? null,
    ofPublished: (sha256) => published.get(sha256) ?? null,
    ownerOf: (sha256) => owners.get(sha256) ?? null,
  };
}

/** Maps each published hash to its run. If labs share a hash, the first in `ranked` has it. */
function indexPublished(
  ranked: readonly Preview[],
  labs: readonly Preview[],
): Map<string, RunWithHash> {
  const entries = ranked.flatMap((lab) =>
    lab.scenarios.map(({ id, sha256 }) => {
      // Test a custom lab's program by that lab, even if its test has the replaced lab's hashes.
      const owner = labs.find((other) => "replaces" in other && other.replaces === lab.id) ?? lab;
      const subject = defaultSubject(owner.id, id);
      const title = `${lab.name}, ${"total" in lab ? "case" : "scenario"} ${id}`;
      const expected = owner.scenarios.find((scenario) => scenario.id === id)?.sha256 ?? null;
      return [sha256, { subject, title, source: "published", expected }] as const;
    }),
  );
  return new Map(entries.toReversed());
}

/** Maps the first commands, and those of the listed hashes, to their runs; null if invalid. */
async function parseCommands(
  { commands }: Log,
  listed: readonly LoggedHash[],
  known: readonly LoggedHash[],
  lab: Preview,
  labs: readonly Preview[],
): Promise<Map<LoggedCommand, RunWithHash | null>> {
  const runs = new Map<LoggedCommand, RunWithHash | null>();
  const wanted = [
    ...commands.slice(0, MAX_LOGGED_HASHES),
    ...listed.flatMap(({ command }) => command ?? []),
  ];
  const join = (hashes: readonly LoggedHash[]) => hashes.map(({ sha256 }) => sha256).join(" ");
  for (const command of new Set(wanted)) {
    // Labs share flags, so look for the program's name or a published hash: first in this run, then
    // in other runs with the same flags.
    const alike = known.filter((hash) => hash.command?.flags === command.flags);
    const own = alike.filter((hash) => hash.command === command);
    const likely = chooseLabForText(join(alike), lab, labs);
    const assumed = chooseLabForText(`${command.line} ${join(own)}`, likely, labs);
    const printed = listed.filter((hash) => hash.command === command);
    const hashes = (printed.length > 0 ? printed : listed).map(({ sha256 }) => sha256);
    const commandLab =
      alike.length > 0 ? assumed : await chooseLabByHash(command, hashes, assumed, labs);
    const run = await runOfFlags(commandLab, command.flags).catch(nullIfInvalid);
    if (run === null) {
      runs.set(command, null);
      continue;
    }
    // Each port in a log repeats the same flags, so simulate them only once.
    const earlier = [...runs.values()].find((other) =>
      isSameRun(other?.subject ?? null, run.subject),
    );
    const expected = earlier?.expected ?? (await findExpected(run.subject, labs));
    runs.set(command, { ...run, source: "flags", expected });
  }
  return runs;
}

/** Finds a run's expected hash. Simulates the run unless that hash is published. */
async function findExpected(subject: Subject, labs: readonly Preview[]): Promise<string | null> {
  const lab = labs.find(({ id }) => id === subject.lab);
  if (lab === undefined) return null;
  const listed = lab.scenarios.find(({ id }) => isSameRun(subject, defaultSubject(lab.id, id)));
  if (listed !== undefined || "total" in lab) return listed?.sha256 ?? null;
  return hashOfRun({ subject }).then(({ sha256 }) => sha256, nullIfInvalid);
}

/** Returns the title of a scenario that expects the hash, in any built-in lab's suites. */
async function findInSuites(sha256: string): Promise<string | null> {
  for (const lab of await loadLabs(REGISTRY)) {
    const scenarios = [...offeredScenarios(lab), ...(await loadUnlistedScenarios(lab))];
    const scenario = scenarios.find((other) => "sha256" in other && other.sha256 === sha256);
    if (scenario !== undefined) return `${lab.name}, scenario ${scenario.id}`;
  }
  return null;
}

export function distinctRuns(runs: readonly (RunWithHash | null)[]): RunWithHash[] {
  const all = [...new Set(runs)].filter((run) => run !== null);
  return all.filter(
    (run, i) => all.findIndex(({ subject }) => isSameRun(subject, run.subject)) === i,
  );
}
