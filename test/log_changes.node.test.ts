import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { describeLogChanges } from "../scripts/logs/log_changes.ts";
import { formatLogs, readLogs } from "../scripts/logs/log_files.ts";

test("a pinned log is stored once, and read back under each of its titles", () => {
  const folder = mkdtempSync(join(tmpdir(), "assay-logs-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const texts = { a: "x\n\ny\n", b: "z\n", c: "x\n\ny\n" };
  const file = formatLogs(Object.entries(texts).map(([title, text]) => ({ title, text })));
  expect(file).toBe("### a\n### c\nx\n\ny\n\n### b\nz\n");
  writeFileSync(join(folder, "f.txt"), file);
  expect(Object.fromEntries(readLogs(folder))).toEqual({
    "f.txt: a": "x\n\ny",
    "f.txt: b": "z",
    "f.txt: c": "x\n\ny",
  });
});

test("two pinned logs can't share a title", () => {
  const logs = ["x", "y"].map((text) => ({ title: "a", text }));
  expect(() => formatLogs(logs)).toThrow("2 logs have the title: a");
});

test("the summary counts labels once per log, and lists only changed causes", () => {
  const before = {
    same: "cause     likely: A",
    reworded: "cause     likely: A\nfix       Old.",
    surer: "  cause     likely: A\n  or        B\n  or        C",
    withdrawn: "cause     in part: A",
    removed: "next      Run.",
  };
  const after = {
    same: before.same,
    reworded: "cause     likely: A\nfix       New.",
    surer: "  cause     found: A",
    withdrawn: "shows in  State\nb differs from a\ncase   outcome",
    added: "next      Run.",
  };
  const toMap = (logs) => new Map(Object.entries(logs));
  expect(describeLogChanges(toMap(before), toMap(after))).toEqual([
    "5 logs: 3 changed, 1 added, 1 removed",
    "  cause            0 gained  1 lost",
    "  cause (found)    1 gained  0 lost",
    "  cause (in part)  0 gained  1 lost",
    "  cause (likely)   0 gained  1 lost",
    "  or               0 gained  1 lost",
    "  shows in         1 gained  0 lost",
    "The cause changed in:",
    "  surer",
    "    - likely: A",
    "    + found: A",
    "  withdrawn",
    "    - in part: A",
    "    + no cause line",
  ]);
});
