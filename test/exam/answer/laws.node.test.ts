import { hash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { expectedHash } from "../../../src/engine/expected.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { REPORT_FORMATS } from "../../../src/exam/formats/formats.ts";
import { HTML } from "../../../src/exam/formats/html.ts";
import { PROGRAMS_FORMATS } from "../../../src/exam/formats/programs_formats.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { variantsOf } from "../../../src/labs/parts/bug.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { firstDivergenceOf } from "../../../src/report/dump/rebuilt_dump.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { DEEP_SEED, integrationRows } from "../../support/deep.ts";
import { expectSameAdviceInExam } from "./advice_law.ts";
import { expectCommandsToParse, renderEveryFormat } from "./command_law.ts";
import { examByJob, ports, runPort } from "./drawn_ports.ts";
import { expectNoScenarioFlagAsNext } from "./next_law.ts";
import { expectOneRunAndStep } from "./one_run_law.ts";

/**
 * Properties that every failing exam's log must have. Expected values come from the random port and
 * the report's JSON, never from the log.
 */

const CORRECT = await examByJob({ rules: "assay", mistake: "none", outputs: [] });

/** Renders every format except JSON, both for the port alone and together with a correct port. */
function formatsOf(exam): [string, string][] {
  const programs = [
    { name: "good", exam: CORRECT },
    { name: "bad", exam },
  ];
  const alone = Object.entries({ ...REPORT_FORMATS, html: HTML }).map(([name, { render }]) => [
    name,
    render(exam),
  ]);
  const several = Object.entries(PROGRAMS_FORMATS).map(([name, render]) => [
    `${name} of two`,
    render({ programs }),
  ]);
  return [...alone, ...several].filter(([name]) => !name.startsWith("json"));
}

const plain = (text: string) => text.replace(/%0A|\\[nu]|&#?\w+;/g, " ").replace(/[^a-z0-9]/gi, "");

function expectInEveryFormat(exam, ...texts: string[]) {
  for (const [format, output] of formatsOf(exam))
    for (const text of texts) expect(plain(output), `${format} has ${text}`).toContain(plain(text));
}

const labelled = (log: string, label: string) =>
  log.split("\n").filter((line) => new RegExp(`^ {0,2}(${label}) {2,}\\S`).test(line));

const wrongPublished = ({ cases }) =>
  cases.filter(({ report }) => report?.provenance === "published" && report.verdict !== "match");

const reproducing = ({ conclusion }) =>
  conclusion?.diagnosis?.findings.find(
    ({ certainty, is_weak }) => certainty === "reproduces" && !is_weak,
  );

const brokenInvariants = ({ cases }) =>
  cases.flatMap(
    ({ report }) => report?.violations.filter((violation) => !violation.course_may_break) ?? [],
  );

const hasOtherHash = ({ cases }) => cases.some(({ dump_fault }) => dump_fault === "other-hash");

/** Removes the TROUBLE case from the log, because it shows a separate run. */
const withoutTrouble = (log: string) => log.replace(/^TROUBLE {2}.*?(\n\n|$(?![\s\S]))/ms, "");

/**
 * Finds the distinct runs in a log. A shortened run has the same seed and nodes as its original, so
 * the two count as one.
 */
const runsIn = (text: string) => new Set(text.match(/--seed \d+ --nodes \d+/g));

const LEAD = /^(cause|wrong|broken|flags|also) {2,}(?! |not found)/;

const LAWS = {
  "the count comes first, and the totals last"(_, exam, log: string) {
    const lines = log.trimEnd().split("\n");
    const { passed, failed, trouble } = exam.totals;
    if (failed > 0)
      expect(lines[0]).toMatch(new RegExp(`^${failed} of ${exam.cases.length} cases failed: `));
    expect(lines.at(-1)).toBe(`${passed} passed, ${failed} failed, ${trouble} in trouble`);
  },

  "the count names each case that the log shows"(_, __, log: string) {
    const named = log.slice(0, log.indexOf("\n")).match(/\w+/g);
    for (const [, id] of log.matchAll(/^(?:FAILED|TROUBLE) +zab\/(\w+)/gm))
      expect(named).toContain(id);
  },

  "a scenario that is said to fail does, and none that ran is left to try"(_, exam, log: string) {
    const outcomeOf = (id: string) => exam.cases.find(({ name }) => name === `zab/${id}`)?.outcome;
    const failed = /failed: ([A-Z\d, ]+)/.exec(log)?.[1].match(/\w+/g) ?? [];
    for (const id of failed) expect(outcomeOf(id), id).toBe("failed");
    const details = renderExamText(exam, { isDetailed: true });
    for (const [, id] of details.matchAll(/If your program passes scenario (\w+)/g))
      expect(outcomeOf(id), id).toBeUndefined();
  },

  async "a known bug that is said to reproduce hashes does"(_, exam) {
    for (const finding of exam.conclusion?.diagnosis?.findings ?? []) {
      const { bug, kind, gives, gives_published } = finding;
      if (bug === null || finding.with || (gives !== "output" && gives_published !== "all"))
        continue;
      const claimed = exam.cases.filter(
        ({ report }) => report && (gives === "output" || report.provenance === "published"),
      );
      const hashesWith = async ({ variant }) => {
        const mistake = { [kind === "encoding" ? "encoding" : "bug"]: bug, variant };
        const port = { rules: "assay", mistake, outputs: [] };
        const flags = claimed.map(({ command }) => /--seed .*?(?= --dump|$)/.exec(command)[0]);
        return Promise.all(flags.map(async (line) => (await runPort(port, line)).stdout));
      };
      const variants = variantsOf(zab.bugs.find(({ id }) => id === bug));
      expect(await Promise.all(variants.map(hashesWith)), bug).toContainEqual(
        claimed.map(({ report }) => report.actual.sha256),
      );
    }
  },

  "there is one lead, the best that Assay has"(_, exam, log: string) {
    const { first_fault: wrong, diagnosis } = exam.conclusion ?? {};
    const causes = labelled(log, "cause").filter((line) => !line.includes("not found"));
    expect(causes.length).toBeLessThanOrEqual(1);
    expect(labelled(log, "wrong").length).toBeLessThanOrEqual(1);
    if (reproducing(exam)) expectInEveryFormat(exam, reproducing(exam).title);
    const mayHideBug = exam.conclusion?.beyond_course && hasOtherHash(exam);
    if (wrong?.section && !diagnosis?.findings.length && !mayHideBug)
      expectInEveryFormat(exam, wrong.sentence);
    // If a cause is shown with a `wrong` line, the cause must be uncertain and the line must cite
    // no rule.
    if (causes.length > 0 && labelled(log, "wrong").length > 0) {
      expect(wrong.section).toBeNull();
      expect(causes[0]).toMatch(/^cause +(likely|in part):/);
    }
    if (labelled(log, "wrong|broken").length > 0) expect(log).not.toContain("not found");
  },

  "the lead follows the count, a course line or a wrong published case"(_, exam, log: string) {
    const lines = log.replace(/^(.*\n)course .*\n\n/, "$1").split("\n");
    const at = lines.findIndex((line) => LEAD.test(line));
    if (at <= 1) return;
    expect(wrongPublished(exam).map(({ name }) => `FAILED  ${name}`)).toContain(lines[1]);
    expect(lines.slice(3, at).filter((line) => /^\S/.test(line))).toEqual([]);
    expect(reproducing(exam)).toBeUndefined();
  },

  "a broken invariant has one line, and precedes a wrong state without a rule"(
    _,
    exam,
    log: string,
  ) {
    const broken = brokenInvariants(exam);
    if (broken.length === 0) return;
    const lines = labelled(log, "broken|harm").filter((line) =>
      broken.some(({ invariant }) => line.includes(invariant)),
    );
    expect(lines).toHaveLength(1);
    if (exam.conclusion.first_fault?.section === null && labelled(log, "cause|rule").length === 0)
      expect(log).not.toMatch(/^wrong .*^broken /ms);
  },

  "there is one run: a wrong published case, or else the lead's"({ outputs }, exam, log: string) {
    if (exam.totals.failed === 0) return;
    const [own, other = ""] = withoutTrouble(log).split(/^also {2,}/m);
    const [shown, ...more] = runsIn(own.replace(/^broken .*\n {10}.*/m, ""));
    expect(more).toEqual([]);
    expect(runsIn(other).size).toBeLessThanOrEqual(1);
    expect(other).not.toMatch(/^MISMATCH|^ *runbook/m);
    expect(log.match(/^MISMATCH/gm)?.length ?? 0).toBeLessThanOrEqual(1);
    expect(labelled(log, "runbook").length).toBe(log.match(/first divergence at/g)?.length ?? 0);
    const wrong = wrongPublished(exam);
    if (wrong.length === 0) {
      if (labelled(log, "wrong").length > 0)
        expect(exam.conclusion.first_fault.command).toContain(shown);
      return expect(other).toBe("");
    }
    const { command, report } = wrong.find(({ name }) => log.includes(`FAILED  ${name}\n`));
    expect(command).toContain(shown);
    if (!outputs.includes("dump")) return;
    const { offset_hex, field, culprit, published_row } = report.first_divergence;
    expectInEveryFormat(exam, `${offset_hex} (byte`, field, (published_row ?? culprit).where);
  },

  "the finding, its commands and its trace refer to one run and one tick"(_, __, log: string) {
    expectOneRunAndStep(log);
  },

  "the runbook has one line"(_, __, log: string) {
    expect(log).not.toMatch(/^ +runbook .*\n {12}/m);
  },

  "beside a lead, only the row of its cause gives advice"(_, exam, log: string) {
    if (!log.split("\n").some((line) => LEAD.test(line))) return;
    // A wrong state in another run may not explain the failed case, so its row still gives advice.
    const hasOnlyStateOfOtherRun =
      exam.conclusion?.first_fault?.section === null &&
      labelled(log, "also").length > 0 &&
      labelled(log, "cause|broken|flags|rule").length === 0;
    if (hasOnlyStateOfOtherRun) return;
    const row = zab.runbook.find(
      ({ id }) => id === exam.conclusion?.diagnosis?.findings[0]?.runbook_row,
    );
    // A correct hash doesn't say what is wrong with the dump, so advice on the encoding stays.
    const { leadKind, failure } = chooseAnswer(exam);
    const first = firstDivergenceOf(failure?.report ?? null);
    const narrowed =
      (first?.underlying_row ?? first?.culprit)?.id === row?.id && first?.corrected_advice;
    const allowed =
      leadKind === "dump"
        ? failure.report.first_divergence?.culprit?.encoding_text
        : `${row?.culprit} ${row?.exception?.advice} ${narrowed}`;
    for (const [, advice] of log.matchAll(/^ +runbook .*?".*?".*?: (.*)/gm))
      expect(allowed).toContain(advice);
  },

  "outside the details, no format names a cause that the log doesn't"(_, exam, log: string) {
    const named = exam.cases
      .flatMap(({ report }) => report?.diagnosis?.findings ?? [])
      .filter(({ title, bug }) => !log.includes(title) && !log.includes(bug))
      .flatMap(({ title, bug }) => (bug === null ? title : [title, bug]));
    // Skip HTML, which always includes the details.
    for (const [format, output] of formatsOf(exam).filter(([name]) => !name.startsWith("html"))) {
      const short = output.replace(
        /<\/summary>.*?<\/details>|(?<=<failure [^>]*>).*?<\/failure>/gs,
        "",
      );
      for (const name of named) expect(plain(short), format).not.toContain(plain(name));
    }
  },

  "the short formats give the log's advice, and no other"(_, exam, log: string) {
    expectSameAdviceInExam(exam, log);
  },

  "there is at most one next step"(_, __, log: string) {
    expect(labelled(log, "next").length).toBeLessThanOrEqual(1);
  },

  "the next step never asks for a flag that only adds scenarios"(_, exam) {
    expectNoScenarioFlagAsNext(exam);
  },

  "a crash is shown, also beside a failure"({ mistake }, exam) {
    if (mistake !== "a crash") return;
    const { name, trouble } = exam.cases.find(({ outcome }) => outcome === "trouble");
    for (const [format, output] of formatsOf(exam).filter(([format]) => format.startsWith("text")))
      expect(output, format).toMatch(
        new RegExp(`^TROUBLE {2}(bad:)?${name}\\n${trouble.kind}: `, "m"),
      );
  },

  "the details have every finding"(_, exam) {
    const { first_fault, diagnosis } = exam.conclusion ?? {};
    const details = renderExamText(exam, { isDetailed: true });
    if (diagnosis?.findings[0]) expect(details).toContain(diagnosis.findings[0].title);
    if (first_fault && !(first_fault.shorter_runs && hasOtherHash(exam)))
      expect(details).toContain(first_fault.sentence);
  },

  "the course gets one line: after a cause, or else under the count"(
    { mistake, outputs },
    exam,
    log: string,
  ) {
    // Without --dump, the exam can't detect an impossible state, or a dump that doesn't match its
    // hash.
    const needsDump = ["an impossible state", "a hash that isn't its dump's"].includes(mistake);
    const looksCorrect = mistake === "none" || (needsDump && !outputs.includes("dump"));
    // JUnit has the answer twice: in the first failure, and in <system-out>.
    for (const [format, output] of formatsOf(exam))
      expect(
        output
          .replace(/<system-out>.*?<\/system-out>/gs, "")
          .match(/correct if you followed the course|course may differ/g)?.length,
        format,
      ).toBe(looksCorrect ? 1 : undefined);
    if (mistake === "a hash that isn't its dump's" && !looksCorrect)
      expect(log).toMatch(/^ +note +the printed hash /m);
    if (mistake === "an impossible state" && !looksCorrect)
      expectInEveryFormat(exam, "current-within-accepted");
    if (!looksCorrect) return;
    expect(log.split("\n")[0]).toContain("the published hashes match");
    expect(log.match(/^.*course.*$/gim)).toHaveLength(1);
    if (/^cause +(?! |not found)/m.test(log))
      expect(log).toMatch(/^ *(rerun|fails) .*^course .*--cross$/ms);
    else expect(log.split("\n")[1]).toMatch(/^course .*--cross$/);
    expect(log).not.toMatch(/\b(this|the|your|another|different) bug\b|\bfix\b/i);
    const isOnlyDigests = exam.cases.every(({ report }) => report.verdict === "match");
    expect(log.includes("WITHOUT=digests")).toBe(isOnlyDigests);
  },

  async "a printed command does what the log says"(port, _, log: string) {
    const commands = /^ {0,2}(passes|fails|rerun) +program (.*?)( --dump > dump\.bin)?$/gm;
    for (const [, label, flags, dump] of log.matchAll(commands)) {
      if (flags.includes("--digests")) continue;
      const { stdout } = await runPort(port, dump ? `${flags} --dump` : flags);
      const actual = dump ? hash("sha256", stdout) : stdout;
      const isCorrect = actual === (await expectedHash(scenarioOfFlags(zab, flags)));
      expect(isCorrect, `${label} ${flags}`).toBe(label === "passes");
    }
  },

  async "the command line's parser accepts every assay command, in every format"(_, exam) {
    const outputs = formatsOf(exam).map(([, output]) => output);
    await expectCommandsToParse(...outputs, ...renderEveryFormat(exam));
  },

  "no line says what the program's code does"(_, __, log: string) {
    expect(log).not.toMatch(
      /your program (did|does(?!n't support)|reset|sets)|everything your program printed/i,
    );
  },
};

/** A deployed oracle tries the mutations too. */
const DEPLOYED = { budget: { readIndex: servedCauseIndex() } };

async function expectLaws(port, job = {}) {
  const exam = await examByJob(port, job);
  const log = REPORT_FORMATS.text.render(exam);
  const isUnseen =
    port.mistake === "a hash that isn't its dump's" && !port.outputs.includes("dump");
  const isCorrect = port.rules === "assay" && (port.mistake === "none" || isUnseen);
  expect(exam.totals.passed === exam.cases.length).toBe(isCorrect);
  if (isCorrect) return;
  for (const [law, check] of Object.entries(LAWS)) {
    await Promise.try(check, port, exam, log).catch((cause) => {
      throw new Error(`broken: ${law}\n${log}`, { cause });
    });
  }
}

describe("a failing exam's report satisfies every law", () => {
  integrationRows(2, [
    ["several of the course", "none", []],
    ["several of the course", "none", ["dump", "digests"]],
    ["several of the course", "a wrong published dump", ["dump"]],
    ["several of the course", "an impossible state", ["dump"]],
    ["several of the course", "a crash", []],
    ["several of the course", "a hash that isn't its dump's", ["dump"]],
    ["one of the course", "a hash that isn't its dump's", ["dump", "events"]],
    ["several of the course", "a known bug", ["dump"]],
    ["several of the course", "a wrong published dump", ["dump", "events"]],
    ["assay", "a known bug", ["dump"]],
  ])("for the rules %j, the mistake %j and the outputs %j", (rules, mistake, outputs) =>
    expectLaws({ rules, mistake, outputs }, DEPLOYED),
  );

  test("a nondeterministic program isn't blamed for a bug that fits one of its hashes", async () => {
    const port = { rules: "assay", mistake: "a known bug", outputs: [] };
    const differing_runs = { command: "program", message: "the program is nondeterministic" };
    const exam = { ...(await examByJob(port, DEPLOYED)), conclusion: null, differing_runs };
    expect(JSON.stringify(exam.cases)).toContain("epoch-plus-two");
    for (const [format, output] of formatsOf(exam))
      expect(output, format).not.toContain("epoch-plus-two");
    expectInEveryFormat(exam, differing_runs.message);
  });

  test("the course never excuses an ignored flag", async () => {
    const exam = await examByJob({ rules: "one of the course", mistake: "none", outputs: [] });
    const isExcused = (variant) => chooseAnswer(variant).lead.mayFollowCourse;
    expect([exam, { ...exam, ignored_flags: ["--outage"] }].map(isExcused)).toEqual([true, false]);
  });

  test("the law on commands rejects an unknown flag, a repeated one and a stray word", async () => {
    expect(await expectCommandsToParse("rerun  assay diff a.bin b.bin --lab zab\n")).toHaveLength(
      1,
    );
    for (const command of [
      "assay diff a.bin b.bin --lab zab --no-cause",
      "assay verify --lab zab --scenario A --scenario B dump.bin",
      "assay exam --lab kv --program ./clusterctl workload",
    ])
      await expect(expectCommandsToParse(command), command).rejects.toThrow();
  });

  const jobs = fc.constantFrom({}, DEPLOYED);

  test("for random ports", { tags: "integration" }, () =>
    fc.assert(fc.asyncProperty(ports, jobs, expectLaws), {
      numRuns: 12,
      seed: 1,
      endOnFailure: true,
    }),
  );

  test("for many more random ports", { tags: "deep" }, () =>
    fc.assert(fc.asyncProperty(ports, jobs, expectLaws), { numRuns: 100, seed: DEEP_SEED }),
  );
});
