import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { examSchema } from "../../../src/exam/exam.ts";
import { ROOT, run, runCli, script, temporaryFolder, write } from "../support.ts";
import { COPY, EXIT_CASES, FILES, type Files, ODD_NAME, PATTERNS, writeLab } from "./input_lab.ts";

/** Tests labs with a lab.yaml on the command line. post_dumps.node.test.ts tests them over HTTP. */

const folder = temporaryFolder();
const copy = script(folder, "copy.sh", COPY);
const suite = writeLab(PATTERNS, FILES);

const assay = (command: string, lab: string, program: string, ...more: string[]) =>
  runCli([command, "--lab", lab, "--program", program, ...more]);

async function exam(lab: string, program: string, ...more: string[]) {
  const { code, stdout, stderr } = await assay("exam", lab, program, "--format=json", ...more);
  expect(stdout, stderr).not.toBe("");
  const { cases } = examSchema.parse(JSON.parse(stdout));
  return { code, cases, stderr, outcomes: cases.map(({ outcome }) => outcome) };
}

test("the example passes", async () => {
  const lab = join(ROOT, "conformance/examples/settings");
  const { outcomes } = await exam(lab, `node '${lab}/settings.mjs'`);
  expect(outcomes).toEqual(["passed", "passed", "passed"]);
});

test.each(["COPY", "cat | COPY", "COPY {input}", 'COPY "{input}"', "sh -c 'COPY {input}'"])(
  "%s gets each input whatever its name, and so does the rerun command",
  async (command) => {
    const { code, cases } = await exam(suite, command.replace("COPY", copy));
    expect(cases.map(({ name }) => name)).toEqual([
      `suite/${ODD_NAME}`,
      "suite/ok/empty",
      "suite/bad/no",
    ]);
    expect(code).toBe(0);
    const rerun = await run("sh", ["-c", cases[0]?.command ?? ""], { cwd: folder });
    expect(rerun.stdout).toBe("\0\xff\r\n\0");
  },
);

test.each([...EXIT_CASES, ["if", false]])("%s is a rejection: %s", async (program, isRejection) => {
  const { outcomes } = await exam(writeLab("rejected: bad/*.in", FILES), program);
  expect(outcomes).toEqual([isRejection ? "passed" : "trouble"]);
});

test("a timeout isn't a rejection", { tags: "deep" }, async () => {
  const { cases } = await exam(suite, "sleep 9", "--scenario", "bad/*", "--timeout", "1");
  expect(cases).toMatchObject([{ outcome: "trouble", trouble: { kind: "timed-out" } }]);
});

test.each(["text", "junit", "tap", "sarif", "markdown", "html", "github"])(
  "%s reports wrong rejections and acceptances as failures",
  async (format) => {
    const { code, stdout } = await assay(
      "exam",
      suite,
      "grep -q no",
      "--details",
      "--format",
      format,
    );
    expect(code).toBe(1);
    expect(stdout).toContain("the program rejected a valid input");
    expect(stdout).toContain("the program accepted an invalid input");
  },
);

test.each<[string, string | Uint8Array, string | null]>([
  ["a short input", "a = 1\r\n\u001b[2J b\n", "  input     a = 1\\x0d\n            \\x1b[2J b\n"],
  ["an empty input", "", "  input     (empty)\n"],
  ["no long input", "x".repeat(401), null],
  ["no input of many lines", "x\n".repeat(13), null],
  ["no binary input", Uint8Array.of(0, 1, 2), null],
  ["invalid UTF-8", Buffer.from("café", "latin1"), "  input     caf‹0xe9›\n"],
])("a failure shows %s", async (_, input, shown) => {
  const lab = writeLab("input: a.in\nexpected: a.out", { "a.in": input, "a.out": "right" });
  for (const args of [["echo"], ["exit 1"], ["exit 9"], ["echo", "--cross", "--program=echo 2"]]) {
    const { stdout } = await assay("exam", lab, ...(args as [string]));
    expect(/^ {2}input .*\n( {12}.*\n)*/m.exec(stdout)?.[0] ?? null).toBe(shown);
  }
});

test("wrong rejections and acceptances can be known failures, and the corrected list is valid", async () => {
  const known = (text: string) => ["--known-failing", write(folder, "known.txt", text)];
  expect((await exam(suite, "cat", ...known("bad/no"))).code).toBe(0);
  expect((await exam(suite, "false", ...known("*"))).code).toBe(0);
  const { outcomes, stderr } = await exam(suite, `${copy} && echo`, ...known("*"));
  expect(outcomes).toEqual(["known-failing", "known-failing", "unexpectedly-passed"]);
  expect((await exam(suite, `${copy} && echo`, ...known(stderr))).code).toBe(0);
});

test.each<[string, Files, string]>([
  ["input: ok/*.toml", {}, 'lab.yaml: input is "ok/*.toml", which matches no files'],
  [PATTERNS, { "ok/new.in": "" }, "ok/new.out: no such file (the expected output for ok/new.in)"],
  ["inputs: ok/*", {}, 'lab.yaml:2: unknown key "inputs"'],
  ["input: ok/../../*", {}, "is outside the lab's folder"],
  ["input: /ok/*", {}, "is outside the lab's folder"],
  ["input: **/*.in", {}, "put the value in quotes"],
  ["input: ok/**.in", {}, "** inside a name"],
  ["input: ok/**/*.in\nexpected: ok/*.out", {}, "the same wildcards"],
  ["input: [ok/*.in, *.txt]", {}, "put the value in quotes"],
  ["input: []", {}, "input has no value"],
  ["input: ok/*.in\nexpected: [ok/*.out, ok/*.in]", {}, "one for each 'input' pattern"],
  [`${PATTERNS}\nskip: "**"`, {}, "every case is excluded"],
  [`${PATTERNS}\nlist: v1`, {}, "v1: no such file"],
  [`${PATTERNS}\nlist: v1`, { v1: "bad/no.in\nok/lost.in" }, "v1:2: ok/lost.in: no such file"],
  ["skip: a", { "cases.tsv": "-n\ta" }, "only apply to input files"],
  [PATTERNS, { "cases.tsv": "-n\ta" }, "use only one of the two"],
  [`${PATTERNS}\ntolerance: much`, {}, 'lab.yaml: tolerance is "much"'],
  [`${PATTERNS}\nlayout: a.ksy`, {}, "a.ksy: no such file"],
  ["input: j\nexpected: j\nonly: [a, c]", { j: '{"a":1,"b":2}' }, '"only" lists "c"'],
  ["", { "lab.yaml": PATTERNS }, "missing version"],
  ["", { "lab.yaml": "assay: 2\nnew: key" }, "Try a newer version of Assay"],
])("%j with %j is an error", async (config, files, message) => {
  const ended = await assay("exam", writeLab(config, { ...FILES, ...files }), "cat");
  expect(ended).toEqual({ code: 2, stdout: "", stderr: expect.stringContaining(message) });
});

test("links are followed, but not in circles or out of the folder", async () => {
  const lab = writeLab("rejected: bad/**", { ...FILES, "bad/.gitkeep": "" });
  symlinkSync("no.in", join(lab, "bad/again"));
  symlinkSync(".", join(lab, "bad/circle"));
  expect((await exam(lab, copy)).outcomes).toEqual(["passed", "passed"]);
  symlinkSync(folder, join(lab, "bad/out"));
  expect((await assay("exam", lab, copy)).stderr).toContain("bad/out: this link points outside");
});

test.each(["*.out.txt", "*.txt"])("expected: %s may overlap the inputs", async (pattern) => {
  const files = { "a.txt": "1", [pattern.replace("*", "a")]: "1" };
  const lab = writeLab(`input: "*.txt"\nexpected: "${pattern}"`, files);
  expect((await exam(lab, "cat")).outcomes).toEqual(["passed"]);
});

test("outputs can be recorded, and an input that changed since isn't the program's failure", async () => {
  const lab = writeLab("input: ok/**/*.in\nrejected: bad/*", FILES);
  expect(await assay("record", lab, copy)).toMatchObject({ code: 0, stderr: "" });
  write(lab, "ok/empty.in", "full");
  const { outcomes, cases } = await exam(lab, copy);
  expect(outcomes).toEqual(["passed", "trouble", "passed"]);
  expect(cases[1]?.trouble?.message).toContain("ok/empty.in: the input changed after recording");
  await assay("record", lab, copy);
  expect((await exam(lab, copy)).code).toBe(0);
  expect((await assay("record", lab, "cat")).code).toBe(2);
});

test.each([
  [
    "a\nb\n",
    "a\r\nb\r\n",
    `a.in: only its line ends changed after recording, from LF to CRLF. To stop git from converting them, add the line "* -text" to .gitattributes in the lab's folder. Then delete the inputs and check them out again before you commit.`,
  ],
  ["a\r\nb\r\n", "a\nb\n", /from CRLF to LF\..* copy them from where the lab was recorded\.$/],
  ["a\nb\n", "a\r\nc\r\n", /the input changed after recording/],
  ["a\nb\n", "a\rb\r", /the input changed after recording/],
  ["a\nb\n", "a\nb", /the input changed after recording/],
])("an input that changed from %j to %j is an error", async (before, after, message) => {
  const lab = writeLab("input: '*.in'", { "a.in": before });
  await assay("record", lab, "cat");
  write(lab, "a.in", after);
  const { code, cases } = await exam(lab, "cat");
  expect(code).toBe(2);
  expect(cases[0]?.trouble?.message).toMatch(message);
});

test.each([
  ["a\nb\n", "a\r\nb\r\n", "cat", "from LF to CRLF"],
  ["a\r\nb\r\n", "a\nb\n", "cat", "from CRLF to LF"],
  ["a\nb\n", "a\r\nb\r\n", "grep -x b", "from LF to CRLF"],
])("after %j became %j, recording %s keeps that case", async (before, after, program, change) => {
  const lab = writeLab("input: '*.in'", { "a.in": before, "edited.in": "b\n" });
  await assay("record", lab, program);
  write(lab, "a.in", after);
  write(lab, "edited.in", "c\r\nb\n");
  write(lab, "new.in", "b\n");
  const { code, stdout } = await assay("record", lab, program);
  expect(code).toBe(2);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    new RegExp(
      `a.in: only its line ends changed after recording, ${change}. If that was deliberate, replace the recording with \`assay record .* --update a\`. To stop git `,
    ),
  );
  expect(stdout).not.toContain("Commit");
  write(lab, "a.in", before);
  expect((await exam(lab, program)).outcomes).toEqual(["passed", "passed", "passed"]);
});

test("--update records converted line ends only for the cases that it names", async () => {
  const lab = writeLab("input: '*.in'", { "a.in": "a\n", "b.in": "b\n" });
  await assay("record", lab, "cat");
  write(lab, "a.in", "a\r\n");
  write(lab, "b.in", "b\r\n");
  expect((await assay("record", lab, "cat", "--update", "a")).code).toBe(2);
  expect((await exam(lab, "cat")).outcomes).toEqual(["passed", "trouble"]);
  expect((await assay("record", lab, "cat", "--update", "b")).code).toBe(0);
  expect((await exam(lab, "cat")).code).toBe(0);
});

const PROTO = {
  "p/a.proto": 'syntax = "proto3"; import "b.proto"; message A { int32 id = 1; B b = 2; }',
  "b.proto": 'syntax = "proto3"; message B {}',
};

test.each([
  ["ignore: member order", '{"a":1,"b":2}', '{"b":2,"a":1}', "passed"],
  ["ignore: member order", '{"a":1,"b":2}', '{"b":3,"a":1}', "failed"],
  ["only: a", '{"a":1,"b":2}', '{"a":1,"b":3}', "passed"],
  ["only: c", '{"a":1,"b":2}', '{"a":1,"b":3}', "failed"],
  ["tolerance: [abs=0.1]", "[1.5]", "[1.55]", "passed"],
  ["proto: p/a.proto\nignore: id", "\x08\x01\x12\x00", "\x08\x02\x12\x00", "passed"],
])("with %j, %j against %j has %s", async (option, expected, actual, outcome) => {
  const lab = writeLab(`input: in\nexpected: out\n${option}`, {
    ...PROTO,
    in: actual,
    out: expected,
  });
  expect((await exam(lab, "cat")).outcomes).toEqual([outcome]);
});

test("options also hold for cases.tsv, and while recording", async () => {
  const lab = writeLab("ignore: [pid]", { "cases.tsv": "-n\ta" });
  const program = script(folder, "pid.sh", `echo '{"a":1,"pid":'$$}`);
  for (const command of ["record", "record", "exam"]) {
    expect((await assay(command, lab, program)).code).toBe(0);
  }
});

test("diff and verify take the lab's options, and a flag adds to them", async () => {
  const lab = writeLab("input: in\nexpected: out\nignore: a", {
    in: '{"a":1,"b":1}',
    out: '{"a":2,"b":2}',
  });
  for (const words of [
    ["diff", "out", "in"],
    ["verify", "in"],
  ]) {
    expect((await runCli([...words, "--lab=."], { cwd: lab })).code).toBe(1);
    expect((await runCli([...words, "--lab=.", "--ignore=b"], { cwd: lab })).code).toBe(0);
  }
});

test("tables and summaries show the report's offset, not that of an earlier whitespace difference", async () => {
  const lab = writeLab("input: in\nexpected: out\nignore: member order", {
    in: '{"a":1}',
    out: '{ "a": 2 }',
  });
  for (const more of [[], ["--program", "cat -"]]) {
    const { stdout } = await assay("exam", lab, "cat", ...more);
    expect(new Set(stdout.match(/byte \d+/g))).toEqual(new Set(["byte 5"]));
  }
});

test("a layout's multi-line strings are printed without escapes", async () => {
  const layout =
    'meta: {id: a}\nseq: [{id: n, type: u1, doc: "One\\ntwo", -assay-culprit: "Three\\nfour"}]';
  const lab = writeLab("input: in\nexpected: out\nlayout: a.ksy", {
    in: "1",
    out: "2",
    "a.ksy": layout,
  });
  expect((await assay("exam", lab, "cat")).stdout).toMatch(/Three\s+four.*One\s+two/s);
});

test("a known failure may name a script by its file or by its folder", async () => {
  const lab = writeLab(PATTERNS, { ...FILES, "tools/x.sh": "cat" });
  for (const name of ["x", "tools"]) {
    const known = write(folder, "named.txt", `${name}:bad/no`);
    const words = [
      "exam",
      "--lab=.",
      "--program=sh tools/x.sh",
      "--program",
      copy,
      "--known-failing",
      known,
    ];
    expect((await runCli(words, { cwd: lab })).code).toBe(0);
  }
});

test.each([
  ["COPY", "COPY {input} || exit 2", "passed", "passed"],
  ["COPY", "COPY && echo", "failed", "passed"],
  ["COPY", "cat", "passed", "failed"],
  ["COPY", "false", "failed", "failed"],
  ["exit 1", "false", "failed", "failed"],
  ["cat", "cat -", "passed", "failed"],
  ["cat", "exit 139", "trouble", "trouble"],
])(
  "--cross of %s and %s: valid inputs have %s, the invalid one %s",
  async (a, b, valid, invalid) => {
    const lab = writeLab("input: ok/**/*.in\nrejected: bad/*", FILES);
    const { outcomes } = await exam(
      lab,
      a.replace("COPY", copy),
      "--cross",
      "--program",
      b.replace("COPY", copy),
    );
    expect(outcomes).toEqual([valid, valid, invalid]);
  },
);

test("--cross names the program that accepted an invalid input, which can be a known failure", async () => {
  const cross = (first: string, ...more: string[]) =>
    assay("exam", suite, first, "--cross", "--program=cat", "--names=a,b", ...more);
  const known = (text: string) => `--known-failing=${write(folder, "cross.txt", text)}`;
  expect((await cross(copy)).stdout).toContain(
    "a rejected the input; b wrongly accepted the input",
  );
  expect((await cross(copy, known("b:bad/no"))).code).toBe(0);
  expect((await cross(copy, known("a:bad/no"))).code).toBe(1);
  expect((await cross("cat -", known("bad/no"))).code).toBe(0);
});

test("a report names Git only if an expected file's CRLF is all that is wrong", async () => {
  const pairs = {
    json: ['{\n"a": 1\n}\n', '{\r\n"a": 1\r\n}\r\n'],
    text: ["a\nb\n", "a\r\nb\r\n"],
    with_crlf_output: ["a\r\nb\r\n", "a\nb\n"],
    with_wrong_line: ["a\nc\n", "a\r\nb\r\n"],
  };
  const files = Object.entries(pairs).flatMap(([name, [output, expected]]) => [
    [`${name}.in`, output],
    [`${name}.out`, expected],
  ]);
  const lab = writeLab("input: '*.in'\nexpected: '*.out'", Object.fromEntries(files));
  const { cases, outcomes } = await exam(lab, "cat");
  expect(outcomes).toEqual(Array(4).fill("failed"));
  const blamed = cases.filter(({ report }) =>
    /Git.*\.gitattributes/.test(`${report?.files?.notes}`),
  );
  expect(blamed.map(({ name }) => name)).toEqual(["suite/json", "suite/text"]);
});
