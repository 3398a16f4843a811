import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { runCli, temporaryFolder, write } from "../../support.ts";

const folder = temporaryFolder();
const layout = write(
  folder,
  "layout.ksy",
  `
meta: {id: game, endian: le, encoding: UTF-8}
seq:
  - {id: magic, contents: GAME}
  - {id: saved_at, type: u4, -assay-ignore: the clock}
  - {id: flags, type: flags}
  - {id: n, type: u1}
  - {id: units, type: unit, repeat: expr, repeat-expr: n}
types:
  flags: {seq: [{id: is_won, type: b1}, {id: level, type: b7}]}
  unit:
    -assay-key: id
    seq:
      - {id: id, type: u1, enum: kind}
      - {id: hp, type: s2, doc: What is left of it., -assay-culprit: Look at the rounding.}
      - {id: name, type: strz}
enums: {kind: {1: archer, 2: worker}}
`,
);

const GAME = Buffer.from(
  "47414d4501000000 05 02 01 2800 61646100 02 0700 626f00".replaceAll(" ", ""),
  "hex",
);

/** Runs `assay diff` on two files. `first` is the report's first line, `all` the report. */
async function diff(a: Uint8Array | string, b: Uint8Array | string, ...options: string[]) {
  const files = [a, b].map((bytes, i) => write(folder, `${"ab"[i]}.bin`, bytes));
  const { code, stdout, stderr } = await runCli(["diff", ...files, ...options]);
  const all = stdout.replaceAll(`${folder}/`, "");
  return { code, first: all.split("\n")[0], all, stderr };
}

test("--proto finds imports in a parent folder, even if a file is imported by two paths", async () => {
  mkdirSync(join(folder, "farm/v1"), { recursive: true });
  const proto = (name: string, text: string) =>
    write(folder, `farm/v1/${name}.proto`, `syntax = "proto3"; package farm; ${text}`);
  proto("tree", "message Tree { sint32 growth = 1; }");
  proto("row", 'import "tree.proto"; message Row { Tree tree = 1; }');
  const main = proto(
    "orchard",
    'import "farm/v1/row.proto"; import "farm/v1/tree.proto"; message Orchard { Row row = 1; }',
  );
  const [a, b] = [3, 5].map((growth) => Uint8Array.of(0x0a, 4, 0x0a, 2, 8, growth));
  const { first, all } = await diff(a, b, "--proto", main);
  expect(first).toBe("MISMATCH  b.bin, byte 4: row.tree.growth is -3, expected -2");
  expect(all).toContain("--proto farm/v1/orchard.proto");
});

/** GAME with `size` bytes at `at` replaced. */
function changed(at: number, size: number, ...bytes: number[]): Buffer {
  return Buffer.concat([GAME.subarray(0, at), Buffer.from(bytes), GAME.subarray(at + size)]);
}

describe("assay diff with a layout", () => {
  test.each([
    ["a number", changed(11, 1, 39), "MISMATCH  b.bin, byte 11: units[0].hp is 39, expected 40"],
    [
      "an enum",
      changed(17, 1, 9),
      "MISMATCH  b.bin, byte 17: units[1].id is unknown (9), expected worker (2)",
    ],
    [
      "a text",
      changed(13, 3, 65, 100, 97),
      'MISMATCH  b.bin, byte 13: units[0].name is "Ada", expected "ada"',
    ],
    [
      "bits that share a byte",
      changed(8, 1, 4),
      "MISMATCH  b.bin, byte 8: flags.level is 4, expected 5",
    ],
    [
      "inserted bytes",
      changed(11, 0, 7, 7),
      "MISMATCH  b.bin, byte 11: 2 bytes (07 07) were inserted before units[0].hp",
    ],
    [
      "an early end",
      GAME.subarray(0, 12),
      "TRUNCATED  b.bin, byte 12: units[0].hp: the dump ends here, 11 of 23 bytes are missing",
    ],
    ["a late end", changed(23, 0, 65), 'TRAILING-BYTES  b.bin, byte 23: 1 byte too many ("A")'],
    [
      "an ignored field",
      changed(4, 1, 9),
      "MATCH  b.bin: all bytes agree, except in ignored fields",
    ],
    ["no difference", GAME, "MATCH  b.bin: all 23 bytes agree"],
  ])("names the field of %s", async (_, other, first) => {
    expect(await diff(GAME, other, "--layout", layout)).toMatchObject({
      code: first.startsWith("MATCH") ? 0 : 1,
      first,
      stderr: "",
    });
  });

  test("prints the layout's description and hint", async () => {
    const both = Buffer.from(changed(11, 1, 39));
    both[4] = 9;
    const { all } = await diff(GAME, both, "--layout", layout);
    expect(all).toContain("  hint      Look at the rounding.\n");
    expect(all).toContain("  field     What is left of it.\n");
    expect(all).toContain("  ignored   saved_at differs (the clock)\n");
    // The hex listing shows the ignored byte's actual value.
    expect(all).toMatch(/\n {12}\+ (\S\S ){4}09 /);
  });

  test("names the fields up to where the expected file can't be read", async () => {
    const broken = GAME.subarray(0, 22);
    const { first, all } = await diff(
      broken,
      changed(11, 1, 39).subarray(0, 22),
      "--layout",
      layout,
    );
    expect(first).toBe("MISMATCH  b.bin, byte 11: units[0].hp is 39, expected 40");
    expect(all).toContain(
      "a.bin: can't be fully parsed: units[1].name at byte 20 is missing its terminator",
    );
  });

  test.each([
    ["units[].hp", "MATCH  "],
    ["units[0]", "MATCH  "],
    ["units", "MATCH  "],
    ["units[1].hp", "MISMATCH  "],
    ["11..11", "MATCH  "],
    ["0..10", "MISMATCH  "],
  ])("--ignore %s gives %s", async (name, verdict) => {
    const { first } = await diff(GAME, changed(11, 1, 39), "--layout", layout, "--ignore", name);
    expect(first?.startsWith(verdict)).toBe(true);
  });

  test.each([
    ["units[].ph", "did you mean units[].hp or "],
    ["units.hp", "did you mean units[].hp?"],
    ["flags[0].level", "did you mean flags.level?"],
    ["nothing_like_it", "use a name from the report"],
  ])("refuses --ignore %s", async (name, remedy) => {
    const { code, stderr } = await diff(GAME, GAME, "--layout", layout, "--ignore", name);
    expect(code).toBe(2);
    expect(stderr).toContain(`--ignore ${name} is not a field of the layout; ${remedy}`);
  });
});

describe("--ignore with an offset from the report", () => {
  const [zeros, other] = [new Uint8Array(120), new Uint8Array(120).fill(1, 104, 105)];
  const withFields = (fields: string) => {
    const types = "types: {part: {seq: [{id: n, type: u2}, {id: blob, size: 110}]}}";
    const text = `meta: {id: t, endian: le}\nseq: [${fields}]\n${types}`;
    return ["--layout", write(temporaryFolder(), "t.ksy", text)];
  };

  test.each([
    ["@0x68", null],
    ["@0x68", "{id: n, type: u4}"],
    ["blob[0x64]", "{id: n, type: u4}, {id: blob, size-eos: true}"],
    ["part.blob[0x65]", "{id: flag, type: b1}, {id: part, type: part}"],
  ])("refuses %s, and gives the range that works", async (name, fields) => {
    const compare = (...more: string[]) =>
      diff(zeros, other, ...(fields === null ? [] : withFields(fields)), ...more);
    expect((await compare()).first).toContain(`byte 104: ${name} is`);
    const { code, stderr } = await compare("--ignore", name);
    expect([code, stderr]).toEqual([2, expect.stringContaining("write 0x68..0x68,")]);
    expect((await compare("--ignore", "0x68..0x68")).code).toBe(0);
  });

  test.each([
    ["blob[0x67]", "{id: name, type: strz, encoding: ascii}, {id: blob, size: 110}"],
    ["parts[0].blob[0x66]", "{id: parts, type: part, repeat: expr, repeat-expr: 1}"],
  ])("points to the report's byte for %s, whose offset may vary", async (name, fields) => {
    const { stderr } = await diff(zeros, other, ...withFields(fields), "--ignore", name);
    expect(stderr).toContain('with the number after "byte" in the report');
  });
});

test("an ignored bit field doesn't hide the other bits of its byte", async () => {
  const settings = async (byte: number) =>
    (await diff(GAME, changed(8, 1, byte), "--layout", layout, "--ignore", "flags.level")).first;
  expect(await settings(0x06)).toMatch(/^MATCH {2}/);
  expect(await settings(0x86)).toBe(
    "MISMATCH  b.bin, byte 8: flags.is_won is true, expected false",
  );
});

test.each([
  [["--ignore", "level"], 1],
  [["--ignore", "unused_bits_after_level"], 0],
  [["--only", "level"], 0],
  [["--only", "unused_bits_after_level"], 1],
])("different unused bits with %j give exit code %i", async (options, exit) => {
  const bits = write(folder, "bits.ksy", "meta: {id: t}\nseq: [{id: level, type: b3}]");
  const { code } = await diff(
    Uint8Array.of(0xa0),
    Uint8Array.of(0xa1),
    "--layout",
    bits,
    ...options,
  );
  expect(code).toBe(exit);
});

test.each([
  [
    GAME,
    ["--ignore", "2.."],
    "has no last byte; expected FROM..TO, such as 16..23. TO may be past the end of the file",
  ],
  ["[1]", ["--ignore", "0x2.."], "has no last byte; expected FROM..TO"],
  [GAME, ["--ignore", "..2", "--layout", layout], "has no first byte; expected FROM..TO"],
  [GAME, ["--ignore", "2-5"], "is not a byte range; expected FROM..TO"],
  [GAME, ["--only", "2..5"], "is a byte range; ranges work only with ignore"],
  [
    GAME,
    ["--only", "x"],
    "needs field names, but a file has an unknown binary format; pass a layout or --as FORMAT\n",
  ],
  [
    GAME,
    ["--ignore", "units[hq=1]", "--layout", layout],
    "has a key that is not a field of the layout; did you mean units[].hp",
  ],
  ["[1]", ["--tolerance", "1e-9"], "is not a tolerance; expected rel=1e-9, abs=0.001 or ulp=4"],
  [GAME, ["--tolerance", "ulp=1"], "needs a layout that says which bytes are floats"],
])("the error for a refused name gives the reason and a fix: %#", async (file, options, issue) => {
  const { code, stderr } = await diff(file, file.slice(0, -1), ...options);
  expect(code).toBe(2);
  expect(stderr).toContain(`${options[0]} ${options[1]} ${issue}`);
});

describe("trailing data is named, without lab-specific advice", () => {
  const fields = (name: string, seq: string) => [
    "--layout",
    write(
      folder,
      `${name}.ksy`,
      `meta: {id: t, encoding: UTF-8}\nseq: [${seq}]\ntypes: {rec: {seq: [{id: id, type: u1}, {id: hp, type: u1}]}}`,
    ),
  ];
  const N = "{id: n, type: u1}";
  const counted = [
    ...fields("counted", `${N}, {id: recs, type: rec, repeat: expr, repeat-expr: n}`),
    "--only",
    "recs[].hp",
  ];
  const open = [...fields("open", "{id: recs, type: rec, repeat: eos}"), "--only", "recs[].hp"];
  const sized = [...fields("sized", `${N}, {id: name, type: str, size: n}`), "--only", "name"];

  test.each([
    ["\x01ab", "\x02abcd", counted, "byte 3: recs[1] is there, but not expected"],
    [
      "\x01ab",
      "\x03abcdef",
      counted,
      "byte 3: 2 elements are there, but not expected; the first is recs[1]",
    ],
    [
      "\x02abcd",
      "\x01ab",
      counted,
      "byte 3: recs[1].hp: the dump ends here, 2 of 5 bytes are missing",
    ],
    ["\x01ab", "\x01abcd", counted, 'byte 3: 2 bytes too many ("cd")'],
    ["ab", "abcd", open, "byte 2: recs[1] is there, but not expected"],
    ["ab", "abend\n", open, 'byte 2: 4 bytes too many ("end\\x0a")'],
    ["\x01a", "\x02ab", sized, 'byte 2: name is "ab", expected "a"'],
    [
      '{"a":1}\n',
      '{"a":1}\n{"a":2}\n',
      ["--only", "line[].a"],
      'byte 8: line[2] is there, but not expected: {"a":2}',
    ],
    ['{"a":1}\n', '{"a":1}\nend', [], "byte 8: line[2] is there, but not expected: end"],
  ])("expected %j, actual %j", async (expected, actual, options, line) => {
    const { first, all } = await diff(expected, actual, ...options);
    expect(first?.replace(/^\S+ +b\.bin, /, "")).toBe(line);
    expect(all).not.toContain("stderr");
  });
});

describe("assay diff without a layout", () => {
  const TEXT = "one\ntwo\nthree\n";
  test.each([
    [
      "another byte",
      GAME,
      changed(11, 1, 39),
      "MISMATCH  b.bin, byte 11: @0x0b is 27, expected 28",
    ],
    [
      "another line",
      TEXT,
      "one\nTwo\nthree\n",
      'MISMATCH  b.bin, byte 4: line[2] is "Two", expected "two"',
    ],
    [
      "a longer line",
      TEXT,
      "one\ntwofold\nthree\n",
      'MISMATCH  b.bin, byte 7: line[2] is "twofold", expected "two"',
    ],
    ["a missing line", TEXT, "one\nthree\n", 'MISMATCH  b.bin, byte 5: line[2] is missing: "two"'],
    ["two empty files", "", "", "MATCH  b.bin: both dumps are empty"],
    [
      "a byte after many zeros",
      new Uint8Array(99),
      new Uint8Array(99).fill(1, 98),
      "MISMATCH  b.bin, byte 98: @0x62 is 01, expected 00",
    ],
  ])("reports %s", async (_, a, b, first) => {
    expect((await diff(a, b)).first).toBe(first);
  });

  test("gives the correct offset in a large file", async () => {
    const large = new Uint8Array(300_000).map((_, i) => (i * i) >> 3);
    const other = large.slice();
    other[200_001] = 7;
    const { stdout } = await runCli([
      "diff",
      write(folder, "a", large),
      write(folder, "b", other),
      "--format",
      "json",
    ]);
    const { report } = JSON.parse(stdout).cases[0];
    expect(report).toMatchObject({
      verdict: "mismatch",
      first_divergence: {
        offset: 200_001,
        offset_hex: "0x30d41",
        field: "@0x30d41",
        actual_value: "07",
      },
      differences: { fields: 1, bytes: 1, groups: [{ first_offset: 200_001 }] },
      files: { read_as: "bytes" },
    });
    expect(report.first_divergence.context[2].offset).toBe(200_000);
  });
});

test("assay diff compares JSON fields by name", async () => {
  const steps = (gas: number) => `{"pc":1,"gas":${gas}}\n{"pc":2,"gas":${gas}}\n`;
  const compared = (...options: string[]) => diff(steps(7), steps(8), ...options);
  expect((await compared()).first).toBe(
    "MISMATCH  b.bin, byte 14: line[].gas is 8, expected 7, in all 2 lines",
  );
  for (const options of [
    ["--ignore", "line[].gas"],
    ["--only", "line[].pc"],
  ]) {
    const { code, first } = await compared(...options);
    expect({ code, first }).toEqual({
      code: 0,
      first: "MATCH  b.bin: everything that is compared agrees",
    });
  }
  const { code, stderr } = await compared("--only", "line[].cp");
  expect({ code, stderr }).toEqual({
    code: 2,
    stderr: expect.stringContaining("neither file has line[].cp"),
  });
});

test("among three files, an --only error names the two that lack the field", async () => {
  const files = ['{"x":1}', '{"x":2}', '{"y":3}'].map((text, i) =>
    write(folder, `peer${i}.json`, text),
  );
  expect(await runCli(["diff", ...files, "--only", "y"])).toMatchObject({
    code: 2,
    stderr: `assay diff: --only selects nothing: neither ${files[0]} nor ${files[1]} has y\n`,
  });
});

test("a mistyped --only among valid ones doesn't give a match", async () => {
  const step = (pc: number, gas: number) => `{"pc":${pc},"gas":${gas}}`;
  const only = ["--only", "pc", "--only", "gsa"];
  expect(await diff(step(1, 7), step(1, 8), ...only)).toMatchObject({
    code: 2,
    all: "",
    stderr: "assay diff: --only gsa isn't in any of the files\n",
  });
  const nested = ["a", "a.b", "a.b.c"].flatMap((name) => ["--only", name]);
  const deep = (gas: number) => `{"a":{"b":{"c":1}},"gas":${gas}}`;
  expect((await diff(deep(7), deep(8), ...nested)).code).toBe(0);
  const wrong = await diff(step(1, 7), step(2, 8), ...only);
  expect(wrong).toMatchObject({ code: 1, all: expect.stringContaining("neither file has gsa") });
});

test("assay diff compares only the chosen fields of a layout", async () => {
  // The second unit has another hp and a longer name.
  const other = Buffer.concat([GAME.subarray(0, -5), Buffer.from("\x08\0bob\0")]);
  const only = (...names: string[]) =>
    diff(GAME, other, "--layout", layout, ...names.flatMap((name) => ["--only", name]));
  const ids = await only("units[].id");
  expect(ids.code).toBe(0);
  expect(ids.all).toContain("units[1].hp differs (--only)");
  expect((await only("units[].id", "units[].name")).first).toContain("name is ");
  expect((await only("units")).first).toContain("hp is 8, expected 7");
});

test.each([
  [["--ignore", "x"], "--ignore x needs field names"],
  [["--ignore", "9..3"], "--ignore 9..3 ends before it begins"],
  [["--layout", layout, "--lab", "kv"], "--lab can't be combined with a layout"],
  [["--layout", layout, "--only", "x"], "--only x is not a field of the layout"],
  [
    ["--layout", layout, "--only", "units[].hp", "--ignore", "units"],
    "--only units[].hp is also ignored, so nothing would be compared",
  ],
  [["--only", "a...b"], "a...b is not a field path"],
])("assay diff refuses %j", async (options, message) => {
  const { code, stderr } = await diff(GAME, GAME.subarray(1), ...options);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(message) });
});

describe("assay diff of two folders", () => {
  const folders = (a: Record<string, Uint8Array>, b: Record<string, Uint8Array>, name: string) =>
    [a, b].map((files, i) => {
      const path = join(folder, `${name}-${"ab"[i]}`);
      mkdirSync(path);
      for (const [file, bytes] of Object.entries(files)) write(path, file, bytes);
      return path;
    });
  const wrong = changed(11, 1, 39);

  test.each([
    ["--ignore run.log,new", 0, "1 file agrees\n\n  ignored: run.log, new\n"],
    ["--only out", 0, "1 file agrees"],
    ["--ignore run.log", 1, "new is only in"],
    ["--only new", 1, "new is only in"],
    ["--ignore run.log,new,out", 2, "excludes every file, so nothing would be compared"],
    ["--ignore new,0..9999", 0, "2 files agree, but in run.log nothing was compared"],
  ])("selects files by name: %s", async (options, exitCode, text) => {
    const files = folders(
      { out: GAME, "run.log": GAME },
      { out: GAME, "run.log": wrong, new: GAME },
      options,
    );
    const { code, stdout, stderr } = await runCli(["diff", ...files, ...options.split(" ")]);
    expect([code, stdout + stderr]).toEqual([exitCode, expect.stringContaining(text)]);
  });

  test("reports the first pair that differs, and lists all", async () => {
    const files = folders(
      { "9": GAME, "10": GAME, "11": GAME, "12": GAME, "13": GAME },
      { "9": GAME, "10": wrong, "11": wrong, "13": changed(0, 1, 1), ".DS_Store": GAME },
      "differ",
    );
    const { code, stdout } = await runCli(["diff", ...files, "--layout", layout]);
    expect(code).toBe(1);
    expect(stdout).toContain("differ-b/10, byte 11: units[0].hp is 39, expected 40\n");
    const [table = "", end] = stdout.split("\n\n").slice(-2);
    expect(table.split("\n").map((line) => line.trim().split(/ {2,}/))).toEqual([
      ["file", "first difference"],
      ["10, 11", "units[0].hp is 39, expected 40"],
      ["13", expect.stringMatching(/ is .*, expected /)],
      ["12", expect.stringMatching(/^is only in .*-a$/)],
    ]);
    expect(end).toBe(
      `  1 file agrees, 4 don't\n  the first difference's whole path is [name="10"].content.units[0].hp\n`,
    );
  });

  test.each([
    [
      "their case",
      { "Step.bin": GAME },
      { "step.bin": GAME },
      "and step.bin differ in letter case",
    ],
    [
      "their accents",
      { "\u00e9t\u00e9.bin": GAME },
      { "e\u0301te\u0301.bin": GAME },
      "differ in Unicode normalisation",
    ],
  ])("pairs files whose names differ in %s, and says so", async (name, a, b, note) => {
    const { code, stdout } = await runCli(["diff", ...folders(a, b, name.replaceAll(" ", "-"))]);
    expect(code).toBe(0);
    expect(stdout).toContain(`: ${Object.keys(a).length} file`);
    expect(stdout).toContain(note);
  });

  /** Runs `assay diff` on two folders, whose files' names end in one of two `words`. */
  async function diffNamed(paths: string, words: string, last = GAME, ...options: string[]) {
    const cwd = temporaryFolder();
    for (const [i, path] of paths.split(" ").entries()) {
      mkdirSync(join(cwd, path), { recursive: true });
      const suffix = words.split(" ")[i];
      write(join(cwd, path), `n1${suffix}.bin`, GAME);
      write(join(cwd, path), `n2${suffix}.bin`, i === 0 ? GAME : last);
    }
    return runCli(["diff", ...paths.split(" "), ...options], { cwd });
  }

  test.each([
    ["out-java out-cpp", "_java _cpp", 0],
    ["Java/out CPP/out", "_java _cpp", 0],
    ["old rust", " -rust", 0],
    ["expected actual", "_passed _failed", 2],
    ["old new", " -rust", 2],
    ["rust new", " -rust", 2],
    ["java new", "_java _cpp", 2],
    ["cpp java", "_java _cpp", 2],
    ["javascript cpp", "_java _cpp", 2],
    ["java-cpp/java java-cpp/cpp", "_java _cpp", 2],
  ])("in %s, equal files with the suffixes %j exit with %i", async (paths, words, exitCode) => {
    const { code, stdout } = await diffNamed(paths, words);
    expect(code).toBe(exitCode);
    expect(stdout).toMatch(
      code === 0
        ? /^MATCH .*: 2 files agree\n/
        : /^NO VERDICT .*: 2 files agree, but their pairing is a guess\n/,
    );
    expect(stdout).toContain("paired by similar names");
  });

  test("a guessed pairing locates a difference", async () => {
    const { code, stdout } = await diffNamed("a b", "_java _cpp", wrong);
    expect([code, stdout]).toEqual([1, expect.stringContaining("b/n2_cpp.bin, byte 11")]);
  });

  test("a guessed pairing passes no case in a report", async () => {
    const { code, stdout } = await diffNamed("a b", "_java _cpp", GAME, "--format=json");
    expect([code, JSON.parse(stdout).totals]).toMatchObject([2, { passed: 0, trouble: 2 }]);
  });

  test.each([
    ["one pair", { "1.passed": GAME }, { "1.failed": GAME }, 2],
    [
      "beside equal names",
      { "0.passed": GAME, "a1.passed": GAME, "a2.passed": GAME },
      { "0.passed": GAME, "a1.failed": GAME, "a2.failed": GAME },
      1,
    ],
  ])("doesn't pair different names: %s", async (name, a, b, code) => {
    const ended = await runCli(["diff", ...folders(a, b, name)]);
    expect(ended.code).toBe(code);
    expect(ended.stdout + ended.stderr).toMatch(/1\.failed.* is only in/);
  });

  test.each(["json", "markdown", "junit", "sarif", "github", "tap", "html"])(
    "says in %s that different names were paired",
    async (format) => {
      const steps = (word) => ({ [`n1_${word}`]: GAME, [`n2_${word}`]: GAME });
      const files = folders(steps("java"), steps("cpp"), `paired-${format}`);
      const { stdout } = await runCli(["diff", ...files, "--format", format]);
      expect(stdout).toContain("cpp replaces java");
    },
  );

  test.each([
    ["agree", { "1": GAME }, { "1": GAME }, 0, /^MATCH {2}.*: 1 file agrees\n$/],
    [
      "lack a file",
      { "1": GAME, "2": GAME },
      { "1": GAME },
      1,
      /^MISMATCH {2}.*: 1 file agrees; 2 is only in .*-a\n$/,
    ],
  ])("reports folders that %s", async (name, a, b, code, text) => {
    const ended = await runCli(["diff", ...folders(a, b, name)]);
    expect(ended).toMatchObject({ code, stdout: expect.stringMatching(text) });
  });

  test.each([
    ["identical", 1, 0, /^MATCH /],
    ["different", 2, 2, /^NO VERDICT .* image not compared/],
  ])(
    "ignoring a JSON field gives a verdict on binary files only if they are equal: %s",
    async (name, last, code, text) => {
      const filesWith = (t, byte) => ({
        state: Buffer.from(`{"t":${t}}`),
        image: Buffer.of(0xff, 0, byte),
      });
      const both = folders(filesWith(1, 1), filesWith(2, last), name);
      const ended = await runCli(["diff", ...both, "--ignore", "t"]);
      expect(ended).toMatchObject({ code, stdout: expect.stringMatching(text) });
    },
  );

  test("reports what a match leaves out", async () => {
    const steps = (b: number) => {
      const step = Buffer.from(`{"a":1,"b":${b}}`);
      return { "0": Buffer.from('{"B":0}'), "1": step, "2": step };
    };
    const files = folders(steps(1), steps(2), "partly");
    const { stdout } = await runCli(["diff", ...files, "--only", "a", "--only", "B"]);
    expect(stdout).toContain("  2 files differ only in ignored parts\n");
    expect(stdout).not.toContain("neither file has B");
    const mistyped = await runCli(["diff", ...files, "--only", "a", "--only", "c"]);
    expect(mistyped).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("--only c isn't in any"),
    });
  });

  test.each([
    ["x", "x", 0, "2 is a dangling link to x in both folders"],
    ["x", "y", 1, "2 is a dangling link to y, expected a dangling link to x"],
    ["1", "x", 1, "2 is a dangling link to x, expected a file"],
    ["2", "2", 2, "a loop of links"],
  ])("compares links to %s and %s, without a target, by path", async (a, b, code, text) => {
    const files = folders({ "1": GAME }, { "1": GAME }, `link-${a}${b}`);
    for (const [i, path] of files.entries()) symlinkSync([a, b][i], join(path, "2"));
    expect(await runCli(["diff", ...files])).toMatchObject({
      code,
      stdout: expect.stringContaining(text),
    });
  });

  test.each([
    [[], 1],
    [["--ignore", "9..1"], 2],
    [["--as", "hex"], 2],
    [["--only", "a", "--only", "b"], 1],
  ])("with %j, gives one result whether or not equal files get a report", async (flags, code) => {
    const long = (last: string) => Buffer.from(`${"line\n".repeat(20_000)}${last}`);
    const same = { "1": Buffer.from('{"a":1}'), "2": long("a"), "4": Buffer.from("z") };
    const files = folders({ ...same, "3": long("a") }, { ...same, "3": long("b") }, `${flags}`);
    const json = join(files[0], "..", `folders-${flags.length}-${code}-${flags[0]}.json`);
    const short = await runCli(["diff", ...files, ...flags]);
    const both = ["--format", "text", "--format", "json", "--output", json];
    expect(await runCli(["diff", ...files, ...flags, ...both])).toEqual(short);
    expect(short.code).toBe(code);
  });

  test.each([".", ".."])("refuses a link to %s, which would never end", async (target) => {
    const files = folders({ "1": GAME }, { "1": GAME }, `cycle${target.length}`);
    for (const path of files) symlinkSync(target, join(path, "up"));
    expect(await runCli(["diff", ...files])).toMatchObject({
      code: 2,
      stderr: `assay diff: ${files[0]}/up: a link to a parent folder\n`,
    });
  });

  test("refuses folders without a common file name", async () => {
    const { code, stderr } = await runCli([
      "diff",
      ...folders({ "1": GAME }, { "2": GAME }, "none"),
    ]);
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: expect.stringContaining("no file names in common"),
    });
  });
});

test("numbers in the other byte order are a cause only if they explain every byte", async () => {
  const other = Buffer.from(GAME);
  for (const at of [11, 18]) other.subarray(at, at + 2).reverse();
  const cause = "found: swapping the byte order of units[].hp reproduces these bytes exactly";
  expect((await diff(GAME, other, "--layout", layout)).all).toContain(cause);
  other[10] = 2;
  expect((await diff(GAME, other, "--layout", layout)).all).not.toContain("byte order");
});

test("neighbouring floats are 1 ulp apart", async () => {
  const floats = write(folder, "f.ksy", "seq: [{id: x, type: f4le}, {id: y, type: f8be}]");
  const of = (x: number, y: number) => {
    const bytes = Buffer.alloc(12);
    bytes.writeFloatLE(x, 0);
    bytes.writeDoubleBE(y, 4);
    return bytes;
  };
  const first = async (x: number, y: number) =>
    (await diff(of(0.1, -0), of(x, y), "--layout", floats)).first;
  expect(await first(0.10000000894, 0)).toBe(
    "MISMATCH  b.bin, byte 0: x is 0.10000001, expected 0.1 (1 ulp)",
  );
  expect(await first(0.1, 5e-324)).toBe(
    "MISMATCH  b.bin, byte 4: y is 5e-324, expected -0 (1 ulp)",
  );
  expect(await first(2, 0)).toBe("MISMATCH  b.bin, byte 0: x is 2, expected 0.1");
});

describe("assay diff names transport corruption", () => {
  const dump = Buffer.from("\x01\x0a\x00\x07");
  test.each([
    ["Newlines were translated", Buffer.from("\x01\r\n\x00\x07")],
    ["The dump as hex text", Buffer.from("010a0007\n")],
    [
      "PowerShell's > converted the dump to text",
      Buffer.from("\ufeff\x01\r\n\x00\x07\r\n", "utf16le"),
    ],
  ])("%s", async (title, damaged) => {
    expect((await diff(dump, damaged)).all).toContain(`with this corruption: ${title}`);
    const other = Buffer.from("\x01\x0a\x00\x08");
    expect((await diff(other, damaged)).all).not.toMatch(/corruption|damage/);
  });
});

test("assay diff counts the lines that it doesn't list, and --details lists them", async () => {
  const text = (word: string) => Array.from({ length: 50 }, (_, i) => `${word} ${i}\n`).join("");
  expect((await diff(text("a"), text("b"))).all).toMatch(/line\[5\] is .*\n +and 45 more\n/);
  const { all } = await diff(text("a"), text("b"), "--details");
  expect([all.match(/line\[\d+\] is /g)?.length, all.includes(" more")]).toEqual([50, false]);
});
