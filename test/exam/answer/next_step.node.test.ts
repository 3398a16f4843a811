import { expect, test } from "vitest";
import { YieldCounter } from "../../../src/base/work.ts";
import { chooseAnswer } from "../../../src/exam/answer/choose_answer.ts";
import { areOnlyFollowersWrong } from "../../../src/exam/cause/catch_up_finding.ts";
import { kv } from "../../../src/labs/kv/index.ts";
import { servedCauseIndex } from "../../support/cause_index.ts";
import { runStore } from "../../support/simple_store.ts";
import { AUTO, examineProgram } from "../store_job.ts";

const readIndex = servedCauseIndex();

const nextOf = (exam) => chooseAnswer(exam).next.flatMap(({ lines }) => lines);

test("after a likely cause, the curl job suggests the auto suite, and then assay exam", async () => {
  const program = (line: string) =>
    runStore(
      { has: [] },
      line.replace(/(?<=--ops )\d+/, (ops) => `${Number(ops) + 1}`),
    );
  const runContext = {
    counter: new YieldCounter(),
    pause: async () => undefined,
    readIndex,
  };
  const { exam, log } = await examineProgram(kv, program, {
    suite: kv.suites[0],
    context: { runContext },
  });
  expect(log).toMatch(/^cause +likely: The program acts as if ops were one higher$/m);
  expect(log).toMatch(/^check +Check how you read ops .*, and every place that uses it\.$/m);
  expect(nextOf(exam).at(-1)).toBe("SUITE=auto");
  expect(nextOf({ ...exam, auto: { parts: [], next_flag: "--replica" } }).at(-1)).toBe(
    "assay exam --lab kv --program ./YOUR_PROGRAM --suite auto",
  );
});

test.each([
  [[2, 3], [0], true],
  [[0, 2], [], false],
  [[], [0, 2], false],
])("if replicas %j are wrong and %j correct, only followers are wrong: %s", (wrong, right, is) => {
  const cases = [...wrong, ...right].map((replica) => ({
    name: `kv/${replica}`,
    report: {
      verdict: wrong.includes(replica) ? "mismatch" : "match",
      parameters: { replica, cut_until: null },
    },
  }));
  expect(areOnlyFollowersWrong(kv, cases)).toBe(is);
});

test.each([
  ["followers", /--replica [1-4]/, false],
  ["leader and followers", /./, true],
])(
  "if a store's %s are wrong, --events is offered only if it describes them",
  async (_, affected, isSuggested) => {
    const apply = (state, key) => state.set(key, 12345n);
    const program = (line: string) =>
      runStore({ has: ["dump", "replica"], porting: affected.test(line) ? { apply } : {} }, line);
    const { exam } = await examineProgram(kv, program, { suite: AUTO, without: "short" });
    expect(exam.conclusion.first_fault.state_only.events_link !== null).toBe(isSuggested);
  },
);
