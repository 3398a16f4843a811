import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { load } from "js-yaml";
import { expect, test } from "vitest";

const readWorkflow = (name: string) => load(readFileSync(`.github/workflows/${name}.yml`, "utf8"));
const commandsOf = ({ steps = [] }) => steps.flatMap(({ run }) => run ?? []);

/** The words of a one-line array in a shell script. */
function readShellArray(script: string, name: string): string[] {
  return new RegExp(`^${name}=\\((.*)\\)`, "m").exec(readFileSync(script, "utf8"))[1].split(" ");
}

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
  expect(commandsOf(workflow.jobs.publish).at(-1)).toMatch(
    /^npm pkg set "name=@.*\/assay"\nnpm pkg set .*\nnpm publish\n$/,
  );
  // npm lets only the registered workflow publish.
  const source = readFileSync(".github/workflows/release.yml", "utf8");
  expect(source).toMatch(
    /^# +npm trust github @OWNER\/assay --file release\.yml .*--allow-publish$/m,
  );
});

test("ci.yml runs every stage of .ci/run for main and for pull requests", () => {
  const { on, jobs } = readWorkflow("ci");
  expect(on).toEqual({ push: { branches: ["main"] }, pull_request: null });
  const stages = readShellArray(".ci/run", "stages");
  expect(stages).toEqual(["verify", "cross_test", "integration"]);
  for (const stage of stages) expect(commandsOf(jobs[stage])).toContain(`bash scripts/${stage}.sh`);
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

test("a release checks its tag first, then waits only for the gate and the Worker's checks", () => {
  const { tag, gate, worker, publish, ...others } = readWorkflow("release").jobs;
  expect([tag.needs, worker.needs, publish.needs]).toEqual([undefined, "tag", ["gate", "worker"]]);
  expect(gate).toEqual({ needs: "tag", uses: "./.github/workflows/gate.yml" });
  expect(others).toEqual({});
  expect(commandsOf(worker)).toEqual([
    "npm run bench -- startup",
    "bash scripts/support/run.sh node scripts/causes/main.ts --check",
  ]);
});

test("a release stops unless its tag is the package's version", () => {
  const { version } = JSON.parse(readFileSync("package.json", "utf8"));
  const [check] = commandsOf(readWorkflow("release").jobs.tag);
  const checkTag = (tag: string) =>
    spawnSync("bash", ["-ec", check], { env: { ...process.env, GITHUB_REF_NAME: tag } }).status;
  expect([`v${version}`, `v${version}-1`, "v0.0.1"].map(checkTag)).toEqual([0, 1, 1]);
});

test("a release stops in a private repository, which can't have provenance", () => {
  const step = readWorkflow("release").jobs.tag.steps.at(-1);
  expect(step.if).toBe("github.event.repository.private");
  const { status, stderr } = spawnSync("bash", ["-ec", step.run], { encoding: "utf8" });
  expect([status, stderr]).toEqual([1, expect.stringContaining("provenance")]);
});

test("the gate is .ci/run --all and the README's commands on Debian", () => {
  const { on, jobs } = readWorkflow("gate");
  expect(on).toHaveProperty("workflow_call");
  expect(Object.values(jobs).map((job) => commandsOf(job).at(-1))).toEqual([
    "bash .ci/run --all",
    'bash scripts/ci/debian.sh "$SCRIPT"',
  ]);
  expect(jobs.debian.strategy.matrix.script).toEqual(["cross_test", "verify"]);
});

test("nightly.yml runs the gate, and each check of npm run nightly as a job with a timeout", () => {
  const { gate, nightly } = readWorkflow("nightly").jobs;
  expect(gate.uses).toBe("./.github/workflows/gate.yml");
  expect(commandsOf(nightly)).toContain('npm run nightly -- "$CHECK"');
  const checks = readShellArray("scripts/ci/nightly.sh", "CHECKS");
  expect(nightly.strategy).toEqual({
    "fail-fast": false,
    matrix: { include: checks.map((check) => ({ check, minutes: expect.any(Number) })) },
  });
});

test("nightly.yml runs cross_test.sh on macOS", () => {
  const { macos } = readWorkflow("nightly").jobs;
  expect(macos["runs-on"]).toMatch(/^macos-/);
  expect(commandsOf(macos)).toContain("bash scripts/cross_test.sh");
});

test("nightly.yml builds the Dockerfile, and runs the curl job against its image", () => {
  const commands = commandsOf(readWorkflow("nightly").jobs.container).join("\n");
  expect(commands).toMatch(
    /docker build .*examples\/Dockerfile.*docker run .*bash post_dumps\.sh/s,
  );
});

test("nightly.yml examines the ports on Windows, with a package from Ubuntu", () => {
  const { pack, windows } = readWorkflow("nightly").jobs;
  expect([pack["runs-on"], windows["runs-on"], windows.needs]).toEqual([
    "ubuntu-latest",
    "windows-latest",
    "pack",
  ]);
  expect(commandsOf(windows).at(-1)).toMatch(/for port in go cpp.*assay exam/s);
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

test("CI treats the C++ compiler's warnings as errors", () => {
  expect(readFileSync(".ci/run", "utf8")).toMatch(/^export STRICT_WARNINGS=ON$/m);
  for (const name of ["ci", "nightly"]) expect(readWorkflow(name).env.STRICT_WARNINGS).toBe("ON");
});
