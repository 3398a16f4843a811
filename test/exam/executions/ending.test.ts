import { expect, test } from "vitest";
import { errorSummary } from "../../../src/base/text/error_output.ts";
import {
  classifyRunFailure,
  describeProcessEnd,
  isErrorExit,
} from "../../../src/exam/executions/ending.ts";
import { traceback } from "./executions.ts";

test.each([
  ["", ""],
  ["reads flags\nassertion failed: a gap\n\n", "assertion failed: a gap"],
  ["log\npanic: boom\n\ngoroutine 1 [running]:\nmain.main()\n\t/x.go:3\n", "panic: boom"],
  [
    "\nthread 'main' panicked at src/main.rs:2:5:\nno entry\nnote: run with `RUST_BACKTRACE=1`\n",
    "thread 'main' panicked at src/main.rs:2:5: no entry",
  ],
  [
    'Exception in thread "main" java.lang.IllegalStateException: gap\r\n\tat Kv.main(Kv.java:3)\r\n',
    'Exception in thread "main" java.lang.IllegalStateException: gap',
  ],
  ['Traceback (most recent call last):\n  File "kv.py"\nKeyError: 3\n', "KeyError: 3"],
  ["\r1%\r2%\x1b[31mno entry\x1b[0m\n", "2%no entry"],
  ["\r1%\r2%panic: boom\n\ngoroutine 1 [running]:\n\t/x.go:3\n", "2%panic: boom"],
])("the error summary of %j is %j", (stderr, words) => {
  expect(errorSummary(stderr)).toBe(words);
});

const GO_PANIC = "panic: boom\n\ngoroutine 1 [running]:\n";
const RUST_PANIC = "\nthread 'main' (812) panicked at src/main.rs:2:5:\nboom\n";
const POSSIBLE_LEAK = "==7== 8 bytes in 1 blocks are possibly lost in loss record 1 of 1\n";
const ESCRIPT = "escript: exception error: bad argument\n";
const OVERFLOW = "==7==ERROR: AddressSanitizer: heap-buffer-overflow\n";

test.each([
  [1, "line 3: no value", undefined, "rejected"],
  [2, "fatal error: no value", undefined, "rejected"],
  [1, "a.lox:1:2: runtime error: no value", undefined, "rejected"],
  [2, GO_PANIC, undefined, "crashed"],
  [1, `${GO_PANIC}exit status 2`, undefined, "crashed"],
  [2, "fatal error: stack overflow\n\ngoroutine 1 gp=0xc0 m=0 [running]:", undefined, "crashed"],
  [101, RUST_PANIC, undefined, "crashed"],
  [1, RUST_PANIC.replace("main", "worker".repeat(20)), undefined, "crashed"],
  [101, RUST_PANIC, [101], "rejected"],
  [134, "", [134], "rejected"],
  [1, "", [101], "crashed"],
  [1, OVERFLOW, undefined, "crashed"],
  [1, OVERFLOW, [1], "crashed"],
  [0, "a.cpp:3:9: runtime error: signed integer overflow", undefined, "crashed"],
  [0, RUST_PANIC, undefined, undefined],
  [1, "╭─── Traceback (most recent call last) ───╮\nIndexError\n", undefined, "crashed"],
  [1, "+--- Traceback (most recent call last) ---+\nIndexError\n", undefined, "crashed"],
  [1, "no Traceback (most recent call last) here", undefined, "rejected"],
  [1, "==7== Invalid write of size 1\n", [1], "crashed"],
  [0, "==00:00:00:00.379 7== Use of uninitialised value of size 8\n", undefined, "crashed"],
  [1, "==7== 8 bytes in 1 blocks are definitely lost in loss record 1 of 1", undefined, "crashed"],
  [1, "==7== ERROR SUMMARY: 10 errors from 1 contexts\n", undefined, "crashed"],
  [1, "==7== ERROR SUMMARY: 0 errors from 0 contexts\n", undefined, "rejected"],
  [1, "==7== 8 bytes are still reachable\n==7==    at 0x48: malloc\n", undefined, "rejected"],
  [1, "==7==    definitely lost: 0 bytes in 0 blocks\n", undefined, "rejected"],
  [1, POSSIBLE_LEAK, undefined, "crashed"],
  [65, POSSIBLE_LEAK, [65], "crashed"],
  [0, POSSIBLE_LEAK, undefined, undefined],
  [1, "==7==      possibly lost: 0 bytes in 0 blocks\n", undefined, "rejected"],
  [1, "3 records are possibly lost in transit\n", undefined, "rejected"],
  [1, "Invalid read of the header\n", undefined, "rejected"],
])(
  "exit code %i with %j and the rejection codes %j is %s",
  (code, stderr, rejectionCodes, kind) => {
    const testCase = { input: {}, isRejected: true, rejectionCodes };
    expect(classifyRunFailure({ code, signal: null }, stderr, testCase)?.kind).toBe(kind);
  },
);

test.each([
  ["/usr/include/c++/12/array", "crashed"],
  ["/usr/bin/../lib/gcc/x86_64-linux-gnu/12/../../../../include/c++/12/debug/vector", "crashed"],
  ["/usr/lib/gcc/x86_64-pc-linux-gnu/13/include/g++-v13/string_view", "crashed"],
  ["/usr/include/c++/v1/__hash_table", "crashed"],
  ["bits/vector.tcc", "crashed"],
  ["impl/read.ipp", "crashed"],
  ["vec3.inl", "crashed"],
  ["stdin", "rejected"],
  ["/home/ann/c++/lox/tests/array", "rejected"],
  ["/src/include/c++/tests/a.lox", "rejected"],
])("a runtime error in %s, with exit code 1, counts as %s", (file, kind) => {
  const stderr = `${file}:61:36: runtime error: index 9 out of bounds\n`;
  const testCase = { input: {}, isRejected: true };
  expect(classifyRunFailure({ code: 1, signal: null }, stderr, testCase)?.kind).toBe(kind);
});

/** A number is an exit code, and a string is the signal that killed the program. */
const endOf = (end: number | string) =>
  typeof end === "number" ? { code: end, signal: null } : { code: null, signal: end };

test.each([
  [0, "", undefined, undefined],
  [0, "warning: slow\n", undefined, undefined],
  [0, OVERFLOW, "crashed", "crashed"],
  [1, "", "crashed", "rejected"],
  [2, "", "refused", "rejected"],
  [3, "", "crashed", "crashed"],
  [2, GO_PANIC, "crashed", "crashed"],
  [2, OVERFLOW, "crashed", "crashed"],
  [2, traceback("KeyError"), "crashed", "crashed"],
  [1, "unknown flag\nexit status 2\n", "refused", "rejected"],
  [1, "exit status 2 \r\n", "refused", "rejected"],
  [1, "exit status 2", "refused", "rejected"],
  [1, "exit status 3\n", "crashed", "crashed"],
  [1, "exit status 22\n", "crashed", "crashed"],
  [1, "child: exit status 2\n", "crashed", "rejected"],
  [3, "exit status 2\n", "crashed", "crashed"],
  [1, `${GO_PANIC}exit status 2\n`, "crashed", "crashed"],
  [123, "", "crashed", "crashed"],
  [124, "", "timed-out", "timed-out"],
  [125, "", "crashed", "crashed"],
  [126, "", "not-started", "not-started"],
  [127, "", "not-started", "not-started"],
  [127, "sh: 1: escript: not found\n", "not-started", "not-started"],
  [127, ESCRIPT, "crashed", "crashed"],
  [2, POSSIBLE_LEAK, "refused", "crashed"],
  [128, "", "crashed", "crashed"],
  [129, "", "crashed", "crashed"],
  [152, "", "crashed", "crashed"],
  [153, "", "bad-output", "bad-output"],
  [192, "", "crashed", "crashed"],
  [193, "", "crashed", "crashed"],
  [255, "", "crashed", "crashed"],
  [-1, "", "crashed", "crashed"],
  ["SIGSEGV", "", "crashed", "crashed"],
  ["SIGKILL", "", "crashed", "crashed"],
])("ending with %j and %j is %s, or with an input file %s", (end, stderr, plain, withInput) => {
  const caseKinds = [{}, { input: {} }, { input: {}, isRejected: true }];
  const kinds = caseKinds.map((kind) => classifyRunFailure(endOf(end), stderr, kind)?.kind);
  expect(kinds).toEqual([plain, withInput, withInput]);
});

test.each([
  [3, [3, 4], "rejected"],
  [4, [3, 4], "rejected"],
  [2, [3, 4], "crashed"],
  [0, [0], undefined],
  [124, [124], "rejected"],
  [124, [3], "timed-out"],
  [127, [127], "not-started"],
  ["SIGABRT", [134], "rejected"],
  ["SIGSEGV", [134], "crashed"],
  ["SIGSEGV", [139], "rejected"],
  ["SIGUSR1", [134], "crashed"],
  ["SIGUSR1", [128], "crashed"],
])("ending with %j and the rejection codes %j is %s", (end, rejectionCodes, kind) => {
  expect(classifyRunFailure(endOf(end), "", { input: {}, rejectionCodes })?.kind).toBe(kind);
});

const [CATCH, MANUAL] = ["Catch the error and exit with code", "see rejection-codes in the manual"];

test.each([
  [65, "", undefined, `${CATCH} 1 or 2, or ${MANUAL}`],
  [1, "", [65, 70], `${CATCH} 65 or 70, or ${MANUAL}`],
  [101, RUST_PANIC, undefined, `${CATCH} 1 or 2`],
  [1, traceback("ValueError"), undefined, `${CATCH} 1 or 2`],
  [1, traceback("ValueError"), [65], `${CATCH} 65`],
  ["SIGSEGV", "", undefined, `${CATCH} 1 or 2`],
  [1, "signal: killed\n", undefined, `${CATCH} 1 or 2`],
])(
  "after %j with %j and the codes %j, the advice is: %s",
  (end, stderr, rejectionCodes, advice) => {
    const testCase = { input: {}, isRejected: true, rejectionCodes };
    expect(classifyRunFailure(endOf(end), stderr, testCase).message.split(". ")[1]).toBe(advice);
  },
);

test("rejection codes don't apply to a case without an input file", () => {
  expect(classifyRunFailure(endOf(3), "", { rejectionCodes: [3] })?.kind).toBe("crashed");
});

test.each([
  [1, "", true],
  [0, "", false],
  [124, "", false],
  [126, "", false],
  [127, "", false],
  ["SIGTERM", "", false],
  [1, traceback("ValueError"), false],
  [128, "", true],
  [129, "", false],
  [192, "", false],
  [193, "", true],
  [0x7fff_ffff, "", true],
  [0x8000_0000, "", false],
  [0xfffe_ffff, "", false],
  [0xffff_0000, "", true],
  [1, RUST_PANIC, false],
  [1, OVERFLOW, false],
])("ending with %j and %j is an error exit: %s", (end, stderr, isError) => {
  expect(isErrorExit(endOf(end), stderr)).toBe(isError);
});

// The descriptions decide whether a program responds to a flag as to an unknown one.
test.each([
  [139, "SIGSEGV", true],
  [134, "SIGABRT", true],
  [134, "SIGSEGV", false],
  ["SIGBUS", "SIGSYS", false],
  [1, 2, false],
  [-6, -11, false],
])("the endings %j and %j have the same description: %s", (a, b, isSame) => {
  expect(describeProcessEnd(endOf(a)) === describeProcessEnd(endOf(b))).toBe(isSame);
});

test.each([
  [0x8000_0000, undefined, "crashed"],
  [0xc000_0005, undefined, "crashed"],
  [0xc000_0005, [5], "crashed"],
  [0xfffe_ffff, undefined, "crashed"],
  [0xfffe_ffff, [255], "crashed"],
  [0xffff_ffff, undefined, "crashed"],
  [0xffff_ffff, [255], "rejected"],
  [0xffff_ffff, [1], "crashed"],
  [3, undefined, "crashed"],
  [9009, undefined, "not-started"],
])("on Windows, the status %i with the rejection codes %j is %s", (code, rejectionCodes, kind) => {
  const testCase = { input: {}, isRejected: true, rejectionCodes };
  expect(classifyRunFailure(endOf(code), "", testCase)?.kind).toBe(kind);
});

test("a Windows crash is shown in hex, and never counts as declining a flag", () => {
  expect(describeProcessEnd(endOf(0xc000_0005))).toBe("crashed with Windows status 0xC0000005");
  expect(isErrorExit(endOf(0xc000_0005), "")).toBe(false);
});

test.each([
  ["SIGSEGV", "", "SIGSEGV"],
  [139, "", "SIGSEGV"],
  [1, "signal: segmentation fault\n", "SIGSEGV"],
  ["SIGSEGV", traceback("a logged error"), "SIGSEGV"],
  ["SIGABRT", "", "SIGABRT"],
  ["SIGABRT", "terminate called after throwing\n", "exception"],
  ["SIGSEGV", OVERFLOW, "sanitizer"],
  [0, OVERFLOW, "sanitizer"],
  [1, traceback("KeyError"), "exception"],
  [101, RUST_PANIC, "panic"],
  [3, "", "exit-3"],
  [1, "exit status 3\n", "exit-3"],
  [1, "", undefined],
  [127, "", undefined],
  [127, ESCRIPT, "exception"],
  [1, POSSIBLE_LEAK, "sanitizer"],
  ["SIGSEGV", POSSIBLE_LEAK, "SIGSEGV"],
])("ending with %j and %j is the crash %s", (end, stderr, crash) => {
  expect(classifyRunFailure(endOf(end), stderr, { input: {} }).crash).toBe(crash);
});
