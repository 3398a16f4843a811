import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { expect, test, vi } from "vitest";
import { showProgress, withLoggedProgress } from "../../../src/cli/output/progress.ts";
import {
  BIN,
  expectEnded,
  HASH_OF_A,
  runCli,
  script,
  temporaryFolder,
  waitForPid,
  write,
} from "../support.ts";

const ZERO = "0".repeat(64);

test.each([
  ["exam", [], HASH_OF_A, 2, "1 passed, 0 failed, 0 in trouble, 5 not run"],
  ["exam", [], ZERO, 1, "0 passed, 1 failed, 0 in trouble, 5 not run"],
  // Without `--without outage`, the program's first run would be a probe instead of a case.
  [
    "random",
    ["--count", "9", "--without", "outage"],
    ZERO,
    1,
    "0 passed, 1 failed, 0 in trouble, 8 not run",
  ],
])(
  "Ctrl-C ends assay %s %j, which reports the finished cases",
  async (command, more, hash, code, totals) => {
    const folder = temporaryFolder();
    const body = `
    case "$*" in *--dump*|*--digests*) exit 2;; esac
    [ -f ${folder}/first ] || { touch ${folder}/first; printf ${hash}; exit; }
    echo $$ > ${folder}/pid; exec sleep 60`;
    const program = script(folder, "p.sh", body);
    const line = [command, "--lab", "zab", "--jobs", "1", "--program", program, ...more];
    const ended = runCli(line);
    const pid = await waitForPid(`${folder}/pid`);
    process.emit("SIGINT", "SIGINT");
    const { stdout, ...rest } = await ended;
    expect([rest.code, stdout.split("\n").at(-2)]).toEqual([code, totals]);
    expect(stdout).not.toMatch(/^ *(cause|evidence|tried) /m);
    expect(await waitForPid(`${folder}/pid`), "nothing starts after Ctrl-C").toBe(pid);
    await expectEnded(pid);
  },
);

test("SIGTERM ends an exam's programs, and then the exam, after it has written its reports", async () => {
  const folder = temporaryFolder();
  const body = `case "$*" in *--dump*|*--digests*) exit 2;; *"--seed 42"*) printf ${ZERO}; exit;; esac
    echo $$ > ${folder}/pid; exec sleep 60`;
  const formats = ["--format=text", "--format=junit", `--output=${folder}/report.xml`];
  const args = ["exam", "--lab=zab", "--jobs=1", `--program=${script(folder, "p.sh", body)}`];
  const exam = spawn(process.execPath, [BIN, ...args, ...formats]);
  const printed = Promise.all([text(exam.stdout), text(exam.stderr)]);
  const pid = await waitForPid(`${folder}/pid`);
  exam.kill("SIGTERM");
  expect(await once(exam, "close")).toEqual([null, "SIGTERM"]);
  const [stdout, stderr] = await printed;
  expect(stderr).toMatch(/^# assay exam: first failure: zab\/A: .*hash/m);
  expect(stderr).toContain("# assay: received SIGTERM; stopping\n");
  expect(stdout).toContain("0 passed, 1 failed, 0 in trouble, 5 not run");
  expect(readFileSync(`${folder}/report.xml`, "utf8")).toContain("<failure");
  await expectEnded(pid);
});

test("the first failure is logged at once, unless it is known or stderr is a terminal", async () => {
  const folder = temporaryFolder();
  const [lab, program] = [temporaryFolder(), script(folder, "p.sh", "echo x")];
  write(lab, "cases.tsv", `name\tflags\tsha256\none\t--n 1\t${ZERO}\ntwo\t--n 2\t${ZERO}\n`);
  const loggedBy = async (more: string[], isTerminal = false) => {
    const args = ["exam", `--lab=${lab}`, "--jobs=1", `--program=${program}`, ...more];
    return (await runCli(args, { isTerminal })).stderr.match(/(?<=first failure: \S+\/)\w+/g);
  };
  expect(await loggedBy([])).toEqual(["one"]);
  expect(await loggedBy([`--known-failing=${write(folder, "known.txt", "*/one")}`])).toEqual([
    "two",
  ]);
  expect(await loggedBy([], true)).toBeNull();
});

test("progress is logged at each interval, even if no case has finished since the last", async ({
  onTestFinished,
}) => {
  vi.useFakeTimers();
  const written = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => {
    written.mockRestore();
    vi.useRealTimers();
  });
  await withLoggedProgress("exam", 10, async () => {
    showProgress(1, 3);
    vi.advanceTimersByTime(20_000);
    showProgress(3, 3);
    vi.advanceTimersByTime(15_000);
  });
  vi.advanceTimersByTime(60_000);
  expect(written.mock.calls.flat()).toEqual([
    "# assay exam: 1 of 3 done after 10 s\n",
    "# assay exam: 1 of 3 done after 20 s\n",
    "# assay exam: still running after 30 s\n",
  ]);
});
