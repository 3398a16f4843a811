import { readdirSync, type Stats } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { statsOf } from "../../system/files.ts";
import type { StartedProgram } from "./launcher.ts";
import { type ListedProcess, processGroups } from "./process_groups.ts";
import { TICK_MILLISECONDS, type TimeLimit } from "./time_limit.ts";
import { IS_WINDOWS } from "./windows_command.ts";

/**
 * A program has exited, but its output is still open. This tells a child that has more to write,
 * such as a `tee` that is waiting for the CPU, from a daemon, which never closes the output.
 *
 * The *writers* are the processes of the program's group that hold its stdout or stderr, and those
 * that a writer may be waiting for: its children, and whatever writes to its stdin. post_dumps.sh
 * follows the same rules.
 */

/** Half a second. */
const IDLE_TICKS = 10;

/**
 * Writers that used this much CPU time were working, even if each sample found them asleep, as with
 * a loop of short commands. A daemon that polls uses less.
 */
const BUSY_CENTISECONDS = 5;

/** The states of a thread that is asleep, idle or dead. */
const RESTING = /^[SIZX]/;

/**
 * Waits for end of file after a program has exited, or closes its output once the writers are idle.
 * Returns false if they are still busy after the time limit. `readProgress` returns a number that
 * changes whenever output is read, or null if more is expected anyway.
 */
export async function awaitOutput(
  program: StartedProgram,
  timeLimit: Pick<TimeLimit, "hasPassed">,
  readProgress: () => number | null,
): Promise<boolean> {
  // End of file usually arrives within this tick.
  if (!program.isClosed) await nextTick();
  while (!program.isClosed) {
    const isLastChance = timeLimit.hasPassed;
    const progress = readProgress();
    const isIdle = await areWritersIdle(program);
    // Drain what a writer wrote just before it fell asleep.
    await nextTick();
    if (program.isClosed) break;
    if (isIdle && progress !== null && progress === readProgress()) program.kill();
    else if (isLastChance) return false;
  }
  return true;
}

/** Watches the writers for half a second. Returns true if none was busy, or none can be seen. */
async function areWritersIdle(program: StartedProgram): Promise<boolean> {
  // Listing all processes is slow, so only the first and the last sample do that.
  const members = listMembers(program.group);
  const before = cpuTimeOf(findWriters(members, program.pipes));
  let wasBusy = false;
  for (let tick = 0; tick < IDLE_TICKS && !program.isClosed; tick++) {
    wasBusy ||= findWriters(members, program.pipes).some(hasBusyThread);
    await nextTick();
  }
  if (wasBusy || program.isClosed) return false;
  const writers = findWriters(listMembers(program.group), program.pipes);
  return !writers.some(hasBusyThread) && cpuTimeOf(writers) - before < BUSY_CENTISECONDS;
}

/** Waits for a tick, during which this process reads pending output. */
function nextTick(): Promise<void> {
  return setTimeout(TICK_MILLISECONDS, undefined, { ref: false });
}

function listMembers(group: number): ListedProcess[] {
  if (IS_WINDOWS || !processGroups.signalGroup(group, 0)) return [];
  return processGroups.listProcesses().filter((listed) => listed.group === group);
}

/** Without the paths of the output pipes, every member counts as a writer. */
function findWriters(
  members: readonly ListedProcess[],
  pipes: readonly string[] | null,
): readonly ListedProcess[] {
  if (pipes === null) return members;
  const channels = pipes.flatMap(pipeAt);
  const writers = new Map<number, ListedProcess>();
  for (let known = -1; known < writers.size;) {
    known = writers.size;
    for (const member of members) {
      if (writers.has(member.pid)) continue;
      if (!writers.has(member.parent) && !mayHold(member.pid, channels)) continue;
      writers.set(member.pid, member);
      channels.push(...pipeAt(`/proc/${member.pid}/fd/0`));
    }
  }
  return [...writers.values()];
}

/** Whether a process has one of the pipes open, other than as stdin, or hides its descriptors. */
function mayHold(pid: number, channels: readonly Stats[]): boolean {
  const folder = `/proc/${pid}/fd`;
  const descriptors = listFolder(folder)?.filter((name) => name !== "0");
  const held = descriptors?.flatMap((name) => pipeAt(`${folder}/${name}`));
  return held?.some((a) => channels.some((b) => a.ino === b.ino && a.dev === b.dev)) ?? true;
}

/** Checks every thread: the main thread of a Go or JVM process sleeps while the others work. */
function hasBusyThread({ pid, state }: ListedProcess): boolean {
  if (process.platform !== "linux") return !RESTING.test(state);
  const threads = processGroups.readProcesses(`/proc/${pid}/task`);
  return threads.some((thread) => !RESTING.test(thread.state));
}

function cpuTimeOf(processes: readonly ListedProcess[]): number {
  return processes.reduce((sum, { centiseconds }) => sum + centiseconds, 0);
}

function listFolder(path: string): string[] | null {
  try {
    return readdirSync(path);
  } catch {
    return null;
  }
}

/** Returns an empty list if the path isn't a pipe, or its process has closed it. */
function pipeAt(path: string): Stats[] {
  const stats = statsOf(path);
  return stats?.isFIFO() ? [stats] : [];
}
