import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explainReportSchema } from "../../../../src/exam/explain_schema.ts";
import { testRows } from "../../../support/deep.ts";
import { BRIEF, UNTIMED } from "../../efforts.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  mutantProgram,
  run,
  runCli,
  script,
  temporaryFolder,
} from "../../support.ts";

const mutant = (bugs: string): string => mutantProgram(`kv ${bugs}`);

/** A scenario that no suite has. */
const OWN = "--seed 77 --ops 12 --keys 4 --workload default";

const explainWith = (effort, program: string, ...more: string[]) =>
  runCli(["explain", "--lab", "kv", "--program", program, ...more], { effort });
const explaining = (program: string, ...more: string[]) => explainWith(BRIEF, program, ...more);

describe("assay explain", () => {
  test("names both bugs of a program, and prints what it knows on Ctrl-C", {
    tags: "deep",
  }, async () => {
    const folder = temporaryFolder();
    const [json, markdown] = [join(folder, "report.json"), join(folder, "report.md")];
    const command = mutant("commit-late+kind-two-deletes");
    const outputs = `--format text --format json --output ${json} --format markdown --output ${markdown}`;
    // Use a huge budget, so that a slow machine doesn't cut the search short.
    const line = `${BIN_COMMAND} explain --lab kv --program "${command}" --budget 86400 --details ${outputs}`;
    // Interrupt when the proof starts running new scenarios.
    const wait = `until grep -q "new scenarios" err; do kill -0 $pid || break; sleep 0.05; done`;
    const bash = `set -m; ${line} 2>err & pid=$!; ${wait}; kill -INT $pid; wait $pid; code=$?; cat err >&2; exit $code`;
    const { code, stdout } = await run("bash", ["-c", bash], {
      cwd: folder,
      env: COMPILE_CACHE_ENV,
    });
    expect(code).toBe(1);
    expect(stdout).toMatch(/^EXPLAINED {2}2 causes together explain all output in /);
    expect(stdout).toMatch(/\ncause +(proven|found): .*\(commit-late with kind-two-deletes\)\n/);
    expect(stdout).toContain("\nfound     In operation 0, ");
    expect(stdout).toContain("\nsmallest  ");
    const report = explainReportSchema.parse(JSON.parse(readFileSync(json, "utf8")));
    const named = report.answer?.explanations.map(({ changes }) =>
      changes.map(({ bug }) => bug).sort(),
    );
    expect(named).toEqual([["commit-late", "kind-two-deletes"]]);
    expect(report.is_ended).toBe(true);
    expect(report.contract.broken).toEqual([]);
    const events = report.faults.filter(({ section }) => section !== null);
    expect(events).toContainEqual(
      expect.objectContaining({
        section: 'kv.md, "Workload"',
        sentence: expect.stringMatching(/, Del .+; expected: Put /),
      }),
    );
    // The first divergence is reported for the smallest scenario, not for a later one.
    const flags = report.answer?.first_wrong?.command.replace("kvctl ", "");
    expect(report.smallest?.command).toBe(`${command} ${flags}`);
    expect(readFileSync(markdown, "utf8")).toMatch(/^## EXPLAINED /);
  });

  test("explains a program that only prints a hash", {
    tags: "deep",
  }, async () => {
    const command = script(
      temporaryFolder(),
      "hash.sh",
      [
        'case " $* " in *" --d"* | *" --e"*) echo "no such flag" >&2; exit 2 ;; esac',
        `exec ${mutant("kind-two-deletes")} "$@"`,
      ].join("\n"),
    );
    const { code, stdout } = await explaining(command, "--details");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^EXPLAINED {2}one cause explains all output /);
    expect(stdout).toContain("(kind-two-deletes)\n");
    expect(stdout).toMatch(/\noptional .*--dump, --dump-after, --digests or --events/);
    expect(stdout).not.toContain("\nprinted ");
    expect(stdout).toContain("\nfound     After operation 0, ");
  });

  test("exits with 0 for a correct program, which it also runs in the given scenario", {
    tags: "deep",
  }, async () => {
    const { code, stdout, stderr } = await explaining(mutant("none"), ...OWN.split(" "));
    expect(code).toBe(0);
    expect(stderr).toContain("the program passes your scenario\n");
    expect(stdout).toMatch(/^MATCH {2}nothing is wrong in \d+ kv scenarios/);
    expect(stdout).not.toMatch(/^wrong /m);
    // The suggested command must be safe to paste, whatever the program's arguments are.
    expect(stdout).toMatch(/\n {10}assay random --lab kv --program '.+' --count 1000\n$/);
  });

  test("explains a failure in a scenario that no suite has", { tags: "deep" }, async () => {
    const [wrong, right] = [mutant("commit-late"), mutant("none")];
    const body = `case "$*" in "--seed 77 "*) exec ${wrong} "$@" ;; *) exec ${right} "$@" ;; esac`;
    const command = script(temporaryFolder(), "own.sh", body);
    const { code, stdout } = await explaining(command, ...OWN.split(" "));
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /\nwrong +After operation \d+, replica 0's commit_index is .+ In a correct run: Put /,
    );
    expect(stdout).toContain(`\nshown by  ${command} --seed 77 `);
  });

  test("prints the mismatch, the rule, the cause and the next commands on one screen", {
    tags: "deep",
  }, async () => {
    const program = mutant("kind-two-deletes");
    const { code, stdout } = await explaining(program);
    expect(code).toBe(1);
    const lines = stdout.trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(32);
    const labels = lines.map((line) => /^ {0,2}([a-z]+) {2}/.exec(line)?.[1]).filter(Boolean);
    expect(labels[0]).toBe("cause");
    expect(labels).toEqual(expect.arrayContaining(["rerun", "rule", "next", "more"]));
    expect(stdout).toContain('\nrule      kv.md, "Workload"\n');
    expect(stdout).toContain("Kind 3 proposes Del(key).");
  });

  test("finds a wrong event of a program whose states are all correct", async () => {
    const right = `${mutant("none")} "$@"`;
    const body = `case "$*" in "--seed 42 "*) ;; *--events*) ${right} | sed 2d; exit ;; esac; exec ${right}`;
    const { code, stdout } = await explaining(script(temporaryFolder(), "events.sh", body));
    expect(code).toBe(1);
    expect(stdout).toMatch(/^UNEXPLAINED {2}every state is correct in .*, but not every event\n/);
    expect(stdout).toMatch(/^wrong +In operation \d+, .*\nshown by .* --events$/m);
  });

  test("fails a program that prints a wrong hash of some correct dumps", {
    tags: "deep",
  }, async () => {
    const body = `case "$*" in *--d* | *--events*) ;; *" --ops 16 "*) printf %064d 0; exit ;; esac`;
    const command = script(temporaryFolder(), "sha.sh", `${body}; exec ${mutant("none")} "$@"`);
    const { code, stdout } = await explaining(command);
    expect(code).toBe(1);
    expect(stdout).toMatch(/^UNEXPLAINED (.*\n)+check +Check your SHA-256/);
  });

  test("still fails a wrong program when its budget is spent", { tags: "deep" }, async () => {
    let hours = 0;
    const hurried = { ...UNTIMED, now: () => 3_600_000 * hours++ };
    const options = ["--budget", "7", "--format", "json"];
    const { code, stdout } = await explainWith(hurried, mutant("kind-two-deletes"), ...options);
    expect([code, JSON.parse(stdout)]).toMatchObject([1, { is_ended: true, spent_budget: 7 }]);
  });

  test("reports a program that prints no hash", async () => {
    const command = script(temporaryFolder(), "talks.sh", "echo hello");
    const { code, stdout } = await explaining(command);
    expect(code).toBe(2);
    expect(stdout).toMatch(
      /^BROKEN {2}the program doesn't print the hash that the contract requires/,
    );
    expect(stdout).toContain("\ncontract  hash: ");
  });

  test.each([
    ["crashes", "exit 7", "exited with code 7"],
    ["is not there", "exit 127", "could not run the program"],
  ])("exits with 2 for a program that %s", async (_, body, why) => {
    const { code, stdout } = await explaining(script(temporaryFolder(), "bad.sh", body));
    expect(code).toBe(2);
    expect(stdout).toMatch(/^TROUBLE {2}the program printed no hash, so nothing else was tried\n/);
    expect(stdout).toContain(why);
  });

  test("reports a crash with the program's error message and the smallest command", {
    tags: "deep",
  }, async () => {
    const crash = 'echo "starting" >&2; echo "assertion failed: a gap" >&2; exit 134';
    const body = `case " $* " in *" --cut 0"*) ${crash} ;; esac\nexec ${mutant("none")} "$@"`;
    const command = script(temporaryFolder(), "gap.sh", body);
    const file = join(temporaryFolder(), "report.json");
    const outputs = ["--format", "text", "--format", "json", "--output", file];
    const { code, stdout } = await explainWith(UNTIMED, command, ...outputs);
    expect(code).toBe(2);
    expect(stdout).toMatch(
      /^TROUBLE {2}the program crashes in \d+ of \d+ scenarios: assertion failed: a gap\n/,
    );
    expect(stdout).not.toMatch(/nothing is wrong|^MATCH /m);
    const { crash: crashReport, trouble } = explainReportSchema.parse(
      JSON.parse(readFileSync(file, "utf8")),
    );
    expect(trouble).toHaveLength(crashReport.scenarios);
    expect(crashReport).toMatchObject({
      message: "the program was killed by SIGABRT",
      stderr: "starting\nassertion failed: a gap\n",
      command: `${command} --seed 0 --ops 0 --keys 1 --scenario partition --cut 0`,
    });
    expect(stdout).toContain(`\n          ${crashReport?.command}\n`);
  });

  testRows(1, [
    ["in the scenario of the contract", '*" --digests"*'],
    ["only elsewhere", '*" --keys 128 "*" --digests"*'],
  ])("reports a nondeterministic program, and looks for no cause: %s", async (_, where) => {
    const folder = temporaryFolder();
    const right = `${mutant("none")} "$@"`;
    // The clock imitates a hash map's random order. Only the digests show it.
    const random = `${right} | sed "2s/.........$/$(date +%N)/"`;
    const body = `case " $*" in ${where}) ${random} ;; *) exec ${right} ;; esac`;
    const { code, stdout, stderr } = await explaining(script(folder, "random.sh", body));
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /^BROKEN {2}the program is nondeterministic: runs of the same command first differ in operation 1\n(.*\n)*run twice .* --digests\n/,
    );
    expect(stderr).not.toContain("longer search");
  });

  test("uses the other scenarios to explain a program that crashes in one", {
    tags: "deep",
  }, async () => {
    const command = script(
      temporaryFolder(),
      "sometimes.sh",
      [
        'case " $* " in *" --ops 2000 "*) exit 9 ;; esac',
        `exec ${mutant("kind-two-deletes")} "$@"`,
      ].join("\n"),
    );
    const { code, stdout } = await explaining(command, "--format", "json");
    const report = explainReportSchema.parse(JSON.parse(stdout));
    expect(code).toBe(1);
    expect(report.trouble.length).toBeGreaterThan(0);
    expect(report.answer?.explanations[0]).toMatchObject({ certainty: "reproduces" });
    expect(report.answer?.explanations[0]?.changes[0]?.bug).toBe("kind-two-deletes");
  });

  test.each([
    [["--budget", "0"], '--budget is "0"; expected a decimal integer 1 .. 86400'],
    [["--format", "svg"], '--format is "svg"; expected one of text, json, markdown'],
    [["--endpoint", "oracle"], '--endpoint is "oracle"; expected an http(s) URL'],
    [["--lab", "nosuch"], 'unknown lab "nosuch"'],
  ])("refuses %j", async (words, why) => {
    const line = words[0] === "--lab" ? words : ["--lab", "kv", ...words];
    const { code, stderr } = await runCli(["explain", "--program", "true", ...line]);
    expect(code).toBe(2);
    expect(stderr).toContain(why);
  });

  describe("with an --endpoint whose responses are unreadable", () => {
    const server = createServer((request, response) => {
      request.resume().on("end", () => response.end('{"schema_version":1}'));
    });
    beforeAll(() => new Promise<void>((done) => server.listen(0, "127.0.0.1", done)));
    afterAll(() => {
      server.closeAllConnections();
      server.close();
    });
    const ask = (bug: string) => {
      const { port } = server.address() as AddressInfo;
      return explaining(mutant(bug), "--endpoint", `http://127.0.0.1:${port}/`);
    };

    test("doesn't pass a correct program", async () => {
      const { code, stdout } = await ask("none");
      expect(code).toBe(2);
      expect(stdout).toMatch(/^TROUBLE /);
      expect(stdout).toContain("sent a response that this version can't parse");
    });
  });

  test("has a help text", async () => {
    const { code, stdout } = await runCli(["explain", "--help"]);
    expect({ code, begin: stdout.slice(0, 32) }).toEqual({
      code: 0,
      begin: "assay explain --program CMD --la",
    });
  });
});

test.each([
  ["events", "--scenario", "A"],
  ["exam", "--scenario", "A", "--require", "digests"],
  ["explain"],
])("assay %s names a wrong timer constant as the cause", { tags: "deep" }, async (...words) => {
  const program = mutantProgram("raft timers-40-150-150");
  const { code, stdout } = await runCli([...words, "--lab", "raft", "--program", program], {
    effort: BRIEF,
  });
  expect(code).toBe(1);
  expect(stdout).toMatch(/cause +\w+: Your heartbeat interval is 40,/);
  expect(stdout).not.toMatch(/(missing|extra) reset/);
});
