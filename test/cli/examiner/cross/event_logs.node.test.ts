import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { script, temporaryFolder, write } from "../../support.ts";
import { crossing, reported } from "./support.ts";

/** Tests that --cross shows the first line where the programs' event logs differ. */

const folder = temporaryFolder();
const lab = temporaryFolder();
write(lab, "cases.tsv", "--n 1\tone\n--n 2\ttwo\n");
const STARTS = join(folder, "starts");

let count = 0;
function logging(dump: string, events: string): string {
  const flags = `case $3 in --events) ${events} ;; --dump) echo ${dump}$2 ;; *) exit 2 ;; esac`;
  return script(folder, `${count++}.sh`, `echo "$*" >> ${STARTS}; ${flags}`);
}

const exam = (...programs: string[]) => reported("exam", `--lab=${lab}`, ...crossing(...programs));
const NINE = logging("a", "seq 9");

test.each([
  ["a line", "seq 9 | sed s/7/x/", { line: 7, before: ["4", "5", "6"], lines: ["7", "x"] }, ""],
  ["the end", "seq 8", { line: 9, lines: ["9", null] }, "(ends here)"],
  ["the form", "seq -f 'tick %g' 9", { line: 1, before: [] }, "| tick 1"],
  ["nothing", "seq 9", { line: null, is_whole: true }, "are equal in this run"],
])("the report compares event logs that differ in %s", async (_, events, difference, words) => {
  const { code, stdout, exam: report } = await exam(NINE, logging("b", events));
  expect([code, report.cross.logs]).toMatchObject([
    1,
    [{ from: "rust", name: "go", ...difference }],
  ]);
  expect(stdout).toContain(words);
});

test("the first differing event is near the top, with two programs, three, or random flags", async () => {
  const odd = logging("b", "seq 9 | sed s/7/x/");
  const random = ["random", `--lab=${lab}`, ...crossing(NINE, odd), "--", "--n", "1..3"];
  for (const { stdout } of [
    await exam(NINE, odd),
    await exam(NINE, odd, NINE),
    await reported(...random),
  ])
    expect(stdout.split("\n").slice(0, 10).join("\n")).toMatch(/rust +\| 7\n +go +\| x$/m);
});

test.each([
  ["the shrunk run", "echo x", "--n 1", false],
  ["the original, if only its logs differ", "[ $2 = 1 ] && seq 9 || echo x", undefined, true],
  ["the shrunk run, if all logs are equal", "seq 9", "--n 1", false],
])("random flags compare the logs of %s", async (_, events, flags, isOriginal) => {
  const programs = crossing(NINE, logging("b", events));
  const args = [`--lab=${lab}`, "--count=1", "--seed=4", ...programs, "--", "--n", "1..9999"];
  const { stdout, exam: report } = await reported("random", ...args);
  const [{ cross, shrunk_from }] = report.cases;
  expect([cross.flags, report.cross.logs[0].flags]).toEqual(["--n 1", flags ?? shrunk_from]);
  expect(/These logs are from .* before it was shrunk\./.test(stdout)).toBe(isOriginal);
});

test.each([
  ["differ", "echo $0", false],
  ["are equal", "echo same", true],
])(
  "a log says that no tick was found only if the event logs don't show it: they %s",
  async (_, events, isSaid) => {
    // Both programs reject shorter runs.
    const body = `case "$*" in *--events) ${events} ;; *"rounds 1000 --proposals 5") echo $0 | sha256sum | head -c 64 ;; *) exit 2 ;; esac`;
    const programs = crossing(script(folder, "a.sh", body), script(folder, "b.sh", body));
    const { code, stdout } = await reported("exam", "--lab=zab", "--scenario=A", ...programs);
    expect([code, stdout.includes("shorter runs didn't reveal the tick")]).toEqual([1, isSaid]);
  },
);

test("programs with equal dumps pass without being asked for event logs", async () => {
  write(folder, "starts", "");
  expect((await exam(NINE, logging("a", "seq 3"))).code).toBe(0);
  expect(readFileSync(STARTS, "utf8")).not.toContain("--events");
});

test("a program without --events is reported, unless an agreeing program can supply the log", async () => {
  const [silent, odd] = [logging("a", "exit 2"), logging("b", "seq 3")];
  expect((await exam(silent, odd)).exam.cross).toMatchObject({ lacks_events: ["rust"] });
  expect((await exam(silent, odd, NINE)).exam.cross.logs).toMatchObject([{ from: "cpp", line: 4 }]);
});

test.each([
  ["crashes", "kill -SEGV $$", "go: with --events, "],
  ["isn't text", "head -c 100 /dev/zero", "must print lines of text"],
])("a log that %s gets a note", async (_, events, words) => {
  const { code, exam: report } = await exam(NINE, logging("b", events));
  expect([code, report.cross.logs]).toEqual([1, undefined]);
  expect(report.notes).toContainEqual(expect.stringContaining(words));
});

test("endless logs are read only in part", { tags: "deep" }, async () => {
  const endless = `yes ${"x".repeat(200)}`;
  const { exam: report } = await exam(logging("a", endless), logging("b", endless));
  expect(report.cross.logs).toMatchObject([{ line: null, is_whole: false }]);
});
