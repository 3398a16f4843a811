import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explainRunOutputs } from "../../../src/diagnose/explain/explain.ts";
import { findLab } from "../../../src/labs/index.ts";
import { computeVersions } from "../../../src/labs/version.ts";
import { explainResponse } from "../../../src/report/explain/explain_document.ts";
import { explainReportSchema } from "../../../src/report/explain/explain_schema.ts";
import { testRows } from "../../support/deep.ts";
import { BRIEF, UNTIMED } from "../efforts.ts";
import {
  BIN_COMMAND,
  COMPILE_CACHE_ENV,
  mutantProgram,
  program,
  published,
  run,
  runCli,
  script,
  temporaryFolder,
} from "../support.ts";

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
    // The search must not be cut short, however slow the machine is.
    const line = `${BIN_COMMAND} explain --lab kv --program "${command}" --budget 86400 --details ${outputs}`;
    // Interrupt at the 200 new scenarios of the proof.
    const wait = `until grep -q "new scenarios" err; do kill -0 $pid || break; sleep 0.05; done`;
    const bash = `set -m; ${line} 2>err & pid=$!; ${wait}; kill -INT $pid; wait $pid; code=$?; cat err >&2; exit $code`;
    const { code, stdout, stderr } = await run("bash", ["-c", bash], {
      cwd: folder,
      env: COMPILE_CACHE_ENV,
    });
    expect(code).toBe(1);
    expect(stdout).toMatch(/^EXPLAINED {2}2 causes together explain everything seen in /);
    expect(stdout).toMatch(
      /\n {2}cause +(proven|found): .*\(commit-late with kind-two-deletes\)\n/,
    );
    expect(stdout).toContain("\n  wrong     In operation 0 ");
    expect(stderr.indexOf("assay explain: wrong: In operation ")).toBeLessThan(
      stderr.indexOf("assay explain: looks for the cause in "),
    );
    expect(stdout).toContain("\n  smallest  ");
    expect(stderr).toContain("assay explain: shrinks the smallest failing scenario\n");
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
        sentence: expect.stringMatching(/ this happens: Del .+; expected: Put /),
      }),
    );
    expect(report.first_event).toMatchObject({ sentence: events[0]?.sentence });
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
    expect(stdout).toMatch(/^EXPLAINED {2}one cause explains everything /);
    expect(stdout).toContain("(kind-two-deletes)\n");
    expect(stdout).toMatch(/\n {2}lacks +--dump: .*\n.*\n +--digests: .*\n +--events: /);
    expect(stdout).not.toContain("\n  printed ");
    expect(stdout).toContain("in operation 0, the first wrong operation:");
  });

  test("exits with 0 for a correct program, which it also runs in the given scenario", {
    tags: "deep",
  }, async () => {
    const { code, stdout, stderr } = await explaining(mutant("none"), ...OWN.split(" "));
    expect(code).toBe(0);
    expect(stderr).toContain("runs the program with --seed 77 ");
    expect(stderr).toContain("the program is correct in that scenario\n");
    expect(stdout).toMatch(/^MATCH {2}nothing is wrong in \d+ scenarios of kv/);
    expect(stdout).not.toContain("wrong state");
    // The suggested command must be safe to paste, whatever the program's arguments are.
    expect(stdout).toMatch(/\n {12}assay random --lab kv --program '.+' --count 1000\n$/);
  });

  test("explains a failure in a scenario that no suite has", { tags: "deep" }, async () => {
    const [wrong, right] = [mutant("commit-late"), mutant("none")];
    const body = `case "$*" in "--seed 77 "*) exec ${wrong} "$@" ;; *) exec ${right} "$@" ;; esac`;
    const command = script(temporaryFolder(), "own.sh", body);
    const { code, stdout } = await explaining(command, ...OWN.split(" "));
    expect(code).toBe(1);
    expect(stdout).toMatch(
      /\n {2}wrong +After operation \d+ \(in a correct run: Put .+\) commit_index of replica 0 is /,
    );
    expect(stdout).toContain(`\n  rerun     ${command} --seed 77 `);
  });

  test("prints the mismatch, the rule, the cause and the next commands on one screen", {
    tags: "deep",
  }, async () => {
    const program = mutant("kind-two-deletes");
    const { code, stdout, stderr } = await explaining(program);
    expect(code).toBe(1);
    const lines = stdout.trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(24);
    const labels = lines.map((line) => /^ {2}(\w+) /.exec(line)?.[1]).filter((one) => one);
    expect(labels.slice(0, 2)).toEqual(["wrong", "rule"]);
    expect(labels).toEqual(expect.arrayContaining(["rerun", "next", "more"]));
    expect(stdout).toContain('\n  rule      kv.md, "Workload"\n');
    expect(stdout).toContain("Kind 3 proposes Del(key).");
    const [found, then] = ["found what goes wrong first:", "checks the contract"].map((text) =>
      stderr.indexOf(text),
    );
    expect(found).toBeGreaterThan(0);
    expect(found).toBeLessThan(then as number);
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
    expect(stdout).toContain("\n  broken    hash: ");
  });

  test.each([
    ["crashes", "exit 7", "ended with exit code 7"],
    ["is not there", "exit 127", "could not run the program"],
  ])("exits with 2 for a program that %s", async (_, body, why) => {
    const { code, stdout } = await explaining(script(temporaryFolder(), "bad.sh", body));
    expect(code).toBe(2);
    expect(stdout).toMatch(/^TROUBLE {2}the program could not be run\n/);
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
      /^TROUBLE {2}the program crashes in 7 of 21 scenarios: assertion failed: a gap\n/,
    );
    expect(stdout).not.toMatch(/nothing is wrong|all suites pass/);
    const { crash: found, trouble } = explainReportSchema.parse(
      JSON.parse(readFileSync(file, "utf8")),
    );
    expect(trouble).toHaveLength(7);
    expect(found).toMatchObject({
      message: "the program was killed by SIGABRT; expected exit code 0",
      stderr: "starting\nassertion failed: a gap\n",
      command: `${command} --seed 0 --ops 0 --keys 1 --scenario partition --cut 0`,
    });
    expect(stdout).toContain(`\n            ${found?.command}\n`);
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
      /^BROKEN {2}the program is nondeterministic: runs of the same command differ first in operation 1\n {2}run twice .* --digests\n/,
    );
    expect(stdout).not.toContain("cause\n");
    expect(stderr).not.toContain("goes wrong first");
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
    [["--lab", "nosuch"], 'there is no lab "nosuch"'],
  ])("refuses %j", async (words, why) => {
    const line = words[0] === "--lab" ? words : ["--lab", "kv", ...words];
    const { code, stderr } = await runCli(["explain", "--program", "true", ...line]);
    expect(code).toBe(2);
    expect(stderr).toContain(why);
  });

  describe("with --endpoint", () => {
    const folder = temporaryFolder();
    const right = program(folder, "right", [published("A", "kv")]);
    const [answered, asked]: [object[], unknown[]] = [[], []];
    const server = createServer(async (request, response) => {
      const chunks: Buffer[] = [];
      for await (const chunk of request) chunks.push(chunk as Buffer);
      asked.push([request.method, request.url, JSON.parse(String(Buffer.concat(chunks)))]);
      response.end(JSON.stringify(answered.shift() ?? {}));
    });
    beforeAll(() => new Promise<void>((done) => server.listen(0, "127.0.0.1", done)));
    afterAll(() => {
      server.closeAllConnections();
      server.close();
    });
    const ask = async (answer: object) => {
      answered.push(answer);
      const { port } = server.address() as AddressInfo;
      const { code, stdout, stderr } = await explainWith(
        UNTIMED,
        right,
        "--endpoint",
        `http://127.0.0.1:${port}/`,
      );
      return { code, stdout, stderr };
    };

    test("sends everything it saw, and prints the answer", async () => {
      const lab = findLab("kv");
      const found = await explainRunOutputs(lab, []);
      const answer = explainResponse({ ...found, next: null }, await computeVersions(lab), null);
      const { code, stdout } = await ask({ ...answer, more: "than this version knows" });
      expect(asked.at(-1)).toEqual(["POST", "/v1/labs/kv/explain", { observations: [] }]);
      expect({ code, stdout }).toMatchObject({ code: 1 });
      // The oracle finds nothing wrong, but the program supports only one scenario.
      expect(stdout).toMatch(/^TROUBLE {2}the program crashes in 8 of 8 scenarios: cat: /);
      expect(stdout).toContain("\n  seen      0 scenarios, 0 of them failing\n");
    });

    test("exits with 2 for an unreadable response", async () => {
      const { code, stderr } = await ask({ schema_version: 1 });
      expect(code).toBe(2);
      expect(stderr).toContain("gave an answer that this version can't read");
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

test.each([["events", "--scenario", "A"], ["exam", "--scenario", "A"], ["explain"]])(
  "assay %s names a wrong timer constant as the cause",
  { tags: "deep" },
  async (...words) => {
    const program = mutantProgram("raft timers-40-150-150");
    const { code, stdout } = await runCli([...words, "--lab", "raft", "--program", program], {
      effort: BRIEF,
    });
    expect(code).toBe(1);
    expect(stdout).toMatch(/cause +\w+: Your heartbeat interval is 40,/);
    expect(stdout).not.toContain("reset it");
  },
);
