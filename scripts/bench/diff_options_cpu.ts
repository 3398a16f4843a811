import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encode } from "@msgpack/msgpack";
import { fullOrShort } from "./bench_size.ts";
import { measureUsage, type ResourceUsage, ROOT, secondsOfTool } from "./resource_usage.ts";

const RECORDS = fullOrShort(300_000, 100);
const ROUNDS = fullOrShort(3, 1);

/** A comparison, and its rival: the script that people would write without Assay. */
interface Task {
  readonly name: string;
  readonly extension: string;
  readonly options: readonly string[];
  readonly exitCode: number;
  /** Side 0 is the expected file, and side 1 the actual one. */
  write(side: number): string | Uint8Array;
  readonly rival: string;
  /** null if the rival can't run here. */
  runRival(
    paths: readonly string[],
  ): (Pick<ResourceUsage, "seconds"> & Partial<ResourceUsage>) | null;
  /** The maximum CPU time, as a multiple of the rival's. */
  readonly goal: number;
}

const records = <T>(make: (i: number) => T) => Array.from({ length: RECORDS }, (_, i) => make(i));
/** 1 for a single record near the end of the actual file, and otherwise 0. */
const errorAt = (i: number, side: number) => (i === RECORDS - 9 ? side : 0);

/** Masks into temporary files, because `time` wouldn't count a process substitution. */
const SED_AND_DIFF = `
for file; do sed -E 's/[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:]{8}Z/TIME/g' "$file" > "$file.masked"; done
diff "$1.masked" "$2.masked"`;
const ISCLOSE = `
import csv, math, sys
for one, other in zip(*(csv.reader(open(path)) for path in sys.argv[1:])):
    assert all(a == b or math.isclose(float(a), float(b), rel_tol=1e-9) for a, b in zip(one, other))`;
const DECODE = `
const { decode } = require(${JSON.stringify(join(ROOT, "node_modules/@msgpack/msgpack"))});
process.argv.slice(1).map((path) => decode(fs.readFileSync(path)))`;

function runTool(words: readonly string[], exitCode: number) {
  const seconds = secondsOfTool(words, exitCode);
  return seconds === null ? null : { seconds };
}

const TASKS: readonly Task[] = [
  {
    name: "options: a log, --ignore timestamps",
    extension: "log",
    options: ["--ignore", "timestamps"],
    exitCode: 1,
    write: (side) =>
      records((i) => {
        const time = `2026-03-0${1 + side}T08:15:${10 + (i % 50)}Z`;
        return `${time} tick ${i} credits=${(i % 9001) + errorAt(i, side)} ok\n`;
      }).join(""),
    rival: "sed and diff",
    runRival: (paths) => runTool(["bash", "-c", SED_AND_DIFF, "bash", ...paths], 1),
    goal: 1.5,
  },
  {
    name: "options: CSV, --tolerance",
    extension: "csv",
    options: ["--tolerance", "rel=1e-9"],
    exitCode: 0,
    write: (side) =>
      `id,x,y\n${records((i) => `${i},${i / (7 + side * 1e-11)},${i / 3}\n`).join("")}`,
    rival: "Python's csv and isclose",
    runRival: (paths) => runTool(["python3", "-c", ISCLOSE, ...paths], 0),
    goal: 1,
  },
  {
    name: "options: MessagePack, a value changed",
    extension: "msgpack",
    options: [],
    exitCode: 1,
    write: (side) =>
      encode(
        records((i) => ({
          id: i,
          name: `unit${i}`,
          hp: (i % 1000) + errorAt(i, side),
          pos: [i / 3, i % 100],
          alive: i % 5 > 0,
        })),
      ),
    rival: "@msgpack/msgpack",
    runRival: (paths) => measureUsage(process.execPath, ["-e", DECODE, ...paths], 0),
    goal: 1,
  },
];

/**
 * Measures the tasks whose names contain `word`. Assay and its rival alternate, and the best round
 * of each is reported.
 */
export function benchDiffOptions(word: string): void {
  for (const task of TASKS.filter(({ name }) => name.includes(word))) {
    const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
    try {
      const paths = ["a", "b"].map((name) => join(folder, `${name}.${task.extension}`));
      for (const [side, path] of paths.entries()) writeFileSync(path, task.write(side));
      console.log(task.name.padEnd(40) + measure(task, paths));
    } finally {
      rmSync(folder, { recursive: true });
    }
  }
}

function measure(task: Task, paths: readonly string[]): string {
  const rounds = Array.from({ length: ROUNDS }, () => [
    measureUsage(join(ROOT, "bin/assay"), ["diff", ...paths, ...task.options], task.exitCode),
    task.runRival(paths),
  ]);
  const [assay, rival] = [0, 1].map(
    (i) => rounds.flatMap((round) => round[i] ?? []).sort((a, b) => a.seconds - b.seconds)[0],
  );
  const describe = (used: typeof assay) =>
    used
      ? `${used.seconds.toFixed(2)} s${used.memory ? ` ${used.memory.toFixed(0)} MB` : ""}`
      : "-";
  const ratio = assay && rival ? (assay.seconds / rival.seconds).toFixed(2) : "-";
  return `${describe(assay)}; ${task.rival}: ${describe(rival)}; ratio ${ratio} (goal: ${task.goal})`;
}
