import { spawn } from "node:child_process";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { programEnvironment, runProgram } from "../../../src/cli/program/program.ts";
import { quoteProgram } from "../../../src/cli/program/program_command.ts";
import {
  eventually,
  expectEnded,
  isRunning,
  MISSING_PATH,
  ROOT,
  script,
  temporaryFolder,
  waitForPid,
  write,
} from "../support.ts";

/** Timeouts in milliseconds: one that no program here reaches, and one meant to expire. */
const PATIENCE = 30_000;
const IMPATIENCE = 150;

type FailedRun = Extract<Awaited<ReturnType<typeof runProgram>>, { kind: "trouble" }>;

function timed(program: string, timeoutMilliseconds = PATIENCE) {
  return { program, timeoutMilliseconds, without: [] };
}

const MINUTE = 60_000;

/** Fakes the timers, so that a program times out only when the test advances them. */
function stopClock(): void {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
}

/** Runs a script, and makes it time out once it has written a pid to the file `$1`. */
async function timeOut(body: string) {
  stopClock();
  const folder = temporaryFolder();
  const running = runProgram(timed(script(folder, "p.sh", body), MINUTE), `${folder}/pid`);
  const pid = await waitForPid(`${folder}/pid`);
  await eventually(() => expect(vi.getTimerCount()).toBeGreaterThan(0));
  await vi.advanceTimersByTimeAsync(2 * MINUTE);
  return { result: await running, pid };
}

test("a file name is quoted for the shell", async () => {
  const folder = temporaryFolder();
  const file = write(folder, "it's my (program)", "#!/bin/sh\nprintf '%s' \"$*\"");
  chmodSync(file, 0o755);
  const result = await runProgram(timed(quoteProgram(file)), "--seed 1");
  expect(result).toMatchObject({ stdout: Buffer.from("--seed 1") });
  const quote = write(folder, "it's", "");
  expect(quoteProgram(quote)).toBe(`'${folder}/it'\\''s'`);
  expect(quoteProgram(`${file} -a 'b c'`)).toBe(`${quoteProgram(file)} -a 'b c'`);
  expect(quoteProgram(`sh '${folder}/x' -a`)).toBe(`sh '${folder}/x' -a`);
});

describe.concurrent("runProgram", () => {
  test.each([
    ["prints nothing", ":", "", ""],
    ["prints any bytes", "printf 'a\\0\\377\\n'", "a\0\u00ff\n", ""],
    ["also prints to standard error", "echo log >&2; printf x", "x", "log\n"],
    ["prints its arguments", 'printf "%s|" "$@"', "--seed|1|--nodes|3|", ""],
    ["reads its empty standard input", "cat; printf done", "done", ""],
    ["closes standard output after printing", "printf x; exec >&-; sleep 0", "x", ""],
    ["lets a child print", "(printf a; printf b >&2) & wait", "a", "b"],
    ["opens its streams by name", "printf x >/dev/stdout; printf y >/dev/stderr", "x", "y"],
    ["opens standard output twice", "printf x >/dev/stdout; printf y >/dev/stdout", "xy", ""],
    ["closes standard error", "exec 2>&-; printf x", "x", ""],
    ["leaves a child that keeps standard output open", "sleep 60 & printf x", "x", ""],
    ["leaves a child that keeps standard error open", "sleep 60 >&- & printf x", "x", ""],
    ["leaves the answer to a child", "(sleep 0.7; printf x; sleep 60) &", "x", ""],
  ])("returns the output of a program that %s", async (_, body, stdout, stderr) => {
    const command = script(temporaryFolder(), "p.sh", body);
    const result = await runProgram(timed(command), "--seed 1 --nodes 3");
    expect(result).toEqual({
      kind: "output",
      stdout: Buffer.from(stdout, "latin1"),
      size: stdout.length,
      stderr,
    });
  });

  test("runs the command by the shell in the current folder", async () => {
    const result = await runProgram(timed("GREETING=hi; printf '%s' \"$GREETING $PWD\" #"), "x");
    expect(result).toMatchObject({ stdout: Buffer.from(`hi ${process.cwd()}`) });
  });

  test("keeps the beginning and end of a long standard error", async () => {
    const command = script(temporaryFolder(), "p.sh", "seq 100000 >&2; echo the end >&2; exit 1");
    const result = await runProgram(timed(command), "");
    const { stderr } = (result as Extract<typeof result, { kind: "trouble" }>).trouble;
    expect(stderr.length).toBeLessThan(4200);
    expect(stderr).toMatch(/^1\n2\n3\n/);
    expect(stderr).toContain(`\n(${588_895 + 8 - 4096} bytes omitted)\n`);
    expect(stderr).toMatch(/\n100000\nthe end\n$/);
  });
});

describe.concurrent("runProgram reports", () => {
  test.each([
    [
      "a Go panic, which also has exit code 2",
      "printf 'panic: boom\\n\\ngoroutine 1 [running]:\\n' >&2; exit 2",
      "crashed",
      "the program exited with code 2",
      "panic: boom\n\ngoroutine 1 [running]:\n",
    ],
    ["exit code 1", "echo why >&2; exit 1", "crashed", "the program exited with code 1", "why\n"],
    [
      "exit code 1 after an answer",
      "printf x; exit 1",
      "crashed",
      "the program exited with code 1",
      "",
    ],
    [
      "exit code 2",
      "echo '--x: unknown' >&2; exit 2",
      "refused",
      "the program rejected its flags (exit code 2)",
      "--x: unknown\n",
    ],
    ["exit code 3", "exit 3", "crashed", "the program exited with code 3", ""],
    ["exit code 255", "exit 255", "crashed", "the program exited with code 255", ""],
    [
      "a signal",
      "kill -SEGV $$",
      "crashed",
      "the program was killed by SIGSEGV",
      expect.any(String),
    ],
    [
      "a signal to the shell's child",
      "sh -c 'kill -ABRT $$'; exit $?",
      "crashed",
      "the program was killed by SIGABRT",
      expect.any(String),
    ],
    [
      "SIGTERM",
      "kill -TERM $$",
      "crashed",
      "the program was killed by SIGTERM",
      expect.any(String),
    ],
    [
      "SIGKILL",
      "kill -KILL $$",
      "crashed",
      "the program was killed by SIGKILL",
      expect.any(String),
    ],
  ])("%s", async (_, body, kind, message, stderr) => {
    const command = script(temporaryFolder(), "p.sh", body);
    expect(await runProgram(timed(command), "")).toMatchObject({
      kind: "trouble",
      ending: expect.any(Object),
      trouble: { kind, message, stderr },
    });
  });

  test.each([
    ["a missing file", `${MISSING_PATH}/program`, 127, /not found|No such file/],
    ["a command that isn't on the PATH", "no-such-command-here", 127, /not found/],
    ["a file that isn't executable", "FILE", 126, /denied/i],
    ["a folder", "/", 126, /denied|directory/i],
  ])("%s", async (_, given, code, stderr) => {
    const command = given === "FILE" ? write(temporaryFolder(), "plain", "text") : given;
    expect(await runProgram(timed(command), "--seed 1")).toMatchObject({
      kind: "trouble",
      ending: expect.any(Object),
      trouble: {
        kind: "not-started",
        message: expect.stringContaining(`could not run the program (exit code ${code})`),
        stderr: expect.stringMatching(stderr),
      },
    });
  });

  test("a syntax error in the command, with the shell's message", async () => {
    const { trouble } = (await runProgram(timed("./it's.x"), "--seed 1")) as FailedRun;
    expect(trouble).toMatchObject({ kind: "not-started", stderr: expect.stringMatching(/\w/) });
    expect(trouble.message).toMatch(/^the shell can't parse the command: .*(quote|matching)/);
  });

  test("a file of the current folder that is given without ./", async () => {
    const { trouble } = (await runProgram(timed("package.json --x"), "")) as FailedRun;
    expect(trouble.message).toContain("did you mean ./package.json?");
  });

  test("too much output", async () => {
    const command = script(
      temporaryFolder(),
      "p.sh",
      "exec yes 1234567890123456789012345678901234567890",
    );
    expect(await runProgram(timed(command), "")).toMatchObject({
      trouble: {
        kind: "bad-output",
        message: `the program printed more than ${LIMITS.body_bytes} bytes`,
      },
      isOverlong: true,
    });
  });
});

describe("a program whose output is read while it runs", () => {
  test("may print any amount, and isn't timed while it waits for the reader", async () => {
    let bytes = 0;
    stopClock();
    const taken = runProgram(timed("yes | head -c 3000000 #", MINUTE), "", async (chunk) => {
      if (bytes === 0) vi.advanceTimersByTime(2 * MINUTE);
      bytes += chunk.length;
    });
    expect(await taken).toMatchObject({ kind: "output", size: 3_000_000 });
    expect(bytes).toBe(3_000_000);
  });

  test("times out if it prints without end, although it is always waiting for the reader", async () => {
    stopClock();
    const read = async () => void vi.advanceTimersByTime(MINUTE);
    const result = await runProgram(timed("yes #", MINUTE), "", read);
    expect(result).toMatchObject({ trouble: { kind: "timed-out" } });
  });

  test("loses nothing if it has exited while the reader takes over half a second", async () => {
    let bytes = 0;
    await runProgram(timed("printf a; sleep 0.1; printf b #"), "", async (chunk) => {
      if (bytes === 0) await setTimeout(1500);
      bytes += chunk.length;
    });
    expect(bytes).toBe(2);
  });

  test("is ended if the reader throws", async () => {
    const refuse = async () => Promise.reject(new Error("no more"));
    await expect(runProgram(timed("yes #"), "", refuse)).rejects.toThrow("no more");
  });

  test("can time out", async () => {
    const result = await runProgram(timed("echo x; sleep 60;", IMPATIENCE), "", async () => {});
    expect(result).toMatchObject({ trouble: { kind: "timed-out" } });
  });
});

test("a program whose children keep its output open may also fail", async () => {
  const result = await runProgram(timed("sleep 60 & exit 3; :"), "");
  expect(result).toMatchObject({ trouble: { kind: "crashed" } });
});

test("a daemon doesn't hold up a program that writes its dump to a file", async () => {
  const paths = { "{dump}": join(temporaryFolder(), "dump") };
  const result = await runProgram({ ...timed("sleep 60 & printf x > {dump}"), paths }, "");
  expect(result.kind).toBe("output");
});

test("a program ends when assay is killed", async () => {
  const folder = temporaryFolder();
  const program = script(folder, "p.sh", `echo $$ > ${folder}/pid; sleep 60; :`);
  const line = ["exam", "--lab", "zab", "--scenario", "A", "--program", program];
  const exam = spawn(process.execPath, [join(ROOT, "src/cli/start.js"), ...line]);
  const pid = await waitForPid(`${folder}/pid`);
  exam.kill("SIGKILL");
  await expectEnded(pid);
});

test("a program finds our Node only if there is no other", () => {
  const folder = temporaryFolder();
  const given = (PATH: string) => programEnvironment({ PATH }, "/ours/bin/node")["PATH"];
  expect(given(`/nowhere:${folder}`)).toBe(`/nowhere:${folder}:/ours/bin`);
  chmodSync(write(folder, "node", ""), 0o755);
  expect(given(`/nowhere:${folder}`)).toBe(`/nowhere:${folder}`);
});

test("a child that a program leaves in the background is ended after it", async () => {
  const folder = temporaryFolder();
  const body = `sleep 60 >/dev/null 2>&1 & echo $! > ${folder}/pid; printf x`;
  const result = await runProgram(timed(script(folder, "p.sh", body)), "");
  expect(result).toMatchObject({ kind: "output", stdout: Buffer.from("x") });
  const pid = Number(readFileSync(`${folder}/pid`, "utf8"));
  await expectEnded(pid);
});

/** A command that writes its pid to the file `$1`, and hangs. */
const HANG = "sh -c 'echo $$ > $0; exec sleep 600' $1";

test("a child in another process group isn't ended after a run that finishes", async () => {
  const folder = temporaryFolder();
  const parent = `(timeout 600 ${HANG}; :) >/dev/null 2>&1 &`;
  const body = `${parent} until [ -s $1 ]; do sleep 0.01; done; printf x`;
  const result = await runProgram(timed(script(folder, "p.sh", body)), `${folder}/pid`);
  const pid = await waitForPid(`${folder}/pid`);
  onTestFinished(() => void process.kill(pid));
  expect([result.kind, isRunning(pid)]).toEqual(["output", true]);
});

describe("a program that times out", () => {
  test.concurrent.each([
    ["it sleeps", "exec sleep 60"],
    ["the shell's child sleeps", "sleep 60; :"],
    ["it ignores SIGTERM, SIGINT and SIGHUP", "trap '' TERM INT HUP; sleep 60; sleep 60"],
    ["it has a grandchild in the background", "(sleep 60; touch alive) & sleep 60"],
    ["it writes to standard error without end", "exec yes >&2"],
  ])("is ended even if %s", async (_, body) => {
    const command = script(temporaryFolder(), "p.sh", body);
    const result = await runProgram(timed(command, IMPATIENCE), "");
    expect(result).toMatchObject({
      kind: "trouble",
      trouble: {
        kind: "timed-out",
        message: "the program didn't finish within 0.15 s; use --timeout to raise the limit",
      },
    });
  });

  test("may have exited silently, leaving a child that could still print", async () => {
    const { trouble } = await runProgram(timed("sleep 60 & :", 3000), "");
    expect(trouble.kind).toBe("timed-out");
    expect(trouble.message).toContain("a child still holds its output open");
  });

  test("leaves no process of its group", async () => {
    const { pid } = await timeOut(`trap '' TERM; ${HANG} & wait`);
    expect(pid).toBeGreaterThan(1);
    await expectEnded(pid);
  });

  test.each([
    ["under timeout", "timeout 600 HANG; :"],
    ["under two timeouts", `timeout 600 sh -c 'timeout 600 "$@"; :' sh HANG; :`],
  ])("is ended if it runs %s, in another process group", async (_, body) => {
    const { pid } = await timeOut(body.replace("HANG", HANG));
    await expectEnded(pid);
  });

  test("leaves a process that outlived its parent in another group", async () => {
    const orphan = `(timeout 600 ${HANG}.orphan &); until [ -s $1.orphan ]; do sleep 0.01; done`;
    const { pid } = await timeOut(`${orphan}; cp $1.orphan $1; exec sleep 600`);
    onTestFinished(() => void process.kill(pid));
    expect(isRunning(pid)).toBe(true);
  });

  test("is reported without waiting for a child in another session", async () => {
    const detach = `const child = child_process.spawn("sleep", ["600"], { detached: true, stdio: "inherit" });
      fs.writeFileSync(process.argv[1], child.pid + os.EOL);`;
    const { result, pid } = await timeOut(`"${process.execPath}" -e '${detach}' $1`);
    onTestFinished(() => void process.kill(pid));
    expect(result).toMatchObject({ trouble: { kind: "timed-out" } });
    expect(isRunning(pid)).toBe(true);
  });

  test("has its standard error reported", async () => {
    // Overfill the pipe, so that the first line has been read before the timeout.
    const { result } = await timeOut(
      "yes stuck | head -c 2000000 >&2; echo $$ > $1; exec sleep 600",
    );
    expect(result).toMatchObject({
      trouble: { kind: "timed-out", stderr: expect.stringMatching(/^stuck\n/) },
    });
  });

  test("isn't confused with one that finished in time while this process was busy", async () => {
    const folder = temporaryFolder();
    const running = runProgram(timed(`printf x; echo $$ > ${folder}/pid;`, IMPATIENCE), "");
    const end = performance.now() + 2 * IMPATIENCE;
    const pid = (): string =>
      existsSync(`${folder}/pid`) ? readFileSync(`${folder}/pid`, "utf8") : "";
    while (performance.now() < end || pid() === "" || isRunning(Number(pid())));
    expect(await running).toMatchObject({ kind: "output", stdout: Buffer.from("x") });
  });
});
