import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { expectedHash } from "../../../src/front_door/expected.ts";
import { scenarioOfFlags } from "../../../src/labs/define.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { judgeByCourse } from "../../../src/report/answer/course_verdict.ts";
import { FORMATS } from "../../../src/report/formats/formats.ts";
import { HTML } from "../../../src/report/formats/html.ts";
import { PROGRAMS_FORMATS } from "../../../src/report/formats/programs_formats.ts";
import { DEEP_SEED } from "../../support/deep.ts";
import { examByJob, ports, runPort } from "./drawn_ports.ts";

/** The laws of a program's answer. What each expects comes from the drawn port and the report's JSON, not from the answer. */

const CORRECT = await examByJob({ rules: "assay", mistake: "none", outputs: [] });

/** Every format but JSON, for the port alone and beside a correct one. Markup is reduced to the same letters and digits. */
function formatsOf(exam): [string, string][] {
  const programs = [
    { name: "good", exam: CORRECT },
    { name: "bad", exam },
  ];
  const one = Object.entries({ ...FORMATS, html: HTML }).map(([name, { render }]) => [
    name,
    render(exam),
  ]);
  const several = Object.entries(PROGRAMS_FORMATS).map(([name, render]) => [
    `${name} of two`,
    render({ programs }),
  ]);
  return [...one, ...several].filter(([name]) => !name.startsWith("json"));
}

const plain = (text: string) => text.replace(/%0A|\\[nu]|&#?\w+;/g, " ").replace(/[^a-z0-9]/gi, "");

function expectInEveryFormat(exam, ...texts: string[]) {
  for (const [format, output] of formatsOf(exam))
    for (const text of texts) expect(plain(output), `${format} has ${text}`).toContain(plain(text));
}

const labelled = (log: string, label: string) =>
  log.split("\n").filter((line) => new RegExp(`^ {0,2}${label} {2,}\\S`).test(line));

const wrongPublished = ({ cases }) =>
  cases.filter(({ report }) => report?.provenance === "published" && report.verdict !== "match");

const reproducing = ({ conclusion }) =>
  conclusion?.diagnosis?.findings.find(({ certainty }) => certainty === "reproduces");

const LAWS = {
  "what was asked comes first"(port, exam, log: string) {
    const wrong = wrongPublished(exam);
    if (wrong.length === 0) return;
    const [, before, name, after] = /^(.*?)^FAILED {2}(\S+)\n(.*)$/ms.exec(log);
    const { command, report } = wrong.find((one) => one.name === name);
    expect(after).toContain(command);
    expect(labelled(before, "(wrong|rule|shows in|passes)")).toEqual([]);
    expect(labelled(before, "cause").length).toBe(reproducing(exam) ? 1 : 0);
    if (port.outputs.includes("dump")) {
      const { offset_hex, field, culprit } = report.first_divergence;
      expectInEveryFormat(exam, `${offset_hex} (byte`, field, culprit.where);
    }
    const isOfThisDump = exam.conclusion.first_fault?.command === `${command} --dump`;
    if (labelled(log, "wrong").length > 0 && !isOfThisDump)
      expect(after).toMatch(/assumes Assay's rules.*^wrong/ms);
  },

  "nothing known is lost"(_, exam, log: string) {
    const { conclusion } = exam;
    const [cause] = conclusion?.diagnosis?.findings ?? [];
    if (reproducing(exam)) expectInEveryFormat(exam, cause.title);
    if (conclusion?.first_fault && cause?.kind !== "encoding")
      expectInEveryFormat(exam, conclusion.first_fault.sentence);
    for (const [, below] of log.matchAll(/^(?:FAILED|TROUBLE) {2}.*\n(.*)/gm))
      expect(below).toMatch(/\w/);
    const texts = formatsOf(exam).filter(([name]) => name.startsWith("text"));
    for (const [, text] of texts)
      expect(text.split("\n").slice(1, 3).join("\n")).toMatch(
        /^(cause|wrong|broken|MISMATCH|crashed)/m,
      );
  },

  "the course gets one line, after the answer"({ mistake, outputs }, exam, log: string) {
    // A hash alone shows no impossible state.
    const looksCorrect =
      mistake === "none" || (mistake === "an impossible state" && !outputs.includes("dump"));
    for (const [format, output] of formatsOf(exam))
      expect(output.match(/correct by the course|course may differ/g)?.length, format).toBe(
        looksCorrect ? 1 : undefined,
      );
    if (mistake === "an impossible state" && !looksCorrect)
      expectInEveryFormat(exam, "current-within-accepted");
    if (!looksCorrect) return;
    expect(log.split("\n")[0]).toContain("the published hashes match");
    expect(log.match(/^.*course.*$/gim)).toHaveLength(1);
    expect(log).toMatch(/^FAILED.*^course .*--cross$/ms);
    expect(log).not.toMatch(/\b(this|the|your|another) bug\b|\bfix\b/i);
    const isOnlyDigests = exam.cases.every(({ report }) => report.verdict === "match");
    expect(log.includes("WITHOUT=digests")).toBe(isOnlyDigests);
  },

  async "a printed command does what the log says"(port, _, log: string) {
    const commands = /^ {0,2}(passes|fails|rerun) +program (.*?)( --dump > dump\.bin)?$/gm;
    for (const [, label, flags] of log.matchAll(commands)) {
      if (flags.includes("--digests")) continue;
      const { stdout } = await runPort(port, flags);
      const isCorrect = stdout === (await expectedHash(scenarioOfFlags(zab, flags)));
      expect(isCorrect, `${label} ${flags}`).toBe(label === "passes");
    }
  },

  "no line contradicts another"(_, __, log: string) {
    expect(labelled(log, "cause").length).toBeLessThanOrEqual(1);
    if (labelled(log, "wrong").length > 0) expect(log).not.toContain("not found");
    if (log.includes("look correct")) expect(log).not.toContain("enum mapping");
    expect(labelled(log, "runbook").length).toBe(log.match(/first divergence at/g)?.length ?? 0);
  },
};

async function expectLaws(port) {
  const exam = await examByJob(port);
  const log = FORMATS.text.render(exam);
  const isCorrect = port.rules === "assay" && port.mistake === "none";
  expect(exam.totals.passed === exam.cases.length).toBe(isCorrect);
  if (isCorrect) return;
  for (const [law, check] of Object.entries(LAWS)) {
    await Promise.try(check, port, exam, log).catch((cause) => {
      throw new Error(`broken: ${law}\n${log}`, { cause });
    });
  }
}

describe("the answer keeps its laws", () => {
  test.each([
    ["several of the course", "none", []],
    ["several of the course", "none", ["dump", "digests"]],
    ["several of the course", "a wrong published dump", ["dump"]],
    ["several of the course", "an impossible state", ["dump"]],
    ["several of the course", "a crash", []],
    ["assay", "a known bug", ["dump"]],
  ])("with the rules of %s, %s and %j", (rules, mistake, outputs) =>
    expectLaws({ rules, mistake, outputs }),
  );

  test("the course never excuses an ignored flag", async () => {
    const exam = await examByJob({ rules: "one of the course", mistake: "none", outputs: [] });
    const marksOf = (one) => Object.keys(judgeByCourse(one, []).marks);
    expect(marksOf(exam)).toContain("beyond_course");
    expect(marksOf({ ...exam, ignored_flags: ["--outage"] })).toEqual([]);
  });

  test("for drawn ports", () =>
    fc.assert(fc.asyncProperty(ports, expectLaws), { numRuns: 12, seed: 1, endOnFailure: true }));

  test("for many more", { tags: "deep" }, () =>
    fc.assert(fc.asyncProperty(ports, expectLaws), { numRuns: 100, seed: DEEP_SEED }),
  );
});
