import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deployedSettings } from "../../../scripts/support/deployment.ts";
import { serveLabFolders } from "../../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../../src/cli/oracles/local_oracle.ts";
import { BIN, ROOT, run, temporaryFolder, waitForPid, write } from "../support.ts";

/** Programs that exit before their children do, on the command line and in the curl job. */

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const labs = temporaryFolder();
let oracle: MiniflareOracle;

beforeAll(async () => {
  for (const [name, expected] of Object.entries({ ab: "ab", silent: "" })) {
    mkdirSync(join(labs, name));
    write(labs, `${name}/lab.yaml`, "assay: 1\ninput: '*.in'\nexpected: '*.out'\n");
    write(labs, `${name}/one.in`, "x");
    write(labs, `${name}/one.out`, expected);
  }
  const served = await serveLabFolders([join(labs, "ab"), join(labs, "silent")]);
  oracle = await startOracle({ ...deployedSettings(), labs: served });
});
afterAll(() => oracle.stop());

/** `work` is busy for 0.8 s. `stall` stops its caller, once the program has exited. */
const FUNCTIONS = `
work() {
  local end=$((\${EPOCHREALTIME/[.,]/} + 800000))
  while ((\${EPOCHREALTIME/[.,]/} < end)); do :; done
}
stall() {
  local self=$BASHPID
  while kill -0 $$ 2>/dev/null; do :; done
  (sleep 1.5; kill -CONT $self) >/dev/null 2>&1 &
  kill -STOP $self
}`;

/** Its main thread sleeps while another thread works. */
const THREADED = `'${process.execPath}' -e 'new worker_threads.Worker(process.argv[1], { eval: true })' \\
  'const end = Date.now() + 1500; while (Date.now() < end); require("fs").writeSync(1, "b")'`;

function commandsFor(body: string, lab = "ab", timeout = "600") {
  const program = `bash ${write(temporaryFolder(), "p.sh", `${FUNCTIONS}\n${body}\n`)}`;
  const exam = ["exam", "--lab", join(labs, lab), "--program", program, "--timeout", timeout];
  const env = { ORACLE: oracle.url, LAB: lab, PROGRAM: program, TIMEOUT: timeout };
  return { exam: [process.execPath, [BIN, ...exam]], job: ["bash", [JOB], { env }] };
}

async function expectLogs(commands, ...patterns) {
  const results = await Promise.all(Object.values(commands).map((words) => run(...words)));
  for (const { stdout } of results) for (const pattern of patterns) expect(stdout).toMatch(pattern);
}

const PASSED = /\n1 passed, 0 failed, 0 in trouble\n$/;
const IN_TROUBLE = /\n0 passed, 0 failed, 1 in trouble\n$/;

test.concurrent.each([
  ["is busy before it passes the output on", "exec > >(work; exec cat); printf ab"],
  ["is stopped", "printf a; (stall; printf b) &"],
  ["works in another thread", `printf a; ${THREADED} &`],
  ["waits for its own child", "printf a; ( (work) >/dev/null 2>&1; printf b) &"],
  ["waits for a pipeline", "printf a; (exec 2>&-; work; printf b) | cat &"],
  ["runs many short commands", "printf a; (while ((SECONDS < 2)); do env true; done; printf b) &"],
])("the output is complete if a child %s", (_, body) => expectLogs(commandsFor(body), PASSED));

const SPIN = "(while :; do :; done)";

test.concurrent.each([
  ["sleeps on stdout", "sleep 600 & printf ab"],
  ["sleeps on stderr", "sleep 600 >&- & printf ab"],
  ["is busy, but holds neither output", `${SPIN} >/dev/null 2>&1 & printf ab`],
  ["sleeps on stdout, beside a busy one", `sleep 600 & ${SPIN} >/dev/null 2>&1 & printf ab`],
  ["sleeps on an empty output", "sleep 600 &", "silent"],
])("an exam doesn't wait for a child that %s", (_, body, lab) =>
  expectLogs(commandsFor(body, lab), PASSED),
);

test.concurrent("a sanitizer report that a child passes on late still counts", () => {
  const report = "echo 'sim.cc:12:7: runtime error: signed integer overflow' >&2";
  const commands = commandsFor(`exec 2> >(work; exec cat >&2); ${report}; printf ab`);
  return expectLogs(commands, IN_TROUBLE, "a sanitizer reported an error");
});

test("a child that is still busy at the timeout puts the case in trouble", () =>
  expectLogs(
    commandsFor(`printf ab; ${SPIN} &`, "ab", "3"),
    IN_TROUBLE,
    /the program exited, but a child (still )?holds its output open/,
  ));

test.concurrent.each(["exam", "job"])(
  "a pause of the whole machine isn't the program's time in the %s",
  { tags: "deep" },
  async (name) => {
    const folder = temporaryFolder();
    const body = `echo $$ >${folder}/pid; until [ -e ${folder}/resumed ]; do sleep 0.05; done`;
    const [command, args, options] = commandsFor(`${body}; sleep 0.5; printf ab`, "ab", "6")[name];
    const saved = ["-c", `echo $$ >${folder}/runner; exec "$@"`, "sh", command, ...args];
    const running = run("sh", saved, options);
    const program = await waitForPid(`${folder}/pid`);
    const runner = await waitForPid(`${folder}/runner`);
    const children = readFileSync(`/proc/${runner}/task/${runner}/children`, "utf8");
    const all = `${runner} ${children} ${program}`;
    await run("sh", ["-c", `kill -STOP ${all}; sleep 8; kill -CONT ${all}; :>${folder}/resumed`]);
    expect((await running).stdout).toMatch(PASSED);
  },
);
