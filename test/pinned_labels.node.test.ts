import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { listLabels } from "../scripts/logs/log_changes.ts";
import { readLogs } from "../scripts/logs/log_files.ts";

const LABEL_FILE = join(import.meta.dirname, "../src/report/text_parts/label.ts");

test("every label occurs in a pinned log", () => {
  const labels = readFileSync(LABEL_FILE, "utf8").match(/(?<=^ {2}\| ")[^"]+/gm);
  const pinned = new Set([...readLogs().values()].flatMap((log) => [...listLabels(log)]));
  expect(labels).toContain("cause");
  expect(labels.filter((label) => !pinned.has(label))).toEqual([]);
});
