import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { SHORT_RUNS } from "../scripts/ci/short_run_table.ts";
import { findUnrunTests, matchesTagsFilter } from "../scripts/ci/test_reports.ts";

/** The CI stages, and the scripts that they call. */
const RUN_WHOLE = [
  "bash .ci/run --all",
  "bash scripts/verify.sh",
  "bash scripts/cross_test.sh",
  "bash scripts/integration.sh",
  "npm run deep",
  "npm run nightly",
  "npm run planted -- sample",
  "node scripts/diff_judge/main.ts",
];

test("CI runs every script that CONTRIBUTING.md names", () => {
  const page = readFileSync("CONTRIBUTING.md", "utf8");
  const named = page.match(/(?<=`)(npm (run |test)|npx |node |bash )[^`]*(?=`)/g) ?? [];
  expect(named).toContain("npm run bench");
  const commands = [...RUN_WHOLE, ...SHORT_RUNS.map(({ command }) => command)];
  const isRun = (name: string) => commands.some((command) => `${command} `.startsWith(`${name} `));
  expect(named.filter((name) => !isRun(name.replace(" LAB", "").replace("<id>", "kv")))).toEqual(
    [],
  );
});

test.each([
  ["nightly.sh laws jugde", "unknown check: jugde; choose from: startup "],
  ["debian.sh deep", "usage: bash scripts/ci/debian.sh cross_test|verify"],
])("%s is rejected before anything runs", (line, message) => {
  const result = spawnSync("bash", `scripts/ci/${line}`.split(" "), { encoding: "utf8" });
  expect(result).toMatchObject({ status: 2, stdout: "", stderr: expect.stringContaining(message) });
});

describe("the stages", () => {
  const [tagNames, projects] = readFileSync("vitest.config.ts", "utf8")
    .split("projects: [")
    .map((part) => part.match(/(?<=\bname: ")\w+/g));
  const tagSets = tagNames.reduce((sets, tag) => sets.flatMap((set) => [set, [...set, tag]]), [[]]);
  const filterOf = (kind: string) =>
    execFileSync("bash", ["-c", `. scripts/ci/steps.sh; tags_filter ${kind}`], {
      encoding: "utf8",
    }).trim();
  const listRuns = (stage: string) =>
    [...readFileSync(`scripts/${stage}.sh`, "utf8").matchAll(/^ *tests (\S+) (.*)/gm)].flatMap(
      ([, kind, groups]) => {
        const filter = filterOf(kind);
        return groups.split(" ").map((group) => ({ stage, filter, group }));
      },
    );
  const runs = ["verify", "integration", "deep"].flatMap(listRuns);

  test.each(projects)("run each test of the %s project once, whatever its tags", (project) => {
    const projectRuns = runs.filter(({ group }) => group.split(",").includes(project));
    const isInVerify = ["core", "worker", "commands"].includes(project);
    expect(tagSets).toContainEqual(["integration", "deep"]);
    for (const tags of tagSets) {
      const early = isInVerify && !tags.includes("integration") ? "verify" : "integration";
      const selecting = projectRuns.filter(({ filter }) => matchesTagsFilter(filter, tags));
      expect(
        selecting.map(({ stage }) => stage),
        `tags: ${tags}`,
      ).toEqual([tags.includes("deep") ? "deep" : early]);
    }
    expect(new Set(projectRuns.map(({ group }) => group)).size).toBe(1);
  });
});

test("finds the tests and files that ran in no stage", () => {
  const report = (...statuses: string[]) => ({
    testResults: [
      { name: "a", assertionResults: statuses.map((status, i) => ({ fullName: i, status })) },
    ],
  });
  const [quick, deep] = [report("passed", "skipped"), report("skipped", "failed")];
  expect(findUnrunTests(["a"], [[quick, deep]])).toEqual([]);
  expect(findUnrunTests(["a", "b"], [[quick, deep], [quick]])).toEqual(["b", "a > 1"]);
});

test("CI without --all may skip only tests tagged deep", () => {
  const assertionResults = [["deep"], []].map((tags, fullName) => ({
    fullName,
    status: "skipped",
    tags,
  }));
  const report = { testResults: [{ name: "a", assertionResults }] };
  expect(findUnrunTests(["a"], [[report]], "deep")).toEqual(["a > 1"]);
});
