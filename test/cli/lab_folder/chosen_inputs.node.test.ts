import { symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../src/base/limits.ts";
import { buildLabs, checkAssetCount } from "../../../src/build/build_labs.ts";
import { folderFiles } from "../../../src/build/folder_files.ts";
import { openLabFolder } from "../../../src/cli/lab_folder/open_folder.ts";
import { WatchedLab } from "../../../src/cli/lab_folder/watched_lab.ts";
import { openCustomLab } from "../../../src/custom_labs/custom_lab.ts";
import { runCli, temporaryFolder, write } from "../support.ts";
import { type Files, writeLab } from "./input_lab.ts";

/** Tests which files in a lab's folder become cases, and the warnings about the others. */

const empty = (paths: string): Files =>
  Object.fromEntries(paths.split(" ").map((path) => [path, ""]));
const PAIRS = "input: t/*.in\nexpected: t/*.out";

test.each<[string, Files, string, number]>([
  [`${PAIRS}\nrejected: t/*_fail.in`, empty("t/a.in t/a.out t/b_fail.in"), "t/a !t/b_fail", 0],
  [`${PAIRS}\nrejected: t/*.in`, empty("t/a.in t/a.out t/b.in"), "t/a !t/b", 0],
  [
    `${PAIRS}\nrejected: t/b.in\nskip: t/b.out`,
    empty("t/a.in t/a.out t/b.in t/b.out"),
    "t/a !t/b",
    0,
  ],
  [
    "input: t/*\nexpected: t/*.out\nrejected: t/b*\nskip: t/b.out",
    empty("t/a t/a.out t/b t/b.out"),
    "t/a !t/b",
    0,
  ],
  [`${PAIRS}\nskip: t/b.*`, empty("t/a.in t/a.out t/b.in t/b.out"), "t/a", 1],
  ["input: t/*.in\nexpected: []\nrejected: t/b.in", empty("t/a.in t/b.in"), "t/a !t/b", 0],
  ["input: t/*\nexpected: t/*\nrejected: t/b", empty("t/a t/b"), "t/a !t/b", 0],
  ["input: [t/*.x, t/*.y]\nexpected: t/*.z", empty("t/a.x t/a.y t/a.z"), "t/a.x t/a.y", 0],
  ["input: [a/*, b/*]\nexpected: [c/*, d/*]", empty("a/1 b/2 c/1 d/2"), "a/1 b/2", 0],
  ["rejected: [t/*.js, t/*.txt, t/a*]", empty("t/a.js t/b.txt"), "!t/a !t/b", 0],
  [`${PAIRS}\nrejected: no/*\nskip: [t/b, no/**]`, empty("t/a.in t/a.out t/b.in no/c"), "t/a", 2],
  [
    `${PAIRS}\nlist: t/v1`,
    { ...empty("t/a.in t/a.out t/b.in"), "t/v1": "# 1\r\na.in\r\na.out" },
    "t/a",
    1,
  ],
  [
    "input: t/*\nlist: t/v1\nskip: t/b",
    { ...empty("t/a t/b t/c"), "t/v1": "./t/a\nt/b" },
    "t/a",
    2,
  ],
  [
    `${PAIRS}\nrejected: no/*.in`,
    empty("t/a.in t/a.out t/._a.in no/b.in no/._b.in"),
    "t/a !no/b",
    0,
  ],
  [PAIRS, empty("t/._a.in t/._a.out t/.b.in t/.b.out t/b.in t/b.out"), "t/._a t/.b t/b", 0],
  [PAIRS, empty("t/._a.in t/._a.out t/a.out"), "t/._a", 0],
  ["rejected: t/*/*.in", empty("t/1/a.in t/2/._a.in"), "!t/1/a !t/2/._a", 0],
  ['rejected: "*.in"', empty("a.in ._a.in"), "!a", 0],
  ["rejected: t/._*", empty("t/a t/._a"), "!t/._a", 0],
  ["rejected: t/*.in\nlist: v1", { ...empty("t/a.in t/._a.in"), v1: "t/._a.in" }, "!t/._a", 1],
])("%j finds the same cases on disk and when deployed", async (config, files, names, leftOut) => {
  const [folder, page] = [writeLab(config, files), temporaryFolder()];
  await buildLabs(join(folder, ".."), page);
  const { read } = folderFiles(join(page, "labs/suite"));
  for (const lab of [await openLabFolder(folder), await openCustomLab("suite", { read })]) {
    const caseNames = lab.cases.map(({ name, isRejected }) => (isRejected ? `!${name}` : name));
    expect([caseNames.join(" "), lab.leftOut]).toEqual([names, leftOut]);
  }
});

test.each([[[]], [["--program=cat -"]], [["--program=cat -", "--cross"]]])(
  "with %j, the totals count left-out cases",
  async (more) => {
    const lab = writeLab(`${PAIRS}\nskip: t/b.in`, empty("t/a.in t/a.out t/b.in t/b.out"));
    const ended = await runCli(["exam", "--lab", lab, "--program=cat", ...more]);
    expect(ended).toEqual({ code: 0, stderr: "", stdout: expect.stringContaining(", 1 left out") });
  },
);

test("files that may be lost cases are named, unless they are skipped", async () => {
  const lab = writeLab(
    `${PAIRS}\nrejected: no/**/*.in\nskip: t/old/**`,
    empty("t/a.in t/a.out t/b.IN t/b.out t/deep/c.in t/old/d.in no/e.in"),
  );
  symlinkSync("gone", join(lab, "no/more"));
  expect(await openLabFolder(lab)).toMatchObject({
    warnings: ['not a case, but nearly matches a pattern: "t/b.IN", "t/deep/c.in"'],
    missingInputs: [
      expect.stringContaining('an expected output without an input: "t/b.out"'),
      expect.stringContaining('a broken link, which may hide cases: "no/more"'),
    ],
  });
});

test("macOS metadata files cause no warnings", async () => {
  const paired = writeLab(PAIRS, empty("t/a.in t/a.out t/._a.out t/b.IN t/._b.IN"));
  expect((await openLabFolder(paired)).warnings).toEqual([expect.stringMatching(/: "t\/b\.IN"$/)]);
  const lab = writeLab("input: t/*.in", empty("t/a.in t/._a.in"));
  await runCli(["record", "--lab", lab, "--program=echo a"]);
  write(lab, "golden/t/._a.bin", "");
  const ended = await runCli(["exam", "--lab", lab, "--program=echo a"]);
  expect(ended).toMatchObject({ code: 0, stderr: "" });
});

test.each([
  ["t/*.in", "t/._a.in", "t/a.in", "t/._a t/a"],
  ["[t/*.x, t/*.y]", "t/._a.x t/._a.y", "t/a.x t/a.y", "t/._a.x t/._a.y t/a.x t/a.y"],
])("with %s, the recorded %s stays a case beside %s", async (input, first, later, names) => {
  const lab = writeLab(`input: ${input}`, empty(first));
  const record = () => runCli(["record", "--lab", lab, "--program=echo a"]);
  await record();
  for (const path of later.split(" ")) write(lab, path, "");
  expect(await record()).toMatchObject({ code: 0, stderr: "" });
  const { cases, manifest } = await openLabFolder(lab);
  expect(cases.map(({ name }) => name)).toEqual(names.split(" "));
  expect([...manifest.cases.keys()]).toEqual(names.split(" "));
});

test.each(["layout.ksy", "golden", "t/b"])(
  "a broken link at %s is an error, not treated as a missing file",
  async (path) => {
    const lab = writeLab("input: t/*", empty("t/a"));
    symlinkSync("gone", join(lab, path));
    await expect(openLabFolder(lab)).rejects.toThrow(`${path}: a broken link`);
  },
);

test.each([
  ["lab.yaml", LIMITS.lab_config_bytes],
  ["cases.tsv", LIMITS.case_list_bytes],
])("an oversized %s is refused", async (path, max) => {
  const lab = writeLab("", empty("cases.tsv"));
  truncateSync(join(lab, path), max + 1);
  await expect(openLabFolder(lab)).rejects.toThrow(`${path} has ${max + 1} bytes`);
});

test("the build names a lab with more files than Cloudflare takes", () => {
  expect(checkAssetCount("big", 9, LIMITS.free_plan_assets)).toEqual([]);
  expect(checkAssetCount("big", 9, LIMITS.assets)).toHaveLength(1);
  expect(() => checkAssetCount("big", 9, LIMITS.assets + 1)).toThrow("big: its 9 files bring");
});

test.each(["t/a", "t/new", "layout.ksy"])(
  "a served lab is reloaded only once %s changes",
  async (path) => {
    const watched = new WatchedLab(writeLab("input: t/*", empty("t/a")));
    vi.setSystemTime(Date.now() + 60_000);
    onTestFinished(() => void vi.useRealTimers());
    const first = await watched.current();
    expect(await watched.current()).toBe(first);
    // Wait, because file timestamps are coarse.
    await setTimeout(20);
    write(watched.folder, path, "meta: {id: a}\nseq: [{id: b, type: u1}]");
    expect((await watched.current()).sha256).not.toBe(first.sha256);
  },
);

test("a valid input whose expected output is skipped is refused", async () => {
  const lab = writeLab(`${PAIRS}\nskip: t/b.out`, empty("t/a.in t/a.out t/b.in t/b.out"));
  await expect(openLabFolder(lab)).rejects.toThrow(
    "skip excludes t/b.out, the expected output for t/b.in; skip both or neither, or add the input to rejected",
  );
});
