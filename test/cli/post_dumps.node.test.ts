import { chmodSync, mkdirSync, readFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { load } from "js-yaml";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { filesOf } from "../../scripts/exam/examples.ts";
import { servedFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { type Oracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { orchardDump, orchardFiles, writeOrchard } from "../support/orchard.ts";
import {
  flip,
  mutantProgram,
  program,
  published,
  ROOT,
  run,
  script,
  temporaryFolder,
  write,
} from "./support.ts";

/** The CI job that needs only bash and curl. The main job runs it with the ports of all labs. */

const EXAMPLES = join(ROOT, "conformance/examples");
const JOB = join(EXAMPLES, "post_dumps.sh");
const folder = temporaryFolder();
const scenarios = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
const RIGHT = program(folder, "right", scenarios);
const ALL_OK = "ok  A\nok  B\nok  C\nok  D\nok  E\nok  F\n";

let oracle: Oracle;
beforeAll(async () => {
  const orchard = join(folder, "orchard");
  writeOrchard(orchard, orchardFiles().set("cases.tsv", "--days 90\tspring\n"));
  oracle = await startOracle({ hasPage: false, labs: await servedFolders([orchard]) });
});
afterAll(() => oracle.stop());

/** With -e, as a CI runs a pasted script: the job must still reach every scenario. */
function job(change: Record<string, string> = {}) {
  const env = { ORACLE: oracle.url, LAB: "zab", SUITE: "", PROGRAM: RIGHT, ...change };
  return run("bash", ["-e", JOB], { env });
}

/** Starts a server that is no oracle. Returns its URL. */
async function standIn(answer: RequestListener): Promise<string> {
  const server = createServer(answer);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("docs/ci.md prints the file, as its first recipe", () => {
  const [first] = filesOf(readFileSync(join(ROOT, "docs/ci.md"), "utf8"));
  expect(first).toEqual(["post_dumps.sh", readFileSync(JOB, "utf8")]);
});

test("a correct program passes, with a line for each scenario", async () => {
  expect(await job({ ORACLE: `${oracle.url}/` })).toEqual({ code: 0, stdout: ALL_OK, stderr: "" });
});

test("a wrong dump gets its report, and fails the job even if later ones match", async () => {
  const wrong = program(folder, "wrong", scenarios, (dump, scenario) =>
    scenario === scenarios[0] ? flip(0x1d)(dump, scenario) : dump,
  );
  const { code, stdout } = await job({ PROGRAM: wrong });
  expect(code).toBe(1);
  expect(stdout).toMatch(/^FAILED {2}A\n.*nodes\[0\]\.last_zxid\.counter is 4, expected 5\n/);
  expect(stdout.match(/^ok /gm)).toHaveLength(5);
});

test("a program that reads standard input doesn't eat the suite", async () => {
  const reader = script(folder, "reader.sh", `cat >/dev/null; ${RIGHT} "$@"`);
  expect(await job({ PROGRAM: reader })).toMatchObject({ code: 0, stdout: ALL_OK });
});

test.each([
  ["an exit code after a correct dump", `${RIGHT} "$@"; exit 3`, 3],
  ["a signal after a correct dump", `${RIGHT} "$@"; kill -TERM $$`, 143],
  ["a missing program", "exec ./nowhere", 127],
])("%s is a crash", async (_, body, exitCode) => {
  const { code, stdout } = await job({ PROGRAM: script(temporaryFolder(), "crash.sh", body) });
  expect(code).toBe(1);
  expect(stdout).toBe(ALL_OK.replace(/ok {2}(\w)/g, `CRASHED  $1: exit code ${exitCode}`));
});

test.each([
  ["an unknown lab", { LAB: "zap" }, "zap"],
  ["an unknown suite", { SUITE: "all" }, "catalogue"],
  ["a missing variable", { PROGRAM: "" }, "PROGRAM"],
])("%s fails the job, and is named", async (_, change, word) => {
  const { code, stdout, stderr } = await job(change);
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(word)]);
});

test("the program gets the words that Assay gives it", async () => {
  const url = await standIn((request, response) => {
    if (request.method === "GET") response.end(`'#fff' '$5' * "a b" 'it'\\''s' ''\t1\tabc\tA\n`);
    else request.pipe(response);
  });
  const echo = script(folder, "echo.sh", `printf '<%s>' "$@"`);
  const { stdout } = await job({ ORACLE: url, PROGRAM: echo });
  expect(stdout).toContain("<#fff><$5><*><a b><it's><><--dump>");
});

const ONE_SCENARIO = "--seed 1\t1\tabc\tA\n";

test.each<[string, RequestListener, string]>([
  ["no answer", (request) => request.socket.destroy(), "curl: ("],
  ["an empty suite", (_, response) => response.end(), "no scenarios"],
  ["a login page", (_, response) => response.end("<html>Sign in</html>"), "FAILED"],
  [
    "an oracle that goes away after the suite",
    (request, response) =>
      request.method === "GET" ? response.end(ONE_SCENARIO) : request.socket.destroy(),
    "FAILED  A",
  ],
])("%s fails the job", async (_, answer, words) => {
  const { code, stdout, stderr } = await job({ ORACLE: await standIn(answer), PROGRAM: "true" });
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(words)]);
});

test.each([
  ["differs only where the layout allows it", 12, 0, "ok  spring"],
  ["is wrong", 13, 1, "trees[1].height is 13, expected 12"],
])("a recorded lab: a dump that %s", async (_, height, code, words) => {
  const dump = write(folder, "orchard.bin", orchardDump(8, 40, height));
  const ended = await job({ LAB: "orchard", PROGRAM: script(folder, "port.sh", `cat '${dump}'`) });
  expect(ended).toMatchObject({ code, stdout: expect.stringContaining(words) });
});

test.each(["rust", "go", "cpp"])(
  "%s_curl.yml builds the program and runs the job",
  async (language) => {
    const workflowOf = (name: string) => load(readFileSync(join(EXAMPLES, name), "utf8"));
    const { jobs, permissions } = workflowOf(`${language}_curl.yml`);
    const { run: line, env } = jobs.zab.steps.at(-1);
    const build = jobs.zab.steps.slice(0, -1);
    const withAction = workflowOf(`${language}.yml`).jobs.zab.steps;
    expect(permissions).toEqual({ contents: "read" });
    expect(build).toEqual(withAction.slice(0, build.length));
    expect(env.PROGRAM).toBe(withAction[build.length].with.program);

    const cwd = temporaryFolder();
    for (const path of ["ci", dirname(env.PROGRAM)])
      mkdirSync(join(cwd, path), { recursive: true });
    write(cwd, "ci/post_dumps.sh", readFileSync(JOB));
    chmodSync(
      write(cwd, env.PROGRAM, `#!/bin/sh\nexec ${mutantProgram("zab none")} "$@"\n`),
      0o755,
    );
    const ended = await run("bash", ["-ec", line], { cwd, env: { ...env, ORACLE: oracle.url } });
    expect(ended).toMatchObject({ code: 0, stdout: "ok  K01\nok  K02\nok  K03\nok  K04\n" });
  },
);
