import { spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { isOldReport } from "../../src/cli/output/files/recognise_report.ts";
import { REPORT_FORMAT_NAMES } from "../../src/exam/formats/media_types.ts";
import { standIn } from "./mock_oracle.ts";
import {
  expectEnded,
  ROOT,
  readFolder,
  run,
  temporaryFolder,
  waitForPid,
  write,
} from "./support.ts";

/** Tests post_dumps.sh against a mock oracle: what a server can make it do, and its messages. */

const JOB = join(ROOT, "conformance/examples/post_dumps.sh");
const RUN = "run a - stdout :one\nsend a\n";
const PRINTER = `#!/bin/sh\ntouch started; printf '<%s>' $PREFIX "$@"\n`;

/** Starts a mock oracle that responds with `instructions` first, and with a pass after that. */
function mockOracle(instructions: string, requests = []): Promise<string> {
  return standIn(async (request, response) => {
    const isFirst = requests.push({ headers: request.headers, body: await text(request) }) === 1;
    response.writeHead(isFirst ? 202 : 200, { "Assay-Verdict": isFirst ? "pending" : "match" });
    response.end(isFirst ? instructions : "passed\n");
  });
}

/** Runs the job in a new folder with the program ./print. */
async function follow(instructions: string, env = {}, ...reports: string[]) {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, "my ports"));
  for (const name of ["print", "my ports/print", "it's(1)"])
    chmodSync(write(cwd, name, PRINTER), 0o755);
  const requests = [];
  const ORACLE = await mockOracle(instructions, requests);
  const command = 'JOB_PID=$$ exec bash $SHELL_FLAGS "$@"';
  const ended = await run("bash", ["-c", command, "bash", JOB, ...reports], {
    cwd,
    env: { ORACLE, LAB: "zab", PROGRAM: "./print", ...env },
  });
  return { ...ended, cwd, requests, wasStarted: existsSync(join(cwd, "started")) };
}

const BAD_NAMES = ["../print", "a=@print;b", 'a"b', "a,b", "-a", "..", "", "a\r", "é"];

test.each([
  ["input WORD /v1/lab-files?a", BAD_NAMES],
  [
    "input a WORD",
    ["/healthz", "v1/lab-files?a", "/v1/lab-files?{a,b}", "/v1/lab-files?a -o b", ""],
  ],
  ["run WORD - stdout", BAD_NAMES],
  ["run a WORD stdout", ["1", "$(./print)", ""]],
  ["run a - WORD", ["print", "stdout;", ""]],
  ["run a - stdout WORD", ["bare", ":$(./print)", ":\\c", ":\\x2", ":*"]],
  ["send WORD", [...BAD_NAMES, "a b"]],
  ["compare a WORD", BAD_NAMES],
  ["compare WORD", ["\0a ../print"]],
  ["note WORD 1", BAD_NAMES],
  ["note a WORD", ["a b", "\x1b", ""]],
  ["WORD a", ["eval", "RUN", ""]],
])("nothing runs if the instruction %s has a forbidden WORD", async (form, words) => {
  for (const word of words) {
    expect(await follow(`${RUN}${form.replace("WORD", () => word)}\n`), word).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(
        "isn't allowed; check ORACLE, or download its /post_dumps.sh again",
      ),
      wasStarted: false,
      requests: [{}],
    });
  }
});

test("the shell doesn't interpret arguments, and only {dump} is replaced", async () => {
  const word = "$(touch made); `touch made` {dump} *";
  const encoded = word.replace(/\W/g, (char) => `\\x${Buffer.from(char).toString("hex")}`);
  // The oracle escapes the `d` like this if `{dump}` is plain text instead of a placeholder.
  const plain = "\\x7b\\x64ump\\x7d";
  const { cwd, requests } = await follow(`run a - stdout :${encoded} : :${plain}\n`);
  expect(requests[1].body.replace(/\/\S+\/dump\.bin/, "PATH")).toContain(
    `<${word.replace("{dump}", "PATH")}><><{dump}>`,
  );
  expect(readdirSync(cwd)).not.toContain("made");
});

test("the oracle can't request files other than the program's outputs", async () => {
  const { requests } = await follow("send headers\nsend print\n");
  expect(requests[1].body).not.toMatch(/name=":(headers|print)"/);
});

test.each([
  ["PREFIX=set ./print", "<set><one>"],
  ["'my ports/print' 'a b'", "<a b><one>"],
  ["my ports/print", "<one>"],
  ["cd 'my ports' && ./print", "<one>"],
  ["./it's(1) a", "<a><one>"],
  ["./print f(x)", "<f(x)><one>"],
  ["./print 2>&1", "<one>"],
  ["./print {stream} a", "<a><one>"],
  ["./print\n", "<one>"],
  ["sleep 600 & ./print", "<one>"],
  ["$BIN", "<one>"],
])("PROGRAM may be %j", async (PROGRAM, output) => {
  expect((await follow(RUN, { PROGRAM, BIN: "./print" })).requests[1].body).toContain(
    `\0${output}\0`,
  );
});

test("{stream} is refused beside {input}, as in an exam", async () => {
  const { stderr } = await follow(RUN, { PROGRAM: "./print {input} {stream}" });
  expect(stderr).toContain("PROGRAM has both {stream} and {input}");
});

test.each([" \t", "true;", "A='b c'", "true && env A=b", "$NO_SUCH_VARIABLE", "$work", "> {dump}"])(
  "the oracle's argument isn't run if PROGRAM is %j",
  async (PROGRAM) => {
    expect(await follow("run a - stdout :./print\n", { PROGRAM })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("PROGRAM"),
      wasStarted: false,
    });
  },
);

test("a login goes to the oracle, but is in no environment or command line", async () => {
  const tools = temporaryFolder();
  const spy = `#!/bin/sh\n{ echo "$@"; env; } >>${tools}/seen\nPATH='${process.env.PATH}' exec curl "$@"\n`;
  chmodSync(write(tools, "curl", spy), 0o755);
  const { requests, stderr } = await follow(RUN, {
    ASSAY_HEADERS: "Client-Id: me\r\n\n  Client-Secret: open sesame\n",
    PATH: `${tools}:${process.env.PATH}`,
    PROGRAM: "env; true",
  });
  const headers = { "client-id": "me", "client-secret": "open sesame" };
  expect(requests).toMatchObject([
    { headers },
    { headers, body: expect.stringContaining("PATH=") },
  ]);
  expect(requests[1].body + stderr + readFileSync(`${tools}/seen`)).not.toContain("sesame");
});

test("a login in ORACLE goes to the oracle, but not to the program or a trace", async () => {
  const requests = [];
  const url = await mockOracle(RUN, requests);
  const { code, stderr } = await follow("", {
    ORACLE: url.replace("//", "//ci:open%2Fsesame@"),
    ASSAY_HEADERS: 'Quoted: "a\\tb" # \\',
    PROGRAM: "printenv ORACLE #",
    SHELL_FLAGS: "-x",
  });
  const headers = { authorization: `Basic ${btoa("ci:open/sesame")}`, quoted: '"a\\tb" # \\' };
  expect([code, requests]).toMatchObject([
    0,
    [{ headers }, { headers, body: expect.stringContaining(`\0${url}\n\0`) }],
  ]);
  expect(stderr).not.toContain("sesame");
});

test.each([
  ["an update", "a b a b c", 0, 6],
  ["an update between two equal requests", "a a", 0, 3],
  ["two versions that take turns", "a b a b a b a b", 1, 5],
  ["three that take turns", "a b c a b c a b c", 1, 7],
  ["an oracle that is stuck", "a a a a", 1, 3],
])("with %s, which asks for %s, the job exits with %i", async (_, names, code, rounds) => {
  const answers = names.split(" ").map((name) => `send ${name}\n`);
  let count = 0;
  const ORACLE = await standIn(async (request, response) => {
    await text(request);
    const answer = answers[count++];
    response.writeHead(answer ? 202 : 200, { "Assay-Verdict": answer ? "pending" : "match" });
    response.end(answer);
  });
  const ended = await follow("", { ORACLE });
  const message =
    "the oracle keeps repeating its instructions; run the same version on all its instances, then download its /post_dumps.sh\n";
  expect([ended.code, count, ended.stderr.endsWith(message)]).toEqual([code, rounds, code === 1]);
});

test("a bash -x trace shows no secrets, and stays out of the program's stderr", async () => {
  const env = { ASSAY_HEADERS: "Secret: sesame", TOKEN: "sesame", BIN: "./print" };
  const { code, stderr, requests } = await follow(RUN, {
    ...env,
    PROGRAM: "$BIN",
    SHELL_FLAGS: "-x",
  });
  expect([code, requests[1].headers.secret]).toEqual([0, "sesame"]);
  expect(stderr).toContain("+ curl");
  expect(stderr).not.toContain("sesame");
  expect(requests[1].body).toContain("\0<one>\0\0");
});

test("the program gets the caller's value of every variable that the script uses", async () => {
  const script = readFileSync(JOB, "utf8");
  const names = script
    .match(/(?<=\$\{?)[a-z]\w*|^[A-Z_]+(?==)/gm)
    // The script only reads curl's proxy settings, and needs them to be valid.
    .filter((name) => !name.startsWith("assay_") && !name.endsWith("_proxy"));
  expect(names).toEqual(expect.arrayContaining(["PROTOCOL", "work", "input", "words", "login"]));
  const own = Object.fromEntries(names.map((name) => [name, `(my\n"${name}")`]));
  const PROGRAM = `'${process.execPath}' -p 'JSON.stringify(process.env)' --`;
  const { requests } = await follow(RUN, { ...own, PROGRAM });
  expect(JSON.parse(/^\{.*\}$/m.exec(requests[1].body)[0])).toMatchObject(own);
});

test("the program gets the caller's shell options", async () => {
  const SHELLOPTS = "allexport:braceexpand:errexit:hashall:interactive-comments:noclobber:nounset";
  const { code, requests } = await follow(RUN, {
    SHELLOPTS,
    SHELL_FLAGS: "",
    PROGRAM: "printenv SHELLOPTS work #",
  });
  expect([code, requests[1].body]).toEqual([0, expect.stringContaining(`\0${SHELLOPTS}\n\0`)]);
});

/** Returns a PATH that has only these tools. */
async function pathWith(tools: string[]): Promise<string> {
  const folder = temporaryFolder();
  await run("bash", ["-c", 'for tool; do ln -s "$(type -P "$tool")" "$0"; done', folder, ...tools]);
  return folder;
}

test("the job needs only the tools that it lists, and names a missing one first", async () => {
  const [, listed] = /^TOOLS='(.*)'/m.exec(readFileSync(JOB, "utf8"));
  const tools = [...listed.split(" "), "bash", "sha256sum", "touch"];
  expect(await follow(RUN, { PATH: await pathWith(tools) })).toMatchObject({
    code: 0,
    stderr: "post_dumps.sh: running the published suite for zab\n",
  });
  const PATH = await pathWith(tools.filter((tool) => tool !== "wc"));
  expect(await follow(RUN, { PATH })).toMatchObject({
    code: 1,
    stderr: "post_dumps.sh: wc is missing; install it\n",
    requests: [],
  });
});

const OLD_REPORT = "TAP version 13\n1..1\nok 1 - zab/A\n# 1 passed, 0 failed, 0 in trouble\n";

test.each([{ LAB: "" }, { PROGRAM: "true;" }])(
  "a job that is rejected for %j clears only its old reports",
  async (env) => {
    const folder = temporaryFolder();
    const [report, other] = ["report", "other"].map((name) => write(folder, name, OLD_REPORT));
    const dump = write(folder, "dump", "a\0b");
    const { code, stderr } = await follow(RUN, env, `tap=${report}`, `text=${dump}`);
    await follow(RUN, env, `PROGRAM=${other}`);
    expect([code, readFolder(folder)]).toEqual([
      1,
      { report: "", other: OLD_REPORT, dump: "a\0b" },
    ]);
    expect(stderr).not.toContain("warning");
  },
);

test("a stored report in TAP version 14 is still an old report", async () => {
  const report = write(temporaryFolder(), "report", OLD_REPORT.replace("13", "14"));
  expect(isOldReport(report)).toBe(true);
  await follow(RUN, { LAB: "" }, `tap=${report}`);
  expect(readFileSync(report, "utf8")).toBe("");
});

test.each(["FILE --fast", "sh 'FILE'", './print --load="FILE"', "(cat<'FILE');./print"])(
  "a report can't replace the file in PROGRAM=%s",
  async (command) => {
    const file = write(temporaryFolder(), "my input", OLD_REPORT);
    expect(
      await follow(RUN, { PROGRAM: command.replace("FILE", file) }, `tap=${file}`),
    ).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("would overwrite this script or a file named in PROGRAM"),
      requests: [],
    });
    expect(readFileSync(file, "utf8")).toBe(OLD_REPORT);
  },
);

test("an accepted job clears any report file before the first run", async () => {
  const folder = temporaryFolder();
  const REPORT = write(folder, "report", "old");
  await follow(RUN, { REPORT, PROGRAM: "cp $REPORT $REPORT.seen; true" }, `tap=${REPORT}`);
  expect(readFolder(folder)).toEqual({ report: "passed\n", "report.seen": "" });
});

test("a report to a stream is appended to its log instead of truncating it", async () => {
  const cwd = temporaryFolder();
  const env = { ORACLE: await mockOracle(RUN), LAB: "zab", PROGRAM: "true" };
  const job = `mark() { for stream in 1 2 3; do echo $1 >&$stream; done; }
    { mark before; bash "$0" tap=/dev/stdout tap=/dev/stderr tap=/dev/fd/3; mark after; } >>out 2>err 3>third`;
  await run("bash", ["-c", job, JOB], { cwd, env });
  expect(readFolder(cwd)).toEqual({
    out: "before\npassed\npassed\nafter\n",
    err: expect.stringMatching(/^before\n.*\npassed\nafter\n$/),
    third: "before\npassed\nafter\n",
  });
});

test.each([0, 1])("a full disk isn't blamed on a program that exits with %i", async (code) => {
  const TMPDIR = temporaryFolder();
  const PROGRAM = `cd $TMPDIR/*/ && ln -sf /dev/full space; exit ${code}; true`;
  expect(await follow(RUN, { PROGRAM, TMPDIR })).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/free some disk space, or set TMPDIR\n$/),
    requests: [{}],
  });
});

test("under another shell, the script says that it needs bash", async () => {
  expect(await run("sh", ["-c", 'unset BASH_VERSION; . "$0"', JOB])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^post_dumps.sh: this script needs bash.*\n$/),
  });
});

test.each([
  ["text/plain", "error code: 1102"],
  ["text/html", '<h1>Error <span class="cf-error-code">1102</span></h1>'],
  ["application/problem+json", '{"error_code":1102,"detail":"Worker exceeded resource limits"}'],
])("Cloudflare's error 1102 as %s is named, with its remedy", async (type, body) => {
  const ORACLE = await standIn((_, response) =>
    response.writeHead(503, { "Content-Type": type, "Retry-After": "0" }).end(body),
  );
  expect((await follow("", { ORACLE })).stderr).toMatch(/error 1102.*docs\/deploy.html\)\n$/);
});

test.each([
  [{ ASSAY_HEADERS: "A: b\nsesame" }, [], "ASSAY_HEADERS: line 2 is not a header"],
  [{ TIMEOUT: "1m" }, [], "TIMEOUT is 1m"],
  [{ LAB: "./zab" }, [], "LAB is ./zab"],
  [{}, ["juint=a.xml"], `unknown format juint; expected one of ${REPORT_FORMAT_NAMES.join(" ")}`],
  [{}, ["junit=reports/a.xml"], "folder reports doesn't exist"],
])("%j %j is refused in one line, before any request", async (env, reports, words) => {
  const { code, stderr, requests } = await follow(RUN, env, ...reports);
  expect([code, stderr.split("\n"), requests]).toEqual([
    1,
    [expect.stringContaining(words), ""],
    [],
  ]);
});

test.each([
  [302, { Location: "/login?token=1" }, "", "HTTP 302 redirect to /login;"],
  [200, { "Content-Type": "text/html" }, "<p>", "HTTP 200 with text/html"],
  [401, { "Content-Type": "text/html" }, "<p>", "or log in with ASSAY_HEADERS\n"],
  [
    403,
    { "Content-Type": "text/html; charset=UTF-8" },
    "<p>",
    "ASSAY_HEADERS. On Cloudflare, also check Bot Fight Mode and Browser Integrity Check.\n",
  ],
  [
    413,
    { "Content-Type": "text/html" },
    "<p>",
    "HTTP 413; a proxy refused the upload as too large, so raise its limit\n",
  ],
  [413, { "Content-Type": "application/problem+json" }, "too long", "the oracle says: too long\n"],
  [200, { "Assay-Verdict": "matching" }, "", "no response from the oracle"],
  [400, { "Content-Type": "application/problem+json" }, 'no lab "zap"', 'says: no lab "zap"\n'],
  [
    404,
    { "Content-Type": "application/problem+json" },
    "one of the paths in /openapi.json",
    "update the oracle",
  ],
])("the response %i %j is explained", async (status, headers, detail, words) => {
  const ORACLE = await standIn((_, response) =>
    response.writeHead(status, headers).end(JSON.stringify({ detail })),
  );
  expect(await follow("", { ORACLE })).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(words),
  });
});

test.each([
  ["hangs", "timeout 600 sh -c 'echo $$ >pid; exec sleep 600'; true"],
  ["ends", "timeout 600 sh -c 'echo $$ >pid; exec sleep 600' & until [ -s pid ]; do :; done; true"],
])("a child in its own process group doesn't outlive a run that %s", async (_, PROGRAM) => {
  const { cwd } = await follow(RUN, { PROGRAM, TIMEOUT: "2" });
  await expectEnded(await waitForPid(join(cwd, "pid")));
});

test("after Ctrl-C, the job dies of SIGINT without a message from bash", async () => {
  const PROGRAM = "kill -INT $JOB_PID; sleep 600; true";
  const job = spawn("bash", ["-c", 'JOB_PID=$$ exec bash "$0"', JOB], {
    env: { ...process.env, ORACLE: await mockOracle(RUN), LAB: "zab", PROGRAM },
  });
  const [stderr, ending] = await Promise.all([text(job.stderr), once(job, "exit")]);
  expect(ending).toEqual([null, "SIGINT"]);
  expect(stderr).toMatch(/^(post_dumps.sh: .*\n)+$/);
});

test.each(["TERM", "KILL"])(
  "after SIG%s, the current run is reported and killed",
  async (signal) => {
    const TMPDIR = temporaryFolder();
    const isKnown = "until grep -q . $TMPDIR/*/running; do sleep 0.1; done";
    const PROGRAM = `echo $$ >pid; ${isKnown}; kill -${signal} $JOB_PID; sleep 600; true`;
    const { cwd, stderr } = await follow(RUN, { PROGRAM, TMPDIR });
    expect(stderr).toContain("interrupted during run 1 of 1: PROGRAM one");
    expect(stderr).not.toContain(PROGRAM);
    await expectEnded(await waitForPid(join(cwd, "pid")));
    expect(readdirSync(TMPDIR)).toEqual([]);
  },
);

test.each(["curl", "sleep"])("SIGTERM ends the job and its %s while it waits", async (tool) => {
  const [tools, TMPDIR] = [temporaryFolder(), temporaryFolder()];
  // The fake tool sends SIGTERM and hangs. The script's short polling sleeps use the real `sleep`.
  const waits = `#!/bin/sh\nPATH='${process.env.PATH}'\ncase $1 in 0.*) exec sleep $1 ;; esac
    echo $$ >pid; sleep 0.2; kill -TERM $JOB_PID; exec sleep 900\n`;
  chmodSync(write(tools, tool, waits), 0o755);
  const ORACLE = await standIn((_, response) => response.writeHead(503).end());
  const PATH = `${tools}:${process.env.PATH}`;
  const { code, stderr, cwd } = await follow("", { ORACLE, PATH, TMPDIR });
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^(post_dumps.sh: .*\n)+$/)]);
  await expectEnded(await waitForPid(join(cwd, "pid")));
  expect(readdirSync(TMPDIR)).toEqual([]);
});

test("the script has at most 100 columns", () => {
  const script = readFileSync(JOB, "utf8");
  expect(script.split("\n").filter((line) => line.length > 100)).toEqual([]);
});
