import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PATTERNS, writeLab } from "../lab_folder/input_lab.ts";
import { BIN, run, runCli, temporaryFolder, write } from "../support.ts";

/** A lab for a program that doubles the numbers 1 to 6, and rejects anything else. */
function doublingLab(): string {
  const pairs = [1, 2, 3, 4, 5, 6].flatMap((n) => [
    [`ok/n${n}.in`, `${n}`],
    [`ok/n${n}.out`, `${2 * n}`],
  ]);
  return writeLab(PATTERNS, { ...Object.fromEntries(pairs), "bad/x.in": "x" }, "double");
}

/**
 * Writes that program. `each` runs before every answer, with the number in `n` and the process's
 * count of cases in `seen`. `last` runs at the end of a stream.
 */
function doubler({ each = "", last = "" } = {}) {
  const folder = temporaryFolder();
  const body = `echo "start $*" >>${folder}/starts
answer() {
  seen=$((seen + 1)) code=1 output=
  ${each}
  [[ $n == x ]] || code=0 output=$((2 * n))
}
if [ "$1" != --stream ]; then
  n=$(cat); answer; printf %s "$output"; exit $code
fi
while read -r size; do
  read -r -N "$size" n; answer; printf '%s %s\\n%s' $code \${#output} "$output"
done
${last}`;
  const file = join(folder, "starts");
  const starts = () => (existsSync(file) ? readFileSync(file, "utf8").trimEnd().split("\n") : []);
  return { program: `bash ${write(folder, "double.sh", body)} {stream}`, starts };
}

function exam(program: string, ...more: string[]) {
  return runCli(["exam", "--lab", doublingLab(), "--jobs", "1", "--program", program, ...more]);
}

/** The outcome of each case that doesn't pass. */
async function faultsOf(program: string, ...more: string[]) {
  const { cases } = JSON.parse((await exam(program, "--format", "json", ...more)).stdout);
  return cases
    .filter(({ outcome }) => outcome !== "passed")
    .map(({ name, outcome, trouble }) => `${name} ${trouble?.kind ?? outcome}`);
}

const UBSAN = "echo 'double.cc:9:5: runtime error: signed integer overflow' >&2";

test("one process answers every case", async () => {
  const { program, starts } = doubler();
  expect((await exam(program)).stdout).toMatch(/\n7 passed, 0 failed, 0 in trouble\n$/);
  expect(starts()).toEqual(["start --stream"]);
});

test("each program of a cross exam has its own stream", async () => {
  const [a, b] = [doubler(), doubler()];
  expect((await exam(a.program, "--program", b.program, "--cross")).code).toBe(0);
  expect([a.starts(), b.starts()]).toEqual([["start --stream"], ["start --stream"]]);
});

test("a stream works without named pipes", async () => {
  const PATH = temporaryFolder();
  const { program, starts } = doubler();
  const args = [BIN, "exam", "--lab", doublingLab(), "--jobs", "1", "--program", `/bin/${program}`];
  expect((await run(process.execPath, args, { env: { PATH } })).code).toBe(0);
  expect(starts()).toEqual(["start --stream"]);
});

const FAULTS = [
  ["dies in one case", { each: "[ $n != 3 ] || kill -SEGV $$" }, "n3 crashed"],
  ["dies only in a stream", { each: "[ $seen != 4 ] || kill -ABRT $$" }, /^n\d stream$/],
  ["exits instead of answering with a rejection", { each: "[ $n != x ] || exit 1" }, "x stream"],
  ["prints a sanitizer report", { each: `[ $n != 3 ] || ${UBSAN}` }, "n3 crashed"],
  [
    "prints a case's report only at its exit",
    { each: `[ $n != 3 ] || trap "${UBSAN}" EXIT` },
    "n3 crashed",
  ],
  ["prints a report that no case causes", { last: UBSAN }, / stream$/],
  ["exits with an error at the end", { last: "exit 23" }, / stream$/],
  ["prints more after its last answer", { last: "echo done" }, / stream$/],
  ["logs to stdout", { each: '[[ $n != 3 || $size == "" ]] || echo hello' }, "n3 stream"],
] as const;

test.each(FAULTS)("one case is in trouble if a stream %s", async (_, parts, fault) => {
  const faults = await faultsOf(doubler(parts).program);
  expect(faults.map((line) => line.split("/").at(-1))).toEqual([expect.stringMatching(fault)]);
});

test.each(FAULTS)(
  "a cross exam doesn't pass if a stream %s",
  { tags: "deep" },
  async (_, parts) => {
    const faults = await faultsOf(
      doubler(parts).program,
      "--program",
      doubler().program,
      "--cross",
    );
    expect(faults).toHaveLength(1);
  },
);

test("a case that hangs is run alone, and a new stream takes the rest", {
  tags: "deep",
}, async () => {
  const { program, starts } = doubler({ each: "[ $n != 3 ] || sleep 600" });
  expect(await faultsOf(program, "--timeout", "3")).toEqual(["double/ok/n3 timed-out"]);
  expect(starts()).toEqual(["start --stream", "start ", "start --stream"]);
});

test.each([
  ["logs to stderr", { each: "echo working >&2" }],
  [
    "logs a handled exception",
    { each: "[ $n != 3 ] || echo 'Traceback (most recent call last):' >&2" },
  ],
  ["leaves a daemon", { last: "sleep 600 &" }],
])("a stream passes if it %s", async (_, parts) => {
  expect(await faultsOf(doubler(parts).program)).toEqual([]);
});

/** Wrong for 2 wherever it runs, and for 5 only in a stream. */
const LEAKY = { each: '[[ $n != 2 ]] || n=9; [[ $n != 5 || $size == "" ]] || n=8' };

test.each([
  ["alone", () => []],
  ["with --cross", () => ["--program", doubler().program, "--cross", "--names", "a,b"]],
])("a failure that occurs only in a stream is explained and never listed, %s", async (_, more) => {
  const list = join(temporaryFolder(), "known.txt");
  const { program } = doubler(LEAKY);
  const args = [...more(), "--known-failing", list];
  expect((await exam(program, ...args, "--update-known-failing")).code).toBe(1);
  expect(readFileSync(list, "utf8")).toMatch(/^(a:)?ok\/n2\b.*\n$/);
  const { code, stdout } = await exam(program, ...args);
  expect([code, stdout]).toEqual([1, expect.stringContaining("passes when it runs alone")]);
  expect(stdout).not.toContain("nondeterministic");
});

test("a known crash is run alone only once", async () => {
  const list = write(temporaryFolder(), "known.txt", "ok/n3 (SIGSEGV)\n");
  const { program, starts } = doubler({ each: "[ $n != 3 ] || kill -SEGV $$" });
  expect((await exam(program, "--known-failing", list)).code).toBe(0);
  expect(starts()).toEqual(["start --stream", "start ", "start --stream"]);
});

test("a failure that recurs alone doesn't blame the stream", async () => {
  expect((await exam(doubler(LEAKY).program)).stdout).not.toContain("runs alone");
});

test("a program that doesn't speak the protocol gets one message", async () => {
  const result = await exam("sh -c '[ $# = 0 ] || exit 2; echo 2' sh {stream}");
  expect(result).toMatchObject({ code: 2, stdout: "" });
  expect(result.stderr).toMatch(/--stream exited with code 2, although the case runs alone.*\n$/);
});

test("a missing script is reported as without a stream", async () => {
  expect((await exam("sh missing.sh {stream}")).stdout).toMatch(/missing.sh.*0 passed/s);
});

test("printed commands and other commands drop the word", async () => {
  const { program, starts } = doubler({ each: "[ $n != 3 ] || n=4" });
  const { stdout } = await exam(program);
  expect(stdout).toMatch(/rerun .*double.sh </);
  expect(stdout).not.toMatch(/\{stream\}|--stream/);
  const lab = writeLab("input: '*.in'", { "a.in": "1" });
  const before = starts().length;
  expect((await runCli(["record", "--lab", lab, "--program", program])).code).toBe(0);
  expect(
    new Set(
      starts()
        .slice(before)
        .map((line) => line.trim()),
    ),
  ).toEqual(new Set(["start"]));
});

test.each(["{input}", "{dump}"])("{stream} is refused beside %s", async (word) => {
  expect(await exam(`cat ${word} {stream}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`has both {stream} and ${word}`),
  });
});
