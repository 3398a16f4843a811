import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fullOrShort, sample } from "./bench_size.ts";
import { benchDiffOptions } from "./diff_options_cpu.ts";
import { measureUsage, type ResourceUsage, ROOT, secondsOfTool } from "./resource_usage.ts";

const MEGABYTES = fullOrShort([5, 50], [0.01, 0.1]);

/** The `i`-th of `count` parts in the expected and in the actual file. */
type Part = (i: number, count: number) => readonly [expected: string, actual: string];

interface Shape {
  readonly name: string;
  /** The size of one part in the larger file. */
  readonly bytes: number;
  readonly part: Part;
  readonly layout?: string;
  /** If set, the data is split into files of this many bytes, and two folders are compared. */
  readonly step?: number;
  /** The CPU time limit, as a multiple of `JSON.parse` on two JSON files of the same size. */
  readonly goal?: number;
}

const unit = (i: number) => ({ id: i, name: `unit ${i}`, hp: i % 100, pos: [i / 2, -i / 4] });
/** A record of 16 bytes. */
const record = (i: number, value = i % 251) =>
  Buffer.from(Uint32Array.of(i, 1, value, 0).buffer).toString("latin1");
const changedRecord: Part = (i, count) => [record(i), record(i, i === count - 5 ? 252 : undefined)];
const RECORDS = `
seq: [{id: units, type: unit, repeat: eos}]
types: {unit: {seq: [{id: id, type: u4le}, {id: team, type: u4le}, {id: hp, type: u4le}, {id: x, type: u4le}]}}`;

const NAMED_RECORDS = `
seq: [{id: units, type: unit, repeat: eos}]
types: {unit: {seq: [{id: id, type: u4le}, {id: hp, type: u4le}, {id: len, type: u1}, {id: name, type: str, size: len, encoding: UTF-8}]}}`;
const namedRecord = (i: number, hp: number) =>
  record(i, hp).replace(
    /^(.{4}).{4}(.{4}).*/s,
    `$1$2${String.fromCharCode(`unit ${i}`.length)}unit ${i}`,
  );

/** A JSON list of units. `other` returns element `i` of the actual file. */
const units =
  (other: (i: number, count: number) => object): Part =>
  (i, count) => {
    const write = (element: object) =>
      `${i === 0 ? "[" : ","}${JSON.stringify(element)}${i === count - 1 ? "]" : ""}`;
    return [write(unit(i)), write(other(i, count))];
  };

const JSON_RECORDS: Shape = {
  name: "JSON: a value changed near the end",
  bytes: 69,
  part: units((i, count) => (i === count - 5 ? { ...unit(i), hp: 100 } : unit(i))),
  goal: 0.4,
};

const SHAPES: readonly Shape[] = [
  JSON_RECORDS,
  {
    name: "JSON: every record changed",
    bytes: 69,
    part: units((i) => ({ ...unit(i), hp: 100 })),
    goal: 3,
  },
  { name: "JSON: reversed", bytes: 69, part: units((i, count) => unit(count - 1 - i)), goal: 3 },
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
    goal: 3,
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
    name: "a layout with strings: a value changed",
    bytes: 21,
    part: (i, count) => [namedRecord(i, 1), namedRecord(i, i === count - 5 ? 2 : 1)],
    layout: NAMED_RECORDS,
    goal: 0.4,
  },
  {
    name: "a layout: every record changed",
    goal: 3,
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
    goal: 3,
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

const TOOLS = { cmp: ["cmp"], diff: ["diff", "-r"], "git diff": ["git", "diff", "--no-index"] };
const PARSE = "for (const path of process.argv.slice(1)) JSON.parse(fs.readFileSync(path, 'utf8'))";
/** The goal for comparing two tiny files, as a multiple of Node's startup time. */
const START_GOAL = 4;

/**
 * Measures the CPU time and memory of `assay diff` for each shape whose name contains `word`, at
 * two file sizes. Neither should grow faster than the files. Comparisons with other tools use the
 * larger size.
 */
export function benchDiff(word = ""): void {
  // Build first: after a source edit, the measured command would otherwise rebuild, or run without
  // its bundle.
  spawnSync(process.execPath, [join(ROOT, "scripts/support/build_commands.js")]);
  spawnSync(join(ROOT, "bin/assay"), ["--version"]);
  benchDiffOptions(word);
  const shapes = SHAPES.filter(({ name }) => name.includes(word));
  if (shapes.length === 0) return;
  const [few, many] = MEGABYTES.map((size) => size * 1_000_000) as [number, number];
  const parse = withFiles(JSON_RECORDS, many, (paths) =>
    measureUsage(process.execPath, ["-e", PARSE, ...paths], 0),
  ).seconds;
  console.log(`JSON.parse of two files of ${MEGABYTES[1]} MB: ${parse.toFixed(2)} s`);
  const row = (name: string, cells: readonly string[]) =>
    console.log(name.padEnd(40) + cells.map((cell, i) => cell.padStart(i < 2 ? 16 : 10)).join(""));
  row("", [
    ...MEGABYTES.map((size) => `${size} MB`),
    "growth",
    "of parse",
    "goal",
    ...Object.keys(TOOLS),
  ]);
  for (const shape of sample(shapes)) {
    const small = withFiles(shape, few, measureAssay);
    const [large, tools] = withFiles(
      shape,
      many,
      (paths, options) =>
        [
          measureAssay(paths, options),
          Object.values(TOOLS).map((tool) => timeOfTool([...tool, ...paths])),
        ] as const,
    );
    row(shape.name, [
      ...[small, large].map(
        ({ seconds, memory }) => `${seconds.toFixed(2)} s ${memory.toFixed(0)} MB`,
      ),
      (large.seconds / small.seconds).toFixed(1),
      (large.seconds / parse).toFixed(2),
      `${shape.goal ?? ""}`,
      ...tools,
    ]);
  }
  const fastest = (use: () => ResourceUsage) =>
    Math.min(...Array.from({ length: fullOrShort(5, 1) }, () => use().seconds));
  const tiny = withFiles(JSON_RECORDS, 10 * JSON_RECORDS.bytes, (paths) =>
    fastest(() => measureAssay(paths, [])),
  );
  const start = fastest(() => measureUsage(process.execPath, ["-e", "0"], 0));
  console.log(
    `two tiny files: ${tiny.toFixed(2)} s, ${(tiny / start).toFixed(1)} times \`node -e 0\` (goal: ${START_GOAL})`,
  );
}

/** Writes two files of a shape, and removes them after `use`. */
function withFiles<T>(
  { bytes, part, layout, step }: Shape,
  size: number,
  use: (paths: readonly string[], options: readonly string[]) => T,
): T {
  const folder = mkdtempSync(join(tmpdir(), "assay-bench-"));
  const paths = ["a", "b"].map((name) => join(folder, name));
  const count = Math.floor(size / bytes);
  const texts: [string[], string[]] = [[], []];
  for (let i = 0; i < count; i++) {
    const [expected, actual] = part(i, count);
    texts[0].push(expected);
    texts[1].push(actual);
  }
  try {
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
    if (layout === undefined) return use(paths, []);
    writeFileSync(join(folder, "layout.ksy"), layout);
    return use(paths, ["--layout", join(folder, "layout.ksy")]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function measureAssay(paths: readonly string[], options: readonly string[]): ResourceUsage {
  return measureUsage(join(ROOT, "bin/assay"), ["diff", ...paths, ...options], 1);
}

function timeOfTool(words: readonly string[]): string {
  const seconds = secondsOfTool(words, 1);
  return seconds === null ? "-" : `${seconds.toFixed(2)} s`;
}
