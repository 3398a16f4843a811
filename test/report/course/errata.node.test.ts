import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect, test } from "vitest";
import { scoreFirstLead } from "../../../scripts/planted/first_lead.ts";
import { classifyLog } from "../../../scripts/planted/planted_jobs.ts";
import { YieldCounter } from "../../../src/base/work.ts";
import { expected } from "../../../src/engine/expected.ts";
import { verify } from "../../../src/engine/verify.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { type Exam, examSchema } from "../../../src/exam/exam.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { HTML } from "../../../src/exam/formats/html.ts";
import { PROGRAMS_FORMATS } from "../../../src/exam/formats/programs_formats.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { examOfReport } from "../../../src/exam/verdict/exam_of.ts";
import { afterStep, scenarioById } from "../../../src/labs/define.ts";
import { LABS } from "../../../src/labs/index.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { paxos } from "../../../src/labs/paxos/index.ts";
import { raft } from "../../../src/labs/raft/index.ts";
import { REGISTRY } from "../../../src/labs/registry.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { withGuess } from "../../../src/report/dump/guessed_report.ts";
import { reportSchema } from "../../../src/report/schema.ts";
import { renderText, summarizeWithNextStep } from "../../../src/report/text.ts";
import { examineProgram } from "../../exam/store_job.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { createProgramFactory, listWrongDumps } from "../../support/sample_programs.ts";

/** @module-tag integration */

const context = {
  registry: REGISTRY,
  origin: "http://127.0.0.1:8787",
  runContext: {
    counter: new YieldCounter(),
    pause: async () => undefined,
    readIndex: servedCauseIndex(),
  },
};

const [rafts, paxoses] = await Promise.all([raft, paxos].map(createProgramFactory));
const BY_COURSE = rafts.build(["vigna-constant", "next-index-plus-one", "reject-no-retry"]);
const CORRECT = rafts.build([]);
/** A hash that no cause reproduces. */
const UNKNOWN = "ab".repeat(32);

const withTrailingBytes = (dump) => Buffer.concat([dump, dump.subarray(9, 30)]);
const hashesOf = (program) => (line) => program.run(line, []);
const examine = async (lab, run, suite = lab.suites[0]) =>
  (await examineProgram(lab, run, { suite, context })).exam;

/** Replaces a program's result in one scenario. */
function inScenario(lab, id, result, run) {
  const { flags } = scenarioById(lab, id);
  return (line) => (line === flags ? result() : run(line));
}

const failing = (id, lab, program) =>
  inScenario(lab, id, () => ({ stdout: UNKNOWN }), hashesOf(program));

const renderAll = (exam) =>
  Object.entries({ ...REPORT_FORMATS, html: HTML })
    .filter(([name]) => name !== "json")
    .map(([name, { render }]) => [name, render(exam)]);

let EXAM: Exam;
beforeAll(async () => {
  EXAM = await examine(raft, hashesOf(BY_COURSE));
});

describe("an exam", () => {
  test("lists the errata if no cause reproduces the published hashes", () => {
    expect(renderExamText(examSchema.parse(EXAM))).toContain(`
errata    If you followed the course, check these first:
          Use 0xBF58476D1CE4E7B5 as splitmix64's first multiplier. In the course, a unit test needs ...E5B9.
          Use the payloads cmd-<i>, starting at cmd-0. In the course, payloads are p00, p01.
          Let a heartbeat carry the entries that the follower lacks. In the course, one page has empty heartbeats.
          After a successful reply, use match_index as the next prev_index. In the course, next_index = match_index + 1 can skip an entry.
          Raft's heartbeat and prev_index rules change a hash only together with the course's other rules.
next      `);
  });

  test("lists them in every format, and links to them in none", () => {
    for (const [format, output] of renderAll(EXAM)) {
      expect(output, format).toContain("use match_index as the next prev_index");
      expect(output, format).not.toContain("course#errata");
    }
  });

  test("lists Paxos's own", async () => {
    const { errata } = chooseAnswer(await examine(paxos, failing("C", paxos, paxoses.build([]))));
    expect(errata.lines).toEqual([
      expect.stringContaining("0xBF58476D1CE4E7B5"),
      expect.stringMatching(/granted Prepare.*left open/),
      paxos.course.errata.caveat,
    ]);
  });

  test("of several programs lists them once, and names those that need them", async () => {
    const passed = await examine(raft, hashesOf(CORRECT));
    const exams = Object.entries({ a: EXAM, b: EXAM, c: passed });
    const log = PROGRAMS_FORMATS.text({ programs: exams.map(([name, exam]) => ({ name, exam })) });
    expect(log.match(/^errata .*/gm)).toEqual([expect.stringMatching(/ first in a and b:$/)]);
  });

  test("lists them beside an ignored flag that doesn't explain every wrong hash", () => {
    expect(chooseAnswer({ ...EXAM, ignored_flags: ["--partition"] }).errata).not.toEqual([]);
  });

  const basic = raft.suites.find(({ id }) => id === "basic");
  const unpublished = basic.scenarios.find(({ id }) => !raft.scenarios.some((s) => s.id === id));
  const mixedSuite = { ...basic, scenarios: [...raft.scenarios, unpublished] };
  const failingUnpublished = (program) => failing(unpublished.id, raft, program);
  const VIGNA = rafts.build(["vigna-constant"]);

  test.each([
    [
      "a cause reproduces every hash",
      () => examine(raft, hashesOf(VIGNA)),
      ({ conclusion }) => conclusion.explained_by[0].bug === "vigna-constant",
    ],
    [
      "a cause reproduces only the published hashes",
      () => examine(raft, failingUnpublished(VIGNA), mixedSuite),
      ({ conclusion }) => conclusion.diagnosis.findings[0].gives_published === "all",
    ],
    [
      "only an unpublished scenario fails",
      () => examine(raft, failingUnpublished(CORRECT), mixedSuite),
      ({ conclusion }) => conclusion.has_published_hashes,
    ],
    [
      "the program crashes",
      () =>
        examine(
          raft,
          inScenario(raft, "D", () => ({ code: 139 }), hashesOf(BY_COURSE)),
        ),
      ({ totals }) => totals.trouble === 1,
    ],
    [
      "the program is nondeterministic",
      () => {
        let count = 0;
        const vary = () => ({ stdout: `${count++}`.padStart(64, "a") });
        return examine(raft, inScenario(raft, "B", vary, hashesOf(CORRECT)));
      },
      ({ differing_runs }) => differing_runs !== undefined,
    ],
    [
      "the log has a first wrong event",
      () => examine(raft, (line) => BY_COURSE.run(line, ["events"])),
      ({ conclusion }) => conclusion.first_fault.section !== null,
    ],
    [
      "an ignored flag explains every wrong hash",
      () => examine(raft, (line) => CORRECT.run(line.replace(/ --partition \S+/, ""), [])),
      ({ ignored_flags }) => ignored_flags !== undefined,
    ],
    ...[zab, kv].map((lab) => [
      `the lab is ${lab.id}`,
      async () => examine(lab, failing("A", lab, (await createProgramFactory(lab)).build([]))),
      ({ conclusion }) => conclusion.explained_by.length === 0,
    ]),
    [
      "an earlier version saved it",
      () => {
        const { course_errata: _, ...conclusion } = EXAM.conclusion;
        return examSchema.parse({ ...EXAM, conclusion });
      },
      ({ conclusion }) => conclusion.is_published_exam,
    ],
  ])("omits them if %s", async (_, examOf, isThatCase) => {
    const exam = await examOf();
    expect([exam.totals.failed > 0, isThatCase(exam)]).toEqual([true, true]);
    for (const [format, output] of renderAll(exam)) expect(output, format).not.toContain("errata");
  });

  test("lists them only with --details if the dump shown has trailing bytes", async () => {
    const exam = await examine(raft, (line) => {
      const { stdout, ...rest } = CORRECT.run(line.replace(/( --dump)?$/, " --dump"), ["dump"]);
      if (stdout === undefined) return rest;
      const dump = withTrailingBytes(stdout);
      return { stdout: line.endsWith(" --dump") ? dump : hash("sha256", dump) };
    });
    const { failure, errata } = chooseAnswer(exam);
    expect([failure.report.verdict, errata.isDetail]).toEqual(["trailing-bytes", true]);
  });

  test("isn't scored by what the errata mention", () => {
    const [list] = /^errata .*(\n {10}.*)*/m.exec(renderExamText(EXAM));
    const plant = { lab: "raft", rules: ["prev_index"], is: ["splitmix64"] };
    expect([classifyLog(plant, list), scoreFirstLead(plant, list)]).toEqual(["no lead", "no lead"]);
    expect(classifyLog(plant, `cause     likely: Another bug\n${list}`)).toBe("names another");
  });
});

describe("the report on one dump or hash", () => {
  const reportOn = async (scenario, actual, more = {}) =>
    reportSchema.parse(await verify(await expected(scenario), actual, { ...context, ...more }));
  const F = scenarioById(raft, "F");
  const wrongDump = listWrongDumps(BY_COURSE).find(({ scenario }) => scenario.flags === F.flags);
  const LINK = "http://127.0.0.1:8787/docs/course#errata";

  test.each(["dump", "sha256"])("links to the errata if its %s has no cause", async (kind) => {
    const report = await reportOn(F, wrongDump[kind]);
    expect(renderText(report).match(/^ +errata .*(\n {12}.*)*/gm)).toEqual([
      `  errata    If you followed the course, check its errata first: ${LINK}`,
    ]);
    const others = renderAll(examOfReport(report, "raft/F", "")).filter(
      ([name]) => name !== "text",
    );
    for (const [format, output] of others) expect(output, format).toContain(LINK);
  });

  test("links to the file without an oracle", async () => {
    const report = await reportOn(F, UNKNOWN, { origin: null });
    expect(summarizeWithNextStep(report).errataLink).toBe("docs/course.md#errata");
  });

  test("links to them beside a mutation", async () => {
    for (const id of rafts.mutationIds) {
      const [wrong] = listWrongDumps(rafts.build([id]));
      const summary = wrong && summarizeWithNextStep(await reportOn(wrong.scenario, wrong.dump));
      if (summary?.causes[0]?.bug === null && summary.causes[0].certainty === "reproduces")
        return expect(summary.errataLink).toBe(LINK);
    }
    expect.unreachable("no mutation is reported as one");
  });

  test.each([
    ["it matches", () => reportOn(F, raft.scenarios.at(-1).sha256)],
    [
      "a known bug reproduces it",
      () => {
        const [{ scenario, dump }] = listWrongDumps(rafts.build(["vigna-constant"]));
        return reportOn(scenario, dump);
      },
    ],
    ["it has trailing bytes", async () => reportOn(F, withTrailingBytes((await expected(F)).dump))],
    ["it isn't a dump", () => reportOn(F, Buffer.from("usage: raftctl FLAGS\n"))],
    ["the scenario isn't published", () => reportOn(scenarioById(raft, "B01"), UNKNOWN)],
    ["the state isn't final", () => reportOn(afterStep(F, "200"), UNKNOWN)],
    ["the scenario is a guess", async () => withGuess(await reportOn(F, UNKNOWN), { others: [] })],
    ["no cause was looked for", () => reportOn(F, UNKNOWN, { until: "place" })],
    ["the lab is zab", () => reportOn(scenarioById(zab, "A"), UNKNOWN)],
    ["the lab is kv", () => reportOn(scenarioById(kv, "A"), UNKNOWN)],
    [
      "an earlier version saved it",
      async () => {
        const { has_course_errata: _, ...saved } = await reportOn(F, UNKNOWN);
        return reportSchema.parse(saved);
      },
    ],
  ])("has no link if %s", async (_, reportOf) => {
    expect(renderText(await reportOf(), undefined, true)).not.toContain("errata");
  });
});

describe("the table in course.md", () => {
  const [, section] = readFileSync("docs/course.md", "utf8").replaceAll("`", "").split(/^## /m);
  const rows = [...section.matchAll(/^\| (.*) \| (.*) \| (.*) \|$/gm)].map(
    ([, labs, course, instead]) => ({ labs: labs.split(", "), course, instead }),
  );

  test("begins the page, and covers every lab", () => {
    expect(section).toMatch(/^Errata\n/);
    for (const { id } of LABS) expect(rows.flatMap(({ labs }) => labs)).toContain(id);
  });

  test.each(LABS.filter(({ course }) => course.errata))("has exactly the errata of $id", (lab) => {
    const { items, caveat } = lab.course.errata;
    // A wrong description of a dump changes no program, so logs don't list it.
    const rules = rows.filter(({ labs, course }) => labs.includes(lab.id) && !/^Dump/.test(course));
    expect(rules.map(({ course, instead }) => [course.toLowerCase(), instead])).toEqual(
      items.map(({ course, instead }) => [course.toLowerCase(), instead]),
    );
    expect(section).toContain(caveat);
  });
});
