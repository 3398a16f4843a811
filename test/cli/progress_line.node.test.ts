import { afterEach, expect, test, vi } from "vitest";
import { ProgressLine } from "../../src/cli/progress_line.ts";

afterEach(() => void vi.useRealTimers());

test.each([
  ["a terminal counts in place", true, 0, "work\n\r  1 of 3\r  2 of 3\r  3 of 3\r\u001b[K"],
  ["a log of quick work has only the title", false, 100, "work\n"],
  ["a log of slow work has plain lines", false, 3_000, "work\n  2 of 3\n"],
])("%s", (_, isTTY, milliseconds, expected) => {
  vi.useFakeTimers();
  const written: string[] = [];
  const line = new ProgressLine("work", 3, { isTTY, write: (text) => written.push(text) });
  for (let i = 0; i < 3; i++) {
    vi.advanceTimersByTime(milliseconds);
    line.advance();
  }
  line.end();
  expect(written.join("")).toBe(expected);
});
