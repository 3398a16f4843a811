import { expect, test } from "vitest";
import { errorSummary } from "../../../src/base/text/error_output.ts";
import { classifyRunFailure } from "../../../src/engine/verdict/ending.ts";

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
])("the error summary of %j is %j", (stderr, words) => {
  expect(errorSummary(stderr)).toBe(words);
});

const GO_PANIC = "panic: boom\n\ngoroutine 1 [running]:\n";
const RUST_PANIC = "\nthread 'main' (812) panicked at src/main.rs:2:5:\nboom\n";
const OVERFLOW = "==7==ERROR: AddressSanitizer: heap-buffer-overflow\n";

test.each([
  [1, "line 3: no value", undefined, "rejected"],
  [2, "fatal error: no value", undefined, "rejected"],
  [1, "a.lox:1:2: runtime error: no value", undefined, "rejected"],
  [2, GO_PANIC, undefined, "crashed"],
  [1, `${GO_PANIC}exit status 2`, undefined, "crashed"],
  [2, "fatal error: stack overflow\n\ngoroutine 1 gp=0xc0 m=0 [running]:", undefined, "crashed"],
  [101, RUST_PANIC, undefined, "crashed"],
  [101, RUST_PANIC, [101], "rejected"],
  [134, "", [134], "rejected"],
  [1, "", [101], "crashed"],
  [1, OVERFLOW, undefined, "crashed"],
  [1, OVERFLOW, [1], "crashed"],
  [0, "a.cpp:3:9: runtime error: signed integer overflow", undefined, "crashed"],
  [0, RUST_PANIC, undefined, undefined],
])(
  "exit code %i with %j and the rejection codes %j is %s",
  (code, stderr, rejectionCodes, kind) => {
    const testCase = { input: {}, isRejected: true, rejectionCodes };
    expect(classifyRunFailure({ code, signal: null }, stderr, testCase)?.kind).toBe(kind);
  },
);
