import { globSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LOGS_FOLDER } from "../../../scripts/logs/log_files.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { loadAutoSuite } from "../../../src/exam/plan/auto_suite.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { renderText } from "../../../src/report/text.ts";
import { expectSameAdvice, expectSameAdviceInExam } from "../../exam/answer/advice_law.ts";
import {
  expectCommandsToParse,
  expectCommandsToStayWhole,
  renderEveryFormat,
} from "../../exam/answer/command_law.ts";
import { expectNoScenarioFlagAsNext } from "../../exam/answer/next_law.ts";
import { examineProgram } from "../../exam/store_job.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { listWrongDumps, type Outputs, type SampleProgram } from "../../support/sample_programs.ts";
import { servePrograms } from "../served_programs.ts";
import { runCli, write } from "../support.ts";
import { expectPinned } from "./pinned.ts";
import {
  CORRECT,
  COUNTER_FROM_ZERO,
  listProgramsByFile,
  MISLEADING,
  STORES,
  UNFINISHED,
} from "./programs.ts";

/** Pins the logs of exams, the curl job and reports on one dump. */

/** The settings of a deployed oracle that is asked for text. */
const context = {
  registry: REGISTRY,
  origin: "http://127.0.0.1:8787",
  isBrief: true,
  runContext: {
    counter: new YieldCounter(),
    pause: async () => undefined,
    readIndex: servedCauseIndex(),
  },
};

/** A file's programs take turns in which outputs they support. */
const OUTPUTS: readonly Outputs[] = [["dump"], [], ["dump", "events"]];

const formatOutputs = (outputs: Outputs) => ["hash", ...outputs].join("+");

async function collectSubmissionLogs(program: SampleProgram) {
  const [wrong] = listWrongDumps(program);
  const logs = [];
  if (wrong === undefined) return logs;
  for (const [kind, actual] of Object.entries({ dump: wrong.dump, hash: wrong.sha256 })) {
    const report = await verify(await expected(wrong.scenario), actual, context);
    expectSameAdvice(report);
    expectCommandsToStayWhole((paint) => renderText(report, paint, true));
    logs.push({ title: `${program.title} [${kind}]`, text: renderText(report) });
  }
  return logs;
}

async function collectJobLog(program: SampleProgram, wanted: Outputs) {
  const { lab, title, lacksEvents, needsAutoSuite, run } = program;
  const outputs = wanted.filter((name) => name !== "events" || !lacksEvents);
  const job = { suite: needsAutoSuite ? await loadAutoSuite(lab) : lab.suites[0], context };
  const { exam, log } = await examineProgram(lab, (line) => run(line, outputs), job);
  await expectCommandsToParse(...renderEveryFormat(exam));
  expectSameAdviceInExam(exam);
  expectNoScenarioFlagAsNext(exam);
  return { title: `${title} [curl job, ${formatOutputs(outputs)}]`, text: log };
}

async function collectExamLog(ports: Record<string, SampleProgram>, outputs: Outputs, flags = "") {
  const entries = Object.entries(ports);
  const cwd = await servePrograms(
    Object.fromEntries(entries.map(([name, { run }]) => [name, (line) => run(line, outputs)])),
  );
  const command = `exam --lab ${entries[0][1].lab.id} ${flags}`.trim();
  const programs = entries.map(([name]) => `--program=./${name}`);
  const formats = ["--format=text", "--format=json", "--output=exam.json"];
  const args = [...command.split(" "), ...programs, ...formats, "--jobs=1"];
  const { code, stdout } = await runCli(args, { cwd });
  const exam = JSON.parse(readFileSync(join(cwd, "exam.json"), "utf8"));
  await expectCommandsToParse(...renderEveryFormat(exam));
  if (entries.length === 1) expectNoScenarioFlagAsNext(exam);
  const bugs = entries.map(([name, { title }]) => `${name}: ${title}`).join(" ");
  return {
    title: `${bugs} [${command}, ${formatOutputs(outputs)}]`,
    text: `${stdout}(exit code ${code})\n`,
  };
}

const PROGRAMS_BY_FILE = listProgramsByFile();

test.each(Object.keys(PROGRAMS_BY_FILE))("the oracle's logs match %s.txt", async (file) => {
  const logs = [];
  for (const [i, program] of PROGRAMS_BY_FILE[file].entries()) {
    logs.push(...(await collectSubmissionLogs(program)));
    logs.push(await collectJobLog(program, OUTPUTS[i % OUTPUTS.length]));
  }
  await expectPinned(file, logs);
});

const EXAMS_BY_FILE = {
  local_exams: [
    [{ port: CORRECT.courseZab }, []],
    [{ port: COUNTER_FROM_ZERO }, []],
    [{ port: UNFINISHED.idle }, ["dump"]],
    [{ port: UNFINISHED.stalledByCut }, []],
    [{ port: STORES.missingDigit }, []],
    [{ port: STORES.twoBugs }, ["dump"]],
    [{ port: STORES.decimalHeader }, ["dump"]],
    [{ port: MISLEADING.staleEpoch }, [], "--suite auto"],
    [{ port: MISLEADING.uncountedLeader }, [], "--suite auto"],
  ],
  cross_exams: [
    [{ a: CORRECT.courseZab, b: CORRECT.courseZab }, [], "--cross"],
    [{ a: CORRECT.courseZab, b: UNFINISHED.idle }, [], "--cross"],
    [{ a: UNFINISHED.unsentCommit, b: CORRECT.courseZab }, [], "--cross --suite auto"],
    [{ a: CORRECT.courseZab, b: UNFINISHED.unsentPropose }, ["dump", "events"], "--cross"],
    [{ a: CORRECT.courseZab, b: COUNTER_FROM_ZERO }, ["dump"], "--cross"],
    [{ a: STORES.staleValue, b: STORES.staleValue }, [], "--cross"],
    [{ a: CORRECT.store, b: STORES.decimalHeader }, ["dump"], "--cross"],
  ],
};

test.each(Object.keys(EXAMS_BY_FILE))("the command line's logs match %s.txt", async (file) => {
  const logs = [];
  for (const exam of EXAMS_BY_FILE[file]) logs.push(await collectExamLog(...exam));
  await expectPinned(file, logs);
});

const GREETING_LAYOUT = `meta: {id: greeting}
seq:
  - {id: kind, type: u1}
  - {id: text, type: strz, encoding: ASCII, -assay-culprit: The text is a C string.}
`;

test("a custom lab's logs match custom_labs.txt", async () => {
  // The 0A rules out `curl -d`, so that only a shell variable gives the same bytes as the bug.
  const unterminated = "\x01hello\nworld";
  const cwd = await servePrograms({
    reference: () => ({ stdout: `${unterminated}\0` }),
    port: () => ({ stdout: unterminated }),
  });
  mkdirSync(join(cwd, "greeting"));
  write(cwd, "greeting/cases.tsv", "--lines 2\ttwo\n");
  write(cwd, "greeting/layout.ksy", GREETING_LAYOUT);
  write(cwd, "dump.bin", unterminated);
  await runCli(["record", "--lab=./greeting", "--program=./reference"], { cwd });
  const logs = [];
  for (const command of ["exam --program ./port", "verify --scenario two dump.bin"]) {
    const { code, stdout } = await runCli([...command.split(" "), "--lab=./greeting"], { cwd });
    const title = `A string is written without its NUL terminator. [${command}]`;
    const portable = stdout.replace(/^machine .*\n\n/m, "");
    logs.push({ title, text: `${portable}(exit code ${code})\n` });
  }
  await expectPinned("custom_labs", logs);
});

test("fixtures/logs has no file that these tests don't compare", () => {
  const named = globSync(join(import.meta.dirname, "*.test.ts")).flatMap((path) =>
    [...readFileSync(path, "utf8").matchAll(/expectPinned\("(\w+)"/g)].map(([, file]) => file),
  );
  const compared = [...Object.keys({ ...PROGRAMS_BY_FILE, ...EXAMS_BY_FILE }), ...named].map(
    (file) => `${file}.txt`,
  );
  expect(readdirSync(LOGS_FOLDER).filter((file) => !compared.includes(file))).toEqual([]);
});
