import { expect, test } from "vitest";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { expectCommandsToParse } from "./command_law.ts";
import { examByJob } from "./drawn_ports.ts";

const [FOLLOWING, LEADING] = [1, 2];
const readIndex = servedCauseIndex();

/** Examines a port whose dump of scenario B has these roles, and an epoch that no bug explains. */
function examine(roles: Record<number, number>, outputs = ["dump"]) {
  function change(dump) {
    for (const { path, offset, leaf } of fieldsOf(zab.field_map, dump)) {
      if (leaf.kind === "nodes[].role") dump[offset] = roles[/\d+/.exec(path)[0]] ?? dump[offset];
      if (leaf.kind === "nodes[].accepted_epoch") dump[offset] = 41;
    }
    return dump;
  }
  const port = { rules: "assay", mistake: { only: ["B"], change }, outputs };
  return examByJob(port, { suite: zab.suites[0] });
}

const nextOf = (exam) => chooseAnswer(exam).next.flatMap(({ lines }) => lines);
const OTHER_LEADER = await examine({ 3: LEADING, 4: FOLLOWING });

test("after another node leads, the next step traces the program", () => {
  expect(nextOf(OTHER_LEADER)).toEqual([
    "Scenario B ends with node 3 leading, expected node 4. Trace your program's elections:",
    "assay trace --lab zab --scenario B --program ./YOUR_PROGRAM --changes",
    'See "If another node leads" in the manual: http://127.0.0.1:8787/docs/course#if-another-node-leads',
  ]);
});

test("the command keeps the exam's program and the settings that trace supports", async () => {
  const settings = { required: ["--dump"], without: ["--digests"], timeout_seconds: 5 };
  const log = renderExamText({ ...OTHER_LEADER, ...settings, program: "python3 zab.py" });
  expect(await expectCommandsToParse(log)).toEqual([
    "trace --lab zab --scenario B --program 'python3 zab.py' --changes --without digests --timeout 5",
  ]);
});

test.each([
  [{ 4: FOLLOWING }, "no node"],
  [{ 0: LEADING }, "nodes 0 and 4"],
])("with the roles %j, it says that %s leads", async (roles, who) => {
  expect(nextOf(await examine(roles))[0]).toContain(`ends with ${who} leading, expected node 4.`);
});

const changeFailure = (change) => ({
  ...OTHER_LEADER,
  cases: OTHER_LEADER.cases.map((testCase) =>
    testCase.outcome === "failed"
      ? { ...testCase, report: { ...testCase.report, ...change } }
      : testCase,
  ),
});
const PROGRESS = { leader: 0, followers: 1, sentence: "", section: "", withheld_rows: [] };

test.each([
  ["the expected node leads", () => examine({})],
  ["the program has no --dump", () => examine({ 3: LEADING, 4: FOLLOWING }, [])],
  ["the scenario isn't published", () => changeFailure({ provenance: "computed" })],
  ["there is a progress line", () => changeFailure({ progress: PROGRESS })],
  ["a role is out of range", () => examine({ 3: LEADING, 4: 3 })],
  [
    "the log names a cause",
    async () => {
      const port = {
        rules: "assay",
        mistake: { encoding: "role-leading-first" },
        outputs: ["dump"],
      };
      const exam = await examByJob(port, { budget: { readIndex } });
      expect(chooseAnswer(exam).failure.report.leaders).toBeDefined();
      return exam;
    },
  ],
  [
    "the program is nondeterministic",
    () => ({ ...OTHER_LEADER, differing_runs: { command: "program", message: "it varies" } }),
  ],
])("no trace is suggested if %s", async (_, examOf) => {
  expect(renderExamText(await examOf())).not.toContain("assay trace --lab");
});
