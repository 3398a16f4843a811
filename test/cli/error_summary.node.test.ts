import { expect, test } from "vitest";
import { errorSummary } from "../../src/cli/program/program_failure.ts";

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
