import { Problem } from "../../base/errors.ts";
import { recogniseHash } from "../../diagnose/recognition/recognise.ts";
import { REGISTRY } from "../../labs/registry.ts";
import type { LabPreview, ServedPreview } from "../../report/exam/lab_previews.ts";
import { defaultSubject, isSameRun, type Subject } from "../../report/page_url.ts";
import type { Log, LoggedCommand, LoggedHash } from "../model/paste/log.ts";
import { chooseLabForText } from "../model/run_command.ts";
import { FlagsError, hashOfRun, type NamedRun, runOfFlags } from "./run_hash.ts";

/** Decides which hash and scenario a pasted log is about, or lists what the user can choose. */

type Preview = LabPreview | ServedPreview;

/** A run that a log identifies. */
export interface LoggedRun extends NamedRun {
  readonly source: "flags" | "published";
}

export interface HashChoice extends Pick<LoggedHash, "sha256" | "lines"> {
  /** The run for which this hash is published, if any. */
  readonly published: string | null;
  /** The run that the hash seems to come from; null if the log doesn't say. */
  readonly run: LoggedRun | null;
}

export interface HashChoices {
  /** Unpublished hashes come first. */
  readonly hashes: readonly HashChoice[];
  readonly omitted: number;
  /** The runs to choose from, if the log has several scenarios; otherwise null. */
  readonly runs: readonly LoggedRun[] | null;
}

/** The most hashes to list, and the most commands to parse. */
const MAX_CHOICES = 40;
/** A published hash is beside another if it is at most this many lines away, in one section. */
const BESIDE_LINES = 4;

/**
 * Picks a log's only unpublished hash, unless it is correct or the log has several scenarios.
 * `chosen` is the run to use if the log identifies none.
 */
export async function chooseInLog(
  log: Log,
  { lab, labs, chosen }: { lab: Preview; labs: readonly Preview[]; chosen: Subject | null },
): Promise<{ readonly picked: HashChoice } | { readonly choices: HashChoices }> {
  const published = indexPublished([lab, ...labs]);
  const known = log.hashes.filter(({ sha256 }) => published.has(sha256));
  const unknown = log.hashes.filter(({ sha256 }) => !published.has(sha256));
  const listed = [...unknown, ...known].slice(0, MAX_CHOICES);
  const parsed = await parseCommands(log, listed, known, lab, labs);
  const ofFlags = distinctRuns([...parsed.values()]);
  const ofHashes = distinctRuns(known.map(({ sha256 }) => published.get(sha256) ?? null));
  const validFlags = new Set([...parsed].flatMap(([{ flags }, run]) => (run ? flags : [])));
  const unparsed = new Set(log.commands.map(({ flags }) => flags)).size - validFlags.size;
  const hasSeveral = log.namesSeveral || ofFlags.length + unparsed > 1 || ofHashes.length > 1;

  const findRun = (hash: LoggedHash): LoggedRun | null => {
    const flagged = hasSeveral ? hash.command && parsed.get(hash.command) : ofFlags[0];
    const beside = known.filter(
      ({ section, at }) => section === hash.section && Math.abs(at - hash.at) <= BESIDE_LINES,
    );
    const [only, other] = distinctRuns(beside.map(({ sha256 }) => published.get(sha256) ?? null));
    // A hash can't vouch for itself: an unfinished program may print another scenario's.
    const isEvident = other === undefined && !published.has(hash.sha256);
    return flagged ?? (isEvident ? only : null) ?? null;
  };
  const hashes = listed.map((hash) => ({
    sha256: hash.sha256,
    lines: hash.lines,
    published: published.get(hash.sha256)?.title ?? null,
    run: findRun(hash),
  }));
  const [first] = hashes;
  const isOnly = new Set(unknown.map(({ sha256 }) => sha256)).size === 1;
  if (first !== undefined && isOnly && !hasSeveral) {
    if (!(await isCorrect(first.sha256, first.run?.subject ?? chosen))) return { picked: first };
  }
  const runs = hasSeveral ? distinctRuns([...ofFlags, ...ofHashes]) : null;
  return { choices: { hashes, omitted: log.hashes.length - hashes.length, runs } };
}

/** Maps each published hash to its run. If labs share a hash, the earlier lab has it. */
function indexPublished(labs: readonly Preview[]): Map<string, LoggedRun> {
  const entries = labs.flatMap((lab) =>
    lab.scenarios.map(({ id, sha256 }) => {
      // Test a custom lab's program by that lab, even if its test has the replaced lab's hashes.
      const owner = labs.find((other) => "replaces" in other && other.replaces === lab.id) ?? lab;
      const subject = { ...defaultSubject(owner.id), scenario: id };
      const title = `${lab.name}, ${"total" in lab ? "case" : "scenario"} ${id}`;
      return [sha256, { subject, title, source: "published" }] as const;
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
): Promise<Map<LoggedCommand, LoggedRun | null>> {
  const runs = new Map<LoggedCommand, LoggedRun | null>();
  const wanted = [
    ...commands.slice(0, MAX_CHOICES),
    ...listed.flatMap(({ command }) => command ?? []),
  ];
  const join = (hashes: readonly LoggedHash[]) => hashes.map(({ sha256 }) => sha256).join(" ");
  for (const command of new Set(wanted)) {
    // Labs share flags, so look for the program's name or a published hash: first in this run, then
    // in other runs with the same flags.
    const alike = known.filter((hash) => hash.command?.flags === command.flags);
    const own = alike.filter((hash) => hash.command === command);
    const likely = chooseLabForText(join(alike), lab, labs);
    const commandLab = chooseLabForText(`${command.line} ${join(own)}`, likely, labs);
    try {
      runs.set(command, { ...(await runOfFlags(commandLab, command.flags)), source: "flags" });
    } catch (error) {
      if (!(error instanceof FlagsError || error instanceof Problem)) throw error;
      runs.set(command, null);
    }
  }
  return runs;
}

function distinctRuns(runs: readonly (LoggedRun | null)[]): LoggedRun[] {
  const all = [...new Set(runs)].filter((run) => run !== null);
  return all.filter(
    (run, i) => all.findIndex(({ subject }) => isSameRun(subject, run.subject)) === i,
  );
}

/** Whether a built-in lab expects the hash: in this run or, if it is unknown, in any suite. */
async function isCorrect(sha256: string, subject: Subject | null): Promise<boolean> {
  if (subject === null) return (await recogniseHash(sha256, REGISTRY)) !== null;
  const isBuiltIn = REGISTRY.some(({ id }) => id === subject.lab);
  return isBuiltIn && (await hashOfRun({ subject })).sha256 === sha256;
}
