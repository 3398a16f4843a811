import { chmodSync, mkdirSync, readFileSync } from "node:fs";
import { request, type ServerResponse } from "node:http";
import { dirname, join } from "node:path";
import { load } from "js-yaml";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deployedSettings } from "../../scripts/support/deployment.ts";
import { serveLabFolders } from "../../src/cli/lab_folder/open_folder.ts";
import { type MiniflareOracle, startOracle } from "../../src/cli/oracles/local_oracle.ts";
import { examSchema } from "../../src/exam/exam.ts";
import { REPORT_FORMAT_NAMES } from "../../src/exam/formats/media_types.ts";
import { testRows } from "../support/deep.ts";
import { orchardDump, orchardFiles, writeOrchard } from "../support/orchard.ts";
import {
  COPY,
  EXIT_CASES,
  FILES,
  PATTERNS,
  SEVERAL_ANSWERS,
  writeLab,
} from "./lab_folder/input_lab.ts";
import {
  NAIVE,
  OPTIONAL,
  PLURALS,
  SECTIONS,
  SECTIONS_TOTALS,
  secretLab,
  UPPER_CASE,
} from "./lab_folder/suite_lab.ts";
import { standIn } from "./mock_oracle.ts";
import {
  flip,
  mutantProgram,
  program,
  published,
  ROOT,
  readFolder,
  run,
  runCli,
  script,
  temporaryFolder,
  write,
} from "./support.ts";

/** Tests the curl job against a real oracle. scripts/exam/curl_job.ts runs it with the ports. */

const EXAMPLES = join(ROOT, "conformance/examples");
const JOB = join(EXAMPLES, "post_dumps.sh");
const folder = temporaryFolder();
const plurals = writeLab(...PLURALS, "plurals");
const scenarios = ["A", "B", "C", "D", "E", "F"].map((id) => published(id));
const RIGHT = program(folder, "right", scenarios);
const WRONG = program(folder, "flipped", scenarios, flip(0x1d));
const totals = (passed: number, failed = 0, trouble = 0) =>
  expect.stringMatching(
    new RegExp(`\\n${passed} passed, ${failed} failed, ${trouble} in trouble\\n$`),
  );
const PASSED = totals(6);
const ECHO = script(folder, "echo.sh", `printf '<%s>' "$@"`);
const ODD_FLAGS = String.raw`#fff $5 * "a b" 'it'\''s' '' "a\\b" "\"" \c %s é0 :x`;

const COPIER = script(folder, "copy.sh", COPY);
const ORDER = { "ok/order.in": '{"b":1,"a":2}', "ok/order.out": '{"a":2,"b":1}' };
const inputs = writeLab(`${PATTERNS}\nignore: member order`, {
  ...FILES,
  ...ORDER,
  "ok/notes.txt": "private",
});
const invalid = writeLab(
  "input: ok/empty.in\nexpected: ok/empty.out\nrejected: bad/*.in",
  FILES,
  "invalid",
);
const changing = writeLab("input: ok/*.in", FILES, "changing");

const saved = writeLab("input: a.in\nexpected: a.out", { "a.in": "a", "a.out": "a" }, "saved");
/**
 * Cases in the `many` lab. Their outputs have reordered fields, and are too long to send with their
 * hashes.
 */
const MANY = 40;
function reorderedLab(name: string, length: number): string {
  const files = Array.from({ length }, (_, i) => [
    [`${i}.in`, `{"n":${i},"text":"${"x".repeat(99)}"}`],
    [`${i}.out`, `{"text":"${"x".repeat(99)}","n":${i}}`],
  ]);
  return writeLab(
    'input: "*.in"\nexpected: "*.out"\nignore: member order',
    Object.fromEntries(files.flat()),
    name,
  );
}

/** `cat` passes this lab. Its large inputs fill a batch early, and the largest is too large for one. */
const COPIES = Object.entries({
  ...Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`small${i}`, `${i}\n\n`])),
  ...Object.fromEntries(
    Array.from({ length: 10 }, (_, i) => [`large${i}`, `${i}`.repeat(250_000)]),
  ),
  largest: "x".repeat(300_000),
  null: "null",
  empty: "",
  'a "b" é%20\\n': Uint8Array.of(0, 255, 13, 10),
});
const copies = writeLab(
  'input: "*.in"\nexpected: "*.out"',
  Object.fromEntries(
    COPIES.flatMap(([name, content]) => [
      [`${name}.in`, content],
      [`${name}.out`, content],
    ]),
  ),
  "copies",
);

const hashed = writeLab("output: hash", { "cases.tsv": "1\tone\n" }, "hashed");
const HASHER = script(folder, "hash.sh", '[ $# = 1 ] || exit 2; printf %064d "$1"');
const partial = writeLab(`${PATTERNS}\nskip: ok/empty.in`, FILES, "partial");

let oracle: MiniflareOracle;
beforeAll(async () => {
  const orchard = join(folder, "orchard");
  writeOrchard(orchard, orchardFiles().set("cases.tsv", "--days 90\tspring\n"));
  const odd = join(folder, "odd");
  mkdirSync(odd);
  write(odd, "cases.tsv", `--name ${ODD_FLAGS}\tquotes\n`);
  await runCli(["record", "--lab", odd, "--program", ECHO]);
  await runCli(["record", "--lab", hashed, "--program", HASHER]);
  oracle = await startOracle({
    ...deployedSettings(),
    labs: await serveLabFolders([
      orchard,
      odd,
      inputs,
      invalid,
      changing,
      saved,
      reorderedLab("many", MANY),
      reorderedLab("more", 3 * MANY),
      hashed,
      copies,
      partial,
      writeLab(...SEVERAL_ANSWERS, "split"),
      writeLab(...SECTIONS, "sections"),
      writeLab(...OPTIONAL, "optional"),
      plurals,
      writeLab(...secretLab("ignore: [token]"), "secret"),
    ]),
  });
});
afterAll(() => oracle.stop());

/** Runs the job with -e, as CI runs a pasted script. Long sleeps are printed and skipped. */
function job(change: Record<string, string> = {}, ...reports: string[]) {
  const env = { ORACLE: oracle.url, LAB: "zab", SUITE: "", PROGRAM: RIGHT, ...change };
  return run(
    "bash",
    [
      "-ec",
      'sleep() { case $1 in 0.*) env sleep $1 ;; *) echo "sleep $1" >&2 ;; esac; }; . "$0"',
      JOB,
      ...reports,
    ],
    { env },
  );
}

type Fault = (response: ServerResponse) => unknown;

/** Starts a proxy to the oracle, which forwards each request unless `faultOf` returns a fault. */
function gateway(faultOf: (path: string, size: number) => Fault | undefined): Promise<string> {
  return standIn((incoming, response) => {
    const { url = "", method, headers } = incoming;
    const fault = faultOf(url, Number(headers["content-length"] ?? 0));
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

/** Runs the job, and counts its verify requests and the bytes that it sends. */
async function countedJob(change: Record<string, string> = {}) {
  let [requests, bytes] = [0, 0];
  const ORACLE = await gateway((path, size) => {
    bytes += size;
    if (path.includes("/verify")) requests++;
    return undefined;
  });
  return { ...(await job({ ORACLE, ...change })), requests, bytes };
}

test("the oracle serves the script", async () => {
  expect(await (await fetch(`${oracle.url}/post_dumps.sh`)).text()).toBe(readFileSync(JOB, "utf8"));
});

test("a correct program passes in two requests, and is told the next suite", async () => {
  const ended = await countedJob();
  expect(ended).toMatchObject({ code: 0, stdout: PASSED, requests: 2 });
  expect(ended.stdout).toContain("SUITE=auto");
});

test("one bug gets one cause on one screen, and in every format", { tags: "deep" }, async () => {
  const PROGRAM = mutantProgram("zab counter-from-zero");
  const { code, stdout, requests } = await countedJob({ PROGRAM });
  expect([code, stdout.match(/^ *(MISMATCH|runbook|cause) /gm)?.length]).toEqual([1, 3]);
  expect(stdout.split("\n").length).toBeLessThanOrEqual(40);
  expect(requests).toBeLessThanOrEqual(6);

  const formats = ["json", "junit", "markdown", "github", "sarif", "tap"];
  const ended = await job({ PROGRAM }, ...formats.map((name) => `${name}=${folder}/a ${name}`));
  const reports = formats.map((name) => readFileSync(`${folder}/a ${name}`, "utf8"));
  expect([ended.code, examSchema.parse(JSON.parse(reports[0])).cases.length]).toEqual([1, 6]);
  for (const report of reports) expect(report).toContain("counter-from-zero");
});

test.each([
  ["has only --dump", `case "$*" in *--dump) RIGHT "$@" ;; *) exit 2 ;; esac`],
  ["always prints its dump", `RIGHT "$1" "$2" "$3" "$4" "$5" "$6" "$7" "$8" --dump`],
])("a program that %s passes, unless it is wrong", { tags: "deep" }, async (_, body) => {
  const codeWith = async (inner: string) =>
    (await job({ PROGRAM: script(folder, "only.sh", body.replace("RIGHT", inner)) })).code;
  expect([await codeWith(RIGHT), await codeWith(WRONG)]).toEqual([0, 1]);
});

test("digests may have CR LF line endings, as in an exam", { tags: "deep" }, async () => {
  const right = `${mutantProgram("kv none")} "$@"`;
  const PROGRAM = script(
    folder,
    "crlf.sh",
    `case "$*" in *--digests) ${right} | sed 's/$/\r/' ;; *) ${right} ;; esac`,
  );
  expect(await job({ LAB: "kv", REQUIRE: "digests", PROGRAM })).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("digests in 2 cases"),
  });
});

test("the last release's copy of the script still works", async () => {
  const codeOf = async (LAB: string, PROGRAM: string) => {
    const env = { ORACLE: oracle.url, LAB, PROGRAM };
    return (await run("bash", [join(ROOT, "fixtures/released/post_dumps.sh")], { env })).code;
  };
  expect([
    await codeOf("zab", RIGHT),
    await codeOf("odd", ECHO),
    await codeOf("suite", COPIER),
    await codeOf("many", "cat"),
    await codeOf("zab", WRONG),
  ]).toEqual([0, 0, 0, 0, 1]);
});

test("{input} and {dump} are replaced, whatever the temporary folder's name", async () => {
  const TMPDIR = join(folder, "R&D, a;b");
  mkdirSync(TMPDIR);
  const saving = (PROGRAM: string) => job({ LAB: "saved", TMPDIR, PROGRAM });
  expect(await saving("cp {input} {dump}")).toMatchObject({ code: 0, stdout: totals(1) });
  expect(await saving("sh -c 'cat {input}' > {dump}")).toMatchObject({ code: 0 });
  expect(await saving("true {dump}")).toMatchObject({ code: 1, stdout: totals(0, 0, 1) });
});

testRows<[string, string]>(1, [
  ["truncate -s 1T {dump}", "wrote too much"],
  ["mkfifo {dump}", "wrote no file"],
  ["ln -s /dev/zero {dump}", "wrote no file"],
  ["printf a > {dump}.real; ln -s dump.bin.real {dump}", "1 passed"],
])("the job ends after `%s`", async (PROGRAM, said) => {
  expect((await job({ LAB: "saved", PROGRAM })).stdout).toContain(said);
});

test("endless output stops the job after five cases", { tags: "deep" }, async () => {
  const PROGRAM = script(folder, "flood.sh", "exec yes");
  const { stdout, stderr } = await job({ PROGRAM, SUITE: "basic" });
  expect(stdout).toContain("0 passed, 0 failed, 5 in trouble, 35 not run");
  expect(stderr.match(/MiB of output/g)).toHaveLength(5);
});

test("a lab may have only hashes", async () => {
  expect(await job({ LAB: "hashed", PROGRAM: HASHER })).toMatchObject({
    code: 0,
    stdout: totals(1),
  });
  const PROGRAM = script(folder, "other_hash.sh", "printf %064d 2");
  expect(await job({ LAB: "hashed", PROGRAM })).toMatchObject({ code: 1, stdout: totals(0, 1) });
});

test("the totals count the cases that a lab leaves out", async () => {
  expect((await job({ LAB: "partial", PROGRAM: COPIER })).stdout).toMatch(
    /^2 passed.* 1 left out$/m,
  );
});

test("cases inside a JSON file accept each right answer, in a job and in a served exam", async () => {
  const answering = (answer: string) =>
    script(
      folder,
      `${answer}.sh`,
      `case $(cat) in a) printf ${answer} ;; x) printf x ;; *) exit 1 ;; esac`,
    );
  for (const [answer, failed] of [
    ["b", 0],
    ["c", 1],
  ] as const) {
    const PROGRAM = answering(answer);
    const result = { code: failed, stdout: totals(3 - failed, failed) };
    const exam = ["exam", "--lab", "split", "--endpoint", oracle.url, "--program", PROGRAM];
    for (const log of [await job({ LAB: "split", PROGRAM }), await runCli(exam)]) {
      expect(log).toMatchObject(result);
      expect(log.stdout.includes("  input     a\n")).toBe(failed === 1);
    }
  }
});

test("a lab with sections has the same totals in the job and over --endpoint", {
  tags: "integration",
}, async () => {
  const PROGRAM = script(folder, "sections.sh", UPPER_CASE);
  const exam = ["exam", "--lab", "sections", "--endpoint", oracle.url, "--program", PROGRAM];
  for (const log of [await job({ LAB: "sections", PROGRAM }), await runCli(exam)])
    expect(log).toMatchObject({ code: 0, stdout: expect.stringContaining(SECTIONS_TOTALS) });
  for (const path of ["in/b.txt", "in/private.txt", "s.yml"]) {
    const response = await fetch(`${oracle.url}/v1/lab-files?lab=sections&path=${path}`);
    expect(response.status).toBe(404);
  }
});

test("a served lab allows whitespace and optional fields in a built answer", async () => {
  const PROGRAM = script(folder, "optional.sh", `printf '{ "n": 1, "ext": "a b" }'`);
  expect(await job({ LAB: "optional", PROGRAM })).toMatchObject({ code: 0, stdout: totals(2) });
  const exam = ["exam", "--program", PROGRAM, "--lab=optional", "--endpoint", oracle.url];
  expect(await runCli(exam)).toMatchObject({ code: 0, stdout: totals(2) });
});

test("a served lab shows its failing cases as a local one does", async () => {
  const PROGRAM = script(folder, "naive.sh", NAIVE);
  const exam = ["exam", "--program", PROGRAM, "--format=junit"];
  const report = join(folder, "plurals.xml");
  await job({ LAB: "plurals", PROGRAM }, `junit=${report}`);
  const sides = (text: string) => text.match(/ {2}(where|title|input|expected|output) .*/g);
  const local = sides((await runCli([...exam, "--lab", plurals])).stdout);
  expect(local).toContain("  output    r2d2s");
  expect(
    sides((await runCli([...exam, "--lab=plurals", "--endpoint", oracle.url])).stdout),
  ).toEqual(local);
  expect(sides(readFileSync(report, "utf8"))).toEqual(local);
});

test("the job masks an ignored field, and a token in its command", async () => {
  const PROGRAM = `KEY=SECRET ${script(folder, "secret.sh", `echo '{"n": 7, "token": "SECRET"}'`)} --token SECRET12`;
  const { stdout } = await job({ LAB: "secret", PROGRAM });
  expect(stdout).toContain("n is 7, expected 1");
  expect(stdout).toContain('  output    {"n": 7, "token": ***}');
  expect(stdout).toContain(`KEY="\${KEY:?}" `);
  expect(stdout).toContain(`--token "\${FLAG_TOKEN:?}"`);
  expect(stdout).toContain("gave the same output");
  expect(stdout).not.toContain("SECRET");
});

test("a long suite is posted in batches, and passes only if all of them do", {
  tags: "deep",
}, async () => {
  expect(await countedJob({ LAB: "many", PROGRAM: "cat" })).toMatchObject({
    code: 0,
    stdout: totals(MANY),
    requests: 5,
  });
  // Break the case that sorts last, so that it is compared in a batch.
  const { code, stdout } = await job({ LAB: "many", PROGRAM: "sed s/:9,/:2,/" });
  expect([code, stdout]).toEqual([1, totals(MANY - 1, 1)]);
  expect(stdout).toContain("n is 2, expected 9");
});

test("the bytes that a job posts grow in proportion to its cases", { tags: "deep" }, async () => {
  const PROGRAM = script(folder, "chatty.sh", "seq 1500 >&2; cat");
  const [few, more] = [
    await countedJob({ LAB: "many", PROGRAM }),
    await countedJob({ LAB: "more", PROGRAM }),
  ];
  expect(more.stdout).toEqual(totals(3 * MANY));
  expect(more.bytes / few.bytes).toBeLessThan(3.3);
});

test.each([
  ["hangs", "sleep 600", "1", "timed-out"],
  ["prints without end", "yes", "600", "wrote too much"],
])("a program that %s is stopped, and its command is reported", async (_, body, TIMEOUT, why) => {
  const PROGRAM = script(folder, "endless.sh", body);
  const result = await job({ LAB: "hashed", PROGRAM, TIMEOUT });
  expect(result.stdout).toContain(`rerun     ${PROGRAM} 1\n`);
  expect(result).toEqual({
    code: 1,
    stdout: expect.stringContaining(why),
    stderr: expect.stringContaining("in run 1 of 1: PROGRAM 1\n"),
  });
});

test("a program that reads stdin doesn't consume the job's instructions", async () => {
  const reader = script(folder, "reader.sh", `cat >/dev/null; ${RIGHT} "$@"`);
  expect(await job({ PROGRAM: reader })).toMatchObject({ code: 0, stdout: PASSED });
});

test("a missing program is named", async () => {
  const { code, stdout } = await job({ ORACLE: `${oracle.url}/`, PROGRAM: "./nowhere" });
  expect([code, stdout]).toEqual([1, expect.stringMatching(/not-started.*nowhere/s)]);
});

test.each([
  ["an unknown lab", { LAB: "zap" }, "zap"],
  ["an unknown suite", { SUITE: "all" }, "catalogue"],
  ["a missing variable", { PROGRAM: "" }, "PROGRAM"],
  ["a blank program", { PROGRAM: " \t" }, "PROGRAM is blank"],
])("%s fails the job, and is named", async (_, change, word) => {
  const { code, stdout, stderr } = await job(change);
  expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(word)]);
});

test("the program gets the same arguments as when it was recorded", async () => {
  const stdout = totals(1);
  expect(await job({ LAB: "odd", PROGRAM: ECHO })).toMatchObject({ code: 0, stdout });
});

test("a program's rejection of flags is reported only once", async () => {
  const PROGRAM = script(
    folder,
    "refuses.sh",
    `case "$*" in *--cut* | *--replica* | *--no-such-flag*) echo usage >&2; exit 1 ;; esac; ${mutantProgram("kv none")} "$@"`,
  );
  const { code, stdout } = await job({ LAB: "kv", SUITE: "catalogue", PROGRAM });
  expect([code, stdout.match(/usage|SUITE=basic/g)]).toEqual([1, ["usage", "SUITE=basic"]]);
});

test("the job waits and tries again after 429, 503 and a lost connection", async () => {
  const faults = [page(503), undefined, page(429, { "Retry-After": "60" }), page(503), hangUp];
  const { code, stdout, stderr } = await job({ ORACLE: await gateway(() => faults.shift()) });
  expect([code, stdout]).toEqual([0, PASSED]);
  expect(stderr.match(/(?<=sleep )\d+/g)).toEqual(["1", "60", "2", "4"]);
});

test.each<[string, Fault, number]>([
  ["503", page(503), 8],
  ["302", page(302, { Location: "/login" }), 1],
  ["a login page", page(200), 1],
  ["an empty answer", (response) => response.end(), 1],
])("%s fails the job, and the program isn't blamed", async (_, fault, tries) => {
  const unanswered = {
    code: 1,
    stdout: "",
    stderr: expect.stringContaining("no response from the oracle: HTTP"),
  };
  expect(await job({ ORACLE: await gateway(() => fault) })).toEqual(unanswered);

  let requests = 0;
  const later = await job({ ORACLE: await gateway(() => (++requests > 1 ? fault : undefined)) });
  expect([later, requests]).toEqual([unanswered, 1 + tries]);
});

test("verdicts are reported even if every request for a diagnosis fails", async () => {
  let requests = 0;
  const ORACLE = await gateway((path) =>
    ++requests > 1 && !path.endsWith("diagnosis=0") ? page(503) : undefined,
  );
  const { code, stdout } = await job({ ORACLE, PROGRAM: WRONG });
  expect([code, stdout]).toEqual([1, totals(0, 6)]);
  expect(stdout).toMatch(/^MISMATCH .* at 0x1d/m);
});

test.each([
  ["differs only where the layout allows it", 12, 0, "1 passed"],
  ["is wrong", 13, 1, "trees[1].height is 13, expected 12"],
])(
  "a custom lab's layout decides the verdict on a dump that %s",
  async (_, height, code, words) => {
    const dump = write(folder, "orchard.bin", orchardDump(8, 40, height));
    const ended = await job({
      LAB: "orchard",
      PROGRAM: script(folder, "port.sh", `cat '${dump}'`),
    });
    expect(ended).toMatchObject({ code, stdout: expect.stringContaining(words) });
  },
);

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
    expect(env.SUITE).toBe("auto");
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
    expect(await job({ LAB: "suite", PROGRAM: COPIER + place })).toMatchObject({
      code: 0,
      stdout: totals(4),
    });
  },
);

async function countInputRequests(change = {}) {
  const counts = { batches: 0, single: 0 };
  const ORACLE = await gateway((path) => {
    if (path.includes("lab-files")) counts[path.includes("&path=") ? "single" : "batches"]++;
    return undefined;
  });
  const { stdout } = await job({ ORACLE, LAB: "copies", PROGRAM: "cat", ...change });
  expect(stdout).toEqual(totals(COPIES.length));
  return counts;
}

test("the job fetches inputs in batches, and only a large one alone", async () => {
  expect(await countInputRequests()).toEqual({ batches: 3, single: 1 });
});

test("without base64, the job fetches each input alone", async () => {
  const broken = dirname(write(temporaryFolder(), "base64", "#!/bin/sh\nexit 127\n"));
  chmodSync(join(broken, "base64"), 0o755);
  const counts = await countInputRequests({ PATH: `${broken}:${process.env.PATH}` });
  expect(counts).toEqual({ batches: 0, single: COPIES.length });
});

test("wrong rejections and acceptances fail the job", async () => {
  const { code, stdout } = await job({ LAB: "suite", PROGRAM: "grep -q no" });
  expect([code, stdout]).toEqual([1, totals(0, 4)]);
});

test.each(EXIT_CASES)("%s is a rejection in the job: %s", async (body, isRejection) => {
  const PROGRAM = script(folder, "end.sh", `grep -q no || exit 0; ${body}`);
  const { code } = await job({ LAB: "invalid", PROGRAM });
  expect(code).toBe(isRejection ? 0 : 1);
});

test("a gateway's HTML page isn't mistaken for an input file", async () => {
  const ORACLE = await gateway((path) => (path.includes("lab-files") ? page(200) : undefined));
  const { code, stderr } = await job({ ORACLE, LAB: "invalid", PROGRAM: "false" });
  expect([code, stderr]).toEqual([1, expect.stringContaining("HTTP 200 with text/html")]);
});

test("a lab with input files can't be listed as flags", async () => {
  const url = `${oracle.url}/v1/labs/suite/suites/published?format=text`;
  expect((await fetch(url)).status).toBe(400);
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
  expect((await again()).stderr).toContain("ok/empty.in: the input changed");
  write(changing, "lab.yaml", "assay: 1\ninput: none/*");
  expect((await again()).stderr).toContain("matches no files");
});

test.each([
  ["passing", RIGHT],
  ["failing", "false"],
])(
  "a job that the oracle rejects clears the reports of a %s job, but not logs that contain one",
  async (_, PROGRAM) => {
    const cwd = temporaryFolder();
    const runJob = (LAB: string, reports: string[]) =>
      run("bash", [JOB, ...reports], { cwd, env: { ORACLE: oracle.url, LAB, PROGRAM } });
    await runJob(
      "zab",
      REPORT_FORMAT_NAMES.map((format) => `${format}=${format}`),
    );
    for (const [format, report] of Object.entries(readFolder(cwd))) {
      expect(report).not.toBe("");
      write(cwd, `${format}.log`, `the build has passed\n${report}`);
      write(cwd, `${format}.notes`, `${report}my notes\n`);
    }
    const before = readFolder(cwd);
    await runJob(
      "mistyped",
      Object.keys(before).map((file) => `text=${file}`),
    );
    const cleared = Object.fromEntries(REPORT_FORMAT_NAMES.map((format) => [format, ""]));
    expect(readFolder(cwd)).toEqual({ ...before, ...cleared });
  },
);
