import { hash } from "node:crypto";
import { expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { fieldsOf } from "../../../src/dumps/layout/fields.ts";
import { renderExamText } from "../../../src/exam/text/exam_text.ts";
import { scenarioById, scenarioOfFlags } from "../../../src/labs/define.ts";
import { simulate } from "../../../src/labs/expected.ts";
import { zab } from "../../../src/labs/zab/index.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { examineProgram } from "../store_job.ts";

const ACCEPTED = "nodes[].accepted_epoch";
const runContext = {
  counter: new YieldCounter(),
  pause: async () => undefined,
  readIndex: servedCauseIndex(),
};
const LEAD = "One kind of field is wrong everywhere";

/** Runs the curl job on a ZAB that fills the fields that `isWrong` picks with `byte`. */
function examine(
  isWrong: (kind: string, scenario: string, offset: number) => boolean,
  hasDump = true,
  byte = 0,
) {
  const program = (line: string) => {
    const flags = hasDump ? line.replace(/ --dump$/, "") : line;
    if (/--(?!seed|nodes|rounds|proposals|partition)/.test(flags)) return { code: 2 };
    const scenario = scenarioOfFlags(zab, flags);
    const dump = simulate(scenario).slice();
    for (const { leaf, offset, bytes } of [...fieldsOf(zab.field_map, dump)])
      if (isWrong(leaf.kind, scenario.published?.id, offset))
        dump.fill(byte, offset, offset + bytes.length);
    return { stdout: flags === line ? hash("sha256", dump) : dump };
  };
  return examineProgram(zab, program, { suite: zab.suites[0], context: { runContext } });
}

function lastOffsetIn(id: string) {
  const dump = simulate(scenarioById(zab, id));
  const fields = [...fieldsOf(zab.field_map, dump)];
  return fields.findLast(({ leaf, bytes }) => leaf.kind === ACCEPTED && bytes.some(Boolean)).offset;
}

test("a field that is never written is the lead, though one dump has a single node", async () => {
  const { exam, log } = await examine((kind) => kind === ACCEPTED);
  expect([exam.totals.failed, exam.conclusion.wrong_kind]).toEqual([6, ACCEPTED]);
  expect(log.split("\n").slice(1, 4)).toEqual([
    `cause     likely: ${LEAD}`,
    `what      In every failing published scenario, ${ACCEPTED} is wrong, and nothing else is.`,
    `check     Check how ${ACCEPTED} is set and written.`,
  ]);
});

test("a wrong event stays the lead, because it points to a rule", async () => {
  const { exam } = await examine((kind) => kind === ACCEPTED);
  const first_fault = {
    ...exam.conclusion.first_fault,
    section: 'zab.md, "NewEpoch"',
    shorter_runs: undefined,
  };
  const log = renderExamText({ ...exam, conclusion: { ...exam.conclusion, first_fault } });
  expect(log).not.toContain(LEAD);
});

test.each([
  [
    "another field is wrong in one dump",
    (kind, id) => kind === ACCEPTED || (id === "F" && kind === "nodes[].role"),
  ],
  [
    "one dump has another kind of field wrong",
    (kind, id) => kind === (id === "F" ? "nodes[].role" : ACCEPTED),
  ],
  [
    "one dump has it wrong in only some nodes",
    (kind, id, offset) => kind === ACCEPTED && (id !== "F" || offset < 40),
  ],
  [
    "one node has it right, though the isolated node's 0 is wrong",
    (kind, id, offset) => kind === ACCEPTED && !(id === "E" && offset === lastOffsetIn(id)),
    true,
    9,
  ],
  ["only a single node's dump is wrong", (kind, id) => kind === ACCEPTED && id === "D"],
  ["there are only hashes", (kind) => kind === ACCEPTED, false],
])("there is no such lead if %s", async (_, isWrong, hasDump = true, byte = 0) => {
  const { exam, log } = await examine(isWrong, hasDump, byte);
  expect(exam.totals.failed).toBeGreaterThan(0);
  expect(exam.conclusion.wrong_kind).toBeUndefined();
  expect(log).not.toContain(LEAD);
});
