import { chmodSync, mkdirSync, readFileSync } from "node:fs";
import { createServer, type RequestListener, request, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { load } from "js-yaml";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { type Oracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { orchardDump, orchardFiles, writeOrchard } from "../support/orchard.ts";
import { COPY, EXIT_CASES, FILES, ODD_NAME, PATTERNS, writeLab } from "./input_lab.ts";
import {
  flip,
  program,
  published,
  ROOT,
  run,
  runCli,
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
const PASSED = `${ALL_OK}Run SUITE=thorough next: it catches far more bugs.\n6 of 6 passed, 0 failed, 0 not checked\n`;
const ECHO = script(folder, "echo.sh", `printf '<%s>' "$@"`);
const ODD_FLAGS = String.raw`#fff $5 * "a b" 'it'\''s' '' "a\\b" "\"" \c %s é0 :x`;

const COPIER = script(folder, "copy.sh", COPY);
const ORDER = { "ok/order.in": '{"b":1,"a":2}', "ok/order.out": '{"a":2,"b":1}' };
const inputs = writeLab(`${PATTERNS}\nignore: member order`, {
  ...FILES,
  ...ORDER,
  "ok/notes.txt": "private",
});
const invalid = writeLab("rejected: bad/*.in", FILES, "invalid");
const changing = writeLab("input: ok/*.in", FILES, "changing");

let oracle: Oracle;
beforeAll(async () => {
  const orchard = join(folder, "orchard");
  writeOrchard(orchard, orchardFiles().set("cases.tsv", "--days 90\tspring\n"));
  const odd = join(folder, "odd");
  mkdirSync(odd);
  write(odd, "cases.tsv", `--name ${ODD_FLAGS}\tquotes\n`);
  await runCli(["record", "--lab", odd, "--program", ECHO]);
  oracle = await startOracle({
    hasPage: false,
    labs: await serveLabFolders([orchard, odd, inputs, invalid, changing]),
  });
});
afterAll(() => oracle.stop());

/** Runs the job with -e, as CI runs a pasted script; it must still reach every scenario. Sleeps are printed and skipped. */
function job(change: Record<string, string> = {}) {
  const env = { ORACLE: oracle.url, LAB: "zab", SUITE: "", PROGRAM: RIGHT, ...change };
  return run("bash", ["-ec", 'sleep() { echo "sleep $1" >&2; }; . "$0"', JOB], { env });
}

/** Starts a mock server. Returns its URL. */
async function standIn(answer: RequestListener): Promise<string> {
  const server = createServer(answer);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

type Fault = (response: ServerResponse) => unknown;

/** Starts a proxy in front of the oracle. It forwards each request unless `faultOf` returns a fault to inject. */
function gateway(faultOf: (path: string) => Fault | undefined): Promise<string> {
  return standIn((incoming, response) => {
    const { url = "", method, headers } = incoming;
    const fault = faultOf(url);
    if (fault !== undefined) return void fault(response);
    const forwarded = request(oracle.url + url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)),
    );
    incoming.pipe(forwarded);
  });
}

const page =
  (status: number, headers = {}): Fault =>
  (response) =>
    response
      .writeHead(status, { "Content-Type": "text/html", ...headers })
      .end("<html>\n</html>\n");
const hangUp: Fault = (response) => response.destroy();

test("docs/ci.md runs the file, as its first recipe", () => {
  const [, first] = readFileSync(join(ROOT, "docs/ci.md"), "utf8").split("```");
  expect(first).toContain("bash conformance/examples/post_dumps.sh");
});

test("a correct program passes, with a line for each scenario", async () => {
  expect(await job({ ORACLE: `${oracle.url}/` })).toEqual({ code: 0, stdout: PASSED, stderr: "" });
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
  expect(await job({ PROGRAM: reader })).toMatchObject({ code: 0, stdout: PASSED });
});

test.each([
  ["an exit code after a correct dump", `${RIGHT} "$@"; exit 3`, 3],
  ["a signal after a correct dump", `${RIGHT} "$@"; kill -TERM $$`, 143],
  ["a panic in Go", "echo 'goroutine 1 [running]:' >&2; exit 2", 2],
  ["a missing program", "exec ./nowhere", 127],
])("%s is a crash", async (_, body, exitCode) => {
  const { code, stdout } = await job({ PROGRAM: script(temporaryFolder(), "crash.sh", body) });
  expect(code).toBe(1);
  const crashes = ALL_OK.replace(/ok {2}(\w)/g, `CRASHED  $1: exit code ${exitCode}`);
  expect(stdout).toBe(`${crashes}0 of 6 passed, 6 failed, 0 not checked\n`);
});

test.each([
  ["an unknown lab", { LAB: "zap" }, "zap"],
  ["an unknown suite", { SUITE: "all" }, "catalogue"],
  ["a missing variable", { PROGRAM: "" }, "PROGRAM"],
])("%s fails the job, and is named", async (_, change, word) => {
  const { code, stdout, stderr } = await job(change);
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(word)]);
});

test("the program gets the same arguments as when it was recorded", async () => {
  const stdout = "ok  quotes\n1 of 1 passed, 0 failed, 0 not checked\n";
  expect(await job({ LAB: "odd", PROGRAM: ECHO })).toMatchObject({ code: 0, stdout });
});

test("refused flags are named once", async () => {
  const PROGRAM = script(folder, "refuses.sh", "echo usage >&2; exit 2");
  const { code, stdout, stderr } = await job({ LAB: "kv", SUITE: "thorough", PROGRAM });
  expect([code, stderr]).toEqual([1, "usage\n"]);
  expect(stdout.match(/needs .*/g)).toEqual([
    "needs --cut, --cut-from, --cut-until, --replica, --dump.",
  ]);
});

test("the job waits and tries again after 429, 503 and a lost connection", async () => {
  const faults = [page(503), undefined, page(429, { "Retry-After": "60" }), page(503), hangUp];
  const { code, stdout, stderr } = await job({ ORACLE: await gateway(() => faults.shift()) });
  expect([code, stdout]).toEqual([0, PASSED]);
  expect(stderr.match(/(?<=sleep )\d+/g)).toEqual(["1", "60", "2", "4"]);
});

test.each<[string, Fault, number]>([
  ["503", page(503), 4],
  ["302", page(302, { Location: "/login" }), 1],
  ["a login page", page(200), 1],
  ["an empty answer", (response) => response.end(), 1],
])("%s fails the job, and the program isn't blamed", async (_, fault, tries) => {
  const stdout = expect.stringMatching(/^no answer from the oracle for the suite: HTTP .*\n$/);
  expect(await job({ ORACLE: await gateway(() => fault) })).toMatchObject({ code: 1, stdout });

  let requests = 0;
  const later = await job({ ORACLE: await gateway(() => (++requests > 2 ? fault : undefined)) });
  expect([later.code, requests]).toEqual([1, 2 + 3 * tries]);
  expect(later.stdout).toMatch(/UNCHECKED {2}D\n1 of 6 passed, 0 failed, 5 not checked\n$/);
});

test("a suite that is cut off fails the job", async () => {
  const suite = await (await fetch(`${oracle.url}/v1/labs/zab/suites/published?format=job`)).text();
  const cut: Fault = (response) => response.end(suite.slice(0, suite.indexOf("case B") + 12));
  const ORACLE = await gateway((path) => (path.includes("/suites/") ? cut : undefined));
  const stdout = "ok  A\n1 of 6 passed, 0 failed, 5 not checked\n";
  expect(await job({ ORACLE })).toMatchObject({ code: 1, stdout });
});

test("verdicts are reported if every diagnosis is killed", async () => {
  const ORACLE = await gateway((path) => (path.endsWith("format=text") ? page(503) : undefined));
  const PROGRAM = program(folder, "flipped", scenarios, flip(0x1d));
  const { code, stdout } = await job({ ORACLE, PROGRAM });
  expect([code, stdout.match(/^MISMATCH .* at 0x1d/gim)?.length]).toEqual([1, 6]);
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
    expect(env.SUITE).toBe("thorough");
    expect(env.PROGRAM).toBe(withAction[build.length].with.program);

    const cwd = temporaryFolder();
    for (const path of ["ci", dirname(env.PROGRAM)])
      mkdirSync(join(cwd, path), { recursive: true });
    write(cwd, "ci/post_dumps.sh", readFileSync(JOB));
    chmodSync(write(cwd, env.PROGRAM, `#!/bin/sh\nexec ${RIGHT} "$@"\n`), 0o755);
    const ended = await run("bash", ["-ec", line], {
      cwd,
      env: { ...env, SUITE: "published", ORACLE: oracle.url },
    });
    expect(ended).toMatchObject({ code: 0, stdout: PASSED });
  },
);

test.each(["", " {input}"])(
  "a lab's inputs and options reach the job: PROGRAM%s",
  async (place) => {
    expect(await job({ LAB: "suite", PROGRAM: COPIER + place })).toEqual({
      code: 0,
      stdout: `ok  ${Buffer.from(ODD_NAME).toString("latin1")}\nok  ok/empty\nok  ok/order\nok  bad/no\n4 of 4 passed, 0 failed, 0 not checked\n`,
      stderr: "",
    });
  },
);

test("wrong rejections and acceptances fail the job", async () => {
  const { code, stdout } = await job({ LAB: "suite", PROGRAM: "grep -q no" });
  expect([code, stdout.match(/^FAILED/gm)?.length]).toEqual([1, 4]);
});

test.each(EXIT_CASES)("%s is a rejection in the job: %s", async (body, isRejection) => {
  const { code } = await job({ LAB: "invalid", PROGRAM: script(folder, "end.sh", body) });
  expect(code).toBe(isRejection ? 0 : 1);
});

test("a gateway's page isn't taken for an input", async () => {
  const ORACLE = await gateway((path) => (path.includes("lab-files") ? page(200) : undefined));
  expect((await job({ ORACLE, LAB: "invalid", PROGRAM: "false" })).stdout).toContain(
    "UNCHECKED  bad/no",
  );
});

test("a job that knows only flags gets no case of a lab with inputs, and no empty suite", async () => {
  const url = `${oracle.url}/v1/labs/suite/suites/published?format=`;
  expect((await fetch(`${url}text`)).ok).toBe(false);
  expect(await (await fetch(`${url}job`)).text()).toMatch(/^total 4\n((accept|reject) .*\n){4}$/);
});

test("exam fetches inputs from an oracle, which keeps other files private", async () => {
  const exam = await runCli(["exam", "--endpoint", oracle.url, "--lab=suite", "--program", COPIER]);
  expect([exam.code, exam.stdout]).toEqual([0, expect.stringContaining("4 passed")]);
  for (const path of ["ok/notes.txt", "bad/../ok/notes.txt"]) {
    expect((await fetch(`${oracle.url}/v1/lab-files?lab=suite&path=${path}`)).status).toBe(404);
  }
});

test("the job reports what changed in a served folder", async () => {
  await runCli(["record", "--lab", changing, "--program", "cat"]);
  const again = () => job({ LAB: "changing", PROGRAM: "cat" });
  expect((await again()).code).toBe(0);
  write(changing, "ok/empty.in", "full");
  expect((await again()).stdout).toContain("ok/empty.in: the input changed");
  write(changing, "lab.yaml", "assay: 1\ninput: none/*");
  expect((await again()).stdout).toContain("finds no file");
});
