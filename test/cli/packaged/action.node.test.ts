import { createHash } from "node:crypto";
import {
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
} from "node:fs";
import { join } from "node:path";
import { load } from "js-yaml";
import { describe, expect, test } from "vitest";
import { buildBroken } from "../../../scripts/exam/broken_ports.ts";
import { PORTS } from "../../../scripts/exam/ports.ts";
import { examSchema, programsExamSchema } from "../../../src/exam/exam.ts";
import { findLab } from "../../../src/labs/index.ts";
import { testRows } from "../../support/deep.ts";
import { orchardFolder, orchardProgram } from "../lab_folder/orchard_program.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  expectEnded,
  flip,
  MISSING_PATH,
  program,
  published,
  ROOT,
  run,
  runCli,
  script,
  spawnCli,
  temporaryFolder,
  waitForPid,
  write,
} from "../support.ts";
import { STRICT_NPM, serveFile, writePackage } from "./fake_package.ts";

interface Step {
  readonly uses?: string;
  readonly run?: string;
  readonly shell?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly with?: Readonly<Record<string, string>>;
}
interface Action {
  readonly inputs: Readonly<
    Record<string, { description: string; required?: boolean; default?: string }>
  >;
  readonly outputs: Readonly<Record<string, { description: string; value: string }>>;
  readonly runs: { readonly using: string; readonly steps: readonly Step[] };
}

const action: Action = load(readFileSync(join(ROOT, "action.yml"), "utf8"));
/** The summary annotations: `ANSWER` after a failure, `CONCLUSION` after a pass. */
const ANSWER = /^::notice title=Assay%3A the answer::1 of 1 case /;
const CONCLUSION = /^::notice title=Assay%3A conclusion::/;
const SCRIPT = readFileSync(join(ROOT, "scripts/action.sh"), "utf8");
const variable = (input: string): string => `ASSAY_${input.toUpperCase().replaceAll("-", "_")}`;

describe("action.yml", () => {
  const [step] = action.runs.steps as [Step];

  test("passes every input in the environment, and nothing else", () => {
    const inputs = Object.keys(action.inputs);
    expect(step.env).toEqual(
      Object.fromEntries(inputs.map((input) => [variable(input), `\${{ inputs.${input} }}`])),
    );
    for (const input of inputs) expect(SCRIPT).toContain(`\${${variable(input)}`);
  });

  test("has no expressions in its script, because an input could inject code", () => {
    expect(action.runs.using).toBe("composite");
    expect(action.runs.steps).toHaveLength(1);
    expect(step).toMatchObject({
      shell: "bash",
      run: 'exec bash "$GITHUB_ACTION_PATH/scripts/action.sh"',
    });
    expect(SCRIPT).not.toContain("${{");
  });

  test("describes all inputs; the optional ones have defaults", () => {
    for (const [name, { description, required, default: fallback }] of Object.entries(
      action.inputs,
    )) {
      expect(description).toMatch(/\w/);
      expect([name, fallback === undefined]).toEqual([name, required === true]);
    }
  });

  test("has only outputs that the script writes", () => {
    for (const [name, { value }] of Object.entries(action.outputs)) {
      expect(value).toBe(`\${{ steps.exam.outputs.${name} }}`);
      expect(SCRIPT).toContain(`echo "${name}=`);
    }
  });
});

/**
 * A release writes both its version and its tarball's hash into action.yml. Otherwise both are
 * absent.
 */
test("the action installs the package of its own version by its hash, or runs the checkout", () => {
  const { package: spec, integrity } = action.inputs;
  const { version } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  if (spec?.default === "") expect(integrity?.default).toBe("");
  else {
    expect(spec?.default?.replace(/^@[a-z0-9-]+/, "@OWNER")).toBe(`@OWNER/assay@${version}`);
    expect(integrity?.default).toMatch(/^sha512-[A-Za-z0-9+/]{86}==$/);
  }
});

describe.concurrent("scripts/action.sh", () => {
  const folder = temporaryFolder();
  const PUBLISHED = ["A", "B", "D"].map((id) => published(id));
  const RIGHT = program(folder, "right", PUBLISHED);
  const WRONG = program(folder, "wrong", PUBLISHED, flip(0x1d));

  /**
   * Runs the script in a folder that has an installed `assay`, and returns everything that it
   * wrote.
   */
  async function act(inputs: Readonly<Record<string, string>>, launcher?: string) {
    const root = temporaryFolder();
    for (const name of ["bin", "scripts", "temp", "work"]) mkdirSync(join(root, name));
    copyFileSync(join(ROOT, "scripts/action.sh"), join(root, "scripts/action.sh"));
    // Answer the script's initial --version call without starting Node.
    const assay = `#!/bin/sh\n[ "$*" = --version ] || exec ${BIN_COMMAND} "$@"\n`;
    chmodSync(write(root, "bin/assay", launcher ?? assay), 0o755);
    const output = write(root, "output", "");
    const summary = write(root, "summary", "before\n");
    const given = {
      lab: "zab",
      scenario: "D",
      "working-directory": join(root, "work"),
      ...inputs,
    };
    const env = {
      GITHUB_ACTION_PATH: root,
      GITHUB_OUTPUT: output,
      GITHUB_STEP_SUMMARY: summary,
      RUNNER_TEMP: join(root, "temp"),
      ...COMPILE_CACHE_ENV,
      ...STRICT_NPM,
      ...Object.fromEntries(Object.entries(given).map(([name, value]) => [variable(name), value])),
    };
    const step = `export STEP_PID=$$\n${action.runs.steps[0]?.run}`;
    const ended = await run("bash", ["-ec", step], { env, cwd: folder });
    const lines = readFileSync(output, "utf8").trimEnd().split("\n");
    const outputs: Record<string, string> = Object.fromEntries(
      lines.map((line) => line.split(/=(.*)/s)),
    );
    // GitHub ignores workflow commands between the stop-commands markers.
    const [before = "", stopped = "", after = ""] = ended.stdout.split(
      /^::(?:stop-commands::)?[0-9a-f]{32}(?:::)?\n/m,
    );
    const commands = `${before}${after}`.split("\n").filter((line) => line.startsWith("::"));
    return {
      ...ended,
      outputs,
      summary: readFileSync(summary, "utf8"),
      log: stopped,
      commands,
      root,
    };
  }

  test("accepts every input as a YAML block, with comments among the programs", {
    tags: "deep",
  }, async () => {
    const blocks = {
      lab: "zab",
      suite: "published",
      scenario: " D",
      skip: "A\nB",
      programs: `# Ports\n${RIGHT}  # Rust\r\n  # ${RIGHT}\n${WRONG} # Go`,
      program: "",
      names: "rust\ngo",
      cross: "true",
      invariants: "false",
      require: "hash\ndump",
      without: "digests,\nevents",
      timeout: "60",
      jobs: "1",
      "known-failing": "",
      package: "",
      endpoint: "",
      "working-directory": folder,
    };
    const inputs = Object.entries(blocks).map(([name, value]) => [name, `${value}\n`]);
    const { code, log } = await act(Object.fromEntries(inputs));
    expect([code, log]).toEqual([1, expect.stringMatching(/rust.*go/)]);
  });

  test("passes on the number of jobs", async () => {
    const { code, log } = await act({ program: RIGHT, scenario: "D", jobs: "none" });
    expect([code, log]).toEqual([2, expect.stringMatching(/--jobs.*none/)]);
  });

  testRows<[string, string, number, string, string, RegExp[]]>(1, [
    ["right", RIGHT, 0, "match", "1 passed, 0 failed, 0 in trouble", [CONCLUSION]],
    [
      "wrong",
      WRONG,
      1,
      "divergence",
      "0 passed, 1 failed, 0 in trouble",
      [/^::error title=zab\/D%3A failed::mismatch at 0x1d/, ANSWER],
    ],
    [
      "missing",
      `${MISSING_PATH}/zabctl`,
      2,
      "trouble",
      "0 passed, 0 failed, 1 in trouble",
      [/^::error title=zab\/D%3A trouble%3A not-started::/, ANSWER],
    ],
  ])("reports a program that is %s", async (_, command, code, outcome, totals, errors) => {
    // `programs` with a single line must behave like `program`.
    const given = command === RIGHT ? { programs: `\n${RIGHT}\n` } : { program: command };
    const acted = await act({ ...given, scenario: "D" });
    expect(acted).toMatchObject({ code, outputs: { outcome, "exit-code": String(code) } });
    expect(acted.log).toContain("zab/D");
    expect(acted.log.trimEnd().endsWith(totals)).toBe(true);
    expect(acted.commands).toEqual([
      ...errors.map((command) => expect.stringMatching(command)),
      `::notice title=Assay::${totals}`,
    ]);
    expect(acted.summary).toMatch(/^before\n## Assay: /);
    expect(acted.summary).toContain(totals);
    const [junit, sarif, json] = ["junit", "sarif", "json"].map((name) => {
      expect(acted.outputs[name]?.startsWith(acted.root)).toBe(true);
      return acted.outputs[name] as string;
    }) as [string, string, string];
    expect(readFileSync(junit, "utf8")).toMatch(/^<\?xml /);
    expect(JSON.parse(readFileSync(sarif, "utf8"))).toMatchObject({ version: "2.1.0" });
    expect(examSchema.parse(JSON.parse(readFileSync(json, "utf8"))).cases).toHaveLength(1);
  });

  testRows(1, [
    ["one program", [WRONG], false],
    ["several programs", [RIGHT, WRONG], false],
    ["a cross exam", [RIGHT, WRONG], true],
  ])("doesn't suggest --details, which it has no input for: %s", async (_, programs, cross) => {
    const flags = programs.map((command) => `--program=${command}`);
    if (cross) flags.push("--cross");
    const direct = await spawnCli(["exam", "--lab=zab", "--scenario=D", ...flags]);
    expect(direct.stdout).toContain("--details");
    const acted = await act({ programs: programs.join("\n"), cross: String(cross) });
    expect(acted.code).toBe(1);
    expect(acted.stdout + acted.summary).not.toContain("--details");
  });

  test("writes every format from one run, with the folder and list of known failures of the inputs", {
    tags: "deep",
  }, async () => {
    const list = write(folder, "known", "zab/D\n");
    const counting = script(
      folder,
      "counting.sh",
      `case "$*" in *"--rounds 200 --proposals 5"*) echo >> runs ;; esac; exec ${WRONG} "$@"`,
    );
    const acted = await act({ program: counting, scenario: "D", "known-failing": list });
    expect(acted).toMatchObject({ code: 0, outputs: { outcome: "match" } });
    expect(acted.log).toContain("1 known failing");
    // The run count doesn't depend on the formats: one for each of the four outputs, and two for a
    // custom event log. A known failure isn't checked for uninitialised memory.
    expect(readFileSync(join(acted.root, "work/runs"), "utf8")).toBe("\n".repeat(6));
  });

  test("leaves out the scenarios in `skip`", async () => {
    const acted = await act({ program: RIGHT, scenario: "*", skip: "A,B,C,E\nF" });
    expect(acted.log).toContain("1 passed, 0 failed, 0 in trouble");
  });

  test("compares several programs, given one per line", { tags: "deep" }, async () => {
    const programs = `${RIGHT}\r\n\n  ${WRONG}  \n`;
    const acted = await act({ programs, names: "rust,go" });
    expect(acted).toMatchObject({ code: 1, outputs: { outcome: "divergence" } });
    expect(acted.log).toMatch(/^case +rust +go\nzab\/D +passed +failed, byte 29$/m);
    expect(acted.commands[0]).toMatch(/^::error title=go%3Azab\/D%3A failed::/);
    expect(acted.summary).toContain("## Assay: go did not pass");
    const { programs: examined } = programsExamSchema.parse(
      JSON.parse(readFileSync(acted.outputs["json"] as string, "utf8")),
    );
    expect(examined.map(({ name }) => name)).toEqual(["rust", "go"]);
  });

  test("the steps of three_ports.yml pass ports that share a rule, and name one that doesn't", {
    tags: "deep",
  }, async () => {
    const { env, steps } = load(
      readFileSync(join(ROOT, "conformance/examples/three_ports.yml"), "utf8"),
    ).jobs.zab;
    const [hashes, agreement] = steps.filter(({ uses }) => uses === "OWNER/assay@COMMIT");
    expect([hashes.with.suite, hashes.if]).toEqual(["published", undefined]);
    expect(agreement.if).toContain(`!cancelled() && steps.${hashes.id}.outcome != 'skipped'`);
    const work = temporaryFolder();
    const paths = env.PORTS.trim()
      .split("\n")
      .map((path: string) => join(work, path));
    const install = async (ticks: number, targets: string[]) => {
      const edit = {
        file: "internal/zab/node.go",
        from: "Interval  = 50",
        to: `Interval = ${ticks}`,
      };
      const built = await buildBroken(
        PORTS.find(({ name }) => name === "go"),
        findLab("zab"),
        temporaryFolder(),
        edit,
      );
      for (const target of targets) cpSync(built, target);
    };
    const runStep = (step) =>
      act({ ...step.with, programs: env.PORTS, scenario: "", "working-directory": work });
    await install(40, paths);
    expect([(await runStep(agreement)).code, (await runStep(hashes)).code]).toEqual([0, 0]);
    await install(30, paths.slice(2));
    expect(await runStep(agreement)).toMatchObject({
      code: 1,
      summary: expect.stringMatching(/After tick \d+, cpp differs/),
    });
  });

  test("compares programs with each other", { tags: "deep" }, async () => {
    const acted = await act({
      programs: `${RIGHT}\nenv ${RIGHT}`,
      names: "rust,go",
      cross: "true",
      invariants: "true",
    });
    expect(acted).toMatchObject({ code: 0, outputs: { outcome: "match" } });
    expect(acted.summary).toContain("rust and go agree");
  });

  test("fails programs that share a violation", async () => {
    const inputs = { programs: `${WRONG}\nenv ${WRONG}`, scenario: "A", cross: "true" };
    expect(await act(inputs)).toMatchObject({ code: 1 });
  });

  test("examines programs that only write dumps, on a lab in the repository", {
    tags: "deep",
  }, async () => {
    const work = temporaryFolder();
    const reference = orchardProgram(work, "rust");
    orchardProgram(work, "go", "[ $day -lt 90 ] || height=$((height + 1))");
    const lab = orchardFolder(work);
    expect(await runCli(["record", "--lab", lab, "--program", reference])).toMatchObject({
      code: 0,
    });
    const inputs = { lab: "./orchard", scenario: "", "working-directory": work };
    const acted = await act({ ...inputs, programs: "sh rust.sh\nsh go.sh" });
    expect(acted).toMatchObject({ code: 1, outputs: { outcome: "divergence" } });
    expect(acted.log).toMatch(/^orchard\/summer +passed +failed, byte 6$/m);
    expect(acted.commands[0]).toMatch(/^::error title=go%3Aorchard\/summer%3A failed::/);
  });

  test("refuses to run without a program", { tags: "deep" }, async () => {
    const acted = await act({ programs: " \n" });
    expect(acted).toMatchObject({ code: 2, outputs: { outcome: "trouble" } });
    expect(acted.log).toContain("missing --program");
  });

  test("the step in docs/ci.md works as printed: it installs the package and runs it", {
    tags: "deep",
  }, async () => {
    const page = readFileSync(join(ROOT, "docs/ci.md"), "utf8");
    const [, printed = ""] = /^```yaml\n(- uses: .*?)^```$/ms.exec(page) ?? [];
    const [{ with: inputs }] = load(printed);
    const work = temporaryFolder();
    mkdirSync(join(work, "ci"));
    writePackage(join(work, inputs.package));
    chmodSync(write(work, inputs.program, `#!/bin/sh\nexec ${WRONG} "$@"\n`), 0o755);
    write(work, inputs["known-failing"], "zab/D\n");
    const hash = createHash("sha512").update(readFileSync(join(work, inputs.package)));
    const integrity = `sha512-${hash.digest("base64")}`;
    const acted = await act({ ...inputs, integrity, "working-directory": work });
    expect(acted).toMatchObject({ code: 0, outputs: { outcome: "match" } });
    const installed = join(acted.outputs["json"] as string, "../package/node_modules/assay");
    expect(existsSync(installed)).toBe(true);
  });

  testRows(1, ["file", "URL"])("refuses a package with another hash: a %s", async (from) => {
    const file = join(temporaryFolder(), "assay.tgz");
    writePackage(file);
    const content = readFileSync(file);
    const hash = createHash("sha512").update(content).digest("base64");
    const integrity = `sha512-${"A".repeat(86)}==`;
    const inputs = { program: RIGHT, package: from === "URL" ? await serveFile(content) : file };
    const acted = await act({ ...inputs, integrity });
    expect(acted).toMatchObject({ code: 2, log: "" });
    expect(acted.stderr).toContain(`the package's hash (sha512-${hash}) doesn't match`);
  });

  const HOSTILE = "\"; touch pwned; $(touch pwned) `touch pwned` ' --help\n::error::x\nname=value";
  testRows(1, ["lab", "scenario", "known-failing", "endpoint", "names"])(
    "refuses a hostile value of %s, and neither runs nor obeys it",
    async (input) => {
      const acted = await act({ program: RIGHT, scenario: "D", [input]: HOSTILE });
      expect(acted).toMatchObject({ code: 2, outputs: { outcome: "trouble", "exit-code": "2" } });
      expect(Object.keys(acted.outputs)).toEqual(["outcome", "exit-code"]);
      expect(acted.log).toMatch(/^assay exam: /m);
      expect(acted.commands).toEqual([
        "::error title=Assay::The exam couldn't run. See this step's log.",
      ]);
      expect(acted.summary).toBe("before\n");
      for (const where of [folder, acted.root, join(acted.root, "work")]) {
        expect(existsSync(join(where, "pwned"))).toBe(false);
      }
    },
  );

  test.each(["assay", "assay@1.2.3"])("refuses %s, which isn't ours on npm", async (name) => {
    const { code, stderr } = await act({ program: RIGHT, package: name });
    expect(code).toBe(2);
    expect(stderr).toContain("the npm package 'assay' is not this project");
  });

  test("does not run a hostile value of package", async () => {
    const { code, root } = await act({ program: RIGHT, package: HOSTILE });
    expect(code).toBe(2);
    expect(readdirSync(join(root, "work"))).toEqual([]);
  });

  test("stops GitHub from running commands that a program prints", async () => {
    const command = script(
      folder,
      "evil.sh",
      "echo ::error::x >&2; echo ::set-output name=a::b; exit 1",
    );
    const { code, commands } = await act({ program: command, scenario: "D" });
    expect(code).toBe(2);
    expect(commands).toEqual([
      expect.stringMatching(/^::error title=zab\/D%3A trouble%3A crashed::/),
      expect.stringMatching(/^::notice title=Assay%3A the answer::1 of 1 case in trouble/),
      "::notice title=Assay::0 passed, 0 failed, 1 in trouble",
    ]);
  });

  test.each(["-INT $STEP_PID", "-TERM -$STEP_PID"])(
    "after kill %s, ends the program and publishes the cases that have finished",
    async (signal) => {
      const hangs = `case "$*" in *"--rounds 200 --proposals 5"*) ;; *) exec ${RIGHT} "$@" ;; esac
        echo $$ >pid; kill ${signal}; exec sleep 600`;
      const command = script(temporaryFolder(), "hangs.sh", hangs);
      const acted = await act({ program: command, scenario: "" });
      expect(acted).toMatchObject({ code: 2, outputs: { outcome: "trouble", "exit-code": "2" } });
      expect(acted.summary).toContain("not run");
      expect(acted.commands).toContainEqual(expect.stringContaining("not run"));
      expect(readFileSync(acted.outputs["junit"] as string, "utf8")).toContain("<testsuite");
      await expectEnded(await waitForPid(join(acted.root, "work/pid")));
    },
  );

  test("a step that is cancelled during the build ends it, and doesn't pass", async () => {
    const build = "sleep 600 & echo $! >pid; trap 'exit 0' TERM; kill -INT $STEP_PID; wait";
    const acted = await act({ program: RIGHT }, `#!/bin/sh\n${build}\n`);
    expect(acted).toMatchObject({ code: 2, outputs: { outcome: "trouble" }, log: "" });
    await expectEnded(await waitForPid(join(acted.root, "work/pid")));
  });

  test.each([
    ["a missing folder", { "working-directory": MISSING_PATH }, undefined],
    ["a missing package", { package: "./missing.tgz" }, undefined],
    ["an invalid input", { cross: "yes" }, undefined],
    ["a failed installation", {}, "#!/bin/sh\nexit 1\n"],
  ])("sets its outputs and writes one annotation after %s", async (_, inputs, launcher) => {
    const { code, outputs, commands } = await act({ program: RIGHT, ...inputs }, launcher);
    expect({ code, outputs, commands }).toEqual({
      code: 2,
      outputs: { outcome: "trouble", "exit-code": "2" },
      commands: [expect.stringMatching(/^::error title=Assay::/)],
    });
  });
});
