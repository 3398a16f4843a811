import { expect, test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { defaultSubject } from "../../../src/report/links/page_url.ts";
import { labSummary } from "../../../src/web/engine/summaries.ts";
import { listAnswers } from "../../../src/web/model/run_answers.ts";

const lab = await labSummary(kv);
const B = defaultSubject("kv", "B");

test.each([
  [{ subject: defaultSubject("kv") }, []],
  [{ subject: B, others: ["A", "K01", "K02"] }, ["scenario B", "scenario A", "scenario K01"]],
  [{ subject: B, others: ["A"], named: defaultSubject("kv", "A") }, ["scenario A", "scenario B"]],
  [{ subject: defaultSubject("kv"), named: defaultSubject("raft", "C") }, ["raft C"]],
])("the answers are the file's name, then the closest scenarios: %#", (recognised, runs) => {
  const labels = listAnswers(recognised, lab).map(({ label }) => label);
  expect(labels).toEqual(runs.map((run) => `Check as ${run}`));
});

test("a healed state can be checked when heal() returns, or as the final state", () => {
  const healed = { procedure: "heal()", parameters: { stop: "heal" } };
  const { parameters, command } = lab.scenarios[1];
  expect(listAnswers({ subject: B, healed }, lab)).toEqual([
    {
      label: "Check as scenario B when heal() returns",
      subject: { ...defaultSubject("kv"), parameters: { ...parameters, stop: "heal" } },
      command: `${command} --stop heal`,
    },
    { label: "Check the final state", subject: B, command },
  ]);
});
