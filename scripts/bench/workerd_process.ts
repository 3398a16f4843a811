import { readdirSync, readFileSync } from "node:fs";

const TICKS_PER_SECOND = 100;

/** Reads from /proc. Returns null if the process or thread has exited since it was listed. */
export function unlessExited<T>(read: () => T): T | null {
  try {
    return read();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // ESRCH means that it exited after the file was opened.
    if (code === "ENOENT" || code === "ESRCH") return null;
    throw error;
  }
}

/** The process ids of workerd among the descendants of this process. */
export function workerdPids(): number[] {
  const parents = new Map<number, number>();
  const names = new Map<number, string>();
  for (const entry of readdirSync("/proc")) {
    if (!/^\d+$/.test(entry)) continue;
    const stat = unlessExited(() => readFileSync(`/proc/${entry}/stat`, "utf8"));
    if (stat === null) continue;
    const end = stat.lastIndexOf(")");
    names.set(Number(entry), stat.slice(stat.indexOf("(") + 1, end));
    parents.set(Number(entry), Number(stat.slice(end + 2).split(" ")[1]));
  }
  const isDescendant = (pid: number): boolean =>
    pid === process.pid || (pid > 1 && isDescendant(parents.get(pid) ?? 0));
  return [...names].flatMap(([pid, name]) =>
    name === "workerd" && isDescendant(pid) ? [pid] : [],
  );
}

/** The CPU time of a process in seconds. */
export function cpuOf(pid: number): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
}

export function megabytesOf(pid: number): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  return Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1]) / 1024;
}
