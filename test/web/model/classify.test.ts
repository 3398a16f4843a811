import { expect, test } from "vitest";
import { zab } from "../../../src/labs/zab/index.ts";
import { labPreviews } from "../../../src/report/links/lab_previews.ts";
import { defaultSubject } from "../../../src/report/links/page_url.ts";
import { classify, otherLabOf, readAs } from "../../../src/web/model/classify.ts";
import { looseRoot } from "../../../src/web/model/roots.ts";
import type { Site } from "../../../src/web/model/session/site.ts";

const SITE = {
  labs: labPreviews([zab]),
  served: [
    { id: "trees", replaces: null },
    { id: "myzab", replaces: "zab" },
  ],
} as Site;

const file = (name: string, text = "") => ({ ...looseRoot(new File([text], name)), text });
const folder = (...paths: string[]) => ({
  ...file("out"),
  isFolder: true,
  files: paths.map((path) => ({ path, file: new File([], path) })),
});
const COMMAND = file("run.sh", "zabctl --scenario A");

test.each([
  ["a dump", [file("a.bin")], "zab", "output a.bin"],
  ["a dump and its command", [COMMAND, file("a.bin")], "zab", "output a.bin command"],
  ["a command", [COMMAND], "myzab", "output command"],
  ["an output that names a built-in lab's program", [COMMAND], "trees", "output run.sh"],
  ["two files", [file("a.bin"), file("b.bin")], "zab", "several"],
  ["a dump and a layout", [file("a.bin"), file("a.KSY")], "zab", "comparison"],
  ["a layout inside a folder", [folder("a.bin", "a.ksy")], "zab", "several"],
  ["a folder with one dump", [folder("a.bin")], "zab", "output a.bin"],
  ["a folder with one output", [folder("a.bin")], "trees", "output a.bin"],
  ["an empty folder", [folder()], "zab", "several"],
  ["two folders, one of them empty", [folder("a.bin"), folder()], "zab", "comparison"],
])("a drop is classified: %s", (_, roots, lab, expected) => {
  const { kind, file, command } = classify(roots, defaultSubject(lab), SITE);
  expect([kind, file?.name, command && "command"].filter(Boolean).join(" ")).toBe(expected);
});

test.each([
  ["zab", "hash", "run log", false],
  ["myzab", "dump", "run log", false],
  ["trees", "dump", "dump", true],
  ["raft", "hash", "run log", true],
])("in %s, what looks like a hash is a %s, and like a log a %s", (lab, hash, log, isOther) => {
  const run = defaultSubject(lab);
  expect([
    readAs({ kind: "hash", sha256: "" }, run, SITE).kind,
    readAs({ kind: "run log", of: "events" }, run, SITE).kind,
    otherLabOf(Buffer.from(SITE.labs[0].magic), run, SITE) !== undefined,
  ]).toEqual([hash, log, isOther]);
});
