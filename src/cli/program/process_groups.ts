import * as childProcess from "node:child_process";
import * as fs from "node:fs";

interface ListedProcess {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  readonly isSessionLeader: boolean;
}

/**
 * Defines the functions that find and kill process groups. The launcher gets this function as
 * source text, so it can't use anything else in this module.
 */
export function defineProcessGroups(
  { readdirSync, readFileSync }: typeof fs,
  { spawnSync }: typeof childProcess,
) {
  function signalGroup(group: number, signal: NodeJS.Signals): void {
    try {
      process.kill(-group, signal);
    } catch {
      // The group has already ended.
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
    const processes = listPids(procFolder).flatMap((pid) => readProcess(procFolder, pid) ?? []);
    return processes.length > 0 ? processes : listWithPs();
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
    const [_state, parent, group, session] = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
    return {
      pid: Number(pid),
      parent: Number(parent),
      group: Number(group),
      isSessionLeader: session === pid,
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
    }));
  }

  return { signalGroup, killWithDescendants, findDescendantGroups, listProcesses };
}

export const processGroups = defineProcessGroups(fs, childProcess);
