import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { describeStaleness, findChangedHashes } from "../scripts/generate/lab_state.ts";
import { dataSteps } from "../scripts/generate/steps.ts";
import { findNewBugs, findUndetectedBugs } from "../scripts/generate/undetected_bugs.ts";
import { withNewHash } from "../scripts/suites/published_hashes.ts";
import { kv } from "../src/labs/kv/index.ts";
import { integrationRows } from "./support/deep.ts";

const OTHER_HASH = "1".repeat(64);

/** kv, with one stored scenario changed. */
function kvWith(id: string, change: object) {
  const changed = new Map(
    kv.suites.flatMap(({ scenarios }) =>
      scenarios.map((scenario) => [
        scenario,
        scenario.id === id ? { ...scenario, ...change } : scenario,
      ]),
    ),
  );
  const suites = kv.suites.map((suite) => ({
    ...suite,
    scenarios: suite.scenarios.map((scenario) => changed.get(scenario)),
  }));
  return { ...kv, suites };
}

integrationRows(1, [
  ["A", { sha256: OTHER_HASH }],
  ["B02", { digests_sha256: OTHER_HASH }],
])("a changed hash is detected in %s and in no other scenario: %j", async (id, change) => {
  expect((await findChangedHashes(kvWith(id, change))).map((scenario) => scenario.id)).toEqual([
    id,
  ]);
});

test("a lab's data becomes stale when its known bugs change", async () => {
  expect(await describeStaleness(kv)).toBeNull();
  expect(await describeStaleness({ ...kv, bugs: kv.bugs.slice(1) })).not.toBeNull();
});

test("a known bug is new if suites.json doesn't list it and it claims to be observable", () => {
  const added = { ...kv.bugs[0], id: "added", is_observable: true };
  const hidden = { ...added, id: "hidden", is_observable: false };
  expect(findNewBugs({ ...kv, bugs: [...kv.bugs, added, hidden] })).toEqual([added]);
});

test("a known bug is undetected only if it changes no dump, even in `auto`", async () => {
  const ids = ["big-endian", "heal-forgotten", "replay-keeps-state"];
  const bugs = kv.bugs.filter(({ id }) => ids.includes(id));
  expect(bugs).toHaveLength(ids.length);
  expect(await findUndetectedBugs(kv, bugs)).toEqual(["replay-keeps-state"]);
});

test("`auto` is regenerated and all mutations are reclassified only if a lab's hashes changed", () => {
  const steps = dataSteps([
    { id: "kv", hasNewHashes: true },
    { id: "zab", hasNewHashes: false },
  ]);
  expect(steps.map(({ command }) => command.slice(1).join(" "))).toEqual([
    "keep src/labs/kv",
    "keep src/labs/zab",
    "classify kv 200",
    "update zab",
    "keep src/labs/kv",
    "keep src/labs/zab",
    "auto src/labs/kv",
    "kv",
    "zab",
  ]);
});

describe("a published hash in a lab's source", () => {
  const before = { id: "A", sha256: "a".repeat(64), size_bytes: 366 };
  const now = { id: "A", sha256: "b".repeat(64), size_bytes: 369 };

  test.each([
    ({ size_bytes, sha256 }) => `A: [${size_bytes}, "${sha256}"],\nB: [366, "c"],`,
    ({ size_bytes, sha256 }) => `ops: 366,\nsha256: "${sha256}",\n  size_bytes: ${size_bytes},`,
  ])("is replaced with its size, in form %#", (sourceOf) => {
    expect(withNewHash(sourceOf(before), before, now)).toBe(sourceOf(now));
  });

  test("can't be replaced if it is written in an unknown form", () => {
    expect(() => withNewHash(`hash("${before.sha256}")`, before, now)).toThrow(now.sha256);
  });
});

describe("in a copy of the checkout", { tags: "deep" }, () => {
  const COPIED = [
    "package.json",
    "package-lock.json",
    "src",
    "scripts",
    "data",
    "docs",
    "fixtures",
  ];
  const SUITES = "data/kv/suites.json";
  const [{ sha256: PUBLISHED }] = kv.scenarios;

  function copyCheckout() {
    const cwd = mkdtempSync(join(tmpdir(), "assay-generate-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    for (const path of COPIED) cpSync(path, join(cwd, path), { recursive: true });
    symlinkSync(resolve("node_modules"), join(cwd, "node_modules"));
    const read = (path: string) => readFileSync(join(cwd, path), "utf8");
    return {
      cwd,
      read,
      edit: (path: string, from: string | RegExp, to: string) =>
        writeFileSync(join(cwd, path), read(path).replace(from, to)),
      node: (...args: string[]) => spawnSync(process.execPath, args, { cwd, encoding: "utf8" }),
    };
  }

  test("generate refuses to change a hash, and `suites keep` changes it", () => {
    const { read, edit, node } = copyCheckout();
    edit("src/labs/kv/index.ts", PUBLISHED, OTHER_HASH);
    edit(SUITES, /(?<="K01 \d+ )\w+/, OTHER_HASH);
    // Add results for a bug that doesn't exist. The lab can't load until they are removed.
    edit(SUITES, '"kills": {', '"kills": { "removed": "a",');
    const edited = read(SUITES);

    const refused = node("scripts/generate/main.ts", "kv");
    expect(refused.status).toBe(1);
    expect(refused.stderr).toContain(
      "kv: the released hashes of 2 scenarios would change: A and K01.",
    );
    expect(refused.stderr).toContain("npm run generate -- kv --accept-new-hashes");
    expect(read(SUITES)).toBe(edited);

    expect(node("scripts/suites/main.ts", "keep", "src/labs/kv").status).toBe(0);
    expect(read("src/labs/kv/index.ts")).toBe(readFileSync("src/labs/kv/index.ts", "utf8"));
    const [expected, actual] = [readFileSync(SUITES, "utf8"), read(SUITES)].map((text) =>
      JSON.parse(text),
    );
    expect(actual.catalogue.scenarios).toEqual(expected.catalogue.scenarios);
    expect(actual.kills).toEqual(expected.kills);
  });

  test("interrupting `suites keep` leaves suites.json intact", async () => {
    const { cwd, read, edit } = copyCheckout();
    // A wrong hash makes the script print a line before it computes the suites. Kill it then.
    edit("src/labs/kv/index.ts", PUBLISHED, OTHER_HASH);
    const child = spawn(process.execPath, ["scripts/suites/main.ts", "keep", "src/labs/kv"], {
      cwd,
    });
    await once(child.stdout, "data");
    child.kill();
    expect(await once(child, "exit")).toEqual([null, "SIGTERM"]);
    expect(read(SUITES)).toBe(readFileSync(SUITES, "utf8"));
  });

  test("regenerating the golden files fails if a verdict would change", () => {
    const { read, edit, node } = copyCheckout();
    edit("fixtures/zab/match/dump.hex", /^44/, "45");
    const { status, stderr } = node("scripts/golden/main.ts");
    expect(status).toBe(1);
    expect(stderr).toContain("fixtures/zab/match: MATCH would become MISMATCH");
    expect(read("fixtures/zab/match/report.txt")).toMatch(/^MATCH/);
  });
});
