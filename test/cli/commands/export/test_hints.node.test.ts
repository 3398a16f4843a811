import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { TEST_PROJECTS, type TestProject } from "../../../../scripts/exam/test_projects.ts";
import { HINTS } from "../../../../src/cli/lab_folder/offsets/test_messages.ts";
import { runbook } from "../../../../src/labs/zab/runbook.ts";
import { BEYOND_COURSE } from "../../../../src/report/course/course_messages.ts";
import {
  type Damage,
  flip,
  published,
  ROOT,
  run,
  runCli,
  temporaryFolder,
  write,
} from "../../support.ts";

const GO = { language: "go", file: "assay_test.go", build: "go test -c -o test assay_test.go" };
const cpp = (...flags: string[]) => ({
  language: "cpp",
  file: "assay_test.cpp",
  build: `g++ ${["-std=c++17", ...flags].join(" ")} -Wall -Wextra -Werror -o test assay_test.cpp`,
});
const rust = (edition: number) => ({
  language: "rust",
  file: "assay_test.rs",
  build: `rustc --edition ${edition} -D warnings --test -o test assay_test.rs`,
});
type Compiler = typeof GO;

const A = published("A");
/**
 * One published scenario and two whose results the course doesn't specify. The program prints the
 * file named after the seed.
 */
const SEEDS = { A: 42, own: 5, other: 6 };
type Damages = Partial<Record<keyof typeof SEEDS, Damage>>;

/**
 * Builds an exported ZAB test, or the one in `source`. Its `runWith` runs it on corrupted dumps.
 */
async function builtTest({ language, file, build }: Compiler, source?: string) {
  const cwd = temporaryFolder();
  const rows = Object.entries(SEEDS).map(
    ([name, seed]) => `| ${name} | \`${A.flags.replace("42", `${seed}`)}\` |\n`,
  );
  await runCli(["export", "--lab=zab", "--suite", write(cwd, "suite.md", rows.join("")), "lab"], {
    cwd,
  });
  await runCli(["export", "--lab=lab", "--test", language, "."], { cwd });
  const { fillIn } = TEST_PROJECTS.find((project) => project.language === language) as TestProject;
  const program = write(cwd, "program", '#!/bin/sh\nexec cat "actual/$2"\n');
  write(cwd, file, fillIn(readFileSync(source ?? join(cwd, file), "utf8"), program));
  expect(await run("sh", ["-c", `chmod +x program && ${build}`], { cwd })).toMatchObject({
    code: 0,
    stderr: "",
  });
  mkdirSync(join(cwd, "actual"));
  const runWith = async (damages: Damages) => {
    for (const [name, seed] of Object.entries(SEEDS)) {
      const dump = new Uint8Array(readFileSync(join(cwd, `lab/golden/${name}.bin`)));
      write(cwd, `actual/${seed}`, damages[name as keyof Damages]?.(dump, A) ?? dump);
    }
    const env = { TMPDIR: cwd, RUST_BACKTRACE: "0" };
    const { code, stdout } = await run("./test", [], { cwd, env });
    const afterCause = stdout.slice(stdout.lastIndexOf("cause  assay verify"));
    return {
      passes: code === 0,
      hint: /hint {3}(.*)/.exec(stdout)?.[1],
      courseLines: [stdout, afterCause].map((text) => text.split(BEYOND_COURSE).length - 1),
    };
  };
  return { cwd, runWith };
}

const splice =
  (at: number, removed: number, ...added: number[]): Damage =>
  (dump) =>
    Uint8Array.from([...dump].toSpliced(at, removed, ...added));
const [NODE_COUNT, ROLE, EPOCH] = [8, 16, 17];
const PROTOCOL = runbook.find(({ id }) => id === "epochs")?.culprit;
const MOVED = `${HINTS.moved} ${HINTS.widths} nodes[0].role. ${HINTS.otherwise} ${PROTOCOL}`;

/** Each row has a corruption, its hint, and whether the course's rules could explain it. */
const FAILURES: readonly (readonly [Damage, unknown, boolean])[] = [
  [flip(EPOCH), PROTOCOL, true],
  [splice(ROLE + 1, 0, 0, 0, 0), MOVED, false],
  [(dump) => flip(EPOCH)(dump, A).subarray(0, -1), MOVED, true],
  [splice(NODE_COUNT, 0, 0), `${HINTS.nul} magic.`, false],
  [splice(NODE_COUNT, 4, 0, 0, 0, 3), HINTS.reversed, false],
  [(dump) => dump.subarray(0, EPOCH), `${HINTS.short} ${HINTS.widths} nodes[0].role.`, false],
  [(dump) => dump.subarray(0, NODE_COUNT), `${HINTS.short} ${HINTS.widths} magic.`, false],
  [() => new Uint8Array(0), HINTS.short, false],
  [(dump) => Uint8Array.of(...dump, 10), expect.stringMatching(/newline.*nodes\[2\]/), false],
  [flip(7), expect.stringMatching(/^The magic/), false],
  // One more node explains the size, but a count that inserted bytes have displaced doesn't.
  [
    (dump) => Uint8Array.of(...dump, ...dump.subarray(12)).with(NODE_COUNT, 4),
    expect.not.stringContaining(HINTS.moved),
    true,
  ],
  [splice(NODE_COUNT, 0, 4, 0, 0, 0), expect.stringContaining(HINTS.moved), false],
  // A count of 0 also starts with a NUL, but must not be reported as an inserted byte.
  [(dump) => dump.subarray(0, 12).with(NODE_COUNT, 0), expect.stringContaining("--nodes"), true],
];

async function expectHints(compiler: Compiler): Promise<void> {
  const { cwd, runWith } = await builtTest(compiler);
  expect(await runWith({})).toEqual({ passes: true, hint: undefined, courseLines: [0, 0] });
  for (const [damage, hint, isExcused] of FAILURES) {
    const courseLines = isExcused ? [1, 1] : [0, 0];
    expect(await runWith({ own: damage, other: flip(EPOCH) })).toEqual({
      passes: false,
      hint,
      courseLines,
    });
  }
  expect((await runWith({ A: flip(EPOCH), own: flip(EPOCH) })).courseLines).toEqual([0, 0]);

  const table = "lab/golden/offsets.tsv";
  const earlier = readFileSync(join(cwd, table), "utf8").replaceAll(
    /^(beyond-course|course|note)\t.*\n/gm,
    "",
  );
  write(cwd, table, earlier);
  expect((await runWith({})).passes).toBe(true);
  expect((await runWith({ own: flip(EPOCH) })).hint).toBe(PROTOCOL);
}

async function expectReleasedTestToWork(compiler: Compiler): Promise<void> {
  const source = join(ROOT, "fixtures/released", compiler.file);
  const { runWith } = await builtTest(compiler, source);
  expect((await runWith({})).passes).toBe(true);
  expect(await runWith({ own: flip(EPOCH) })).toMatchObject({ passes: false, hint: PROTOCOL });
}

test("an exported test's hint agrees with the bytes", () => expectHints(rust(2018)));

test.for([GO, cpp("-DASSAY_MAIN"), rust(2021), rust(2024)])(
  "an exported test's hint agrees with the bytes: $build",
  { tags: "deep" },
  expectHints,
);

test("a released test in Rust reads a new table", () => expectReleasedTestToWork(rust(2021)));

test.for([GO, cpp("-DASSAY_MAIN")])(
  "a released test in $language reads a new table",
  { tags: "deep" },
  expectReleasedTestToWork,
);
