import { expect, test } from "vitest";
import { kv } from "../../../src/labs/kv/index.ts";
import { memoize } from "../../support/memoize.ts";
import { runStore } from "../../support/simple_store.ts";
import { examineProgram } from "../store_job.ts";

/** The curl job compares scenario B's digests from the heal on, as `assay exam` does. */

const store = memoize((line: string) => runStore({ has: ["digests"], cut: [1, 2] }, line));

/** Examines a correct store that cuts off other followers, after editing B's digest lines. */
function examineEdited(edit: (lines: string[]) => string[]) {
  const program = (line: string) => {
    const result = store(line);
    if (!line.endsWith("partition --digests")) return result;
    return { ...result, stdout: edit(String(result.stdout).split(/^/m)).join("") };
  };
  return examineProgram(kv, program, { suite: kv.suites[0] });
}

const withWrongStep = (step: number) => (lines: string[]) =>
  lines.with(step, `${step} ${"0".repeat(64)}\n`);

test("a store that cuts off other followers passes, but its partition is untested", async () => {
  const { exam } = await examineEdited(withWrongStep(1499));
  expect(exam).toMatchObject({ totals: { passed: 2 }, untested_partition: true });
});

test.each([
  ["is wrong at the heal", withWrongStep(1500), { first_step: 1500 }],
  ["is wrong at the end", withWrongStep(1999), { first_step: 1999 }],
  ["lacks its last line", (lines) => lines.slice(0, -1), { extra_lines: -1 }],
  ["ends before the heal", (lines) => lines.slice(0, 100), {}],
  ["has an extra line", (lines) => [...lines, `2000 ${"0".repeat(64)}\n`], { extra_lines: 1 }],
  ["ends with other text", (lines) => [...lines, "done\n"], {}],
])("digest output that %s fails", async (_, edit, listing) => {
  const { exam } = await examineEdited(edit);
  expect(exam.cases[1]).toMatchObject({ outcome: "failed", listing });
});
