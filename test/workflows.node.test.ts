import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { load } from "js-yaml";
import { expect, test } from "vitest";

const readWorkflow = (name: string) => load(readFileSync(`.github/workflows/${name}.yml`, "utf8"));
const commandsOf = ({ steps = [] }) => steps.flatMap(({ run }) => run ?? []);

test.each(["ci", "gate", "nightly", "release"])(
  "%s.yml has read-only permissions, timeouts, and no expressions in its run steps",
  (name) => {
    const { permissions, jobs } = readWorkflow(name);
    expect(permissions).toEqual({ contents: "read" });
    for (const job of Object.values(jobs).filter(({ uses }) => uses === undefined)) {
      expect(job).toHaveProperty("timeout-minutes");
      for (const command of commandsOf(job)) expect(command).not.toContain("${{");
    }
  },
);

test("release.yml runs only for a tag, and publishes without write access to the repository", () => {
  const workflow = readWorkflow("release");
  expect(workflow.on).toEqual({ push: { tags: ["v*"] } });
  expect(workflow.jobs.publish.permissions).toEqual({ contents: "read", "id-token": "write" });
});

test("no workflow or template keeps the checkout's token, and publishing uses no cache", () => {
  const paths = globSync("{.github/workflows,conformance/examples}/*.yml");
  const workflows = paths.map((path) => load(readFileSync(path, "utf8")));
  const jobs = workflows.flatMap((workflow) => Object.values(workflow.jobs ?? {}));
  const settingsOf = (steps, action) =>
    steps.filter(({ uses }) => uses?.startsWith(`actions/${action}@`)).map((step) => step.with);
  const checkouts = jobs.flatMap(({ steps = [] }) => settingsOf(steps, "checkout"));
  expect(new Set(checkouts.map((settings) => settings?.["persist-credentials"]))).toEqual(
    new Set([false]),
  );
  const { publish } = workflows.find(({ name }) => name === "Release").jobs;
  expect(settingsOf(publish.steps, "setup-node")).toMatchObject([
    { "package-manager-cache": false },
  ]);
});

test("a release stops unless its tag is the package's version", () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const [check] = commandsOf(readWorkflow("release").jobs.tag);
  const checkTag = (tag: string) =>
    spawnSync("bash", ["-ec", check], { env: { ...process.env, GITHUB_REF_NAME: tag } }).status;
  expect([`v${version}`, `v${version}-1`, "v0.0.1"].map(checkTag)).toEqual([0, 1, 1]);
});

test("nightly.yml has a job for each check of nightly.sh", () => {
  const [, checks] = /^CHECKS=\((.*)\)/m.exec(readFileSync("scripts/ci/nightly.sh", "utf8"));
  const { include } = readWorkflow("nightly").jobs.nightly.strategy.matrix;
  expect(include.map(({ check }) => check)).toEqual(checks.split(" "));
});

test("git converts no line ends, which would break the scripts in a clone made on Windows", () => {
  expect(readFileSync(".gitattributes", "utf8")).toMatch(/^\* -text\n/);
});

test.each([
  ["ON", "ON"],
  ["", "OFF"],
])(
  "with STRICT_WARNINGS=%j, every C++ build passes %s",
  { tags: "integration" },
  (STRICT_WARNINGS, value) => {
    const script = `const { PORTS } = await import("./scripts/exam/ports.ts");
    const { quick, checked, release } = PORTS.find(({ name }) => name === "cpp");
    console.log(quick.command, checked.command, release.command);`;
    const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", script], {
      env: { ...process.env, STRICT_WARNINGS },
      encoding: "utf8",
    });
    expect(stdout.match(/(?<=-DSTRICT_WARNINGS=)\w+/g)).toEqual([value, value, value]);
  },
);
