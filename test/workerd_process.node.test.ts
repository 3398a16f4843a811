import { describe, expect, test } from "vitest";
import { unlessExited } from "../scripts/bench/workerd_process.ts";

const failingWith = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

describe("a benchmark's read of /proc", () => {
  test.each(["ENOENT", "ESRCH"])("skips a process that has exited: %s", (code) => {
    expect(unlessExited(failingWith(code))).toBeNull();
  });

  test("doesn't hide other errors", () => {
    expect(() => unlessExited(failingWith("EMFILE"))).toThrow("EMFILE");
  });
});
