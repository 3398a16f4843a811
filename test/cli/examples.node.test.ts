import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { load } from "js-yaml";
import { describe, expect, test } from "vitest";
import { testRows } from "../support/deep.ts";
import { STRICT_NPM, serveFile, writePackage } from "./packaged/fake_package.ts";
import {
  COMPILE_CACHE_ENV,
  type Damage,
  expectEnded,
  flip,
  program,
  published,
  ROOT,
  run,
  runCli,
  temporaryFolder,
  waitForPid,
  write,
} from "./support.ts";

/** Runs the CI examples in a repository that has the files they refer to. */

const EXAMPLES = join(ROOT, "conformance/examples");
const textOf = (name: string): string => readFileSync(join(EXAMPLES, name), "utf8");
const everyPublished = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
/** Replaces `auto` with `published`, because these programs know only the published scenarios. */
const QUICK = ["auto", "published"] as const;

/** Creates a repository with a package and a program at the given paths. */
function repository(paths: { package: string; program: string }, damage?: Damage): string {
  const folder = temporaryFolder();
  for (const path of Object.values(paths)) {
    mkdirSync(join(folder, dirname(path)), { recursive: true });
  }
  writePackage(join(folder, paths.package));
  const command = program(folder, "it", everyPublished, damage);
  chmodSync(write(folder, paths.program, `#!/bin/sh\nexec ${command} "$@"\n`), 0o755);
  return folder;
}

// Tested elsewhere: depot and the clients by scripts/examples/, post_dumps.sh and its workflows by
// post_dumps.node.test.ts, three_ports.yml and oracle.test.mjs in packaged/.
// integers is tested by lab_folder/integers_example.node.test.ts.
// nightly.yml builds the Dockerfile. docs/reference/layouts.md links to sketch.ksy.
test("every example is tested", () => {
  expect(readdirSync(EXAMPLES).toSorted()).toEqual(
    [
      "Dockerfile",
      "clients",
      "cpp.yml",
      "cpp_curl.yml",
      "depot",
      "exam.sh",
      "gitlab.yml",
      "go.yml",
      "go_curl.yml",
      "integers",
      "life",
      "oracle.test.mjs",
      "post_dumps.sh",
      "rust.yml",
      "rust_curl.yml",
      "settings",
      "sketch.ksy",
      "three_ports.yml",
    ].toSorted(),
  );
});

describe.each(["rust.yml", "go.yml", "cpp.yml"])("%s", (name) => {
  const workflow = load(textOf(name));
  const { inputs } = load(readFileSync(join(ROOT, "action.yml"), "utf8"));
  const { steps } = workflow.jobs.zab;

  test("runs on push and pull_request, with read-only permissions and no expressions in run steps", () => {
    expect(workflow.on).toEqual(["push", "pull_request"]);
    expect(workflow.permissions).toEqual({ contents: "read" });
    for (const { run: line = "" } of steps) expect(line).not.toContain("${{");
  });

  test("gives the action the inputs that it needs and no others, even with its optional lines uncommented", () => {
    // The action's own test uses the same package path.
    const whole = load(textOf(name).replace(/^( +)# (?=[a-z-]+: )/gm, "$1"));
    for (const { steps: some } of [workflow.jobs.zab, whole.jobs.zab]) {
      const [{ with: given }, ...others] = some.filter(
        ({ uses }: { uses?: string }) => uses === "OWNER/assay@COMMIT",
      );
      expect(others).toEqual([]);
      expect(Object.keys(inputs)).toEqual(expect.arrayContaining(Object.keys(given)));
      expect(given).toMatchObject({
        lab: "zab",
        suite: "auto",
        program: expect.stringMatching(/^\.\/.*zabctl$/),
      });
      if (some !== steps) expect(given.package).toBe("./ci/assay.tgz");
    }
  });
});

test("gitlab.yml exits with the exam's code, and writes the files that it names", {
  tags: "deep",
}, async () => {
  const { script, variables, artifacts } = load(textOf("gitlab.yml")).conformance;
  const paths = { package: variables.ASSAY, program: variables.PROGRAM };
  const folder = repository(paths, flip(0x1d));
  const env = {
    ...COMPILE_CACHE_ENV,
    ...STRICT_NPM,
    ...variables,
    CI_BUILDS_DIR: temporaryFolder(),
  };
  const [build, ...others] = script as string[];
  expect(build).toMatch(/^cmake /);
  const ended = await run("bash", ["-ec", others.join("\n").replace(...QUICK)], {
    cwd: folder,
    env,
  });
  expect(ended).toMatchObject({ code: 1 });
  for (const file of [...artifacts.paths, artifacts.reports.junit]) {
    expect(existsSync(join(folder, file))).toBe(true);
  }
});

test("gitlab.yml has a package path that npm recognises as a file", () => {
  expect(load(textOf("gitlab.yml")).conformance.variables.ASSAY).toBe("./ci/assay.tgz");
});

test("gitlab.yml ends the exam before the job's timeout", () => {
  const { script, timeout } = load(textOf("gitlab.yml")).conformance;
  const [, minutes] = /^timeout (\d+)m .* exam /.exec(script.at(-1));
  expect(Number(minutes)).toBeLessThan(Number.parseInt(timeout, 10));
});

describe.concurrent("exam.sh", () => {
  const script = join(EXAMPLES, "exam.sh");
  const [, printed = "", file = "", name = ""] =
    /^# {3}(ASSAY=(\S+) LAB=zab SUITE=auto PROGRAM=(\S+) sh exam\.sh)$/m.exec(textOf("exam.sh")) ??
    [];

  testRows<[string, (folder: string) => Promise<string> | string, Damage | undefined, number]>(1, [
    ["unchanged", () => file, undefined, 0],
    ["with a path that looks like a repository's name", () => "ci/assay.tgz", flip(0x1d), 1],
    ["with a URL", (folder) => serveFile(readFileSync(join(folder, file))), undefined, 0],
  ])("works %s", async (_, packageOf, damage, code) => {
    const folder = repository({ package: file, program: name }, damage);
    write(folder, "exam.sh", textOf("exam.sh"));
    const line = printed.replace(file, await packageOf(folder)).replace(...QUICK);
    const ended = await run("sh", ["-c", line], {
      cwd: folder,
      env: { ...COMPILE_CACHE_ENV, ...STRICT_NPM },
    });
    expect(ended).toMatchObject({ code, stdout: expect.stringMatching(/^\d passed, \d failed/m) });
    expect(readFileSync(join(folder, "assay.xml"), "utf8")).toMatch(/^<\?xml /);
  });

  test.each([
    ["uses npm's own cache, and runs the command itself", "cache", "755", /^own direct$/m],
    ["uses a private cache if npm's can't be written", "file/cache", "755", /^private direct$/m],
    ["starts a command that isn't executable with node", "cache", "644", /^own node$/m],
  ])("%s", async (_, cacheFolder, mode, printed) => {
    const cwd = temporaryFolder();
    const cache = join(cwd, cacheFolder);
    write(cwd, "file", "");
    // Both sh and Node can run this command.
    write(cwd, "command", '#!/bin/sh\n":" //; echo direct; exit\nconsole.log("node");\n');
    const npm = `#!/bin/sh
      [ "$1" = config ] && exec echo "$npm_config_cache"
      case "$*" in *--cache=*) echo private ;; *) echo own ;; esac >used
      while [ "$1" != --prefix ]; do shift; done
      mkdir -p "$2/node_modules/.bin" && install -m ${mode} command "$2/node_modules/.bin/assay"`;
    chmodSync(write(cwd, "npm", npm), 0o755);
    const settings = { ASSAY: "./a.tgz", LAB: "zab", PROGRAM: "true", npm_config_cache: cache };
    const env = { ...settings, PATH: `${cwd}:${process.env.PATH}` };
    const { stdout } = await run("sh", [script], { cwd, env });
    expect(`${readFileSync(join(cwd, "used"), "utf8").trim()} ${stdout}`).toMatch(printed);
  });

  test("ignores white space around its variables, and passes them all on", {
    tags: "deep",
  }, async () => {
    const cwd = repository({ package: file, program: name });
    const settings = { ASSAY: ` ${file}\n`, LAB: "zab\r\n", SUITE: "published\n", TIMEOUT: "1\n" };
    const env = { ...COMPILE_CACHE_ENV, ...STRICT_NPM, ...settings };
    const lists = { PROGRAM: "true", REQUIRE: "dump\ndigests\n", WITHOUT: "outage\ndigests\n" };
    const [conflict, slow, jobs] = await Promise.all(
      [lists, { PROGRAM: "sleep 600; true\n" }, { PROGRAM: "true", ASSAY_JOBS: "none\n" }].map(
        (more) => run("sh", [script], { cwd, env: { ...env, ...more } }),
      ),
    );
    expect(conflict.stderr).toContain("can't both require digests and leave it out");
    expect(slow.stdout).toContain("didn't finish within 1 s");
    expect(jobs.stderr).toMatch(/--jobs.*none/);
  });

  testRows<[string, NodeJS.Signals, string]>(2, [
    ["sh", "SIGTERM", "script"],
    ["bash --posix", "SIGINT", "group"],
    ["sh", "SIGINT", "script"],
    ["sh", "SIGTERM", "group"],
    ["bash --posix", "SIGTERM", "script"],
    ["bash --posix", "SIGTERM", "group"],
  ])("under %s, writes its report after %s to the %s", async (shell, signal, target) => {
    const cwd = repository({ package: file, program: name });
    write(cwd, "hangs.sh", "echo $$ >pid; exec sleep 600");
    const TMPDIR = temporaryFolder();
    const given = { ASSAY: file, LAB: "zab", PROGRAM: "sh hangs.sh", TMPDIR };
    const env = { ...process.env, ...COMPILE_CACHE_ENV, ...STRICT_NPM, ...given };
    const [command, ...flags] = shell.split(" ");
    const job = spawn(command, [...flags, script], { cwd, env, detached: true, stdio: "ignore" });
    const pid = await waitForPid(join(cwd, "pid"));
    process.kill(target === "group" ? -job.pid : job.pid, signal);
    expect(await once(job, "exit")).toEqual([null, signal]);
    expect(readFileSync(join(cwd, "assay.xml"), "utf8")).toContain("</testsuites>");
    expect(readdirSync(TMPDIR).filter((entry) => entry.startsWith("tmp."))).toEqual([]);
    await expectEnded(pid);
  });

  testRows<[string, object, string]>(1, [
    ["a missing variable", { LAB: "" }, "LAB is missing"],
    ["a missing tarball", { ASSAY: "ci/nowhere.tgz" }, "nowhere.tgz"],
  ])("exits with 2 for %s, and leaves no old report", async (_, change, words) => {
    const env = { ...STRICT_NPM, ASSAY: "./a.tgz", LAB: "zab", PROGRAM: "true", ...change };
    const cwd = temporaryFolder();
    write(cwd, "assay.xml", '<testsuites name="Assay" tests="1">');
    const ended = await run("sh", [script], { cwd, env });
    expect(readdirSync(cwd)).toEqual([]);
    expect(ended).toMatchObject({ code: 2, stdout: "" });
    expect(ended.stderr).toContain(words);
  });
});

test("life: the reference gives the recorded dumps", async () => {
  const lab = join(EXAMPLES, "life");
  const reference = `node ${join(lab, "life.mjs")}`;
  const { code, stdout } = await runCli(["exam", "--lab", lab, "--program", reference]);
  expect(code).toBe(0);
  expect(stdout).toMatch(/\n3 passed, 0 failed, 0 in trouble\n$/);
});
