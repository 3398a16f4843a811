import { expect, test } from "vitest";
import { classifyRunFailure } from "../../../src/exam/executions/ending.ts";
import { isPlainRefusal, isSameAnswer } from "../../../src/exam/executions/unsupported_flags.ts";

const made = (result: string, make = "make") => `${make}: *** [Makefile:2: run] ${result}\n`;

function classify(code: number, stderr: string, rejectionCodes?: number[]) {
  const testCase = { input: {}, isRejected: true, rejectionCodes };
  return classifyRunFailure({ code, signal: null }, stderr, testCase);
}

test.each([
  [1, "signal: killed\n", "crashed"],
  [1, "parsing\r\nsignal: segmentation fault (core dumped)\r\n", "crashed"],
  [1, "signal: abort trap", "crashed"],
  [1, "bad input\nexit status 1\n", "rejected"],
  [1, "signal: illegal instruction 0x7a at pc 0\n", "rejected"],
  [1, "signal: killed\nis not a valid line\n", "rejected"],
  [1, "unknown signal: killed\n", "rejected"],
  [2, "signal: killed\n", "rejected"],
  [0, "signal: killed\n", undefined],
  [2, made("Segmentation fault (core dumped)"), "crashed"],
  [2, made("Aborted", "gmake[2]"), "crashed"],
  [2, "make: *** [run] Abort trap: 6\n", "crashed"],
  [2, `${made("Killed")}make: *** Deleting file 'run'\n`, "crashed"],
  [2, `Segmentation fault\n${made("Error 139")}`, "crashed"],
  [2, made("Error -1073741819", "mingw32-make"), "crashed"],
  [2, made("Error 124"), "timed-out"],
  [2, made("Error 127"), "not-started"],
  [2, made("Bus error", "make[1]") + made("Error 2"), "crashed"],
  [2, `signal: killed\n${made("Error 1")}`, "crashed"],
  [2, `bad input\n${made("Error 1")}`, "rejected"],
  [2, made("Error 1", "make[1]") + made("Error 2"), "rejected"],
  [2, made("Error 0"), "rejected"],
  [2, made("Fehler 1"), "rejected"],
  [2, `line 1: ${made("Killed")}`, "crashed"],
  [2, `50%\r${made("Error 139", "gmake[1]")}${made("Error 2")}`, "crashed"],
  [2, `bad input${made("Error 1")}`, "rejected"],
  [2, `signal: killed\nbad input${made("Error 1")}`, "rejected"],
  [2, `unknown signal: killed\n${made("Error 1")}`, "rejected"],
  [1, `line 1: ${made("Killed")}`, "rejected"],
  [2, `${made("Killed")}bad input\n`, "rejected"],
  [2, `${made("Killed")}${made("Error 1")}`, "rejected"],
  ...[1536, 2816, 34304, 35584].map((code) => [code, "", "crashed"]),
  [1, "\x1b[31msignal: killed\x1b[0m\n", "crashed"],
  [1, "50%\rsignal: killed\n", "crashed"],
  [1, "bad input\nexit status 3\n", "crashed"],
])("on an invalid input, exit code %i with %j is %s", (code, stderr, kind) => {
  expect(classify(code, stderr)?.kind).toBe(kind);
});

test.each([
  [2, made("Error 3"), [3], "rejected"],
  [2, `bad input${made("Error 3")}`, [3], "rejected"],
  [2, made("Error 1"), [2], "crashed"],
  [2, made("Segmentation fault"), [1, 2], "crashed"],
  [1, "panic: boom\nexit status 2\n", [1], "crashed"],
  [1, "exit status 1\n", [1], "rejected"],
  [2, made("Error 1"), [3], "crashed"],
  [2, made("Aborted"), [134], "rejected"],
  [2, made("Segmentation fault"), [134], "crashed"],
  [1536, "", [134], "rejected"],
])("exit code %i with %j and the rejection codes %j is %s", (code, stderr, codes, kind) => {
  expect(classify(code, stderr, codes)?.kind).toBe(kind);
});

test.each([
  [1, "signal: killed\n", "the program was killed by SIGKILL"],
  [2816, "", "the program was killed by SIGSEGV"],
  [2, made("Error 3"), "the program exited with code 3"],
  [1, "exit status 3\n", "the program exited with code 3"],
  ...[256, 512, 768, 2817, 68352].map((code) => [code, "", `the program exited with code ${code}`]),
])("after exit code %i with %j, the message describes the program", (code, stderr, message) => {
  expect(classify(code, stderr)?.message.split(";")[0]).toBe(message);
});

test.each([
  [1, "signal: killed\n", "exit status 2\n"],
  [2, made("Segmentation fault"), made("Error 2")],
])("a crash with exit code %i and %j doesn't decline a flag", (code, crash, refusal) => {
  const ending = { code, signal: null };
  const [crashed, refused] = [crash, refusal].map((stderr) => ({
    kind: "trouble",
    trouble: classifyRunFailure(ending, stderr),
    ending,
    stdout: new Uint8Array(),
    size: 0,
  }));
  expect([crashed.trouble.kind, refused.trouble.kind]).toEqual(["crashed", "refused"]);
  expect([crashed, refused].map(isPlainRefusal)).toEqual([false, true]);
  expect(isSameAnswer(crashed, "--dump", refused)).toBe(false);
});
