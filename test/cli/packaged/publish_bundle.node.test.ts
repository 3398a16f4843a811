import { existsSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { publishBundle, RETIRED_MS } from "../../../scripts/support/publish_bundle.js";
import { publishFolder } from "../../../src/build/publish_folder.js";
import { temporaryFolder } from "../support.ts";

function folderWith(files) {
  const folder = temporaryFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

function readFolder(folder, pattern = "**") {
  const paths = globSync(pattern, { cwd: folder });
  const files = paths.filter((path) => statSync(join(folder, path)).isFile());
  return Object.fromEntries(files.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}

test("publishing leaves exactly the new files, without recreating their folders", () => {
  const target = folderWith({ index: "1", "a/b": "1", "a/old": "1", file: "1", "folder/c": "1" });
  const inodes = () => [target, join(target, "a")].map((folder) => statSync(folder).ino);
  const before = inodes();
  const files = { index: "2", "a/b": "2", "file/d": "2", folder: "2" };
  const fresh = folderWith(files);
  publishFolder(fresh, target, "index");
  expect(readFolder(target)).toEqual(files);
  expect(inodes()).toEqual(before);
  expect(existsSync(fresh)).toBe(false);
});

test("publishing keeps the old files, also in subfolders, until the new entry is in place", () => {
  const old = { index: "1", stale: "1", "a/old": "1" };
  const target = folderWith(old);
  // The new build has no such entry, so publishing stops at the step that moves it.
  expect(() => publishFolder(folderWith({ "a/new": "2" }), target, "index")).toThrow(/ENOENT/);
  expect(readFolder(target)).toEqual({ ...old, "a/new": "2" });
});

test("a running command keeps its chunks through later rebuilds, until they expire", () => {
  const target = join(temporaryFolder(), "commands");
  const rebuild = (version, now) => {
    const fresh = folderWith({ "start.js": version, [`${version}.js`]: version });
    publishBundle(fresh, target, "start.js", now);
    return readFolder(target, "*.js");
  };
  rebuild("a", 0);
  const later = 9 * RETIRED_MS;
  expect(rebuild("b", later)).toEqual({ "start.js": "b", "a.js": "a", "b.js": "b" });
  expect(Object.keys(rebuild("c", later + 1))).toContain("a.js");
  expect(rebuild("c", later + RETIRED_MS)).toEqual({ "start.js": "c", "b.js": "b", "c.js": "c" });
});
