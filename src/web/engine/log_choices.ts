import { isSameRun } from "../../report/links/page_url.ts";
import type { HashMention, Log, LoggedHash } from "../model/paste/log.ts";
import {
  distinctRuns,
  findLogRuns,
  type LogContext,
  type LoggedRun,
  type LogRuns,
  type RunWithHash,
} from "./log_runs.ts";

/**
 * Decides which hash and scenario a pasted log is about, or lists what the user can choose. A log
 * has its test's expected hashes too, so a hash is never offered for a run that it would match.
 * A hash that the log calls wanted or expected is never picked. It is still offered, because a test
 * may swap its arguments.
 */

export interface HashChoice extends Pick<LoggedHash, "sha256" | "lines" | "isWanted"> {
  /** The title of a run that expects this hash, if any. It is never `run`. */
  readonly owner: string | null;
  /** The run that the hash seems to come from; null if the log doesn't say. */
  readonly run: LoggedRun | null;
  /** The correct hash of `run`, if the log has it beside this one. */
  readonly correctBeside: string | null;
}

export interface HashChoices {
  /** Unpublished hashes come first. Empty if the log has only expected hashes. */
  readonly hashes: readonly HashChoice[];
  /** How many hashes weren't examined. */
  readonly omitted: number;
  /** The runs to choose from, if the log has several scenarios; otherwise null. */
  readonly runs: readonly LoggedRun[] | null;
  /** The titles of the runs whose expected hashes the log has. */
  readonly owners: readonly string[];
}

/** The wrong hashes that Assay picked from a log, in the log's order. */
export interface LoggedFailures {
  readonly hashes: readonly HashChoice[];
  /** How many unpublished hashes weren't examined. */
  readonly omitted: number;
}

export type LogDecision =
  | { readonly kind: "picked"; readonly hash: HashChoice; readonly failures: LoggedFailures | null }
  | { readonly kind: "choices"; readonly choices: HashChoices };

/** Two hashes are beside each other if they are at most this many lines apart, in one section. */
const BESIDE_LINES = 4;

/** The hashes on each line of a log, by the line's index. */
type Lines = ReadonlyMap<number, readonly HashMention[]>;

/**
 * Picks the first wrong hash if the line of each unpublished hash identifies its run, or else the
 * only unpublished hash of a log with one scenario. Otherwise the user has to choose.
 */
export async function chooseInLog(log: Log, context: LogContext): Promise<LogDecision> {
  const runs = await findLogRuns(log, context);
  const lines = Map.groupBy(log.mentions, ({ at }) => at);
  const unpublished = log.hashes.filter(({ sha256 }) => runs.ofPublished(sha256) === null);
  const wanted = log.mentions.filter(({ isWanted }) => isWanted);
  const constants = new Set(wanted.map(({ sha256 }) => sha256));
  // A hash that some run expects may be one test's constant and another test's wrong output.
  const isConstant = ({ sha256, isWanted, owner }: HashChoice) =>
    owner === null ? constants.has(sha256) : isWanted;
  const wrong = listFailures(lines, runs).filter((failure) => !isConstant(failure));
  // Only the user can tell which of two published hashes the program printed.
  const firstWrong = wrong.find(({ sha256 }) => runs.ofPublished(sha256) === null);
  const isSettled = ({ sha256 }: LoggedHash) =>
    runs.ownerOf(sha256) !== null || wrong.some((failure) => failure.sha256 === sha256);
  if (firstWrong !== undefined && runs.hashes.every(isSettled)) {
    const omitted = Math.max(0, unpublished.length - runs.hashes.length);
    return { kind: "picked", hash: firstWrong, failures: { hashes: wrong, omitted } };
  }

  const hashes = runs.hashes.flatMap((hash) => {
    const label = wanted.find(
      ({ sha256, section }) => sha256 === hash.sha256 && section === hash.section,
    );
    return offerHash({ ...hash, ...label }, lines, runs) ?? [];
  });
  const [only, other] = new Set(unpublished.map(({ sha256 }) => sha256));
  const [first] = hashes;
  const isOnly = first !== undefined && first.sha256 === only && other === undefined;
  if (isOnly && !isConstant(first) && !runs.hasSeveral) {
    return { kind: "picked", hash: first, failures: null };
  }
  const choices = {
    hashes,
    omitted: log.hashes.length - runs.hashes.length,
    runs: runs.hasSeveral ? runs.all : null,
    owners: [...new Set(runs.hashes.flatMap(({ sha256 }) => runs.ownerOf(sha256) ?? []))],
  };
  return { kind: "choices", choices };
}

/** Lists the wrong hashes whose own lines have their run's flags or published hash. */
function listFailures(lines: Lines, runs: LogRuns): HashChoice[] {
  const examined = new Set(runs.hashes.map(({ sha256 }) => sha256));
  const failures = new Map<string, HashChoice>();
  for (const line of lines.values()) {
    for (const mention of line.filter(({ sha256 }) => examined.has(sha256))) {
      const beside = findPublishedRun(mention, line, runs);
      const run = runs.ofFlags(mention) ?? beside;
      const isOnLine =
        isSameRun(run?.subject ?? null, beside?.subject ?? null) ||
        mention.command?.at === mention.at;
      if (run === null || !isOnLine) continue;
      const choice = toChoice({ ...mention, lines: [mention.quote] }, run, line, runs);
      const key = `${mention.sha256} ${run.title}`;
      if (choice !== null && !failures.has(key)) failures.set(key, choice);
    }
  }
  return [...failures.values()];
}

/** Offers a hash with the run that its flags or its neighbours suggest; null if it is correct. */
function offerHash(hash: LoggedHash, lines: Lines, runs: LogRuns): HashChoice | null {
  const compared = findComparedWith(hash, lines);
  const isPublished = runs.ofPublished(hash.sha256) !== null;
  const nearby = isPublished ? compared : listNeighbours(hash, lines).flat();
  const run =
    runs.ofFlags(hash) ??
    findPublishedRun(hash, compared, runs) ??
    findPublishedRun(hash, nearby, runs);
  // Only the output that a constant was compared with can show that the constant is wrong.
  const outputs = compared.filter(({ isWanted }) => !isWanted);
  return toChoice(hash, run, hash.isWanted ? outputs : nearby, runs);
}

/** Returns null for an expected hash, unless it may be the wrong output or constant of `run`. */
function toChoice(
  { sha256, lines, isWanted }: Pick<LoggedHash, "sha256" | "lines" | "isWanted">,
  run: RunWithHash | null,
  beside: readonly HashMention[],
  runs: LogRuns,
): HashChoice | null {
  const owner = runs.ownerOf(sha256);
  const correctBeside = beside.find((other) => other.sha256 === run?.expected)?.sha256 ?? null;
  // If a test wants one published hash and got another, only flags can tell which run it was.
  const isWrongConstant = correctBeside !== null && run?.source === "flags";
  const isExpected = run === null || run.expected === sha256 || (isWanted && !isWrongConstant);
  if (owner !== null && isExpected) return null;
  return { sha256, lines, isWanted, owner, run, correctBeside };
}

/** Returns the run of the published hashes among `others`; null unless there is exactly one. */
function findPublishedRun(
  { sha256 }: Pick<HashMention, "sha256">,
  others: readonly HashMention[],
  runs: LogRuns,
): RunWithHash | null {
  // A hash can't vouch for itself: an unfinished program may print another scenario's.
  const [only, second] = distinctRuns(
    others.map((other) => (other.sha256 === sha256 ? null : runs.ofPublished(other.sha256))),
  );
  return second === undefined ? (only ?? null) : null;
}

/** Lists the other hashes beside this one, grouped by their distance in lines. */
function listNeighbours({ sha256, section, at }: HashMention, lines: Lines): HashMention[][] {
  return Array.from({ length: BESIDE_LINES + 1 }, (_, distance) =>
    [...new Set([at - distance, at + distance])]
      .flatMap((index) => lines.get(index) ?? [])
      .filter((other) => other.section === section && other.sha256 !== sha256),
  );
}

/**
 * Lists the hash that a test seems to compare with this one: each must be the other's only nearest
 * neighbour. That excludes a list of passing tests, where hashes are merely adjacent.
 */
function findComparedWith(hash: HashMention, lines: Lines): HashMention[] {
  const findNearest = (mention: HashMention) => {
    const [first, ...others] =
      listNeighbours(mention, lines).find(({ length }) => length > 0) ?? [];
    return others.every(({ sha256 }) => sha256 === first?.sha256) ? first : undefined;
  };
  const partner = findNearest(hash);
  return partner !== undefined && findNearest(partner)?.sha256 === hash.sha256 ? [partner] : [];
}
