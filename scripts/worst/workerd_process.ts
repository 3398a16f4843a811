import { readdirSync, readFileSync } from "node:fs";

const TICKS_PER_SECOND = 100;

/** The process ids of workerd among the descendants of this process. */
export function workerdPids(): number[] {
  const parents = new Map<number, number>();
  const names = new Map<number, string>();
  for (const entry of readdirSync("/proc")) {
    if (!/^\d+$/.test(entry)) continue;
    try {
      const stat = readFileSync(`/proc/${entry}/stat`, "utf8");
      const end = stat.lastIndexOf(")");
      names.set(Number(entry), stat.slice(stat.indexOf("(") + 1, end));
      parents.set(Number(entry), Number(stat.slice(end + 2).split(" ")[1]));
    } catch {
      // The process has ended meanwhile.
    }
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
