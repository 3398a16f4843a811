import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sample, sized } from "./bench_size.ts";

/** The sizes of the compared files. */
const MEGABYTES = sized([5, 50], [0.01, 0.1]);
const ROOT = join(import.meta.dirname, "../..");

/** Is loaded into the command to print what it used to file descriptor 3. */
const MARKS = `
  import { writeSync } from "node:fs";
  process.on("exit", () => {
    const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
    writeSync(3, JSON.stringify({ seconds: (userCPUTime + systemCPUTime) / 1e6, memory: maxRSS / 1024 }));
  });
`;

interface Used {
  readonly seconds: number;
  /** In MB. */
  readonly memory: number;
}

/** The `i`-th of `count` parts in the expected and in the actual file. */
type Part = (i: number, count: number) => readonly [expected: string, actual: string];

interface Shape {
  readonly name: string;
  /** The bytes of a part in the larger file. */
  readonly bytes: number;
  readonly part: Part;
  readonly layout?: string;
  /** Writes this many bytes to a file, so that there are folders of files. */
  readonly step?: number;
}

const unit = (i: number) => ({ id: i, name: `unit ${i}`, hp: i % 100, pos: [i / 2, -i / 4] });
/** A record of 16 bytes. The fifth from the end has another value. */
const record = (i: number, value = i % 251) =>
  Buffer.from(Uint32Array.of(i, 1, value, 0).buffer).toString("latin1");
const changedRecord: Part = (i, count) => [record(i), record(i, i === count - 5 ? 252 : undefined)];
const RECORDS = `
seq: [{id: units, type: unit, repeat: eos}]
types: {unit: {seq: [{id: id, type: u4le}, {id: team, type: u4le}, {id: hp, type: u4le}, {id: x, type: u4le}]}}`;

const SHAPES: readonly Shape[] = [
  {
    name: "JSON: a list of numbers, one differs",
    bytes: 2,
    part: (i, count) => {
      const open = i === 0 ? "[" : ",";
      const close = i === count - 1 ? "]" : "";
      return [`${open}${i % 10}${close}`, `${open}${i === 5 ? 7 : i % 10}${close}`];
    },
  },
  {
    name: "JSON: compact and indented",
    bytes: 110,
    part: (i, count) => {
      const write = (indent: number) =>
        `${i === 0 ? "[" : ","}${JSON.stringify(unit(i), null, indent)}${i === count - 1 ? "]" : ""}`;
      return [write(0), write(1)];
    },
  },
  {
    name: "JSON on lines, all lack a member",
    bytes: 70,
    part: (i) => {
      const { name, ...rest } = unit(i);
      return [`${JSON.stringify({ name, ...rest })}\n`, `${JSON.stringify(rest)}\n`];
    },
  },
  {
    name: "JSON on lines, reversed",
    bytes: 70,
    part: (i, count) => [
      `${JSON.stringify(unit(i))}\n`,
      `${JSON.stringify(unit(count - 1 - i))}\n`,
    ],
  },
  {
    name: "text: a line inserted, another changed",
    bytes: 24,
    part: (i, count) => {
      const line = `tick ${i} units ${i % 7}\n`;
      return [line, i === 0 ? `new\n${line}` : i === count - 5 ? "tail\n" : line];
    },
  },
  {
    name: "text: one long line, and many",
    bytes: 13,
    part: (i) => [`tick ${i} `, `tick ${i}\n`],
  },
  {
    name: "text: every other line changed",
    bytes: 24,
    part: (i) => [`tick ${i} units ${i % 7}\n`, `tick ${i} units ${i % 2 === 0 ? i % 7 : 9}\n`],
  },
  { name: "bytes: a value changed", bytes: 16, part: changedRecord },
  {
    name: "bytes: a record inserted",
    bytes: 16,
    part: (i) => [record(i), (i === 0 ? record(7, 7) : "") + record(i)],
  },
  { name: "a layout: a value changed", bytes: 16, part: changedRecord, layout: RECORDS },
  {
    name: "a layout: every record changed",
    bytes: 16,
    part: (i) => [record(i), record(i, 252)],
    layout: RECORDS,
  },
  {
    name: "a layout: every 100th record lost",
    bytes: 16,
    part: (i) => [record(i), i % 100 === 0 ? "" : record(i)],
    layout: RECORDS,
  },
  {
    name: "a layout: reversed",
    bytes: 16,
    part: (i, count) => [record(i), record(count - 1 - i)],
    layout: RECORDS,
  },
  {
    name: "folders of steps, with a layout",
    bytes: 16,
    part: changedRecord,
    layout: RECORDS,
    step: 50_000,
  },
];

/**
 * Measures the CPU time and the memory of `assay diff` for two files of each shape, ten times as large the second time. Neither may grow
 * faster than the files. With a word, only shapes whose names have it.
 */
export function diffRows(word = ""): void {
  // After a change of the source, the first start builds the command, and would be measured too.
  spawnSync(join(ROOT, "bin/assay"), ["--version"]);
  const sizes = MEGABYTES.map((size) => `${size} MB`.padStart(18)).join("");
  console.log(`${"".padEnd(42)}${sizes}${"ratio".padStart(8)}`);
  for (const shape of sample(SHAPES.filter(({ name }) => name.includes(word)))) {
    const [small, large] = MEGABYTES.map((size) => usedFor(shape, size * 1_000_000)) as [
      Used,
      Used,
    ];
    const figures = [small, large].map(({ seconds, memory }) =>
      `${seconds.toFixed(1)} s ${memory.toFixed(0)} MB`.padStart(18),
    );
    const ratio = (large.seconds / small.seconds).toFixed(1).padStart(8);
    console.log(`${shape.name.padEnd(42)}${figures.join("")}${ratio}`);
  }
}

function usedFor({ bytes, part, layout, step }: Shape, size: number): Used {
  const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
  const paths = ["a", "b"].map((name) => join(folder, name)) as [string, string];
  const count = Math.floor(size / bytes);
  const texts: [string[], string[]] = [[], []];
  for (let i = 0; i < count; i++) {
    const [expected, actual] = part(i, count);
    texts[0].push(expected);
    texts[1].push(actual);
  }
  for (const [side, path] of paths.entries()) {
    const whole = Buffer.from((texts[side] as string[]).join(""), "latin1");
    if (step === undefined) writeFileSync(path, whole);
    else {
      mkdirSync(path);
      for (let at = 0; at < whole.length; at += step) {
        writeFileSync(join(path, `step-${at / step}`), whole.subarray(at, at + step));
      }
    }
  }
  const options = layout === undefined ? [] : ["--layout", join(folder, "layout.ksy")];
  if (layout !== undefined) writeFileSync(join(folder, "layout.ksy"), layout);
  const marks = `data:text/javascript,${encodeURIComponent(MARKS)}`;
  const words = ["diff", ...paths, ...options];
  const { output, status } = spawnSync(join(ROOT, "bin/assay"), words, {
    env: { ...process.env, NODE_OPTIONS: `--import=${marks}` },
    stdio: ["ignore", "ignore", "inherit", "pipe"],
    encoding: "utf8",
  });
  rmSync(folder, { recursive: true });
  if (status !== 1) throw new Error(`assay ${words.join(" ")} ended with ${status}`);
  return JSON.parse(output[3] ?? "");
}
