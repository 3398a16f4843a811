import * as childProcess from "node:child_process";
import * as fs from "node:fs";

export interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  readonly isSessionLeader: boolean;
  /** Starts with a letter such as R for runnable, or S for asleep. */
  readonly state: string;
  /** The CPU time of the process and of the children it has waited for. 0 without /proc. */
  readonly centiseconds: number;
}

/**
 * Defines the functions that find and kill process groups. The launcher gets this function as
 * source text, so it can't use anything else in this module.
 */
export function defineProcessGroups(
  { readdirSync, readFileSync }: typeof fs,
  { spawnSync }: typeof childProcess,
) {
  /** Returns false if the group has ended. The signal 0 checks only that. */
  function signalGroup(group: number, signal: NodeJS.Signals | 0): boolean {
    try {
      return process.kill(-group, signal);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === "EPERM";
    }
  }

  /**
   * Kills `groups` and their descendants in other groups. Finding those means listing every
   * process, which is too slow to do after each run.
   */
  function killWithDescendants(groups: readonly number[]): void {
    if (groups.length === 0) return;
    // Pause the groups first, so that no process leaves one between the listing and the kill.
    for (const group of groups) signalGroup(group, "SIGSTOP");
    for (const group of findDescendantGroups(groups)) signalGroup(group, "SIGKILL");
  }

  /**
   * Finds `roots` and the process groups that descend from them, such as the one that `timeout`
   * starts. Omits processes that have detached, by starting a session or by outliving their parent
   * in another group: they may be servers that other programs share.
   */
  function findDescendantGroups(
    roots: readonly number[],
    processes = listProcesses(),
  ): Set<number> {
    const groupsByPid = new Map(processes.map((listed) => [listed.pid, listed.group]));
    const attached = processes.filter(({ isSessionLeader }) => !isSessionLeader);
    const groups = new Set(roots);
    // This loop also visits the groups that it adds.
    for (const parentGroup of groups) {
      for (const child of attached) {
        if (groupsByPid.get(child.parent) === parentGroup) groups.add(child.group);
      }
    }
    return groups;
  }

  /**
   * Lists this machine's processes. Minimal Linux images have no `ps`, and macOS has no /proc. With
   * neither, the list is empty.
   */
  function listProcesses(procFolder = "/proc"): ListedProcess[] {
    const processes = readProcesses(procFolder);
    return processes.length > 0 ? processes : listWithPs();
  }

  /** Reads the processes in /proc, or the threads in /proc/PID/task. */
  function readProcesses(procFolder: string): ListedProcess[] {
    return listPids(procFolder).flatMap((pid) => readProcess(procFolder, pid) ?? []);
  }

  function listPids(procFolder: string): string[] {
    try {
      return readdirSync(procFolder).filter((name) => /^\d+$/.test(name));
    } catch {
      return [];
    }
  }

  /** Returns null if the process has exited or is hidden from this user. */
  function readProcess(procFolder: string, pid: string): ListedProcess | null {
    let stat: string;
    try {
      stat = readFileSync(`${procFolder}/${pid}/stat`, "latin1");
    } catch {
      return null;
    }
    // The fields follow the program's name, which may itself contain spaces and parentheses.
    const fields = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
    const [state = "", parent, group, session] = fields;
    return {
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
      isSessionLeader: session === pid,
      state,
      centiseconds: fields.slice(11, 15).reduce((sum, time) => sum + Number(time), 0),
    };
  }

  function listWithPs(): ListedProcess[] {
    const columns = ["pid=", "ppid=", "pgid=", "stat="].flatMap((column) => ["-o", column]);
    const { stdout } = spawnSync("ps", ["-A", ...columns], { encoding: "latin1" });
    const rows = (stdout ?? "").matchAll(/^ *(\d+) +(\d+) +(\d+) +(\S+)/gm);
    return [...rows].map(([, pid, parent, group, state = ""]) => ({
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
      isSessionLeader: state.includes("s"),
      state,
      centiseconds: 0,
    }));
  }

  return { signalGroup, killWithDescendants, findDescendantGroups, listProcesses, readProcesses };
}

export const processGroups = defineProcessGroups(fs, childProcess);
