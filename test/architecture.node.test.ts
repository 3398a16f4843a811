import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const ROOT = join(import.meta.dirname, "..");
const text = readFileSync(join(ROOT, "docs/architecture.md"), "utf8");
const named = [...text.matchAll(/`([\w/]+\.ts)`/g)].map(([, path]) => path as string);

test("every module named in docs/architecture.md exists", () => {
  expect(named.length).toBeGreaterThan(10);
  expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
});
